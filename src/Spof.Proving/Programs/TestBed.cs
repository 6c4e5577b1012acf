using System.Collections.Concurrent;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using Spof.Proving.Network;
using Spof.Proving.Planning;

namespace Spof.Proving.Programs;

/// <summary>The programs of a plan with their relays, proxies and stubs. Disposing it stops all of them.</summary>
internal sealed class TestBed(ProofPlan plan) : IDisposable
{
    private readonly Stack<IDisposable> _resources = [];
    private readonly List<(PlannedProgram Caller, PlannedConnection Connection, Relay Relay)> _relays = [];
    private readonly List<RunningProgram> _programs = [];
    private readonly ConcurrentDictionary<string, bool> _blockedCalls = new();
    private Dictionary<PlannedDependency, StubServer> _stubs = [];
    private HashSet<int> _earlierClientPorts = [];

    /// <summary>The last byte of the loopback address for the next relay that needs its own.</summary>
    private byte _nextAddress = 2;

    public IReadOnlyList<RunningProgram> Programs => _programs;

    /// <summary>Gets a sentence for each host that a proxy refused, and for each stub that lacked a response.</summary>
    public IEnumerable<string> Warnings =>
        _stubs
            .Where(stub => stub.Value.HasUnmatchedRequests)
            .Select(stub =>
                $"The stub for {stub.Key.Name} answered 404, because {ProofSettings.FileName} has no matching response."
            )
            .Concat(_blockedCalls.Keys)
            .Order(StringComparer.Ordinal);

    /// <summary>Opens the relays and prepares the processes, without starting them.</summary>
    /// <param name="dotnet">The full path of the <c>dotnet</c> executable.</param>
    /// <param name="assemblies">The assembly of each program.</param>
    /// <param name="cancellationToken">Cancels the resolution of allowed hosts.</param>
    /// <exception cref="ProofException">A relay cannot listen on the port that it needs.</exception>
    public async Task OpenAsync(string dotnet, Dictionary<PlannedProgram, string> assemblies, CancellationToken cancellationToken)
    {
        _earlierClientPorts = [.. GetOpenConnections().Select(connection => connection.LocalEndPoint.Port)];
        var proxiedHosts = plan.Programs.SelectMany(program => program.Connections).Select(connection => connection.ProxiedHost);
        var certificate = Own(StubServer.CreateCertificate(proxiedHosts.OfType<string>().Distinct()));
        var environment = Own(
            new ProgramEnvironment(certificate.ExportCertificatePem(), await ResolveAllowedHostsAsync(cancellationToken))
        );

        // The ports of the programs stay reserved until all relays have theirs.
        var reservations = plan.Programs.ToDictionary(program => program, _ => Own(Loopback.Bind(Loopback.AnyPort)));
        _stubs = plan
            .Dependencies.Where(dependency => dependency.Stub is not null)
            .ToDictionary(dependency => dependency, dependency => Own(new StubServer(dependency.Stub!.Value, certificate)));
        foreach (var program in plan.Programs)
        {
            var relays = program.Connections.ConvertAll(connection =>
                (
                    Connection: connection,
                    Relay: OpenRelay(program, connection, connection.Server ?? FindServer(connection.Dependency))
                )
            );
            var proxy = Own(new ForwardProxy(url => RouteProxiedRequest(program, url)));
            var redirects = relays.SelectMany(item => item.Connection.CreateSettings(item.Relay.EndPoint));
            var endPoint = (IPEndPoint)reservations[program].LocalEndPoint!;
            var variables = environment.CreateVariables(program, endPoint, proxy.EndPoint, redirects);
            var command = environment.CreateCommand(dotnet, assemblies[program]);
            _programs.Add(Own(new RunningProgram(program, command, endPoint, variables)));
        }

        reservations.Values.ToList().ForEach(socket => socket.Dispose());

        DnsEndPoint FindServer(PlannedDependency dependency)
        {
            var endPoint = dependency.Program is { } called
                ? (IPEndPoint)reservations[called].LocalEndPoint!
                : _stubs[dependency].EndPoint;
            return new($"{endPoint.Address}", endPoint.Port);
        }
    }

    public RunningProgram GetProcess(PlannedProgram program) => _programs.First(running => running.Plan == program);

    /// <summary>Returns the relays to a dependency, from one program or from all.</summary>
    public List<Relay> GetRelays(PlannedDependency dependency, PlannedProgram? caller = null) =>
        [
            .. _relays
                .Where(item => item.Connection.Dependency == dependency && (caller is null || item.Caller == caller))
                .Select(item => item.Relay),
        ];

