using Spof.Analysis.Graphs;
using Spof.Analysis.Rules;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Chooses the message and the fix for the failure of one instance or third party (SPOF7001), or of a primary that needs a manual
/// failover (SPOF7006).
/// </summary>
internal sealed class ComponentFailureDescriber(TargetIndex index, EvidenceChainBuilder evidence, ScaleOutObstacles state)
{
    private readonly RedundancyFixBuilder _redundancyFixes = new(index, state);
    private readonly Lazy<ScheduledJobCalls> _jobCalls = new(() => new ScheduledJobCalls(index.Target));
    private readonly ClusterMembers _clusterMembers = new(index);
    private readonly Lazy<HardDependencyAnalysis> _hardDependencies = new(() => new HardDependencyAnalysis(index));

    public SingleFailureDescription Describe(FailureClass failureClass, string componentId, FailureImpacts impacts)
    {
        var component = evidence.FindComponent(componentId)!;
        var componentIndex = index.IndexOf(componentId);
        var onlyPrimaryFails = impacts.All.All(impact => impact.Cut.Events[0].Role is not null);
        var needsManualFailover = onlyPrimaryFails && component.Failover.Kind == FailoverKind.Manual;
        var cause = FindCausingWeakness(impacts);
        return new SingleFailureDescription
        {
            RuleId = needsManualFailover ? RuleIds.ManualFailover : RuleIds.SinglePointOfFailure,
            Class = failureClass,
            NodeId = componentId,
            NodeName = component.Name,
            Impacts = impacts,
            Fix = cause is null ? ChooseFix(component, impacts, onlyPrimaryFails) : CreateSettingFix(cause),
            StartFix = impacts.StartOnlyImpacts.IsEmpty ? null : ChooseStartupFix(component, impacts.StartOnlyImpacts),
            Problem = cause?.Reason ?? Phrases.Capitalize(DescribeProblem(component, impacts, onlyPrimaryFails)),
            GetFailedFunctions = GetFailedFunctions,
            Mitigation = FindMitigation(component, impacts),
            Properties = CreateProperties(component, cause, onlyPrimaryFails),
        };

        IEnumerable<int> GetFailedFunctions(FunctionGraph graph) =>
            onlyPrimaryFails
                ? [graph.PrimaryFunctionByComponent[componentIndex]]
                : [componentIndex, graph.PrimaryFunctionByComponent[componentIndex]];
    }

    /// <summary>
    /// Returns the unsafe setting that lets the failure spread to callers. Returns null unless every read or write outage is
    /// caused by such a setting, or one is a crash, which takes down more than the others.
    /// </summary>
    private Weakness? FindCausingWeakness(FailureImpacts impacts)
    {
        var causes = impacts
            .TriggeringImpacts.Where(impact => impact.Mode != OperationMode.Start)
            .Select(impact => evidence.FindCausingWeakness(impact.Cut.Path, impact.Mode));
        return causes.FirstOrDefault(cause => cause?.Kind == WeaknessKind.UnhandledException)
            ?? (causes.Contains(null) ? null : causes.FirstOrDefault());
    }

    private Remedy CreateSettingFix(Weakness cause) =>
        _redundancyFixes.CreateSettingFix(index.Target.Dependencies.First(call => call.Weakness == cause), cause);

    private ImmutableSortedDictionary<string, string> CreateProperties(
        Component component,
        Weakness? cause,
        bool onlyPrimaryFails
    )
    {
        var properties = SingleFailureDescription.CreateComponentProperties(component);
        if (cause is not null)
        {
            properties = properties.Add(Finding.CauseProperty, cause.Kind.ToString());
        }

        if (onlyPrimaryFails)
        {
            return properties.Add(SingleFailureRule.OnlyPrimaryProperty, "true");
        }

        if (_clusterMembers.FindCluster(component) is { } cluster)
        {
            properties = properties.Add(Finding.ClusterProperty, cluster.Name);
        }

        var requiresAllInstances = component is { Instances.Min: > 1, Kind: not ComponentKind.ThirdParty };
        return requiresAllInstances ? properties.Add(SingleFailureRule.AllInstancesRequiredProperty, "true") : properties;
    }

