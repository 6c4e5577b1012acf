using Spof.Manifests.EnvFiles;
using Spof.Text;

namespace Spof.Manifests.Proxies;

/// <summary>Gathers what a configuration says and gives every route an id of its own.</summary>
internal sealed class RouteCollector(ProxyConfigSource source)
{
    private readonly List<Draft> _drafts = [];
    private readonly List<Gap> _gaps = [];
    private readonly SortedSet<int> _ownPorts = [];

    public ProxyConfigSource Source { get; } = source;

    public void AddGap(Gap gap) => _gaps.Add(gap);

    public void AddOwnPort(int? port)
    {
        if (port is { } known)
        {
            _ownPorts.Add(known);
        }
    }

    /// <param name="port">Port it listens on, when it is just one.</param>
    /// <param name="host">Host name it is for, when it is for one.</param>
    /// <param name="path">Path it is for; null for a whole listener.</param>
    /// <param name="backends">What answers.</param>
    /// <param name="unknownReason">Why backends, or some of them, are not known; null when they are.</param>
    /// <param name="at">Where it stands.</param>
    /// <param name="shortText">The text of its evidence.</param>
    /// <param name="client">How the proxy calls what answers; null when that is not known.</param>
    /// <param name="sentPath">What it sends in place of the beginning of the path; null where it changes nothing.</param>
    /// <param name="isSplit">True when each backend answers some of the requests and none takes over for another.</param>
    /// <param name="weakness">What keeps one backend from taking over for another, if there are several.</param>
    public void AddRoute(
        int? port,
        string? host,
        string? path,
        IEnumerable<BackendDeclaration> backends,
        string? unknownReason,
        SourcePosition at,
        string shortText,
        Resilience? client = null,
        string? sentPath = null,
        bool isSplit = false,
        Weakness? weakness = null
    )
    {
        // The text mostly names the path; where that is a pattern, nobody else could tell its parts.
        var shownPath = path is null ? null : Redaction.Path(path);
        var evidence = new Evidence(
            EvidenceLayer.Manifest,
            at,
            Redaction.Text(string.IsNullOrEmpty(path) ? shortText : shortText.Replace(path, shownPath, StringComparison.Ordinal))
        );

        // Where no loss is noticed, no backup is ever asked.
        var asked = weakness?.Kind == WeaknessKind.NoFailover ? backends.Where(b => !b.IsBackup) : backends;
        _drafts.Add(
            new Draft(port, host, shownPath, sentPath, [.. asked.Distinct()], client, unknownReason, evidence, isSplit, weakness)
        );
    }

    /// <summary>Replaces <c>${NAME}</c> and <c>$NAME</c> of the container's environment; other dollar signs are the proxy's own.</summary>
    public InterpolatedText Expand(string text) =>
        Interpolation.Expand(text, name => Source.Environment(name) ?? OwnVariable(name));

    public BackendDeclaration? Backend(string address, bool isBackup, SourcePosition at) =>
        BackendAddress.Parse(address) is { } parsed
            ? new BackendDeclaration(parsed, Source.Scope, isBackup, new Evidence(EvidenceLayer.Manifest, at, parsed.ToString()))
            : null;

    public ProxyRoutes ToRoutes()
    {
        var routes = ImmutableArray.CreateBuilder<RouteDeclaration>(_drafts.Count);
        var unknowns = ImmutableArray.CreateBuilder<Unknown>();
        var shortIds = _drafts
            .GroupBy(d => d.ShortLocation, StringComparer.Ordinal)
            .Where(g => g.Count() == 1)
            .Select(g => g.Key)
            .ToHashSet(StringComparer.Ordinal);
        var taken = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var draft in _drafts)
        {
            var location = shortIds.Contains(draft.ShortLocation) ? draft.ShortLocation : draft.LongLocation;
            var count = taken[location] = taken.GetValueOrDefault(location) + 1;
            var id = Source.WorkloadId + "#" + location + (count == 1 ? "" : "~" + count);
            routes.Add(
                new RouteDeclaration
                {
                    Id = id,
                    ViaWorkloadId = Source.WorkloadId,
                    ListenPort = draft.Port,
                    Host = draft.Host,
                    Path = draft.Path,
                    SentPath = draft.SentPath,
                    Backends = draft.Backends,
                    IsSplit = draft.IsSplit || (draft.Backends.Length > 1 && draft.Weakness?.Kind == WeaknessKind.NoFailover),
                    Weakness = draft.Weakness,
                    Client = draft.Client,
                    At = draft.At,
                }
            );
            if (draft.UnknownReason is { } reason)
            {
                unknowns.Add(new Unknown($"backends of {id}", reason, draft.At.At) { LeadsFrom = id });
            }
        }

        return new ProxyRoutes(routes.MoveToImmutable(), [.. _gaps])
        {
            Unknowns = unknowns.ToImmutable(),
            OwnPorts = [.. _ownPorts],
        };
    }

    /// <summary>A variable of the proxy itself (lower case by custom) stays; one in capitals should come from the environment.</summary>
    private Variable? OwnVariable(string name) =>
        name.AsSpan().IndexOfAnyInRange('a', 'z') < 0
            ? null
            : new Variable(name, "${" + name + "}", null, new Evidence(EvidenceLayer.Manifest, Source.Origin, name));

    private sealed record Draft(
        int? Port,
        string? Host,
        string? Path,
        string? SentPath,
        ImmutableArray<BackendDeclaration> Backends,
        Resilience? Client,
        string? UnknownReason,
        Evidence At,
        bool IsSplit,
        Weakness? Weakness
    )
    {
        public string ShortLocation => Path ?? (Port is null ? Host ?? "" : ":" + Port);

        public string LongLocation => (Host ?? "") + (Port is null ? "" : ":" + Port) + Path;
    }
}
