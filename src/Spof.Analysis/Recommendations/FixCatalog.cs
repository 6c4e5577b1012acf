using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Analysis.Rules;

namespace Spof.Analysis.Recommendations;

/// <summary>
/// Lists the possible fixes for a component or failure domain. <see cref="FixAdvisor"/> decides which to recommend.
/// </summary>
internal sealed class FixCatalog
{
    private readonly DeploymentTarget _target;
    private readonly TargetIndex _index;
    private readonly HashSet<string> _ambiguousNames;
    private readonly ScaleOutObstacles _processState;
    private readonly RedundancyFixBuilder _redundancyFixes;
    private readonly Lazy<ILookup<int, Dependency>> _hardDependencies;
    private readonly ClusterMembers _clusterMembers;

    /// <summary>Creates the catalog for one deployment.</summary>
    /// <param name="index">The deployment to analyze.</param>
    /// <param name="system">The system that contains it.</param>
    public FixCatalog(TargetIndex index, SystemModel system)
    {
        _index = index;
        _target = index.Target;
        _ambiguousNames =
        [
            .. NamedNode
                .GetAllInTarget(_target)
                .GroupBy(n => n.Name, StringComparer.Ordinal)
                .Where(g => g.Count() > 1)
                .Select(g => g.Key),
        ];
        _processState = new ScaleOutObstacles(system);
        _redundancyFixes = new RedundancyFixBuilder(index, _processState);
        _hardDependencies = new(() =>
            _target
                .Dependencies.Where(d => d.Strength == DependencyStrength.Hard)
                .SelectMany(d => d.Targets, (d, to) => (to, d))
                .ToLookup(n => index.IndexOf(n.to), n => n.d)
        );
        _clusterMembers = new ClusterMembers(index);
    }

    /// <summary>Returns the fixes for a component or domain, cheapest first.</summary>
    public IEnumerable<CandidateFix> GetFixes(string nodeId)
    {
        var fixes = _index.IndexOf(nodeId) is >= 0 and var component
            ? GetComponentFixes(_index.Components[component])
            : GetDomainFixes(nodeId);
        return fixes.Select(fix =>
            _ambiguousNames.Contains(fix.NodeName) ? fix with { Id = CandidateFix.CreateId(fix.Kind, fix.NodeId) } : fix
        );
    }

    /// <summary>Returns the fix with the given ID.</summary>
    /// <exception cref="ArgumentException">The target has no such fix.</exception>
    public CandidateFix GetFixById(string id) =>
        NamedNode.GetAllInTarget(_target).SelectMany(n => GetFixes(n.Id)).FirstOrDefault(f => f.Id == id)
        ?? throw new ArgumentException($"There is no fix '{id}' in target '{_target.Id}'.", nameof(id));

    private static CandidateFix CreateFix(
        FixKind kind,
        Component component,
        Remedy remedy,
        Func<DeploymentTarget, DeploymentTarget> apply
    ) => new(kind, component.Id, component.Name, remedy, apply);

    private IEnumerable<CandidateFix> GetComponentFixes(Component component)
    {
        var id = component.Id;
        Dependency[] callers = [.. _hardDependencies.Value[_index.IndexOf(id)]];
        if (callers is [{ Weakness: { } cause } first, ..] && callers.All(d => d.Weakness is { IsCause: true }))
        {
            yield return CreateSettingFix(component, first, cause);
            yield break;
        }

        var cluster = _clusterMembers.FindCluster(component);
        if (
            cluster is null
            && Fixes.CanStartWithout(_target, component)
            && callers.Any(d => (d.Phase & UsagePhases.Startup) != 0)
        )
        {
            yield return CreateFix(FixKind.StartWithout, component, Fixes.GetStartupFix(_target, id), target =>
                TargetTransforms.RemoveStartupDependencies(target, id)
            );
        }

        if (!component.CanFail)
        {
            yield break;
        }

        if (cluster is not null)
        {
            yield return CreateFix(FixKind.WholeCluster, component, Fixes.GetClusterFix(component, cluster), target =>
                TargetTransforms.ConnectToWholeCluster(target, id, cluster.Id)
            );
            yield break;
        }

        if (
            component is { Replication: ReplicationStyle.PrimaryReplica, Failover.Kind: FailoverKind.None or FailoverKind.Manual }
        )
        {
            yield return CreateFix(
                FixKind.AutomaticFailover,
                component,
                component.InstanceFix ?? Fixes.EnableAutomaticFailover,
                target => TargetTransforms.EnableAutomaticFailover(target, id)
            );
            yield break;
        }

        var kind = component.BackingStore
            ?? (SingleFailureRule.IsExternallyHostedService(component) ? ComponentKind.ThirdParty : component.Kind);
        var allowsFallback =
            (kind == ComponentKind.ThirdParty && !component.IsIdentityProvider)
            || (kind == ComponentKind.Cache && !_redundancyFixes.HoldsOnlyCopy(component));
        if (allowsFallback && callers.Any(d => d.Phase != UsagePhases.Startup))
        {
            var remedy = kind == ComponentKind.Cache ? Fixes.TreatCacheErrorAsMiss : Fixes.GetFallbackFix(_target, component);
            yield return CreateFix(FixKind.Fallback, component, remedy, target => TargetTransforms.AddFallback(target, id));
        }

        var instanceFixes =
            component.Instances.Min > 1 ? GetFixesForSeveralInstances(component) : [CreateSecondInstanceFix(component, kind)];
        foreach (var fix in instanceFixes)
        {
            yield return fix;
        }
    }

