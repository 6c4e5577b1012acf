using Spof.Text;

namespace Spof.Linking;

/// <summary>Adds the dependencies found in a container's code by resolving each client's address in its configuration.</summary>
internal sealed class CodeEdges(TargetGraph graph, AddressLinker linker)
{
    /// <summary>Adds an edge for each dependency of a deployed project and of the projects that it references.</summary>
    /// <returns>The keys of the settings that the code reads, so that they are not linked again as plain variables.</returns>
    public IReadOnlySet<string> AddCodeEdges(
        Component component,
        string scope,
        DeployedProject deployed,
        IEnumerable<CodeProject> closure,
        EffectiveConfiguration configuration
    )
    {
        var read = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        var integrations = new IntegrationSettings(configuration);
        var program = integrations.WithoutDisabledChecks(
            ConfiguredPrograms.Decide(deployed.Project, closure, configuration),
            closure.SelectMany(p => p.Dependencies)
        );
        graph.SetProgram(component.Id, program);
        graph.Programs.Add(ConfiguredPrograms.IncludeDependencies(program, closure, configuration));
        var needs = new EntryNeeds(program);
        foreach (var project in closure)
        {
            var linked = new List<LinkedDependency>();
            foreach (
                var needed in project
                    .Dependencies.Where(d => !program.SupersededDependencies.Contains(d.Id))
                    .Select(needs.Apply)
                    .Select(integrations.Apply)
            )
            {
                var dependency = needed with { Address = configuration.Choose(needed.Address) };
                var setting = configuration.SettingOf(dependency.Address);
                if (DaprEdges.IsCall(dependency))
                {
                    read.UnionWith(setting is null ? [] : [setting.Key]);
                    ThroughDapr(component, scope)
                        .AddCall(
                            dependency,
                            setting is null ? dependency.Address.Endpoints.FirstOrDefault()?.Host : setting.Plain
                        );
                    continue;
                }

                linked.Add(
                    new LinkedDependency(
                        dependency,
                        Link(component, scope, deployed.Evidence, dependency, setting, configuration, read)
                    )
                    {
                        Setting = setting,
                    }
                );
            }

            foreach (
                var edge in AlternativeEdges
                    .Join([.. linked.Select(HostLists.InTurnWithoutRetry)])
                    .Concat(linked.SelectMany(HostLists.HostsNotPassedOver))
            )
            {
                graph.AddDependency(edge);
            }
        }

        return read;
    }

    public DaprEdges ThroughDapr(Component component, string scope) =>
        new(graph, component.Id, (call, address) =>
            Link(component, scope, [], call, address, new([], new() { Name = component.Name, Environment = [address] }, null), [])
        );

