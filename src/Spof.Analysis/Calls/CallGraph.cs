using Spof.Analysis.Graphs;

namespace Spof.Analysis.Calls;

/// <summary>Who calls whom to answer a request: dependencies of any strength, without those that only count at the start or aside of requests.</summary>
internal sealed class CallGraph
{
    private readonly List<ComponentCall>[] _from;

    public CallGraph(TargetIndex index)
    {
        Index = index;
        _from = [.. index.Components.Select(_ => new List<ComponentCall>())];
        foreach (var dependency in index.Target.Dependencies)
        {
            // Routes call as the program that they are part of.
            var own = index.IndexOf(dependency.From);
            var from =
                own < 0 || index.Components[own].PartOf is not { } program || dependency.Targets.Contains(program)
                    ? own
                    : index.IndexOf(program);
            if (from < 0 || !AnswersRequests(dependency, index.Background[from]))
            {
                continue;
            }

            foreach (var target in dependency.Targets)
            {
                if (
                    index.IndexOf(target) is >= 0 and var named
                    && (index.Components[named].PartOf is { } called ? index.IndexOf(called) : named) is var to
                    && to != from
                    && index.Components[to].Kind is not (ComponentKind.Volume or ComponentKind.Node or ComponentKind.Network)
                )
                {
                    _from[from].Add(new ComponentCall(from, to, dependency));
                }
            }
        }

        Groups = GroupsOf(index, _from);
    }

    public TargetIndex Index { get; }

    /// <summary>
    /// For each component the number of its strongly connected group: callers have higher numbers than what they call, and components that call
    /// each other in a circle share one. -1 where no entry point leads.
    /// </summary>
    public int[] Groups { get; }

    public IReadOnlyList<ComponentCall> From(int component) => _from[component];

    private static bool AnswersRequests(Dependency dependency, BackgroundWork.Role background) =>
        (dependency.Phase & Phase.Request) != 0
        || ((dependency.Phase & Phase.Background) != 0 && background == BackgroundWork.Role.Purpose);

    /// <summary>The calls as plain needs, so that the order of evaluation of the cut sets serves here too.</summary>
    private static int[] GroupsOf(TargetIndex index, List<ComponentCall>[] hops)
    {
        var count = hops.Length;
        var start = new int[count + 1];
        for (var c = 0; c < count; c++)
        {
            start[c + 1] = start[c] + hops[c].Count;
        }

        int[] same = [.. Enumerable.Range(0, count)];
        var graph = new FunctionGraph
        {
            Index = index,
            Mode = Mode.Read,
            Reading = Reading.Unfavourable,
            FunctionCount = count,
            ComponentOf = same,
            PrimaryOf = same,
            Redundancy = [],
            NeedStart = start,
            NeedChild = [.. hops.SelectMany(h => h).Select(h => h.To)],
            NeedDependency = [],
            GateStart = new int[count + 1],
            GateThreshold = [],
            GateDependency = [],
            GateChildStart = [0],
            GateChild = [],
        };
        var roots = index.Target.EntryPoints.Select(e => index.IndexOf(e.ComponentId)).Where(c => c >= 0).Distinct();
        return new EvaluationOrder(graph, roots).GroupOf;
    }
}
