using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Explains how a failure reaches an entry point. A failure that can reach a gate is propagated through the solved graph, once
/// for all entry points. The paths of any other failure are looked up in the <see cref="HardPathIndex"/>.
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
    private readonly Dictionary<(int Function, FailurePath Path), FailurePath> _sharedPaths = [];
    private int[] _failedFunctions = [];
    private bool _isPropagated;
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

    /// <summary>Sets the failure that <see cref="Explain"/> refers to.</summary>
    public void SelectFailure(FailureScope scope, FailureCombination failure)
    {
        (_scope, _failure) = (scope, failure);
        var leaves = _leafIndexes[(int)scope] ??= new LeafCutSetIndex(
            _solution.LeafFamiliesByScope[(int)scope],
            _eventTables[(int)scope].Count
        );
        _failedFunctions = [.. leaves.FindDirectlyFailedFunctions(failure)];
        _isPropagated = _failedFunctions.Any(_solution.Graph.CanReachGate);
        if (_isPropagated)
        {
            _propagation.Run(_failedFunctions);
        }
    }

    /// <summary>Creates the cut set of an entry point that the selected failure takes down.</summary>
    public CutSet Explain(int entryPoint, ImmutableArray<FailureEvent> events, OutageCertainty verdict)
    {
        var entryFunction = _solution.EntryFunctions[entryPoint];
        var hardPath = _isPropagated ? null : _solution.HardPaths.FindPath(_failedFunctions, entryFunction);
        var unknowns = verdict == OutageCertainty.Certain ? [] : FindDecidingUnknowns(entryFunction, hardPath);
        return new(events, verdict, [], unknowns) { Path = hardPath?.Components ?? GetPropagatedPath(entryFunction) };
    }

    private FailurePath GetPropagatedPath(int entryFunction)
    {
        var path = FailurePath.Empty;
        for (var function = entryFunction; function >= 0; function = _propagation.GetCause(function))
        {
            path = _sharedPaths.GetOrAdd((function, path), _ => path.Prepend(_solution.Graph.GetComponentId(function)));
        }

        return path;
    }

    /// <summary>Returns the unknown values that determine whether the failure takes down the entry point.</summary>
    private ImmutableArray<UnknownFact> FindDecidingUnknowns(int entryFunction, HardPath? hardPath)
    {
        var found = _searchBuffers.Found;
        found.Clear();
        if (hardPath is null)
        {
            AddPropagatedUnknowns(entryFunction);
        }
        else
        {
            hardPath.UncertainDependencies.ForEach(AddDependencyUnknowns);
            AddComponentUnknowns(hardPath.Function);
        }

        return found.Count < 2
            ? [.. found]
            : [.. found.Distinct().OrderBy(u => u.What, StringComparer.Ordinal).ThenBy(u => u.Reason, StringComparer.Ordinal)];
    }

    private void AddPropagatedUnknowns(int entryFunction)
    {
        var graph = _solution.Graph;
        var (_, seen, pending) = _searchBuffers;
        seen.Clear();
        Visit(entryFunction);
        while (pending.TryPop(out var function))
        {
            var cause = _propagation.GetCause(function);
            if (cause < 0)
            {
                AddComponentUnknowns(function);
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

        void Visit(int function)
        {
            if (seen.Add(function))
            {
                pending.Push(function);
            }
        }
    }

    private void AddComponentUnknowns(int failedFunction)
    {
        if (!_optimisticSolution.LeafFamiliesByScope[(int)_scope].IsTakenDownBy(failedFunction, _failure))
        {
            var component = _solution.Graph.ComponentByFunction[failedFunction];
            _searchBuffers.Found.AddRange(_unknowns.GetComponentUnknowns(component, _scope).AsSpan());
        }
    }

    private void AddDependencyUnknowns(int dependency)
    {
        var isBackground = _solution.Graph.DependsOnBackgroundWork(dependency);
        _searchBuffers.Found.AddRange(_unknowns.GetDependencyUnknowns(dependency, isBackground).AsSpan());
    }
}
