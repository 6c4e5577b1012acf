using Spof.Shared;

namespace Spof.Linking;

/// <summary>Adds the dependencies found in a container's code by resolving each client's address in its configuration.</summary>
internal sealed class CodeEdges(TargetGraph graph, AddressLinker linker)
{
    /// <summary>Adds an edge for each dependency of a deployed project and of the projects that it references.</summary>
    /// <returns>
    /// The keys of the settings that the code reads. The caller skips them when it looks for addresses in the remaining
    /// environment variables.
    /// </returns>
    public IReadOnlySet<string> AddCodeEdges(
        Component component,
        string scope,
        DeployedProject deployed,
        IEnumerable<CodeProject> programProjects,
        EffectiveConfiguration configuration
    )
    {
        var consumedKeys = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var integrations = new IntegrationSettings(configuration);
        var program = integrations.WithoutDisabledHealthChecks(
            ConfiguredPrograms.ApplyConfiguration(deployed.Project, programProjects, configuration),
            programProjects.SelectMany(p => p.Dependencies)
        );
        graph.SetProgram(component.Id, program);
        graph.Programs.Add((component.Id, ConfiguredPrograms.IncludeDependencies(program, programProjects, configuration)));
        var entryDependencyResolver = new EntryDependencyResolver(program, programProjects.SelectMany(p => p.Dependencies));
        var issuers = programProjects
            .SelectMany(project => project.Dependencies)
            .Where(client =>
                client.Address.Key is not null && Libraries.Server.FindByName(client.Technology) == Libraries.Server.OpenId
            )
            .ToLookup(client => client.Address.Key, client => client.Technology);
        foreach (var project in programProjects)
        {
            var linked = new List<LinkedDependency>();
            var activeDependencies = project
                .Dependencies.Where(d => !program.SupersededDependencies.Contains(d.Id))
                .SelectMany(entryDependencyResolver.Resolve)
                .DistinctBy(d => (d.Id, d.IsReadAtStartup))
                .Select(integrations.Apply);
            foreach (var activeDependency in activeDependencies)
            {
                if (activeDependency.MajorityOf is not null)
                {
                    linked.AddRange(MajorityEdges.Link(activeDependency, LinkServer));
                    continue;
                }

                var dependency = activeDependency with
                {
                    Address = configuration.SelectConfiguredAddress(activeDependency.Address),
                };
                var setting = configuration.FindAddressSetting(dependency.Address);
                if (DaprEdges.IsDaprCall(dependency))
                {
                    consumedKeys.UnionWith(setting is null ? [] : [setting.Key]);
                    var daprName = setting is null ? dependency.Address.Endpoints.FirstOrDefault()?.Host : setting.NonSecretValue;
                    CreateDaprEdges(component, scope).AddCall(dependency, daprName);
                    continue;
                }

                // An address that is not in the files is one server, also if both token validation and an HTTP client use it.
                if (dependency.Technology == TechnologyIds.Http && setting is null or { Endpoints.IsEmpty: true })
                {
                    dependency = dependency with
                    {
                        Technology = issuers[dependency.Address.Key].FirstOrDefault(dependency.Technology),
                    };
                }

                var resolvedEdge = ResolveToEdge(
                    component,
                    scope,
                    deployed.Evidence,
                    dependency,
                    setting,
                    configuration,
                    consumedKeys
                );
                linked.Add(new LinkedDependency(dependency, resolvedEdge) { Setting = setting });
            }

            var mergedEdges = FallbackEdgeMerger.MergeFallbacks([.. linked.Select(HostListFailover.AddRoundRobinWeakness)]);
            var edgesWithoutFailover = linked
                .SelectMany(HostListFailover.GetEdgesToHostsWithoutFailover)
                .Concat(linked.SelectMany(new StoreFailover(graph).GetWriteEdges));
            foreach (var edge in mergedEdges.Concat(edgesWithoutFailover))
            {
                graph.AddDependency(edge);
            }
        }

        return consumedKeys;

        Dependency? LinkServer(CodeDependency server)
        {
            server = server with { Address = configuration.SelectConfiguredAddress(server.Address) };
            var setting = configuration.FindAddressSetting(server.Address);
            return ResolveToEdge(component, scope, deployed.Evidence, server, setting, configuration, consumedKeys);
        }
    }

