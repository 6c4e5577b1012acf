using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Interpreter;

/// <summary>
/// Propagates the failure of each remote call up the call graph. Where a body can handle a failure, it is interpreted again
/// with that call failing (a "failure pass") to see whether it throws, returns an error, or continues with a fallback.
/// </summary>
/// <param name="graph">The call graph.</param>
/// <param name="createException">Returns the exception that a failed call to a dependency throws; null to ignore its failures.</param>
internal sealed class ExceptionFlow(CallGraph graph, Func<RemoteDependency, CallGraph, ThrownException?> createException)
{
    private readonly Dictionary<CallNode, NodeSummary> _summaries = [];
    private readonly Dictionary<FailedCall, List<FailurePass>> _passes = [];
    private readonly Dictionary<RemoteDependency, ThrownException?> _exceptions = [];
    private int _depth;

    /// <summary>Counts the changes to all summaries.</summary>
    private int _version;

    /// <summary>True to propagate only the failures of known dependencies.</summary>
    public bool IgnoresUnresolvedCalls { get; init; }

    /// <summary>Returns the outcome of the node for an outage of each dependency that it reaches.</summary>
    public IReadOnlyDictionary<Outage, OutageDetails> GetOutages(CallNode node)
    {
        if (!_summaries.ContainsKey(node))
        {
            ComputeReachableSummaries(node);
        }

        return _summaries[node].Outages;
    }

    /// <summary>Returns how a body ends if one of its calls throws or returns a value.</summary>
    /// <param name="node">The body in its calling context.</param>
    /// <param name="point">The call.</param>
    /// <param name="effect">A <see cref="ThrownException"/> exception, or the result of the call.</param>
    /// <param name="dependency">The dependency whose later calls fail too; null if only this call fails.</param>
    public IReadOnlyList<FailureOutcome> GetOutcomesAfterFailure(
        CallNode node,
        FlowPoint point,
        Value effect,
        RemoteDependency? dependency
    )
    {
        if (IsPropagatedUnhandled(node, point, effect))
        {
            return
            [
                new(
                    FailureExits.GetExitEffect(node, (effect as FaultedResult)?.Exception ?? (ThrownException)effect),
                    Condition.True
                ),
            ];
        }

        var passes = _passes.GetOrAddNew(new(node, point, effect));
        if (passes.Find(pass => pass.Dependencies.Contains(dependency)) is { } cached)
        {
            return cached.Outcomes;
        }

        // The list is copied, because finding an effect can run further passes.
        var equivalent = Array.Find([.. passes], pass =>
            pass.LaterCalls?.TrueForAll(call => FindEffect(call.Edges, dependency) == call.Effect) == true
        );
        if (equivalent is null)
        {
            equivalent = RunFailurePass(node, point, effect, dependency);
            passes.Add(equivalent);
        }

        equivalent.Dependencies.Add(dependency);
        return equivalent.Outcomes;
    }

    private FailurePass RunFailurePass(CallNode node, FlowPoint point, Value effect, RemoteDependency? dependency)
    {
        List<LaterCall> laterCalls = [];
        var scenario = new FailureScenario(point, effect, edges =>
        {
            var call = new LaterCall(edges, FindEffect(edges, dependency));
            laterCalls.Add(call);
            return call.Effect;
        });
        graph.FailurePassCount++;
        _depth++;
        var isComplete = _depth < InterpreterLimits.MaxCallDepth && new BodyInterpreter(graph, node, scenario).TryEvaluate();
        _depth--;
        scenario.UnknownReason ??= isComplete ? null : "the program's call graph exceeds the analysis limit";
        if (scenario.IsAbandoned && CallsAlternative(node, scenario, dependency))
        {
            scenario.UnknownReason ??= "its handler calls another server, which may do the work instead";
        }

        ErrorExitAttribution.AttributeExits(node.Context!.Body.Graph, scenario);
        var outcomes = FailureExits.ClassifyExits(node, scenario).Where(outcome => !outcome.Condition.IsFalse);
        if (scenario.CanEndProcess)
        {
            outcomes = outcomes.Select(outcome =>
                outcome.Effect is ErrorValue ? outcome with { Effect = Outage.Exited } : outcome
            );
        }

        return new([.. outcomes], isComplete && !scenario.IsAbandoned ? laterCalls : null);
    }

