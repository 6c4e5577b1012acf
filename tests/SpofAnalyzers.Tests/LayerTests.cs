using System.Text.RegularExpressions;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests;

/// <summary>Verifies that dependencies between the analyzer namespaces go in one direction.</summary>
public sealed partial class LayerTests
{
    private static readonly string[] Layers =
    [
        "Text",
        "Code",
        "Libraries",
        "Flow",
        "State",
        "Resilience",
        "Failures",
        "Connections",
        "Clients",
        "Health",
        "Facts",
        "Projects",
        "Rules",
    ];

    [Fact]
    public void A_namespace_uses_only_lower_layers()
    {
        var root = Checkout.GetPath("src", "SpofAnalyzers");
        var wrong = Directory
            .GetDirectories(root)
            .Select(f => Path.GetFileName(f)!)
            .Where(l => l is not ("bin" or "obj"))
            .SelectMany(
                layer => Directory.EnumerateFiles(Path.Combine(root, layer), "*.cs", SearchOption.AllDirectories),
                (layer, file) => (Layer: layer, File: file)
            )
            .SelectMany(
                f =>
                    GetUsedNamespaceRegex()
                        .Matches(File.ReadAllText(f.File))
                        .Select(m => m.Groups[1].Value)
                        .Where(used => Array.IndexOf(Layers, used) > Array.IndexOf(Layers, f.Layer)),
                (f, used) => $"{Path.GetRelativePath(root, f.File)} uses {used}"
            );
        Assert.Empty(wrong);
    }

    [GeneratedRegex(@"\bSpofAnalyzers\.(\w+)(?=[;.])")]
    private static partial Regex GetUsedNamespaceRegex();
}
