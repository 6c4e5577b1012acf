namespace Spof.Linking;

/// <summary>Applies the user's settings from <c>spof.yml</c>, which override the values read from the repository.</summary>
internal sealed class SettingsOverlay(SpofSettings settings)
{
    private readonly SettingMatcher _matches = new();
    private readonly List<SettingRemark> _contradictions = [];

    public void ApplyAddresses(TargetGraph graph)
    {
        foreach (var address in settings.Addresses)
        {
            new StatedAddresses(graph, _matches).Apply(address);
        }
    }

    /// <summary>Makes an external server of each unresolved address that <c>nodes</c> or <c>links</c> names like a component.</summary>
    public void ApplyNamedAddresses(TargetGraph graph)
    {
        var names = settings
            .Nodes.Select(node => (Text: node.NodePattern, node.At))
            .Concat(settings.Links.Select(link => (Text: link.To, link.At)));
        foreach (var (text, at) in names)
        {
            if (StatedAddresses.FindName(graph, text) is { } name && ResolveComponentIds(graph, at, text).IsEmpty)
            {
                new StatedAddresses(graph, _matches).Apply(new(name, ServerSetting.External, at), serverName: text);
            }
        }
    }

    public void ApplyNodes(TargetGraph graph, TargetRole role)
    {
        AddLinkedExternalHosts(graph);
        var fallbacks = new Dictionary<string, NodeSetting>(StringComparer.Ordinal);
        foreach (var node in settings.Nodes)
        {
            var ids = ResolveComponentIds(graph, node.At, node.NodePattern);
            if (node.IsIgnored)
            {
                _matches.RecordIgnored(node.At, ids.Select(graph.FindComponent).OfType<Component>());
                _matches.MarkEffective(node.At);
                MarkAsCorrected(graph, graph.Dependencies.Where(d => d.Targets.All(ids.Contains)));
                graph.RemoveComponents(ids.ToHashSet(StringComparer.Ordinal));
                continue;
            }

            foreach (var id in ids)
            {
                var component = graph.FindComponent(id)!;
                if (role == TargetRole.Analyzed && FindContradiction(component, node) is { } contradiction)
                {
                    _contradictions.Add(
                        new(node.At, $"'nodes' overrides {component.Evidence[0].At}: {contradiction}", IsError: false)
                    );
                }

                var setsFallback = node.Fallback is not null && graph.Dependencies.Any(d => d.Targets.Contains(id));
                if (setsFallback || !RepeatsFiles(component, node))
                {
                    _matches.MarkEffective(node.At);
                }

                graph.ReplaceComponent(ApplyNodeSetting(graph, component, node));
                if (node.Fallback is not null)
                {
                    fallbacks[id] = node;
                }
            }
        }

        ApplyFallbacks(graph, fallbacks);
    }

