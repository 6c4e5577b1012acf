using Spof.Analysis.Graphs;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Builds the fault tree nodes for instances that fail with their domains. If a component has several layouts (such as by host
/// and by zone), the one with the most failed instances applies.
/// </summary>
internal sealed class DomainFailureNodes(TargetIndex index, GateTable gates, EventScope scope)
{
    private static readonly FailureDomainKind[] Kinds =
    [
        FailureDomainKind.Host,
        FailureDomainKind.Zone,
        FailureDomainKind.Region,
    ];
    private readonly int[] _domainDownNodes = new int[index.Domains.Count];

    /// <summary>Returns the node for "at least this many instances of the component fail with their domains".</summary>
    public int GetInstancesDownNode(int component, int instances) =>
        instances <= 0
            ? GateTable.AlwaysFails
            : gates.GetOrAddOrGate(
                index.Distributions[component].DeclaredLayouts.Select(layout => GetInstancesDownNode(layout, instances))
            );

    /// <summary>
    /// Returns the instance counts below <paramref name="limit"/> that domain failures can take down, ascending from 0. The
    /// failure of all domains of a layout is omitted, because it takes down all instances regardless of their number.
    /// </summary>
    public IEnumerable<int> GetPossibleFailureCounts(int component, int limit)
    {
        var sums = new SortedSet<int> { 0 };
        foreach (var layout in index.Distributions[component].DeclaredLayouts)
        {
            var layoutCounts = new SortedSet<int> { 0 };
            var totalInstances = 0;
            for (var i = 0; i < layout.Domains.Length; i++)
            {
                var instances = layout.Instances[i];
                totalInstances += instances;
                if (GetDomainDownNode(layout.Domains[i]) != GateTable.NeverFails)
                {
                    layoutCounts.UnionWith([.. layoutCounts.Select(s => s + instances).Where(s => s < limit)]);
                }
            }

            sums.UnionWith(layoutCounts.Where(s => s < totalInstances));
        }

        return sums;
    }

    private int GetInstancesDownNode(InstanceDistribution.InstanceLayout layout, int instances)
    {
        int[] domainDownNodes = [.. layout.Domains.Select(GetDomainDownNode)];
        var allDomainsDown = layout.IsComplete ? gates.GetOrAddAndGate(domainDownNodes) : GateTable.NeverFails;
        if (layout.Instances.Distinct().Count() == 1)
        {
            var instancesPerDomain = layout.Instances[0];
            return gates.GetOrAddOrGate(
                allDomainsDown,
                gates.GetOrAddThresholdGate((instances + instancesPerDomain - 1) / instancesPerDomain, domainDownNodes)
            );
        }

        var nodeCache = new Dictionary<(int, int), int>();
        return gates.GetOrAddOrGate(allDomainsDown, GetNodeFromPosition(0, instances, layout.Instances.Sum()));

        // Returns the node for "the domains from this position on take down at least the wanted number of instances".
        int GetNodeFromPosition(int domain, int wanted, int remaining)
        {
            if (wanted <= 0)
            {
                return GateTable.AlwaysFails;
            }

            if (remaining < wanted)
            {
                return GateTable.NeverFails;
            }

            if (!nodeCache.TryGetValue((domain, wanted), out var node))
            {
                var share = layout.Instances[domain];
                node = gates.GetOrAddOrGate(
                    gates.GetOrAddAndGate(
                        domainDownNodes[domain],
                        GetNodeFromPosition(domain + 1, wanted - share, remaining - share)
                    ),
                    GetNodeFromPosition(domain + 1, wanted, remaining - share)
                );
                nodeCache.Add((domain, wanted), node);
            }

            return node;
        }
    }

    /// <summary>Returns the node for the failure of the domain or of any domain that contains it.</summary>
    private int GetDomainDownNode(int domain)
    {
        if (_domainDownNodes[domain] == 0)
        {
            // The cache stores the node plus one, so that 0 means "not computed".
            var enclosingDomains = Kinds
                .Where(kind => scope.Includes(kind))
                .Select(kind => index.Domains.FindAncestorOrSelf(domain, kind));
            var events = enclosingDomains.Where(d => d >= 0).Select(GetDomainEvent);
            _domainDownNodes[domain] = 1 + gates.GetOrAddOrGate(events);
        }

        return _domainDownNodes[domain] - 1;
    }

    private int GetDomainEvent(int domain) =>
        gates.GetOrAddEvent(
            new SystemEvent(
                SystemEventKind.Domain,
                new FailureEvent(ToFailureClass(index.Domains.GetKind(domain)), index.Domains.GetId(domain)),
                domain
            )
        );

    public static FailureClass ToFailureClass(FailureDomainKind kind) =>
        kind switch
        {
            FailureDomainKind.Host => FailureClass.Host,
            FailureDomainKind.Zone => FailureClass.Zone,
            _ => FailureClass.Region,
        };
}