    /// <summary>Returns true if no handler can see a failure, so that no failure pass is needed.</summary>
    private static bool IsPropagatedUnhandled(CallNode node, FlowPoint point, Value effect)
    {
        var isAwaited =
            point.Operation.Parent
            is IAwaitOperation
                or IInvocationOperation
                {
                    TargetMethod.Name: nameof(Task.ConfigureAwait),
                    Parent: IAwaitOperation,
                    Arguments: [{ Value.ConstantValue.Value: bool }]
                };
        return (effect is ThrownException || (effect is FaultedResult && isAwaited))
            && !node.Context!.Body.HasHandlers(point.Block);
    }

    /// <summary>Returns true if a handler of the failure calls another server of the same kind.</summary>
    private bool CallsAlternative(CallNode node, FailureScenario scenario, RemoteDependency? failed) =>
        node
            .Edges.Where(edge =>
                !edge.Condition.IsTrue && edge.Point is { } point && scenario.ReachedBlocks.Contains(point.Block)
            )
            .SelectMany(edge => GetOutagesAt(edge, since: -1))
            .Any(call =>
                call.Details.Reason?.Kind == ReasonKind.FallbackCall
                && call.Outage.Dependency is { } other
                && other.Server == failed?.Server
                && !other.IsSameServerAs(failed)
            );

    /// <summary>Computes the outages of all nodes reachable from the root, callees first, iterating to a fixed point.</summary>
    private void ComputeReachableSummaries(CallNode root)
    {
        var order = SortCalleesFirst(root, out var hasCycles);
        int versionBeforePass;
        do
        {
            versionBeforePass = _version;
            order.ForEach(UpdateSummary);
        } while (hasCycles && _version > versionBeforePass);
    }

    private List<CallNode> SortCalleesFirst(CallNode root, out bool hasCycles)
    {
        var order = new List<CallNode>();
        var active = new HashSet<CallNode> { root };
        var stack = new Stack<(CallNode Node, int Next)>([(root, 0)]);
        _summaries[root] = new();
        hasCycles = false;
        while (stack.Count > 0)
        {
            var (node, next) = stack.Pop();
            if (next == node.Edges.Count)
            {
                active.Remove(node);
                order.Add(node);
                continue;
            }

            stack.Push((node, next + 1));
            if (node.Edges[next].Callee is { } callee)
            {
                hasCycles |= active.Contains(callee);
                if (!_summaries.ContainsKey(callee))
                {
                    _summaries[callee] = new();
                    active.Add(callee);
                    stack.Push((callee, 0));
                }
            }
        }

        return order;
    }

    /// <summary>Propagates the outages that have changed in the callees of a node since its last update.</summary>
    private void UpdateSummary(CallNode node)
    {
        graph.Program.CancellationToken.ThrowIfCancellationRequested();
        var summary = _summaries[node];
        var since = summary.LastUpdateVersion;
        summary.LastUpdateVersion = _version;
        for (var index = 0; index < node.Edges.Count; index++)
        {
            var edge = node.Edges[index];
            if (GetLastChange(edge) <= since)
            {
                continue;
            }

            foreach (var (outage, details) in GetOutagesAt(edge, since))
            {
                if (IsPassedOnUnchanged(node, edge, outage))
                {
                    AddOutage(node, summary, outage, details, new(outage.Effect, Condition.True));
                    continue;
                }

                foreach (var outcome in GetOutcomesAfterFailure(node, edge.Point!, outage.Effect, outage.Dependency))
                {
                    AddOutage(node, summary, outage, details, outcome);
                }
            }
        }
    }

    private static bool IsPassedOnUnchanged(CallNode node, CallEdge edge, Outage outage)
    {
        if (edge.Point is null || outage.MaxStrength < CallDependencyStrength.Unknown || outage.Effect is MarkerValue)
        {
            return true;
        }

        var isExitEffect = node.Context!.Body.DefersExceptions
            ? outage.Effect is FaultedResult { Exception.IsCausedByOutage: true }
            : outage.Effect is ThrownException { IsCausedByOutage: true };
        return isExitEffect && IsPropagatedUnhandled(node, edge.Point, outage.Effect);
    }

    /// <summary>
    /// Returns the version of the callee's last change, or 0 for a remote call or a callee that has no summary yet.
    /// </summary>
    private int GetLastChange(CallEdge edge) =>
        edge.Callee is { } callee && _summaries.TryGetValue(callee, out var summary) ? summary.LastChangeVersion : 0;

