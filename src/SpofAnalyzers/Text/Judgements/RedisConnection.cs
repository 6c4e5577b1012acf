namespace Spof.Text;

/// <summary>Configurations of a Redis client that does not outlast the loss of one server: SPOF2008 and SPOF2009.</summary>
internal static class RedisConnection
{
    public const string ConnectsLater = "abortConnect=false";

    private const string ListFix =
        "List the replicas or other cluster members ('a:6379,b:6379'), or use Sentinel ('serviceName'). The additional servers must exist first.";

    private static readonly string StartFix =
        "Add 'abortConnect=false' to the configuration, or set 'AbortOnConnectFail = false'. The client then connects as soon as Redis is available. "
        + $"If Redis does not respond, startup still waits for 'connectTimeout' times 'connectRetry' ({Server.Redis.Driver!.Connect!.Value.Seconds} s by default).";

    /// <summary>
    /// Reports a configuration that makes connecting throw. Returns null for Azure, where the client connects later by default. A local
    /// host counts only in a setting, because a deployment replaces the host and usually keeps the options.
    /// </summary>
    public static ConnectionVerdict? MustAnswer(string text, ConnectionUse use) =>
        EndpointParser.Parse(text, ConnectionProvider.Redis) is { Endpoints: [{ Host: var host }, ..] } parsed
        && !parsed.Options.Contains(ConnectsLater)
        && !parsed.Endpoints.Any(e =>
            IsAzure(e.Host) || HostSuffixes.Contain(use.ExemptHosts, e.Host) || (use.Key is null && SingleHost.IsLocal(e.Host))
        )
            ? new(StartFix, IsWarning: true, host, use.Name) { Host = host }
            : null;

    public static ConnectionVerdict? KnowsOne(string text, string where, ConnectionUse use) =>
        EndpointParser.Parse(text, ConnectionProvider.Redis) is { Endpoints: [{ Host: var host }] } parsed
        && !parsed.Options.Any(IsSentinel)
        && SingleHost.IsMember(host, use.ExemptHosts)
            ? new(ListFix, IsWarning: false, use.Name, host, where) { Host = host }
            : null;

    public static bool IsSentinel(string option) => option.StartsWith("serviceName", StringComparison.Ordinal);

    private static bool IsAzure(string host) =>
        (host.IndexOf(".redis.", StringComparison.Ordinal) > 0 || host.IndexOf(".redisenterprise.", StringComparison.Ordinal) > 0)
        && new[]
        {
            ".windows.net",
            ".azure.net",
            ".azure.com",
            ".chinacloudapi.cn",
            ".usgovcloudapi.net",
            ".sovcloud-api.de",
            ".sovcloud-api.fr",
        }.Any(s => host.EndsWith(s, StringComparison.Ordinal));
}
