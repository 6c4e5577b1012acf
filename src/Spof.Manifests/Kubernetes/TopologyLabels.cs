namespace Spof.Manifests.Kubernetes;

/// <summary>Maps well-known node labels to the failure domains that they identify.</summary>
internal static class TopologyLabels
{
    public static FailureDomainKind? GetDomainKind(string? key) =>
        key switch
        {
            "kubernetes.io/hostname" => FailureDomainKind.Host,
            "topology.kubernetes.io/zone" or "failure-domain.beta.kubernetes.io/zone" => FailureDomainKind.Zone,
            "topology.kubernetes.io/region" or "failure-domain.beta.kubernetes.io/region" => FailureDomainKind.Region,
            _ => null,
        };
}
