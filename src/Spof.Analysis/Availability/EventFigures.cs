using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// Computes the probability of each event in a system's fault tree. The unavailability of a component includes failures of its
/// host, zone and region. Those are separate, shared events, so their contribution is subtracted to avoid counting it twice.
/// </summary>
internal sealed class EventFigures
{
    private readonly TargetIndex _index;
    private readonly AvailabilityFigures _defaults;
    private readonly ComponentFigure[] _components;
    private readonly Figure[] _domains;

    public EventFigures(TargetIndex index, AvailabilityFigures defaults)
    {
        _index = index;
        _defaults = defaults;
        _components = [.. index.Components.Select(c => ComponentFigure.ForComponent(c, defaults))];
        _domains = new Figure[index.Domains.Count];
        for (var d = 0; d < _domains.Length; d++)
        {
            // There is no data on outages of a whole provider. Their effect is still reported, with probability zero.
            _domains[d] =
                index.Domains.KindOf(d) == DomainKind.Provider
                    ? Figure.Zero
                    : index.ComponentsIn(d).Aggregate(defaults.DomainFigure(index.Domains.KindOf(d)).Figure, NoWorseThan);
        }
    }

    /// <summary>Returns the probability of an event.</summary>
    /// <param name="e">The event.</param>
    /// <param name="unnamed">The kinds of unnamed domains whose failure also takes down the event's component.</param>
    public Figure FigureOfEvent(SystemEvent e, IReadOnlyCollection<DomainKind> unnamed)
    {
        if (e.Kind == SystemEventKind.Domain)
        {
            return _domains[e.Place];
        }

        var component = _components[e.Place];
        return e.Kind switch
        {
            SystemEventKind.UnnamedDomain => OfUnnamed(KindOf(e.Failure.Class), e.Place),
            _ when !IsToldApart(e) => Figure.Zero,
            SystemEventKind.Whole => component.Unavailability,
            SystemEventKind.NoTakeover => NoTakeover(e.Place),
            SystemEventKind.Primary => Own(e.Place, unnamed),
            _ => Own(e.Place, unnamed).Select(q => RungProbability.ProbabilityOfRung(e.Rung, q)),
        };
    }

    /// <summary>
    /// Returns true if the event belongs in the tree. A component fails either as a whole or per instance, depending on how its
    /// availability is specified, and the events of the other form do not apply.
    /// </summary>
    public bool IsToldApart(SystemEvent e) =>
        e.Kind is SystemEventKind.Domain or SystemEventKind.UnnamedDomain
        || _components[e.Place].IsOfOneInstance != (e.Kind == SystemEventKind.Whole);

    /// <summary>
    /// Returns the availability figure on which an event's probability is based, in the form that reports list.
    /// </summary>
    public AvailabilityFigure ToldOf(SystemEvent e) =>
        e.Kind switch
        {
            SystemEventKind.Domain or SystemEventKind.UnnamedDomain => _defaults.DomainFigure(KindOf(e.Failure.Class)).Told,
            SystemEventKind.NoTakeover => _defaults.Takeover.Told,
            _ => _components[e.Place].Told,
        };

    public static DomainKind KindOf(FailureClass failureClass) => CutSets.EventTable.KindOf(failureClass);

    /// <summary>Returns the unavailability of one instance, excluding the failures of its domains.</summary>
    private Figure Own(int component, IReadOnlyCollection<DomainKind> unnamed)
    {
        if (_components[component].Parts is { } parts)
        {
            // This value consists of process and host failures only, so there is no zone or region contribution to subtract.
            return unnamed.Contains(DomainKind.Host) || _index.Shares[component].Layouts(DomainKind.Host).Length > 0
                ? parts.Process
                : parts.Whole.Figure;
        }

        var own = _components[component].Unavailability;
        foreach (var layout in _index.Shares[component].AsDeclared)
        {
            // Instances in different domains share one probability, so subtract only the contribution of the most reliable
            // domain.
            var around = layout.Domains.Select(AllAround).MinBy(f => f.Expected);
            own = Figure.Combine(own, around, Without);
        }

        return unnamed.Aggregate(own, (rest, kind) => Figure.Combine(rest, OfUnnamed(kind, component), Without));

        static double Without(double all, double part) => part >= 1 ? 0 : Math.Max(0, (all - part) / (1 - part));
    }

    /// <summary>Returns the probability that a domain, or any domain that contains it, is down.</summary>
    private Figure AllAround(int domain)
    {
        var lost = Figure.Zero;
        for (var kind = _index.Domains.KindOf(domain); kind <= DomainKind.Region; kind++)
        {
            if (_index.Domains.Enclosing(domain, kind) is >= 0 and var around)
            {
                lost = Figure.Any(lost, _domains[around]);
            }
        }

        return lost;
    }

    /// <summary>
    /// Returns the unavailability of an unnamed domain. For a host that runs only this component, the outage lasts until the
    /// instances are rescheduled.
    /// </summary>
    private Figure OfUnnamed(DomainKind kind, int component) =>
        kind == DomainKind.Host && _components[component].Parts is { } parts
            ? parts.Host
            : NoWorseThan(_defaults.DomainFigure(kind).Figure, component);

    /// <summary>
    /// Caps the unavailability of a domain, which must be at least as available as any instance that runs in it.
    /// </summary>
    private Figure NoWorseThan(Figure domain, int component) =>
        _components[component] is { IsItsOwn: true, IsOfOneInstance: true } stated
            ? Figure.Combine(domain, stated.Unavailability, Math.Min)
            : domain;

    /// <summary>Returns the probability that a failover fails, or is still in progress, while the primary is down.</summary>
    private Figure NoTakeover(int component)
    {
        const double SecondsInMinute = 60;
        var store = _index.Components[component];
        var wait =
            store is { Failover.Seconds: { } seconds, Availability.RepairMinutes: { } repair } && repair > 0
                ? Math.Min(1, seconds / SecondsInMinute / repair)
                : 0;
        return _defaults.Takeover.Figure.Select(fails => fails + wait - (fails * wait));
    }
}
