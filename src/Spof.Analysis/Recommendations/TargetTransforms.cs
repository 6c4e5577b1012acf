namespace Spof.Analysis.Recommendations;

/// <summary>
/// Applies fixes to the model of a deployment target. Each method returns a copy in which only the given nodes differ.
/// </summary>
internal static class TargetTransforms
{
    /// <summary>
    /// Corrects the setting that makes a component a hard dependency. A proxy then needs only one of its backends, and a
    /// dependency caused only by a probe or a missing copy becomes soft.
    /// </summary>
    public static DeploymentTarget CorrectSetting(DeploymentTarget target, string id)
    {
        return target with { Dependencies = [.. target.Dependencies.Select(RemoveWeakness)] };

        Dependency RemoveWeakness(Dependency dependency)
        {
            if (dependency.Weakness is not { IsCause: true } cause || !dependency.Targets.Contains(id))
            {
                return dependency;
            }

            return cause.Kind == WeaknessKind.NoFailover
                ? dependency with
                {
                    Needed = 1,
                }
                : dependency with
                {
                    Strength = DependencyStrength.Soft,
                };
        }
    }

    private const string SecondDomainNamePrefix = "another";

    /// <summary>Scales a component to at least the given number of instances. Added instances run on separate hosts.</summary>
    public static DeploymentTarget ScaleToAtLeast(int instances, DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c =>
            WithInstances(target, c, Math.Max(instances, c.Instances.Min ?? 1)) with
            {
                Failover = Failover.ActiveActive,
            }
        );

    /// <summary>Turns a component into a primary and one standby with automatic failover.</summary>
    public static DeploymentTarget AddStandby(DeploymentTarget target, string id) => ChangeComponent(target, id, component =>
        {
            // A third party fails as a whole, so a store with a standby must not keep that kind.
            var kind = component.BackingStore ?? component.Kind;
            return WithInstances(target, component, 2) with
            {
                Kind = kind,
                Required = Count.FromExact(1),
                Replication = ReplicationStyle.PrimaryReplica,
                Failover = Failover.Automatic,
            };
        });

    public static DeploymentTarget ConvertToQuorumCluster(DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c =>
            WithInstances(target, c, 3) with
            {
                Kind = c.BackingStore ?? c.Kind,
                Required = Count.FromExact(2),
                Replication = ReplicationStyle.Quorum,
                Failover = Failover.Automatic,
            }
        );

    public static DeploymentTarget EnableAutomaticFailover(DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c => c with { Failover = Failover.Automatic });

    /// <summary>Makes every dependency that has this component as its only target soft.</summary>
    public static DeploymentTarget AddFallback(DeploymentTarget target, string id) =>
        ChangeDependencies(target, d => IsOnlyTarget(target, d, id) ? d with { Strength = DependencyStrength.Soft } : d);

    /// <summary>Removes the startup dependencies on a component. Requests and background work still require it.</summary>
    public static DeploymentTarget RemoveStartupDependencies(DeploymentTarget target, string id) =>
        ChangeDependencies(target, d =>
            IsOnlyTarget(target, d, id) && (d.Phase & UsagePhases.Startup) != 0 ? RemoveStartupPhase(d) : d
        );

    /// <summary>Applies the steps that follow the addition of instances: separate domains, and a rolling update.</summary>
    /// <param name="target">The target with the added instances.</param>
    /// <param name="id">Id of the component.</param>
    /// <param name="sharedDomain">The kind of domain that would hold all instances; null when there is none.</param>
    public static DeploymentTarget CompleteRedundancy(DeploymentTarget target, string id, FailureDomainKind? sharedDomain)
    {
        var changed = ChangeComponent(target, id, c =>
            c with
            {
                UpdateAt = null,
                Checks = c.Checks.RemoveAll(check => check.IsAboutRedundancy()),
            }
        );
        return sharedDomain is { } kind ? SpreadAcrossDomains(changed, kind, new HashSet<string> { id }) : changed;
    }

    private static Dependency RemoveStartupPhase(Dependency dependency) =>
        dependency.Phase == UsagePhases.Startup
            ? dependency with
            {
                Strength = DependencyStrength.Soft,
            }
            : dependency with
            {
                Phase = dependency.Phase & ~UsagePhases.Startup,
            };

    /// <summary>Redirects every dependency on a single cluster member to the whole cluster.</summary>
    public static DeploymentTarget ConnectToWholeCluster(DeploymentTarget target, string member, string cluster) =>
        ChangeDependencies(target, d =>
            d.From != cluster && IsOnlyTarget(target, d, member) ? d with { Targets = [cluster] } : d
        );

    /// <summary>Adds a second provider that callers use when the first is unavailable.</summary>
    public static DeploymentTarget AddSecondProvider(DeploymentTarget target, string id)
    {
        var first = target.Components.First(c => c.Id == id);
        var second = first with { Id = id + "#second", Name = $"a second provider for {first.Name}", Aliases = [] };
        return target with
        {
            Components = target.Components.Add(second),
            Dependencies =
            [
                .. target.Dependencies.Select(d =>
                    IsOnlyTarget(target, d, id) ? d with { Targets = d.Targets.Add(second.Id) } : d
                ),
            ],
        };
    }

