using System.Globalization;
using System.Net;
using Spof.Libraries;
using Spof.Proving.Network;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Plans how each address of one program is redirected to a relay, and rejects addresses that are not loopback.</summary>
/// <param name="program">The program, which receives the connections.</param>
/// <param name="settings">The content of <c>prove.yml</c>.</param>
/// <param name="allowedHosts">The hosts besides loopback that the program may call.</param>
/// <param name="errors">The list that receives the problems.</param>
internal sealed class ConnectionPlanner(
    PlannedProgram program,
    ProofSettings settings,
    ImmutableArray<string> allowedHosts,
    List<string> errors
)
{
    /// <summary>The configuration keys and the literal addresses that already lead to a relay.</summary>
    private readonly HashSet<string> _redirected = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The keys that should hold the address of a dependency, but have no local one.</summary>
    private readonly Dictionary<PlannedDependency, string> _missingKeys = [];

    /// <summary>The hosts in the code that no relay can replace.</summary>
    private readonly List<(PlannedDependency Dependency, string Host)> _literalHosts = [];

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
                ? FindServer(dependency, "localhost", dependency.Technology.DefaultPort, "")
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
            foreach (var endpoint in setting.Endpoints.Where(MayConnectDirectly))
            {
                RefuseIfRemote(endpoint.Host, $"its setting '{key}'");
            }
        }
    }

    /// <summary>Plans the connection of a client in the code.</summary>
    /// <param name="client">The client.</param>
    /// <param name="dependency">The component that it calls.</param>
    /// <param name="timeouts">The timeouts of its connection string in production, on which the claims are based.</param>
    public void AddClient(CodeDependency client, PlannedDependency dependency, ImmutableArray<string> timeouts)
    {
        var key = FindKey(client.Address);
        var literal = client.Address.Endpoints.FirstOrDefault();
        var server = Server.FindByName(client.Technology) ?? Server.Tcp;
        if (
            IsTurnedOff(dependency)
            || IsForOtherProvider(key, server)
            || !_redirected.Add(key is null ? $"{literal?.Host}:{literal?.Port}" : ConfigurationKey.Normalize(key))
        )
        {
            return;
        }

        var connection = (key, literal) switch
        {
            (not null, _) when server.IsWeb || dependency.Program is not null => PlanUrlSetting(key, literal, dependency),
            (not null, _) => PlanServerSetting(key, literal, server, dependency, timeouts),
            (_, not null) when !dependency.IsIssuer => PlanLiteral(literal, server, dependency),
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
        var servers = dependencies.Where(dependency => dependency.NeedsServer && !IsTurnedOff(dependency)).ToList();
        foreach (var (key, port, provider) in ListRemainingAddresses())
        {
            var candidates = servers.FindAll(dependency => IsAddressOf(dependency, port, provider));
            if (candidates.Count > 1)
            {
                candidates.RemoveAll(dependency => _literalHosts.Exists(literal => literal.Dependency == dependency));
            }

            if (candidates is [var only] && _redirected.Add(key))
            {
                AddIfPlanned(PlanServerSetting(key, literal: null, only.Technology, only, timeouts: []));
            }
        }

        // Without a port, only exclusion shows to which server a host name belongs.
        if (
            servers.FindAll(dependency => !program.Calls(dependency) && !dependency.Technology.IsWeb) is [var last]
            && ListRemainingAddresses().FindAll(address => address is { Port: null, Provider: null }) is [var host]
            && _redirected.Add(host.Key)
        )
        {
            AddIfPlanned(PlanServerSetting(host.Key, literal: null, last.Technology, last, timeouts: []));
        }
    }

    /// <summary>Gives a reason to each dependency that the program has a client for, but no relay.</summary>
    public void MarkUntestableDependencies()
    {
        foreach (var dependency in program.DependenciesByClient.Values.Where(dependency => !program.Calls(dependency)))
        {
            var name = dependency.IsIssuer ? RelayPlaceholder.Issuer : dependency.Name;
            dependency.UntestableReason ??= _missingKeys.GetValueOrDefault(dependency) switch
            {
                _ when IsTurnedOff(dependency) => $"{ProofSettings.FileName} has no server for {dependency.Name}",
                { } key => $"'{key}' has no local address; set it under 'settings' in {ProofSettings.FileName}",
                _ =>
                    $"no setting of {program.Name} is known to hold its address; write {{{{{name}}}}} in one in {ProofSettings.FileName}",
            };
        }

        program.MissingKeys.AddRange(_missingKeys.Values.Distinct());
    }

    /// <summary>Redirects the remaining URL settings that name another program, such as the clusters of a gateway.</summary>
    public void AddOtherProgramAddresses(
        IEnumerable<PlannedProgram> programs,
        Func<PlannedProgram, PlannedDependency> getDependency
    )
    {
        foreach (var (key, endpoint) in GetRemainingEndpoints().Where(setting => IsHttp(setting.Endpoint)).ToList())
        {
            var called = programs.FirstOrDefault(other => other != program && other.HasAddress(endpoint.Host, endpoint.Port));
            if (called is not null && _redirected.Add(key))
            {
                program.Connections.Add(PlanUrlSetting(key, literal: null, getDependency(called))!);
            }
        }
    }

    /// <summary>Adds an error for each remaining remote address. HTTP requests need none, because the proxy refuses them.</summary>
    public void RefuseRemoteAddresses()
    {
        foreach (var (key, endpoint) in GetRemainingEndpoints().Where(setting => MayConnectDirectly(setting.Endpoint)))
        {
            RefuseIfRemote(endpoint.Host, $"its setting '{key}'");
        }

        // An address in the code is often the default of a setting that has a local value. If not, the guard stops the program.
        foreach (var (dependency, host) in _literalHosts)
        {
            var isReplaced = program.Connections.Exists(connection => connection.Dependency.Technology == dependency.Technology);
            if (!isReplaced && !IsAllowed(host))
            {
                errors.Add(
                    $"{program.Name} would connect to '{host}', from its code, which is not loopback. If it does not use that address here, set '{dependency.Name}' to none under 'servers' in {ProofSettings.FileName}; otherwise, add --allow {host}."
                );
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

    private bool IsBlockedByProxy(ParsedEndpoint endpoint, PlannedDependency dependency) =>
        endpoint.Scheme is "http" or "https" && !IsAllowed(endpoint.Host) && !settings.Servers.ContainsKey(dependency.Name);

    private bool IsAllowed(string host) =>
        Loopback.Contains(host) || allowedHosts.Contains(host, StringComparer.OrdinalIgnoreCase);

    private bool IsTurnedOff(PlannedDependency dependency) =>
        settings.Servers.TryGetValue(dependency.Name, out var configured) && configured is null;

    /// <summary>Determines whether a setting that several database clients share has the connection string of another one.</summary>
    private bool IsForOtherProvider(string? key, Server server) =>
        server.IsRelational
        && key is not null
        && EndpointParser.Parse(Configuration.Find(key) ?? "").Provider is not ConnectionProvider.Unknown and var provider
        && provider != server.ConnectionStringFormat
        && program.Project.Dependencies.Any(other =>
            FindKey(other.Address) == key && Server.FindByName(other.Technology)?.ConnectionStringFormat == provider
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
        return parsed.Form == AddressForm.Word ? (key, FindPort(key), null) : (key, endpoint.Port, parsed.Provider);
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

    /// <summary>Text that stands in for an address, and the <c>api://</c> ID of an Entra ID application, lead to no server.</summary>
    private static bool MayConnectDirectly(EndpointAddress endpoint) =>
        !IsHttp(endpoint) && endpoint.Scheme != "api" && !endpoint.Host.Any(c => c is ' ' or '<' or '{' or '$');

    private static bool IsHttp(EndpointAddress endpoint) => endpoint.Scheme?.StartsWith("http", StringComparison.Ordinal) == true;

    private IEnumerable<(string Key, EndpointAddress Endpoint)> GetRemainingEndpoints() =>
        from setting in Configuration.Values
        where !_redirected.Contains(setting.Key) && !setting.Key.StartsWith("Kestrel:", StringComparison.OrdinalIgnoreCase)
        from endpoint in SettingFactory.Create(setting.Key, setting.Value, evidence: []).Endpoints
        select (setting.Key, endpoint);

    /// <summary>Returns the first key of an address that has a local value, or else its first key.</summary>
    private string? FindKey(CodeAddress address)
    {
        for (var candidate = address; candidate?.Key is { } key; candidate = candidate.Otherwise)
        {
            if (Configuration.Find(key) is not null)
            {
                return key;
            }
        }

        return address.Key;
    }

    private PlannedConnection? PlanUrlSetting(string key, EndpointAddress? literal, PlannedDependency dependency)
    {
        var value = Configuration.Find(key) ?? literal?.ToString();
        if (!dependency.NeedsServer)
        {
            Func<string?, IPEndPoint, string> rewrite = dependency.IsIssuer
                ? AddressRewriter.RewriteAsAuthority
                : AddressRewriter.RewriteAsHttp;
            return new(dependency, Server: null) { CreateSettings = relay => [(key, rewrite(value, relay))] };
        }

        return PlanServerSetting(key, literal, Server.Http, dependency, timeouts: []);
    }

    private PlannedConnection? PlanServerSetting(
        string key,
        EndpointAddress? literal,
        Server server,
        PlannedDependency dependency,
        ImmutableArray<string> timeouts
    )
    {
        var format = server.ConnectionStringFormat;
        var value = Configuration.Find(key) ?? CreateDefaultValue(literal, server, dependency);
        var parsed = EndpointParser.Parse(value ?? "", format);
        if (value is null || parsed.Endpoints is not [var endpoint, ..] || IsBlockedByProxy(endpoint, dependency))
        {
            _missingKeys.TryAdd(dependency, key);
            return null;
        }

        if (UsesDiscovery(value, server))
        {
            dependency.UntestableReason = $"the client in {program.Name} discovers other addresses, which bypass the relay";
        }

        var portKey = parsed.Form == AddressForm.Word ? FindPortKey(key) : null;
        var port = portKey is null ? endpoint.Port : FindPort(key);
        port ??= GetDefaultPort(endpoint.Scheme, server);
        if (FindServer(dependency, endpoint.Host, port, $"its setting '{key}'") is not { } address)
        {
            return null;
        }

        var connection = new PlannedConnection(dependency, address);
        if (parsed.Form != AddressForm.Word)
        {
            return connection with { CreateSettings = relay => [(key, AddressRewriter.Rewrite(value, format, relay, timeouts))] };
        }

        if (portKey is not null)
        {
            return connection with { CreateSettings = relay => [(key, $"{relay.Address}"), (portKey, $"{relay.Port}")] };
        }

        return connection with
        {
            FixedPort = port ?? address.Port,
            NeedsOwnAddress = true,
            CreateSettings = relay => [(key, $"{relay.Address}")],
        };
    }

    private PlannedConnection? PlanLiteral(EndpointAddress literal, Server server, PlannedDependency dependency)
    {
        var port = literal.Port ?? GetDefaultPort(literal.Scheme, server);
        var isLocal = Loopback.Contains(literal.Host);
        if (!server.IsWeb && !IsHttp(literal))
        {
            _literalHosts.Add((dependency, literal.Host));
            return null;
        }

        var address = dependency.NeedsServer ? FindServer(dependency, literal.Host, port, "its code") : null;
        if (dependency.NeedsServer && address is null)
        {
            return null;
        }

        if (isLocal)
        {
            return port is null || address?.Port == port ? null : new(dependency, address) { FixedPort = port.Value };
        }

        // A client with service discovery reads the setting. Any other client sends the host name to the proxy.
        var name = HostPortParser.RemoveEndpointName(literal.Host);
        return new(dependency, address)
        {
            ProxiedHost = literal.Host,
            CreateSettings = relay => dependency.Stub is null ? [($"services:{name}:http:0", $"http://{relay}")] : [],
        };
    }

    /// <summary>Returns a value for a key that no local file sets, if the address alone is enough to connect.</summary>
    private string? CreateDefaultValue(EndpointAddress? literal, Server server, PlannedDependency dependency)
    {
        var address = settings.Servers.GetValueOrDefault(dependency.Name);
        return server switch
        {
            { IsRelational: true } => null,
            _ when literal is not null => (literal with { Database = null }).ToString(),
            _ when address is null => null,
            { IsWeb: true } => $"http://{address.Host}:{address.Port}",
            { ConnectionStringFormat: ConnectionProvider.Redis } => $"{address.Host}:{address.Port}",
            _ => null,
        };
    }

    /// <summary>
    /// Returns the key that holds the port for a host key, such as <c>RabbitMq:Port</c> or <c>DB_PORT</c>; null if there is none.
    /// </summary>
    private string? FindPortKey(string hostKey)
    {
        var normalized = ConfigurationKey.Normalize(hostKey);
        var sectionLength = normalized.LastIndexOf(':') + 1;
        var candidates = Enumerable
            .Range(sectionLength, normalized.Length - sectionLength + 1)
            .Reverse()
            .Select(length => normalized[..length] + "Port");

        // An environment variable must keep its case.
        return candidates
            .Where(key => ushort.TryParse(Configuration.Find(key), CultureInfo.InvariantCulture, out _))
            .Where(key => key.Length > "Port".Length || normalized.Equals("Host", StringComparison.OrdinalIgnoreCase))
            .Select(key => Configuration.Values.Keys.First(other => other.Equals(key, StringComparison.OrdinalIgnoreCase)))
            .FirstOrDefault();
    }

    private int? FindPort(string hostKey) =>
        FindPortKey(hostKey) is { } key ? int.Parse(Configuration.Find(key)!, CultureInfo.InvariantCulture) : null;

    /// <summary>Returns the server that <c>prove.yml</c> names, or else the given one. Returns null after an error.</summary>
    private DnsEndPoint? FindServer(PlannedDependency dependency, string host, int? port, string source)
    {
        if (settings.Servers.GetValueOrDefault(dependency.Name) is { } configured)
        {
            return RefuseIfRemote(configured.Host, ProofSettings.FileName) ? null : configured;
        }

        if (RefuseIfRemote(host, source))
        {
            return null;
        }

        if (port is null or <= 0 or > IPEndPoint.MaxPort)
        {
            errors.Add($"The port of {dependency.Name} is unknown. Add its address under 'servers' in {ProofSettings.FileName}.");
            return null;
        }

        return new(host is "." or "(local)" ? "localhost" : host, port.Value);
    }

    private bool RefuseIfRemote(string host, string source)
    {
        if (IsAllowed(host))
        {
            return false;
        }

        errors.Add(
            $"{program.Name} would connect to '{host}', from {source}, which is not loopback. Use a local server, or add --allow {host}."
        );
        return true;
    }

    private static int? GetDefaultPort(string? scheme, Server server) =>
        scheme switch
        {
            "http" => 80,
            "https" => 443,
            _ => server.DefaultPort,
        };

    /// <summary>A Kafka client always follows the addresses of its brokers, and its native sockets are not observed.</summary>
    private static bool UsesDiscovery(string value, Server server) =>
        server == Server.Kafka
        || (server == Server.Redis && value.Contains("serviceName=", StringComparison.OrdinalIgnoreCase))
        || (server.HasMemberDiscovery && value.Contains("replicaSet=", StringComparison.OrdinalIgnoreCase));
}