    private void AddOutage(CallNode node, NodeSummary summary, Outage outage, OutageDetails details, FailureOutcome outcome)
    {
        var condition = details.Condition.And(outcome.Condition);
        if (node.Context?.StartupCondition is not null)
        {
            // Assume that the host starts, because a branch that does not start it is a command-line subcommand. The conditions
            // of the other branches in startup code depend on its input and are dropped.
            condition = condition.Assume(graph.HostCondition).Eliminate(VariableKind.Branch);
        }

        if (outcome.UnknownReason is { } reason && outage.MaxStrength > CallDependencyStrength.Unknown)
        {
            outage = outage with { MaxStrength = CallDependencyStrength.Unknown };
            details = details with { Reason = reason };
        }

        var effect = outage.MaxStrength < CallDependencyStrength.Unknown ? Outage.Handled : outcome.Effect;
        outage = ReferenceEquals(effect, outage.Effect) ? outage : outage with { Effect = effect };
        if (outage.Effect == Outage.Handled && outage.MaxStrength > CallDependencyStrength.Soft)
        {
            outage = outage with { MaxStrength = CallDependencyStrength.Soft };
            details = details with { Reason = CallReason.Handled };
        }

        if (condition.IsFalse)
        {
            return;
        }

        // Unresolved calls that can no longer fail the caller or its work are merged into one.
        var isOptional =
            outage is { Dependency: null, Effect: MarkerValue, IsFailure: false, IsCrash: false, LeavesWorkUndone: false };
        if (isOptional)
        {
            (outage, condition) = (Outage.OptionalUnresolvedCall, Condition.True);
        }

        MergeOutage(summary, outage, details, condition);
    }

    /// <summary>Adds a path to an outage of a node, unless a stronger one covers it.</summary>
    private void MergeOutage(NodeSummary summary, Outage outage, OutageDetails details, Condition condition)
    {
        var outages = summary.Outages;
        var isNew = !outages.TryGetValue(outage, out var existing);
        if (isNew)
        {
            existing = details with { Condition = Condition.False, LocalCondition = Condition.False };
        }
        else if (IsShorterEvidence(details, condition, existing))
        {
            outages[outage] = existing = existing with { Path = details.Path };
        }

        if (existing.LocalCondition.IsTrue || condition.Equals(existing.LocalCondition))
        {
            return;
        }

        var isCovered =
            outage.MaxStrength == CallDependencyStrength.Unknown
            && outages.TryGetValue(outage with { MaxStrength = CallDependencyStrength.Hard }, out var hard)
            && hard.Condition.IsTrue;
        var localCondition = existing.LocalCondition.Or(condition);
        if (isCovered || localCondition.Equals(existing.LocalCondition) || (!graph.TrySpendSteps(1) && !isNew))
        {
            return;
        }

        // The existing condition is kept as an alternative, because the new one may have lost precision by being too complex.
        var merged = localCondition.MergeChoices().Or(existing.Condition);
        var isChanged = !merged.Equals(existing.Condition);
        if (isChanged)
        {
            summary.LastChangeVersion = ++_version;
        }

        var version = isChanged ? summary.LastChangeVersion : existing.Version;

        // An unconditional path is the better evidence.
        var evidence = condition.IsTrue ? details : existing;
        outages[outage] = evidence with { Condition = merged, LocalCondition = localCondition, Version = version };
    }

    private static bool IsShorterEvidence(OutageDetails details, Condition condition, OutageDetails existing) =>
        details.Path!.Length < existing.Path!.Length
        && details.Reason == existing.Reason
        && condition.MergeChoices().Equals(existing.Condition);

