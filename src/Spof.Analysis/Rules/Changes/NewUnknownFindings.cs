using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>SPOF7071: a change makes a fact unknown on which the result depends.</summary>
/// <param name="diff">The result and its baseline.</param>
/// <param name="outages">The outages that were already reported.</param>
internal sealed class NewUnknownFindings(SystemDiff diff, OutageFindings outages)
{
    public List<ChangeFinding> FindAll(IEnumerable<FindingChange> changes, bool hasOutage)
    {
        List<ChangeFinding> found =
        [
            .. FindUnknownRedundancy(),
            .. diff.Components.SelectMany(FindMissingObjects),
            .. diff.Components.Select(FindUnmatchedProject).OfType<ChangeFinding>(),
            .. FindUnknownProbes(),
            .. FindNewUnresolvedAddresses(),
            .. FindRemovalsWithUnresolvedCallers(),
            .. FindPartlyStoppedComponents(),
            .. FindNewPossibleThirdParties(),
            .. changes.Select(FindNewlyUncertainFailure).OfType<ChangeFinding>(),
        ];

        // These are reported only if nothing else was found, because another finding probably explains them.
        return found.Count > 0 || hasOutage ? found : [.. FindStoresWithoutCallers(), .. FindRemovedAddresses()];
    }

    /// <summary>
    /// Drops one item of <paramref name="added"/> for each removed item with the same key, treating the pair as a rename. The
    /// paired items are also taken out of <paramref name="removed"/>.
    /// </summary>
    private static List<T> RemoveRenamed<T, TEarlier, TKey>(
        IEnumerable<T> added,
        List<TEarlier> removed,
        Func<T, TEarlier> getFacts,
        Func<TEarlier, TKey> getKey
    )
        where TKey : notnull
    {
        var available = removed.GroupBy(getKey).ToDictionary(group => group.Key, group => new Queue<TEarlier>(group));
        List<T> unpaired =
        [
            .. added.Where(item => available.GetValueOrDefault(getKey(getFacts(item)))?.TryDequeue(out _) != true),
        ];
        removed.Clear();
        removed.AddRange(available.Values.SelectMany(group => group));
        return unpaired;
    }

    private static string DescribeLinkFix(UnlinkedEndpoint endpoint) =>
        $"Set the address, or add a link in spof.yml. The entry is links: [{{ from: '{endpoint.From}', to: 'host:NAME' }}].";

    /// <summary>
    /// Reports a single point of failure that changed from certain to possible, which would otherwise count as an improvement.
    /// </summary>
    private static ChangeFinding? FindNewlyUncertainFailure(FindingChange change)
    {
        if (
            change
            is not {
                Kind: FindingChangeKind.Uncertain,
                Level: >= FindingLevel.Warning,
                Now: { Class: <= FailureClass.ThirdParty } finding
            }
        )
        {
            return null;
        }

        var reason = finding.Unknowns is [var unknown, ..] ? $": {unknown.Reason}" : "";
        var problem = $"'{finding.NodeName}' was a single point of failure, and whether it still is one is unknown{reason}.";
        ImmutableArray<Evidence> chain = finding.PrimaryEvidence is { } location
            ? [location, .. finding.Chain.Remove(location)]
            : [];
        return new(RuleIds.ChangeAddsUnknown, finding.NodeId, finding.NodeName, problem, finding.Fix, chain)
        {
            TargetId = finding.TargetId,
        };
    }

    private IEnumerable<ChangeFinding> FindUnknownRedundancy()
    {
        var componentsByIsNew = diff
            .Components.Where(c => c.Facts is { IsRedundancyKnown: false, Usage: not ComponentUsage.Optional })
            .ToLookup(c => diff.FindBaselineComponent(c) is null);
        List<BaselineComponent> removed =
        [
            .. diff.Baseline.Components.Where(c => !c.IsRedundancyKnown && !diff.FindCurrentComponents(c).Any()),
        ];
        var existing = componentsByIsNew[false]
            .Where(c => diff.FindBaselineComponent(c) is { IsRedundancyKnown: true } || IsNewlyRequired(c));
        var newComponents = RemoveRenamed(componentsByIsNew[true].Where(IsNewlyRequired), removed, c => c.Facts, c => c.Kind);
        foreach (var component in existing.Concat(newComponents))
        {
            var unknown = OutcomeRelevantValues.Enumerate([component.Component], []).OfType<UnknownFact>().First();
            var reason = component.Component.Instances is { Min: null, Reason: { } instanceCountReason }
                ? instanceCountReason
                : unknown.Reason;
            var problem = $"{Phrases.Capitalize(unknown.What)} is unknown: {reason}.";
            var fix =
                $"Set it in the manifest, or under 'nodes' in spof.yml. The entry starts with match: '{component.Facts.Id}'.";
            yield return ChangeFinding.Create(RuleIds.ChangeAddsUnknown, component, problem, fix, component.Component.Evidence);
        }

        bool IsNewlyRequired(ComponentState component) =>
            component.Facts.Usage == ComponentUsage.Required
            && diff.FindBaselineComponent(component)?.Usage != ComponentUsage.Required;
    }

