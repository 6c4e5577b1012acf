using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Computes the cut sets that take down a node ("function") of the dependency graph directly, not through a dependency: failures
/// of its component's instances, or of the hosts, zones and regions that contain them.
/// </summary>
internal static class LeafCutSets
{
    /// <summary>Returns a table with one sorted row of direct cut sets for each graph node.</summary>
    public static CutSetFamilyTable FromGraph(FunctionGraph graph, FailureEventTable events, int maxOrder)
    {
        var leaves = new CutSetFamilyTable();
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            if (events.Scope == FailureScope.Instances)
            {
                AddInstanceCutSets(leaves, graph, events, f, maxOrder);
            }
            else
            {
                AddDomainCutSets(leaves, graph, events, f, maxOrder);
            }
        }

        return leaves;
    }

    private static void AddInstanceCutSets(
        CutSetFamilyTable leaves,
        FunctionGraph graph,
        FailureEventTable events,
        int function,
        int maxOrder
    )
    {
        var component = graph.ComponentByFunction[function];
        var redundancy = graph.Redundancy[component];
        var firstEvent = events.InstanceEventByComponent[component];
        if (graph.IsPrimary(function) && redundancy.IsPrimaryRequired)
        {
            leaves.AddFamily([firstEvent], []);
            return;
        }

        if (firstEvent < 0 || redundancy.Threshold > maxOrder)
        {
            leaves.AddFamily([], []);
            return;
        }

        // Without a distinct primary, all instances share one event.
        var standbyEvent = redundancy.HasPrimary ? firstEvent + 1 : firstEvent;
        switch (redundancy.Threshold, redundancy.Instances)
        {
            case (1, _) when !redundancy.HasPrimary:
            case (1, 1):
                leaves.AddFamily([firstEvent], []);
                break;
            case (1, _):
                leaves.AddFamily([firstEvent, standbyEvent], []);
                break;
            case (_, 2):
            case (_, _) when !redundancy.HasPrimary:
                leaves.AddFamily([], [CutSetFamily.PackPair(firstEvent, standbyEvent)]);
                break;
            default:
                leaves.AddFamily(
                    [],
                    [CutSetFamily.PackPair(firstEvent, standbyEvent), CutSetFamily.PackPair(standbyEvent, standbyEvent)]
                );
                break;
        }
    }

    private static void AddDomainCutSets(
        CutSetFamilyTable leaves,
        FunctionGraph graph,
        FailureEventTable events,
        int function,
        int maxOrder
    )
    {
        var component = graph.ComponentByFunction[function];
        var threshold = GetDomainThreshold(graph, function);
        if (threshold == Redundancy.UnreachableThreshold || graph.Index.Components[component].Placements.IsEmpty)
        {
            var canMembersShareDomain = CanMembersShareDomain(graph, component, events.DomainKind);
            leaves.AddFamily(singles: canMembersShareDomain ? [events.UnnamedDomainEventByComponent[component]] : [], pairs: []);
            return;
        }

        var unnamedDomainEvent = CanFailWithUnnamedDomain(graph, events.DomainKind, function)
            ? events.UnnamedDomainEventByComponent[component]
            : -1;
        var layouts = graph.Index.Distributions[component].GetLayouts(events.DomainKind);
        if (layouts.IsEmpty)
        {
            leaves.AddFamily(unnamedDomainEvent < 0 ? [] : [unnamedDomainEvent], []);
            return;
        }

        var singles = new SortedSet<int>();
        var pairs = new SortedSet<long>();
        foreach (var layout in layouts)
        {
            for (var i = 0; i < layout.Domains.Length; i++)
            {
                if (layout.CountInstancesAt(i, i) >= threshold)
                {
                    singles.Add(events.EventByDomain[layout.Domains[i]]);
                }

                for (var j = i + 1; j < layout.Domains.Length && maxOrder > 1; j++)
                {
                    if (layout.CountInstancesAt(i, j) >= threshold)
                    {
                        var firstEvent = events.EventByDomain[layout.Domains[i]];
                        var secondEvent = events.EventByDomain[layout.Domains[j]];
                        pairs.Add(CutSetFamily.PackPair(firstEvent, secondEvent));
                    }
                }
            }
        }

        if (unnamedDomainEvent >= 0)
        {
            singles.Add(unnamedDomainEvent);
        }

        pairs.RemoveWhere(p =>
            singles.Contains(CutSetFamily.GetFirstEvent(p)) || singles.Contains(CutSetFamily.GetSecondEvent(p))
        );
        leaves.AddFamily([.. singles], [.. pairs]);
    }

    /// <summary>
    /// Returns the number of instances that a domain must contain for its failure to take the function down. The domain of the
    /// primary is unknown: optimistically the primary fails only with all instances, and pessimistically with any one.
    /// </summary>
    public static int GetDomainThreshold(FunctionGraph graph, int function)
    {
        var redundancy = graph.Redundancy[graph.ComponentByFunction[function]];
        if (!graph.IsPrimary(function) || !redundancy.IsPrimaryRequired)
        {
            return redundancy.Threshold;
        }

        return graph.Case == AnalysisCase.BestCase ? redundancy.Instances : 1;
    }

    /// <summary>
    /// Returns true when one unnamed domain may contain enough instances to take the function down. Returns false when a single
    /// instance is already enough, because its host and zone then add no information.
    /// </summary>
    public static bool CanFailWithUnnamedDomain(FunctionGraph graph, FailureDomainKind kind, int function)
    {
        var component = graph.ComponentByFunction[function];
        var redundancy = graph.Redundancy[component];
        return redundancy.Threshold > 1
            && !(graph.IsPrimary(function) && redundancy.IsPrimaryRequired)
            && CountInstancesInUnnamedDomain(graph, component, kind) >= redundancy.Threshold;
    }

    /// <summary>
    /// Returns true for a Service or cluster without instances of its own when one domain may contain too many of its workloads.
    /// </summary>
    public static bool CanMembersShareDomain(FunctionGraph graph, int component, FailureDomainKind kind) =>
        graph.Index.Components[component].Placements is [{ IsOfMembers: true }]
        && CountInstancesInUnnamedDomain(graph, component, kind) > 1;

    /// <summary>Returns how many instances of a component may share one unnamed domain, or 0 if all domains are named.</summary>
    public static int CountInstancesInUnnamedDomain(FunctionGraph graph, int component, FailureDomainKind kind)
    {
        var maxInstances = 0;
        foreach (var placement in graph.Index.Components[component].Placements)
        {
            if (placement.Kind == kind && placement.Shares.IsEmpty)
            {
                var together =
                    graph.Case == AnalysisCase.BestCase
                        ? placement.Together.Min ?? 1
                        : placement.Together.Max ?? graph.Redundancy[component].Instances;
                maxInstances = Math.Max(maxInstances, together);
            }
        }

        return maxInstances;
    }
}
