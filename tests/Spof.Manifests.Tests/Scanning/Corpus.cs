using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>Real manifests beside the checkout, or where SPOF_CORPUS says; tests skip where they are absent.</summary>
internal static class Corpus
{
    /// <summary>Reads a tree without its charts, which deploy the same system once more.</summary>
    public static ManifestModel Read(string tree) =>
        ManifestReader.Read(new ManifestReaderOptions { Root = Folder(tree), Exclude = ["**/helm/**", "**/helm-chart/**"] });

    public static string Folder(string tree)
    {
        var folder = Find(tree);
        Assert.SkipWhen(folder is null, $"the corpus tree '{tree}' is not on this machine");
        return folder;
    }

    public static TargetDeclaration ReadKubernetes(string tree) =>
        Read(tree).Targets.Single(t => t.Kind == TargetKind.Kubernetes);

    public static DirectoryInfo? Checkout()
    {
        var checkout = new DirectoryInfo(AppContext.BaseDirectory);
        while (checkout is not null && !File.Exists(Path.Combine(checkout.FullName, "SpofAnalyzers.sln")))
        {
            checkout = checkout.Parent;
        }

        return checkout;
    }

    private static string? Find(string tree)
    {
        string?[] places =
        [
            Path.Combine(Checkout()?.Parent?.FullName ?? "", "shared", "corpus"),
            Environment.GetEnvironmentVariable("SPOF_CORPUS"),
        ];
        return places.Where(p => !string.IsNullOrEmpty(p)).Select(p => Path.Combine(p!, tree)).FirstOrDefault(Directory.Exists);
    }
}