    private string DescribeProblem(Component component, FailureImpacts impacts, bool onlyPrimaryFails)
    {
        var name = $"{DescribePlatformRole(component, impacts)}'{component.Name}'";
        if (onlyPrimaryFails)
        {
            return DescribeFailoverProblem(component, name);
        }

        // An IP address does not show who runs the server.
        var outsider = System.Net.IPAddress.TryParse(component.Name, out _) ? "external server" : "third party";
        var isUncertain = impacts.Verdict == OutageCertainty.Possible;
        return component switch
        {
            { Kind: ComponentKind.ThirdParty } when isUncertain => $"It is unknown whether the {outsider} {name} has a fallback.",
            { Kind: ComponentKind.ThirdParty } => $"The {outsider} {name} has no fallback.",
            { Instances.Min: null, Replication: ReplicationStyle.Unknown } => $"The redundancy of {name} is unknown.",
            { Instances.Min: null, Instances.Max: not 1 } => $"The replica count of {name} is unknown.",
            { Instances.Min: > 1, Replication: ReplicationStyle.Unknown } =>
                $"It is unknown whether the instances of {name} replicate.",
            { Replication: ReplicationStyle.Independent } => $"{name} has no standby, because its instances do not replicate.",
            _ when RequiresEveryStandby(component) =>
                $"Writes to {name} wait for synchronous standbys, and its {component.Instances.Min} instances leave no spare.",
            { Instances.Min: > 1 and var count } => $"{name} requires all of its {count} instances.",
            _ when isUncertain => $"{name} runs 1 instance, and it is unknown whether callers require it.",
            _ when _clusterMembers.FindCluster(component) is { } cluster =>
                $"'{cluster.Name}' has automatic failover, but its callers connect only to {name}.",
            { Instances.Max: 1 } when !IsConfirmedDependency(component) =>
                $"{name} runs 1 instance, and it is unknown whether its callers have a fallback.",
            { Instances.Max: not 1 } => $"{name} can scale down to 1 instance.",
            { Repair: SelfHealingPolicy.None } => $"{name} runs 1 instance and has no restart policy.",
            _ => $"{name} runs 1 instance.",
        };
    }

    /// <summary>Returns the words that precede the name of a component that the platform calls, or an empty string.</summary>
    private string DescribePlatformRole(Component component, FailureImpacts impacts)
    {
        if (component.Kind == ComponentKind.ThirdParty)
        {
            return "";
        }

        var mechanisms = impacts.TriggeringImpacts.Select(i => evidence.FindFirstDependency(i.Cut.Path, i.Mode)?.Mechanism);
        return mechanisms.FirstOrDefault(mechanism => mechanism is not null) switch
        {
            PlatformMechanism.AdmissionWebhook => "the admission webhook ",
            PlatformMechanism.ExternalAuthorizer => "the external authorizer ",
            PlatformMechanism.ClusterDns => "the cluster DNS ",
            PlatformMechanism.ImageRegistry => "the image registry ",
            _ => "",
        };
    }

    private Remedy ChooseStartupFix(Component component, IEnumerable<EntryPointImpact> impacts) =>
        impacts
            .Select(impact => evidence.FindFirstDependency(impact.Cut.Path, impact.Mode)?.StartFix)
            .FirstOrDefault(fix => fix is not null)
        ?? (
            Fixes.CanStartWithout(index.Target, component)
                ? Fixes.GetStartupFix(index.Target, component.Id)
                : _redundancyFixes.CreateFix(component)
        );

    private static bool RequiresEveryStandby(Component component) => component.RequiredToWrite?.Min >= component.Instances.Min;

