using System.Collections.Concurrent;
using System.Net;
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
    private readonly Dictionary<PlannedProgram, Func<ProgramImage, RunningProgram>> _copyFactories = [];
    private readonly ConcurrentDictionary<string, bool> _blockedCalls = new();
    private Dictionary<PlannedDependency, StubServer> _stubs = [];

    /// <summary>The last byte of the loopback address for the next relay that needs its own.</summary>
    private byte _nextAddress = 2;

    public IReadOnlyList<RunningProgram> Programs => _programs;

    /// <summary>Gets the test issuer; null if no program uses it.</summary>
    public TestIssuer? Issuer { get; private set; }

    /// <summary>Gets a sentence for each host that a proxy refused, and for each stub that lacked a response.</summary>
    public IEnumerable<string> Warnings =>
        _stubs
            .Where(stub => stub.Value.HasUnmatchedRequests && !stub.Key.IsIssuer)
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
        var proxiedHosts = plan.Programs.SelectMany(program => program.Connections).Select(connection => connection.ProxiedHost);
        var certificate = Own(StubServer.CreateCertificate(proxiedHosts.OfType<string>().Distinct()));
        var environment = Own(
            new ProgramEnvironment(certificate.ExportCertificatePem(), await ResolveAllowedHostsAsync(cancellationToken))
        );

        // The ports of the programs stay reserved until all relays have theirs.
        var reservations = plan.Programs.ToDictionary(program => program, _ => Own(Loopback.Bind(Loopback.AnyPort)));
        _stubs = plan
            .Dependencies.Where(dependency => dependency.Stub is not null || dependency.IsIssuer)
            .ToDictionary(
                dependency => dependency,
                dependency => Own(new StubServer(head => Respond(dependency, head), certificate))
            );
        foreach (var program in plan.Programs)
        {
            var redirects = OpenRelays(program);
            var proxy = Own(new ForwardProxy(url => RouteProxiedRequest(program, url)));
            var endPoint = (IPEndPoint)reservations[program].LocalEndPoint!;
            var variables = environment.CreateVariables(program, endPoint, proxy.EndPoint, redirects);
            var command = environment.CreateCommand(dotnet, assemblies[program]);
            _programs.Add(Own(new RunningProgram(program, command, endPoint, variables)));
            _copyFactories[program] = image =>
            {
                var (assembly, folders) = image.CreateCopy();
                var ownEndPoint = FindFreeEndPoint();
                var ownVariables = environment.CreateVariables(program, ownEndPoint, proxy.EndPoint, [.. redirects, .. folders]);
                return new(program, environment.CreateCommand(dotnet, assembly), ownEndPoint, ownVariables)
                {
                    WorkingFolder = Path.GetDirectoryName(assembly),
                };
            };
        }

        reservations.Values.ToList().ForEach(socket => socket.Dispose());
        if (_relays.Find(item => item.Connection.Dependency.IsIssuer) is ({ }, { } connection, { } relay))
        {
            var authority = connection.CreateSettings(relay.EndPoint).Select(setting => setting.Value).FirstOrDefault();
            Issuer = Own(new TestIssuer(GetUser(), AddressRewriter.RewriteAsAuthority(authority, relay.EndPoint)));
        }
    }

    public RunningProgram GetProcess(PlannedProgram program) => _programs.First(running => running.Plan == program);

    /// <summary>Creates a further process of a program, with its own port and folders and the same relays. It is not started.</summary>
    public RunningProgram CreateCopy(PlannedProgram program, ProgramImage image) => Own(_copyFactories[program](image));

    /// <summary>Stops the process that serves a program, and sends its requests and calls to another one.</summary>
    public void ReplaceProcess(RunningProgram replacement)
    {
        var current = GetProcess(replacement.Plan);
        current.Dispose();
        _programs[_programs.IndexOf(current)] = replacement;
    }

    /// <summary>Returns the relays through which a program calls its dependencies.</summary>
    public List<Relay> GetRelaysOf(PlannedProgram caller) =>
        [.. _relays.Where(item => item.Caller == caller).Select(item => item.Relay)];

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
    /// Determines whether a program has connected to the server of a dependency without a relay. Clients of Redis Cluster and
    /// MongoDB do that after the server has announced its address.
    /// </summary>
    public bool IsBypassed(PlannedDependency dependency) =>
        _programs
            .SelectMany(program => program.Destinations)
            .Except(_relays.Select(item => item.Relay.EndPoint))
            .Any(destination =>
                plan.GetServers(dependency)
                    .Any(server =>
                        server.Port == destination.Port
                        && Loopback.Contains(server.Host) == IPAddress.IsLoopback(destination.Address)
                    )
            );

    /// <summary>Returns a resource, which is disposed with the test bed.</summary>
    public T Own<T>(T resource)
        where T : IDisposable
    {
        _resources.Push(resource);
        return resource;
    }

    public void Dispose()
    {
        while (_resources.TryPop(out var resource))
        {
            resource.Dispose();
        }
    }

    private static IPEndPoint FindFreeEndPoint()
    {
        using var socket = Loopback.Bind(Loopback.AnyPort);
        return (IPEndPoint)socket.LocalEndPoint!;
    }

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

    /// <summary>Returns the user of <c>prove.yml</c>. By default, it has the audiences and roles that the settings name.</summary>
    private TestUser GetUser()
    {
        var user = plan.Settings.SignIn!;
        return user with
        {
            Audiences = user.Audiences.IsEmpty
                ? FindValues(key => key.Contains("Audience", StringComparison.OrdinalIgnoreCase))
                : user.Audiences,
            Roles = user.Roles.IsEmpty ? FindValues(key => key.EndsWith("Role", StringComparison.OrdinalIgnoreCase)) : user.Roles,
        };

        ImmutableArray<string> FindValues(Func<string, bool> isMatch) =>
            [
                .. plan
                    .Programs.SelectMany(program => program.Configuration.Values)
                    .Where(setting => isMatch(setting.Key) && !bool.TryParse(setting.Value, out _))
                    .Select(setting => setting.Value)
                    .Distinct(),
            ];
    }

    private StubResponse? Respond(PlannedDependency dependency, HttpRequestHead head) =>
        dependency.IsIssuer ? Issuer?.Respond(head) : dependency.Stub?.FirstOrDefault(response => response.Matches(head));

    /// <summary>Opens the relays of a program, and returns the settings that lead it to them.</summary>
    private List<(string Key, string Value)> OpenRelays(PlannedProgram program)
    {
        var settings = program.Configuration.Variables.ToList();
        foreach (var connection in program.Connections)
        {
            var relay = OpenRelay(program, connection).EndPoint;
            settings.AddRange(connection.CreateSettings(relay));
            if (connection.PlaceholderName is { } name)
            {
                settings = settings.ConvertAll(setting =>
                    (
                        setting.Key,
                        RelayPlaceholder.Replace(
                            setting.Value,
                            name,
                            relay,
                            connection.Dependency.Technology.ConnectionStringFormat
                        )
                    )
                );
            }
        }

        return settings;
    }

    private EndPoint GetServer(PlannedConnection connection) =>
        connection switch
        {
            { Server: { } server } => server,
            { Dependency.Program: { } called } => GetProcess(called).EndPoint,
            _ => _stubs[connection.Dependency].EndPoint,
        };

    private Relay OpenRelay(PlannedProgram caller, PlannedConnection connection)
    {
        var address = connection.NeedsOwnAddress ? new IPAddress([127, 0, 0, _nextAddress++]) : IPAddress.Loopback;
        var endPoint = new IPEndPoint(address, connection.FixedPort);
        try
        {
            // Programs share the relay of an address in their code, and that of the issuer, whose URL is its name.
            var shared = _relays.Find(item =>
                item.Relay.EndPoint.Equals(endPoint) || (connection.Dependency.IsIssuer && item.Connection.Dependency.IsIssuer)
            );
            var relay = shared.Relay ?? Own(new Relay(endPoint, () => GetServer(connection)));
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
}
