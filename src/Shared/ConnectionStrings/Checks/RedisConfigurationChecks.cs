namespace Spof.Shared;

/// <summary>Detects Redis client configurations that do not survive the failure of one server (SPOF2008 and SPOF2009).</summary>
internal static class RedisConfigurationChecks
{
    public const string NoAbortOnConnectOption = "abortConnect=false";

    private static readonly string[] AzureDomainSuffixes =
    [
        ".windows.net",
        ".azure.net",
        ".azure.com",
        ".chinacloudapi.cn",
        ".usgovcloudapi.net",
        ".sovcloud-api.de",
        ".sovcloud-api.fr",
    ];
    private static readonly string[] RedisCloudDomainSuffixes = [".redislabs.com", ".cloud.redis.io"];
    private const string AddEndpointsAdvice =
        "Use Sentinel ('serviceName'), or list the members of a Redis Cluster. The additional servers must exist first.";

    private static readonly string DisableAbortConnectAdvice =
        "Add 'abortConnect=false' to the configuration, or set 'AbortOnConnectFail = false'. The client then connects as soon as Redis is available. "
        + $"If Redis does not respond, startup still waits for 'connectTimeout' times 'connectRetry' ({Server.Redis.Driver!.ConnectTimeout!.Value.Seconds} s by default).";

    /// <summary>
    /// Reports a configuration that throws if Redis is unavailable when connecting. Returns null for Azure and Redis Cloud if the
    /// client retries by default there. A host such as localhost is reported only if it comes from a settings file, because a
    /// deployment then replaces the host but usually keeps the options.
    /// </summary>
    public static ConnectionStringIssue? AnalyzeAbortOnConnect(string configuration, ConnectionUse use)
    {
        var parsed = EndpointParser.Parse(configuration, ConnectionProvider.Redis);
        if (parsed.Endpoints is not [{ Host: var host }, ..] || parsed.Options.Contains(NoAbortOnConnectOption))
        {
            return null;
        }

        var hasExemptHost = parsed.Endpoints.Any(e =>
            IsAzureRedisHost(e.Host)
            || (use.Options.Contains(ConnectionUse.RedisCloudDefaultsOption) && IsRedisCloudHost(e.Host))
            || HostSuffixMatcher.MatchesAny(use.ExemptHosts, e.Host)
            || (use.Key is null && SingleHostChecks.IsLocalOrPlaceholder(e.Host))
        );
        return hasExemptHost ? null : new(DisableAbortConnectAdvice, Caveat: null, host, use.Name) { Host = host };
    }

    /// <summary>Reports a configuration that lists a single machine and does not use Sentinel. Otherwise, returns null.</summary>
    public static ConnectionStringIssue? AnalyzeSingleEndpoint(string configuration, string locationSuffix, ConnectionUse use)
    {
        var parsed = EndpointParser.Parse(configuration, ConnectionProvider.Redis);
        if (parsed.Endpoints is not [{ Host: var host }] || parsed.Options.Any(IsSentinelOption))
        {
            return null;
        }

        return SingleHostChecks.IsSingleClusterMember(host, use.ExemptHosts)
            ? new(
                AddEndpointsAdvice,
                Caveat: null,
                use.Name + locationSuffix,
                host,
                "Use Sentinel ('serviceName') or a Redis Cluster"
            )
            {
                Host = host,
            }
            : null;
    }

    public static bool IsSentinelOption(string option) => option.StartsWith("serviceName", StringComparison.Ordinal);

    private static bool IsRedisCloudHost(string host) =>
        RedisCloudDomainSuffixes.Any(suffix => host.EndsWith(suffix, StringComparison.Ordinal));

    private static bool IsAzureRedisHost(string host) =>
        (host.IndexOf(".redis.", StringComparison.Ordinal) > 0 || host.IndexOf(".redisenterprise.", StringComparison.Ordinal) > 0)
        && AzureDomainSuffixes.Any(suffix => host.EndsWith(suffix, StringComparison.Ordinal));
}
