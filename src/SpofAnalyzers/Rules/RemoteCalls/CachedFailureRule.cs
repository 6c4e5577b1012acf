using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3016: Reports a long-lived <c>Lazy&lt;T&gt;</c> whose factory makes a remote call. The lazy value caches the exception, so
/// a brief outage lasts until the next restart.
/// </summary>
internal sealed class CachedFailureRule() : OperationRule(Rule)
{
    private const string FixText =
        "Cache the result only after the call succeeds. Connect under a 'SemaphoreSlim' while the field is null, or replace the lazy value after a failure.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.CachedFailure,
        DiagnosticSeverity.Warning,
        "Lazy value caches a failed remote call",
        "'{0}' caches a failure of its first '{1}'. It is never tried again, so every use fails until a restart. Cache only a successful result.",
        "Lazy<T> rethrows the same exception on every use, and a faulted task stays faulted."
    );

    public override IReadOnlyList<string> CreatedTypeNames => ["Lazy"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IObjectCreationOperation { Type: INamedTypeSymbol { TypeArguments: [var valueType] } type } lazy)
        {
            return null;
        }

        if (!type.IsInNamespace("System") || lazy.Arguments.FindArgument("valueFactory") is not { } factory)
        {
            return null;
        }

        // 'PublicationOnly' does not cache an exception, but it does cache a faulted task.
        if (!CallProtection.IsTask(valueType) && IsPublicationOnly(lazy))
        {
            return null;
        }

        if (FindInitializedMember(lazy) is not { } member || CanBeReassigned(member, lazy, context, cancellationToken))
        {
            return null;
        }

        if (FindRemoteMethodCalledByFactory(factory, context, cancellationToken) is not { } remoteMethod)
        {
            return null;
        }

        // A failure in a hosted service stops the process, which also discards the lazy value.
        if (CodePhase.IsHostedService(member.ContainingType))
        {
            return null;
        }

        var isLongLived = member.IsStatic || ObjectLifetimes.Get(context).IsSingleton(member.ContainingType, cancellationToken);
        if (!isLongLived)
        {
            return null;
        }

        return CreateFinding(member.Locations[0], FixText, member.ContainingType.Name + "." + member.Name, remoteMethod.Name)
            .WithAdditionalLocations(factory.Syntax.GetLocation());
    }

    private static bool IsPublicationOnly(IObjectCreationOperation lazy) =>
        lazy.Arguments.FindArgument("mode")?.UnwrapConversionsAndAwaits()
            is IFieldReferenceOperation { Field.Name: "PublicationOnly" };

    /// <summary>Returns true if other code can assign a new value, for example after a failure.</summary>
    private static bool CanBeReassigned(ISymbol member, IOperation lazy, FactContext context, CancellationToken cancellationToken)
    {
        var references = MemberUses.Get(context).Find(member, cancellationToken);
        if (references.Any(reference => reference.Syntax.Parent is ArgumentSyntax { RefKindKeyword.Text: "ref" }))
        {
            return true;
        }

        var writes = MemberWrites.Get(context);
        if (lazy.GetParentSkippingConversions() is not ICoalesceAssignmentOperation)
        {
            return writes.GetSingleValue(member, cancellationToken) is null;
        }

        // With 'member ??= new Lazy(...)', any other assignment, such as 'member = null', leads to a new lazy value.
        return member.DeclaredAccessibility != Accessibility.Private
            || writes
                .GetValues(member, cancellationToken)
                .Any(assigned => assigned.UnwrapConversionsAndAwaits().Syntax != lazy.Syntax);
    }

    /// <summary>
    /// Returns the member that receives the lazy value in an initializer, a constructor or <c>??=</c>, or null.
    /// </summary>
    private static ISymbol? FindInitializedMember(IOperation lazy) =>
        lazy.GetParentSkippingConversions() switch
        {
            IFieldInitializerOperation { InitializedFields: [var field] } => field,
            IPropertyInitializerOperation { InitializedProperties: [var property] } => property,
            ISimpleAssignmentOperation { Target: IMemberReferenceOperation target }
                when lazy.GetEnclosingSymbol()
                    is IMethodSymbol { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor } => target.Member,
            ICoalesceAssignmentOperation { Target: IMemberReferenceOperation target } => target.Member,
            _ => null,
        };

    private static IMethodSymbol? FindRemoteMethodCalledByFactory(
        IOperation factory,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (SourceOperations.Get(context).GetDelegateBody(factory, cancellationToken) is { } body)
        {
            return new UnhandledRemoteCallFinder(context, cancellationToken).FindUnhandledRemoteCall(body)?.TargetMethod;
        }

        if (
            factory.UnwrapConversionsAndAwaits()
            is not IDelegateCreationOperation { Target: IMethodReferenceOperation { Method: var method } }
        )
        {
            return null;
        }

        return UnhandledRemoteCallFinder.DescribeRemoteDependency(method, context) is null ? null : method;
    }
}
