namespace Spof.Manifests.Proxies.HAProxy;

/// <summary>A frontend, backend or listen section.</summary>
internal sealed class HAProxySection(string kind, string name, SourcePosition at)
{
    private static readonly Remedy HttpCheckFix = BackendFailover.CreateHealthCheckFix(
        "Add 'option httpchk', and 'check' to each server."
    );

    /// <summary>Gets the section keyword: "frontend", "backend" or "listen".</summary>
    public string Kind { get; } = kind;

    public string Name { get; } = name;

    public SourcePosition At { get; } = at;

    public List<(int? Port, SourcePosition At)> Binds { get; } = [];

    public List<BackendDeclaration> Servers { get; } = [];

    /// <summary>Gets the servers that are not backups and have no health check.</summary>
    public List<BackendDeclaration> UncheckedServers { get; } = [];

    /// <summary>Gets the servers that determine the availability of the section.</summary>
    /// <remarks>
    /// Without a health check, a failed server keeps its share of the requests and its backup gets none (measured with HAProxy
    /// 2.6.12 and 3.4.0).
    /// </remarks>
    public IReadOnlyList<BackendDeclaration> EffectiveServers
    {
        get
        {
            if (CanDetectServerFailures)
            {
                return Servers;
            }

            return Settings.IsRedispatchEnabled ? Servers.FindAll(s => !s.IsBackup) : UncheckedServers;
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

            if (!CanDetectServerFailures && (!Settings.IsRedispatchEnabled || EffectiveServers.Count == 1))
            {
                return BackendFailover.CreateNoFailoverWeakness(
                    "HAProxy",
                    Settings.IsHttp ? HttpCheckFix : new("Add 'check' to each server.")
                );
            }

            if (!Settings.IsHttp || (CanDetectServerFailures && Settings.HasApplicationLevelCheck))
            {
                return null;
            }

            return BackendFailover.CreatePartialFailoverWeakness(
                "HAProxy",
                detectsHangs: false,
                detectsErrors: false,
                HttpCheckFix
            );
        }
    }

    private bool CanDetectServerFailures => UncheckedServers.Count == 0 || UnknownReason is not null;

    /// <summary>Gets or sets the reason why some servers are unknown, or null if all are known.</summary>
    public string? UnknownReason { get; set; }

    public HAProxyResilienceSettings Settings { get; set; } = HAProxyResilienceSettings.Default;

    public string? DefaultBackend { get; set; }

    public SourcePosition? DefaultBackendAt { get; set; }

    /// <summary>Gets the <c>use_backend</c> rules in order.</summary>
    public List<(string Backend, IReadOnlyList<string> Condition, SourcePosition At)> UseBackendRules { get; } = [];

    /// <summary>Gets the ACLs by name. Lines with the same name add tests to one ACL.</summary>
    public Dictionary<string, List<HAProxyAclTest>> AccessLists { get; } = new(StringComparer.Ordinal);
}