    /// <summary>Reports a new or formerly optional third party that requests may require. Its own finding is only a note.</summary>
    private IEnumerable<ChangeFinding> FindNewPossibleThirdParties()
    {
        var added = diff.Components.Where(c =>
            c.Facts is { Kind: ComponentKind.ThirdParty, Usage: not ComponentUsage.Required }
            && diff.FindBaselineComponent(c) is null
        );
        List<BaselineComponent> removed = [.. diff.Baseline.Components.Where(c => !diff.FindCurrentComponents(c).Any())];
        return from component in RemoveRenamed(added, removed, c => c.Facts, c => c.Kind)
                .Concat(diff.Components.Where(WasOptional))
            from call in component
                .Target.GetIncomingDependencies(component.Facts.Id)
                .Where(d => MayBeRequired(d, component))
                .Take(1)
            let reason = call.Unknowns is [var unknown, ..] ? $": {unknown.Reason}" : ""
            let problem = $"'{component.Target.Services.GetName(call.From)}' may now require '{component.Facts.Name}'{reason}."
            select ChangeFinding.Create(
                RuleIds.ChangeAddsUnknown,
                component,
                problem,
                "Add a fallback, or state the strength under 'links' in spof.yml.",
                call.Evidence
            );
    }

    private bool WasOptional(ComponentState server) =>
        server.Facts.Usage == ComponentUsage.Unknown
        && diff.FindBaselineComponent(server) is { Kind: ComponentKind.ThirdParty, Usage: ComponentUsage.Optional };

    private static bool MayBeRequired(Dependency call, ComponentState server) =>
        server.Facts.Usage == ComponentUsage.Unknown
            ? call is { Strength: not DependencyStrength.Soft, Callers: not ClientCallers.None }
            : call is { Callers: ClientCallers.Unresolved, IsStrengthConfigured: false }
                && server.Target.GetUsage(call.From) != ComponentUsage.Optional;

    /// <summary>
    /// Reports required objects, such as Secrets, that are no longer declared. References to undeclared objects are common, so
    /// one is reported only if the number of declared objects has dropped.
    /// </summary>
    private IEnumerable<ChangeFinding> FindMissingObjects(ComponentState current)
    {
        if (
            current.Facts.Usage == ComponentUsage.Optional
            || diff.FindBaselineComponent(current) is not { } baselineComponent
            || baselineComponent.DeclaredObjects <= current.Facts.DeclaredObjects
        )
        {
            yield break;
        }

        var newlyMissing = (current.Component.RequiredObjects ?? []).Where(o =>
            !o.IsDeclared && !baselineComponent.MissingObjects.Contains(o.Name)
        );
        foreach (var required in newlyMissing)
        {
            const string Fix = "Declare it, or accept the change if it is created elsewhere.";
            var problem =
                $"'{current.Facts.Name}' cannot start without {required.Name}, which the scanned files no longer declare.";
            Evidence[] chain = [ChangeFinding.CreateEvidence(required.At, required.Name)];
            yield return ChangeFinding.Create(RuleIds.ChangeAddsUnknown, current, problem, Fix, chain) with
            {
                FingerprintDiscriminator = required.Name,
            };
        }
    }

    /// <summary>Reports a probe that now has an unknown path or check, unless the change is known to break it.</summary>
    private IEnumerable<ChangeFinding> FindUnknownProbes() =>
        from target in diff.Baseline.Source?.System.AnalyzedTargets ?? []
        from earlier in target.Components
        where earlier.ProbeUnknowns is not null
        join current in diff.Components on (target.Id, earlier.Id) equals (current.Facts.TargetId, current.Facts.Id)
        where IsStopped(earlier) || !IsStopped(current.Component)
        let known = earlier.ProbeUnknowns!.Value.Select(unknown => (unknown.What, unknown.Reason))
        from added in (current.Component.ProbeUnknowns ?? []).ExceptBy(known, unknown => (unknown.What, unknown.Reason)).Take(1)
        select ChangeFinding.Create(
            RuleIds.ChangeAddsUnknown,
            current,
            $"The {added.What} of '{current.Facts.Name}' may now fail on all instances: {added.Reason}.",
            "Check what the probe calls, or restore the packages and scan again.",
            [ChangeFinding.CreateEvidence(added.At!)]
        ) with
        {
            FingerprintDiscriminator = added.What,
        };

