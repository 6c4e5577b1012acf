using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>SPOF7070: a change removes, stops or disconnects something that is still required.</summary>
internal sealed class OutageFindings
{
    private const string RestoreOrDisconnectFix =
        "Restore it, or remove what refers to it. If it now runs elsewhere, accept this finding.";

    private readonly SystemDiff _diff;
    private readonly ILookup<string, UnresolvedAddressState> _addressesByName;
    private readonly ILookup<string, UnknownFact> _unknownsById;
    private readonly ILookup<string, Gap> _stoppedWorkloadGaps;
    private readonly HashSet<UnresolvedAddressState> _reportedAddresses = new(ReferenceEqualityComparer.Instance);

    public OutageFindings(SystemDiff diff)
    {
        _diff = diff;
        _addressesByName = diff.NewUnresolvedAddresses.ToLookup(a => a.FirstHostLabel, StringComparer.OrdinalIgnoreCase);
        _unknownsById = diff
            .Targets.SelectMany(t => t.Target.Unknowns)
            .ExceptBy(diff.Baseline.Targets.SelectMany(t => t.Unknowns), u => u.What)
            .ToLookup(u => u.What, StringComparer.Ordinal);
        _stoppedWorkloadGaps = diff
            .System.Gaps.Where(g => g.Stopped is not null)
            .ToLookup(g => g.Stopped!.Id, StringComparer.Ordinal);
    }

    /// <summary>Returns true if a finding of <see cref="FindAll"/> reports the address.</summary>
    public bool IsReported(UnresolvedAddressState address) => _reportedAddresses.Contains(address);

    /// <summary>
    /// Returns a finding for each analyzed deployment that is gone or no longer analyzed, unless a new one replaces it.
    /// </summary>
    public IEnumerable<ChangeFinding> FindLostDeployments()
    {
        string[] analyzed = [.. _diff.System.AnalyzedTargets.Where(t => t.Kind.HasManifests).Select(t => t.Id)];
        if (analyzed.Except(_diff.Baseline.Targets.Select(t => t.Id)).Any())
        {
            yield break;
        }

        // Cloud resources that are now part of another target are not lost, although their former target is gone.
        var mergedTargetIds = _diff
            .Baseline.Components.Where(c => new NodeId(c.Id).IsCloudResource && _diff.FindCurrentComponents(c).Any())
            .Select(c => c.TargetId);
        var previouslyAnalyzedIds = _diff.Baseline.Targets.Where(t => t.IsAnalyzed).Select(t => t.Id);
        var lostTargetIds = previouslyAnalyzedIds.Except(analyzed).Except(mergedTargetIds);
        foreach (var id in lostTargetIds)
        {
            if (_diff.System.Targets.Any(t => t.Id == id) || _diff.System.Variants.Any(v => v.Id == id))
            {
                var fix = $"Select it with '--target {id}', or accept the change.";
                yield return new(RuleIds.ChangeAddsUnknown, id, id, $"The deployment '{id}' is no longer analyzed.", fix, []);
            }
            else
            {
                var problem = $"The deployment '{id}' was removed, so none of its services run.";
                var outage = new ChangeFinding(
                    RuleIds.ChangeCausesOutage,
                    id,
                    id,
                    problem,
                    "Restore its manifests.",
                    EvidenceChain: []
                );
                yield return DowngradeUncertainOutages([outage])[0];
            }
        }
    }

    /// <summary>Returns the findings about single components and addresses.</summary>
    public List<ChangeFinding> FindAll() =>
        DowngradeUncertainOutages([
            .. _diff.Baseline.Components.Where(c => c.IsDeployed).Select(FindComponentOutage).OfType<ChangeFinding>(),
            .. _diff.Components.SelectMany(FindMissingKeys),
            .. FindLostEntryPoints(),
            .. _diff
                .NewUnresolvedAddresses.Where(a => a.Facts.IsRequired && !IsReported(a))
                .Select(FindMisspelledAddress)
                .OfType<ChangeFinding>(),
        ]);

