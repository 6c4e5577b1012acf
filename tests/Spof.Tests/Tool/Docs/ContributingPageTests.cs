using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Docs;

/// <summary>Verifies that CONTRIBUTING lists the files to change when adding a library, rule, format or output.</summary>
public sealed partial class ContributingPageTests
{
    private static readonly string Page = File.ReadAllText(Checkout.GetPath("CONTRIBUTING.md"));

    [Theory]
    [InlineData("Adding a rule", "src/SpofAnalyzers/Rules/Catalog/RuleCatalog.cs")]
    [InlineData("Adding a library", "src/SpofAnalyzers/Models")]
    [InlineData("Adding a manifest format", "src/Spof.Manifests/Scanning/ManifestFormats.cs")]
    [InlineData("Adding an output", "src/Spof.Tool/Output/OutputTarget.cs")]
    public void Each_section_names_its_starting_file_and_only_existing_paths(string section, string first)
    {
        var places = GetPathRegex()
            .Matches(Page.Split($"## {section}\n")[1].Split("\n## ")[0])
            .Select(m => m.Groups[1].Value)
            .ToArray();

        Assert.Contains(first, places);
        Assert.All(places, p => Assert.True(Path.Exists(Checkout.GetPath(p)), p));
    }

    /// <summary>Matches repository paths, except those with a placeholder (<c>SpofNNNN…</c>).</summary>
    [GeneratedRegex("`((?:src|tests|eng|docs)/(?:(?!NNNN)[^`])+)`")]
    private static partial Regex GetPathRegex();
}
