using Spof.Manifests.Clouds;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Tests.Renderers;
using Spof.Manifests.Tests.Scanning;
using Spof.Manifests.Values;
using Spof.Model;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>The resources that a format makes of a tree.</summary>
internal static class Evaluated
{
    public static CloudDeployment In(TempTree tree, CloudFormat format, StatedDeployments? stated = null)
    {
        var files = Rendered.FilesIn(tree.Root);
        List<ManifestFile> claimed =
        [
            .. files.Paths.Where(format.IsCandidate).Select(files.Open).OfType<ManifestFile>().Where(format.Claims),
        ];
        return format
            .Evaluate(claimed, new(files, "Production") { Stated = stated ?? new() })
            .Judged.MaxBy(d => Path.GetFileName(d.Root.Path).StartsWith("main.", StringComparison.Ordinal))!;
    }

    /// <summary>As JSON, with "?" for each unknown.</summary>
    public static string Shown(this CloudDeployment deployment, Value? value) =>
        deployment.Evaluation.Symbols.Replace(Templates.GoText.ToJson(Plain(value ?? Value.Null), escapesMarkup: false), _ =>
            "?"
        );

    public static Value? Input(this CloudResource resource) => resource.Properties.Object.GetValueOrDefault("input");

    private static Value Plain(Value value) => value.Copy(part => part.Data is LazyObject ? Plain(part.Object) : part);
}
