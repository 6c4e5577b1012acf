using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>A chart with its values, or an overlay: what one command installs.</summary>
/// <param name="Format">"Helm" or "Kustomize".</param>
/// <param name="Folder">Folder of the chart or overlay.</param>
/// <param name="Render">Makes its objects.</param>
internal sealed record Deployment(string Format, string Folder, Func<Rendering, IEnumerable<Value>> Render)
{
    /// <summary>The name of its variant, where it has one of its own.</summary>
    public string? Variant { get; init; }

    /// <summary>Else names and paths in which that of an environment may stand, the most telling first.</summary>
    public IEnumerable<string?> Hints { get; init; } = [];

    /// <summary>A chart that is not in the tree brings what its name tells.</summary>
    /// <param name="folder">Folder of the chart; null where it is not in the tree.</param>
    /// <param name="chart">What it is called by who installs it.</param>
    /// <param name="release">Reads the values.</param>
    public static Deployment OfChart(string? folder, Value chart, Func<Rendering, HelmRelease> release) =>
        new("Helm", folder ?? "", rendering =>
        {
            if (Chart.IsAt(folder, rendering.Files))
            {
                return new HelmRenderer(release(rendering), rendering).Render(folder!);
            }

            var name = Spof.Text.Redaction.Text(RootedPath.FileName(chart.Text ?? ""));
            rendering.Gaps.Add(
                new Gap(
                    chart.At ?? throw new EvaluationException("no chart is specified"),
                    $"Helm: the chart '{name}' is not in the scanned files."
                )
                {
                    Deploys = "Helm",
                }
            );
            return AbsentChart.StandIn(chart, name, release(rendering));
        });

    /// <param name="folder">Folder of the overlay.</param>
    /// <param name="at">Where it is asked for.</param>
    /// <param name="changes">Fields of a kustomization that is laid over it.</param>
    public static Deployment OfOverlay(string folder, SourcePosition at, params IEnumerable<(string, Value)> changes) =>
        new("Kustomize", folder, rendering =>
            new KustomizeBuild(rendering).Build(Value.MapOf(changes.Prepend(("resources", "."))) with { At = at }, folder)
        )
        {
            Hints = [folder],
        };

    /// <summary>The only chart of the tree with the name under which one is taken from a registry, unless it wraps that one; else null.</summary>
    public static string? Published(Value name, FileSet tree) =>
        (
            from path in tree.Paths
            where !name.IsNull && RootedPath.FileName(path) == Chart.FileName && !Chart.IsPart(path, tree)
            from chart in tree.Open(path)?.Yaml.Documents ?? []
            where chart["name"]?.Text == name.Text && !(chart["dependencies"]?.Items ?? []).Any(d => d["name"]?.Text == name.Text)
            select RootedPath.Folder(path)
        ).ToList()
            is [var only]
            ? only
            : null;

    /// <summary>The folder or file of the tree that a path means; null where there is none. It is written as seen from the root of a repository, of which only a part may be scanned.</summary>
    public static string? Locate(string? path, FileSet tree)
    {
        var steps = path is null ? null : RootedPath.Resolve("", path.Trim('/'))?.Split('/');
        return steps is null
            ? null
            : Enumerable
                .Range(0, Math.Max(1, steps.Length - 1))
                .Select(skipped => string.Join('/', steps[skipped..]))
                .FirstOrDefault(place =>
                    place.Length == 0
                        ? Chart.IsAt("", tree) || KustomizeBuild.FileIn("", tree) is not null
                        : tree.Contains(place) || tree.In(place).Any()
                );
    }
}
