using Spof.Model;

namespace Spof.PublicFiles;

/// <summary>Reads the copies of public repositories in the folder that <c>SPOF_CORPUS</c> names.</summary>
internal static class Corpus
{
    /// <summary>Gets the folder; null if the variable is not set.</summary>
    public static string? Root { get; } = Environment.GetEnvironmentVariable("SPOF_CORPUS");

    /// <summary>Returns the folder of a repository. Skips the test if it is missing.</summary>
    public static string GetFolder(string tree)
    {
        var folder = Path.Join(Root, tree);
        Assert.SkipUnless(Root is not null && Directory.Exists(folder), $"Set SPOF_CORPUS to a folder that has '{tree}'.");
        return folder;
    }

    public static Task<Assessment> ScanAsync(string tree) => Scanned.ScanFolderAsync(GetFolder(tree));

    /// <summary>Reads a folder without its charts, which deploy the same system a second time.</summary>
    public static ManifestModel Read(string tree) =>
        ManifestReader.Read(new ManifestReaderOptions { Root = GetFolder(tree), Exclude = ["**/helm/**", "**/helm-chart/**"] });

    public static TargetDeclaration ReadKubernetes(string tree) =>
        Read(tree).Targets.Single(t => t.Kind == TargetKind.Kubernetes);

    public static ComposeScan ReadCompose(string tree) =>
        new(ManifestReader.Read(new ManifestReaderOptions { Root = GetFolder(tree) }));
}