    public DaprEdges CreateDaprEdges(Component component, string scope)
    {
        return new(graph, component.Id, ResolveDaprAddress);

        // The address comes from a Dapr manifest, so it is resolved in a configuration that contains only this address.
        Dependency? ResolveDaprAddress(CodeDependency call, Setting address)
        {
            var container = new ContainerDeclaration { Name = component.Name, Environment = [address] };
            var configuration = new EffectiveConfiguration(files: [], container, environment: null);
            return ResolveToEdge(component, scope, deploymentEvidence: [], call, address, configuration, consumedKeys: []);
        }
    }

    /// <summary>Resolves a code dependency to an edge. Returns null if its address does not resolve to a component.</summary>
    private Dependency? ResolveToEdge(
        Component component,
        string scope,
        ImmutableArray<Evidence> deploymentEvidence,
        CodeDependency dependency,
        Setting? setting,
        EffectiveConfiguration configuration,
        HashSet<string> consumedKeys
    )
    {
        if (dependency.Region is { } region)
        {
            return RegionalServices.CreateEdge(graph, component, dependency, region);
        }

        var codeEvidence = GetCodeEvidence(dependency);
        var address = dependency.Address;
        var endpoints = address.Endpoints;
        var evidenceChain = codeEvidence;
        var phase = dependency.Phase;
        if (address.Key is not null)
        {
            if (setting is not null)
            {
                consumedKeys.Add(setting.Key);
                consumedKeys.Add(ConfigurationKey.Normalize(setting.Key));
                if (
                    dependency is { Technology: TechnologyIds.Redis, IsReadAtStartup: false }
                    && setting.Options.Contains("abortConnect=false")
                )
                {
                    phase &= ~UsagePhases.Startup; // Connect succeeds without a connection, so startup does not require the server.
                }

                endpoints = configuration.IsDevelopmentDefault(setting) ? [] : GetEndpoints(setting, configuration, consumedKeys);
                var settingEvidence = setting.Evidence.Select(e => e with { Layer = EvidenceLayer.Config });
                evidenceChain = evidenceChain.AddRange(settingEvidence);
            }
        }
        else if (address.Origin == AddressOrigin.ServiceDiscovery && !endpoints.IsEmpty)
        {
            var entries = configuration
                .GetChildSettings("services:" + HostPortParser.RemoveEndpointName(endpoints[0].Host))
                .Where(s => s.Endpoints.Length > 0 || s.UnknownReason is not null)
                .ToArray();
            if (Array.Exists(entries, entry => !entry.Endpoints.IsEmpty))
            {
                consumedKeys.UnionWith(entries.Select(e => e.Key));

                // An unknown entry may be a second server, so the known entries alone would give a false result.
                endpoints = Array.Exists(entries, entry => entry.Endpoints.IsEmpty)
                    ? []
                    : [.. entries.SelectMany(e => e.Endpoints).Distinct()];
                evidenceChain = evidenceChain.AddRange(
                    entries.SelectMany(e => e.Evidence).Select(e => e with { Layer = EvidenceLayer.Config })
                );
            }
        }

        var isSuppliedByDeployment = IsAddressSuppliedByDeployment(endpoints, address, setting, configuration);
        var isSetElsewhere = isSuppliedByDeployment && MayBeSetOutsideScannedFiles(endpoints, dependency, setting, configuration);
        if (isSetElsewhere)
        {
            graph.MarkAddressElsewhere(component.Id, dependency);
        }

        if (isSuppliedByDeployment && CloudEdges.InferClientStore(graph, component, dependency) is { } store)
        {
            var storeName = graph.Declaration.Names.First(n => n.Scope == store.Scope && n.WorkloadIds.Contains(store.Id)).Name;
            endpoints = [new(storeName)];
            scope = store.Scope;
            evidenceChain = codeEvidence.Add(
                store.At with
                {
                    Text = $"'{store.Name}' is assumed to be its {store.Technology}",
                    Basis = PremiseBasis.Guessed,
                }
            );
        }
        else if (isSetElsewhere && (HasOnlyLocalDefault(address, endpoints) || IsDeclaredAwsService(dependency)))
        {
            endpoints = [];
        }

        if (endpoints.IsEmpty)
        {
            ReportUnresolvedAddress(component, dependency, setting, evidenceChain);
            return null;
        }

        // No phase is left if the dependency was used only at startup and startup does not require it (see above).
        if (phase == 0)
        {
            return null;
        }

        var hostEvidenceIndex = evidenceChain.Length - 1;
        evidenceChain = evidenceChain.AddRange(deploymentEvidence);
        var caller = new AddressCaller(
            component.Id,
            scope,
            dependency.Technology,
            IsSoft(dependency),
            dependency.IsDirect || setting?.Options.Contains(FailoverOptionParser.DirectConnection) == true
        )
        {
            Client = dependency,
            PortSetting = setting is null ? null : PortCheck.FindPortSetting(setting, configuration),
        };
        if (linker.Link(endpoints, caller, evidenceChain) is not { } linked)
        {
            return null;
        }

        var isGuess = linked.Basis == PremiseBasis.Guessed || MayBeReplacedDefault(setting, linked, configuration);
        if (isGuess && hostEvidenceIndex >= 0)
        {
            evidenceChain = evidenceChain.SetItem(hostEvidenceIndex, evidenceChain[hostEvidenceIndex].MarkAsGuess());
        }

        foreach (var target in linked.Targets)
        {
            ClassifyComponentFromClient(target, dependency);
            RegionalServices.PlaceHost(graph, target, dependency);
            if (address.UnknownReason is { } unknownReason && endpoints == address.Endpoints)
            {
                // The code names the service but not its region.
                AddUnknownToComponent(target, new UnknownFact("region", unknownReason, codeEvidence.FirstOrDefault()?.At));
            }
        }

        var strength = linked.IsSoft ? DependencyStrength.Soft : GetStrength(dependency);
        if (linked.SeedNodeId is { } seed && strength == DependencyStrength.Hard)
        {
            graph.AddDependency(
                new Dependency
                {
                    From = component.Id,
                    Targets = [seed],
                    Strength = strength,
                    Phase = UsagePhases.Startup,
                    Evidence = evidenceChain,
                }
            );
        }

        var basePath =
            graph.ExternalConnections is not null && linked.Targets.Any(other => new NodeId(other).IsHost)
                ? endpoints[0].Path
                : null;
        return new Dependency
        {
            From = component.Id,
            CodeDependencyIds = [dependency.Id],
            Callers = dependency.Callers,
            Targets = linked.Targets,
            Strength = strength,
            Access = dependency.Access,
            Phase = phase,
            IsForOwnEndpointsOnly = dependency.IsOfOwnEndpoints,
            Reaches = linked.ProvidedAccess,
            AddressPath = endpoints[0].Path,
            BasePath = basePath,
            Client = ClientSettings.Resolve(dependency, setting),
            AddressSetting = setting,
            Weakness = dependency.Weakness,
            Evidence = evidenceChain,
            Unknowns = strength == DependencyStrength.Unknown ? dependency.Unknowns : [],
        };
    }

