using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Detects Redis Sentinel containers, which promote a replica when the primary fails.</summary>
internal static class Sentinels
{
    private static readonly string[] PrimaryVariables = ["REDIS_MASTER_HOST", "SENTINEL_MONITOR_HOST"];

    public static bool IsSentinel(ContainerView container) =>
        container.ImageName.Contains("sentinel", StringComparison.OrdinalIgnoreCase)
        || container.Runs("redis-sentinel")
        || container.Runs("--sentinel");

    /// <summary>
    /// Returns the host of the primary that a sentinel monitors, or null if it is configured in a file. In that case the sentinel
    /// is assumed to monitor the only primary.
    /// </summary>
    public static string? Watched(ContainerView sentinel) =>
        PrimaryVariables.Select(sentinel.ValueOf).Where(v => v is not null).SelectMany(v => HostList.Hosts(v!)).FirstOrDefault();
}
