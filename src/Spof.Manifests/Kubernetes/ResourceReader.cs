namespace Spof.Manifests.Kubernetes;

/// <summary>Reads what a container requests and what it is held to.</summary>
internal static class ResourceReader
{
    /// <param name="container">The container.</param>
    /// <returns>Null when nothing is declared. A limit without a request is the request too, as the API server has it.</returns>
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
