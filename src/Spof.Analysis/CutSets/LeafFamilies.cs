using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Computes the cut sets that take down a function directly: failures of its component's instances, or of the domains that
/// contain them.
/// </summary>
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

        // Without a distinct primary, all instances share one event.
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
    /// Returns the number of instances that a domain must contain for its failure to take the function down. The domain of the
    /// primary is unknown: optimistically the primary fails only with all instances, and pessimistically with any one.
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
    /// Returns true when one unnamed domain may contain enough instances to take the function down. Returns false when a single
    /// instance is already enough, because its host and zone then add no information.
    /// </summary>
    public static bool MayShareUnnamed(FunctionGraph graph, DomainKind kind, int function)
    {
        var component = graph.ComponentOf[function];
        var redundancy = graph.Redundancy[component];
        return redundancy.Threshold > 1
            && !(graph.IsPrimary(function) && redundancy.PrimaryDecides)
            && InOneUnnamed(graph, component, kind) >= redundancy.Threshold;
    }

    /// <summary>
    /// Returns true for a Service or cluster without instances of its own when one domain may contain too many of its workloads.
    /// </summary>
    public static bool MembersMayShare(FunctionGraph graph, int component, DomainKind kind) =>
        graph.Index.Components[component].Placements is [{ IsOfMembers: true }] && InOneUnnamed(graph, component, kind) > 1;

    /// <summary>Returns how many instances of a component may share one unnamed domain, or 0 if all domains are named.</summary>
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
