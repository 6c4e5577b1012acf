using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// A group of failure events that are analyzed together. The groups are analyzed separately because their fixes differ.
/// Third parties belong to <see cref="Instances"/>.
/// </summary>
internal enum FailureScope
{
    Instances,
    Hosts,
    Zones,
    Regions,
}

/// <summary>
/// Numbers the failure events of one <see cref="Scope"/>. The numbering is the same for all modes and assumptions.
/// </summary>
internal sealed class FailureEventTable
{
    private readonly List<FailureEvent> _events = [];
    private readonly List<int> _nodeIndexes = [];

    private FailureEventTable(FailureScope scope) => Scope = scope;

    public FailureScope Scope { get; }

    public int Count => _events.Count;

    /// <summary>
    /// The number of events for named domains, such as the zone "eu-west-1a". Each later event stands for an unnamed domain: some
    /// host or zone, not identified in the manifests, that runs instances of one component.
    /// </summary>
    public int NamedDomainCount { get; private init; }

    /// <summary>The kind of domain that fails. Not meaningful for instance failures.</summary>
    public FailureDomainKind DomainKind => GetDomainKind(GetFailureClass(Scope));

    public FailureEvent this[int e] => _events[e];

    /// <summary>Returns the component index of an instance or unnamed-domain event, or the index of a named domain.</summary>
    public int GetNodeIndex(int e) => _nodeIndexes[e];

    /// <summary>
    /// For each component, the event that one instance fails, or -1 if it cannot fail. For a component with a primary, this is
    /// the failure of the primary, and the next event is the failure of a replica.
    /// </summary>
    public int[] InstanceEventByComponent { get; private init; } = [];

    /// <summary>For each named domain, its failure event, or -1 if the domain is of another kind.</summary>
    public int[] EventByDomain { get; private init; } = [];

    /// <summary>
    /// For each component, the failure event of an unnamed domain that may hold several of its instances, or -1.
    /// </summary>
    public int[] UnnamedDomainEventByComponent { get; private init; } = [];

    /// <summary>Creates one table for each <see cref="Scope"/> value, in enum order.</summary>
    public static FailureEventTable[] CreateAll(TargetIndex index) =>
        [
            CreateForInstances(index),
            CreateForDomains(index, FailureScope.Hosts),
            CreateForDomains(index, FailureScope.Zones),
            CreateForDomains(index, FailureScope.Regions),
        ];

    public static FailureEventTable CreateForInstances(TargetIndex index)
    {
        var table = new FailureEventTable(FailureScope.Instances) { InstanceEventByComponent = new int[index.Components.Length] };
        for (var c = 0; c < index.Components.Length; c++)
        {
            var component = index.Components[c];
            table.InstanceEventByComponent[c] = component.CanFail ? table.Count : -1;
            if (!component.CanFail)
            {
                continue;
            }

            var failureClass = Redundancy.IsThirdParty(component) ? FailureClass.ThirdParty : FailureClass.Instance;
            var hasPrimary = Redundancy.FromComponent(component, AnalysisCase.BestCase).HasPrimary;
            table.AddEvent(new FailureEvent(failureClass, component.Id, 1, hasPrimary ? "primary" : null), c);
            if (hasPrimary)
            {
                table.AddEvent(new FailureEvent(failureClass, component.Id), c);
            }
        }

        return table;
    }

    public static FailureEventTable CreateForDomains(TargetIndex index, FailureScope scope)
    {
        var failureClass = GetFailureClass(scope);
        var kind = GetDomainKind(failureClass);
        var eventByDomain = new int[index.Domains.Count];
        var count = 0;
        for (var d = 0; d < eventByDomain.Length; d++)
        {
            eventByDomain[d] = index.Domains.GetKind(d) == kind ? count++ : -1;
        }

        var table = new FailureEventTable(scope)
        {
            NamedDomainCount = count,
            EventByDomain = eventByDomain,
            UnnamedDomainEventByComponent = new int[index.Components.Length],
        };
        for (var d = 0; d < eventByDomain.Length; d++)
        {
            if (eventByDomain[d] >= 0)
            {
                table.AddEvent(new FailureEvent(failureClass, index.Domains.GetId(d)), d);
            }
        }

        for (var c = 0; c < index.Components.Length; c++)
        {
            var mayShareUnnamedDomain = index
                .Components[c]
                .Placements.Any(p => p.Kind == kind && p.Shares.IsEmpty && (index.Components[c].CanFail || p.IsOfMembers));
            table.UnnamedDomainEventByComponent[c] = mayShareUnnamedDomain ? table.Count : -1;
            if (mayShareUnnamedDomain)
            {
                table.AddEvent(new FailureEvent(failureClass, index.Components[c].Id), c);
            }
        }

        return table;
    }

    /// <summary>
    /// The number of events, from the start of the table, that can be part of a double failure. Unnamed domains are analyzed only
    /// as single failures.
    /// </summary>
    public int PairableEventCount => Scope == FailureScope.Instances ? Count : NamedDomainCount;

    /// <summary>Returns the kind of domain that fails in a failure class.</summary>
    public static FailureDomainKind GetDomainKind(FailureClass failureClass) =>
        failureClass switch
        {
            FailureClass.Host => FailureDomainKind.Host,
            FailureClass.Zone => FailureDomainKind.Zone,
            _ => FailureDomainKind.Region,
        };

    private static FailureClass GetFailureClass(FailureScope scope) =>
        scope switch
        {
            FailureScope.Hosts => FailureClass.Host,
            FailureScope.Zones => FailureClass.Zone,
            _ => FailureClass.Region,
        };

    private void AddEvent(FailureEvent failure, int nodeIndex)
    {
        _events.Add(failure);
        _nodeIndexes.Add(nodeIndex);
    }
}
