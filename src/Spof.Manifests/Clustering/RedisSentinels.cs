using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Detects Redis Sentinel containers, which promote a replica when the primary fails.</summary>
internal static class RedisSentinels
{
    private static readonly string[] PrimaryHostVariables = ["REDIS_MASTER_HOST", "SENTINEL_MONITOR_HOST"];

    public static bool IsSentinel(ContainerView container) =>
        container.ImageName.Contains("sentinel", StringComparison.OrdinalIgnoreCase)
        || container.HasCommandWord("redis-sentinel")
        || container.HasCommandWord("--sentinel");

    /// <summary>
    /// Returns the host of the primary that a sentinel monitors, or null if it is configured in a file. In that case the sentinel
    /// is assumed to monitor the only primary.
    /// </summary>
    public static string? GetMonitoredHost(ContainerView sentinel) =>
        PrimaryHostVariables
            .Select(sentinel.GetVariableValue)
            .Where(v => v is not null)
            .SelectMany(v => HostListParser.ParseHosts(v!))
            .FirstOrDefault();
}
