using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Docs;

/// <summary>Who adds a library, a rule, a format or an output finds each file to touch in CONTRIBUTING.</summary>
public sealed partial class ContributingPageTests
{
    private static readonly string Page = File.ReadAllText(Path.Combine(Repository.Root, "CONTRIBUTING.md"));

    [Theory]
    [InlineData("Adding a rule", "src/SpofAnalyzers/Rules/Catalogue/RuleCatalogue.cs")]
    [InlineData("Adding a library", "src/SpofAnalyzers/Models")]
    [InlineData("Adding a manifest format", "src/Spof.Manifests/Scanning/ManifestFormats.cs")]
    [InlineData("Adding an output", "src/Spof.Tool/Output/OutputTarget.cs")]
    public void Each_section_names_the_file_where_it_begins_and_only_places_that_exist(string section, string first)
    {
        var places = Places()
            .Matches(Page.Split($"## {section}\n")[1].Split("\n## ")[0])
            .Select(m => m.Groups[1].Value)
            .ToArray();

        Assert.Contains(first, places);
        Assert.All(places, p => Assert.True(Path.Exists(Path.Combine(Repository.Root, p)), p));
    }

    /// <summary>Paths as they stand in the repository; one with a placeholder (<c>SpofNNNN…</c>) is none.</summary>
    [GeneratedRegex("`((?:src|tests|docs)/(?:(?!NNNN)[^`])+)`")]
    private static partial Regex Places();
}
