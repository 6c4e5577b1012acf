using Spof.Files;
using Spof.Libraries;
using Spof.Proving.Network;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Decides which programs run, and which dependency each of their clients calls.</summary>
internal sealed class ProofPlanner
{
    private readonly SystemModel _system;
    private readonly DeploymentTarget _target;
    private readonly ProofSettings _settings;
    private readonly ServiceMap _services;
    private readonly Dictionary<string, Component> _components;
    private readonly List<PlannedProgram> _programs = [];
    private readonly HashSet<string> _programNames = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, PlannedDependency> _dependencies = new(StringComparer.Ordinal);

    private ProofPlanner(SystemModel system, DeploymentTarget target, ProofSettings settings)
    {
        (_system, _target, _settings) = (system, target, settings);
        _services = new(target);
        _components = target.Components.DistinctBy(component => component.Id).ToDictionary(component => component.Id);
    }

    /// <summary>Creates the plan for the analyzed deployment that runs the most programs.</summary>
    /// <param name="system">The result of a scan in this process.</param>
    /// <param name="setups">The AppHosts and Compose projects of developers, the preferred one first.</param>
    /// <param name="root">The repository.</param>
    /// <param name="settings">The content of <c>prove.yml</c>.</param>
    /// <param name="allowedHosts">The hosts besides loopback that the programs may call.</param>
    /// <exception cref="ProofException">There is no program, or a configuration file is invalid.</exception>
    /// <exception cref="SettingsException">The settings name a component that does not exist.</exception>
    public static ProofPlan CreatePlan(
        SystemModel system,
        ImmutableArray<DevelopmentSetup> setups,
        ScanRoot root,
        ProofSettings settings,
        ImmutableArray<string> allowedHosts
    )
    {
        if (system.AnalyzedTargets.MaxBy(target => target.Programs.Length) is not { Programs.IsEmpty: false } target)
        {
            throw new ProofException("The folder has no C# program. Run 'spof doctor' for the reason.");
        }

        var plan = new ProofPlanner(system, target, settings).CreatePlan(setups, root, allowedHosts);
        return NeedsTestIssuer(plan)
            ? CreatePlan(system, setups, root, settings with { SignIn = TestUser.Default }, allowedHosts)
            : plan;
    }

    /// <summary>Connects to each server of a plan. A missing web service is skipped, and any other missing server is an error.</summary>
    public static async Task<ProofPlan> CheckServersAsync(ProofPlan plan, CancellationToken cancellationToken)
    {
        var servers = plan.Dependencies.SelectMany(plan.GetServers, (dependency, server) => (dependency, server));
        foreach (var (dependency, server) in servers)
        {
            if (await Loopback.CanConnectAsync(server, cancellationToken))
            {
                continue;
            }

            plan = plan with { MissingServers = plan.MissingServers.Add(server) };
            if (dependency.Technology.IsWeb)
            {
                // Developers rarely run every service that a program calls.
                dependency.UntestableReason ??= $"it does not run; start it, or add it to 'stubs' in {ProofSettings.FileName}";
                continue;
            }

            var error =
                $"Start {dependency.Name} at {server.Host}:{server.Port}, or set its address or 'none' under 'servers' in {ProofSettings.FileName}.";
            plan = plan with { Errors = plan.Errors.Add(error) };
        }

        return plan;
    }

    /// <summary>Determines whether an identity provider has no local address, and <c>prove.yml</c> does not say how to sign in.</summary>
    private static bool NeedsTestIssuer(ProofPlan plan) =>
        plan.Settings.SignIn is null
        && !plan.Settings.Headers.Keys.Contains("Authorization", StringComparer.OrdinalIgnoreCase)
        && plan.Dependencies.Any(dependency =>
            dependency.Technology == Server.OpenId
            && dependency.Program is null
            && !plan.GetServers(dependency).Any()
            && !plan.Settings.Servers.ContainsKey(dependency.Name)
            && !plan.Settings.Stubs.ContainsKey(dependency.Name)
        );

    private ProofPlan CreatePlan(ImmutableArray<DevelopmentSetup> setups, ScanRoot root, ImmutableArray<string> allowedHosts)
    {
        AddPrograms(setups, root);
        var errors = new List<string>();
        foreach (var program in _programs)
        {
            AddConnections(program, new(program, _settings, new AddressPolicy(program, _settings, allowedHosts, errors)));
            program.MissingKeys.AddRange([.. UnsetKeyFinder.Find(_system, program, root).Except(program.MissingKeys)]);
        }

        var used = _dependencies.Values.Where(dependency =>
            _programs.Exists(program => program.Calls(dependency) || program.DependenciesByClient.ContainsValue(dependency))
        );
        ImmutableArray<PlannedDependency> dependencies = [.. used.OrderBy(dependency => dependency.Name, StringComparer.Ordinal)];
        ValidateNames(dependencies);
        return new(_system, _target, [.. _programs], dependencies, allowedHosts, [.. errors.Distinct()]) { Settings = _settings };
    }

