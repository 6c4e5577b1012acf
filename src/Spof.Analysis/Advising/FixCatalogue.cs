using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Advising;

/// <summary>
/// Lists the possible fixes for a component or failure domain. <see cref="Adviser"/> decides which to recommend.
/// </summary>
internal sealed class FixCatalogue
{
    private readonly DeploymentTarget _target;
    private readonly TargetIndex _index;
    private readonly HashSet<string> _ambiguous;
    private readonly ProcessState _state;
    private readonly RedundancyFixes _redundancy;
    private readonly Lazy<ILookup<int, Dependency>> _hardDependencies;
    private readonly ClusterMembers _members;

    /// <param name="index">The target.</param>
    /// <param name="projects">All projects, used to find the state that their code keeps in process.</param>
    public FixCatalogue(TargetIndex index, IEnumerable<CodeProject> projects)
    {
        _index = index;
        _target = index.Target;
        _ambiguous =
        [
            .. NamedNode
                .AllInTarget(_target)
                .GroupBy(n => n.Name, StringComparer.Ordinal)
                .Where(g => g.Count() > 1)
                .Select(g => g.Key),
        ];
        _state = new ProcessState(projects);
        _redundancy = new RedundancyFixes(index, _state);
        _hardDependencies = new(() =>
            _target
                .Dependencies.Where(d => d.Strength == Strength.Hard)
                .SelectMany(d => d.Targets, (d, to) => (to, d))
                .ToLookup(n => index.IndexOf(n.to), n => n.d)
        );
        _members = new ClusterMembers(index);
    }

    /// <summary>Returns the fixes for a component or domain, cheapest first.</summary>
    public IEnumerable<Fix> For(string nodeId)
    {
        var fixes = _index.IndexOf(nodeId) is >= 0 and var component
            ? GetComponentFixes(_index.Components[component])
            : GetDomainFixes(nodeId);
        return fixes.Select(fix => _ambiguous.Contains(fix.NodeName) ? fix with { Id = Fix.IdOf(fix.Kind, fix.NodeId) } : fix);
    }

    /// <summary>Returns the fix with the given ID.</summary>
    /// <exception cref="ArgumentException">The target has no such fix.</exception>
    public Fix Find(string id) =>
        NamedNode.AllInTarget(_target).SelectMany(n => For(n.Id)).FirstOrDefault(f => f.Id == id)
        ?? throw new ArgumentException($"There is no fix '{id}' in target '{_target.Id}'.", nameof(id));

    private static Fix Create(FixKind kind, Component component, Remedy remedy, Func<DeploymentTarget, DeploymentTarget> apply) =>
        new(kind, component.Id, component.Name, remedy, apply);