    private static string DescribeFailoverProblem(Component component, string name)
    {
        var minutes = component.Failover.Seconds is { } seconds ? $" (about {Math.Ceiling(seconds / 60)} min)" : "";
        return component.Failover.Kind switch
        {
            FailoverKind.Manual => $"{name} has a standby, but needs a manual failover{minutes}.",
            FailoverKind.Unknown => $"The failover of {name} is unknown.",
            _ => $"{name} has no automatic failover.",
        };
    }

    /// <summary>Returns the most specific fix that applies.</summary>
    private Remedy ChooseFix(Component component, FailureImpacts impacts, bool onlyPrimaryFails)
    {
        if (_clusterMembers.FindCluster(component) is { } cluster)
        {
            return Fixes.GetClusterFix(component, cluster);
        }

        if (impacts.Modes is [OperationMode.Start])
        {
            return ChooseStartupFix(component, impacts.TriggeringImpacts);
        }

        return component switch
        {
            { Replication: ReplicationStyle.Independent } => Fixes.UseReplicatingService,
            _ when !onlyPrimaryFails && RequiresEveryStandby(component) => Remedy.AddSpareStandby,
            { InstanceFix: not null } => _redundancyFixes.CreateFix(component),
            _ when onlyPrimaryFails => Fixes.EnableAutomaticFailover,
            { Kind: ComponentKind.ThirdParty, BackingStore: null } => Fixes.GetFallbackFix(index.Target, component),
            { Kind: ComponentKind.ThirdParty } => Fixes.EnableManagedStandby,
            { Replication: ReplicationStyle.Unknown, Instances.Min: > 1 } => Fixes.ConfigureReplication,
            { Instances.Min: > 1 } => Fixes.ReplicateShards,
            { Instances.IsUnknown: true } => _redundancyFixes.AddSteps(component, Fixes.DeclareReplicaCount),
            _ => ChooseSingleInstanceFix(component),
        };
    }

    private Remedy ChooseSingleInstanceFix(Component component)
    {
        if (SingleFailureRule.IsExternallyHostedService(component))
        {
            return Fixes.GetFallbackFix(index.Target, component);
        }

        if (!IsConfirmedDependency(component))
        {
            return CreateUnconfirmedDependencyFix(component);
        }

        var isDisposableCache = component.Kind == ComponentKind.Cache && !_redundancyFixes.HoldsOnlyCopy(component);
        return isDisposableCache ? Fixes.TreatCacheErrorAsMiss : _redundancyFixes.CreateFix(component);
    }

    private bool IsConfirmedDependency(Component component) =>
        _hardDependencies.Value.IsConfirmedDependency(index.IndexOf(component.Id));

    private Remedy CreateUnconfirmedDependencyFix(Component component)
    {
        var fix = Phrases.Uncapitalize(_redundancyFixes.CreateFix(component).ToString());
        return Fixes.ConfirmDependency with { Caution = $"{Fixes.ConfirmDependency.Caution} If they require it, {fix}" };
    }

    /// <summary>
    /// Returns the reason why a fix is rarely worthwhile, or null.
    /// </summary>
    private string? FindMitigation(Component failed, FailureImpacts impacts)
    {
        if (
            failed is { Kind: ComponentKind.ThirdParty, IsIdentityProvider: true }
            && impacts.Modes is [OperationMode.Start]
            && !HasOtherClient(failed)
        )
        {
            return "running instances keep the signing keys of this identity provider";
        }

        var affected = impacts.All.Select(impact => index.Target.EntryPoints[impact.EntryPoint]).Distinct().ToList();
        if (
            failed is { Kind: ComponentKind.ThirdParty } or { Kind: ComponentKind.Workload, IsExternal: true }
            && IsMarginal(failed, impacts)
        )
        {
            return MarginalUse.Reason;
        }

        if (affected.Exists(IsCriticalOrHasSlo))
        {
            return null;
        }

        if (failed.Technology == ProductImages.TestMailServer)
        {
            return "a test mail server delivers no mail";
        }

        if (affected.TrueForAll(e => IsScheduledJobOutside(e, failed)) || _jobCalls.Value.IsCalledOnlyByJobs(failed))
        {
            return "only scheduled jobs require it, and their next run repeats the work";
        }

        if (IsRestartedAutomatically(failed) && affected.TrueForAll(entryPoint => IsQueueConsumerIn(entryPoint, failed)))
        {
            return $"it restarts automatically, and its messages wait in '{affected[0].WaitsIn}'";
        }

        if (IsRestartedAutomatically(failed) && failed.Projects.IsEmpty && affected.TrueForAll(IsOwnBackgroundWork))
        {
            return "it restarts automatically, nothing calls it, and its code is not in the scanned files";
        }

        if (IsRestartedAutomatically(failed) && HasOnlyUnresolvedWork(failed) && affected.TrueForAll(IsOwnBackgroundWork))
        {
            return "it restarts automatically, nothing calls it, and its work may wait in a queue";
        }

        return null;

        bool IsOwnBackgroundWork(EntryPoint entryPoint) =>
            entryPoint.Kind == EntryPointKind.Consumer && RunsIn(entryPoint, failed);
    }

