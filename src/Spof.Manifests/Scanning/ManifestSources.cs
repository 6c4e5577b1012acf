using Spof.Manifests.Clouds;
using Spof.Manifests.Clouds.Catalog;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Values;

namespace Spof.Manifests.Scanning;

/// <summary>Records what each workload was read from, so that its declaration can be edited.</summary>
public sealed class ManifestSources
{
    /// <summary>Receives the setups of developers; null if they are not needed.</summary>
    public DevelopmentSetups? Development { get; init; }

    /// <summary>The parsed files, which a later scan of the same folder can share.</summary>
    public ParsedYamlCache ParsedYaml { get; init; } = new();

    internal List<WorkloadSource> Workloads { get; } = [];

    /// <summary>The rendered charts and overlays of all environments.</summary>
    internal IReadOnlyList<RenderedDeployment> ChartsAndOverlays { get; set; } = [];

    internal DeclaredSecrets Secrets { get; private set; } = new();

    /// <summary>The scan that read the sources; null before the first one.</summary>
    internal ManifestScanContext? ScanContext { get; private set; }

    /// <summary>Starts recording a scan, which replaces any earlier one.</summary>
    internal void Attach(ManifestScanContext scanContext)
    {
        ScanContext = scanContext;
        Secrets = new();
        Workloads.Clear();
        Development?.Clear();
    }
}

internal abstract record WorkloadSource(string TargetId, string WorkloadId);

internal sealed record AspireProjectSource(string TargetId, string WorkloadId, SourcePosition At, Value Replicas)
    : WorkloadSource(TargetId, WorkloadId);

internal sealed record CloudResourceSource(
    string TargetId,
    string WorkloadId,
    CatalogResource Resource,
    IReadOnlyList<CloudDeployment> Deployments
) : WorkloadSource(TargetId, WorkloadId);

internal sealed record KubernetesWorkloadSource(ClusterContent Cluster, WorkloadDeclaration Workload, KubernetesObjectSet Objects)
    : WorkloadSource(Cluster.Id, Workload.Id);
