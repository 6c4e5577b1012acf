using System.IO.Compression;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>Provides the files that earlier releases wrote, by their paths in the folder <c>Fixtures</c>.</summary>
internal static class Fixture
{
    private static readonly string Folder = Checkout.GetPath("tests", "Spof.Tests", "Tool", "StoredFiles", "Fixtures");

    public static string GetPath(string name) => Path.Join(Folder, name);

    /// <summary>Returns the fixtures of all releases that match a pattern such as <c>*.spof.gz</c>.</summary>
    public static string[] Find(string pattern) =>
        [
            .. Directory
                .GetFiles(Folder, pattern, SearchOption.AllDirectories)
                .Select(path => Path.GetRelativePath(Folder, path))
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Returns the text of a fixture, after decompressing it if necessary.</summary>
    public static string ReadText(string name)
    {
        using Stream file = File.OpenRead(GetPath(name));
        var isCompressed = name.EndsWith(".gz", StringComparison.Ordinal);
        using var reader = new StreamReader(isCompressed ? new GZipStream(file, CompressionMode.Decompress) : file);
        return reader.ReadToEnd();
    }

    /// <summary>Returns a copy of the system that the baselines, risks and observations describe.</summary>
    public static TemporaryFolder CreateShop() =>
        new TemporaryFolder()
            .WithFile("Web/Web.csproj", ReadText("shop/Web/Web.csproj.txt"))
            .WithFile("Web/Program.cs", ReadText("shop/Web/Program.cs.txt"))
            .WithFile("deploy/app.yaml", ReadText("shop/deploy/app.yaml.txt"));
}