    private static string DescribeCallers(IEnumerable<string> names)
    {
        string[] quoted = [.. names.Distinct().Select(name => $"'{name}'")];
        return quoted switch
        {
            [var only] => $"{only} still depends on it",
            [var first, var second] => $"{first} and {second} still depend on it",
            _ => $"{Phrases.FormatList(quoted, maxShown: 2)} still depend on it",
        };
    }

    private ChangeFinding? FindComponentOutage(BaselineComponent baselineComponent)
    {
        ComponentState[] matches = [.. _diff.FindCurrentComponents(baselineComponent)];
        var hosts = baselineComponent
            .GetIds()
            .Select(id => new NodeId(id).Name)
            .Append(baselineComponent.Name)
            .Distinct(StringComparer.OrdinalIgnoreCase);

        // Ignore variables that no client reads, because they are not calls.
        var addresses = hosts
            .SelectMany(host => _addressesByName[host])
            .Where(a => a.Facts is { IsRequired: true } or { Technology: not null })
            .Where(_reportedAddresses.Add)
            .ToArray();
        var services = baselineComponent.GetIds().SelectMany(id => _unknownsById[id]);
        var brokenService = baselineComponent.Usage == ComponentUsage.Optional ? null : services.FirstOrDefault();
        var running = Array.Find(matches, c => c.Facts is { IsDeployed: true } && c.Component.Instances.Max != 0);
        var finding = running is not null
            ? FindDisconnection(baselineComponent, running, addresses, brokenService)
            : FindMissingComponent(baselineComponent, matches.FirstOrDefault(), addresses, brokenService);
        if (finding is null)
        {
            return null;
        }

        var isSoft = baselineComponent.Usage == ComponentUsage.Optional && !Array.Exists(addresses, a => a.Facts.IsRequired);
        return finding with
        {
            IsMinor = isSoft,
            EvidenceChain = [.. finding.EvidenceChain, .. addresses.Take(2).SelectMany(a => a.Evidence)],
        };
    }

    /// <summary>Returns a finding if a component still runs but its callers can no longer reach it.</summary>
    private ChangeFinding? FindDisconnection(
        BaselineComponent baselineComponent,
        ComponentState current,
        UnresolvedAddressState[] addresses,
        UnknownFact? brokenService
    )
    {
        var name = current.Facts.Name;
        if (brokenService is not null)
        {
            var problem = $"Requests no longer reach '{name}': {brokenService.Reason}.";
            Evidence[] chain = brokenService.At is { } location ? [ChangeFinding.CreateEvidence(location)] : [];
            return ChangeFinding.Create(
                RuleIds.ChangeCausesOutage,
                current,
                problem,
                "Fix the Service or the address.",
                [.. chain, .. current.Component.Evidence]
            );
        }

        if (addresses is [var address, ..])
        {
            var problem =
                $"'{address.Facts.Caller}' can no longer reach '{name}' as '{address.Facts.Text}': {address.Endpoint.Reason}.";
            return ChangeFinding.Create(RuleIds.ChangeCausesOutage, current, problem, "Fix the address.", []);
        }

        var isWorker = current.Target.Services.FindByComponentId(current.Facts.Id)?.Role == ServiceRole.Worker;
        if (
            baselineComponent is { IsPublic: true, Kind: ComponentKind.Workload }
            && !isWorker
            && !current.Target.IsReachedFromOutside(current.Facts.Id)
        )
        {
            const string Fix =
                "Restore its route. If a route outside the scanned files leads to it, add it to entryPoints in spof.yml.";
            var problem = $"'{name}' was public, and no route leads to it now.";
            return ChangeFinding.Create(RuleIds.ChangeCausesOutage, current, problem, Fix, current.Component.Evidence);
        }

        return null;
    }

