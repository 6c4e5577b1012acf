using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Text;

namespace Spof.Analysis.SystemTrees;

/// <summary>Builds the fault tree nodes for the direct failure of a component, through its instances or their domains.</summary>
internal sealed class ComponentLoss(FunctionGraph graph, GateTable gates, EventScope scope)
{
    private readonly DomainLoss _domains = new(graph.Index, gates, scope);
    private readonly Dictionary<int, int> _anyCopy = [];

    public int LossOfFunction(int function)
    {
        var component = graph.ComponentOf[function];
        if (graph.IsPrimary(function) && graph.Redundancy[component].PrimaryDecides)
        {
            return gates.Or(PrimaryIsLost(component), FailsAsAWhole(component));
        }

        return _anyCopy.GetOrAdd(component, _ => AnyCopyIsLost(component));
    }

    private bool Has(EventScope events) => (scope & events) != 0;

    private int AnyCopyIsLost(int component)
    {
        var redundancy = graph.Redundancy[component];
        if (redundancy.Threshold == Redundancy.Never)
        {
            return GateTable.Never;
        }

        var ways = new List<int> { _domains.Takes(component, redundancy.Threshold), FailsAsAWhole(component) };
        foreach (var kind in new[] { DomainKind.Host, DomainKind.Zone, DomainKind.Region })
        {
            if (scope.Holds(kind) && LeafFamilies.MayShareUnnamed(graph, kind, component))
            {
                ways.Add(
                    gates.Event(
                        new SystemEvent(
                            SystemEventKind.UnnamedDomain,
                            new FailureEvent(DomainLoss.ClassOf(kind), graph.Index.Components[component].Id),
                            component
                        )
                    )
                );
            }
        }

        // With an unbounded instance count, instance failures matter only if every instance is required.
        if (Has(EventScope.Instances) && (redundancy.Instances < Redundancy.Many || redundancy.Threshold == 1))
        {
            ways.AddRange(
                Has(EventScope.OnDemand) && redundancy.TakesOver
                    ?
                    [
                        .. InstancesAreLost(component, withPrimary: true),
                        gates.And(PrimaryIsLost(component), NoTakeover(component)),
                    ]
                    : InstancesAreLost(component, redundancy.HasPrimary)
            );
        }

        return gates.Or(ways);
    }

    /// <summary>
    /// Returns one node for each number of instances that can fail with domains, in which the remaining instances fail
    /// individually. If there is a distinct primary, the standbys are assumed to fail with the domains first.
    /// </summary>
    private List<int> InstancesAreLost(int component, bool withPrimary)
    {
        var (instances, threshold) = (graph.Redundancy[component].Instances, graph.Redundancy[component].Threshold);
        var pool = withPrimary ? instances - 1 : instances;
        var ways = new List<int>();
        var (before, beforeWithPrimary) = (default(Rung), default(Rung));
        foreach (var taken in _domains.Losses(component, threshold))
        {
            var takes = _domains.Takes(component, taken);
            if (Lose(threshold - taken, pool - taken, false, ref before) is var one && one != GateTable.Never)
            {
                ways.Add(gates.And(takes, one));
            }

            if (withPrimary)
            {
                ways.Add(
                    gates.And(takes, Primary(component), Lose(threshold - taken - 1, pool - taken, true, ref beforeWithPrimary))
                );
            }
        }

        return ways;

        int Lose(int lost, int outOf, bool afterPrimary, ref Rung last)
        {
            if (lost <= 0 || lost > outOf)
            {
                return lost <= 0 ? GateTable.Always : GateTable.Never;
            }

            last = new Rung(lost, outOf, afterPrimary, last.Lost, last.Pool);
            return gates.Event(new SystemEvent(SystemEventKind.Instances, Failure(component, lost), component, last));
        }
    }

    /// <summary>
    /// Returns the node for the failure of the primary. Its domain is unknown, so it fails with all instances in the best case
    /// and with any instance in the worst case.
    /// </summary>
    private int PrimaryIsLost(int component)
    {
        var instanceFailure = Has(EventScope.Instances) ? Primary(component) : GateTable.Never;
        var domainThreshold = graph.Reading == Reading.Favourable ? graph.Redundancy[component].Instances : 1;
        return gates.Or(instanceFailure, _domains.Takes(component, domainThreshold));
    }

    private int Primary(int component) =>
        gates.Event(new SystemEvent(SystemEventKind.Primary, Failure(component, 1) with { Role = "primary" }, component));

    private int NoTakeover(int component) =>
        gates.Event(new SystemEvent(SystemEventKind.NoTakeover, Failure(component, 0), component));

    private int FailsAsAWhole(int component) =>
        Has(EventScope.OnDemand)
            ? gates.Event(new SystemEvent(SystemEventKind.Whole, Failure(component, 0), component))
            : GateTable.Never;

    private FailureEvent Failure(int component, int count)
    {
        var lost = graph.Index.Components[component];
        return new(Redundancy.IsThirdParty(lost) ? FailureClass.ThirdParty : FailureClass.Instance, lost.Id, count);
    }
}
