using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

/// <summary>
/// Determines which error exits of a method are caused by a failed call (see <see cref="FailureScenario"/>): those that only a
/// catch clause reaches, and those guarded by a variable that the failure affects. Other exits, such as argument checks, also
/// exist without the failure.
/// </summary>
internal sealed class ErrorExitAttribution
{
    private readonly ControlFlowGraph _graph;
    private readonly FailureScenario _scenario;
    private readonly HashSet<BasicBlock> _reachedOnSuccess;

    /// <summary>The variables and flow captures whose values depend on the failure.</summary>
    private readonly HashSet<object> _affectedVariables = [];

    /// <summary>The variables that hold the result of a fallback call.</summary>
    private readonly HashSet<object> _fallbackResults = [];

    private ErrorExitAttribution(ControlFlowGraph graph, FailureScenario scenario)
    {
        _graph = graph;
        _scenario = scenario;
        _reachedOnSuccess = [.. new FlowSearch<BasicBlock>([scenario.Start.Block], GetSuccessors, int.MaxValue).GetNodes()];

        // The failure skips the blocks that would follow the call and that precede its catch clauses.
        var lastHandlerOrdinal = BodyInterpreter
            .GetHandlers(scenario.Start.Block)
            .Select(handler => handler.FirstBlockOrdinal)
            .DefaultIfEmpty(0)
            .Max();
        foreach (var block in graph.Blocks.Skip(scenario.Start.Block.Ordinal))
        {
            foreach (var operation in block.Operations.SelectMany(statement => statement.DescendantsAndSelf()))
            {
                TrackWrite(operation, block, isSkipped: block.Ordinal < lastHandlerOrdinal && _reachedOnSuccess.Contains(block));
            }
        }
    }

    /// <summary>Updates the error exits of a completed failure pass with their causes.</summary>
    public static void AttributeExits(ControlFlowGraph graph, FailureScenario scenario)
    {
        if (scenario.Exits.Count > 1 && scenario.IsRepeated)
        {
            AssumeLastAttempt(graph, scenario);
        }

        ErrorExitAttribution? causes = null;
        for (var index = 0; index < scenario.Exits.Count; index++)
        {
            var exit = scenario.Exits[index];
            if (exit.Value.GetAlternatives().Any(option => option.Value is ThrownException { IsOutage: false } or ErrorValue))
            {
                causes ??= new(graph, scenario);
                var isCaused = causes.GetOrigins(exit.Block).Any(causes.IsCausedByFailure);
                scenario.Exits[index] = exit with { Value = exit.Value.Map(option => WithCause(option, isCaused)) };
            }
        }
    }

    /// <summary>
    /// Removes the successful exits of a retry loop whose handler rethrows after a number of attempts. The outage is assumed to
    /// outlast all attempts, so the handler rethrows before the loop ends.
    /// </summary>
    private static void AssumeLastAttempt(ControlFlowGraph graph, FailureScenario scenario)
    {
        if (!scenario.Exits.Exists(exit => exit.Value is ThrownException { IsCausedByOutage: true }))
        {
            return;
        }

        var counters = scenario
            .ReachedBlocks.SelectMany(block => block.Operations.Append(block.BranchValue))
            .SelectMany(operation => operation.DescendantsAndSelf())
            .Select(operation => GetVariable((operation as IIncrementOrDecrementOperation)?.Target))
            .OfType<ILocalSymbol>();
        HashSet<object> counterVariables = [.. counters];
        var causes = new ErrorExitAttribution(graph, scenario);
        var givesUp = scenario.Exits.Exists(exit =>
            exit.Value is ThrownException { IsCausedByOutage: true }
            && !causes._reachedOnSuccess.Contains(exit.Block)
            && IsGuardedByCounter(exit.Block)
        );
        scenario.Exits.RemoveAll(exit => givesUp && !ResultIntrinsics.IsError(exit.Value));

        bool IsGuardedByCounter(BasicBlock exit)
        {
            var guards = causes.FindGuards(exit).Append(exit.BranchValue);
            return guards.Any(guard => IsComparisonInCatchClause(guard) && causes.IsAnyVariableRead(guard, counterVariables));
        }
    }

