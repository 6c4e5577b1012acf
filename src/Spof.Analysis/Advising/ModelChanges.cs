using Spof.Analysis.Findings;

namespace Spof.Analysis.Advising;

/// <summary>Fixes as changes of a deployment target. Each gives a target in which only the named nodes differ.</summary>
internal static class ModelChanges
{
    /// <summary>A proxy takes any of its backends; what only a probe or a missing copy made needed is needed no more.</summary>
    public static DeploymentTarget ChangeSetting(DeploymentTarget target, string id) =>
        target with
        {
            Dependencies =
            [
                .. target.Dependencies.Select(d =>
                    d.Weakness is not { IsCause: true } cause || !d.Targets.Contains(id) ? d
                    : cause.Kind == WeaknessKind.NoFailover ? d with { Needed = 1 }
                    : d with { Strength = Strength.Soft }
                ),
            ],
        };

    private const string Further = "another";

    /// <summary>At least so many instances, the further ones on hosts of their own.</summary>
    public static DeploymentTarget RunAtLeast(int instances, DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c =>
            WithInstances(target, c, Math.Max(instances, c.Instances.Min ?? 1)) with
            {
                Failover = Failover.ActiveActive,
            }
        );

    /// <summary>A primary and one standby that takes over by itself.</summary>
    public static DeploymentTarget AddStandby(DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c => WithInstances(target, c, 2) with {
                // What a third party runs is lost as a whole; a store with a standby is not.
                Kind = c.StoreBehind
                    ?? c.Kind, Required = Count.Exactly(1), Replication = ReplicationStyle.PrimaryReplica, Failover = Failover.Automatic });

    public static DeploymentTarget MakeQuorum(DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c =>
            WithInstances(target, c, 3) with
            {
                Kind = c.StoreBehind ?? c.Kind,
                Required = Count.Exactly(2),
                Replication = ReplicationStyle.Quorum,
                Failover = Failover.Automatic,
            }
        );

    public static DeploymentTarget FailOverByItself(DeploymentTarget target, string id) =>
        ChangeComponent(target, id, c => c with { Failover = Failover.Automatic });

    /// <summary>Whoever needs this node alone goes on without it.</summary>
    public static DeploymentTarget GoOnWithout(DeploymentTarget target, string id) =>
        target with
        {
            Dependencies = [.. target.Dependencies.Select(d => Needs(target, d, id) ? d with { Strength = Strength.Soft } : d)],
        };

    /// <summary>Startup no longer requires the node. Requests and background work still do.</summary>
    public static DeploymentTarget StartWithout(DeploymentTarget target, string id) =>
        target with
        {
            Dependencies =
            [
                .. target.Dependencies.Select(d => Needs(target, d, id) && (d.Phase & Phase.Startup) != 0 ? RemoveStartup(d) : d),
            ],
        };

    /// <summary>Applies the steps that follow the addition of instances: separate domains, and a rolling update.</summary>
    /// <param name="target">The target with the added instances.</param>
    /// <param name="id">Id of the component.</param>
    /// <param name="sharedDomain">The kind of domain that would hold all instances; null when there is none.</param>
    public static DeploymentTarget CompleteRedundancy(DeploymentTarget target, string id, DomainKind? sharedDomain)
    {
        var changed = ChangeComponent(target, id, c =>
            c with
            {
                UpdateAt = null,
                Checks = c.Checks.RemoveAll(check => ResourceFindings.OfRedundancy.Contains(check.RuleId)),
            }
        );
        return sharedDomain is { } kind ? Spread(changed, kind, new HashSet<string> { id }) : changed;
    }

    private static Dependency RemoveStartup(Dependency dependency) =>
        dependency.Phase == Phase.Startup
            ? dependency with
            {
                Strength = Strength.Soft,
            }
            : dependency with
            {
                Phase = dependency.Phase & ~Phase.Startup,
            };

    /// <summary>Whoever needs this member alone asks the whole cluster.</summary>
    public static DeploymentTarget NameWholeCluster(DeploymentTarget target, string member, string cluster) =>
        target with
        {
            Dependencies =
            [
                .. target.Dependencies.Select(d =>
                    d.From != cluster && Needs(target, d, member) ? d with { Targets = [cluster] } : d
                ),
            ],
        };

