namespace Spof.Manifests.Kubernetes;

/// <summary>Builds the namespace-qualified DNS names of a Kubernetes Service.</summary>
internal static class ServiceNames
{
    public static ImmutableArray<string> HostsOfService(string name, string ns) =>
        [$"{name}.{ns}", $"{name}.{ns}.svc", $"{name}.{ns}.svc.cluster.local"];
}