    public void ApplyLinks(TargetGraph graph)
    {
        // Add the hosts again, so that a linked host remains even if a 'nodes' pattern ignored it.
        AddLinkedExternalHosts(graph);

        // A route that the user states to require a server keeps it, whatever a broader entry states.
        foreach (var link in settings.Links.OrderBy(link => link is { Strength: DependencyStrength.Hard, Routes.IsEmpty: false }))
        {
            var evidence = CreateLinkEvidence(link);
            var from = ResolveComponentIds(graph, link.At, link.From).ToHashSet(StringComparer.Ordinal);
            var to = ResolveComponentIds(graph, link.At, link.To).ToHashSet(StringComparer.Ordinal);
            if (from.Count > 0 && to.Count > 0)
            {
                _matches.MarkApplied(link);
            }

            if (!link.Routes.IsEmpty)
            {
                ApplyRoutes(graph, link, from, to);
                continue;
            }

            var callerIds = graph
                .Components.Where(c => from.Contains(c.Id) || from.Contains(c.ServedBy ?? ""))
                .Select(c => c.Id)
                .ToHashSet();
            var existing = callerIds.SelectMany(graph.GetDependencies).Where(d => d.Targets.Any(to.Contains)).ToList();
            MarkAsCorrected(graph, existing);
            var addsDependency = existing.Count == 0 && link.Strength is not null;
            if (addsDependency || !existing.TrueForAll(d => RepeatsCode(graph, d, link)))
            {
                _matches.MarkEffective(link.At);
            }

            if (link.Strength is not { } strength)
            {
                graph.ReplaceDependencies(d => callerIds.Contains(d.From) && d.Targets.Any(to.Contains) ? null : d);
                continue;
            }

            var confirmedStores = FindPossibleStores(graph, from, to);
            var existingLinks = new HashSet<(string From, string To)>();
            graph.ReplaceDependencies(d =>
            {
                var linkedTargets = callerIds.Contains(d.From) ? d.Targets.Where(to.Contains).ToArray() : [];
                existingLinks.UnionWith(linkedTargets.Select(t => (d.From, t)));
                existingLinks.UnionWith(linkedTargets.Select(t => (graph.FindComponent(d.From)!.ServedBy ?? d.From, t)));
                return linkedTargets.Length > 0
                    ? d with
                    {
                        Strength = strength,
                        IsStrengthConfigured = true,
                        Evidence = d.Evidence.Add(evidence),
                        Unknowns = [],
                    }
                    : d;
            });
            var requestedLinks = from.SelectMany(_ => to, (f, t) => (From: f, To: t));
            var missingLinks = requestedLinks.Where(pair => !existingLinks.Contains(pair));
            foreach (var missing in missingLinks)
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = missing.From,
                        Targets = [missing.To],
                        Strength = strength,
                        Evidence = [evidence],
                    }
                );
                graph.ResolveUnlinkedEndpoints(missing.From, graph.FindComponent(missing.To)!);
            }

            foreach (var (caller, store) in confirmedStores)
            {
                graph.ResolveUnlinkedEndpoints(caller, store);
            }
        }
    }

    /// <summary>Applies the user's entry point settings, and splits the programs into route groups.</summary>
    public ImmutableArray<EntryPoint> ApplyEntryPoints(TargetGraph graph, ImmutableArray<EntryPoint> found)
    {
        var routes = new List<(string EntryPoint, EntryPointSetting Setting)>();
        var entryPoints = ConfiguredEntryPoints.Apply(graph, found, settings, _matches, routes);
        return new RouteGroupSplitter(
            graph,
            routes.ToLookup(r => r.EntryPoint, r => r.Setting, StringComparer.Ordinal)
        ).SplitIntoGroups(entryPoints);
    }

    /// <summary>
    /// Returns a remark for each setting that matches nothing or that the files contradict. Call this after all targets are
    /// linked.
    /// </summary>
    public IEnumerable<SettingRemark> GetRemarks(IEnumerable<DeploymentTarget> targets) =>
        _matches.GetUnmatchedSettingRemarks(settings, targets).Concat(_contradictions.DistinctBy(remark => remark.At));

    /// <summary>Applies the configured fallbacks. An edge becomes soft only if every one of its targets has a fallback.</summary>
    private static void ApplyFallbacks(TargetGraph graph, Dictionary<string, NodeSetting> fallbacks)
    {
        graph.ReplaceDependencies(d =>
        {
            var targetSettings = d.Targets.Select(t => fallbacks.GetValueOrDefault(graph.FindComponent(t)?.Id ?? t)).ToArray();
            if (targetSettings.Contains(null) || targetSettings.Length == 0)
            {
                return d;
            }

            graph.CorrectedClients.Add(d.From, d.CodeDependencyIds);
            return d with
            {
                Strength = targetSettings.All(s => s!.Fallback != FallbackKind.None)
                    ? DependencyStrength.Soft
                    : DependencyStrength.Hard,
                Callers = d.Callers == ClientCallers.Unresolved ? ClientCallers.Known : d.Callers,
                Evidence =
                [
                    .. d.Evidence,
                    .. targetSettings
                        .Select(s => new Evidence(
                            EvidenceLayer.Config,
                            s!.At,
                            $"nodes: {s.NodePattern}, fallback: {s.Fallback.ToString()!.ToLowerInvariant()}"
                        ))
                        .Distinct(),
                ],
                Unknowns = [],
            };
        });
    }

    /// <summary>Returns the stores among <paramref name="to"/> that a caller may need, because its address is unresolved.</summary>
    private static List<(string Caller, Component Store)> FindPossibleStores(
        TargetGraph graph,
        HashSet<string> from,
        HashSet<string> to
    ) =>
        [
            .. from.SelectMany(graph.GetDependencies)
                .Where(d => d.Strength == DependencyStrength.Unknown && to.Contains(d.Targets[0]))
                .Select(d => (Caller: d.From, Store: graph.FindComponent(d.Targets[0])!))
                .Where(use => use.Store.Kind.IsStore()),
        ];

    private void ApplyRoutes(TargetGraph graph, LinkSetting link, HashSet<string> callerIds, HashSet<string> serverIds)
    {
        var calls =
            from callerId in callerIds
            from serverId in serverIds
            from pattern in link.Routes
            select (callerId, serverId, pattern);
        foreach (var (callerId, serverId, pattern) in calls)
        {
            var routes = new StatedRoutes(graph, callerId, serverId);
            if (link.Strength != DependencyStrength.Hard || !routes.IsRequired(pattern))
            {
                _matches.MarkEffective(link.At);
            }

            var isMatched =
                link.Strength == DependencyStrength.Hard
                    ? routes.Require(pattern, CreateLinkEvidence(link))
                    : routes.Weaken(pattern, isRemoved: link.Strength is null);
            if (isMatched)
            {
                _matches.MarkMatched(link.At, pattern);
            }
        }
    }

    /// <summary>Returns true if a link makes a dependency on a server without code hard, and the code shows that for all its calls.</summary>
    private static bool RepeatsCode(TargetGraph graph, Dependency dependency, LinkSetting link) =>
        link.Strength == DependencyStrength.Hard
        && dependency is { Strength: DependencyStrength.Hard, CodeDependencyIds.IsEmpty: false }
        && dependency.Evidence.GetBasis() == PremiseBasis.Read
        && dependency.Targets.All(id => graph.FindComponent(id) is { Projects.IsEmpty: true })
        && graph.GetProgram(graph.FindComponent(dependency.From)!) is { } program
        && !program
            .Entries.SelectMany(entry => entry.Needs)
            .Any(call => call.Level == DependencyStrength.Unknown && dependency.CodeDependencyIds.Contains(call.Dependency));

    private static void MarkAsCorrected(TargetGraph graph, IEnumerable<Dependency> dependencies)
    {
        foreach (var dependency in dependencies)
        {
            graph.CorrectedClients.Add(dependency.From, dependency.CodeDependencyIds);
        }
    }

    private static Evidence CreateLinkEvidence(LinkSetting link) =>
        new(EvidenceLayer.Config, link.At, $"links: {link.From} → {link.To}", PremiseBasis.Confirmed);

    /// <summary>Adds the external hosts that only a 'links' setting names, so that 'nodes' settings can refer to them.</summary>
    private void AddLinkedExternalHosts(TargetGraph graph)
    {
        foreach (var link in settings.Links)
        {
            var namesOneHost = new NodeId(link.To) is { IsHost: true, Path: not "" } && !IdPattern.IsPattern(link.To);
            if (link.Strength is not null && namesOneHost && ResolveComponentIds(graph, link.At, link.From).Any())
            {
                ExternalHosts.GetOrAddUserDeclared(graph, new NodeId(link.To).Path, CreateLinkEvidence(link));
            }
        }
    }

    /// <summary>Resolves a name or pattern. A name that a workload shares with a route to it means the workload.</summary>
    private ImmutableArray<string> ResolveComponentIds(TargetGraph graph, SourcePosition at, string text)
    {
        var isWorkloadName = graph.Components.Any(c => c.Name == text && c.Kind != ComponentKind.Route);
        var candidates = graph.Components.Where(c => !isWorkloadName || c.Kind != ComponentKind.Route);
        return _matches.ResolveNodeIds(graph.Declaration.Id, [.. candidates.Select(NamedNode.FromComponent)], at, text);
    }

    /// <summary>Returns true if a setting states nothing but a fallback, or the replica count that a manifest has.</summary>
    private static bool RepeatsFiles(Component component, NodeSetting node)
    {
        var isCountRead =
            component is { IsExternal: false, Instances.IsExact: true } && component.GetInstanceBasis() == PremiseBasis.Read;
        var isCountRepeated = node.Replicas is null || (isCountRead && node.Replicas == component.Instances.Min);
        return isCountRepeated
            && node is { Failover: null, Domains.IsEmpty: true, Capacity: null, Availability: null, Sla: null };
    }

    private static string? FindContradiction(Component component, NodeSetting node)
    {
        if (component.IsExternal || component.IsRedundancyStated || component.Evidence.IsEmpty)
        {
            return null;
        }

        if (node.Replicas is { } stated && component.Instances.Min is { } declared && stated != declared)
        {
            return $"'{component.Name}' has a replica count of {declared} there, not {stated}";
        }

        return (node.Failover, component.Failover.Kind) switch
        {
            (FailoverKind.Automatic, FailoverKind.Manual) => $"'{component.Name}' has manual failover there",
            (FailoverKind.Manual or FailoverKind.None, FailoverKind.Automatic) =>
                $"'{component.Name}' has automatic failover there",
            _ => null,
        };
    }

    private static Component ApplyNodeSetting(TargetGraph graph, Component component, NodeSetting node)
    {
        var evidence = new Evidence(EvidenceLayer.Config, node.At, "nodes: " + node.NodePattern);
        if (node.Replicas is not null && component.BackingStore is { } store)
        {
            // A third party fails as a whole only because its instances are unknown.
            component = component with { Kind = store, BackingStore = null };
        }

        var changed = component with
        {
            Evidence = component.Evidence.Add(evidence),
            IsRedundancyStated = component.IsRedundancyStated || node is not { Replicas: null, Failover: null },
        };
        if (node.Replicas is { } replicas)
        {
            changed = changed with
            {
                Instances = Count.FromExact(replicas),
                Checks = changed.Checks.RemoveAll(check => replicas > 1 && check.Kind == CheckKind.SingleCloudInstance),
                Required = Count.FromExact(component.Replication == ReplicationStyle.Quorum ? (replicas / 2) + 1 : 1),
                Unknowns = [.. changed.Unknowns.Where(u => u.What is not ("instances" or "redundancy"))],
            };
        }

        if (node.Failover is { } failover)
        {
            var becomesPrimaryReplica =
                component.Kind.IsStore()
                && component.Replication is ReplicationStyle.None or ReplicationStyle.Unknown or ReplicationStyle.Independent;
            var replication = becomesPrimaryReplica ? ReplicationStyle.PrimaryReplica : component.Replication;
            changed = changed with
            {
                Failover = new Failover(failover),
                Required = component.Replication == ReplicationStyle.Independent ? Count.FromExact(1) : changed.Required,
                Replication = replication,
                Unknowns = [.. changed.Unknowns.Where(u => u.What is not ("replication" or "failover"))],
            };
        }

        if (node.Capacity is { } capacity)
        {
            changed = changed with
            {
                Capacity = capacity,
                Unknowns = [.. changed.Unknowns.Where(u => u.What != UnknownFact.LoadSubject)],
            };
        }

        if ((node.Availability ?? node.Sla) is { } percent)
        {
            var isForSingleInstance =
                component.Kind == ComponentKind.ThirdParty || changed.Instances is { IsExact: true, Min: 1 };
            changed = changed with
            {
                Availability = new StatedAvailability(
                    percent,
                    node.Availability is null,
                    isForSingleInstance,
                    node.RepairTime?.TotalMinutes,
                    node.At
                ),
            };
        }

        foreach (var (kind, names) in node.Domains)
        {
            var instanceCount = changed.Instances.Min ?? names.Length;
            var shares = names.Select(
                (name, i) =>
                    new DomainShare(
                        NodeId.FormatFailureDomain(kind, name),
                        (instanceCount / names.Length) + (i < instanceCount % names.Length ? 1 : 0)
                    )
            );
            var placement = new Placement
            {
                Kind = kind,
                Shares = [.. shares.Where(s => s.Instances > 0)],
                Evidence = [evidence],
            };
            changed = changed with
            {
                Placements = [.. changed.Placements.Where(p => p.Kind != kind), placement],
                Checks = changed.Checks.RemoveAll(check =>
                    kind == FailureDomainKind.Zone && check.Kind == CheckKind.SingleCloudZone
                ),
            };
            foreach (var name in names)
            {
                graph.AddDomain(new FailureDomain(NodeId.FormatFailureDomain(kind, name), kind, name, null, [evidence]));
            }
        }

        return changed;
    }
}
