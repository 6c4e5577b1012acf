using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Creates fixes that add instances to a component, including all prerequisite and follow-up steps. Without those steps, a second
/// instance would cause new findings, such as unshared state, a shared zone, or an update that stops both instances.
/// </summary>
internal sealed class RedundancyFixBuilder(TargetIndex index, ScaleOutObstacles state)
{
    private readonly Lazy<HardDependencyAnalysis> _hardDependencies = new(() => new HardDependencyAnalysis(index));

    /// <summary>Returns true for a cache that holds the only copy of its data.</summary>
    public bool HoldsOnlyCopy(Component component) => _hardDependencies.Value.IsCacheWithOnlyCopy(index.IndexOf(component.Id));

    /// <summary>
    /// Returns the kind of the smallest domain that would also hold a second instance; null when there is none.
    /// </summary>
    public FailureDomainKind? FindSharedDomain(Component component)
    {
        if (index.Target.EffectivePlatform.IsSingleHost && IsPinnedToOneDomain(component, FailureDomainKind.Host))
        {
            return FailureDomainKind.Host;
        }

        return IsPinnedToOneDomain(component, FailureDomainKind.Zone) ? FailureDomainKind.Zone : null;
    }

    /// <summary>Returns the kind of the smallest domain that holds all backends of a proxy; null when there is none.</summary>
    public FailureDomainKind? FindSharedDomain(IReadOnlyList<Component> backends)
    {
        var kind = FindSharedDomain(backends[0]);
        var domains = backends.Select(c =>
            c.Placements.FirstOrDefault(p => p.Kind == kind) is { Shares: [var only] } ? only.DomainId : null
        );
        return domains.Distinct().Count() == 1 ? kind : null;
    }

    /// <summary>Returns the fix of a setting, followed by the step that takes the backends of a proxy out of their host or zone.</summary>
    public Remedy CreateSettingFix(Dependency dependency, Weakness cause)
    {
        Component[] backends = [.. dependency.Targets.Select(id => index.Components[index.IndexOf(id)])];
        var separation = (cause.Kind == WeaknessKind.NoFailover ? FindSharedDomain(backends) : null) switch
        {
            FailureDomainKind.Host =>
                " Then move the backends to separate hosts with Kubernetes or Docker Swarm, because Compose uses one host.",
            null => "",
            _ => " Then spread the backends over zones.",
        };
        return cause.Fix with { Change = cause.Fix.Change + separation };
    }

    /// <summary>Returns the fix for a component whose load needs all of its instances, with the new count; otherwise null.</summary>
    public (Remedy Fix, int Instances)? CreateCapacityFix(Component component)
    {
        if (
            component.Capacity is not { } capacity
            || Redundancy.FromComponent(component, AnalysisCase.BestCase)
                is not { IsLimitedByLoad: true, Threshold: 1, Instances: var instances }
        )
        {
            return null;
        }

        var sufficient = capacity.GetRequiredInstances(capacity.Load) + 1;
        return (
            AddSteps(component, Fixes.AddCapacity with { Change = $"Run {sufficient} instances instead of {instances}." }),
            sufficient
        );
    }

    /// <summary>Returns the components in a host or zone that can fail.</summary>
    public Component[] GetComponentsIn(FailureDomain domain) =>
        [.. index.GetComponentsInDomain(index.Domains.IndexOf(domain.Id)).Select(c => index.Components[c]).Where(c => c.CanFail)];

    /// <summary>Returns the fix that makes the components of a host or zone independent of it.</summary>
    public Remedy CreateSpreadFix(FailureDomain domain)
    {
        var components = GetComponentsIn(domain);
        var stateful = Array.FindAll(components, state.IsStateful);
        var remedy = DescribeSpread(domain, components);
        if (stateful.Length > 0)
        {
            var names = Messages.FormatNames([.. stateful.Select(c => $"'{c.Name}'")]);
            var examples = Messages.FormatNames([
                .. stateful
                    .SelectMany(state.GetBlockers)
                    .Where(b => b.Kind != ScaleOutBlockerKind.Migration)
                    .Select(b => b.Name)
                    .Distinct(),
            ]);
            remedy = remedy with
            {
                Change = $"Move the state of {names} ({examples}) to a shared store, then {Phrases.Uncapitalize(remedy.Change)}",
            };
        }

        return remedy;
    }

    /// <summary>Returns the fix for a component that runs one instance.</summary>
    public Remedy CreateFix(Component component) => AddSteps(component, component.InstanceFix ?? GetDefaultFix(component));

