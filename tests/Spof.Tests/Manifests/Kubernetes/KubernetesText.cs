using Spof.Manifests.Kubernetes;
using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;
using Spof.Model;

namespace Spof.Manifests.Tests.Kubernetes;

/// <summary>Reads manifests from strings. Each string becomes one file: 0.yaml, 1.yaml, and so on.</summary>
internal static class KubernetesText
{
    public static ManifestModel ReadAll(params string[] files) => ReadAll(ManifestFormats.ProxyParsers, files);

    public static ManifestModel ReadAll(IReadOnlyList<IProxyConfigParser> proxies, params string[] files)
    {
        var format = new KubernetesFormat(proxies);
        var reading = new ManifestScanContext(new ScannedFiles(".", [], 0), "Production");
        var texts = files.Select((text, i) => new ManifestFile($"{i}.yaml", text, () => text)).Where(format.CanRead).ToList();
        format.Read(texts, reading);
        return reading.ToModel();
    }

    public static TargetDeclaration Read(params string[] files) => Assert.Single(ReadAll(files).Targets);

    public static WorkloadDeclaration ReadWorkload(params string[] files) => Assert.Single(Read(files).Workloads);

    /// <summary>
    /// Creates a Deployment with one container. Each YAML argument is inserted into its section with the indentation that it has.
    /// </summary>
    public static string CreateDeployment(
        string name = "orders",
        string ns = "shop",
        string spec = "  replicas: 2",
        string pod = "",
        string container = "",
        string image = "shop/orders:1",
        string kind = "Deployment"
    ) =>
        $"""
            apiVersion: apps/v1
            kind: {kind}
            metadata:
              name: {name}
              namespace: {ns}
            spec:
            {spec}
              template:
                metadata:
                  labels: {"{"} app: {name} {"}"}
                spec:
            {pod}
                  containers:
                  - name: main
                    image: {image}
            {container}
            """;
}
