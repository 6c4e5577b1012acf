namespace Spof.Linking;

/// <summary>Calculates how the instances of a workload are distributed over hosts, zones and regions.</summary>
internal static class Placements
{
    public static string DomainId(DomainKind kind, string name) => $"domain:{kind.ToString().ToLowerInvariant()}/{name}";

    public static ImmutableArray<Placement> PlacementsOfWorkload(WorkloadDeclaration workload)
    {
        if (workload.Instances.Min is not { } n || n < 1)
        {
            return [];
        }

        var declared = workload.Placement;
        var hosts = declared.Host is { } host ? ImmutableArray.Create(host) : [];
        var placements = ImmutableArray.CreateBuilder<Placement>(3);
        placements.Add(OfKind(DomainKind.Host, hosts, n, declared));
        placements.Add(OfKind(DomainKind.Zone, declared.Zones, n, declared));
        if (declared.Regions.Length > 0)
        {
            placements.Add(OfKind(DomainKind.Region, declared.Regions, n, declared));
        }

        return placements.ToImmutable();
    }

    private static Placement OfKind(DomainKind kind, ImmutableArray<string> names, int n, PlacementDeclaration declared)
    {
        var rule = HardRule(kind, declared);
        var evidence = declared.LimitedBy.Where(l => l.Kind == kind).Select(l => l.At).ToImmutableArray();
        if (names.Length == 1)
        {
            return new Placement
            {
                Kind = kind,
                Shares = [new DomainShare(DomainId(kind, names[0]), n)],
                Evidence = evidence,
            };
        }

        if (names.Length == 0 && (kind == DomainKind.Host ? declared.OneHost : declared.OneZone) is { } one)
        {
            return new Placement
            {
                Kind = kind,
                Together = Count.Exactly(n),
                Evidence = [one],
            };
        }

        var mostTogether = MostTogether(rule, names.Length, n);
        if (kind == DomainKind.Host && names.Length == 0)
        {
            // A host is in one zone, so the limit per zone also applies per host.
            var zoneRule = HardRule(DomainKind.Zone, declared);
            var inZone = MostTogether(zoneRule, declared.Zones.Length, n);
            if (inZone < mostTogether)
            {
                (mostTogether, rule) = (inZone, zoneRule);
            }
        }

        evidence = rule is null || evidence.Contains(rule.At) ? evidence : evidence.Add(rule.At);

        if (names.Length > 1 && mostTogether * names.Length == n)
        {
            // Every domain must hold the maximum, so the exact distribution is known.
            return new Placement
            {
                Kind = kind,
                Shares =
                [
                    .. names.Order(StringComparer.Ordinal).Select(name => new DomainShare(DomainId(kind, name), mostTogether)),
                ],
                Evidence = evidence,
            };
        }

        // By the pigeonhole principle, one of d domains holds at least ⌈n/d⌉ instances. If d is unknown, the bound is one.
        var least = names.Length > 1 ? (n + names.Length - 1) / names.Length : 1;
        var together =
            least == mostTogether
                ? Count.Exactly(least)
                : Count.Between(least, mostTogether, DescribeColocation(kind, rule, mostTogether));
        return new Placement
        {
            Kind = kind,
            Together = together,
            Evidence = evidence,
        };
    }

    private static string DescribeColocation(DomainKind kind, SpreadDeclaration? rule, int maxInstances) =>
        rule is null
            ? $"no placement rule prevents the instances from sharing one {kind.ToString().ToLowerInvariant()}"
            : $"the rule allows up to {maxInstances} instances in one {kind.ToString().ToLowerInvariant()}";

    /// <summary>Returns the strictest spread rule that the scheduler must obey, or null if there is none.</summary>
    private static SpreadDeclaration? HardRule(DomainKind kind, PlacementDeclaration declared) =>
        declared.Spread.Where(s => s.Kind == kind && s.IsHard).OrderBy(s => s.MaxSkew ?? 0).FirstOrDefault();

    /// <summary>
    /// Returns the maximum number of instances in one domain. It is 1 for anti-affinity, and min(n, ⌊(n+(d−1)·s)/d⌋) for a spread
    /// with skew s over d domains (the named domains or the declared minimum). It is n if there is no hard rule or d is unknown.
    /// </summary>
    private static int MostTogether(SpreadDeclaration? rule, int namedDomains, int n)
    {
        if (rule is null)
        {
            return n;
        }

        if (rule.MaxSkew is not { } skew)
        {
            return 1;
        }

        var d = namedDomains > 0 ? namedDomains : rule.MinDomains ?? 0;
        return d == 0 ? n : Math.Min(n, (n + ((d - 1) * skew)) / d);
    }
}
