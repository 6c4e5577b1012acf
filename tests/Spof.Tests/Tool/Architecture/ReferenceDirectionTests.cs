using System.Xml.Linq;

namespace Spof.Tool.Tests.Architecture;

/// <summary>
/// Verifies that data flows in one direction: read → link → analyze → report. Lower layers do not reference higher ones.
/// </summary>
public sealed class ReferenceDirectionTests
{
    /// <summary>The allowed references of each project, as shown in <c>docs/architecture.md</c>.</summary>
    private static readonly Dictionary<string, string[]> Allowed = new(StringComparer.Ordinal)
    {
        ["SpofAnalyzers"] = [],
        ["SpofAnalyzers.CodeFixes"] = ["SpofAnalyzers"],
        ["SpofAnalyzers.Tasks"] = [],
        ["SpofAnalyzers.Package"] = ["SpofAnalyzers", "SpofAnalyzers.CodeFixes", "SpofAnalyzers.Tasks"],
        ["SpofAnalyzers.Annotations"] = [],
        ["Spof.Model"] = [],
        ["Spof.Files"] = ["Spof.Model"],
        ["Spof.ReferenceAssemblies"] = [],
        ["Spof.ReferenceAssemblies.Packages"] = [],
        ["Spof.Code"] = ["SpofAnalyzers", "Spof.Model", "Spof.Files", "Spof.ReferenceAssemblies"],
        ["Spof.Manifests"] = ["Spof.Model", "Spof.Files"],
        ["Spof.Linking"] = ["Spof.Model"],
        ["Spof.Analysis"] = ["Spof.Model"],
        ["Spof.Proving"] = ["Spof.Model", "Spof.Files", "Spof.Analysis", "Spof.Proving.Guard"],
        ["Spof.Proving.Guard"] = [],
        ["Spof.Reporting"] = ["Spof.Model", "Spof.Analysis"],
        ["Spof.Fixing"] = ["SpofAnalyzers.CodeFixes", "Spof.Code", "Spof.Manifests", "Spof.Analysis", "Spof.Reporting"],
        ["Spof.Tool"] =
        [
            "Spof.Fixing",
            "Spof.Model",
            "Spof.Files",
            "Spof.ReferenceAssemblies",
            "Spof.Code",
            "Spof.Manifests",
            "Spof.Linking",
            "Spof.Analysis",
            "Spof.Proving",
            "Spof.Reporting",
        ],
    };

    private static readonly string[] ProjectFiles = Directory.GetFiles(
        Checkout.GetPath("src"),
        "*.csproj",
        SearchOption.AllDirectories
    );

    [Fact]
    public void Every_project_is_in_the_architecture_diagram() =>
        Assert.Equal(
            Allowed.Keys.Order(StringComparer.Ordinal),
            ProjectFiles.Select(f => Path.GetFileNameWithoutExtension(f)!).Order(StringComparer.Ordinal)
        );

    [Fact]
    public void Project_references_follow_the_architecture_diagram()
    {
        foreach (var file in ProjectFiles)
        {
            var room = Path.GetFileNameWithoutExtension(file);
            var used = XDocument
                .Load(file)
                .Descendants("ProjectReference")
                .Where(r => r.Attribute("OutputItemType")?.Value != "Analyzer")
                .Select(r => Path.GetFileNameWithoutExtension(r.Attribute("Include")!.Value.Replace('\\', '/')));
            Assert.All(used, other => Assert.True(Allowed[room].Contains(other), $"{room} may not use {other}"));
        }
    }

    [Fact]
    public void The_analysis_and_the_reports_read_no_files()
    {
        foreach (var room in new[] { "Spof.Model", "Spof.Linking", "Spof.Analysis", "Spof.Reporting" })
        {
            var sources = Directory
                .GetFiles(Checkout.GetPath("src", room), "*.cs", SearchOption.AllDirectories)
                .Where(f =>
                    !f.Contains($"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}", StringComparison.Ordinal)
                );
            Assert.All(sources, f => Assert.DoesNotMatch(@"\bFile\.", File.ReadAllText(f)));
        }
    }
}
