using Spof.Libraries;
using Spof.Proving.Network;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Decides which addresses of one program lead to which relay.</summary>
/// <param name="program">The program, which receives the connections.</param>
/// <param name="settings">The content of <c>prove.yml</c>.</param>
/// <param name="policy">Rejects the addresses that the program may not call.</param>
internal sealed class ConnectionPlanner(PlannedProgram program, ProofSettings settings, AddressPolicy policy)
{
    private readonly ConnectionFactory _factory = new(program, settings, policy);

    /// <summary>The configuration keys and the literal addresses that already lead to a relay.</summary>
    private readonly HashSet<string> _redirected = new(StringComparer.OrdinalIgnoreCase);

    private LocalConfiguration Configuration => program.Configuration;

    /// <summary>Plans one relay for each name in a placeholder. It must be the first step; no other changes those settings.</summary>
    /// <param name="findDependency">Returns the dependency for a name, or null if the name is not that of a placeholder.</param>
    public void AddPlaceholders(Func<string, PlannedDependency?> findDependency)
    {
        var placeholders =
            from setting in Configuration.Variables
            from name in RelayPlaceholder.FindNames(setting.Value)
            group setting.Key by name;
        foreach (var keys in placeholders)
        {
            if (findDependency(keys.Key) is not { } dependency)
            {
                continue;
            }

            _redirected.UnionWith(keys.Select(ConfigurationKey.Normalize));
            var server = dependency.NeedsServer
                ? policy.FindServer(dependency, "localhost", dependency.Technology.DefaultPort, "")
                : null;
            program.Connections.Add(new(dependency, server) { PlaceholderName = keys.Key });
        }

        foreach (var key in _redirected)
        {
            var setting = SettingFactory.Create(
                key,
                RelayPlaceholder.ReplaceWithLoopback(Configuration.Find(key) ?? ""),
                evidence: []
            );
            foreach (var endpoint in setting.Endpoints)
            {
                policy.CheckSetting(key, endpoint);
            }
        }
    }

    /// <summary>Plans the connection of a client in the code.</summary>
    /// <param name="client">The client.</param>
    /// <param name="dependency">The component that it calls.</param>
    /// <param name="timeouts">The timeouts of its connection string in production, on which the claims are based.</param>
    public void AddClient(CodeDependency client, PlannedDependency dependency, ImmutableArray<string> timeouts)
    {
        var key = Configuration.FindKey(client.Address);
        var literal = client.Address.Endpoints.FirstOrDefault();
        var server = Server.FindByName(client.Technology) ?? Server.Tcp;
        if (
            settings.IsTurnedOff(dependency.Name)
            || IsForOtherProvider(key, server)
            || !_redirected.Add(key is null ? $"{literal?.Host}:{literal?.Port}" : ConfigurationKey.Normalize(key))
        )
        {
            return;
        }

        var connection = (key, literal) switch
        {
            (not null, _) when server.IsWeb || dependency.Program is not null => _factory.CreateForUrlSetting(
                key,
                literal,
                dependency
            ),
            (not null, _) => _factory.CreateForServerSetting(key, literal, server, dependency, timeouts),
            (_, not null) when !dependency.IsIssuer => _factory.CreateForLiteral(literal, server, dependency),
            _ => null,
        };
        AddIfPlanned(connection);
    }

    /// <summary>
    /// Redirects the remaining settings that hold the local address of a server, such as the parts from which the code builds a
    /// connection string. A setting that fits several servers stays as it is.
    /// </summary>
    public void AddRemainingAddresses(IEnumerable<PlannedDependency> dependencies)
    {
        var servers = dependencies.Where(dependency => dependency.NeedsServer && !settings.IsTurnedOff(dependency.Name)).ToList();
        foreach (var (key, port, provider) in ListRemainingAddresses())
        {
            var candidates = servers.FindAll(dependency => IsAddressOf(dependency, port, provider));
            if (candidates.Count > 1)
            {
                candidates.RemoveAll(dependency => _factory.LiteralHosts.Exists(literal => literal.Dependency == dependency));
            }

            if (candidates is [var only] && _redirected.Add(key))
            {
                AddIfPlanned(_factory.CreateForServerSetting(key, literal: null, only.Technology, only, timeouts: []));
            }
        }

        // Without a port, only exclusion shows to which server a host name belongs.
        if (
            servers.FindAll(dependency => !program.Calls(dependency) && !dependency.Technology.IsWeb) is [var last]
            && ListRemainingAddresses().FindAll(address => address is { Port: null, Provider: null }) is [var host]
            && _redirected.Add(host.Key)
        )
        {
            AddIfPlanned(_factory.CreateForServerSetting(host.Key, literal: null, last.Technology, last, timeouts: []));
        }
    }