    /// <summary>Adds the steps that must precede and follow a fix that adds instances.</summary>
    public Remedy AddSteps(Component component, Remedy fix)
    {
        var change = fix.Change;
        if (GetFirstStep(component) is { } first)
        {
            change = $"{first}, then {Phrases.Uncapitalize(change)}";
        }

        if (FindSharedDomain(component) == FailureDomainKind.Host)
        {
            change = $"{change.TrimEnd('.')}, and use separate hosts.";
        }

        var blockers = state.GetBlockers(component).DistinctBy(blocker => blocker.Name).ToArray();
        var blockerList =
            blockers.Length > 1 ? $"The first step applies to {Phrases.FormatList(blockers.Select(b => b.Name))}." : null;
        var stateCaution = blockers.Any(b => b.Kind == ScaleOutBlockerKind.State) ? ScaleOutSteps.SharedStateCaution : null;
        string?[] cautions = [blockerList, stateCaution, fix.Caution];
        var caution = string.Join(' ', cautions.OfType<string>());
        return new(string.Join(' ', GetLaterSteps(component, fix).Prepend(change)), caution.Length > 0 ? caution : null);
    }

    private static bool IsPinnedToOneDomain(Component component, FailureDomainKind kind) =>
        component.Placements.Any(p => p.Kind == kind && p.Shares.Length == 1);

    private Remedy DescribeSpread(FailureDomain domain, Component[] componentsInDomain)
    {
        var genericRemedy = Fixes.GetDomainFix(
            domain.Kind == FailureDomainKind.Host ? FailureClass.Host : FailureClass.Zone,
            index.Target.EffectivePlatform
        );
        var caution =
            $"Each service needs two instances, each store a standby, and each quorum three members. {genericRemedy.Caution}";
        var componentRemedies = componentsInDomain
            .Where(c => c.Placements.Any(p => p.Shares is [var only] && only.DomainId == domain.Id))
            .Select(c => (domain.Kind == FailureDomainKind.Zone ? c.Cloud?.ZoneFix : null) ?? c.InstanceFix)
            .Distinct()
            .ToList();
        var hasOwnFixes =
            !index.Target.EffectivePlatform.IsSingleHost && componentRemedies.Count > 0 && !componentRemedies.Contains(null);
        return new(hasOwnFixes ? string.Join(' ', componentRemedies.Select(r => r!.Change)) : genericRemedy.Change, caution);
    }

    private Remedy GetDefaultFix(Component component) =>
        component switch
        {
            { Kind: ComponentKind.ThirdParty, BackingStore: not null } => Fixes.EnableManagedStandby,
            { Kind: ComponentKind.Broker } when component.Technology == Libraries.Server.Mqtt.Product => Fixes.UseClusteredBroker,
            { Kind: ComponentKind.Cache } => HoldsOnlyCopy(component) ? Fixes.AddPersistentReplica : Fixes.AddStandby,
            { Kind: ComponentKind.Workload, Instances: { Min: 1, Max: > 1 } } => Fixes.RaiseMinimumInstances,
            { Kind: ComponentKind.Workload or ComponentKind.Gateway or ComponentKind.LoadBalancer }
                when FindSharedDomain(component) == FailureDomainKind.Zone => Fixes.RunTwoInstancesAcrossZones,
            { Kind: ComponentKind.Workload or ComponentKind.Gateway or ComponentKind.LoadBalancer }
                when index.Target.EffectivePlatform.IsSingleHost => Fixes.GetSingleInstanceFix(component.Kind) with
            {
                Change = "Run two instances.",
            },
            _ => Fixes.GetSingleInstanceFix(component.Kind),
        };

    private string? GetFirstStep(Component component) =>
        component.IsEphemeralStore() && component.InstanceFix is null
            ? "Add a persistent volume"
            : ScaleOutSteps.Describe(state.GetBlockers(component));

    private IEnumerable<string> GetLaterSteps(Component component, Remedy fix)
    {
        var domain = FindSharedDomain(component);
        if (domain == FailureDomainKind.Host)
        {
            yield return "Compose uses one host, so this needs Kubernetes or Docker Swarm.";
        }
        else if (component.Cloud?.ZoneFix is { } zones && (domain is not null || HasZoneCheck(component)))
        {
            if (!fix.Change.StartsWith(zones.Change.TrimEnd('.'), StringComparison.Ordinal))
            {
                yield return $"Then {Phrases.Uncapitalize(zones.Change)}";
            }
        }
        else if (domain == FailureDomainKind.Zone && fix != Fixes.RunTwoInstancesAcrossZones)
        {
            yield return "Then spread the instances over zones.";
        }

        if (component is { Update: UpdateStyle.AllAtOnce, UpdateAt: not null })
        {
            yield return "Then switch to a rolling update.";
        }
    }

    // The first redundancy rule is about instances; the others are about zones.
    private static bool HasZoneCheck(Component component) =>
        component.Checks.Any(check => check.Kind is CheckKind.SingleCloudZone or CheckKind.StandbyWithoutFailover);
}
