using Spof.Manifests.Clouds;
using Spof.Manifests.Compose;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Dapr;

/// <summary>Finds Dapr sidecars and control plane services among workloads.</summary>
internal static class DaprSidecarDetector
{
    private static readonly string[] ControlPlaneServices =
    [
        DaprSidecar.Placement,
        DaprSidecar.Scheduler,
        DaprSidecar.Sentry,
        DaprSidecar.Operator,
    ];

    /// <summary>
    /// Returns the sidecar of a pod, or null if the pod does not enable Dapr. A resource is often defined both for the cluster
    /// and for local development. The cluster definition nearest to the pod is used.
    /// </summary>
    public static DaprSidecar? FindPodSidecar(
        KubernetesObject podOwner,
        YamlNode? annotations,
        KubernetesObjectSet objects,
        ConfigurationValueLookup values
    )
    {
        if (
            annotations?["dapr.io/enabled"] is not { } enabled
            || enabled.Text?.ToLowerInvariant() is not ("true" or "y" or "yes" or "on" or "1")
        )
        {
            return null;
        }

        var resources = DaprResourceReader
            .ResourceKinds.SelectMany(objects.GetByKind)
            .SelectMany(resource => resource.Variants.Prepend(resource))
            .Where(resource => CanShareNamespace(resource, podOwner))
            .GroupBy(resource => (resource.Kind, resource.Name))
            .Select(definitions => SelectDefinition(definitions, podOwner).Node);
        var reader = new DaprResourceReader([.. resources], item => FindSecretValue(item, podOwner.Namespace, values));
        var appId = annotations["dapr.io/app-id"]?.Text ?? podOwner.Name;
        return reader.CreateSidecar(appId, new(EvidenceLayer.Manifest, enabled.At, "dapr.io/enabled"));
    }

    private static bool CanShareNamespace(KubernetesObject resource, KubernetesObject podOwner) =>
        resource.Namespace == podOwner.Namespace
        || resource.Node.Find("metadata", "namespace") is null
        || podOwner.Node.Find("metadata", "namespace") is null;

    private static KubernetesObject SelectDefinition(IEnumerable<KubernetesObject> definitions, KubernetesObject podOwner)
    {
        // Definitions that target localhost are used only if there are no others.
        var preferred = definitions.GroupBy(definition => TargetsLocalhost(definition.Node)).MinBy(group => group.Key)!;
        var nearest = CloudRootModule.FindNearest(preferred, definition => definition.At.Path, podOwner.At.Path);
        return nearest.MaxBy(definition => definition.Namespace == podOwner.Namespace)!;
    }

    private static string? FindSecretValue(YamlNode item, string ns, ConfigurationValueLookup values)
    {
        if (item["secretKeyRef"] is not { } reference)
        {
            return null;
        }

        var secretValues = values.GetValues("Secret", ns, reference["name"]?.Text ?? "");
        var key = reference["key"] ?? reference["name"];
        return secretValues?.FirstOrDefault(value => value.Key == key!.Text)?.Text;
    }

    /// <summary>
    /// Returns the sidecars of a Compose project by the workload ID of their application. In Compose, a sidecar is a separate
    /// service that shares the application's network or is configured with its host name.
    /// </summary>
    public static Dictionary<string, DaprSidecar> FindComposeSidecars(
        IEnumerable<(ComposeService Service, ContainerView View)> services,
        ComposeContext context,
        ManifestScanContext scanContext
    )
    {
        var sidecars = new Dictionary<string, DaprSidecar>();
        foreach (var (service, view) in services)
        {
            var isSidecar = view.ImageName == "daprd" || view.HasCommandWord("daprd");
            if (!isSidecar || GetOptionValue(view, "app-id") is not { } appId)
            {
                continue;
            }

            var applicationService = service.Node["network_mode"]?.Text?.Split("service:") is ["", var networkOwner]
                ? networkOwner
                : GetOptionValue(view, "app-channel-address") ?? appId;
            var resourcesPath = GetOptionValue(view, "resources-path") ?? GetOptionValue(view, "components-path");
            var resourcesFolder = "/" + resourcesPath?.TrimStart('.').Trim('/') + "/";
            var sidecar = DaprResourceReader
                .FromFiles(FindMountedFiles(service, resourcesFolder, scanContext), view.GetVariableValue, scanContext)
                .CreateSidecar(appId, ComposeContext.CreateEvidence(service.At, $"{service.Name}:"));
            sidecars.TryAdd(context.GetServiceId(applicationService), sidecar with { WorkloadId = service.Id });
        }

        return sidecars;
    }

    /// <summary>Returns the repository files that a service mounts under a folder of its container.</summary>
    private static IEnumerable<string> FindMountedFiles(
        ComposeService service,
        string containerFolder,
        ManifestScanContext scanContext
    ) =>
        from mount in service.Mounts
        where mount.Source is not null
        from path in scanContext.Files.GetPathsInFolder(mount.Source!).Append(mount.Source!)
        let containerPath = $"{mount.Target.TrimEnd('/')}/{path[mount.Source!.Length..].TrimStart('/')}"
        where containerPath.StartsWith(containerFolder, StringComparison.Ordinal)
        select path;

    /// <summary>
    /// Marks a Dapr control plane workload as a coordination service and returns other workloads unchanged. The placement and
    /// scheduler services require a quorum.
    /// </summary>
    public static WorkloadDeclaration ClassifyControlPlaneWorkload(WorkloadDeclaration workload)
    {
        if (workload.Containers is not [{ Image: { } image } container, ..] || !image.Contains("dapr", StringComparison.Ordinal))
        {
            return workload;
        }

        var programNames = container.Arguments.Take(1).Append(ImageName.GetShortName(image));
        var technology = Array.Find(ControlPlaneServices, service =>
            programNames.Any(name => service == "Dapr " + RepositoryPath.GetFileName(name))
        );
        if (technology is null)
        {
            return workload;
        }

        var style = technology is DaprSidecar.Placement or DaprSidecar.Scheduler
            ? ReplicationStyle.Quorum
            : ReplicationStyle.MultiPrimary;
        return workload with
        {
            Kind = ComponentKind.Coordination,
            Technology = technology,
            InstanceFix = new("Run each Dapr control plane service with three replicas: set 'global.ha.enabled' in its chart."),
            Replication = workload.Instances.Max == 1 ? null : new() { Style = style, Failover = Failover.Automatic },
        };
    }

    private static bool TargetsLocalhost(YamlNode resource)
    {
        var metadataItems = resource.Find("spec", "metadata")?.Items ?? [];
        return metadataItems.Any(item => item["value"]?.Text?.Contains("localhost", StringComparison.Ordinal) == true);
    }

    private static string? GetOptionValue(ContainerView container, string name) =>
        (container.FindOption("--" + name) ?? container.FindOption("-" + name))?.Value;
}
