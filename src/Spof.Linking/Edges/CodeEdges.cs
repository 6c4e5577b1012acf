using Spof.Text;

namespace Spof.Linking;

/// <summary>Dependencies that the code of a container shows: each client's address followed through the configuration it sees there.</summary>
internal sealed class CodeEdges(TargetGraph graph, AddressLinker linker)
{
    /// <returns>Keys of the settings that the code reads, so that they are not read again as bare variables.</returns>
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

    /// <summary>Null when the address leads to no component.</summary>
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
                    phase &= ~Phase.Startup; // Connect returns without a connection, so that the start does not need one.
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
                // The code names the service and leaves open where it runs.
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
            BasePath = graph.Ends is not null && linked.Targets.Any(OpenEnds.IsHost) ? endpoints[0].Path : null,
            Client = StoreLimits.LimitsFromSettings(dependency, setting),
            Evidence = chain,
            Unknowns = strength == Strength.Unknown ? dependency.Unknowns : [],
        };
    }

    /// <summary>True for no address, for that of a developer, and for a service of Amazon as a whole.</summary>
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

    /// <summary>What code connects to is needed unless the code shows a substitute, or shows nothing that would need it.</summary>
    public static Strength GetStrength(CodeDependency dependency) =>
        dependency.Strength switch
        {
            Strength.Soft => Strength.Soft,
            Strength.Unknown when dependency.Unknowns.Any(u => u.What == Unknown.Strength) => Strength.Unknown,
            _ => Strength.Hard,
        };

    /// <summary>Hosts of the value; a bare word counts where an address is wanted. A list of values is a list of hosts.</summary>
    private static ImmutableArray<EndpointAddress> EndpointsOf(
        Setting setting,
        EffectiveConfiguration configuration,
        HashSet<string> read
    )
    {
        if (setting is { Endpoints.IsEmpty: true, Plain: { } url } && url.Contains("://", StringComparison.Ordinal))
        {
            // Its key (an issuer, an audience) speaks of no address, but the code takes it for one.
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

    /// <summary>The client's library tells what an otherwise unknown component is.</summary>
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
        var reason = setting?.UnknownReason
            ?? (address.Key is { } key && setting is null ? $"no file or variable of this target sets '{key}'" : null)
            ?? (setting is not null ? $"the value of '{setting.Key}' contains no host name" : null)
            ?? address.UnknownReason
            ?? "the code does not show the address";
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

    /// <summary>True where no request fails for want of it: the code shows a substitute, asks it in place of another, or needs it to start alone.</summary>
    private static bool IsSoft(CodeDependency dependency) =>
        dependency.Strength == Strength.Soft || !dependency.AlternativeTo.IsEmpty || dependency.Phase is 0 or Phase.Startup;

    private static Certainty Weaker(Certainty a, Certainty b) => a > b ? a : b;
}