    /// <summary>
    /// Spreads components across two domains of the given kind, or three for a quorum. A single-instance component must be scaled
    /// out first.
    /// </summary>
    public static DeploymentTarget SpreadAcrossDomains(
        DeploymentTarget target,
        FailureDomainKind kind,
        IReadOnlySet<string> components
    )
    {
        var newDomains = GetNewDomainNames(kind)
            .Select(name => new FailureDomain(NodeId.FormatFailureDomain(kind, name), kind, name, null, []));
        var spreadComponents = target.Components.Select(c => components.Contains(c.Id) ? SpreadAcrossDomains(c, kind) : c);
        return target with { Domains = [.. target.Domains.UnionBy(newDomains, d => d.Id)], Components = [.. spreadComponents] };
    }

    /// <summary>Moves all instances of a component to a new domain of that kind.</summary>
    public static DeploymentTarget MoveToAnotherDomain(DeploymentTarget target, FailureDomainKind kind, string id)
    {
        var name = GetNewDomainNames(kind).First();
        var domain = new FailureDomain(NodeId.FormatFailureDomain(kind, name), kind, name, null, []);
        var withNewDomain = target with { Domains = [.. target.Domains.UnionBy([domain], d => d.Id)] };
        return ChangeComponent(withNewDomain, id, c =>
            ReplacePlacement(c, new() { Kind = kind, Shares = [new(domain.Id, c.Instances.Min ?? 1)] })
        );
    }

    private static Component SpreadAcrossDomains(Component component, FailureDomainKind kind)
    {
        var currentDomainId = component.Placements.FirstOrDefault(p => p.Kind == kind)?.Shares is [var only, ..]
            ? only.DomainId
            : NodeId.FormatFailureDomain(kind, "today's");
        string[] domains =
        [
            currentDomainId,
            .. GetNewDomainNames(kind)
                .Take(component.Replication == ReplicationStyle.Quorum ? 2 : 1)
                .Select(name => NodeId.FormatFailureDomain(kind, name)),
        ];
        var instances = component.Instances.Min ?? 1;

        // Divide the instances evenly. The first domains get the remainder.
        var shares = domains.Select(
            (domain, i) => new DomainShare(domain, (instances + domains.Length - 1 - i) / domains.Length)
        );
        var placement = new Placement { Kind = kind, Shares = [.. shares.Where(share => share.Instances > 0)] };
        return ReplacePlacement(component, placement);
    }

    /// <summary>
    /// Replaces the placement of the same kind. Also removes narrower placements in named domains, which would pin the instances.
    /// </summary>
    private static Component ReplacePlacement(Component component, Placement placement) =>
        component with
        {
            Placements =
            [
                .. component.Placements.Where(p => p.Kind > placement.Kind || (p.Kind < placement.Kind && p.Shares.IsEmpty)),
                placement,
            ],
        };

    private static IEnumerable<string> GetNewDomainNames(FailureDomainKind kind) =>
        [$"{SecondDomainNamePrefix} {kind.ToString().ToLowerInvariant()}", $"a third {kind.ToString().ToLowerInvariant()}"];

    private static bool IsOnlyTarget(DeploymentTarget target, Dependency dependency, string id) =>
        dependency.Targets is [var only] && (only == id || target.Components.Any(c => c.Id == id && c.Aliases.Contains(only)));

    private static DeploymentTarget ChangeDependencies(DeploymentTarget target, Func<Dependency, Dependency> change) =>
        target with
        {
            Dependencies = [.. target.Dependencies.Select(change)],
        };

    private static DeploymentTarget ChangeComponent(DeploymentTarget target, string id, Func<Component, Component> change) =>
        target with
        {
            Components = [.. target.Components.Select(c => c.Id == id ? change(c) : c)],
        };

    /// <summary>
    /// Returns the component with the given number of instances. Added instances run on separate hosts in the same named zone
    /// and region as the existing ones. In a Compose project, all instances share one host.
    /// </summary>
    private static Component WithInstances(DeploymentTarget target, Component component, int instances)
    {
        return component with
        {
            Instances = Count.FromExact(instances),
            Placements = [.. component.Placements.Select(PlaceAddedInstances)],
        };

        Placement PlaceAddedInstances(Placement placement)
        {
            if (placement.Shares.IsEmpty || (placement.Kind == FailureDomainKind.Host && !target.EffectivePlatform.IsSingleHost))
            {
                return new Placement { Kind = placement.Kind, Together = Count.FromExact(1) };
            }

            var firstShare = placement.Shares[0];
            var addedInstances = instances - (component.Instances.Min ?? 1);
            return placement with
            {
                Shares = [firstShare with { Instances = firstShare.Instances + addedInstances }, .. placement.Shares.Skip(1)],
            };
        }
    }
}