    /// <summary>Resolves a code dependency to an edge. Returns null if its address does not resolve to a component.</summary>
    private Dependency? Link(
        Component component,
        string scope,
        ImmutableArray<Evidence> deployment,
        CodeDependency dependency,
        Setting? setting,
        EffectiveConfiguration configuration,
        HashSet<string> read
    )
    {
        var code = dependency.Evidence.Length > 0 ? dependency.Evidence[..1] : dependency.Address.Evidence;
        var address = dependency.Address;
        var endpoints = address.Endpoints;
        var chain = code;
        var phase = dependency.Phase;
        if (address.Key is not null)
        {
            if (setting is not null)
            {
                read.Add(setting.Key);
                read.Add(ConfigurationKey.Normalize(setting.Key));
                if (dependency.Technology == Technology.Redis && setting.Options.Contains("abortConnect=false"))
                {
                    phase &= ~Phase.Startup; // Connect succeeds without a connection, so startup does not require the server.
                }

                endpoints = EndpointsOf(setting, configuration, read);
                chain = chain.AddRange(
                    setting.Evidence.Select(e => e with { Layer = EvidenceLayer.Config, How = Weaker(e.How, Certainty.Resolved) })
                );
            }
        }
        else if (address.Origin == AddressOrigin.ServiceDiscovery && !endpoints.IsEmpty)
        {
            var entries = configuration
                .Below("services:" + HostText.WithoutEndpointName(endpoints[0].Host))
                .Where(s => s.Endpoints.Length > 0)
                .ToArray();
            if (entries.Length > 0)
            {
                read.UnionWith(entries.Select(e => e.Key));
                endpoints = [.. entries.SelectMany(e => e.Endpoints).Distinct()];
                chain = chain.AddRange(entries.SelectMany(e => e.Evidence).Select(e => e with { Layer = EvidenceLayer.Config }));
            }
        }

        if (
            IsLeftToDeployment(endpoints, address, setting, configuration)
            && CloudEdges.StoreOf(graph, component, dependency) is { } store
        )
        {
            (endpoints, scope) = (
                [new(graph.Declaration.Names.First(n => n.Scope == store.Scope && n.WorkloadIds.Contains(store.Id)).Name)],
                store.Scope
            );
            chain = code.Add(
                store.At with
                {
                    Text = $"'{store.Name}' is assumed to be its {store.Technology}",
                    How = Certainty.Inferred,
                }
            );
        }

        if (endpoints.IsEmpty)
        {
            Miss(component, dependency, setting, chain);
            return null;
        }

        if (phase == 0)
        {
            return null;
        }

        var named = chain.Length - 1;
        chain = chain.AddRange(deployment);
        var caller = new Caller(
            component.Id,
            scope,
            dependency.Technology,
            IsSoft(dependency),
            dependency.IsDirect || setting?.Options.Contains(ConnectionOptions.Direct) == true
        )
        {
            Client = dependency,
        };
        if (linker.Link(endpoints, caller, chain) is not { } linked)
        {
            return null;
        }

        if (linked.IsByName && named >= 0)
        {
            chain = chain.SetItem(named, chain[named] with { How = Certainty.Inferred });
        }

        foreach (var target in linked.Targets)
        {
            Name(target, dependency);
            if (address.UnknownReason is { } open && endpoints == address.Endpoints)
            {
                // The code names the service but not its region.
                LeaveOpen(target, new Unknown("region", open, code.FirstOrDefault()?.At));
            }
        }

        var strength = linked.IsSoft ? Strength.Soft : GetStrength(dependency);
        if (linked.Seed is { } seed && strength == Strength.Hard)
        {
            graph.AddDependency(
                new Dependency
                {
                    From = component.Id,
                    Targets = [seed],
                    Strength = strength,
                    Phase = Phase.Startup,
                    Evidence = chain,
                }
            );
        }

        var basePath = graph.Ends is not null && linked.Targets.Any(OpenEnds.IsHost) ? endpoints[0].Path : null;
        return new Dependency
        {
            From = component.Id,
            Code = [dependency.Id],
            Targets = linked.Targets,
            Strength = strength,
            Access = dependency.Access,
            Phase = phase,
            IsOfOwnEndpoints = dependency.IsOfOwnEndpoints,
            Reaches = linked.Reaches,
            AddressPath = endpoints[0].Path,
            BasePath = basePath,
            Client = StoreLimits.LimitsFromSettings(dependency, setting),
            Evidence = chain,
            Unknowns = strength == Strength.Unknown ? dependency.Unknowns : [],
        };
    }

    /// <summary>
    /// Returns true if the deployment must supply the real address: it is missing, is a local development address, or names only
    /// an AWS service.
    /// </summary>
    private bool IsLeftToDeployment(
        ImmutableArray<EndpointAddress> endpoints,
        CodeAddress address,
        Setting? setting,
        EffectiveConfiguration configuration
    ) =>
        (setting is null && address.UnknownReason is not null)
        || endpoints.All(e =>
            SingleHost.IsLocal(e.Host)
            || (graph.Declaration.IsCloud && !e.Host.Contains('.') && setting is not null && !configuration.IsDeployed(setting))
        );

