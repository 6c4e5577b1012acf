using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Reads the releases and overlays of a Skaffold configuration. Each profile that changes them is a variant.</summary>
internal static class Skaffold
{
    private static readonly string[] Stages = ["manifests", "deploy"];

    public static IEnumerable<Deployment> DeploymentsOf(Value configuration, Rendering rendering)
    {
        var files = rendering.Files;
        var folder = RootedPath.Folder(configuration.At!.Path);
        return OfStages(configuration, folder, files)
            .Concat(
                from profile in configuration["profiles"].Items
                let changed = WithProfile(configuration, profile, rendering.Budget)
                where !Stages.All(stage => changed[stage].IsSameAs(configuration[stage]))
                from deployment in OfStages(changed, folder, files)
                select deployment with
                {
                    Variant = profile["name"].Text,
                }
            );
    }

    private static Value WithProfile(Value configuration, Value profile, Budget budget)
    {
        var changed = HelmValues.Overlay(budget.Walk(configuration), profile);
        foreach (
            var patch in profile["patches"]
                .Items.Where(p => p["from"].IsNull && Stages.Contains(p["path"].Text?.Split('/').ElementAtOrDefault(1)))
        )
        {
            Patches.Apply(changed, HelmValues.Overlay(Value.MapOf(("op", "replace")), patch), budget);
        }

        return changed;
    }

    private static IEnumerable<Deployment> OfStages(Value configuration, string folder, FileSet files) =>
        [
            .. from release in Stages.SelectMany(stage => configuration[stage]["helm"]["releases"].Items)
            select Deployment.OfChart(
                release["chartPath"].Text is { } path ? RootedPath.Resolve(folder, path) : null,
                release["chartPath"].Or(release["remoteChart"]),
                rendering => ReleaseOf(release, folder, rendering)
            ) with
            {
                Hints = release["valuesFiles"].Items.Select(f => f.Text).Reverse(),
            },
            .. from path in Stages.SelectMany(stage => configuration[stage]["kustomize"]["paths"].Items)
            let overlay = RootedPath.Resolve(folder, path.Text ?? "")
            where KustomizeBuild.FileIn(overlay, files) is not null
            select Deployment.OfOverlay(overlay, path.At!),
        ];

    private static HelmRelease ReleaseOf(Value release, string folder, Rendering rendering)
    {
        var values = HelmValues.Overlay(rendering.ValuesIn(folder, release["valuesFiles"].Items), release["overrides"]);
        foreach (var (path, value) in release["setValues"].Entries.Concat(release["setValueTemplates"].Copy(Filled).Entries))
        {
            HelmValues.Set(values, path, value.Map is null ? value : HelmValues.Overlay(values.Find(path), value));
        }

        return new(release["name"].Text ?? "", release["namespace"].Text, values);

        static Value Filled(Value value) =>
            value.Text?.Contains("{{", StringComparison.Ordinal) == true
                ? new(Doubt.StandIn, value.At) { Unknown = new("Skaffold sets it") }
                : value;
    }
}
