namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>A frontend, backend or listen section.</summary>
internal sealed class HAProxySection(string kind, string name, SourcePosition at)
{
    private static readonly Remedy CheckPages = BackendFailover.HealthCheck("Add 'option httpchk', and 'check' to each server.");

    /// <summary>Gets the section keyword: "frontend", "backend" or "listen".</summary>
    public string Kind { get; } = kind;

    public string Name { get; } = name;

    public SourcePosition At { get; } = at;

    public List<(int? Port, SourcePosition At)> Binds { get; } = [];

    public List<BackendDeclaration> Servers { get; } = [];

    /// <summary>Gets the servers that are not backups and have no health check.</summary>
    public List<BackendDeclaration> Unchecked { get; } = [];

    /// <summary>Gets the servers that determine the availability of the section.</summary>
    /// <remarks>
    /// Without a health check, a failed server keeps its share of the requests and its backup gets none (measured with HAProxy
    /// 2.6.12 and 3.4.0).
    /// </remarks>
    public IReadOnlyList<BackendDeclaration> AskedServers
    {
        get
        {
            if (NoticesLosses)
            {
                return Servers;
            }

            return Limits.Redispatches ? Servers.FindAll(s => !s.IsBackup) : Unchecked;
        }
    }

    /// <summary>Gets the weakness that prevents failover between the servers, or null if there is none.</summary>
    public Weakness? Weakness
    {
        get
        {
            if (Servers.Count < 2 || UnknownReason is not null)
            {
                return null;
            }

            if (!NoticesLosses && (!Limits.Redispatches || AskedServers.Count == 1))
            {
                return BackendFailover.None("HAProxy", Limits.IsHttp ? CheckPages : new("Add 'check' to each server."));
            }

            if (!Limits.IsHttp || (NoticesLosses && Limits.ChecksPages))
            {
                return null;
            }

            return BackendFailover.Partial("HAProxy", noticesFrozen: false, noticesErrors: false, CheckPages);
        }
    }

    private bool NoticesLosses => Unchecked.Count == 0 || UnknownReason is not null;

    /// <summary>Gets or sets the reason why some servers are unknown, or null if all are known.</summary>
    public string? UnknownReason { get; set; }

    public HAProxyLimits Limits { get; set; } = HAProxyLimits.None;

    public string? DefaultBackend { get; set; }

    public SourcePosition? DefaultBackendAt { get; set; }

    /// <summary>Gets the <c>use_backend</c> rules in order.</summary>
    public List<(string Backend, IReadOnlyList<string> Condition, SourcePosition At)> Uses { get; } = [];

    /// <summary>Gets the ACLs by name. Lines with the same name add tests to one ACL.</summary>
    public Dictionary<string, List<HAProxyTest>> AccessLists { get; } = new(StringComparer.Ordinal);
}
