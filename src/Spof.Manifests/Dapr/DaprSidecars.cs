using Spof.Manifests.Clouds;
using Spof.Manifests.Compose;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Dapr;

/// <summary>Finds Dapr sidecars and control plane services among workloads.</summary>
internal static class DaprSidecars
{
    private static readonly string[] Parts =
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
    public static DaprSidecar? OfPod(
        KubernetesObject source,
        YamlNode? annotations,
        ObjectSet objects,
        ConfigurationValues values
    )
    {
        if (
            annotations?["dapr.io/enabled"] is not { } enabled
            || enabled.Text?.ToLowerInvariant() is not ("true" or "y" or "yes" or "on" or "1")
        )
        {
            return null;
        }

        var resources = DaprResources
            .Kinds.SelectMany(objects.OfKind)
            .SelectMany(o => o.Variants.Prepend(o))
            .Where(o =>
                o.Namespace == source.Namespace
                || o.Node.Find("metadata", "namespace") is null
                || source.Node.Find("metadata", "namespace") is null
            )
            .GroupBy(
                o => (o.Kind, o.Name),
                (_, same) =>
                    CloudRoot
                        .Nearest(same.GroupBy(o => IsForDevelopers(o.Node)).MinBy(g => g.Key)!, o => o.At.Path, source.At.Path)
                        .MaxBy(o => o.Namespace == source.Namespace)!
                        .Node
            );
        return new DaprResources([.. resources], item =>
            item["secretKeyRef"] is not { } secret
                ? null
                : values
                    .ValuesOfObject("Secret", source.Namespace, secret["name"]?.Text ?? "")
                    ?.FirstOrDefault(value => value.Key == (secret["key"] ?? secret["name"])!.Text)
                    ?.Text
        ).SidecarOf(
            annotations["dapr.io/app-id"]?.Text ?? source.Name,
            new(EvidenceLayer.Manifest, enabled.At, "dapr.io/enabled")
        );
    }

    /// <summary>
    /// Returns the sidecars of a Compose project by the workload ID of their application. In Compose, a sidecar is a separate
    /// service that shares the application's network or is configured with its host name.
    /// </summary>
    public static Dictionary<string, DaprSidecar> OfServices(
        IEnumerable<(ComposeService Service, ContainerView View)> services,
        ComposeContext context,
        ManifestReading reading
    )
    {
        var sidecars = new Dictionary<string, DaprSidecar>();
        foreach (var (service, view) in services)
        {
            var isSidecar = view.ImageName == "daprd" || view.Runs("daprd");
            if (!isSidecar || Option(view, "app-id") is not { } appId)
            {
                continue;
            }

            var applicationService = service.Node["network_mode"]?.Text?.Split("service:") is ["", var networkOwner]
                ? networkOwner
                : Option(view, "app-channel-address") ?? appId;
            var resourcesPath = Option(view, "resources-path") ?? Option(view, "components-path");
            var resourcesFolder = "/" + resourcesPath?.TrimStart('.').Trim('/') + "/";
            var sidecar = DaprResources
                .InFiles(FindMountedFiles(service, resourcesFolder, reading), view.ValueOf, reading)
                .SidecarOf(appId, ComposeContext.At(service.At, $"{service.Name}:"));
            sidecars.TryAdd(context.Id(applicationService), sidecar with { WorkloadId = service.Id });
        }

        return sidecars;
    }

    /// <summary>Returns the repository files that a service mounts under a folder of its container.</summary>
    private static IEnumerable<string> FindMountedFiles(
        ComposeService service,
        string containerFolder,
        ManifestReading reading
    ) =>
        from mount in service.Mounts
        where mount.Source is not null
        from path in reading.Files.In(mount.Source!).Append(mount.Source!)
        let containerPath = $"{mount.Target.TrimEnd('/')}/{path[mount.Source!.Length..].TrimStart('/')}"
        where containerPath.StartsWith(containerFolder, StringComparison.Ordinal)
        select path;

    /// <summary>
    /// Marks a Dapr control plane workload as a coordination service and returns other workloads unchanged. The placement and
    /// scheduler services require a quorum.
    /// </summary>
    public static WorkloadDeclaration Recognise(WorkloadDeclaration workload)
    {
        if (workload.Containers is not [{ Image: { } image } container, ..] || !image.Contains("dapr", StringComparison.Ordinal))
        {
            return workload;
        }

        var programNames = container.Arguments.Take(1).Append(ImageName.Short(image));
        if (
            Array.Find(Parts, service => programNames.Any(name => service == "Dapr " + RootedPath.FileName(name)))
            is not { } technology
        )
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

    private static bool IsForDevelopers(YamlNode resource) =>
        resource
            .Find("spec", "metadata")
            ?.Items.Any(item => item["value"]?.Text?.Contains("localhost", StringComparison.Ordinal) == true) == true;

    private static string? Option(ContainerView container, string name) =>
        (container.Option("--" + name) ?? container.Option("-" + name))?.Value;
}
