using Spof.Analysis.Graphs;

namespace Spof.Analysis.Calls;

/// <summary>
/// The calls between components that serve requests. It includes dependencies of any strength, except those used only at
/// startup or by incidental background work.
/// </summary>
internal sealed class CallGraph
{
    private readonly List<ComponentCall>[] _from;

    public CallGraph(TargetIndex index)
    {
        Index = index;
        _from = [.. index.Components.Select(_ => new List<ComponentCall>())];
        foreach (var dependency in index.Target.Dependencies)
        {
            // A call made by a route is attributed to the program that contains the route.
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
                var named = index.IndexOf(target);
                if (named < 0)
                {
                    continue;
                }

                var to = index.Components[named].PartOf is { } called ? index.IndexOf(called) : named;
                if (
                    to != from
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
    /// For each component, the number of its strongly connected component, or -1 if no entry point reaches it. Callers have
    /// higher numbers than their callees, and components in a call cycle share a number.
    /// </summary>
    public int[] Groups { get; }

    public IReadOnlyList<ComponentCall> From(int component) => _from[component];

    private static bool AnswersRequests(Dependency dependency, BackgroundWork.Role background) =>
        (dependency.Phase & Phase.Request) != 0
        || ((dependency.Phase & Phase.Background) != 0 && background == BackgroundWork.Role.Purpose);

    /// <summary>Converts the calls to a function graph, to reuse the cycle detection of <see cref="EvaluationOrder"/>.</summary>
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