    private static bool IsStopped(Component component) => component.Defects?.Any(defect => defect.StopsAllInstances()) == true;

    private ChangeFinding? FindUnmatchedProject(ComponentState current)
    {
        if (
            current is not { Component.CanFail: true, Facts: { Projects.IsEmpty: true, Usage: not ComponentUsage.Optional } }
            || diff.FindBaselineComponent(current) is not { IsDeployed: true, Projects: [var id, ..] }
            || diff.System.Projects.FirstOrDefault(p => p.Id == id) is not { } project
        )
        {
            return null;
        }

        var problem =
            $"'{current.Facts.Name}' no longer matches the project {project.AssemblyName}, so its dependencies are unknown.";
        return ChangeFinding.Create(
            RuleIds.ChangeAddsUnknown,
            current,
            problem,
            "Check its image and its Dockerfile.",
            current.Component.Evidence
        ) with
        {
            FingerprintDiscriminator = id,
        };
    }

    private IEnumerable<ChangeFinding> FindNewUnresolvedAddresses()
    {
        var current = diff.Targets.SelectMany(t => t.UnresolvedAddresses).Select(a => a.Facts);
        List<BaselineAddress> removed = [.. diff.Baseline.Unresolved.Where(a => a.IsRequired).Except(current)];
        var added = diff.NewUnresolvedAddresses.Where(a => a.Facts.IsRequired && !outages.IsReported(a));
        added = RemoveRenamed(added, removed, a => a.Facts, a => (a.Text, a.Technology));
        added = RemoveRenamed(added, removed, a => a.Facts, a => (a.Caller, a.Technology));
        foreach (var address in added.Where(IsLikelyCalled))
        {
            var (caller, endpoint) = (address.Target.Services.GetOwnerId(address.Endpoint.From), address.Endpoint);
            var problem =
                $"'{address.Facts.Caller}' may require '{endpoint.Describe()}', whose address is unresolved: {endpoint.Reason}.";

            yield return new(
                RuleIds.ChangeAddsUnknown,
                caller,
                address.Facts.Caller,
                problem,
                DescribeLinkFix(endpoint),
                [.. address.Evidence]
            )
            {
                TargetId = address.Target.Target.Id,
                FingerprintDiscriminator = $"{endpoint.Text}/{endpoint.Technology}",
            };
        }
    }

    /// <summary>
    /// Reports removals that look safe only because their callers are unresolved: an unresolved address uses a removed host
    /// name, or may refer to a store that was removed without a replacement.
    /// </summary>
    private IEnumerable<ChangeFinding> FindRemovalsWithUnresolvedCallers()
    {
        UnresolvedAddressState[] addresses =
        [
            .. diff.Targets.SelectMany(t => t.UnresolvedAddresses).Where(a => a.Facts.IsRequired && !outages.IsReported(a)),
        ];
        var byName = addresses.ToLookup(a => a.FirstHostLabel, StringComparer.OrdinalIgnoreCase);
        var byKind = addresses.ToLookup(a => a.Endpoint.Kind);
        var addedKinds = diff.Components.Where(IsAdded).Select(c => (diff.GetMatchScope(c.Facts), c.Facts.Kind)).ToHashSet();
        var previouslyNeeded = diff.Baseline.Components.Where(c => c is { IsDeployed: true, Usage: not ComponentUsage.Optional });
        foreach (var baselineComponent in previouslyNeeded)
        {
            var current = diff.FindCurrentComponents(baselineComponent).FirstOrDefault()?.Facts;
            var lostNames = GetHostNames(baselineComponent)
                .Except(current is null ? [] : GetHostNames(current), StringComparer.OrdinalIgnoreCase);
            var isLostStore =
                current is null
                && baselineComponent.Kind.IsStore()
                && baselineComponent.Usage == ComponentUsage.Unknown
                && !addedKinds.Contains((diff.GetMatchScope(baselineComponent), baselineComponent.Kind));
            var caller = lostNames.SelectMany(name => byName[name]).FirstOrDefault()
                ?? (isLostStore ? byKind[baselineComponent.Kind].Concat(byKind[null]).FirstOrDefault() : null);
            if (caller is not null)
            {
                var change = current is null ? "was removed" : $"no longer has the host name '{caller.FirstHostLabel}'";
                var problem =
                    $"'{baselineComponent.Name}' {change}, and '{caller.Facts.Caller}' may reach it through the unresolved '{caller.Endpoint.Describe()}'.";
                yield return new(
                    RuleIds.ChangeAddsUnknown,
                    baselineComponent.Id,
                    baselineComponent.Name,
                    problem,
                    DescribeLinkFix(caller.Endpoint),
                    [.. caller.Evidence]
                )
                {
                    TargetId = caller.Target.Target.Id,
                };
            }
        }

        // A Kubernetes workload is reached by the names of its Services, and other components by their own names.
        static IEnumerable<string> GetHostNames(BaselineComponent component) =>
            component.GetIds().Any(id => new NodeId(id).IsKubernetesObject)
                ? component
                    .Aliases.Where(id => id.Contains("/Service/", StringComparison.Ordinal))
                    .Select(id => new NodeId(id).Name)
                : [component.Name];
    }

