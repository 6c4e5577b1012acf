namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the CPU and memory requests and limits of a container.</summary>
internal static class ContainerResourcesReader
{
    /// <summary>Reads the <c>resources</c> section of a container.</summary>
    /// <returns>
    /// The resources, or null if none are declared. As in the API server, a missing request defaults to the limit.
    /// </returns>
    public static InstanceResources? ReadResources(YamlNode container)
    {
        var evidence = ImmutableArray.CreateBuilder<Evidence>();
        var (cpuRequest, memoryRequest) = (ReadQuantity("requests", "cpu"), ReadQuantity("requests", "memory"));
        var (cpuLimit, memoryLimit) = (ReadQuantity("limits", "cpu"), ReadQuantity("limits", "memory"));
        return evidence.Count == 0
            ? null
            : new InstanceResources
            {
                CpuRequest = cpuRequest ?? cpuLimit,
                CpuLimit = cpuLimit,
                MemoryRequest = memoryRequest ?? memoryLimit,
                MemoryLimit = memoryLimit,
                Evidence = evidence.ToImmutable(),
            };

        decimal? ReadQuantity(string kind, string resource)
        {
            if (
                container.Find("resources", kind, resource) is not { } node
                || KubernetesQuantity.Parse(node.Text) is not { } amount
            )
            {
                return null;
            }

            evidence.Add(new Evidence(EvidenceLayer.Manifest, node.At, $"{kind}.{resource}: {node.Text}"));
            return amount;
        }
    }
}
