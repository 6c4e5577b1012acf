using Spof.Manifests.Clouds;
using Spof.Manifests.Expressions;
using Spof.Manifests.Scanning;
using Spof.Manifests.Tests.Renderers;
using Spof.Manifests.Tests.Scanning;
using Spof.Manifests.Values;
using Spof.Model;

namespace Spof.Manifests.Tests.Clouds;

/// <summary>Evaluates a file tree in a cloud format and provides access to the resulting resources.</summary>
internal static class CloudEvaluationHelpers
{
    public static CloudDeployment Evaluate(TempTree tree, CloudFormat format, DeploymentSettings? stated = null)
    {
        var files = RenderResult.ListFiles(tree.Root);
        List<ManifestFile> claimed =
        [
            .. files.Paths.Where(format.IsCandidate).Select(files.Open).OfType<ManifestFile>().Where(format.CanRead),
        ];
        return format
            .EvaluateDeployments(claimed, new(files, "Production") { ConfiguredDeployments = stated ?? new() })
            .Analyzed.MaxBy(d => Path.GetFileName(d.Root.Path).StartsWith("main.", StringComparison.Ordinal))!;
    }

    /// <summary>Formats a value as JSON, with "?" for each unknown value.</summary>
    public static string FormatValue(this CloudDeployment deployment, Value? value) =>
        deployment.Evaluation.Symbols.ReplacePlaceholders(
            Templates.GoFormatter.ToJson(ToPlainValue(value ?? Value.Null), escapeHtml: false),
            _ => "?"
        );

    public static Value? GetInput(this CloudResource resource) => resource.Properties.AsMap.GetValueOrDefault("input");

    private static Value ToPlainValue(Value value) =>
        value.Copy(part => part.Data is LazyObject ? ToPlainValue(part.AsMap) : part);
}