    /// <summary>Returns the outages that arrive at the call of an edge, before the caller handles them.</summary>
    /// <param name="edge">The edge.</param>
    /// <param name="since">Leaves out the outages of a callee that have not changed after this version.</param>
    /// <param name="server">Leaves out the outages of other servers; null to include all.</param>
    private List<(Outage Outage, OutageDetails Details)> GetOutagesAt(CallEdge edge, int since, RemoteDependency? server = null)
    {
        var (ordinary, fallback) = SplitByEarlierFailure(edge.Condition);
        var candidates = GetIncomingOutages(edge);
        var outages = new List<(Outage, OutageDetails)>(since < 0 && server is null ? candidates.Count : 0);
        foreach (var (incoming, details) in candidates)
        {
            if (details.Version <= since || server?.IsSameServerAs(incoming.Dependency) == false)
            {
                continue;
            }

            var effect = GetEffectOnCaller(incoming.Effect, edge);
            var outage = ReferenceEquals(effect, incoming.Effect) ? incoming : incoming with { Effect = effect };
            var path = details with { Path = new(edge.Location, details.Path) };

            // A timer that a singleton starts keeps running after the singleton is created.
            var outlivesCreation = effect == Outage.Crashed && edge.MaxStrength == CallDependencyStrength.Start;

            // The start does not wait for background work, nor fail with a call whose failure is handled.
            var sparesStart =
                edge.MaxStrength == CallDependencyStrength.Start && (effect == Outage.Abandoned || effect == Outage.Handled);
            var limit = sparesStart ? CallDependencyStrength.Soft : edge.MaxStrength;
            if (limit < outage.MaxStrength && !outlivesCreation)
            {
                outage = outage with { MaxStrength = limit };
                path = path with { Reason = edge.Reason };
            }

            if (!ordinary.IsFalse)
            {
                outages.Add((outage, ordinary.IsTrue ? path : path with { Condition = ordinary.And(path.Condition) }));
            }

            if (!fallback.IsFalse && outage is { MaxStrength: > CallDependencyStrength.Start, Dependency: not null })
            {
                var softOutage = outage with { MaxStrength = CallDependencyStrength.Soft };
                var fallbackPath = path with { Condition = fallback.And(path.Condition), Reason = CallReason.FallbackCall };
                outages.Add((softOutage, fallbackPath));
            }
        }

        return outages;
    }

    /// <summary>
    /// Returns the conditions under which a call is made when nothing has failed, and only after another call has failed.
    /// </summary>
    private static (Condition Ordinary, Condition Fallback) SplitByEarlierFailure(Condition condition)
    {
        if (!condition.DependsOn(VariableKind.Failure))
        {
            return (condition, Condition.False);
        }

        var ordinary = condition.Substitute(static variable => variable.Kind == VariableKind.Failure ? false : null);
        var afterFailure = condition.Substitute(static variable => variable.Kind == VariableKind.Failure ? true : null);
        return (ordinary, afterFailure.And(ordinary.Not()));
    }

    private IReadOnlyCollection<KeyValuePair<Outage, OutageDetails>> GetIncomingOutages(CallEdge edge) =>
        edge.Callee is { } callee ? GetOutages(callee) : GetOutagesOfCall(edge).ToList();

    private IEnumerable<KeyValuePair<Outage, OutageDetails>> GetOutagesOfCall(CallEdge edge)
    {
        if (edge.RemoteCall is not { } remote)
        {
            // The call is unresolved, so it may fail because of an unknown dependency.
            var failure = new ThrownException(ValueList<ClosedType>.Empty, IsOutage: true);
            var unknownOutage = new Outage(Dependency: null, Route: null, failure, CallDependencyStrength.Unknown)
            {
                Target = edge.Target,
            };
            return IgnoresUnresolvedCalls ? [] : [new(unknownOutage, new OutageDetails(Condition.True, Path: null, edge.Reason))];
        }

        return from target in graph.Dependencies.GetTargets(remote)
            let exception = _exceptions.GetOrAdd(target.Dependency, dependency => createException(dependency, graph))
            where exception is not null
            select KeyValuePair.Create(
                new Outage(target.Dependency, remote.Route, remote.FailureResult ?? exception, CallDependencyStrength.Hard)
                {
                    Operation = remote.Operation,
                    ChoiceReason = target.ChoiceReason,
                },
                new OutageDetails(target.Condition, Path: null, Reason: null)
            );
    }

