namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the CPU and memory requests and limits of a container.</summary>
internal static class ResourceReader
{
    /// <returns>
    /// The resources, or null if none are declared. As in the API server, a missing request defaults to the limit.
    /// </returns>
    public static InstanceResources? ResourcesOfContainer(YamlNode container)
    {
        var evidence = ImmutableArray.CreateBuilder<Evidence>();
        var (cpuRequest, memoryRequest) = (Read("requests", "cpu"), Read("requests", "memory"));
        var (cpuLimit, memoryLimit) = (Read("limits", "cpu"), Read("limits", "memory"));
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

        decimal? Read(string kind, string resource)
        {
            if (container.Find("resources", kind, resource) is not { } node || Quantity.Parse(node.Text) is not { } amount)
            {
                return null;
            }

            evidence.Add(new Evidence(EvidenceLayer.Manifest, node.At, $"{kind}.{resource}: {node.Text}"));
            return amount;
        }
    }
}
