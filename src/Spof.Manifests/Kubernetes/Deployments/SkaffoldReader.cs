using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Reads the releases and overlays of a Skaffold configuration. Each profile that changes them is a variant.</summary>
internal static class SkaffoldReader
{
    private static readonly string[] Stages = ["manifests", "deploy"];

    public static IEnumerable<DeploymentSource> FindDeployments(Value configuration, RenderContext rendering)
    {
        var files = rendering.Files;
        var folder = RepositoryPath.GetFolder(configuration.At!.Path);
        return FindStageDeployments(configuration, folder, files)
            .Concat(
                from profile in configuration["profiles"].Items
                let changed = ApplyProfile(configuration, profile, rendering.Budget)
                where !Stages.All(stage => changed[stage].HasSameData(configuration[stage]))
                from deployment in FindStageDeployments(changed, folder, files)
                select deployment with
                {
                    Variant = profile["name"].Text,
                }
            );
    }

    private static Value ApplyProfile(Value configuration, Value profile, EvaluationBudget budget)
    {
        var changed = HelmValues.Merge(budget.SpendOnTraversal(configuration), profile);
        var stagePatches = profile["patches"]
            .Items.Where(p => p["from"].IsNull && Stages.Contains(p["path"].Text?.Split('/').ElementAtOrDefault(1)));
        foreach (var patch in stagePatches)
        {
            var operation = HelmValues.Merge(Value.CreateMap(("op", "replace")), patch);
            KustomizePatches.ApplyJsonPatchOperation(changed, operation, budget);
        }

        return changed;
    }

    private static IEnumerable<DeploymentSource> FindStageDeployments(Value configuration, string folder, ScannedFiles files)
    {
        var releases = Stages.SelectMany(stage => configuration[stage]["helm"]["releases"].Items);
        var overlays =
            from path in Stages.SelectMany(stage => configuration[stage]["kustomize"]["paths"].Items)
            let overlay = files.Resolve(folder, path.Text ?? "", path.At)
            where KustomizeBuilder.FindKustomizationFile(overlay, files) is not null
            select DeploymentSource.FromOverlay(overlay, path.At!);
        return [.. releases.Select(release => CreateChartDeployment(release, folder, files)), .. overlays];
    }

    private static DeploymentSource CreateChartDeployment(Value release, string folder, ScannedFiles files)
    {
        var chartFolder = release["chartPath"].Text is { } path ? files.Resolve(folder, path, release["chartPath"].At) : null;
        var chart = release["chartPath"].DefaultIfNull(release["remoteChart"]);
        var deployment = DeploymentSource.FromChart(chartFolder, chart, rendering => ReadRelease(release, folder, rendering));
        return deployment with { EnvironmentHints = release["valuesFiles"].Items.Select(f => f.Text).Reverse() };
    }

    private static HelmRelease ReadRelease(Value release, string folder, RenderContext rendering)
    {
        var values = HelmValues.Merge(rendering.ReadValuesFiles(folder, release["valuesFiles"].Items), release["overrides"]);
        var templatedValues = release["setValueTemplates"].Copy(MarkUnknownIfTemplated);
        foreach (var (path, value) in release["setValues"].Entries.Concat(templatedValues.Entries))
        {
            HelmValues.Set(values, path, value.Map is null ? value : HelmValues.Merge(values.Find(path), value));
        }

        return new(release["name"].Text ?? "", release["namespace"].Text, values);

        static Value MarkUnknownIfTemplated(Value value) =>
            value.Text?.Contains("{{", StringComparison.Ordinal) == true
                ? new(UnknownValueInfo.PlaceholderText, value.At) { Unknown = new("Skaffold sets it") }
                : value;
    }
}