    /// <summary>
    /// Returns true if the deployment must supply the real address: it is missing, is a local development address, or names only
    /// an AWS service.
    /// </summary>
    private bool IsAddressSuppliedByDeployment(
        ImmutableArray<EndpointAddress> endpoints,
        CodeAddress address,
        Setting? setting,
        EffectiveConfiguration configuration
    )
    {
        if (setting is null && address.UnknownReason is not null)
        {
            return true;
        }

        return endpoints.All(e => SingleHostChecks.IsLocalOrPlaceholder(e.Host) || IsUndeployedShortName(e.Host));

        bool IsUndeployedShortName(string host) =>
            graph.Declaration.IsCloud && !host.Contains('.') && setting is not null && !configuration.IsSetByDeployment(setting);
    }

    /// <summary>Returns false if the files show that a missing or local address is what the program really gets.</summary>
    private bool MayBeSetOutsideScannedFiles(
        ImmutableArray<EndpointAddress> endpoints,
        CodeDependency client,
        Setting? setting,
        EffectiveConfiguration configuration
    )
    {
        var address = client.Address;
        var isConnectionString =
            address.Key?.StartsWith(ConfigurationKey.ConnectionStringsPrefix, StringComparison.OrdinalIgnoreCase) == true;
        if (configuration.IsComplete && (isConnectionString || address.Origin == AddressOrigin.ServiceDiscovery))
        {
            return false;
        }

        // A local address in a settings file, or in code that reads its own settings, is for developers and says nothing about
        // production. Only a store is then linked, because its product identifies it.
        var isDefault = setting is null ? address.Key is null : !configuration.IsSetByDeployment(setting);
        if (isDefault && ComponentClassifier.GetExpectedKind(client.Technology) != ComponentKind.Workload)
        {
            return true;
        }

        return endpoints.IsEmpty
            || graph.Declaration.IsCloud
            || !graph.Declaration.Kind.HasManifests
            || configuration.HasUnknownSources;
    }

