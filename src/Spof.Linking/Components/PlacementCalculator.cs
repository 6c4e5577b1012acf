namespace Spof.Linking;

/// <summary>Calculates how the instances of a workload are distributed over hosts, zones and regions.</summary>
internal static class PlacementCalculator
{
    public static ImmutableArray<Placement> CalculatePlacements(WorkloadDeclaration workload)
    {
        if (workload.Instances.Min is not { } instanceCount || instanceCount < 1)
        {
            return [];
        }

        var declared = workload.Placement;
        var hosts = declared.Host is { } host ? ImmutableArray.Create(host) : [];
        var placements = ImmutableArray.CreateBuilder<Placement>(3);
        placements.Add(CalculatePlacement(FailureDomainKind.Host, hosts, instanceCount, workload));
        placements.Add(CalculatePlacement(FailureDomainKind.Zone, declared.Zones, instanceCount, workload));
        if (declared.Regions.Length > 0)
        {
            placements.Add(CalculatePlacement(FailureDomainKind.Region, declared.Regions, instanceCount, workload));
        }

        return placements.ToImmutable();
    }

    private static Placement CalculatePlacement(
        FailureDomainKind kind,
        ImmutableArray<string> domainNames,
        int instanceCount,
        WorkloadDeclaration workload
    )
    {
        var declared = workload.Placement;
        var rule = FindStrictestHardRule(kind, declared);
        var evidence = declared.Restrictions.Where(l => l.Kind == kind).Select(l => l.At).ToImmutableArray();
        if (domainNames.Length == 1)
        {
            return new Placement
            {
                Kind = kind,
                Shares = [new DomainShare(NodeId.FormatFailureDomain(kind, domainNames[0]), instanceCount)],
                Evidence = evidence,
            };
        }

        var singleDomainConstraint =
            kind == FailureDomainKind.Host ? declared.SingleHostConstraint : declared.SingleZoneConstraint;
        if (domainNames.Length == 0 && singleDomainConstraint is { } singleDomainEvidence)
        {
            return new Placement
            {
                Kind = kind,
                Together = Count.FromExact(instanceCount),
                Evidence = [singleDomainEvidence],
            };
        }

        var maxPerDomain = GetMaxInstancesPerDomain(rule, domainNames.Length, instanceCount, workload);
        if (kind == FailureDomainKind.Host && domainNames.Length == 0)
        {
            // A host is in one zone, so the limit per zone also applies per host.
            var zoneRule = FindStrictestHardRule(FailureDomainKind.Zone, declared);
            var maxPerZone = GetMaxInstancesPerDomain(zoneRule, declared.Zones.Length, instanceCount, workload);
            if (maxPerZone < maxPerDomain)
            {
                (maxPerDomain, rule) = (maxPerZone, zoneRule);
            }
        }

        evidence = rule is null || evidence.Contains(rule.At) ? evidence : evidence.Add(rule.At);

        if (domainNames.Length > 1 && maxPerDomain * domainNames.Length == instanceCount)
        {
            // Every domain must hold the maximum, so the exact distribution is known.
            return new Placement
            {
                Kind = kind,
                Shares =
                [
                    .. domainNames
                        .Order(StringComparer.Ordinal)
                        .Select(name => new DomainShare(NodeId.FormatFailureDomain(kind, name), maxPerDomain)),
                ],
                Evidence = evidence,
            };
        }

        // By the pigeonhole principle, one of d domains holds at least ⌈n/d⌉ instances. If d is unknown, the bound is one.
        var minInFullestDomain = domainNames.Length > 1 ? (instanceCount + domainNames.Length - 1) / domainNames.Length : 1;
        var colocatedCount =
            minInFullestDomain == maxPerDomain
                ? Count.FromExact(minInFullestDomain)
                : Count.FromRange(minInFullestDomain, maxPerDomain, DescribeColocation(kind, rule, maxPerDomain));
        var evenLimit = GetMaxInstancesPerDomain(rule, domainNames.Length, instanceCount, instanceCount);
        return new Placement
        {
            Kind = kind,
            Together = colocatedCount,
            UnevenAfter = rule?.Kind == kind && maxPerDomain > evenLimit ? DescribeUnevenCause(workload) : null,
            Evidence = evidence,
        };
    }

    private static string DescribeColocation(FailureDomainKind kind, SpreadDeclaration? rule, int maxInstances) =>
        rule is null
            ? $"no placement rule prevents the instances from sharing one {kind.ToString().ToLowerInvariant()}"
            : $"the rule allows up to {maxInstances} instances in one {kind.ToString().ToLowerInvariant()}";

    /// <summary>Returns the strictest spread rule that the scheduler must obey, or null if there is none.</summary>
    private static SpreadDeclaration? FindStrictestHardRule(FailureDomainKind kind, PlacementDeclaration declared) =>
        declared.Spread.Where(s => s.Kind == kind && s.IsHard).OrderBy(s => s.MaxSkew ?? 0).FirstOrDefault();

    private static string DescribeUnevenCause(WorkloadDeclaration workload) =>
        workload.Instances.IsExact ? "a rolling update" : "a scale-in";

    private static int GetMaxInstancesPerDomain(
        SpreadDeclaration? rule,
        int namedDomainCount,
        int instanceCount,
        WorkloadDeclaration workload
    ) => GetMaxInstancesPerDomain(rule, namedDomainCount, instanceCount, CountInstancesAtPeak(rule, instanceCount, workload));

    /// <summary>
    /// Returns the largest number of instances that a rule spreads at one time. If the rule applies only to scheduling, any of
    /// them can be the ones that remain, so a domain may keep as many as it had at that peak.
    /// </summary>
    private static long CountInstancesAtPeak(SpreadDeclaration? rule, int instanceCount, WorkloadDeclaration workload)
    {
        if (rule is not { IsOnlyForScheduling: true })
        {
            return instanceCount;
        }

        long surge = rule.IsPerRevision ? 0 : workload.Rollout?.MaxSurge ?? 0;
        return (workload.Instances.Max ?? int.MaxValue) + surge;
    }

    /// <summary>
    /// Returns the maximum number of instances in one host, zone or region. It is 1 for an anti-affinity rule. For n instances,
    /// with p at the peak, that are spread over d domains with a maximum skew of s, it is min(n, ⌊(p+(d−1)·s)/d⌋). Without a
    /// mandatory rule, or if the number of domains is unknown, it is n.
    /// </summary>
    private static int GetMaxInstancesPerDomain(SpreadDeclaration? rule, int namedDomainCount, int instanceCount, long peakCount)
    {
        if (rule is null)
        {
            return instanceCount;
        }

        if (rule.MaxSkew is not { } skew)
        {
            return 1;
        }

        var domainCount = namedDomainCount > 0 ? namedDomainCount : rule.MinDomains ?? 0;
        return domainCount == 0
            ? instanceCount
            : (int)Math.Min(instanceCount, (peakCount + ((domainCount - 1L) * skew)) / domainCount);
    }
}
