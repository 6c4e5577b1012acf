using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// The probability of each event of a system's fault tree. The figure of a component holds all that its callers see, also what its host,
/// zone and region do to it. These are events of their own, which others share; so their part is taken off, and nothing counts twice.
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
            // Nobody tells how often a whole provider is away; what stops with one is told all the same.
            _domains[d] =
                index.Domains.KindOf(d) == DomainKind.Provider
                    ? Figure.Zero
                    : index.ComponentsIn(d).Aggregate(defaults.DomainFigure(index.Domains.KindOf(d)).Figure, NoWorseThan);
        }
    }

    /// <param name="e">The event.</param>
    /// <param name="unnamed">Kinds of domains that no input names and that stop the component of the event as well.</param>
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

    /// <summary>A component fails as a whole or instance by instance, as its figure is given; false for the events of the other way.</summary>
    public bool IsToldApart(SystemEvent e) =>
        e.Kind is SystemEventKind.Domain or SystemEventKind.UnnamedDomain
        || _components[e.Place].IsOfOneInstance != (e.Kind == SystemEventKind.Whole);

    /// <summary>The figure behind the probability of an event, as reports list it.</summary>
    public AvailabilityFigure ToldOf(SystemEvent e) =>
        e.Kind switch
        {
            SystemEventKind.Domain or SystemEventKind.UnnamedDomain => _defaults.DomainFigure(KindOf(e.Failure.Class)).Told,
            SystemEventKind.NoTakeover => _defaults.Takeover.Told,
            _ => _components[e.Place].Told,
        };

    public static DomainKind KindOf(FailureClass failureClass) => CutSets.EventTable.KindOf(failureClass);

    /// <summary>What is left of an instance's figure when its domains are told apart.</summary>
    private Figure Own(int component, IReadOnlyCollection<DomainKind> unnamed)
    {
        if (_components[component].Parts is { } parts)
        {
            // Made of failures of processes and hosts, it holds nothing of zones and regions.
            return unnamed.Contains(DomainKind.Host) || _index.Shares[component].Layouts(DomainKind.Host).Length > 0
                ? parts.Process
                : parts.Whole.Figure;
        }

        var own = _components[component].Unavailability;
        foreach (var layout in _index.Shares[component].AsDeclared)
        {
            // Instances in different domains count as one kind, so the best domain decides how much is surely told apart.
            var around = layout.Domains.Select(AllAround).MinBy(f => f.Expected);
            own = Figure.Combine(own, around, Without);
        }

        return unnamed.Aggregate(own, (rest, kind) => Figure.Combine(rest, OfUnnamed(kind, component), Without));

        static double Without(double all, double part) => part >= 1 ? 0 : Math.Max(0, (all - part) / (1 - part));
    }

    /// <summary>The domain or one around it is lost.</summary>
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

    /// <summary>The loss of a host that holds nothing but instances of one component lasts until they run elsewhere.</summary>
    private Figure OfUnnamed(DomainKind kind, int component) =>
        kind == DomainKind.Host && _components[component].Parts is { } parts
            ? parts.Host
            : NoWorseThan(_defaults.DomainFigure(kind).Figure, component);

    /// <summary>A domain is at least as available as one instance in it is said to be.</summary>
    private Figure NoWorseThan(Figure domain, int component) =>
        _components[component] is { IsItsOwn: true, IsOfOneInstance: true } stated
            ? Figure.Combine(domain, stated.Unavailability, Math.Min)
            : domain;

    /// <summary>A takeover fails, or takes a part of the time in which the primary is away.</summary>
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
