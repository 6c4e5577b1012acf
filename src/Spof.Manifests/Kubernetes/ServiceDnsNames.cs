namespace Spof.Manifests.Kubernetes;

/// <summary>Builds the namespace-qualified DNS names of a Kubernetes Service.</summary>
internal static class ServiceDnsNames
{
    public static ImmutableArray<string> GetQualifiedNames(string name, string ns) =>
        [$"{name}.{ns}", $"{name}.{ns}.svc", $"{name}.{ns}.svc.cluster.local"];
}
