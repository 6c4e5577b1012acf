using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2004: Reports an explicit transaction outside the execution strategy of a context that retries. The strategy cannot retry
/// such a transaction and rejects it, so every call throws.
/// </summary>
internal sealed class TransactionOutsideRetryRule() : OperationRule(Rule)
{
    private const string FixText =
        "Use an execution strategy that does not retry inside transactions. Repeating a transaction on the same context can lose or repeat its writes.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.TransactionOutsideRetry,
        DiagnosticSeverity.Warning,
        "Transaction runs outside the retrying execution strategy",
        "{0} uses retries, but this transaction starts outside the execution strategy. Its first query or save throws. Retry only outside transactions.",
        "With EnableRetryOnFailure, a transaction must run inside the execution strategy."
    );

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.EntityFrameworkCore"];

    public override IReadOnlyList<string> CalledMethodNames => ["BeginTransaction", "BeginTransactionAsync"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call)
        {
            return null;
        }

        var receiver = call.GetReceiver()?.UnwrapConversions();
        if (receiver is not IPropertyReferenceOperation { Property.Name: "Database", Instance.Type: INamedTypeSymbol type })
        {
            return null;
        }

        if (
            !context.IsOrInherits(type, "Microsoft.EntityFrameworkCore.DbContext")
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
        )
        {
            return null;
        }

        var retryingContexts = RetryingDbContexts.GetOrCreate(context, cancellationToken);
        if (retryingContexts.IsRetryCertain(type) is not { } isRetryCertain)
        {
            return null;
        }

        if (ExecutionStrategyScopes.GetOrCreate(context, cancellationToken).MayContain(operation))
        {
            return null;
        }

        return CreateFinding(operation.GetNameLocation(), FixText, type.Name) with
        {
            Caveat = isRetryCertain ? null : "the context is not known to retry",
            AdditionalLocations = retryingContexts.GetRetryLocations(type),
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add(FindingKeys.DependencyKind, "database")
                .Add(FindingKeys.ClientName, type.Name),
        };
    }
}