    /// <summary>
    /// Returns the strength of a dependency: hard, unless the code has a fallback or the strength is unresolved.
    /// </summary>
    public static Strength GetStrength(CodeDependency dependency) =>
        dependency.Strength switch
        {
            Strength.Soft => Strength.Soft,
            Strength.Unknown when dependency.Unknowns.Any(u => u.What == Unknown.Strength) => Strength.Unknown,
            _ => Strength.Hard,
        };

    /// <summary>
    /// Returns the endpoints in a setting. Treats a single word as a host, and expands a list to all its entries.
    /// </summary>
    private static ImmutableArray<EndpointAddress> EndpointsOf(
        Setting setting,
        EffectiveConfiguration configuration,
        HashSet<string> read
    )
    {
        if (setting is { Endpoints.IsEmpty: true, Plain: { } url } && url.Contains("://", StringComparison.Ordinal))
        {
            // The key (such as an issuer or audience) does not suggest an address, but the code uses the value as one.
            return SettingFactory.Create("Url", url, []).Endpoints;
        }

        if (setting.Endpoints.IsEmpty)
        {
            return
                setting.Plain is { Length: > 0 } word
                && HostClassifier.Classify(word, HostContext.Empty).Class != HostClass.None
                && !word.Contains(' ', StringComparison.Ordinal)
                ? [new EndpointAddress(word.ToLowerInvariant())]
                : [];
        }

        var key = ConfigurationKey.Normalize(setting.Key);
        if (!key.EndsWith(":0", StringComparison.Ordinal))
        {
            return setting.Endpoints;
        }

        var others = configuration.Below(key[..^2]).ToArray();
        read.UnionWith(others.Select(o => o.Key));
        return [.. others.SelectMany(o => o.Endpoints).Distinct()];
    }

    /// <summary>Sets the kind and technology of an unclassified component from the client library that calls it.</summary>
    private void Name(string id, CodeDependency client)
    {
        var server = client.CustomServer is { } custom
            ? (custom.Kind, custom.Product)
            : ComponentKinds.OfClient(client.Technology);
        if (graph.Find(id) is { Kind: ComponentKind.Workload, Technology: null } component && server is var (kind, product))
        {
            graph.Replace(ComponentFactory.As(component, kind, product));
        }
    }

    private void LeaveOpen(string id, Unknown unknown)
    {
        if (graph.Find(id) is { } component && !component.Unknowns.Any(u => u.What == unknown.What))
        {
            graph.Replace(component with { Unknowns = component.Unknowns.Add(unknown) });
        }
    }

    private void Miss(Component component, CodeDependency dependency, Setting? setting, ImmutableArray<Evidence> chain)
    {
        var address = dependency.Address;
        var reason = DescribeUnresolvedAddress(address, setting);
        graph.CountEndpoint(resolved: false);
        graph.AddUnlinkedClient(new(component.Id, dependency.Name, dependency.Technology), dependency);
        graph.AddUnlinked(
            new UnlinkedEndpoint(dependency.Name, reason, component.Id, [], chain)
            {
                Kind = ComponentKinds.Meant(dependency.Technology),
                Technology = dependency.Technology,
                Key = address.Key,
                IsSoft = IsSoft(dependency),
            }
        );
    }

    private static string DescribeUnresolvedAddress(CodeAddress address, Setting? setting)
    {
        if (setting is not null)
        {
            return setting.UnknownReason ?? $"the value of '{setting.Key}' contains no host name";
        }

        return address.Key is { } key
            ? $"no file or variable of this target sets '{key}'"
            : address.UnknownReason ?? "the code does not show the address";
    }

    /// <summary>
    /// Returns true if no request requires the dependency: it has a fallback, is one, or is used only at startup.
    /// </summary>
    private static bool IsSoft(CodeDependency dependency) =>
        dependency.Strength == Strength.Soft || !dependency.AlternativeTo.IsEmpty || dependency.Phase is 0 or Phase.Startup;

    private static Certainty Weaker(Certainty a, Certainty b) => a > b ? a : b;
}