    /// <summary>
    /// Returns a finding if a component no longer runs but is still needed. <paramref name="remnant"/> is what remains of it: its
    /// project, or its declaration with 0 replicas.
    /// </summary>
    private ChangeFinding? FindMissingComponent(
        BaselineComponent baselineComponent,
        ComponentState? remnant,
        UnresolvedAddressState[] addresses,
        UnknownFact? brokenService
    )
    {
        if (baselineComponent.Instances == 0 && remnant is { Component.Instances.Max: 0 })
        {
            return null;
        }

        var calls = remnant?.Target.GetIncomingDependencies(remnant.Facts.Id).ToArray() ?? [];
        string[] callers =
        [
            .. addresses.Select(a => a.Facts.Caller),
            .. calls.Select(d => remnant!.Target.Services.GetName(d.From)),
        ];
        if (FindStopReason(baselineComponent, remnant) is var (state, location))
        {
            var effect = callers.Length > 0 ? $"but {DescribeCallers(callers)}" : "so it is down";
            var isNeeded = callers.Length > 0 || baselineComponent.Usage != ComponentUsage.Optional;
            return isNeeded
                ? CreateOutageFinding($"'{baselineComponent.Name}' {state}, {effect}.", location) with
                {
                    IsExplicit = true,
                }
                : null;
        }

        if (callers.Length > 0)
        {
            return CreateOutageFinding(
                $"'{baselineComponent.Name}' was removed, but {DescribeCallers(callers)}.",
                addresses.Length > 0 ? null : calls[0].Evidence.LastOrDefault()?.At
            );
        }

        if (brokenService is not null)
        {
            return CreateOutageFinding($"'{baselineComponent.Name}' was removed, but its Service remains.", brokenService.At);
        }

        if (
            baselineComponent.IsEntryPoint
            && _diff.System.Projects.FirstOrDefault(p => baselineComponent.Projects.Contains(p.Id)) is { } project
        )
        {
            var problem = $"'{baselineComponent.Name}' was removed, so the project {project.AssemblyName} no longer runs.";
            return CreateOutageFinding(problem, new SourcePosition(project.Path, 1));
        }

        if (
            baselineComponent is { IsPublic: true, Kind: ComponentKind.Gateway or ComponentKind.LoadBalancer }
            && FindRouteWithoutProxy() is { } route
        )
        {
            return CreateOutageFinding(
                $"'{baselineComponent.Name}' was removed, but the route '{route.Name}' still needs a proxy.",
                route.Evidence.FirstOrDefault()?.At
            );
        }

        if (
            baselineComponent is { IsEntryPoint: true, Kind: ComponentKind.Workload }
            && !_diff.Components.Any(c => c.Facts is { IsEntryPoint: true, Kind: ComponentKind.Workload })
        )
        {
            return CreateOutageFinding($"'{baselineComponent.Name}' was removed, and no other service is left.", null);
        }

        // Nothing refers to it, so this is a clean removal unless it has moved into an input that is not read.
        return _diff.NewUnreadInput is not null && baselineComponent.Usage != ComponentUsage.Optional
            ? CreateOutageFinding($"'{baselineComponent.Name}' is no longer found.", null)
            : null;

        ChangeFinding CreateOutageFinding(string problem, SourcePosition? location) =>
            new(
                RuleIds.ChangeCausesOutage,
                baselineComponent.Id,
                baselineComponent.Name,
                problem,
                RestoreOrDisconnectFix,
                location is null ? [] : [ChangeFinding.CreateEvidence(location, baselineComponent.Name)]
            )
            {
                TargetId = _diff.Targets.FirstOrDefault(t => t.Target.Id == baselineComponent.TargetId)?.Target.Id,
            };
    }

    private (string State, SourcePosition? At)? FindStopReason(BaselineComponent baselineComponent, ComponentState? remnant)
    {
        if (baselineComponent.GetIds().SelectMany(id => _stoppedWorkloadGaps[id]).FirstOrDefault() is { } gap)
        {
            return (gap.Stopped!.State, gap.At);
        }

        return remnant is { Component.Instances.Max: 0 }
            ? (StoppedWorkload.NoReplicas, remnant.Component.Evidence.FirstOrDefault()?.At)
            : null;
    }

    /// <summary>Returns an Ingress or Gateway API route of the baseline if no public proxy is left that could serve it.</summary>
    private EntryPoint? FindRouteWithoutProxy()
    {
        var hasPublicProxy = _diff.Components.Any(c =>
            c.Facts is { IsPublic: true, Kind: ComponentKind.Gateway or ComponentKind.LoadBalancer }
        );
        if (hasPublicProxy)
        {
            return null;
        }

        return _diff
            .Targets.SelectMany(t => t.Target.EntryPoints)
            .Where(e => e.Kind is EntryPointKind.Ingress or EntryPointKind.GatewayRoute)
            .IntersectBy(_diff.Baseline.EntryPoints.Select(e => e.Id), e => e.Id)
            .FirstOrDefault();
    }

