using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2004: Reports an explicit transaction outside the execution strategy of a context that retries. The strategy cannot retry
/// such a transaction and rejects it, so every call throws.
/// </summary>
internal sealed class Spof2004() : OperationRule(Rule)
{
    private const string Fix =
        "Run the transaction inside 'db.Database.CreateExecutionStrategy().ExecuteAsync'. The whole transaction is then retried as a unit.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2004",
        DiagnosticSeverity.Info,
        "Transaction runs outside the retrying execution strategy",
        "{0} uses retries, but this transaction starts outside the execution strategy. Its first query or save throws. Wrap it in CreateExecutionStrategy().ExecuteAsync.",
        "With EnableRetryOnFailure, a transaction must run inside the execution strategy."
    );

    public override IReadOnlyList<string> Assemblies => ["Microsoft.EntityFrameworkCore"];

    public override IReadOnlyList<string> Calls => ["BeginTransaction", "BeginTransactionAsync"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || call.Receiver()?.Unwrapped()
                is not IPropertyReferenceOperation { Property.Name: "Database", Instance.Type: INamedTypeSymbol type }
            || !context.IsOrInherits(type, "Microsoft.EntityFrameworkCore.DbContext")
            || DevelopmentOnly.Covers(operation)
            || RetryingContexts.ContextsInCompilation(context, cancellationToken).IsCertain(type) is not { } isCertain
            || StrategyBlocks.BlocksInCompilation(context, cancellationToken).MayContain(operation)
        )
        {
            return null;
        }

        return Finding(operation.NameLocation(), Fix, type.Name) with
        {
            Severity = isCertain ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            AdditionalLocations = RetryingContexts.ContextsInCompilation(context, cancellationToken).PlacesOf(type),
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add("dependencyKind", "database")
                .Add("clientName", type.Name),
        };
    }
}
