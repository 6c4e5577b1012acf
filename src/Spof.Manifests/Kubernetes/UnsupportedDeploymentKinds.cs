namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Identifies unsupported Kubernetes objects that deploy something: those that fetch manifests from elsewhere, those that
/// provision cloud resources, and any others that have containers.
/// </summary>
internal static class UnsupportedDeploymentKinds
{
    /// <summary>The suffixes of the API groups whose objects are cloud resources.</summary>
    private static readonly (string Group, string Format)[] CloudApiGroups =
    [
        ("crossplane.io", "Crossplane"),
        ("upbound.io", "Crossplane"),
        ("azure.com", "Azure Service Operator"),
        ("services.k8s.aws", "AWS Controllers for Kubernetes"),
        ("cnrm.cloud.google.com", "Config Connector"),
    ];

    /// <summary>The Crossplane API groups that define resource types but do not provision resources.</summary>
    private static readonly string[] CrossplaneDefinitionGroups =
    [
        "apiextensions.crossplane.io",
        "pkg.crossplane.io",
        "meta.pkg.crossplane.io",
    ];

    /// <summary>Returns the name of the tool or format that deploys an object, or null if the object deploys nothing.</summary>
    public static string? GetDeploymentFormat(string group, string kind, YamlNode node) =>
        (group, kind) switch
        {
            ("helm.cattle.io", "HelmChart") => "Helm",
            ("serving.knative.dev", "Service") => "Knative",
            ("template.openshift.io" or "", "Template") => "OpenShift template",
            ("core.oam.dev", "Application") => "KubeVela",
            _ => InferFormat(group, kind, node),
        };

    private static string? InferFormat(string group, string kind, YamlNode node)
    {
        if (CrossplaneDefinitionGroups.Contains(group, StringComparer.Ordinal))
        {
            return null;
        }

        var cloudGroup = Array.Find(CloudApiGroups, c =>
            group == c.Group || group.EndsWith("." + c.Group, StringComparison.Ordinal)
        );
        if (cloudGroup.Format is { } cloudFormat)
        {
            return cloudFormat;
        }

        var containers = node.Find("spec", "template", "spec", "containers") ?? node.Find("spec", "containers");
        return containers is YamlSequence ? kind : null;
    }
}
