using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Explains how a failure reaches an entry point by propagating it through the solved graph. One propagation serves all entry
/// points that the failure takes down.
/// </summary>
internal sealed class Explainer
{
    private readonly ModeSolution _solution;
    private readonly ModeSolution _favourable;
    private readonly EventTable[] _events;
    private readonly DecidingUnknowns _unknowns;
    private readonly Propagation _propagation;
    private readonly LeafIndex?[] _leaves;
    private readonly (List<Unknown> Found, HashSet<int> Seen, Stack<int> Open) _walk = ([], [], []);
    private Universe _universe;
    private Loss _loss;

    public Explainer(ModeSolution solution, ModeSolution favourable, EventTable[] events, DecidingUnknowns unknowns)
    {
        _solution = solution;
        _favourable = favourable;
        _events = events;
        _unknowns = unknowns;
        _propagation = new Propagation(solution.Graph, solution.Order);
        _leaves = new LeafIndex?[events.Length];
    }

    /// <summary>Propagates a failure. Subsequent queries refer to this failure.</summary>
    public void Lose(Universe universe, Loss loss)
    {
        (_universe, _loss) = (universe, loss);
        var leaves = _leaves[(int)universe] ??= new LeafIndex(_solution.Leaves[(int)universe], _events[(int)universe].Count);
        _propagation.Run(leaves.DownBy(loss));
    }

    /// <summary>Returns the component IDs on the path from a failed component to the entry point.</summary>
    public ImmutableArray<string> Witness(int entryPoint)
    {
        var graph = _solution.Graph;
        return
        [
            .. _propagation.WayTo(_solution.Asked[entryPoint]).ConvertAll(f => graph.Index.Components[graph.ComponentOf[f]].Id),
        ];
    }

    /// <summary>Returns the unknown values that determine whether the failure takes down the entry point.</summary>
    public ImmutableArray<Unknown> Unknowns(int entryPoint)
    {
        var graph = _solution.Graph;
        var (found, seen, open) = _walk;
        found.Clear();
        seen.Clear();
        Open(_solution.Asked[entryPoint]);
        while (open.TryPop(out var function))
        {
            var cause = _propagation.CauseOf(function);
            if (cause < 0)
            {
                if (!_favourable.Leaves[(int)_universe].IsCutBy(function, _loss))
                {
                    found.AddRange(_unknowns.OfComponent(graph.ComponentOf[function], _universe).AsSpan());
                }

                continue;
            }

            var need = _propagation.NeedOf(function);
            AddDependency(need >= 0 ? graph.NeedDependency[need] : graph.GateDependency[~need]);
            if (need >= 0)
            {
                Open(cause);
                continue;
            }

            // Only children that failed in an earlier round caused the gate to fail.
            foreach (var child in graph.GateChildren(~need))
            {
                if (_propagation.IsDown(child) && _propagation.RoundOf(child) < _propagation.RoundOf(function))
                {
                    Open(child);
                }
            }
        }

        return found.Count < 2
            ? [.. found]
            : [.. found.Distinct().OrderBy(u => u.What, StringComparer.Ordinal).ThenBy(u => u.Reason, StringComparer.Ordinal)];

        void Open(int function)
        {
            if (seen.Add(function))
            {
                open.Push(function);
            }
        }

        void AddDependency(int number)
        {
            var dependency = graph.Index.Target.Dependencies[number];
            var role = graph.Index.Background[graph.Index.IndexOf(dependency.From)];
            found.AddRange(
                _unknowns
                    .OfDependency(
                        number,
                        graph.Mode != Mode.Start && role == BackgroundWork.Role.Unknown && (dependency.Phase & Phase.Request) == 0
                    )
                    .AsSpan()
            );
        }
    }
}