    /// <summary>
    /// Creates the fix for a misconfigured setting. One change fixes all backends of a proxy. A backup server that is never
    /// used is not in the graph, so it is modeled as a second instance.
    /// </summary>
    private CandidateFix CreateSettingFix(Component component, Dependency dependency, Weakness cause)
    {
        var hasBackup = cause.Kind == WeaknessKind.NoFailover && dependency.Targets.Length == 1;
        Component[] backends = [.. dependency.Targets.Select(id => _index.Components[_index.IndexOf(id)])];
        var domain = cause.Kind == WeaknessKind.NoFailover ? _redundancyFixes.FindSharedDomain(backends) : null;
        var remedy = _redundancyFixes.CreateSettingFix(dependency, cause);
        var fix = CreateFix(
            FixKind.Setting,
            component,
            remedy with
            {
                Caution = remedy.Caution ?? cause.Reason,
            },
            ApplySettingChange
        );
        return fix with { Id = CandidateFix.CreateId(FixKind.Setting, backends[0].Name) };

        DeploymentTarget ApplySettingChange(DeploymentTarget target)
        {
            if (hasBackup)
            {
                var scaled = TargetTransforms.ScaleToAtLeast(2, target, component.Id);
                return TargetTransforms.CompleteRedundancy(scaled, component.Id, domain);
            }

            var changed = TargetTransforms.CorrectSetting(target, component.Id);
            return domain is { } shared ? TargetTransforms.MoveToAnotherDomain(changed, shared, backends[^1].Id) : changed;
        }
    }

    private IEnumerable<CandidateFix> GetFixesForSeveralInstances(Component component)
    {
        var sharesHost = component.Placements.Any(p =>
            p is { Kind: FailureDomainKind.Host, Shares.IsEmpty: true, Together.Min: > 1 }
        );
        if (sharesHost && component.Relocation is RelocationPolicy.WithVolume or RelocationPolicy.None)
        {
            yield return CreateFix(FixKind.Spread, component, Fixes.MoveDataOffVolume, target =>
                TargetTransforms.ScaleToAtLeast(2, target, component.Id)
            );
        }

        if (_redundancyFixes.CreateCapacityFix(component) is var (remedy, sufficientInstances))
        {
            yield return CreateRedundancyFix(FixKind.Replica, component, remedy, target =>
                TargetTransforms.ScaleToAtLeast(sufficientInstances, target, component.Id)
            );
        }
    }

    private CandidateFix CreateSecondInstanceFix(Component component, ComponentKind kind)
    {
        var id = component.Id;
        if (kind == ComponentKind.ThirdParty)
        {
            return CreateFix(FixKind.SecondProvider, component, Fixes.GetSecondProviderFix(component), target =>
                TargetTransforms.AddSecondProvider(target, id)
            );
        }

        var remedy = _redundancyFixes.CreateFix(component);
        if (component.Kind is ComponentKind.Broker or ComponentKind.SearchEngine or ComponentKind.Coordination)
        {
            return CreateRedundancyFix(FixKind.Quorum, component, remedy, target =>
                TargetTransforms.ConvertToQuorumCluster(target, id)
            );
        }

        return kind.IsStore()
            ? CreateRedundancyFix(FixKind.Standby, component, remedy, target => TargetTransforms.AddStandby(target, id))
            : CreateRedundancyFix(FixKind.Replica, component, remedy, target => TargetTransforms.ScaleToAtLeast(2, target, id));
    }

    /// <summary>
    /// Creates a fix that adds instances and applies the follow-up steps that <see cref="RedundancyFixBuilder"/> describes.
    /// </summary>
    private CandidateFix CreateRedundancyFix(
        FixKind kind,
        Component component,
        Remedy remedy,
        Func<DeploymentTarget, DeploymentTarget> addInstances
    )
    {
        var domain = _redundancyFixes.FindSharedDomain(component);
        var fix = CreateFix(kind, component, remedy, target =>
            TargetTransforms.CompleteRedundancy(addInstances(target), component.Id, domain)
        );
        return fix with { StatefulComponentIds = _processState.IsStateful(component) ? [component.Id] : [] };
    }

    private IEnumerable<CandidateFix> GetDomainFixes(string domainId)
    {
        if (
            _target.Domains.FirstOrDefault(d => d.Id == domainId)
            is not { Kind: FailureDomainKind.Host or FailureDomainKind.Zone } domain
        )
        {
            yield break;
        }

        var componentsInDomain = _redundancyFixes.GetComponentsIn(domain);
        var stateful = Array.FindAll(componentsInDomain, _processState.IsStateful);
        var remedy = _redundancyFixes.CreateSpreadFix(domain);
        yield return new(FixKind.Spread, domainId, domain.Name, remedy, target =>
            SpreadAcrossDomains(target, domain.Kind, componentsInDomain)
        )
        {
            StatefulComponentIds = [.. stateful.Select(c => c.Id)],
        };
    }

    private DeploymentTarget SpreadAcrossDomains(DeploymentTarget target, FailureDomainKind kind, Component[] componentsInDomain)
    {
        foreach (var component in componentsInDomain)
        {
            var redundancyFix = GetFixes(component.Id)
                .FirstOrDefault(f => f.Kind is FixKind.Replica or FixKind.Standby or FixKind.Quorum or FixKind.AutomaticFailover);
            target = redundancyFix?.Apply(target) ?? target;
        }

        return TargetTransforms.SpreadAcrossDomains(
            target,
            kind,
            componentsInDomain.Select(c => c.Id).ToHashSet(StringComparer.Ordinal)
        );
    }
}
