using Spof.Model;

namespace Spof.Manifests.Tests.Scanning;

/// <summary>
/// Provides real manifests from a folder next to the checkout or from SPOF_CORPUS. Tests are skipped if the corpus is not
/// available.
/// </summary>
internal static class Corpus
{
    /// <summary>Reads a folder without its charts, which deploy the same system a second time.</summary>
    public static ManifestModel Read(string tree) =>
        ManifestReader.Read(new ManifestReaderOptions { Root = GetFolder(tree), Exclude = ["**/helm/**", "**/helm-chart/**"] });

    public static string GetFolder(string tree)
    {
        var folder = Find(tree);
        Assert.SkipWhen(folder is null, $"the corpus tree '{tree}' is not on this machine");
        return folder;
    }

    public static TargetDeclaration ReadKubernetes(string tree) =>
        Read(tree).Targets.Single(t => t.Kind == TargetKind.Kubernetes);

    public static DirectoryInfo? FindCheckout()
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
            Path.Combine(FindCheckout()?.Parent?.FullName ?? "", "shared", "corpus"),
            Environment.GetEnvironmentVariable("SPOF_CORPUS"),
        ];
        return places.Where(p => !string.IsNullOrEmpty(p)).Select(p => Path.Combine(p!, tree)).FirstOrDefault(Directory.Exists);
    }
}
