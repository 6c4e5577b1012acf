using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3016: Reports a long-lived <c>Lazy&lt;T&gt;</c> whose factory makes a remote call. The lazy value caches the exception, so
/// a brief outage lasts until the next restart.
/// </summary>
internal sealed class Spof3016() : OperationRule(Rule)
{
    private const string Fix =
        "Cache the result only after the call succeeds. Connect under a 'SemaphoreSlim' while the field is null, or replace the lazy value after a failure.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3016",
        DiagnosticSeverity.Warning,
        "Lazy value caches a failed remote call",
        "'{0}' caches a failure of its first '{1}'. It is never tried again, so every use fails until a restart. Cache only a successful result.",
        "Lazy<T> rethrows the same exception on every use, and a faulted task stays faulted."
    );

    public override IReadOnlyList<string> Creations => ["Lazy"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IObjectCreationOperation { Type: INamedTypeSymbol { TypeArguments: [var value] } type } lazy
            || !type.IsInNamespace("System")
            || lazy.Arguments.Argument("valueFactory") is not { } factory
            || (
                !CallProtection.IsTask(value)
                && lazy.Arguments.Argument("mode")?.Core() is IFieldReferenceOperation { Field.Name: "PublicationOnly" }
            )
            || Holder(lazy) is not { } holder
            || IsReplaced(holder, lazy, context, cancellationToken)
            || Called(factory, context, cancellationToken) is not { } called
        )
        {
            return null;
        }

        // A failure in a hosted service stops the process, which also discards the lazy value.
        if (CodePhase.IsHosted(holder.ContainingType))
        {
            return null;
        }

        var isLongLived =
            holder.IsStatic
            || StateIndex.StateInCompilation(context).SingletonForms(holder.ContainingType, cancellationToken).Count > 0;
        if (!isLongLived)
        {
            return null;
        }

        return Finding(holder.Locations[0], Fix, holder.ContainingType.Name + "." + holder.Name, called.Name)
            .AlsoAt(factory.Syntax.GetLocation());
    }

    /// <summary>Returns true if other code can assign a new value, for example after a failure.</summary>
    private static bool IsReplaced(ISymbol holder, IOperation lazy, FactContext context, CancellationToken cancellationToken)
    {
        var references = Callers.Get(context).FindReferences(holder, cancellationToken);
        if (references.Any(reference => reference.Name.Parent is ArgumentSyntax { RefKindKeyword.Text: "ref" }))
        {
            return true;
        }

        var writes = MemberWrites.WritesInCompilation(context);
        return lazy.User() is ICoalesceAssignmentOperation
            ? holder.DeclaredAccessibility != Accessibility.Private
                || writes.GetValues(holder, cancellationToken).Any(value => value.Core().Syntax != lazy.Syntax)
            : writes.SingleValue(holder, cancellationToken) is null;
    }

    /// <summary>
    /// Returns the member that receives the lazy value in an initializer, a constructor or <c>??=</c>, or null.
    /// </summary>
    private static ISymbol? Holder(IOperation lazy) =>
        lazy.User() switch
        {
            IFieldInitializerOperation { InitializedFields: [var field] } => field,
            IPropertyInitializerOperation { InitializedProperties: [var property] } => property,
            ISimpleAssignmentOperation { Target: IMemberReferenceOperation target }
                when lazy.EnclosingSymbol()
                    is IMethodSymbol { MethodKind: MethodKind.Constructor or MethodKind.StaticConstructor } => target.Member,
            ICoalesceAssignmentOperation { Target: IMemberReferenceOperation target } => target.Member,
            _ => null,
        };

    private static IMethodSymbol? Called(IOperation factory, FactContext context, CancellationToken cancellationToken)
    {
        if (SourceBodies.BodiesInCompilation(context).OfDelegate(factory, cancellationToken) is { } body)
        {
            return new RemoteWork(context, cancellationToken).FailingIn(body)?.TargetMethod;
        }

        if (factory.Core() is not IDelegateCreationOperation { Target: IMethodReferenceOperation { Method: var method } })
        {
            return null;
        }

        return RemoteWork.Needed(method, context) is null ? null : method;
    }
}