    /// <summary>
    /// Returns true if only a settings file names a store, and a Secret that was not read may name another one.
    /// </summary>
    private bool MayBeReplacedDefault(Setting? setting, LinkedAddress linked, EffectiveConfiguration configuration) =>
        setting is not null
        && !configuration.IsSetByDeployment(setting)
        && configuration.HasUnknownSources
        && linked.Targets.Any(id => graph.FindComponent(id)?.Kind.IsStore() == true);

    private static bool HasOnlyLocalDefault(CodeAddress address, ImmutableArray<EndpointAddress> endpoints) =>
        address.Key is not null && endpoints.All(e => SingleHostChecks.IsLocalOrPlaceholder(e.Host));

    /// <summary>
    /// Returns true if the deployment declares tables, queues or buckets of the AWS service that a client calls.
    /// </summary>
    private bool IsDeclaredAwsService(CodeDependency client) =>
        Libraries.Server.FindByName(client.Technology)
            is { AwsEndpointPrefix: not null, Kind: not Libraries.ServerKind.Service } service
        && graph.Declaration.Workloads.Any(w => w.Cloud is not null && w.Technology == service.Product);

    /// <summary>Returns the place in the code that creates or registers a client.</summary>
    public static ImmutableArray<Evidence> GetCodeEvidence(CodeDependency dependency) =>
        dependency.Evidence.Length > 0 ? dependency.Evidence[..1] : dependency.Address.Evidence;

    /// <summary>
    /// Returns the strength of a dependency: hard, unless the code has a fallback or the strength is unresolved.
    /// </summary>
    public static DependencyStrength GetStrength(CodeDependency dependency) =>
        dependency.Strength switch
        {
            DependencyStrength.Soft => DependencyStrength.Soft,
            DependencyStrength.Unknown when dependency.Unknowns.Any(u => u.What == UnknownFact.StrengthSubject) =>
                DependencyStrength.Unknown,
            _ => DependencyStrength.Hard,
        };

