using Spof.Manifests.Clouds;
using Spof.Manifests.Compose;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Dapr;

/// <summary>Finds the sidecars and the control plane of Dapr among workloads.</summary>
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
    /// Null for a pod that does not ask for one. A repository often has a resource once for the cluster and once for a developer's machine: the one nearest to the
    /// pod counts.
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

    /// <summary>In Compose each is a service by itself, in the network of its program or told its name. By the id of the program.</summary>
    public static Dictionary<string, DaprSidecar> OfServices(
        IEnumerable<(ComposeService Service, ContainerView View)> services,
        ComposeContext context,
        ManifestReading reading
    ) =>
        (
            from one in services
            where one.View.ImageName == "daprd" || one.View.Runs("daprd")
            let appId = Option(one.View, "app-id")
            where appId is not null
            let program = one.Service.Node["network_mode"]?.Text?.Split("service:") is ["", var shared]
                ? shared
                : Option(one.View, "app-channel-address") ?? appId
            let folder = "/"
                + (Option(one.View, "resources-path") ?? Option(one.View, "components-path"))?.TrimStart('.').Trim('/')
                + "/"
            let paths = from mount in one.Service.Mounts
            where mount.Source is not null
            from path in reading.Files.In(mount.Source!).Append(mount.Source!)
            where
                $"{mount.Target.TrimEnd('/')}/{path[mount.Source!.Length..].TrimStart('/')}".StartsWith(
                    folder,
                    StringComparison.Ordinal
                )
            select path
            select (
                Program: context.Id(program),
                DaprResources
                    .InFiles(paths, one.View.ValueOf, reading)
                    .SidecarOf(appId, ComposeContext.At(one.Service.At, $"{one.Service.Name}:")) with
                {
                    WorkloadId = one.Service.Id,
                }
            )
        )
            .DistinctBy(found => found.Program)
            .ToDictionary();

    /// <summary>A workload of the control plane as what it is; any other as it is. Placement and the scheduler need a majority.</summary>
    public static WorkloadDeclaration Recognise(WorkloadDeclaration workload)
    {
        if (
            workload.Containers is not [{ Image: { } image } container, ..]
            || !image.Contains("dapr", StringComparison.Ordinal)
            || Array.Find(Parts, part =>
                container
                    .Arguments.Take(1)
                    .Append(ImageName.Short(image))
                    .Any(word => part == "Dapr " + RootedPath.FileName(word))
            )
                is not { } technology
        )
        {
            return workload;
        }

        return workload with
        {
            Kind = ComponentKind.Coordination,
            Technology = technology,
            InstanceFix = new("Run each Dapr control plane service with three replicas: set 'global.ha.enabled' in its chart."),
            Replication =
                workload.Instances.Max == 1
                    ? null
                    : new()
                    {
                        Style = technology is DaprSidecar.Placement or DaprSidecar.Scheduler
                            ? ReplicationStyle.Quorum
                            : ReplicationStyle.MultiPrimary,
                        Failover = Failover.Automatic,
                    },
        };
    }

    private static bool IsForDevelopers(YamlNode resource) =>
        resource
            .Find("spec", "metadata")
            ?.Items.Any(item => item["value"]?.Text?.Contains("localhost", StringComparison.Ordinal) == true) == true;

    private static string? Option(ContainerView container, string name) =>
        (container.Option("--" + name) ?? container.Option("-" + name))?.Value;
}
