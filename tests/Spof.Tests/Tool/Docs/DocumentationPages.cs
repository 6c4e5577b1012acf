namespace Spof.Tool.Tests.Docs;

/// <summary>Lists the documentation pages of the repository, the samples and the packages.</summary>
internal static class DocumentationPages
{
    public static IReadOnlyList<string> All { get; } =
    [
        .. new[] { "docs", "samples", "eng/checks", "eng/oracles" }
            .SelectMany(f => Directory.GetFiles(Checkout.GetPath(f), "*.md", SearchOption.AllDirectories))
            .Concat(
                new[] { "src", "tests", "eng" }
                    .SelectMany(f => Directory.GetDirectories(Checkout.GetPath(f)))
                    .Select(f => Path.Combine(f, "README.md"))
                    .Where(File.Exists)
            )
            .Concat(Directory.GetFiles(Checkout.Root, "*.md"))
            .Append(Checkout.GetPath("eng", "README.md"))
            .Append(Checkout.GetPath("tests", "Spof.Tests", "Corpus", "results.md"))
            .Order(StringComparer.Ordinal),
    ];

    public static string GetName(string page) => Path.GetRelativePath(Checkout.Root, page);

    /// <summary>Fails if a page differs from its generated text. With <c>SPOF_UPDATE=1</c>, writes the text first.</summary>
    public static void AssertCurrent(string page, string generated)
    {
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            File.WriteAllText(page, generated);
        }

        Assert.Equal(generated, File.ReadAllText(page));
    }
}