    /// <summary>Returns true if a route may call an identity provider with a client other than the one that loads its keys.</summary>
    private bool HasOtherClient(Component provider)
    {
        var clientIds = index
            .Target.Dependencies.Where(d => d.Strength != DependencyStrength.Soft && d.Targets.Contains(provider.Id))
            .ToLookup(d => d.Phase == UsagePhases.Startup, d => d.CodeDependencyIds.FirstOrDefault()?.Split('@')[0]);
        return provider.Technology == ProductImages.TokenIssuer
            && clientIds[false].Except(clientIds[true]).OfType<string>().Any();
    }

    private bool HasOnlyUnresolvedWork(Component component)
    {
        var entries = state.GetProjects(component).SelectMany(project => project.Entries).ToList();
        return entries.TrueForAll(entry => entry.Needs.IsEmpty) && entries.Exists(entry => entry.GetUnresolvedWork().Any());
    }

    private bool IsMarginal(Component thirdParty, FailureImpacts impacts)
    {
        var down = impacts.DownEntryPoints;
        if (thirdParty.BackingStore is not null || down.Any(e => e.Tier == 0 || e.IsNamedByUser || HasSlo(e)))
        {
            return false;
        }

        var uses =
            from impact in index.Services.GetImpact(down.Select(e => e.ComponentId))
            let all = index.Services.FindByComponentId(impact.ServiceId)!.Routes.Length
            select (impact.IsWhole ? all : impact.Routes.Length + impact.Jobs.Length, all);
        return MarginalUse.IsMarginal(thirdParty.Technology, [.. uses]);
    }

    private static bool IsCriticalOrHasSlo(EntryPoint entryPoint) =>
        entryPoint.Tier <= SeverityPolicy.MaxCriticalTier || HasSlo(entryPoint);

    private static bool HasSlo(EntryPoint entryPoint) =>
        (entryPoint.GetSlo(OperationMode.Read) ?? entryPoint.GetSlo(OperationMode.Write)) is not null;

    private static bool IsRestartedAutomatically(Component component) =>
        component.Repair is SelfHealingPolicy.OnExit or SelfHealingPolicy.OnExitOrUnhealthy
        || component.Cloud is { IsVirtualMachine: false };

    /// <summary>Returns true if the entry point runs in the component and its input waits in a queue during an outage.</summary>
    private bool IsQueueConsumerIn(EntryPoint entryPoint, Component component) =>
        entryPoint.WaitsIn is not null && RunsIn(entryPoint, component);

    private bool IsScheduledJobOutside(EntryPoint entryPoint, Component component) =>
        entryPoint.Kind == EntryPointKind.ScheduledJob && !RunsIn(entryPoint, component);

    private bool RunsIn(EntryPoint entryPoint, Component component) =>
        (evidence.FindComponent(entryPoint.ComponentId)!.PartOf ?? entryPoint.ComponentId) == component.Id;
}