    private IEnumerable<Fix> GetComponentFixes(Component component)
    {
        var id = component.Id;
        Dependency[] callers = [.. _hardDependencies.Value[_index.IndexOf(id)]];
        if (callers is [{ Weakness: { } cause } first, ..] && callers.All(d => d.Weakness is { IsCause: true }))
        {
            yield return CreateSettingFix(component, first, cause);
            yield break;
        }

        var cluster = _members.ClusterOf(component);
        if (cluster is null && callers.Any(d => (d.Phase & Phase.Startup) != 0))
        {
            yield return Create(FixKind.StartWithout, component, Fixes.GetStartupFix(_target, id), target =>
                ModelChanges.StartWithout(target, id)
            );
        }

        if (!component.CanFail)
        {
            yield break;
        }

        if (cluster is not null)
        {
            yield return Create(FixKind.WholeCluster, component, Fixes.GetClusterFix(component, cluster), target =>
                ModelChanges.NameWholeCluster(target, id, cluster.Id)
            );
            yield break;
        }

        if (
            component is { Replication: ReplicationStyle.PrimaryReplica, Failover.Kind: FailoverKind.None or FailoverKind.Manual }
        )
        {
            yield return Create(FixKind.AutomaticFailover, component, component.InstanceFix ?? Fixes.AutomaticFailover, target =>
                ModelChanges.FailOverByItself(target, id)
            );
            yield break;
        }

        var kind = component.StoreBehind
            ?? (LossFindings.IsForeignService(component) ? ComponentKind.ThirdParty : component.Kind);
        var allowsFallback =
            kind == ComponentKind.ThirdParty || (kind == ComponentKind.Cache && !_redundancy.IsOnlyCopy(component));
        if (allowsFallback && callers.Any(d => d.Phase != Phase.Startup))
        {
            var remedy = kind == ComponentKind.Cache ? Fixes.CacheFallback : Fixes.Fallback;
            yield return Create(FixKind.Fallback, component, remedy, target => ModelChanges.GoOnWithout(target, id));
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
    private Fix CreateSettingFix(Component component, Dependency dependency, Weakness cause)
    {
        var hasBackup = cause.Kind == WeaknessKind.NoFailover && dependency.Targets.Length == 1;
        Component[] backends = [.. dependency.Targets.Select(id => _index.Components[_index.IndexOf(id)])];
        var domain = cause.Kind == WeaknessKind.NoFailover ? _redundancy.FindSharedDomain(backends) : null;
        var change = domain is { } kind ? $"{cause.Fix.Change} {RedundancyFixes.DescribeSeparation(kind)}" : cause.Fix.Change;
        var fix = Create(FixKind.Setting, component, new(change, cause.Fix.Caution ?? cause.Reason), Apply);
        return fix with { Id = Fix.IdOf(FixKind.Setting, backends[0].Name) };

        DeploymentTarget Apply(DeploymentTarget target)
        {
            if (hasBackup)
            {
                return ModelChanges.CompleteRedundancy(ModelChanges.RunAtLeast(2, target, component.Id), component.Id, domain);
            }

            var changed = ModelChanges.ChangeSetting(target, component.Id);
            return domain is { } shared ? ModelChanges.MoveToAnotherDomain(changed, shared, backends[^1].Id) : changed;
        }
    }

    private IEnumerable<Fix> GetFixesForSeveralInstances(Component component)
    {
        var sharesHost = component.Placements.Any(p => p is { Kind: DomainKind.Host, Shares.IsEmpty: true, Together.Min: > 1 });
        if (sharesHost && component.Relocation is Relocation.WithVolume or Relocation.None)
        {
            yield return Create(FixKind.Spread, component, Fixes.VolumeOfOneHost, target =>
                ModelChanges.RunAtLeast(2, target, component.Id)
            );
        }

        if (
            component.Capacity is { } capacity
            && Redundancy.OfComponent(component, Reading.Favourable)
                is { LoadDecides: true, Threshold: 1, Instances: var instances }
        )
        {
            var enough = capacity.NeededFor(capacity.Load) + 1;
            var remedy = _redundancy.AddSteps(
                component,
                Fixes.Overload with
                {
                    Change = $"Run {enough} instances instead of {instances}.",
                }
            );
            yield return CreateRedundancyFix(FixKind.Replica, component, remedy, target =>
                ModelChanges.RunAtLeast(enough, target, component.Id)
            );
        }
    }

    private Fix CreateSecondInstanceFix(Component component, ComponentKind kind)
    {
        var id = component.Id;
        if (kind == ComponentKind.ThirdParty)
        {
            return Create(FixKind.SecondProvider, component, Fixes.SecondProvider, target =>
                ModelChanges.AddProvider(target, id)
            );
        }

        var remedy = _redundancy.Describe(component);
        if (component.Kind is ComponentKind.Broker or ComponentKind.SearchEngine or ComponentKind.Coordination)
        {
            return CreateRedundancyFix(FixKind.Quorum, component, remedy, target => ModelChanges.MakeQuorum(target, id));
        }

        return kind.IsStore()
            ? CreateRedundancyFix(FixKind.Standby, component, remedy, target => ModelChanges.AddStandby(target, id))
            : CreateRedundancyFix(FixKind.Replica, component, remedy, target => ModelChanges.RunAtLeast(2, target, id));
    }

    /// <summary>
    /// Creates a fix that adds instances and applies the follow-up steps that <see cref="RedundancyFixes"/> describes.
    /// </summary>
    private Fix CreateRedundancyFix(
        FixKind kind,
        Component component,
        Remedy remedy,
        Func<DeploymentTarget, DeploymentTarget> addInstances
    )
    {
        var domain = _redundancy.FindSharedDomain(component);
        var fix = Create(kind, component, remedy, target =>
            ModelChanges.CompleteRedundancy(addInstances(target), component.Id, domain)
        );
        return fix with { StateMoves = _state.GetBlockers(component).Length > 0 ? [component.Id] : [] };
    }

    private IEnumerable<Fix> GetDomainFixes(string domainId)
    {
        if (_target.Domains.FirstOrDefault(d => d.Id == domainId) is not { Kind: DomainKind.Host or DomainKind.Zone } domain)
        {
            yield break;
        }

        var inside = _index
            .ComponentsIn(_index.Domains.IndexOf(domainId))
            .Select(c => _index.Components[c])
            .Where(c => c.CanFail)
            .ToArray();
        var stateful = Array.FindAll(inside, c => _state.GetBlockers(c).Length > 0);
        var remedy = DescribeSpread(domain, inside);
        if (stateful.Length > 0)
        {
            var names = Messages.Names([.. stateful.Select(c => $"'{c.Name}'")]);
            remedy = remedy with
            {
                Change = $"Move the state of {names} to a shared store, then {Phrases.Uncapitalize(remedy.Change)}",
            };
        }

        yield return new(FixKind.Spread, domainId, domain.Name, remedy, target => Spread(target, domain.Kind, inside))
        {
            StateMoves = [.. stateful.Select(c => c.Id)],
        };
    }

    private Remedy DescribeSpread(Domain domain, Component[] inside)
    {
        var usual = Fixes.GetDomainFix(domain.Kind == DomainKind.Host ? FailureClass.Host : FailureClass.Zone, _target.RunsAs);
        var caution = $"Each service needs two instances, each store a standby, and each quorum three members. {usual.Caution}";
        var own = inside
            .Where(c => c.Placements.Any(p => p.Shares is [var only] && only.DomainId == domain.Id))
            .Select(c => (domain.Kind == DomainKind.Zone ? c.Cloud?.ZoneFix : null) ?? c.InstanceFix)
            .Distinct()
            .ToList();
        var hasOwnFixes = _target.RunsAs != TargetKind.Compose && own.Count > 0 && !own.Contains(null);
        return new(hasOwnFixes ? string.Join(' ', own.Select(r => r!.Change)) : usual.Change, caution);
    }

    private DeploymentTarget Spread(DeploymentTarget target, DomainKind kind, Component[] inside)
    {
        foreach (var single in inside)
        {
            target = For(single.Id)
                .FirstOrDefault(f => f.Kind is FixKind.Replica or FixKind.Standby or FixKind.Quorum or FixKind.AutomaticFailover)
                ?.Apply(target)
                ?? target;
        }

        return ModelChanges.Spread(target, kind, inside.Select(c => c.Id).ToHashSet(StringComparer.Ordinal));
    }
}
