namespace Spof.Analysis.Graphs;

/// <summary>
/// Describes what fails with a named domain besides the instances that are known to be in it: the jobs that can run nowhere
/// else, and perhaps the instances whose zone or region is unknown.
/// </summary>
internal sealed class DomainExposure
{
    private readonly TargetIndex _index;

    public DomainExposure(TargetIndex index)
    {
        _index = index;
        var domainsByKind = Enumerable.Range(0, index.Domains.Count).ToLookup(index.Domains.GetKind);
        foreach (var (position, component) in index.Components.Index().Where(item => RunsInDomains(item.Item)))
        {
            var distribution = component.CanFail
                ? index.Distributions[position]
                : new(component with { CanFail = true }, index.Domains);
            if (!component.CanFail)
            {
                Jobs.AddRange(distribution.AllLayouts.Where(l => l.IsComplete).Select(l => new JobDomains(position, l.Domains)));
            }

            // Each run of a job starts in a zone that is up.
            FailureDomainKind[] kinds = component.CanFail
                ? [FailureDomainKind.Zone, FailureDomainKind.Region]
                : [FailureDomainKind.Region];
            PossibleLayouts.AddRange(
                kinds
                    .Where(kind => FindCompleteLayout(distribution, kind) is null)
                    .Select(kind => CreatePossibleLayout(position, kind, domainsByKind[kind], distribution))
                    .Where(layout => layout.Domains.Length > 0)
            );
        }
    }

    public List<JobDomains> Jobs { get; } = [];

    /// <summary>For each component with an unknown zone or region, the most instances that each such domain can hold.</summary>
    public List<DomainLayout> PossibleLayouts { get; } = [];

    /// <summary>Returns the indexes of the jobs that have lost every domain in which they can run.</summary>
    public IEnumerable<int> FindFailedJobs(bool[] isDomainFailed) =>
        Jobs.Where(job => Array.TrueForAll(job.Domains, domain => isDomainFailed[domain])).Select(job => job.Component);

    /// <summary>Returns the most instances that may be in the failed domains, by component index. It omits those that lose none.</summary>
    public Dictionary<int, int> CountPossiblyFailedInstances(bool[] isDomainFailed)
    {
        var counts = new Dictionary<int, int>();
        foreach (var layout in PossibleLayouts)
        {
            var count = layout.Instances.Where((_, i) => isDomainFailed[layout.Domains[i]]).Sum(instances => (long)instances);
            if (count > counts.GetValueOrDefault(layout.Component))
            {
                counts[layout.Component] = int.CreateSaturating(count);
            }
        }

        return counts;
    }

    /// <summary>Returns false for third parties, for components that only stand for others, and for the global edge of a cloud.</summary>
    private static bool RunsInDomains(Component component)
    {
        var isGlobal =
            component
                is {
                    Cloud: not null,
                    Kind: ComponentKind.Gateway or ComponentKind.LoadBalancer or ComponentKind.Dns or ComponentKind.Network
                }
            && component.Cloud.IsManaged
            && !component.Placements.Any(placement => placement.Kind == FailureDomainKind.Region);
        var hasInstances = component.CanFail || component.Placements.Any(placement => !placement.IsOfMembers);
        return hasInstances && !isGlobal && component is { HostedBy: null, PartOf: null, Kind: not ComponentKind.ThirdParty };
    }

    private static InstanceDistribution.InstanceLayout? FindCompleteLayout(
        InstanceDistribution distribution,
        FailureDomainKind kind
    ) => Array.FindAll(distribution.GetLayouts(kind).ToArray(), layout => layout.IsComplete) is [var first, ..] ? first : null;

    private DomainLayout CreatePossibleLayout(
        int position,
        FailureDomainKind kind,
        IEnumerable<int> domains,
        InstanceDistribution distribution
    )
    {
        var component = _index.Components[position];
        var regions = FindCompleteLayout(distribution, FailureDomainKind.Region);
        var together = component.Placements.FirstOrDefault(p => p.Kind == kind && p.Shares.IsEmpty)?.Together.Max;
        var limit = component.CanFail ? together ?? Redundancy.UnboundedInstances : Redundancy.UnreachableThreshold;
        var shares = domains.Select(domain => (Domain: domain, Instances: GetLimit(domain))).Where(s => s.Instances > 0).ToList();
        return new(position, [.. shares.Select(s => s.Domain)], [.. shares.Select(s => s.Instances)], IsComplete: false);

        int GetLimit(int domain) =>
            regions is { } known && _index.Domains.FindAncestorOrSelf(domain, FailureDomainKind.Region) is >= 0 and var region
                ? Math.Min(limit, known.CountFailedInstances(region, -1))
                : limit;
    }
}