    /// <summary>A second provider that is asked when the first one is away.</summary>
    public static DeploymentTarget AddProvider(DeploymentTarget target, string id)
    {
        var first = target.Components.First(c => c.Id == id);
        var second = first with { Id = id + "#second", Name = $"a second provider for {first.Name}", Aliases = [] };
        return target with
        {
            Components = target.Components.Add(second),
            Dependencies =
            [
                .. target.Dependencies.Select(d => Needs(target, d, id) ? d with { Targets = d.Targets.Add(second.Id) } : d),
            ],
        };
    }

    /// <summary>Runs what lies in one domain in several: two, or three for a quorum. What has one instance must have more first.</summary>
    public static DeploymentTarget Spread(DeploymentTarget target, DomainKind kind, IReadOnlySet<string> components) =>
        target with
        {
            Domains =
            [
                .. target.Domains.UnionBy(Names(kind).Select(name => new Domain(DomainId(kind, name), kind, name, null, [])), d =>
                    d.Id
                ),
            ],
            Components = [.. target.Components.Select(c => components.Contains(c.Id) ? Spread(c, kind) : c)],
        };

    /// <summary>Moves all instances of a component to a new domain of that kind.</summary>
    public static DeploymentTarget MoveToAnotherDomain(DeploymentTarget target, DomainKind kind, string id)
    {
        var name = Names(kind).First();
        var domain = new Domain(DomainId(kind, name), kind, name, null, []);
        return ChangeComponent(target with { Domains = [.. target.Domains.UnionBy([domain], d => d.Id)] }, id, c =>
            ReplacePlacement(c, new() { Kind = kind, Shares = [new(domain.Id, c.Instances.Min ?? 1)] })
        );
    }

    private static Component Spread(Component component, DomainKind kind)
    {
        var own = component.Placements.FirstOrDefault(p => p.Kind == kind)?.Shares is [var only, ..]
            ? only.DomainId
            : DomainId(kind, "today's");
        string[] domains =
        [
            own,
            .. Names(kind).Take(component.Replication == ReplicationStyle.Quorum ? 2 : 1).Select(name => DomainId(kind, name)),
        ];
        var instances = component.Instances.Min ?? 1;
        var placement = new Placement
        {
            Kind = kind,
            Shares =
            [
                .. domains
                    .Select((domain, i) => new DomainShare(domain, (instances + domains.Length - 1 - i) / domains.Length))
                    .Where(s => s.Instances > 0),
            ],
        };
        return ReplacePlacement(component, placement);
    }

    /// <summary>Also removes a narrower placement in a named domain, which would keep the instances where they are.</summary>
    private static Component ReplacePlacement(Component component, Placement placement) =>
        component with
        {
            Placements =
            [
                .. component.Placements.Where(p => p.Kind > placement.Kind || (p.Kind < placement.Kind && p.Shares.IsEmpty)),
                placement,
            ],
        };

    private static IEnumerable<string> Names(DomainKind kind) =>
        [$"{Further} {kind.ToString().ToLowerInvariant()}", $"a third {kind.ToString().ToLowerInvariant()}"];

    private static string DomainId(DomainKind kind, string name) => $"domain:{kind.ToString().ToLowerInvariant()}/{name}";

    private static bool Needs(DeploymentTarget target, Dependency dependency, string id) =>
        dependency.Targets is [var only] && (only == id || target.Components.Any(c => c.Id == id && c.Aliases.Contains(only)));

    private static DeploymentTarget ChangeComponent(DeploymentTarget target, string id, Func<Component, Component> change) =>
        target with
        {
            Components = [.. target.Components.Select(c => c.Id == id ? change(c) : c)],
        };

    /// <summary>
    /// Further instances run on hosts of their own, in the named zone and region that hold the others. A Compose project has one host for all of them.
    /// </summary>
    private static Component WithInstances(DeploymentTarget target, Component component, int instances) =>
        component with
        {
            Instances = Count.Exactly(instances),
            Placements =
            [
                .. component.Placements.Select(p =>
                    p.Shares.IsEmpty || (p.Kind == DomainKind.Host && target.RunsAs != TargetKind.Compose)
                        ? new Placement { Kind = p.Kind, Together = Count.Exactly(1) }
                        : p with
                        {
                            Shares =
                            [
                                p.Shares[0] with
                                {
                                    Instances = p.Shares[0].Instances + instances - (component.Instances.Min ?? 1),
                                },
                                .. p.Shares.Skip(1),
                            ],
                        }
                ),
            ],
        };
}
