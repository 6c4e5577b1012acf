using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// A group of failure events that are analyzed together. The groups are analyzed separately because their fixes differ.
/// Third parties belong to <see cref="Instances"/>.
/// </summary>
internal enum Universe
{
    Instances,
    Hosts,
    Zones,
    Regions,
}

/// <summary>
/// Numbers the failure events of one <see cref="Universe"/>. The numbering is the same for all modes and assumptions.
/// </summary>
internal sealed class EventTable
{
    private readonly List<FailureEvent> _events = [];
    private readonly List<int> _places = [];

    private EventTable(Universe universe) => Universe = universe;

    public Universe Universe { get; }

    public int Count => _events.Count;

    /// <summary>The number of named domains. Each event from this index on is an unnamed domain of one component.</summary>
    public int NamedCount { get; private init; }

    /// <summary>The kind of domain that fails. Not meaningful for instance failures.</summary>
    public DomainKind DomainKind => KindOf(ClassOf(Universe));

    public FailureEvent this[int e] => _events[e];

    /// <summary>Returns the component index of an instance or unnamed-domain event, or the index of a named domain.</summary>
    public int PlaceOf(int e) => _places[e];

    /// <summary>
    /// For each component, the event that one instance fails, or -1 if it cannot fail. For a component with a primary, this is
    /// the failure of the primary, and the next event is the failure of a replica.
    /// </summary>
    public int[] InstanceEvent { get; private init; } = [];

    /// <summary>For each named domain, its failure event, or -1 if the domain is of another kind.</summary>
    public int[] DomainEvent { get; private init; } = [];

    /// <summary>
    /// For each component, the failure event of an unnamed domain that may hold several of its instances, or -1.
    /// </summary>
    public int[] UnnamedEvent { get; private init; } = [];

    /// <summary>Creates one table for each <see cref="Universe"/> value, in enum order.</summary>
    public static EventTable[] All(TargetIndex index) =>
        [
            ForInstances(index),
            ForDomains(index, Universe.Hosts),
            ForDomains(index, Universe.Zones),
            ForDomains(index, Universe.Regions),
        ];

    public static EventTable ForInstances(TargetIndex index)
    {
        var table = new EventTable(Universe.Instances) { InstanceEvent = new int[index.Components.Length] };
        for (var c = 0; c < index.Components.Length; c++)
        {
            var component = index.Components[c];
            table.InstanceEvent[c] = component.CanFail ? table.Count : -1;
            if (!component.CanFail)
            {
                continue;
            }

            var failureClass = Redundancy.IsThirdParty(component) ? FailureClass.ThirdParty : FailureClass.Instance;
            var hasPrimary = Redundancy.OfComponent(component, Reading.Favourable).HasPrimary;
            table.AddEvent(new FailureEvent(failureClass, component.Id, 1, hasPrimary ? "primary" : null), c);
            if (hasPrimary)
            {
                table.AddEvent(new FailureEvent(failureClass, component.Id), c);
            }
        }

        return table;
    }

    public static EventTable ForDomains(TargetIndex index, Universe universe)
    {
        var failureClass = ClassOf(universe);
        var kind = KindOf(failureClass);
        var named = new int[index.Domains.Count];
        var count = 0;
        for (var d = 0; d < named.Length; d++)
        {
            named[d] = index.Domains.KindOf(d) == kind ? count++ : -1;
        }

        var table = new EventTable(universe)
        {
            NamedCount = count,
            DomainEvent = named,
            UnnamedEvent = new int[index.Components.Length],
        };
        for (var d = 0; d < named.Length; d++)
        {
            if (named[d] >= 0)
            {
                table.AddEvent(new FailureEvent(failureClass, index.Domains.IdOf(d)), d);
            }
        }

        for (var c = 0; c < index.Components.Length; c++)
        {
            var mayShare = index
                .Components[c]
                .Placements.Any(p => p.Kind == kind && p.Shares.IsEmpty && (index.Components[c].CanFail || p.IsOfMembers));
            table.UnnamedEvent[c] = mayShare ? table.Count : -1;
            if (mayShare)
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
    public int PairedCount => Universe == Universe.Instances ? Count : NamedCount;

    /// <summary>Returns the kind of domain that fails in a failure class.</summary>
    public static DomainKind KindOf(FailureClass failureClass) =>
        failureClass switch
        {
            FailureClass.Host => DomainKind.Host,
            FailureClass.Zone => DomainKind.Zone,
            _ => DomainKind.Region,
        };

    private static FailureClass ClassOf(Universe universe) =>
        universe switch
        {
            Universe.Hosts => FailureClass.Host,
            Universe.Zones => FailureClass.Zone,
            _ => FailureClass.Region,
        };

    private void AddEvent(FailureEvent failure, int place)
    {
        _events.Add(failure);
        _places.Add(place);
    }
}