    /// <summary>Adds each project once, even if several workloads run it. The workload with the most calls represents it.</summary>
    private void AddPrograms(ImmutableArray<DevelopmentSetup> setups, ScanRoot root)
    {
        var callsByOwner = _target.Dependencies.ToLookup(call => _services.GetOwnerId(call.From));
        var workloads = _target
            .Components.Where(c => c.PartOf is null)
            .OrderByDescending(c => callsByOwner[c.Id].Count())
            .ToList();
        foreach (var project in _target.Programs.DistinctBy(project => project.Id))
        {
            if (workloads.Find(workload => workload.Projects.Contains(project.Id)) is not { } component)
            {
                continue;
            }

            var name = new[] { component.Name, project.AssemblyName, project.Path }.First(name => !_programNames.Contains(name));
            _programNames.Add(name);
            if (!_settings.Excluded.Contains(name))
            {
                var file = Path.GetFullPath(project.Path, root.Folder);
                var overrides = _settings.Settings.Concat(_settings.Programs.GetValueOrDefault(name) ?? []);
                var configuration = new LocalConfiguration(root, file, _settings.Environment, new(setups, project), overrides);
                _programs.Add(new(name, component, project, file, configuration));
            }
        }
    }

    private void AddConnections(PlannedProgram program, ConnectionPlanner connections)
    {
        var clients = (
            from client in program.Project.Dependencies.DistinctBy(client => client.Id)
            let calls = FindCalls(program, client)
            let dependency = FindDependency(program, client, calls)
            where dependency is not null
            orderby Server.FindByName(client.Technology) != dependency.Technology
            let setting = calls.Find(call => call.CodeDependencyIds.Length == 1)?.AddressSetting
            select (Client: client, Dependency: dependency, Timeouts: setting?.TimeoutOptions ?? [])
        ).ToList();
        connections.AddPlaceholders(FindNamedDependency);
        foreach (var (client, dependency, timeouts) in clients)
        {
            program.DependenciesByClient[client.Id] = dependency;
            connections.AddClient(client, dependency, timeouts);
        }

        connections.AddOtherProgramAddresses(_programs, other => GetDependency([other.ComponentId], client: null));
        var configured = _settings.Servers.Keys.Select(FindNamedDependency).OfType<PlannedDependency>();
        connections.AddRemainingAddresses(program.DependenciesByClient.Values.Union(configured));
        connections.RefuseRemoteAddresses();
        connections.MarkUntestableDependencies();
    }

    /// <summary>Returns the dependency for a name in <c>prove.yml</c>, which may be a server that the scan did not find.</summary>
    private PlannedDependency? FindNamedDependency(string name)
    {
        if (name == RelayPlaceholder.Issuer && _settings.SignIn is not null)
        {
            return _dependencies.Values.FirstOrDefault(dependency => dependency.IsIssuer)
                ?? GetUnlinkedDependency(name, Server.OpenId, isExternal: false);
        }

        if (_dependencies.TryGetValue(name, out var known))
        {
            return known;
        }

        if (_target.Components.FirstOrDefault(c => c.CanFail && c.PartOf is null && c.Name == name) is { } component)
        {
            return GetDependency([component.Id], client: null);
        }

        var isConfigured = _settings.Servers.ContainsKey(name) || _settings.Stubs.ContainsKey(name);
        return isConfigured ? GetUnlinkedDependency(name, Server.Tcp, isExternal: false) : null;
    }

    private void ValidateNames(IEnumerable<PlannedDependency> dependencies)
    {
        var names = _target
            .Components.Where(c => c.CanFail && c.PartOf is null)
            .Select(c => c.Name)
            .Union(_programNames)
            .Union(dependencies.Select(dependency => dependency.Name))
            .ToList();
        foreach (var (name, at) in _settings.UsedNames.Where(used => !names.Contains(used.Name)))
        {
            throw new SettingsException(at, $"there is no component '{name}'; found: {Phrases.FormatList(names, 20)}");
        }
    }

    /// <summary>Returns the edges that the linker created for a client.</summary>
    private List<Dependency> FindCalls(PlannedProgram program, CodeDependency client) =>
        [
            .. _target
                .Dependencies.Where(call =>
                    call.Mechanism is null
                    && call.CodeDependencyIds.Any(id => id == client.Id || id == client.Id + CodeDependency.StartupIdSuffix)
                )
                .Where(call => _services.GetOwnerId(call.From) == program.ComponentId),
        ];

