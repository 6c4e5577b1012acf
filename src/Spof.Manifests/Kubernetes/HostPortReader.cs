namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the <c>hostPort</c> entries with which pods expose ports on their nodes.</summary>
internal static class HostPortReader
{
    /// <summary>Returns a container's host ports, excluding loopback ports and metrics ports, which serve no clients.</summary>
    public static List<(int Port, SourcePosition At)> ReadHostPorts(YamlNode container)
    {
        var ports = new List<(int, SourcePosition)>();
        if (container["image"]?.Text?.Contains("exporter", StringComparison.OrdinalIgnoreCase) == true)
        {
            return ports;
        }

        foreach (var port in container["ports"]?.Items ?? [])
        {
            var name = port["name"]?.Text ?? "";
            var isMetrics =
                name.Contains("metrics", StringComparison.OrdinalIgnoreCase)
                || name.Contains("scrape", StringComparison.OrdinalIgnoreCase);
            if (
                port["hostPort"] is { IntegerValue: > 0 and var number } hostPortNode
                && port["hostIP"]?.Text is not ("127.0.0.1" or "::1")
                && !isMetrics
            )
            {
                ports.Add((number, hostPortNode.At));
            }
        }

        return ports;
    }

    /// <summary>Returns an external entry point for each host port of a service workload.</summary>
    public static IEnumerable<ExposureDeclaration> GetExposures(IReadOnlyList<ParsedWorkload> workloads) =>
        from workload in workloads
        where workload.Declaration.Role == WorkloadRole.Service
        from container in workload.Containers
        where !container.Declaration.IsInitContainer
        from port in container.HostPorts
        select new ExposureDeclaration(
            $"{workload.Declaration.Id}#:{port.Port}",
            ExposureKind.NodePort,
            workload.Declaration.Id,
            port.Port,
            new Evidence(EvidenceLayer.Manifest, port.At, $"hostPort: {port.Port}")
        );
}
