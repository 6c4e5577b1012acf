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

    private LocalConfiguration Configuration => program.Configuration;

    /// <summary>Plans the connection of a client in the code.</summary>
    /// <param name="client">The client.</param>
    /// <param name="dependency">The component that it calls.</param>
    /// <param name="timeouts">The timeouts of its connection string in production, on which the claims are based.</param>
    public void AddClient(CodeDependency client, PlannedDependency dependency, ImmutableArray<string> timeouts)
    {
        if (settings.Servers.TryGetValue(dependency.Name, out var configured) && configured is null)
        {
            dependency.UntestableReason = $"{ProofSettings.FileName} has no server for {dependency.Name}";
            return;
        }

        var key = FindKey(client.Address);
        var literal = client.Address.Endpoints.FirstOrDefault();
        if (!_redirected.Add(key is null ? $"{literal?.Host}:{literal?.Port}" : ConfigurationKey.Normalize(key)))
        {
            return;
        }

        var server = Server.FindByName(client.Technology) ?? Server.Tcp;
        var connection = (key, literal) switch
        {
            (not null, _) when server.IsWeb || dependency.Program is not null => PlanUrlSetting(key, literal, dependency),
            (not null, _) => PlanServerSetting(key, literal, server, dependency, timeouts),
            (_, not null) => PlanLiteral(literal, server, dependency),
            _ => null,
        };
        if (connection is not null)
        {
            program.Connections.Add(connection);
        }
        else
        {
            dependency.UntestableReason ??= $"the address that {program.Name} uses for {dependency.Name} cannot be redirected";
        }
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
        foreach (var (key, endpoint) in GetRemainingEndpoints().Where(setting => !IsHttp(setting.Endpoint)))
        {
            RefuseIfRemote(endpoint.Host, $"its setting '{key}'");
        }
    }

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
        if (dependency.Program is not null || dependency.Stub is not null)
        {
            return new(dependency, Server: null)
            {
                CreateSettings = relay => [(key, AddressRewriter.RewriteAsHttp(value, relay))],
            };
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
        if (value is null || parsed.Endpoints is not [var endpoint, ..])
        {
            program.MissingKeys.Add(key);
            errors.Add(
                $"{program.Name} has no local address for {dependency.Name}. Set '{key}' under 'programs' in {ProofSettings.FileName}."
            );
            return null;
        }

        if (UsesDiscovery(value, server))
        {
            dependency.UntestableReason = $"the client in {program.Name} discovers other addresses, which bypass the relay";
        }

        var portKey = parsed.Form == AddressForm.Word ? FindPortKey(key) : null;
        var port = portKey is null ? endpoint.Port : int.Parse(Configuration.Find(portKey)!, CultureInfo.InvariantCulture);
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
            RefuseIfRemote(literal.Host, "its code");
            return null;
        }

        var needsServer = dependency.Program is null && dependency.Stub is null;
        var address = needsServer ? FindServer(dependency, literal.Host, port, "its code") : null;
        if (needsServer && address is null)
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

    /// <summary>Returns the key next to a host key that holds a port, such as <c>RabbitMq:Port</c>; null if there is none.</summary>
    private string? FindPortKey(string hostKey)
    {
        var normalized = ConfigurationKey.Normalize(hostKey);
        var portKey = normalized[..(normalized.LastIndexOf(':') + 1)] + "Port";
        return ushort.TryParse(Configuration.Find(portKey), CultureInfo.InvariantCulture, out _) ? portKey : null;
    }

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
        if (Loopback.Contains(host) || allowedHosts.Contains(host, StringComparer.OrdinalIgnoreCase))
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

    private static bool UsesDiscovery(string value, Server server) =>
        server == Server.Redis
            ? value.Contains("serviceName=", StringComparison.OrdinalIgnoreCase)
            : server.HasMemberDiscovery && value.Contains("replicaSet=", StringComparison.OrdinalIgnoreCase);
}
