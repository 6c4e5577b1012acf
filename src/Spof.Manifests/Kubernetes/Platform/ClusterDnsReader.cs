namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the DNS server of the cluster, if the scanned files declare it.</summary>
/// <remarks>Source: Kubernetes documentation, "DNS for Services and Pods".</remarks>
internal sealed class ClusterDnsReader(PodIndex pods)
{
    private const string SystemNamespace = "kube-system";

    private static readonly string[] ServerNames = ["kube-dns", "coredns"];

    private readonly PlatformDependency? _dependency = CreateDependency([.. pods.GetWorkloadsInNamespace(SystemNamespace)]);

    public IEnumerable<PlatformDependency> FindDependencies(ParsedWorkload workload) =>
        _dependency is not null && UsesClusterDns(workload.PodSpec) ? [_dependency] : [];

    private static bool UsesClusterDns(YamlNode? podSpec) =>
        podSpec?["dnsPolicy"]?.Text switch
        {
            "Default" or "None" => false,
            "ClusterFirstWithHostNet" => true,
            _ => podSpec?["hostNetwork"]?.BooleanValue != true,
        };

    private static PlatformDependency? CreateDependency(ParsedWorkload[] systemWorkloads)
    {
        if (Array.FindAll(systemWorkloads, IsDnsServer) is not [{ Declaration: var server }])
        {
            return null;
        }

        var evidence = server.At with { Text = $"{server.At.Text}, the DNS server of the cluster" };
        var isAutoscaled = systemWorkloads
            .SelectMany(workload => workload.Containers)
            .Any(container => container.View.ImageName.StartsWith("cluster-proportional-autoscaler", StringComparison.Ordinal));
        return new PlatformDependency(PlatformMechanism.ClusterDns, evidence)
        {
            ServerId = server.Id,
            UnknownReason = isAutoscaled
                ? $"an autoscaler sets the replica count of '{server.Name}' from the size of the cluster"
                : null,
        };
    }

    private static bool IsDnsServer(ParsedWorkload workload) =>
        ServerNames.Contains(workload.Labels?["k8s-app"]?.Text) || ServerNames.Contains(workload.Declaration.Name);
}
