using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Explains how a failure reaches an entry point by propagating it through the solved graph. One propagation serves all entry
/// points that the failure takes down.
/// </summary>
internal sealed class CutSetExplainer
{
    private readonly ModeSolution _solution;
    private readonly ModeSolution _optimisticSolution;
    private readonly FailureEventTable[] _eventTables;
    private readonly CutSetUnknownsCache _unknowns;
    private readonly FailurePropagation _propagation;
    private readonly LeafCutSetIndex?[] _leafIndexes;
    private readonly (List<UnknownFact> Found, HashSet<int> Seen, Stack<int> Pending) _searchBuffers = ([], [], []);
    private FailureScope _scope;
    private FailureCombination _failure;

    public CutSetExplainer(
        ModeSolution solution,
        ModeSolution optimisticSolution,
        FailureEventTable[] events,
        CutSetUnknownsCache unknowns
    )
    {
        _solution = solution;
        _optimisticSolution = optimisticSolution;
        _eventTables = events;
        _unknowns = unknowns;
        _propagation = new FailurePropagation(solution.Graph, solution.Order);
        _leafIndexes = new LeafCutSetIndex?[events.Length];
    }

    /// <summary>Propagates a failure. Subsequent queries refer to this failure.</summary>
    public void PropagateFailure(FailureScope scope, FailureCombination failure)
    {
        (_scope, _failure) = (scope, failure);
        var leaves = _leafIndexes[(int)scope] ??= new LeafCutSetIndex(
            _solution.LeafFamiliesByScope[(int)scope],
            _eventTables[(int)scope].Count
        );
        _propagation.Run(leaves.FindDirectlyFailedFunctions(failure));
    }

    /// <summary>Returns the component IDs on the path from a failed component to the entry point.</summary>
    public ImmutableArray<string> GetFailurePath(int entryPoint)
    {
        var graph = _solution.Graph;
        return
        [
            .. _propagation
                .GetPathTo(_solution.EntryFunctions[entryPoint])
                .ConvertAll(f => graph.Index.Components[graph.ComponentByFunction[f]].Id),
        ];
    }

    /// <summary>Returns the unknown values that determine whether the failure takes down the entry point.</summary>
    public ImmutableArray<UnknownFact> FindDecidingUnknowns(int entryPoint)
    {
        var graph = _solution.Graph;
        var (found, seen, pending) = _searchBuffers;
        found.Clear();
        seen.Clear();
        Visit(_solution.EntryFunctions[entryPoint]);
        while (pending.TryPop(out var function))
        {
            var cause = _propagation.GetCause(function);
            if (cause < 0)
            {
                if (!_optimisticSolution.LeafFamiliesByScope[(int)_scope].IsTakenDownBy(function, _failure))
                {
                    found.AddRange(_unknowns.GetComponentUnknowns(graph.ComponentByFunction[function], _scope).AsSpan());
                }

                continue;
            }

            // A negative value is the bitwise complement of a gate index; any other value is the index of a hard edge.
            var causingEdge = _propagation.GetCausingEdge(function);
            AddDependencyUnknowns(
                causingEdge >= 0 ? graph.DependencyByHardEdge[causingEdge] : graph.DependencyByGate[~causingEdge]
            );
            if (causingEdge >= 0)
            {
                Visit(cause);
                continue;
            }

            // Only children that failed in an earlier round caused the gate to fail.
            foreach (var child in graph.GetGateChildren(~causingEdge))
            {
                if (_propagation.IsDown(child) && _propagation.GetRound(child) < _propagation.GetRound(function))
                {
                    Visit(child);
                }
            }
        }

        return found.Count < 2
            ? [.. found]
            : [.. found.Distinct().OrderBy(u => u.What, StringComparer.Ordinal).ThenBy(u => u.Reason, StringComparer.Ordinal)];

        void Visit(int function)
        {
            if (seen.Add(function))
            {
                pending.Push(function);
            }
        }

        void AddDependencyUnknowns(int dependencyIndex)
        {
            var dependency = graph.Index.Target.Dependencies[dependencyIndex];
            var role = graph.Index.BackgroundRoles[graph.Index.IndexOf(dependency.From)];
            var dependsOnBackgroundWork =
                graph.Mode != OperationMode.Start
                && role == BackgroundWork.BackgroundRole.Unknown
                && (dependency.Phase & UsagePhases.Request) == 0;
            found.AddRange(_unknowns.GetDependencyUnknowns(dependencyIndex, dependsOnBackgroundWork).AsSpan());
        }
    }
}
