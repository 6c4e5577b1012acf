using System.IO.Compression;

namespace SpofAnalyzers.Package.Tests;

/// <summary>The package of a company that holds a catalogue and no code, with the build file that the page of the analyzer package shows.</summary>
internal static class CataloguePackage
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
        Add(archive, "spof/Contoso.spof.catalogue.json", """{ "thirdPartyHosts": { "partner-pay.internal": "packed" } }""");
        Add(archive, $"build/{Id}.props", BuildFileOfThePage());
        Add(archive, $"buildTransitive/{Id}.props", BuildFileOfThePage());
    }

    /// <summary>What authors copy is what is tested.</summary>
    private static string BuildFileOfThePage()
    {
        var page = File.ReadAllText(Path.Combine(Checkout.Root, "docs", "analyzer-package.md"));
        return Assert.Single(page.Split("```xml\n").Skip(1).Select(b => b[..b.IndexOf("```", StringComparison.Ordinal)]), b =>
            b.Contains("*.spof.catalogue.json", StringComparison.Ordinal)
        );
    }

    private static void Add(ZipArchive archive, string path, string text)
    {
        using var writer = new StreamWriter(archive.CreateEntry(path).Open());
        writer.Write(text);
    }
}
