using System.IO.Compression;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>
/// Creates a company package that contains a catalog and no code, using the build file from the analyzer package's documentation.
/// </summary>
internal static class CatalogPackage
{
    public const string Id = "Contoso.Spof";
    public const string Version = "1.0.0";

    public static void Write(string feed)
    {
        using var archive = ZipFile.Open(Path.Combine(feed, $"{Id}.{Version}.nupkg"), ZipArchiveMode.Create);
        Add(
            archive,
            Id + ".nuspec",
            $"""
            <package><metadata><id>{Id}</id><version>{Version}</version><authors>Contoso</authors><description>Catalogue of Contoso</description></metadata></package>
            """
        );
        Add(archive, "spof/Contoso.spof.catalog.json", """{ "thirdPartyHosts": { "partner-pay.internal": "packed" } }""");
        Add(archive, $"build/{Id}.props", ReadDocumentedBuildFile());
        Add(archive, $"buildTransitive/{Id}.props", ReadDocumentedBuildFile());
    }

    /// <summary>Reads the build file from the documentation, so that the test covers the text that authors copy.</summary>
    private static string ReadDocumentedBuildFile()
    {
        var page = File.ReadAllText(Checkout.GetPath("docs", "analyzer-package.md"));
        return Assert.Single(page.Split("```xml\n").Skip(1).Select(b => b[..b.IndexOf("```", StringComparison.Ordinal)]), b =>
            b.Contains("*.spof.catalog.json", StringComparison.Ordinal)
        );
    }

    private static void Add(ZipArchive archive, string path, string text)
    {
        using var writer = new StreamWriter(archive.CreateEntry(path).Open());
        writer.Write(text);
    }
}
