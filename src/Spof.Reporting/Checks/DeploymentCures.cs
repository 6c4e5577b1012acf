namespace Spof.Reporting;

/// <summary>What helps where a system is deployed in a format that is not read.</summary>
internal static class DeploymentCures
{
    /// <summary>Commands that turn a format into manifests that are read.</summary>
    private static readonly Dictionary<string, string> Renderers = new(StringComparer.Ordinal)
    {
        ["Helm"] = "helm template",
        ["Helmfile"] = "helmfile template",
        ["Kustomize"] = "kubectl kustomize",
        ["Skaffold"] = "skaffold render",
        ["Argo CD"] = "argocd app manifests",
        ["Flux"] = "flux build kustomization",
        ["AWS CDK"] = "cdk synth",
        ["Terraform"] = "terraform show -json PLAN",
        ["Terragrunt"] = "terragrunt show -json PLAN",
        ["Bicep"] = "bicep build",
        ["Aspire"] = "aspire publish",
        ["OpenShift template"] = "oc process",
    };

    /// <param name="format">Name of the format, as a gap gives it.</param>
    public static string CureForFormat(string format) =>
        Renderers.GetValueOrDefault(format) is { } command
            ? (
                format == "Helm"
                    ? "give a chart the values that it lacks with --values or --set, or under 'inputs.manifests.helm' in spof.yml; else "
                    : ""
            ) + $"write what '{command}' gives into the scanned folder, and list the source under 'exclude' in spof.yml"
            : "state what it runs under 'nodes' and 'links' in spof.yml, and list the source under 'exclude'";
}
