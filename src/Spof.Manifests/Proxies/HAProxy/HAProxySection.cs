namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>A frontend, backend or listen section.</summary>
internal sealed class HAProxySection(string kind, string name, SourcePosition at)
{
    private static readonly Remedy CheckPages = BackendFailover.HealthCheck("Add 'option httpchk', and 'check' to each server.");

    /// <summary>frontend, backend or listen.</summary>
    public string Kind { get; } = kind;

    public string Name { get; } = name;

    public SourcePosition At { get; } = at;

    public List<(int? Port, SourcePosition At)> Binds { get; } = [];

    public List<BackendDeclaration> Servers { get; } = [];

    /// <summary>Servers that are no backups and are never asked for their health.</summary>
    public List<BackendDeclaration> Unchecked { get; } = [];

    /// <summary>
    /// Those that decide: without a check a server that is lost keeps its share of the requests, and its backup never gets one (run with HAProxy 2.6.12 and 3.4.0).
    /// </summary>
    public IReadOnlyList<BackendDeclaration> AskedServers =>
        NoticesLosses ? Servers
        : Limits.Redispatches ? Servers.FindAll(s => !s.IsBackup)
        : Unchecked;

    /// <summary>What keeps a server from taking over the requests of another; null where nothing does.</summary>
    public Weakness? Weakness =>
        Servers.Count < 2 || UnknownReason is not null ? null
        : !NoticesLosses && (!Limits.Redispatches || AskedServers.Count == 1)
            ? BackendFailover.None("HAProxy", Limits.IsHttp ? CheckPages : new("Add 'check' to each server."))
        : !Limits.IsHttp || (NoticesLosses && Limits.ChecksPages) ? null
        : BackendFailover.Partial("HAProxy", noticesFrozen: false, noticesErrors: false, CheckPages);

    private bool NoticesLosses => Unchecked.Count == 0 || UnknownReason is not null;

    /// <summary>Why servers of it are not known; null when all are.</summary>
    public string? UnknownReason { get; set; }

    public HAProxyLimits Limits { get; set; } = HAProxyLimits.None;

    public string? DefaultBackend { get; set; }

    public SourcePosition? DefaultBackendAt { get; set; }

    /// <summary>Backends that are used under a condition, in order.</summary>
    public List<(string Backend, IReadOnlyList<string> Condition, SourcePosition At)> Uses { get; } = [];

    /// <summary>Access lists by name; the tests of several lines are one list.</summary>
    public Dictionary<string, List<HAProxyTest>> AccessLists { get; } = new(StringComparer.Ordinal);
}
