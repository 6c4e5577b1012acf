namespace SpofAnalyzers.Rules;

/// <summary>Describes the consequence of a failed Redis connection, based on where the multiplexer is created.</summary>
internal static class RedisConnectFailureConsequences
{
    private const string StartupFailsText = "the service does not start";

    private const string FailureIsCachedText = "the failure is cached until the process restarts";

    private const string AllConsumersFailText = "everything that uses the multiplexer fails";

    /// <summary>
    /// Returns the message text for a failed connection attempt. Returns null if the multiplexer is not shared by the whole process,
    /// or if the analysis cannot tell when it is created.
    /// </summary>
    public static string? DescribeConsequence(
        IInvocationOperation connect,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        Callers
            .Get(context)
            .SearchOnlyCallers(connect, cancellationToken)
            .GetNodes()
            .Select(site => GetConsequenceAtCallSite(site, context, cancellationToken))
            .FirstOrDefault(text => text is not null);

    private static string? GetConsequenceAtCallSite(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (operation.GetAncestors().OfType<IAnonymousFunctionOperation>().FirstOrDefault() is { } lambda)
        {
            return GetConsequenceInLambda(lambda)
                ?? (RunsDuringStartup(operation, context, cancellationToken) ? StartupFailsText : null);
        }

        if (
            operation.GetEnclosingSymbol()
            is IFieldSymbol { IsStatic: true }
                or IPropertySymbol { IsStatic: true }
                or IMethodSymbol { MethodKind: MethodKind.StaticConstructor }
        )
        {
            return FailureIsCachedText; // A type whose initializer has thrown throws again on every use.
        }

        return RunsDuringStartup(operation, context, cancellationToken) ? StartupFailsText : null;
    }

    private static bool RunsDuringStartup(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup;

    private static string? GetConsequenceInLambda(IAnonymousFunctionOperation lambda)
    {
        var argument = lambda.GetParentSkippingConversions() is IDelegateCreationOperation delegateCreation
            ? delegateCreation.GetParentSkippingConversions()
            : lambda.GetParentSkippingConversions();
        return argument?.Parent switch
        {
            var receiver when ServiceRegistrations.IsSingleton(receiver) => AllConsumersFailText,

            // Lazy<T>(factory) and Lazy<T>(factory, isThreadSafe: true) cache the factory's exception. Others are not reported.
            IObjectCreationOperation
            {
                Type.Name: "Lazy",
                Arguments: { Length: 1 } or [_, { Value.ConstantValue: { HasValue: true, Value: true } }]
            } => FailureIsCachedText,
            _ => null,
        };
    }
}