    /// <summary>Returns what the caller observes if the target of an edge ends with an effect.</summary>
    private Value GetEffectOnCaller(Value effect, CallEdge edge)
    {
        if (effect is ThrownException && (edge.Mode == CallMode.Thread || IsAsyncVoid(edge.Callee?.Context)))
        {
            return Outage.Crashed;
        }

        if (edge.Mode is CallMode.Background or CallMode.Thread)
        {
            if (effect == Outage.Exited)
            {
                return Outage.Crashed;
            }

            return ResultIntrinsics.IsError(effect) ? Outage.Abandoned : ToMarker(effect);
        }

        if (edge is { Mode: CallMode.Direct } and ({ Callee: not null } or { RemoteCall.FailureResult: not null }))
        {
            return effect;
        }

        if (((effect as FaultedResult)?.Exception ?? effect as ThrownException) is not { } exception)
        {
            return ResultIntrinsics.IsError(effect) ? effect : ToMarker(effect);
        }

        var operation = edge.Point?.Operation;
        if (
            operation is IInvocationOperation
            {
                TargetMethod: { ContainingType.Name: nameof(Parallel), ReturnType.Name: not nameof(Task) }
            }
        )
        {
            return OutageExceptions.WrapInAggregateException(exception, graph);
        }

        // The exception of an async call is deferred until its task is awaited. An unbound call whose result is discarded is
        // assumed to be synchronous: its name can end in "Async" although it returns no task, as the rules of a validator do.
        var defers =
            operation is not (null or IInvalidOperation { Parent: IExpressionStatementOperation })
            && !IsBufferedQuery(operation)
            && TaskIntrinsics.IsFailureDeferred(graph.Types.Close(operation.Type, bindings: null), operation.Syntax);
        return defers && operation is not IPropertyReferenceOperation { Type.Name: not (nameof(Task) or nameof(ValueTask)) }
            ? new FaultedResult(exception)
            : exception;

        static Value ToMarker(Value value) => value as MarkerValue ?? Outage.Handled;
    }

    /// <summary>Returns true for a query that has run when it returns its sequence, as those of Dapper do by default.</summary>
    private static bool IsBufferedQuery(IOperation operation) =>
        operation is IInvocationOperation { Type.Name: nameof(IEnumerable<>) } query
        && query.Arguments.Any(argument => argument is { Parameter.Name: "buffered", Value.ConstantValue.Value: true });

    /// <summary>
    /// Returns true for an <c>async void</c> body outside a Blazor component, whose synchronization context handles exceptions.
    /// </summary>
    private static bool IsAsyncVoid(CallingContext? context)
    {
        if (
            context?.Body is not { Method: { IsAsync: true, ReturnsVoid: true } } body
            || (context.This as Instance)?.Type?.FindLibraryType("ComponentBase") is not null
        )
        {
            return false;
        }

        // If a call does not bind, the compiler guesses the type of its lambda.
        return body.Graph.OriginalOperation is not IAnonymousFunctionOperation { Parent: not IDelegateCreationOperation };
    }

    /// <summary>
    /// Returns the effect of the dependency's outage on a call: <see cref="PossibleFailure"/> if it is unknown, or null for none.
    /// </summary>
    private Value? FindEffect(List<CallEdge> edges, RemoteDependency? dependency)
    {
        if (dependency is null)
        {
            return null;
        }

        var outages = edges.SelectMany(edge => GetOutagesAt(edge, since: -1, dependency)).ToList();
        var certain = outages
            .Where(found =>
                found
                    is {
                        Outage: { MaxStrength: CallDependencyStrength.Hard, Effect: not MarkerValue },
                        Details.Condition.IsTrue: true
                    }
            )
            .Select(found => found.Outage.Effect)
            .OrderByDescending(ResultIntrinsics.IsError)
            .FirstOrDefault();
        var mayFail = outages.Exists(found => found.Outage is { MaxStrength: CallDependencyStrength.Unknown, IsFailure: true });
        return certain ?? (mayFail ? new PossibleFailure() : null);
    }

    private sealed record FailedCall(CallNode Node, FlowPoint Point, Value Effect);

    /// <summary>A call after the failed one, with the effect that the outage has on it; null if it succeeds.</summary>
    private sealed record LaterCall(List<CallEdge> Edges, Value? Effect);

    /// <summary>
    /// The result of a failure pass. It holds for every dependency whose outage has the same effects on the later calls.
    /// </summary>
    /// <param name="Outcomes">How the body ends.</param>
    /// <param name="LaterCalls">Null if the result depends on the dependency in another way.</param>
    private sealed record FailurePass(FailureOutcome[] Outcomes, List<LaterCall>? LaterCalls)
    {
        public HashSet<RemoteDependency?> Dependencies { get; } = [];
    }

    /// <summary>The outages of one node.</summary>
    private sealed class NodeSummary
    {
        public Dictionary<Outage, OutageDetails> Outages { get; } = [];

        /// <summary>The version at which the outages last changed.</summary>
        public int LastChangeVersion { get; set; }

        /// <summary>The version up to which changes in callees are included. Negative before the first update.</summary>
        public int LastUpdateVersion { get; set; } = -1;
    }
}
