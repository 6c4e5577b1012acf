using System.Net;
using Spof.Libraries;
using Spof.Proving.Network;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>Creates the connection that redirects one address of a program. Each method returns null if it cannot be redirected.</summary>
internal sealed class ConnectionFactory(PlannedProgram program, ProofSettings settings, AddressPolicy policy)
{
    /// <summary>The keys that should hold the address of a dependency, but have no local one.</summary>
    public Dictionary<PlannedDependency, string> MissingKeys { get; } = [];

    /// <summary>The hosts in the code that no relay can replace.</summary>
    public List<(PlannedDependency Dependency, string Host)> LiteralHosts { get; } = [];

    private LocalConfiguration Configuration => program.Configuration;

    public PlannedConnection? CreateForUrlSetting(string key, EndpointAddress? literal, PlannedDependency dependency)
    {
        var value = Configuration.Find(key) ?? literal?.ToString();
        if (!dependency.NeedsServer)
        {
            Func<string?, IPEndPoint, string> rewrite = dependency.IsIssuer
                ? AddressRewriter.RewriteAsAuthority
                : AddressRewriter.RewriteAsHttp;
            return new(dependency, Server: null) { CreateSettings = relay => [(key, rewrite(value, relay))] };
        }

        return CreateForServerSetting(key, literal, Server.Http, dependency, timeouts: []);
    }

    public PlannedConnection? CreateForServerSetting(
        string key,
        EndpointAddress? literal,
        Server server,
        PlannedDependency dependency,
        ImmutableArray<string> timeouts
    )
    {
        var format = server.ConnectionStringFormat;
        var value = Configuration.Find(key) ?? CreateDefaultValue(key, literal, server, dependency);
        var login = settings.Containers.Contains(dependency.Name) ? ServerImage.Find(server)?.JobLogin : null;
        value = value is null || login is null ? value : AddressRewriter.ReplaceLogin(value, format, login);
        var parsed = EndpointParser.Parse(value ?? "", format);
        if (value is null || parsed.Endpoints is not [var endpoint, ..] || IsBlockedByProxy(endpoint, dependency))
        {
            MissingKeys.TryAdd(dependency, key);
            return null;
        }

        if (UsesDiscovery(value, server))
        {
            dependency.UntestableReason = $"the client in {program.Name} discovers other addresses, which bypass the relay";
        }

        var portKey = parsed.Form == AddressForm.Word ? Configuration.FindPortKey(key) : null;
        var port = portKey is null ? endpoint.Port : Configuration.FindPort(key);
        port ??= GetDefaultPort(endpoint.Scheme, server);
        var serverPort = portKey is null ? Configuration.FindPublishedPort(key) ?? port : port;
        if (policy.FindServer(dependency, endpoint.Host, serverPort, $"its setting '{key}'") is not { } address)
        {
            return null;
        }

        var connection = new PlannedConnection(dependency, address);
        if (parsed.Form != AddressForm.Word)
        {
            return connection with { CreateSettings = relay => [(key, AddressRewriter.Rewrite(value, format, relay, timeouts))] };
        }

        var loginSettings = login is null ? [] : CreateLoginSettings(key, login);
        if (portKey is not null)
        {
            return connection with
            {
                CreateSettings = relay => [(key, $"{relay.Address}"), (portKey, $"{relay.Port}"), .. loginSettings],
            };
        }

        return connection with
        {
            FixedPort = port ?? address.Port,
            NeedsOwnAddress = true,
            CreateSettings = relay => [(key, $"{relay.Address}"), .. loginSettings],
        };
    }

    public PlannedConnection? CreateForLiteral(EndpointAddress literal, Server server, PlannedDependency dependency)
    {
        var port = literal.Port ?? GetDefaultPort(literal.Scheme, server);
        var isLocal = Loopback.Contains(literal.Host);
        if (!server.IsWeb && !AddressPolicy.IsHttp(literal))
        {
            LiteralHosts.Add((dependency, literal.Host));
            return null;
        }

        var address = dependency.NeedsServer ? policy.FindServer(dependency, literal.Host, port, "its code") : null;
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

    /// <summary>Returns the settings beside a host key that hold its user and its password.</summary>
    private List<(string, string)> CreateLoginSettings(string hostKey, ServerLogin login)
    {
        (string Word, string? Value)[] parts = [("User", login.User), ("UserName", login.User), ("Password", login.Password)];
        return
        [
            .. from part in parts
            from key in Configuration.FindRelatedKeys(hostKey, part.Word).Take(1)
            select (key, part.Value ?? ""),
        ];
    }

    /// <summary>Returns the connection string of the container that runs a server, in a CI job or in the development setup.</summary>
    private string? FindContainerValue(Server server, PlannedDependency dependency)
    {
        if (settings.Containers.Contains(dependency.Name) && ServerImage.Find(server) is { } image)
        {
            return image.FormatConnectionString("localhost", image.JobLogin, database: null);
        }

        return Configuration.Development.FindServer(server) is { ConnectionString: { } value } container
            ? DevelopmentSettings.Localize(value, container, port: null)
            : null;
    }

    /// <summary>Returns a value for a key that no local file sets, if a container or the address alone is enough to connect.</summary>
    private string? CreateDefaultValue(string key, EndpointAddress? literal, Server server, PlannedDependency dependency)
    {
        var isHostName = NameTokenizer.SplitIntoWords(key) is [.., "host" or "hostname" or "server"] or [.., "host", "name"];
        if (!isHostName && FindContainerValue(server, dependency) is { } value && (server.IsRelational || literal is null))
        {
            return value;
        }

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

    private bool IsBlockedByProxy(ParsedEndpoint endpoint, PlannedDependency dependency) =>
        endpoint.Scheme is "http" or "https"
        && !policy.IsAllowed(endpoint.Host)
        && !settings.Servers.ContainsKey(dependency.Name);
}