    /// <summary>Runs an action and returns the dependencies that received data meanwhile.</summary>
    public async Task<(T Result, HashSet<PlannedDependency> Called)> TraceAsync<T>(Func<Task<T>> action)
    {
        var before = _relays.ConvertAll(item => item.Relay.SentBytes);
        var result = await action();
        var active = _relays.Where((item, index) => item.Relay.SentBytes > before[index]);
        return (result, [.. active.Select(item => item.Connection.Dependency)]);
    }

    /// <summary>
    /// Determines whether a client that connected during this run reaches the server of a dependency without a relay. Clients
    /// of Redis Cluster, Kafka and MongoDB do that after the server has announced its address.
    /// </summary>
    public bool IsBypassed(PlannedDependency dependency)
    {
        var ports = plan.GetServers(dependency).Select(server => server.Port).ToHashSet();
        return GetOpenConnections()
            .Any(connection =>
                ports.Contains(connection.RemoteEndPoint.Port)
                && !_earlierClientPorts.Contains(connection.LocalEndPoint.Port)
                && !_relays.Exists(item => IsRelayed(connection, item.Relay))
                && IsServerAddress(dependency, connection.RemoteEndPoint.Address)
            );
    }

    public void Dispose()
    {
        while (_resources.TryPop(out var resource))
        {
            resource.Dispose();
        }
    }

    private static IEnumerable<TcpConnectionInformation> GetOpenConnections() =>
        IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpConnections().Where(item => item.State == TcpState.Established);

    private static IPAddress Normalize(IPAddress address) => address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;

    private static bool IsRelayed(TcpConnectionInformation connection, Relay relay) =>
        relay.HasConnectedFrom(connection.LocalEndPoint.Port)
        || relay.EndPoint.Equals(new IPEndPoint(Normalize(connection.RemoteEndPoint.Address), connection.RemoteEndPoint.Port));

    private bool IsServerAddress(PlannedDependency dependency, IPAddress address) =>
        plan.GetServers(dependency).Any(server => Loopback.Contains(server.Host) == IPAddress.IsLoopback(Normalize(address)));

    private async Task<List<IPAddress>> ResolveAllowedHostsAsync(CancellationToken cancellationToken)
    {
        var addresses = new List<IPAddress>();
        foreach (var host in plan.AllowedHosts)
        {
            try
            {
                addresses.AddRange(await Dns.GetHostAddressesAsync(host, cancellationToken));
            }
            catch (SocketException)
            {
                throw new ProofException($"The host '{host}' of --allow cannot be resolved.");
            }
        }

        return addresses;
    }

    private Relay OpenRelay(PlannedProgram caller, PlannedConnection connection, DnsEndPoint server)
    {
        var address = connection.NeedsOwnAddress ? new IPAddress([127, 0, 0, _nextAddress++]) : IPAddress.Loopback;
        var endPoint = new IPEndPoint(address, connection.FixedPort);
        try
        {
            // Programs that have the same address in their code share its relay.
            var relay = _relays.Find(item => item.Relay.EndPoint.Equals(endPoint)).Relay ?? Own(new Relay(endPoint, server));
            _relays.Add((caller, connection, relay));
            return relay;
        }
        catch (SocketException error)
        {
            throw new ProofException(
                $"{caller.Name} has no setting for the port of {connection.Dependency.Name}, so its relay must listen on {endPoint}: {error.Message}. Run the server on another port, and add its address under 'servers' in {ProofSettings.FileName}."
            );
        }
    }

    private EndPoint? RouteProxiedRequest(PlannedProgram caller, Uri url)
    {
        if (_relays.Find(item => item.Caller == caller && item.Connection.ProxiedHost == url.IdnHost).Relay is { } relay)
        {
            return relay.EndPoint;
        }

        if (Loopback.Contains(url.IdnHost) || plan.AllowedHosts.Contains(url.IdnHost, StringComparer.OrdinalIgnoreCase))
        {
            return new DnsEndPoint(url.IdnHost, url.Port);
        }

        _blockedCalls[$"{caller.Name} called {url.IdnHost}, which was blocked because it is not loopback."] = true;
        return null;
    }

    private T Own<T>(T resource)
        where T : IDisposable
    {
        _resources.Push(resource);
        return resource;
    }
}
