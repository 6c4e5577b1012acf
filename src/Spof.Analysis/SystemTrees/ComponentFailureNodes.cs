using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.SystemTrees;

/// <summary>Builds the fault tree nodes for the direct failure of a component, through its instances or their domains.</summary>
internal sealed class ComponentFailureNodes(FunctionGraph graph, GateTable gates, EventScope scope)
{
    private readonly DomainFailureNodes _domains = new(graph.Index, gates, scope);
    private readonly Dictionary<int, int> _generalFailureNodes = [];

    public int GetFunctionFailureNode(int function)
    {
        var component = graph.ComponentByFunction[function];
        if (graph.IsPrimary(function) && graph.Redundancy[component].IsPrimaryRequired)
        {
            return gates.GetOrAddOrGate(CreatePrimaryFailureNode(component), GetWholeComponentEvent(component));
        }

        return _generalFailureNodes.GetOrAdd(component, _ => CreateGeneralFailureNode(component));
    }

    private bool IsInScope(EventScope events) => (scope & events) != 0;

    private int CreateGeneralFailureNode(int component)
    {
        var redundancy = graph.Redundancy[component];
        if (redundancy.Threshold == Redundancy.UnreachableThreshold)
        {
            return GateTable.NeverFails;
        }

        var causes = new List<int>
        {
            _domains.GetInstancesDownNode(component, redundancy.Threshold),
            GetWholeComponentEvent(component),
        };
        foreach (var kind in new[] { FailureDomainKind.Host, FailureDomainKind.Zone, FailureDomainKind.Region })
        {
            if (scope.Includes(kind) && LeafCutSets.CanFailWithUnnamedDomain(graph, kind, component))
            {
                var failure = new FailureEvent(DomainFailureNodes.ToFailureClass(kind), graph.Index.Components[component].Id);
                causes.Add(gates.GetOrAddEvent(new SystemEvent(SystemEventKind.UnnamedDomain, failure, component)));
            }
        }

        // With an unbounded instance count, instance failures matter only if every instance is required.
        var canInstancesFail = redundancy.Instances < Redundancy.UnboundedInstances || redundancy.Threshold == 1;
        if (IsInScope(EventScope.Instances) && canInstancesFail)
        {
            var canFailoverFail = IsInScope(EventScope.AvailabilityOnly) && redundancy.HasAutomaticFailover;
            causes.AddRange(CreateInstanceFailureNodes(component, withPrimary: canFailoverFail || redundancy.HasPrimary));
            if (canFailoverFail)
            {
                causes.Add(gates.GetOrAddAndGate(CreatePrimaryFailureNode(component), GetFailedFailoverEvent(component)));
            }
        }

        return gates.GetOrAddOrGate(causes);
    }

    /// <summary>
    /// Returns the ways in which enough instances fail, partly with their hosts or zones and partly on their own. There is one
    /// node for each possible split. If there is a distinct primary, the standbys are assumed to fail with the domains first.
    /// </summary>
    private List<int> CreateInstanceFailureNodes(int component, bool withPrimary)
    {
        var (instances, threshold) = (graph.Redundancy[component].Instances, graph.Redundancy[component].Threshold);
        var pool = withPrimary ? instances - 1 : instances;
        var causes = new List<int>();
        var (previous, previousWithPrimary) = (default(InstanceFailureStep), default(InstanceFailureStep));
        foreach (var failedWithDomains in _domains.GetPossibleFailureCounts(component, threshold))
        {
            var domainNode = _domains.GetInstancesDownNode(component, failedWithDomains);
            var stillToFail = threshold - failedWithDomains;
            var remainingPool = pool - failedWithDomains;
            var instancesNode = CreateInstanceEvent(stillToFail, remainingPool, afterPrimary: false, ref previous);
            if (instancesNode != GateTable.NeverFails)
            {
                causes.Add(gates.GetOrAddAndGate(domainNode, instancesNode));
            }

            if (withPrimary)
            {
                var primaryNode = GetPrimaryEvent(component);
                var standbysNode = CreateInstanceEvent(
                    stillToFail - 1,
                    remainingPool,
                    afterPrimary: true,
                    ref previousWithPrimary
                );
                causes.Add(gates.GetOrAddAndGate(domainNode, primaryNode, standbysNode));
            }
        }

        return causes;

        int CreateInstanceEvent(int failedCount, int poolSize, bool afterPrimary, ref InstanceFailureStep previousStep)
        {
            if (failedCount <= 0 || failedCount > poolSize)
            {
                return failedCount <= 0 ? GateTable.AlwaysFails : GateTable.NeverFails;
            }

            previousStep = new InstanceFailureStep(
                failedCount,
                poolSize,
                afterPrimary,
                previousStep.FailedCount,
                previousStep.PoolSize
            );
            return gates.GetOrAddEvent(
                new SystemEvent(SystemEventKind.Instances, CreateFailureEvent(component, failedCount), component, previousStep)
            );
        }
    }

    /// <summary>
    /// Returns the node for the failure of the primary. Its domain is unknown, so it fails with all instances in the best case
    /// and with any instance in the worst case.
    /// </summary>
    private int CreatePrimaryFailureNode(int component)
    {
        var instanceFailure = IsInScope(EventScope.Instances) ? GetPrimaryEvent(component) : GateTable.NeverFails;
        var domainThreshold = graph.Case == AnalysisCase.BestCase ? graph.Redundancy[component].Instances : 1;
        return gates.GetOrAddOrGate(instanceFailure, _domains.GetInstancesDownNode(component, domainThreshold));
    }

    private int GetPrimaryEvent(int component) =>
        gates.GetOrAddEvent(
            new SystemEvent(SystemEventKind.Primary, CreateFailureEvent(component, 1) with { Role = "primary" }, component)
        );

    private int GetFailedFailoverEvent(int component) =>
        gates.GetOrAddEvent(new SystemEvent(SystemEventKind.FailedFailover, CreateFailureEvent(component, 0), component));

    private int GetWholeComponentEvent(int component) =>
        IsInScope(EventScope.AvailabilityOnly)
            ? gates.GetOrAddEvent(new SystemEvent(SystemEventKind.WholeComponent, CreateFailureEvent(component, 0), component))
            : GateTable.NeverFails;

    private FailureEvent CreateFailureEvent(int component, int count)
    {
        var failedComponent = graph.Index.Components[component];
        return new(
            Redundancy.IsThirdParty(failedComponent) ? FailureClass.ThirdParty : FailureClass.Instance,
            failedComponent.Id,
            count
        );
    }
}
