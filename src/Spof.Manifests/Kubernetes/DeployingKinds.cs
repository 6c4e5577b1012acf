namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Objects that are not read and deploy something: those that fetch manifests from elsewhere, those that order resources of a cloud, and
/// every other one with containers.
/// </summary>
internal static class DeployingKinds
{
    /// <summary>Endings of the API groups whose objects are resources of a cloud.</summary>
    private static readonly (string Group, string Format)[] Clouds =
    [
        ("crossplane.io", "Crossplane"),
        ("upbound.io", "Crossplane"),
        ("azure.com", "Azure Service Operator"),
        ("services.k8s.aws", "AWS Controllers for Kubernetes"),
        ("cnrm.cloud.google.com", "Config Connector"),
    ];

    /// <summary>Groups of Crossplane that describe resources and order none.</summary>
    private static readonly string[] Descriptions =
    [
        "apiextensions.crossplane.io",
        "pkg.crossplane.io",
        "meta.pkg.crossplane.io",
    ];

    /// <returns>Null for an object that deploys nothing by itself.</returns>
    public static string? FormatOfObject(string group, string kind, YamlNode node) =>
        (group, kind) switch
        {
            ("helm.cattle.io", "HelmChart") => "Helm",
            ("serving.knative.dev", "Service") => "Knative",
            ("template.openshift.io" or "", "Template") => "OpenShift template",
            ("core.oam.dev", "Application") => "KubeVela",
            _ when Descriptions.Contains(group, StringComparer.Ordinal) => null,
            _ when Array.Find(Clouds, c => group == c.Group || group.EndsWith("." + c.Group, StringComparison.Ordinal)).Format
                    is { } cloud => cloud,
            _ when (node.Find("spec", "template", "spec", "containers") ?? node.Find("spec", "containers")) is YamlSequence =>
                kind,
            _ => null,
        };
}
