namespace Spof.Manifests.Kubernetes.Helm.Inference;

/// <summary>Lists the layouts and defaults of common store charts.</summary>
internal static class StoreChartCatalog
{
    /// <summary>Gets the workload of a store whose chart is unknown, with the Service names that charts commonly use.</summary>
    public static StoreWorkload AnyStore { get; } =
        new(
            "",
            ["replicaCount", "replicas", "instances"],
            DefaultCount: null,
            "",
            "-master",
            "-primary",
            "-headless",
            "-hl",
            "-replicas",
            "-read",
            "-pgpool"
        );

    public static StoreChart[] All { get; } = EmbeddedTable.Read("store-charts.json", ManifestTables.Default.StoreChartArray);
}
