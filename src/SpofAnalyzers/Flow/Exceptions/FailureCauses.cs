using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Flow;

/// <summary>
/// Determines which error exits of a failure pass the failure causes. An exit is caused by it if only a handler leads there, or if a
/// guard tests a variable that the failure affects. Other exits, such as argument checks, also exist without the failure.
/// </summary>
internal sealed class FailureCauses
{
    private readonly ControlFlowGraph _graph;
    private readonly FailureScenario _scenario;
    private readonly HashSet<BasicBlock> _reachedOnSuccess;

    /// <summary>The variables and flow captures whose values depend on the failure.</summary>
    private readonly HashSet<object> _affected = [];

    /// <summary>The variables that hold the result of a fallback call.</summary>
    private readonly HashSet<object> _fallbackResults = [];

    private FailureCauses(ControlFlowGraph graph, FailureScenario scenario)
    {
        _graph = graph;
        _scenario = scenario;
        _reachedOnSuccess = [.. new FlowSearch<BasicBlock>([scenario.Start.Block], GetSuccessors, int.MaxValue).GetNodes()];
        var skipped = BodyInterpreter
            .GetHandlers(scenario.Start.Block)
            .Select(handler => handler.FirstBlockOrdinal)
            .DefaultIfEmpty(0)
            .Max();
        foreach (var block in graph.Blocks.Skip(scenario.Start.Block.Ordinal))
        {
            foreach (var operation in block.Operations.SelectMany(statement => statement.DescendantsAndSelf()))
            {
                TrackWrite(operation, block, isSkipped: block.Ordinal < skipped && _reachedOnSuccess.Contains(block));
            }
        }
    }

    /// <summary>Updates the error exits of a completed failure pass with their causes.</summary>
    public static void Attribute(ControlFlowGraph graph, FailureScenario scenario)
    {
        FailureCauses? causes = null;
        for (var index = 0; index < scenario.Exits.Count; index++)
        {
            var exit = scenario.Exits[index];
            if (exit.Value is Thrown { IsOutage: false } or ErrorValue)
            {
                var isCaused = (causes ??= new(graph, scenario)).IsCaused(scenario.ExitBlocks[index]);
                Value value = exit.Value is Thrown thrown
                    ? thrown with
                    {
                        IsCausedByOutage = isCaused,
                    }
                    : new ErrorValue(isCaused);
                scenario.Exits[index] = exit with { Value = value };
            }
        }
    }

    private bool IsCaused(BasicBlock exit)
    {
        var guards = FindGuards(exit);

        // An error that follows a failed fallback needs a second failure.
        return !guards.Exists(guard => Reads(guard, _fallbackResults))
            && (
                !_reachedOnSuccess.Contains(exit)
                || guards.Exists(guard => Reads(guard, _affected))
                || Reads(exit.BranchValue, _affected)
            );
    }

    /// <summary>Returns the conditions after the failed call that decide whether a block runs.</summary>
    private List<IOperation> FindGuards(BasicBlock exit)
    {
        var leading = new HashSet<BasicBlock> { exit };
        var guards = new List<IOperation>();
        foreach (
            var block in _graph
                .Blocks.Take(exit.Ordinal)
                .Skip(_scenario.Start.Block.Ordinal)
                .Reverse()
                .Where(_scenario.Reached.Contains)
        )
        {
            var count = GetSuccessors(block).Count(leading.Contains);
            if (count > 0)
            {
                leading.Add(block);
            }

            if (count == 1 && block is { ConditionalSuccessor: not null, BranchValue: { } condition })
            {
                guards.Add(condition);
            }
        }

        return guards;
    }

    private void TrackWrite(IOperation operation, BasicBlock block, bool isSkipped)
    {
        var (variable, value) = operation switch
        {
            IFlowCaptureOperation capture => (capture.Id, capture.Value),
            ISimpleAssignmentOperation assignment => (GetVariable(assignment.Target), assignment.Value),
            IAssignmentOperation compound => (GetVariable(compound.Target), null),
            IIncrementOrDecrementOperation step => (GetVariable(step.Target), null),
            IArgumentOperation { Parameter.RefKind: RefKind.Out or RefKind.Ref } passed when isSkipped => (
                GetVariable(passed.Value),
                null
            ),
            IInvocationOperation call
                when BodyInterpreter.IsInsertion(call.TargetMethod.Name) || call.TargetMethod.Name == "AddRange" => (
                GetVariable(call.Instance),
                null
            ),
            _ => default((object?, IOperation?)),
        };
        if (variable is null)
        {
            return;
        }

        var isInHandler = !_reachedOnSuccess.Contains(block) && _scenario.Reached.Contains(block);
        if (isInHandler && value?.DescendantsAndSelf().Any(part => part is IAwaitOperation) == true)
        {
            _fallbackResults.Add(variable);
        }

        if (isSkipped || Reads(value, _affected) || (isInHandler && value is null or { ConstantValue.HasValue: true }))
        {
            _affected.Add(variable);
        }
        else if (isInHandler)
        {
            _affected.Remove(variable);
        }
    }

    private bool Reads(IOperation? value, HashSet<object> variables) =>
        value
            .DescendantsAndSelf()
            .Any(part =>
                GetVariable(part) is { } variable
                    ? variables.Contains(variable)
                    : variables == _affected && part == _scenario.Start.Operation
            );

    private static object? GetVariable(IOperation? operation) =>
        operation switch
        {
            ILocalReferenceOperation local => local.Local,
            IParameterReferenceOperation parameter => parameter.Parameter,
            IFlowCaptureReferenceOperation capture => capture.Id,
            IMemberReferenceOperation
            {
                Instance: null or IInstanceReferenceOperation or IFlowCaptureReferenceOperation
            } member => member.Member,
            IDeclarationExpressionOperation declaration => GetVariable(declaration.Expression),
            _ => null,
        };

    private static IEnumerable<BasicBlock> GetSuccessors(BasicBlock block) =>
        new[] { block.ConditionalSuccessor?.Destination, block.FallThroughSuccessor?.Destination }.OfType<BasicBlock>();
}
