using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>
/// Generates small systems that mix all features: cycles, alternatives, quorums, failover, nested domains and unknowns.
/// </summary>
internal static class RandomSystems
{
    public static DeploymentTarget Create(int seed)
    {
        var random = new Random(seed);
        var components = Enumerable.Range(0, random.Next(2, 8)).Select(i => CreateComponent(random, i)).ToImmutableArray();
        return new DeploymentTarget
        {
            Id = "k8s",
            Name = "k8s",
            Kind = TargetKind.Kubernetes,
            Components = components,
            Domains = CreateDomains(random),
            Dependencies =
            [
                .. Enumerable
                    .Range(0, random.Next(1, 2 * components.Length + 2))
                    .Select(_ => CreateDependency(random, components)),
            ],
            EntryPoints =
            [
                .. Enumerable
                    .Range(0, random.Next(1, 3))
                    .Select(i => new EntryPoint
                    {
                        Id = $"entry{i}",
                        Name = $"entry{i}",
                        Kind = Pick(
                            random,
                            EntryPointKind.Ingress,
                            EntryPointKind.Ingress,
                            EntryPointKind.Consumer,
                            EntryPointKind.ScheduledJob,
                            EntryPointKind.Declared
                        ),
                        ComponentId = components[random.Next(components.Length)].Id,
                        Tier = random.Next(4),
                    }),
            ],
            Unlinked = CreateUnlinkedEndpoints(new Random(~seed), components),
        };
    }

    private static ImmutableArray<UnlinkedEndpoint> CreateUnlinkedEndpoints(
        Random random,
        ImmutableArray<Component> components
    ) =>
        [
            .. Enumerable
                .Range(0, Math.Max(0, random.Next(-2, 3)))
                .Select(i => new UnlinkedEndpoint($"call{i}", "not shown", components[random.Next(components.Length)].Id, [], [])
                {
                    IsSoft = random.Next(4) == 0,
                }),
        ];

    private static ImmutableArray<FailureDomain> CreateDomains(Random random)
    {
        string? Maybe(string id) => random.Next(3) == 0 ? null : id;
        return
        [
            new FailureDomain("domain:region/r1", FailureDomainKind.Region, "r1", null, []),
            new FailureDomain("domain:region/r2", FailureDomainKind.Region, "r2", null, []),
            .. from i in Enumerable.Range(1, 3)
            select new FailureDomain(
                $"domain:zone/z{i}",
                FailureDomainKind.Zone,
                $"z{i}",
                Maybe($"domain:region/r{1 + (i / 3)}"),
                []
            ),
            .. from i in Enumerable.Range(1, 4)
            select new FailureDomain(
                $"domain:host/h{i}",
                FailureDomainKind.Host,
                $"h{i}",
                Maybe($"domain:zone/z{1 + (i / 2)}"),
                []
            ),
        ];
    }

    private static Component CreateComponent(Random random, int i)
    {
        var style = random.Next(3) > 0 ? ReplicationStyle.None : Pick(random, Enum.GetValues<ReplicationStyle>());
        var instances = CreateCount(random, 1, 4);
        var isThirdParty = random.Next(8) == 0;
        return new Component
        {
            Id = $"c{i}",
            Name = $"c{i}",
            Kind = isThirdParty ? ComponentKind.ThirdParty : ComponentKind.Workload,
            Instances = isThirdParty ? Count.FromExact(1) : instances,
            Required =
                style == ReplicationStyle.Quorum && instances.Min is { } n
                    ? Count.FromExact((n / 2) + 1)
                    : CreateCount(random, 1, 2),
            Replication = style,
            Failover = new Failover(Pick(random, Enum.GetValues<FailoverKind>())),
            CanFail = random.Next(8) != 0,
            // A unique unit keeps the load from moving to other components, which cut sets do not model.
            Capacity = random.Next(5) == 0 ? SystemBuilder.CreateCapacity(random.Next(500), 100, unit: $"c{i}") : null,
            Placements = isThirdParty ? [] : [.. CreatePlacements(random)],
        };
    }

    private static IEnumerable<Placement> CreatePlacements(Random random)
    {
        foreach (var kind in new[] { FailureDomainKind.Host, FailureDomainKind.Zone, FailureDomainKind.Region })
        {
            if (random.Next(2) == 0)
            {
                continue;
            }

            if (random.Next(3) == 0)
            {
                yield return new Placement { Kind = kind, Together = CreateCount(random, 1, 3) };
                continue;
            }

            var (letter, count) = kind switch
            {
                FailureDomainKind.Host => ("host/h", 4),
                FailureDomainKind.Zone => ("zone/z", 3),
                _ => ("region/r", 2),
            };
            var shares = Enumerable
                .Range(1, count)
                .Where(_ => random.Next(2) == 0)
                .Select(d => new DomainShare($"domain:{letter}{d}", random.Next(1, 3)))
                .ToImmutableArray();
            yield return new Placement { Kind = kind, Shares = shares };
        }
    }

    private static Dependency CreateDependency(Random random, ImmutableArray<Component> components)
    {
        var targets = components
            .OrderBy(_ => random.Next())
            .Take(random.Next(3) > 0 ? 1 : random.Next(2, 5))
            .Select(c => c.Id)
            .ToList();
        if (random.Next(12) == 0)
        {
            targets.Add("host:elsewhere");
        }

        return new Dependency
        {
            From = components[random.Next(components.Length)].Id,
            Targets = [.. targets],
            Needed = random.Next(1, targets.Count + 1),
            Strength = Pick(
                random,
                DependencyStrength.Hard,
                DependencyStrength.Hard,
                DependencyStrength.Hard,
                DependencyStrength.Unknown,
                DependencyStrength.Soft
            ),
            Access = Pick(random, AccessModes.Both, AccessModes.Both, AccessModes.Read, AccessModes.Write),
            Phase = Pick(
                random,
                UsagePhases.Request,
                UsagePhases.Request,
                UsagePhases.Request,
                UsagePhases.Startup,
                UsagePhases.Background,
                UsagePhases.Startup | UsagePhases.Request
            ),
            Reaches = Pick(random, AccessModes.Both, AccessModes.Both, AccessModes.Read, AccessModes.Write),
        };
    }

    private static Count CreateCount(Random random, int from, int to) =>
        random.Next(6) switch
        {
            0 => Count.CreateUnknown("not given"),
            1 => Count.FromRange(random.Next(from, to + 1), to + 2, "autoscaled"),
            2 => new Count(null, random.Next(from, to + 1), "at most"),
            _ => Count.FromExact(random.Next(from, to + 1)),
        };

    private static T Pick<T>(Random random, params T[] choices) => choices[random.Next(choices.Length)];
}
