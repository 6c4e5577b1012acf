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
    private readonly Dictionary<string, PlannedDependency> _dependencies = new(StringComparer.Ordinal);

    private ProofPlanner(SystemModel system, DeploymentTarget target, ProofSettings settings)
    {
        (_system, _target, _settings) = (system, target, settings);
        _services = new(target);
        _components = target.Components.DistinctBy(component => component.Id).ToDictionary(component => component.Id);
    }

    /// <summary>Creates the plan for the analyzed deployment that runs the most programs.</summary>
    /// <param name="system">The result of a scan in this process.</param>
    /// <param name="root">The repository.</param>
    /// <param name="settings">The content of <c>prove.yml</c>.</param>
    /// <param name="allowedHosts">The hosts besides loopback that the programs may call.</param>
    /// <exception cref="ProofException">There is no program, or a configuration file is invalid.</exception>
    /// <exception cref="SettingsException">The settings name a component that does not exist.</exception>
    public static ProofPlan CreatePlan(
        SystemModel system,
        ScanRoot root,
        ProofSettings settings,
        ImmutableArray<string> allowedHosts
    )
    {
        if (system.AnalyzedTargets.MaxBy(target => target.Programs.Length) is not { Programs.IsEmpty: false } target)
        {
            throw new ProofException("The analyzed deployment runs no C# program. Run 'spof doctor' for the reason.");
        }

        return new ProofPlanner(system, target, settings).CreatePlan(root, allowedHosts);
    }

    private ProofPlan CreatePlan(ScanRoot root, ImmutableArray<string> allowedHosts)
    {
        foreach (var component in _target.Components.Where(c => c.PartOf is null && !_settings.Excluded.Contains(c.Name)))
        {
            if (_target.Programs.FirstOrDefault(project => component.Projects.Contains(project.Id)) is { } project)
            {
                var file = Path.GetFullPath(project.Path, root.Folder);
                var overrides = _settings.Settings.Concat(_settings.Programs.GetValueOrDefault(component.Name) ?? []);
                _programs.Add(new(component, project, file, new(root, file, _settings.Environment, overrides)));
            }
        }

        var errors = new List<string>();
        foreach (var program in _programs)
        {
            var connections = new ConnectionPlanner(program, _settings, allowedHosts, errors);
            foreach (var client in program.Project.Dependencies.DistinctBy(client => client.Id))
            {
                var calls = FindCalls(program, client);
                if (FindDependency(program, client, calls) is { } dependency)
                {
                    program.DependenciesByClient[client.Id] = dependency;
                    var setting = calls.Find(call => call.CodeDependencyIds.Length == 1)?.AddressSetting;
                    connections.AddClient(client, dependency, setting?.TimeoutOptions ?? []);
                }
            }

            connections.AddOtherProgramAddresses(_programs, other => GetDependency([other.ComponentId], client: null));
            connections.RefuseRemoteAddresses();
        }

        ValidateNames();
        var dependencies = _dependencies.Values.OrderBy(dependency => dependency.Name, StringComparer.Ordinal);
        return new(_system, _target, [.. _programs], [.. dependencies], allowedHosts, [.. errors.Distinct()]);
    }

    private void ValidateNames()
    {
        var names = _target
            .Components.Where(c => c.CanFail && c.PartOf is null)
            .Select(c => c.Name)
            .Union(_dependencies.Keys)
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
        var ids = calls.SelectMany(call => GetTargetsOfClient(call, client)).Select(GetServerId).Distinct().ToImmutableArray();
        return ids.IsEmpty ? FindUnlinkedDependency(program, client) : GetDependency(ids, client);
    }

    /// <summary>
    /// Returns the dependency of a client whose server in production is unknown, if a route uses it and it has a local address.
    /// It is named after its configuration key or its host.
    /// </summary>
    private PlannedDependency? FindUnlinkedDependency(PlannedProgram program, CodeDependency client)
    {
        var isUsed = program.Project.Entries.Any(entry => entry.Needs.Any(need => need.Dependency == client.Id));
        var key = client.Address.Key;
        var value = key is null ? client.Address.Endpoints.FirstOrDefault()?.ToString() : program.Configuration.Find(key);
        if (!isUsed || EndpointParser.Parse(value ?? "").Endpoints is not [var endpoint, ..])
        {
            return null;
        }

        if (_programs.Find(other => other != program && other.HasAddress(endpoint.Host, endpoint.Port)) is { } called)
        {
            return GetDependency([called.ComponentId], client);
        }

        var name = key ?? endpoint.Host;
        var server = Server.FindByName(client.Technology);
        var dependency = new PlannedDependency(name, componentIds: [])
        {
            Stub = FindStub(name, isExternal: !Loopback.Contains(endpoint.Host), server),
            IsBroker = server?.Kind == ServerKind.Broker,
        };
        _dependencies.TryAdd(name, dependency);
        return _dependencies[name];
    }

    /// <summary>An edge for a client and its fallbacks lists one target for each of them.</summary>
    private static ImmutableArray<string> GetTargetsOfClient(Dependency call, CodeDependency client) =>
        call.CodeDependencyIds.Length == call.Targets.Length && call.CodeDependencyIds.Contains(client.Id)
            ? [call.Targets[call.CodeDependencyIds.IndexOf(client.Id)]]
            : call.Targets;

    /// <summary>Returns the program of a route, the broker of a queue, or else the component itself.</summary>
    private string GetServerId(string id) => _components.GetValueOrDefault(id)?.HostedBy ?? _services.GetOwnerId(id);

    private PlannedDependency GetDependency(ImmutableArray<string> ids, CodeDependency? client)
    {
        var main = ids.Select(id => _components[id])
            .OrderBy(component => component.Kind == ComponentKind.Coordination)
            .ThenBy(component => component.Name.Length)
            .First();
        if (_dependencies.TryGetValue(main.Name, out var existing))
        {
            return existing;
        }

        var server = Server.FindByName(client?.Technology ?? "");
        var program = _programs.Find(candidate => candidate.ComponentId == main.Id);
        return _dependencies[main.Name] = new(main.Name, ids)
        {
            Program = program,
            Stub = program is null ? FindStub(main.Name, main.IsExternal, server) : null,
            IsBroker = server?.Kind == ServerKind.Broker,
        };
    }

    /// <summary>Returns the user's responses. A third party without them gets an empty stub, so that it is never called.</summary>
    private ImmutableArray<StubResponse>? FindStub(string name, bool isExternal, Server? server)
    {
        if (_settings.Stubs.TryGetValue(name, out var responses))
        {
            return responses;
        }

        var isThirdParty = isExternal && server?.IsWeb == true && !_settings.Servers.ContainsKey(name);
        return isThirdParty ? [] : null;
    }
}
