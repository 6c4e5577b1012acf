namespace SpofAnalyzers.Rules;

/// <summary>Finds Polly policies and pipelines that are stored in a private field and never read.</summary>
internal static class UnusedPolicyFinder
{
    /// <summary>Gets the names of the Polly methods that return a policy or a pipeline.</summary>
    public static IReadOnlyList<string> PolicyFactoryMethodNames { get; } =
    [
        "Build",
        "Retry",
        "RetryAsync",
        "RetryForever",
        "RetryForeverAsync",
        "WaitAndRetry",
        "WaitAndRetryAsync",
        "WaitAndRetryForever",
        "WaitAndRetryForeverAsync",
        "CircuitBreaker",
        "CircuitBreakerAsync",
        "AdvancedCircuitBreaker",
        "AdvancedCircuitBreakerAsync",
        "Timeout",
        "TimeoutAsync",
        "Fallback",
        "FallbackAsync",
        "Bulkhead",
        "BulkheadAsync",
        "Wrap",
        "WrapAsync",
    ];

    /// <summary>Returns the private field that stores the result of the call and is never read, or null.</summary>
    public static IFieldSymbol? FindUnreadField(IInvocationOperation call, CancellationToken cancellationToken)
    {
        if (!call.TargetMethod.ContainingType.IsInNamespace("Polly") || !IsPolicyOrPipelineType(call.Type))
        {
            return null;
        }

        var field = call.GetParentSkippingConversions() switch
        {
            IFieldInitializerOperation { InitializedFields: [var initialized, ..] } => initialized,
            ISimpleAssignmentOperation { Target: IFieldReferenceOperation target } => target.Field,
            _ => null,
        };
        return
            field is { DeclaredAccessibility: Accessibility.Private, IsImplicitlyDeclared: false }
            && !IsRead(field, cancellationToken)
            ? field
            : null;
    }

    private static bool IsPolicyOrPipelineType(ITypeSymbol? type) =>
        type?.IsInNamespace("Polly") == true
        && (
            type.Name.EndsWith("Policy", StringComparison.Ordinal)
            || type.Name.StartsWith("ResiliencePipeline", StringComparison.Ordinal)
            || type.Name.EndsWith("PolicyWrap", StringComparison.Ordinal)
        );

    private static bool IsRead(IFieldSymbol field, CancellationToken cancellationToken) =>
        IdentifierSearch
            .FindInContainingType(field, cancellationToken)
            .Select(SyntaxNameIndex.GetMemberAccessOrSelf)
            .Any(use => use.Parent is not AssignmentExpressionSyntax assignment || assignment.Left != use);
}
