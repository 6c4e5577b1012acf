using Spof.Manifests.EnvFiles;
using Spof.Shared;

namespace Spof.Manifests.Proxies;

/// <summary>Collects the routes and gaps of a proxy configuration and assigns each route a unique ID.</summary>
internal sealed class RouteCollector(ProxyConfigSource source)
{
    private readonly List<PendingRoute> _pendingRoutes = [];
    private readonly List<Gap> _gaps = [];
    private readonly SortedSet<int> _selfServedPorts = [];

    public ProxyConfigSource Source { get; } = source;

    public void AddGap(Gap gap) => _gaps.Add(gap);

    public void AddSelfServedPort(int? port)
    {
        if (port is { } portNumber)
        {
            _selfServedPorts.Add(portNumber);
        }
    }

    /// <summary>Adds a route, redacting any secrets in its path and evidence.</summary>
    /// <param name="port">The listening port, if there is exactly one.</param>
    /// <param name="host">The host name that the route matches, if there is exactly one.</param>
    /// <param name="path">The path that the route matches, or null for a whole listener.</param>
    /// <param name="backends">The backends that serve the route.</param>
    /// <param name="unknownReason">The reason why some or all backends are unknown, or null.</param>
    /// <param name="position">The location of the route.</param>
    /// <param name="evidenceText">The text of the route's evidence.</param>
    /// <param name="resilience">The proxy's timeouts and retries, or null if they are unknown.</param>
    /// <param name="rewrittenPathPrefix">The replacement for the matched path prefix, or null if the path is unchanged.</param>
    /// <param name="isSplit">Whether each backend serves a share of the requests, without failover.</param>
    /// <param name="weakness">The failover weakness of a route with several backends, or null.</param>
    /// <param name="authorizers">The servers that authorize the requests, or null.</param>
    public void AddRoute(
        int? port,
        string? host,
        string? path,
        IEnumerable<BackendDeclaration> backends,
        string? unknownReason,
        SourcePosition position,
        string evidenceText,
        Resilience? resilience = null,
        string? rewrittenPathPrefix = null,
        bool isSplit = false,
        Weakness? weakness = null,
        IEnumerable<PlatformDependency>? authorizers = null
    )
    {
        // Redact the path separately: text redaction cannot recognize the segments of a path that is a pattern.
        var redactedPath = path is null ? null : Redaction.RedactPath(path);
        var textWithRedactedPath = string.IsNullOrEmpty(path)
            ? evidenceText
            : evidenceText.Replace(path, redactedPath, StringComparison.Ordinal);
        var evidence = new Evidence(EvidenceLayer.Manifest, position, Redaction.RedactText(textWithRedactedPath));

        // A proxy that detects no failures never uses its backup backends.
        var reachableBackends = weakness?.Kind == WeaknessKind.NoFailover ? backends.Where(b => !b.IsBackup) : backends;
        _pendingRoutes.Add(
            new PendingRoute(
                port,
                host,
                redactedPath,
                rewrittenPathPrefix,
                [.. reachableBackends.Distinct()],
                resilience,
                unknownReason,
                evidence,
                isSplit,
                weakness,
                [.. authorizers ?? []]
            )
        );
    }

    /// <summary>Expands the container's <c>${NAME}</c> and <c>$NAME</c> variables, and preserves the proxy's own.</summary>
    public InterpolatedText ExpandVariables(string text) =>
        VariableInterpolator.Expand(text, name => Source.GetEnvironmentVariable(name) ?? PreserveProxyVariable(name));

    public BackendDeclaration? CreateBackend(string address, bool isBackup, SourcePosition at) =>
        ProxyAddressParser.Parse(address) is { } parsed
            ? new BackendDeclaration(parsed, Source.Scope, isBackup, new Evidence(EvidenceLayer.Manifest, at, parsed.ToString()))
            : null;

    public ProxyRoutes ToRoutes()
    {
        var routes = ImmutableArray.CreateBuilder<RouteDeclaration>(_pendingRoutes.Count);
        var unknowns = ImmutableArray.CreateBuilder<UnknownFact>();
        var unambiguousShortLocations = _pendingRoutes
            .GroupBy(d => d.ShortLocation, StringComparer.Ordinal)
            .Where(g => g.Count() == 1)
            .Select(g => g.Key)
            .ToHashSet(StringComparer.Ordinal);
        var usageCounts = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var route in _pendingRoutes)
        {
            var location = unambiguousShortLocations.Contains(route.ShortLocation) ? route.ShortLocation : route.LongLocation;
            var count = usageCounts[location] = usageCounts.GetValueOrDefault(location) + 1;
            var id = ChildId.Format(Source.WorkloadId, location + (count == 1 ? "" : "~" + count));
            routes.Add(
                new RouteDeclaration
                {
                    Id = id,
                    ProxyWorkloadId = Source.WorkloadId,
                    ListenPort = route.Port,
                    Host = route.Host,
                    Path = route.Path,
                    RewrittenPathPrefix = route.RewrittenPathPrefix,
                    Backends = route.Backends,
                    Authorizers = route.Authorizers,
                    IsSplit = route.IsSplit || (route.Backends.Length > 1 && route.Weakness?.Kind == WeaknessKind.NoFailover),
                    Weakness = route.Weakness,
                    BackendResilience = route.Resilience,
                    At = route.At,
                }
            );
            if (route.UnknownReason is { } reason)
            {
                unknowns.Add(new UnknownFact($"backends of {id}", reason, route.At.At) { UnresolvedCallerId = id });
            }
        }

        return new ProxyRoutes(routes.MoveToImmutable(), [.. _gaps])
        {
            Unknowns = unknowns.ToImmutable(),
            SelfServedPorts = [.. _selfServedPorts],
        };
    }

    /// <summary>Preserves a variable of the proxy itself, which is lowercase by convention.</summary>
    /// <returns>Null for an uppercase name, which is expected to come from the environment.</returns>
    private EnvVariable? PreserveProxyVariable(string name) =>
        name.AsSpan().IndexOfAnyInRange('a', 'z') < 0
            ? null
            : new EnvVariable(name, "${" + name + "}", null, new Evidence(EvidenceLayer.Manifest, Source.Origin, name));

    private sealed record PendingRoute(
        int? Port,
        string? Host,
        string? Path,
        string? RewrittenPathPrefix,
        ImmutableArray<BackendDeclaration> Backends,
        Resilience? Resilience,
        string? UnknownReason,
        Evidence At,
        bool IsSplit,
        Weakness? Weakness,
        ImmutableArray<PlatformDependency> Authorizers
    )
    {
        public string ShortLocation => Path ?? (Port is null ? Host ?? "" : ":" + Port);

        public string LongLocation => (Host ?? "") + (Port is null ? "" : ":" + Port) + Path;
    }
}
