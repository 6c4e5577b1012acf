using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Helm.Inference;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Represents the unit that one command installs: a Helm chart with its values, or a Kustomize overlay.</summary>
/// <param name="Format">"Helm", "Kustomize" or "OpenShift template".</param>
/// <param name="Folder">The folder of the chart or overlay.</param>
/// <param name="Render">A function that renders the Kubernetes objects.</param>
internal sealed record DeploymentSource(string Format, string Folder, Func<RenderContext, IEnumerable<Value>> Render)
{
    /// <summary>Gets the explicit name of the variant, or null if it must be inferred.</summary>
    public string? Variant { get; init; }

    /// <summary>Gets the names and paths from which the environment can be inferred, most significant first.</summary>
    public IEnumerable<string?> EnvironmentHints { get; init; } = [];

    /// <summary>Creates a Helm deployment. A chart that was not scanned renders the objects that its name and values imply.</summary>
    /// <param name="folder">The folder of the chart, or null if it is not among the scanned files.</param>
    /// <param name="chart">The chart reference as written by the installer.</param>
    /// <param name="readRelease">A function that reads the release and its values.</param>
    public static DeploymentSource FromChart(string? folder, Value chart, Func<RenderContext, HelmRelease> readRelease) =>
        new("Helm", folder ?? "", rendering =>
        {
            if (HelmChart.IsChart(folder, rendering.Files))
            {
                return new HelmRenderer(readRelease(rendering), rendering).Render(folder!);
            }

            var name = Spof.Shared.Redaction.RedactText(RepositoryPath.GetFileName(chart.Text ?? ""));
            rendering.Gaps.Add(
                new Gap(
                    chart.At ?? throw new EvaluationException("no chart is specified"),
                    $"Helm: the chart '{name}' is not in the scanned files; run 'helm pull' for it in the scanned folder."
                )
                {
                    Deploys = "Helm",
                }
            );
            return MissingChartStubs.CreateObjects(chart, name, readRelease(rendering));
        });

    /// <summary>Creates the deployment of a Kustomize overlay.</summary>
    /// <param name="folder">The folder of the overlay.</param>
    /// <param name="at">The location that references the overlay.</param>
    /// <param name="changes">The kustomization fields to apply on top of the overlay.</param>
    public static DeploymentSource FromOverlay(string folder, SourcePosition at, params IEnumerable<(string, Value)> changes) =>
        new("Kustomize", folder, rendering =>
            new KustomizeBuilder(rendering).Build(Value.CreateMap(changes.Prepend(("resources", "."))) with { At = at }, folder)
        )
        {
            EnvironmentHints = [folder],
        };

    /// <summary>Resolves a repository-relative path to a scanned file or folder. Returns null if there is no match.</summary>
    /// <remarks>Only a subfolder of the repository may have been scanned, so leading segments are skipped as needed.</remarks>
    public static string? ResolveRepositoryPath(string? path, ScannedFiles files)
    {
        if (path is null || RepositoryPath.Resolve("", path.Trim('/'))?.Split('/') is not { } segments)
        {
            return null;
        }

        return Enumerable
            .Range(0, Math.Max(1, segments.Length - 1))
            .Select(skipped => files.MatchCase(string.Join('/', segments[skipped..])))
            .FirstOrDefault(Exists);

        bool Exists(string candidate) =>
            candidate.Length == 0
                ? HelmChart.IsChartFolder("", files) || KustomizeBuilder.FindKustomizationFile("", files) is not null
                : files.Contains(candidate) || files.GetPathsInFolder(candidate).Any();
    }
}