    /// <summary>Gives a reason to each dependency that the program has a client for, but no relay.</summary>
    public void MarkUntestableDependencies()
    {
        foreach (var dependency in program.DependenciesByClient.Values.Where(dependency => !program.Calls(dependency)))
        {
            var name = dependency.IsIssuer ? RelayPlaceholder.Issuer : dependency.Name;
            dependency.UntestableReason ??= _factory.MissingKeys.GetValueOrDefault(dependency) switch
            {
                _ when settings.IsTurnedOff(dependency.Name) => $"{ProofSettings.FileName} sets {dependency.Name} to 'none'",
                { } key => $"'{key}' has no local address; set it under 'settings' in {ProofSettings.FileName}",
                _ =>
                    $"no setting of {program.Name} is known to hold its address; write {{{{{name}}}}} in one in {ProofSettings.FileName}",
            };
        }

        program.MissingKeys.AddRange(_factory.MissingKeys.Values.Distinct());
    }

    /// <summary>Redirects the remaining URL settings that name another program, such as the clusters of a gateway.</summary>
    public void AddOtherProgramAddresses(
        IEnumerable<PlannedProgram> programs,
        Func<PlannedProgram, PlannedDependency> getDependency
    )
    {
        foreach (var (key, endpoint) in GetRemainingEndpoints().Where(setting => AddressPolicy.IsHttp(setting.Endpoint)).ToList())
        {
            var called = programs.FirstOrDefault(other => other != program && other.HasAddress(endpoint.Host, endpoint.Port));
            if (called is not null && _redirected.Add(key))
            {
                program.Connections.Add(_factory.CreateForUrlSetting(key, literal: null, getDependency(called))!);
            }
        }
    }

    /// <summary>Adds an error for each remaining remote address. HTTP requests need none, because the proxy refuses them.</summary>
    public void RefuseRemoteAddresses()
    {
        foreach (var (key, endpoint) in GetRemainingEndpoints())
        {
            policy.CheckSetting(key, endpoint);
        }

        // An address in the code is often the default of a setting that has a local value. If not, the guard stops the program.
        foreach (var (dependency, host) in _factory.LiteralHosts)
        {
            if (!program.Connections.Exists(connection => connection.Dependency.Technology == dependency.Technology))
            {
                policy.CheckLiteral(dependency, host);
            }
        }
    }

    private void AddIfPlanned(PlannedConnection? connection)
    {
        if (connection is not null)
        {
            program.Connections.Add(connection);
        }
    }

    /// <summary>Determines whether a setting that several database clients share has the connection string of another one.</summary>
    private bool IsForOtherProvider(string? key, Server server) =>
        server.IsRelational
        && key is not null
        && EndpointParser.Parse(Configuration.Find(key) ?? "").Provider is not ConnectionProvider.Unknown and var provider
        && provider != server.ConnectionStringFormat
        && program.Project.Dependencies.Any(other =>
            Configuration.FindKey(other.Address) == key && Server.FindByName(other.Technology)?.ConnectionStringFormat == provider
        );

    /// <summary>Returns the settings with a loopback address that lead to no relay. A bare host name has no provider.</summary>
    private List<(string Key, int? Port, ConnectionProvider? Provider)> ListRemainingAddresses() =>
        [
            .. from setting in GetRemainingEndpoints().DistinctBy(setting => setting.Key)
            where Loopback.Contains(setting.Endpoint.Host)
            select DescribeAddress(setting.Key, setting.Endpoint),
        ];

    private (string Key, int? Port, ConnectionProvider? Provider) DescribeAddress(string key, EndpointAddress endpoint)
    {
        var parsed = EndpointParser.Parse(Configuration.Find(key)!);
        return parsed.Form == AddressForm.Word ? (key, Configuration.FindPort(key), null) : (key, endpoint.Port, parsed.Provider);
    }

    private bool IsAddressOf(PlannedDependency dependency, int? port, ConnectionProvider? provider)
    {
        var technology = dependency.Technology;
        var isSameProvider = provider is not ConnectionProvider.Unknown && provider == technology.ConnectionStringFormat;
        port ??= isSameProvider ? technology.DefaultPort : null;
        var knownPorts = program
            .Connections.Where(connection => connection.Dependency == dependency)
            .Select(connection => connection.Server?.Port)
            .Append(settings.Servers.GetValueOrDefault(dependency.Name)?.Port);
        var isFirstAddress = !program.Calls(dependency) && (isSameProvider || port == technology.DefaultPort);
        return port is not null && (knownPorts.Contains(port) || isFirstAddress);
    }

    private IEnumerable<(string Key, EndpointAddress Endpoint)> GetRemainingEndpoints() =>
        from setting in Configuration.Values
        where !_redirected.Contains(setting.Key) && !setting.Key.StartsWith("Kestrel:", StringComparison.OrdinalIgnoreCase)
        from endpoint in SettingFactory.Create(setting.Key, setting.Value, evidence: []).Endpoints
        select (setting.Key, endpoint);
}