    /// <summary>
    /// Returns the endpoints in a setting. Treats a single word as a host, and expands a list to all its entries.
    /// </summary>
    private static ImmutableArray<EndpointAddress> GetEndpoints(
        Setting setting,
        EffectiveConfiguration configuration,
        HashSet<string> consumedKeys
    )
    {
        if (setting is { Endpoints.IsEmpty: true, NonSecretValue: { } url } && url.Contains("://", StringComparison.Ordinal))
        {
            // The key (such as an issuer or audience) does not suggest an address, but the code uses the value as one.
            return SettingFactory.Create("Url", url, []).Endpoints;
        }

        if (setting.Endpoints.IsEmpty)
        {
            if (setting.NonSecretValue is not { Length: > 0 } word)
            {
                return [];
            }

            var isHost =
                HostClassifier.Classify(word, HostClassifierOptions.Empty).Class != HostClass.None
                && !word.Contains(' ', StringComparison.Ordinal);
            return isHost ? [new EndpointAddress(word.ToLowerInvariant())] : [];
        }

        var key = ConfigurationKey.Normalize(setting.Key);
        if (!key.EndsWith(":0", StringComparison.Ordinal))
        {
            return setting.Endpoints;
        }

        var others = configuration.GetChildSettings(key[..^2]).ToArray();
        consumedKeys.UnionWith(others.Select(o => o.Key));
        return [.. others.SelectMany(o => o.Endpoints).Distinct()];
    }

    /// <summary>Sets the kind and technology of an unclassified component from the client library that calls it.</summary>
    private void ClassifyComponentFromClient(string id, CodeDependency client)
    {
        var server = client.CustomServer is { } custom
            ? (custom.Kind, custom.Product)
            : ComponentClassifier.ClassifyByClientLibrary(client.Technology);
        if (
            graph.FindComponent(id) is { Kind: ComponentKind.Workload, Technology: null } component
            && server is var (kind, product)
        )
        {
            graph.ReplaceComponent(ComponentFactory.WithKind(component, kind, product));
        }
    }

    private void AddUnknownToComponent(string id, UnknownFact unknown)
    {
        if (graph.FindComponent(id) is { } component && !component.Unknowns.Any(u => u.What == unknown.What))
        {
            graph.ReplaceComponent(component with { Unknowns = component.Unknowns.Add(unknown) });
        }
    }

    private void ReportUnresolvedAddress(
        Component component,
        CodeDependency dependency,
        Setting? setting,
        ImmutableArray<Evidence> chain
    )
    {
        var address = dependency.Address;
        var reason = DescribeUnresolvedAddress(address, setting);
        graph.CountEndpoint(resolved: false);
        var endpoint = new UnlinkedEndpoint(dependency.Name, reason, component.Id, Candidates: [], chain)
        {
            Kind = ComponentClassifier.GetExpectedKind(dependency.Technology),
            Technology = dependency.Technology,
            Key = address.Key,
            IsNamedAfterClient = true,
            IsSoft = IsSoft(dependency),
        };
        graph.AddUnlinkedClient(UnlinkedEndpointKey.FromEndpoint(endpoint), dependency);
        graph.AddUnlinkedEndpoint(endpoint);
    }

    private static string DescribeUnresolvedAddress(CodeAddress address, Setting? setting)
    {
        if (setting is { Endpoints: [var local, ..] })
        {
            var server = HostClassifier.IsDevelopmentHost(local.Host) ? "a development server" : local.Host;
            return $"'{setting.Key}' points to {server}, and this target does not override it";
        }

        if (setting is not null)
        {
            return setting.UnknownReason ?? $"the value of '{setting.Key}' contains no host name";
        }

        return address.Key is { } key
            ? $"no file or variable of this target sets '{key}'"
            : address.UnknownReason ?? "the code does not show the address";
    }

    /// <summary>
    /// Returns true if no request requires the dependency. That is the case if it has a fallback, is itself a fallback, or is
    /// used only at startup.
    /// </summary>
    private static bool IsSoft(CodeDependency dependency) =>
        dependency.Strength == DependencyStrength.Soft
        || !dependency.AlternativeTo.IsEmpty
        || dependency.Phase is 0 or UsagePhases.Startup;
}
