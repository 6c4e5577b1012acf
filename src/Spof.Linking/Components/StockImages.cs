using System.Collections.Frozen;

namespace Spof.Linking;

/// <summary>Recognizes stores that cannot replicate because they run a stock image without replication settings.</summary>
internal static class StockImages
{
    private const string OfficialImagePrefix = "library/";

    /// <summary>Repositories whose entry point starts one standalone server unless it is configured otherwise.</summary>
    private static readonly FrozenSet<string> StandaloneRepositories = FrozenSet.Create(
        StringComparer.Ordinal,
        "postgres",
        "postgis/postgis",
        "pgvector/pgvector",
        "mysql",
        "mariadb",
        "mssql/server",
        "mongo",
        "redis",
        "valkey/valkey",
        "rabbitmq"
    );

    /// <summary>
    /// Parts of variable names and arguments that may configure replication, directly or through a file or script.
    /// </summary>
    private static readonly string[] ReplicationHints =
    [
        "repl",
        "cluster",
        "primary",
        "master",
        "slave",
        "standby",
        "sentinel",
        "wsrep",
        "hadr",
        "erlang",
        "conf",
        "cnf",
        "$",
    ];

    /// <summary>Returns true if the workload runs a stock store image with no setting, file or script for replication.</summary>
    public static bool IsStandalone(WorkloadDeclaration workload)
    {
        // An init container or a sidecar can set up replication, but a metrics exporter cannot.
        ContainerDeclaration[] containers = [.. workload.Containers.Where(c => !IsExporter(c))];
        if (containers is not [{ Image: { } image, Build: null } container])
        {
            return false;
        }

        if (!StandaloneRepositories.Contains(GetRepository(image)) || workload.Volumes.Any(MayHoldConfiguration))
        {
            return false;
        }

        if (container.Environment.Select(v => v.Key).Concat(container.Arguments).Any(IsReplicationHint))
        {
            return false;
        }

        var runsScript = container.Arguments.Any(a => a is "-c" || a.EndsWith("sh", StringComparison.Ordinal));
        return !runsScript;
    }

    /// <summary>Returns true if the workload runs a stock store image, and no argument or variable may change its port.</summary>
    public static bool HasDefaultPort(WorkloadDeclaration workload) =>
        workload.Unknowns.IsEmpty
        && IsStandalone(workload)
        && workload.Containers.All(container =>
            container.Arguments.IsEmpty
            && !container.Environment.Any(v => v.Key.Contains("port", StringComparison.OrdinalIgnoreCase))
        );

    private static bool IsExporter(ContainerDeclaration container) =>
        container.Image is { } image && ImageName.GetShortName(image).Contains("exporter", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the repository of an image without the <c>library/</c> prefix that mirrors give official images.
    /// </summary>
    private static string GetRepository(string image)
    {
        var repository = ImageName.GetRepository(image);
        var start = repository.LastIndexOf(OfficialImagePrefix, StringComparison.Ordinal);
        return start < 0 ? repository : repository[(start + OfficialImagePrefix.Length)..];
    }

    private static bool MayHoldConfiguration(VolumeDeclaration volume) =>
        volume.Kind == VolumeKind.Configuration || (volume.Kind == VolumeKind.Host && !volume.CanHoldPersistentData);

    private static bool IsReplicationHint(string text) =>
        Array.Exists(ReplicationHints, hint => text.Contains(hint, StringComparison.OrdinalIgnoreCase));
}