    private PlannedDependency? FindDependency(PlannedProgram program, CodeDependency client, List<Dependency> calls)
    {
        // An API that issues its own tokens has itself as its authority.
        var local = FindLocalEndpoint(program, client);
        if (local is not null && Loopback.Contains(local.Host) && program.HasAddress(local.Host, local.Port))
        {
            return GetDependency([program.ComponentId], client);
        }

        var ids = calls.SelectMany(call => GetTargetsOfClient(call, client)).Select(GetServerId).Distinct().ToImmutableArray();
        return ids.IsEmpty
            ? FindUnlinkedDependency(program, client)
            : GetDependency(
                ids,
                client,
                hasLocalServer: local is not null && client.Address.Key is not null && Loopback.Contains(local.Host)
            );
    }

    private static ParsedEndpoint? FindLocalEndpoint(PlannedProgram program, CodeDependency client)
    {
        var value = client.Address.Key is { } key
            ? program.Configuration.Find(key)
            : client.Address.Endpoints.FirstOrDefault()?.ToString();
        return EndpointParser.Parse(value ?? "").Endpoints is [var first, ..] ? first : null;
    }

    /// <summary>
    /// Returns the dependency of a client whose server in production is unknown, if the program uses it. It is named after its
    /// configuration key, its host or its product.
    /// </summary>
    private PlannedDependency? FindUnlinkedDependency(PlannedProgram program, CodeDependency client)
    {
        var server = Server.FindByName(client.Technology) ?? Server.Tcp;
        var isUsed =
            server == Server.OpenId
            || program.Project.Entries.Any(entry => entry.Needs.Any(need => need.Dependency == client.Id));
        var endpoint = FindLocalEndpoint(program, client);
        if (!isUsed || (client.Address.Key ?? endpoint?.Host ?? server.Product) is not { } name)
        {
            return null;
        }

        if (
            endpoint is not null
            && _programs.Find(other => other != program && other.HasAddress(endpoint.Host, endpoint.Port)) is { } called
        )
        {
            return GetDependency([called.ComponentId], client);
        }

        return GetUnlinkedDependency(name, server, isExternal: endpoint is not null && !Loopback.Contains(endpoint.Host));
    }

    private PlannedDependency GetUnlinkedDependency(string name, Server server, bool isExternal)
    {
        _dependencies.TryAdd(name, CreateDependency(name, ids: [], server, isExternal));
        return _dependencies[name];
    }

    /// <summary>An edge for a client and its fallbacks lists one target for each of them.</summary>
    private static ImmutableArray<string> GetTargetsOfClient(Dependency call, CodeDependency client) =>
        call.CodeDependencyIds.Length == call.Targets.Length && call.CodeDependencyIds.Contains(client.Id)
            ? [call.Targets[call.CodeDependencyIds.IndexOf(client.Id)]]
            : call.Targets;

    /// <summary>Returns the program of a route, the broker of a queue, or else the component itself.</summary>
    private string GetServerId(string id) => _components.GetValueOrDefault(id)?.HostedBy ?? _services.GetOwnerId(id);

    private PlannedDependency GetDependency(ImmutableArray<string> ids, CodeDependency? client, bool hasLocalServer = false)
    {
        var main = ids.Select(id => _components[id])
            .OrderBy(component => component.Kind == ComponentKind.Coordination)
            .ThenBy(component => component.Name.Length)
            .First();
        if (_dependencies.TryGetValue(main.Name, out var existing))
        {
            return existing;
        }

        var deployed = Server.FindByProduct(main.Technology ?? "");
        var expected = Server.FindByName(client?.Technology ?? "");

        // A program with several database providers has a client for each of them.
        var server = (deployed?.IsRelational == true ? deployed : expected ?? deployed) ?? Server.Tcp;
        var program = _programs.Find(candidate =>
            candidate.ComponentId == main.Id || main.Projects.Contains(candidate.Project.Id)
        );
        return _dependencies[main.Name] = program is null
            ? CreateDependency(main.Name, ids, server, main.IsExternal && !hasLocalServer)
            : new(main.Name, ids) { Program = program, Technology = server };
    }

    private PlannedDependency CreateDependency(string name, ImmutableArray<string> ids, Server server, bool isExternal)
    {
        var isIssuer = server == Server.OpenId && _settings.SignIn is not null && !_settings.Servers.ContainsKey(name);
        return new(name, ids)
        {
            Technology = server,
            IsIssuer = isIssuer,
            Stub = isIssuer ? null : FindStub(name, isExternal, server),
        };
    }

    /// <summary>Returns the user's responses. A third party without them gets an empty stub, so that it is never called.</summary>
    private ImmutableArray<StubResponse>? FindStub(string name, bool isExternal, Server server)
    {
        if (_settings.Stubs.TryGetValue(name, out var responses))
        {
            return responses;
        }

        var isThirdParty = isExternal && server.IsWeb && !_settings.Servers.ContainsKey(name);
        return isThirdParty ? [] : null;
    }
}