    /// <summary>Returns a finding for each entry point that <c>spof.yml</c> still lists but that no longer exists.</summary>
    private IEnumerable<ChangeFinding> FindLostEntryPoints()
    {
        var baselineNames = _diff.Baseline.EntryPoints.Select(e => e.Name).ToHashSet(StringComparer.Ordinal);
        return from remark in _diff.System.Remarks
            where remark.EntryPoint is not null && baselineNames.Contains(remark.EntryPoint)
            select new ChangeFinding(
                RuleIds.ChangeCausesOutage,
                remark.EntryPoint!,
                remark.EntryPoint!,
                $"The entry point '{remark.EntryPoint}' no longer exists.",
                "Restore its route, or update entryPoints in spof.yml.",
                [new Evidence(EvidenceLayer.Config, remark.At, remark.Text)]
            );
    }

    private IEnumerable<ChangeFinding> FindMissingKeys(ComponentState current)
    {
        var alreadyMissing = _diff.FindBaselineComponent(current)?.MissingObjects ?? [];
        return from required in current.Component.RequiredObjects ?? []
            where required.MissingKey is not null && current.Facts.Usage != ComponentUsage.Optional
            let missing = required.DescribeMissing()!
            where !alreadyMissing.Contains(missing)
            let problem = $"'{current.Facts.Name}' cannot start: {required.Name} has no key '{required.MissingKey}'."
            select ChangeFinding.Create(
                RuleIds.ChangeCausesOutage,
                current,
                problem,
                "Add the key, or fix the reference.",
                [ChangeFinding.CreateEvidence(required.At, required.Name)]
            ) with
            {
                FingerprintDiscriminator = missing,
                IsExplicit = true,
            };
    }

    /// <summary>
    /// Returns a finding if a host name does not exist and resembles the name of a component that lost its callers or public
    /// route.
    /// </summary>
    private ChangeFinding? FindMisspelledAddress(UnresolvedAddressState address)
    {
        var similar = address.Endpoint.Candidates.Select(address.Target.FindComponent).OfType<ComponentState>();
        if (similar.FirstOrDefault(IsDisconnected) is not { } intended)
        {
            return null;
        }

        _reportedAddresses.Add(address);
        var problem =
            $"'{address.Facts.Caller}' calls '{address.Facts.Text}', which does not exist, and no longer reaches '{intended.Facts.Name}'.";
        return ChangeFinding.Create(RuleIds.ChangeCausesOutage, intended, problem, "Fix the address.", address.Evidence);

        bool IsDisconnected(ComponentState current) =>
            _diff.FindBaselineComponent(current) is { } earlier
            && (current.Facts.Usage < earlier.Usage || (earlier.IsPublic && !current.Facts.IsPublic));
    }

    /// <summary>
    /// Replaces inferred outages with one "unknown" finding when the change adds an unread input, because the components that
    /// seem to be missing may be declared there.
    /// </summary>
    private List<ChangeFinding> DowngradeUncertainOutages(List<ChangeFinding> findings)
    {
        if (_diff.NewUnreadInput is not { } gap || findings.FindAll(f => !f.IsExplicit) is not [var first, ..] uncertain)
        {
            return findings;
        }

        var names = Phrases.FormatList(uncertain.Select(f => $"'{f.NodeName}'").Distinct(), maxShown: 2);
        var unknown = first with
        {
            RuleId = RuleIds.ChangeAddsUnknown,
            Problem = $"The state of {names} is now unknown, because {gap.At.Path} is not read completely.",
            Fix = $"Make that input readable, or accept the change. The reason is: {gap.Reason.TrimEnd('.')}.",
            EvidenceChain = [ChangeFinding.CreateEvidence(gap.At), .. first.EvidenceChain],
        };
        return [.. findings.Where(f => f.IsExplicit), unknown];
    }
}
