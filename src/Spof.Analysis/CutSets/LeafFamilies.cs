using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>What brings a function down by itself: losses of the component's own instances, or of the domains that hold them.</summary>
internal static class LeafFamilies
{
    /// <returns>One sorted row for each function.</returns>
    public static FamilyTable FromGraph(FunctionGraph graph, EventTable events, int maxOrder)
    {
        var leaves = new FamilyTable();
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            if (events.Universe == Universe.Instances)
            {
                AddInstances(leaves, graph, events, f, maxOrder);
            }
            else
            {
                AddDomains(leaves, graph, events, f, maxOrder);
            }
        }

        return leaves;
    }

    private static void AddInstances(FamilyTable leaves, FunctionGraph graph, EventTable events, int function, int maxOrder)
    {
        var component = graph.ComponentOf[function];
        var redundancy = graph.Redundancy[component];
        var first = events.InstanceEvent[component];
        if (graph.IsPrimary(function) && redundancy.PrimaryDecides)
        {
            leaves.AddFamily([first], []);
            return;
        }

        if (first < 0 || redundancy.Threshold > maxOrder)
        {
            leaves.AddFamily([], []);
            return;
        }

        // Without a primary that is told apart, all instances are one event.
        var standby = redundancy.HasPrimary ? first + 1 : first;
        switch (redundancy.Threshold, redundancy.Instances)
        {
            case (1, _) when !redundancy.HasPrimary:
            case (1, 1):
                leaves.AddFamily([first], []);
                break;
            case (1, _):
                leaves.AddFamily([first, standby], []);
                break;
            case (_, 2):
            case (_, _) when !redundancy.HasPrimary:
                leaves.AddFamily([], [CutFamily.Pair(first, standby)]);
                break;
            default:
                leaves.AddFamily([], [CutFamily.Pair(first, standby), CutFamily.Pair(standby, standby)]);
                break;
        }
    }

    private static void AddDomains(FamilyTable leaves, FunctionGraph graph, EventTable events, int function, int maxOrder)
    {
        var component = graph.ComponentOf[function];
        var threshold = DomainThreshold(graph, function);
        if (threshold == Redundancy.Never || graph.Index.Components[component].Placements.IsEmpty)
        {
            leaves.AddFamily(MembersMayShare(graph, component, events.DomainKind) ? [events.UnnamedEvent[component]] : [], []);
            return;
        }

        var unnamed = MayShareUnnamed(graph, events.DomainKind, function) ? events.UnnamedEvent[component] : -1;
        var layouts = graph.Index.Shares[component].Layouts(events.DomainKind);
        if (layouts.IsEmpty)
        {
            leaves.AddFamily(unnamed < 0 ? [] : [unnamed], []);
            return;
        }

        var singles = new SortedSet<int>();
        var pairs = new SortedSet<long>();
        foreach (var layout in layouts)
        {
            for (var i = 0; i < layout.Domains.Length; i++)
            {
                if (layout.Lost(i, i) >= threshold)
                {
                    singles.Add(events.DomainEvent[layout.Domains[i]]);
                }

                for (var j = i + 1; j < layout.Domains.Length && maxOrder > 1; j++)
                {
                    if (layout.Lost(i, j) >= threshold)
                    {
                        pairs.Add(CutFamily.Pair(events.DomainEvent[layout.Domains[i]], events.DomainEvent[layout.Domains[j]]));
                    }
                }
            }
        }

        if (unnamed >= 0)
        {
            singles.Add(unnamed);
        }

        pairs.RemoveWhere(p => singles.Contains(CutFamily.First(p)) || singles.Contains(CutFamily.Second(p)));
        leaves.AddFamily([.. singles], [.. pairs]);
    }

    /// <summary>
    /// Instances that a domain must hold for its loss to bring the function down. Which domain holds the primary is not known:
    /// favourably it is only lost with all instances, unfavourably with any of them.
    /// </summary>
    public static int DomainThreshold(FunctionGraph graph, int function)
    {
        var redundancy = graph.Redundancy[graph.ComponentOf[function]];
        if (!graph.IsPrimary(function) || !redundancy.PrimaryDecides)
        {
            return redundancy.Threshold;
        }

        return graph.Reading == Reading.Favourable ? redundancy.Instances : 1;
    }

    /// <summary>
    /// True when one domain that no input names holds so many instances that its loss brings the function down. Where a single
    /// instance does so already, its host and zone say nothing more.
    /// </summary>
    public static bool MayShareUnnamed(FunctionGraph graph, DomainKind kind, int function)
    {
        var component = graph.ComponentOf[function];
        var redundancy = graph.Redundancy[component];
        return redundancy.Threshold > 1
            && !(graph.IsPrimary(function) && redundancy.PrimaryDecides)
            && InOneUnnamed(graph, component, kind) >= redundancy.Threshold;
    }

    /// <summary>True for a name or cluster, which has no instances of its own, where one domain may hold too many of the workloads behind it.</summary>
    public static bool MembersMayShare(FunctionGraph graph, int component, DomainKind kind) =>
        graph.Index.Components[component].Placements is [{ IsOfMembers: true }] && InOneUnnamed(graph, component, kind) > 1;

    /// <summary>Instances of a component that one domain of this kind which no input names may hold; 0 where each one is named.</summary>
    public static int InOneUnnamed(FunctionGraph graph, int component, DomainKind kind)
    {
        var most = 0;
        foreach (var placement in graph.Index.Components[component].Placements)
        {
            if (placement.Kind == kind && placement.Shares.IsEmpty)
            {
                var together =
                    graph.Reading == Reading.Favourable
                        ? placement.Together.Min ?? 1
                        : placement.Together.Max ?? graph.Redundancy[component].Instances;
                most = Math.Max(most, together);
            }
        }

        return most;
    }
}
