namespace Spof.Reporting;

/// <summary>Provides advice for systems that are deployed in a format that could not be read.</summary>
internal static class UnreadFormatAdvice
{
    private const int MaxCommandsShown = 3;

    /// <summary>The command that renders each format into readable manifests.</summary>
    private static readonly Dictionary<string, string> RenderCommandsByFormat = new(StringComparer.Ordinal)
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

    /// <summary>Returns the commands that fetch the missing modules, if any are known, or else the advice for the format.</summary>
    public static string GetAdvice(string format, IReadOnlyList<string> fetchCommands) =>
        fetchCommands.Count == 0
            ? GetAdvice(format)
            : $"Run '{string.Join("' and '", fetchCommands.Take(MaxCommandsShown))}', and scan again.";

    /// <summary>Returns the advice for a format, which is named as in a gap, such as "Helm".</summary>
    public static string GetAdvice(string format)
    {
        const string Exclude = "and add the source files to 'inputs.manifests.exclude'";

        var step = Phrases.Capitalize(GetFirstStep(format));
        return format switch
        {
            "Helm" => $"{step}. Alternatively, {DescribeRendering(format)}, {Exclude} in spof.yml.",
            _ when RenderCommandsByFormat.ContainsKey(format) => $"{step}, {Exclude} in spof.yml.",
            _ => $"{step}, {Exclude}.",
        };
    }

    /// <summary>Returns the first step of the advice for a format, as a clause.</summary>
    public static string GetFirstStep(string format) =>
        format switch
        {
            "Helm" => "pass the missing chart values with --values or --set, or under 'inputs.manifests.helm' in spof.yml",
            _ when RenderCommandsByFormat.ContainsKey(format) => DescribeRendering(format),
            _ => "describe its components under 'nodes' and 'links' in spof.yml",
        };

    private static string DescribeRendering(string format) =>
        $"save the output of '{RenderCommandsByFormat[format]}' in the scanned folder";
}