    /// <summary>Returns true for a component that is new or that replaces a store with another name.</summary>
    private bool IsAdded(ComponentState component) =>
        diff.FindBaselineComponent(component) is not { } earlier || !diff.FindCurrentComponents(earlier).Any();

    private IEnumerable<ChangeFinding> FindPartlyStoppedComponents() =>
        from component in diff.Components
        where
            component.Facts is { IsPartlyStopped: true, Usage: not ComponentUsage.Optional }
            && diff.FindBaselineComponent(component) is { IsPartlyStopped: false }
        let unknown = component.Component.Unknowns.First(u => u.What == UnknownFact.RunningSubject)
        let problem = $"It is unknown whether '{component.Facts.Name}' runs: {unknown.Reason}."
        select ChangeFinding.Create(
            RuleIds.ChangeAddsUnknown,
            component,
            problem,
            "Keep one definition, or add the others to 'inputs.manifests.exclude' in spof.yml.",
            [ChangeFinding.CreateEvidence(unknown.At!)]
        );

    /// <summary>Reports a server that is now only assumed, which usually means that its address was removed by mistake.</summary>
    private IEnumerable<ChangeFinding> FindRemovedAddresses() =>
        from component in diff.Components
        where
            diff.FindBaselineComponent(component) is { } earlier
            && component.Facts.AssumedDependencies > earlier.AssumedDependencies
            && component.Facts.Dependencies <= earlier.Dependencies
        let problem = $"'{component.Facts.Name}' requires a server whose address is no longer in the scanned files."
        select ChangeFinding.Create(
            RuleIds.ChangeAddsUnknown,
            component,
            problem,
            "Restore the address, or accept the change if it is set elsewhere.",
            component.Component.Evidence
        );

    /// <summary>
    /// Reports required stores that no longer have callers, which often means that an address was removed by mistake. Nothing is
    /// reported if a workload was removed too, or if a store of the same kind was added.
    /// </summary>
    private IEnumerable<ChangeFinding> FindStoresWithoutCallers()
    {
        if (diff.Baseline.Components.Any(c => c.Kind == ComponentKind.Workload && !diff.FindCurrentComponents(c).Any()))
        {
            return [];
        }

        const string Fix = "Restore the address, or remove the store if it is no longer used.";
        var addedKinds = diff.Components.Where(IsAdded).Select(c => c.Facts.Kind).ToHashSet();
        return from target in diff.Targets
            from store in target.Target.Unreached.Select(target.FindComponent).OfType<ComponentState>()
            where WasRequiredStore(store) && !addedKinds.Contains(store.Facts.Kind)
            let problem = $"'{store.Facts.Name}' was required, and now no caller is found."
            select ChangeFinding.Create(RuleIds.ChangeAddsUnknown, store, problem, Fix, store.Component.Evidence);

        bool WasRequiredStore(ComponentState component) =>
            component.Facts.Kind.IsStore() && diff.FindBaselineComponent(component)?.Usage == ComponentUsage.Required;
    }

    /// <summary>
    /// Returns true if the address is probably called. A variable that no known client reads counts only if it replaces a known
    /// dependency.
    /// </summary>
    private bool IsLikelyCalled(UnresolvedAddressState address)
    {
        if (address.Target.FindComponent(address.Endpoint.From) is not { } caller)
        {
            return true;
        }

        var baselineCaller = diff.FindBaselineComponent(caller);
        if (baselineCaller is { IsDeployed: true } && !caller.Facts.IsDeployed)
        {
            // The caller has lost its whole configuration, which is reported as an outage.
            return false;
        }

        return address.Facts.Technology is not null || caller.Facts.Dependencies < baselineCaller?.Dependencies;
    }
}
