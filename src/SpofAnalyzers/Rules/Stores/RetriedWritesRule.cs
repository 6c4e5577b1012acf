using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Reports SPOF2004 for a block that an execution strategy repeats on the same context. A rollback does not reset the change
/// tracker, so the second attempt starts with what the first one added, changed or accepted.
/// </summary>
internal sealed class RetriedWritesRule() : OperationRule(TransactionOutsideRetryRule.Rule)
{
    private const string FixText =
        "Create the context inside the block, and make all changes there. The block also runs again if only the answer to its commit is lost, so first check for a unique key that it inserts.";

    public override IReadOnlyList<string> TriggerAssemblies => ["Microsoft.EntityFrameworkCore"];

    public override IReadOnlyList<string> CalledMethodNames => ["CreateExecutionStrategy"];

    public static bool IsSave(IInvocationOperation call) => call.TargetMethod.Name is "SaveChanges" or "SaveChangesAsync";

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { Instance: IPropertyReferenceOperation { Instance.Type: var type } }
            || RetryingDbContexts.GetOrCreate(context, cancellationToken).Find(type) is []
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
        )
        {
            return null;
        }

        var findings =
            from strategy in new FlowSearch<IOperation>([operation], ForwardFlow.GetLocalCopies).GetLeaves()
            let execution = strategy.GetAncestors().OfType<IInvocationOperation>().FirstOrDefault()
            where execution is not null && ExecutionStrategyScopes.IsExecutionStrategyCall(execution)
            from block in RetriedBlock.FindAll(execution, context, cancellationToken)
            from registration in RetryingDbContexts.GetOrCreate(context, cancellationToken).Find(block.ContextType)
            let harm = block.FindHarm()
            where harm is not null
            select CreateFinding(
                    execution.GetNameLocation(),
                    FixText,
                    registration.ContextType!.Name,
                    "this block reuses its change tracker",
                    harm.Description,
                    "Use a new context for each attempt"
                )
                .WithAdditionalLocations(harm.Write.Syntax.GetLocation())
                .WithProperty(FindingKeys.DependencyKind, "database")
                .WithClient(registration.ContextType.Name);
        return findings.FirstOrDefault();
    }
}
