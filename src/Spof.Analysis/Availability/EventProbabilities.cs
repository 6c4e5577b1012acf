using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>
/// Computes the probability of each event in a system's fault tree. The unavailability of a component includes failures of its
/// host, zone and region. Those are separate, shared events, so their contribution is subtracted to avoid counting it twice.
/// </summary>
internal sealed class EventProbabilities
{
    private readonly TargetIndex _index;
    private readonly AvailabilityDefaults _defaults;
    private readonly ComponentAvailability[] _components;
    private readonly UnavailabilityRange[] _domains;

    public EventProbabilities(TargetIndex index, AvailabilityDefaults defaults)
    {
        _index = index;
        _defaults = defaults;
        _components = [.. index.Components.Select(c => ComponentAvailability.FromComponent(c, defaults))];
        _domains = new UnavailabilityRange[index.Domains.Count];
        for (var d = 0; d < _domains.Length; d++)
        {
            _domains[d] = ComputeDomainUnavailability(d);
        }
    }

    private UnavailabilityRange ComputeDomainUnavailability(int domain)
    {
        var kind = _index.Domains.GetKind(domain);
        if (kind == FailureDomainKind.Provider)
        {
            // There is no data on outages of a whole provider. Their effect is still reported, with probability zero.
            return UnavailabilityRange.Zero;
        }

        var defaultUnavailability = _defaults.GetDomainDefault(kind).Unavailability;
        return _index.GetComponentsInDomain(domain).Aggregate(defaultUnavailability, CapAtInstanceUnavailability);
    }

    /// <summary>Returns the probability of an event.</summary>
    /// <param name="e">The event.</param>
    /// <param name="unnamedDomainKinds">The kinds of unnamed domains whose failure also takes down the event's component.</param>
    public UnavailabilityRange GetEventProbability(SystemEvent e, IReadOnlyCollection<FailureDomainKind> unnamedDomainKinds)
    {
        if (e.Kind == SystemEventKind.Domain)
        {
            return _domains[e.NodeIndex];
        }

        var component = _components[e.NodeIndex];
        return e.Kind switch
        {
            SystemEventKind.UnnamedDomain => GetUnnamedDomainUnavailability(GetDomainKind(e.Failure.Class), e.NodeIndex),
            _ when !IsEventApplicable(e) => UnavailabilityRange.Zero,
            SystemEventKind.WholeComponent => component.Unavailability,
            SystemEventKind.FailedFailover => GetFailoverFailureProbability(e.NodeIndex),
            SystemEventKind.Primary => GetUnavailabilityExcludingDomains(e.NodeIndex, unnamedDomainKinds),
            _ => GetUnavailabilityExcludingDomains(e.NodeIndex, unnamedDomainKinds)
                .Select(q => InstanceThresholdProbability.ComputeIncrementalProbability(e.InstanceStep, q)),
        };
    }

    /// <summary>
    /// Returns true if the event belongs in the tree. A component fails either as a whole or per instance, depending on how its
    /// availability is specified, and the events of the other form do not apply.
    /// </summary>
    public bool IsEventApplicable(SystemEvent e) =>
        e.Kind is SystemEventKind.Domain or SystemEventKind.UnnamedDomain
        || _components[e.NodeIndex].IsPerInstance != (e.Kind == SystemEventKind.WholeComponent);

    /// <summary>
    /// Returns the availability figure on which an event's probability is based, in the form that reports list.
    /// </summary>
    public AvailabilityFigure GetReportedFigure(SystemEvent e) =>
        e.Kind switch
        {
            SystemEventKind.Domain or SystemEventKind.UnnamedDomain => _defaults
                .GetDomainDefault(GetDomainKind(e.Failure.Class))
                .ReportedFigure,
            SystemEventKind.FailedFailover => _defaults.FailoverDefault.ReportedFigure,
            _ => _components[e.NodeIndex].ReportedFigure,
        };

    public static FailureDomainKind GetDomainKind(FailureClass failureClass) =>
        CutSets.FailureEventTable.GetDomainKind(failureClass);

    /// <summary>Returns the unavailability of one instance, excluding the failures of its domains.</summary>
    private UnavailabilityRange GetUnavailabilityExcludingDomains(
        int component,
        IReadOnlyCollection<FailureDomainKind> unnamedDomainKinds
    )
    {
        if (_components[component].Breakdown is { } breakdown)
        {
            // The breakdown covers only process and host failures, so it contains no zone or region failures to subtract.
            return
                unnamedDomainKinds.Contains(FailureDomainKind.Host)
                || _index.Distributions[component].GetLayouts(FailureDomainKind.Host).Length > 0
                ? breakdown.Process
                : breakdown.Combined.Unavailability;
        }

        var unavailability = _components[component].Unavailability;
        foreach (var layout in _index.Distributions[component].DeclaredLayouts)
        {
            // Instances in different domains share one probability, so subtract only the contribution of the most reliable
            // domain.
            var domainUnavailability = layout.Domains.Select(GetUnavailabilityIncludingParents).MinBy(f => f.Expected);
            unavailability = UnavailabilityRange.Combine(unavailability, domainUnavailability, SubtractIndependentCause);
        }

        return unnamedDomainKinds.Aggregate(unavailability, (rest, kind) =>
            UnavailabilityRange.Combine(rest, GetUnnamedDomainUnavailability(kind, component), SubtractIndependentCause)
        );

        static double SubtractIndependentCause(double all, double part) => part >= 1 ? 0 : Math.Max(0, (all - part) / (1 - part));
    }

    /// <summary>Returns the probability that a domain, or any domain that contains it, is down.</summary>
    private UnavailabilityRange GetUnavailabilityIncludingParents(int domain)
    {
        var unavailability = UnavailabilityRange.Zero;
        for (var kind = _index.Domains.GetKind(domain); kind <= FailureDomainKind.Region; kind++)
        {
            if (_index.Domains.FindAncestorOrSelf(domain, kind) is >= 0 and var ancestor)
            {
                unavailability = UnavailabilityRange.CombineIndependentCauses(unavailability, _domains[ancestor]);
            }
        }

        return unavailability;
    }

    /// <summary>
    /// Returns the unavailability of an unnamed domain. For a host that runs only this component, the outage lasts until the
    /// instances are rescheduled.
    /// </summary>
    private UnavailabilityRange GetUnnamedDomainUnavailability(FailureDomainKind kind, int component) =>
        kind == FailureDomainKind.Host && _components[component].Breakdown is { } breakdown
            ? breakdown.Host
            : CapAtInstanceUnavailability(_defaults.GetDomainDefault(kind).Unavailability, component);

    /// <summary>
    /// Caps the unavailability of a domain, which must be at least as available as any instance that runs in it.
    /// </summary>
    private UnavailabilityRange CapAtInstanceUnavailability(UnavailabilityRange domain, int component) =>
        _components[component] is { IsComponentSpecific: true, IsPerInstance: true } availability
            ? UnavailabilityRange.Combine(domain, availability.Unavailability, Math.Min)
            : domain;

    /// <summary>Returns the probability that a failover fails, or is still in progress, while the primary is down.</summary>
    private UnavailabilityRange GetFailoverFailureProbability(int component)
    {
        const double SecondsInMinute = 60;
        var store = _index.Components[component];
        var failoverTimeFraction =
            store is { Failover.Seconds: { } seconds, Availability.RepairMinutes: { } repair } && repair > 0
                ? Math.Min(1, seconds / SecondsInMinute / repair)
                : 0;
        return _defaults.FailoverDefault.Unavailability.Select(fails =>
            fails + failoverTimeFraction - (fails * failoverTimeFraction)
        );
    }
}