    private static bool IsComparisonInCatchClause(IOperation? guard) =>
        guard is IBinaryOperation && guard.Syntax.FirstAncestorOrSelf<CatchClauseSyntax>() is not null;

    private static Value WithCause(Value exit, bool isCaused) =>
        exit switch
        {
            ThrownException { IsOutage: false } thrown => thrown with { IsCausedByOutage = isCaused },
            ErrorValue => new ErrorValue(isCaused),
            _ => exit,
        };

    /// <summary>Returns an exit, and the branches of the conditional expression whose value it returns.</summary>
    private IEnumerable<BasicBlock> GetOrigins(BasicBlock exit)
    {
        var captures = exit
            .BranchValue.DescendantsAndSelf()
            .OfType<IFlowCaptureReferenceOperation>()
            .Select(capture => capture.Id)
            .ToList();
        return _scenario
            .ReachedBlocks.Where(block =>
                block.Operations.OfType<IFlowCaptureOperation>().Any(capture => captures.Contains(capture.Id))
            )
            .Prepend(exit);
    }

    private bool IsCausedByFailure(BasicBlock exit)
    {
        var guards = FindGuards(exit);

        // An error that depends on the result of a fallback call occurs only if that call fails too.
        if (guards.Exists(guard => IsAnyVariableRead(guard, _fallbackResults)))
        {
            return false;
        }

        return !_reachedOnSuccess.Contains(exit)
            || guards.Exists(guard => IsAnyVariableRead(guard, _affectedVariables))
            || IsAnyVariableRead(exit.BranchValue, _affectedVariables);
    }

    /// <summary>Returns the conditions after the failed call that decide whether a block runs.</summary>
    private List<IOperation> FindGuards(BasicBlock exit)
    {
        var blocksLeadingToExit = new HashSet<BasicBlock> { exit };
        var guards = new List<IOperation>();
        var blocksBetween = _graph.Blocks.Take(exit.Ordinal).Skip(_scenario.Start.Block.Ordinal);
        foreach (var block in blocksBetween.Reverse().Where(_scenario.ReachedBlocks.Contains))
        {
            var successorsLeadingToExit = GetSuccessors(block).Count(blocksLeadingToExit.Contains);
            if (successorsLeadingToExit > 0)
            {
                blocksLeadingToExit.Add(block);
            }

            if (successorsLeadingToExit == 1 && block is { ConditionalSuccessor: not null, BranchValue: { } condition })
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
                when BodyInterpreter.IsInsertionMethod(call.TargetMethod.Name) || call.TargetMethod.Name == "AddRange" => (
                GetRootVariable(call.Instance),
                null
            ),
            _ => default((object?, IOperation?)),
        };
        if (variable is null)
        {
            return;
        }

        var isInHandler = !_reachedOnSuccess.Contains(block) && _scenario.ReachedBlocks.Contains(block);
        if (isInHandler && value?.DescendantsAndSelf().Any(descendant => descendant is IAwaitOperation) == true)
        {
            _fallbackResults.Add(variable);
        }

        if (
            isSkipped
            || IsAnyVariableRead(value, _affectedVariables)
            || (isInHandler && value is null or { ConstantValue.HasValue: true })
        )
        {
            _affectedVariables.Add(variable);
        }
        else if (isInHandler)
        {
            _affectedVariables.Remove(variable);
        }
    }

    /// <summary>
    /// Returns true if an expression reads one of the variables. For the affected variables, the failed call itself counts too.
    /// </summary>
    private bool IsAnyVariableRead(IOperation? value, HashSet<object> variables) =>
        value
            .DescendantsAndSelf()
            .Any(descendant =>
                GetVariable(descendant) is { } variable
                    ? variables.Contains(variable)
                    : variables == _affectedVariables && descendant == _scenario.Start.Operation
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

    /// <summary>Returns the variable that holds the object, or the variable at the start of its member access chain.</summary>
    private static object? GetRootVariable(IOperation? operation) =>
        GetVariable(operation) ?? (operation is IMemberReferenceOperation member ? GetRootVariable(member.Instance) : null);

    private static IEnumerable<BasicBlock> GetSuccessors(BasicBlock block) =>
        new[] { block.ConditionalSuccessor?.Destination, block.FallThroughSuccessor?.Destination }.OfType<BasicBlock>();
}
