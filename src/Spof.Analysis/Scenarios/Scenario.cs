using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Describes the state of a component after a failure. <c>Cause</c> is the component that took it down, or -1.</summary>
internal readonly record struct Fall(EntryPointState State, int Round, int Cause);

/// <summary>
/// Simulates failures in one mode on three graphs: the best case, the worst case, and the best case with soft dependencies. An
/// instance can be reused for many failures in sequence.
/// </summary>
internal sealed class Scenario
{
    private readonly (EntryPointState State, FunctionGraph Graph, Propagation Propagation)[] _walks;
    private readonly ILookup<int, int> _entryPointsAt;

    public Scenario(TargetIndex index, Mode mode)
    {
        _walks =
        [
            .. new[] { EntryPointState.Stopped, EntryPointState.PossiblyStopped, EntryPointState.Degraded }.Zip(
                GraphsOf(index, mode),
                Walk
            ),
        ];
        var entryPoints = index.Target.EntryPoints;
        _entryPointsAt = Enumerable.Range(0, entryPoints.Length).ToLookup(e => _walks[0].Graph.EntryFunction(entryPoints[e]));

        static (EntryPointState, FunctionGraph, Propagation) Walk(EntryPointState state, FunctionGraph graph) =>
            (state, graph, new Propagation(graph));
    }

    /// <summary>Builds the graphs that determine what is down, possibly down and degraded, in that order.</summary>
    public static FunctionGraph[] GraphsOf(TargetIndex index, Mode mode) =>
        [
            FunctionGraphBuilder.Build(index, mode, Reading.Favourable),
            FunctionGraphBuilder.Build(index, mode, Reading.Unfavourable),
            FunctionGraphBuilder.Build(index, mode, Reading.Favourable, withSoft: true),
        ];

    /// <summary>Propagates a failure, given a callback that returns the directly failed functions of a graph.</summary>
    public void Lose(Func<FunctionGraph, IEnumerable<int>> downIn)
    {
        foreach (var (_, graph, propagation) in _walks)
        {
            propagation.Run(downIn(graph));
        }
    }

    public EntryPointState StateOfEntry(EntryPoint entryPoint)
    {
        var function = _walks[0].Graph.EntryFunction(entryPoint);
        return function < 0 ? EntryPointState.Up : FallOfFunction(function).State;
    }

    /// <summary>Returns the index and state of each affected entry point. It visits only the functions that are down.</summary>
    public IEnumerable<(int EntryPoint, EntryPointState State)> Hit() =>
        from walk in _walks
        from function in walk.Propagation.Fallen
        from entryPoint in _entryPointsAt[function]
        where FallOfFunction(function).State == walk.State
        select (entryPoint, walk.State);

    public Fall FallOf(int component)
    {
        var graph = _walks[0].Graph;
        return FallOfFunction(graph.Mode == Mode.Read ? component : graph.PrimaryOf[component]);
    }

    /// <summary>
    /// Returns the path from a failed component to the specified one, which must be affected, and the first dependency of unknown
    /// strength on that path.
    /// </summary>
    public (List<int> Path, Dependency? Uncertain) Trace(int component)
    {
        var function = _walks[0].Graph.Mode == Mode.Read ? component : _walks[0].Graph.PrimaryOf[component];
        var (_, graph, propagation) = _walks.First(walk => walk.Propagation.IsDown(function));
        var path = propagation.WayTo(function);
        var uncertain = path.Skip(1)
            .Select(propagation.NeedOf)
            .Select(need => need >= 0 ? graph.NeedDependency[need] : graph.GateDependency[~need])
            .Select(dependency => graph.Index.Target.Dependencies[dependency])
            .FirstOrDefault(dependency => dependency.Strength == Strength.Unknown);
        return (path.ConvertAll(f => graph.ComponentOf[f]), uncertain);
    }

    private Fall FallOfFunction(int function)
    {
        foreach (var (state, graph, propagation) in _walks)
        {
            if (!propagation.IsDown(function))
            {
                continue;
            }

            var cause = propagation.CauseOf(function);
            return new(state, propagation.RoundOf(function), cause < 0 ? -1 : graph.ComponentOf[cause]);
        }

        return new(EntryPointState.Up, 0, -1);
    }
}
