using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>The sentinels of Redis, which promote a replica when its primary is lost.</summary>
internal static class Sentinels
{
    private static readonly string[] PrimaryVariables = ["REDIS_MASTER_HOST", "SENTINEL_MONITOR_HOST"];

    public static bool IsSentinel(ContainerView container) =>
        container.ImageName.Contains("sentinel", StringComparison.OrdinalIgnoreCase)
        || container.Runs("redis-sentinel")
        || container.Runs("--sentinel");

    /// <summary>Host of the primary that a sentinel is told to watch; null when that stands in a file, where it is taken to watch the only one there is.</summary>
    public static string? Watched(ContainerView sentinel) =>
        PrimaryVariables.Select(sentinel.ValueOf).Where(v => v is not null).SelectMany(v => HostList.Hosts(v!)).FirstOrDefault();
}
