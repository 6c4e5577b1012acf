using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF4002 for a task that processes request data after the handler has responded.</summary>
internal sealed class FireAndForgetTaskRule() : OperationRule(InMemoryQueueRule.Rule)
{
    public override IReadOnlyList<string> CalledMethodNames => ["Run"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { Arguments: [var work, ..] } call
            || !context.IsType(call.TargetMethod.ContainingType, "System.Threading.Tasks.Task")
        )
        {
            return null;
        }

        var isDiscarded =
            call.GetParentSkippingConversions()
            is IExpressionStatementOperation
                or ISimpleAssignmentOperation { Target: IDiscardOperation };
        if (
            !isDiscarded
            || !IsInHandler(call)
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
            || Callees.GetCalls(work).All(CodeTriggers.IsMonitoringCall)
        )
        {
            return null;
        }

        if (new ValueOriginTracer(_ => false, context, cancellationToken).Trace(work).AllInputs.IsEmpty)
        {
            return null;
        }

        return CreateFinding(
                call.GetNameLocation(),
                InMemoryQueueRule.FixText,
                "Task.Run",
                "processes request data after the response"
            )
            .WithProperty(FindingKeys.DependencyKind, "inProcessState")
            .WithProperty(FindingKeys.WorksOnEachInstance, "true");
    }

    private static bool IsInHandler(IOperation call) =>
        (
            CodeTriggers.Find(call) == CodeTrigger.Request
            && call.GetEnclosingSymbol()?.ContainingType.AllInterfaces.Any(contract => contract.Name == "IComponent") != true
        )
        || call.GetEnclosingSymbol()
            ?.ContainingType?.AllInterfaces.Any(contract => MessageConsumers.Interfaces.Contains(contract.Name)) == true;
}
