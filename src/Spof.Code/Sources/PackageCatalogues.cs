using System.Collections.Concurrent;
using Spof.Code.References;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>
/// Reads the catalogs in the <c>spof</c> folder of a package. The folder is a convention, so the package's build files are not
/// evaluated. Package contents are untrusted, like the scanned repository.
/// </summary>
internal sealed class PackageCatalogues(ScanRoot root)
{
    private const string FolderName = "spof";

    /// <summary>The maximum number of catalogs to read from a package. A typical package has one.</summary>
    private const int MaxFiles = 16;

    private readonly ConcurrentDictionary<string, Lazy<ImmutableArray<CatalogueFile>>> _byPackage = new(ScanRoot.PathComparer);

    public ImmutableArray<CatalogueFile> CataloguesInPackage(PackageFolder package) =>
        _byPackage.GetOrAdd(package.Path, _ => new Lazy<ImmutableArray<CatalogueFile>>(() => Read(package))).Value;

    private ImmutableArray<CatalogueFile> Read(PackageFolder package)
    {
        var folder = Path.Join(package.Path, FolderName);
        if (!Directory.Exists(folder))
        {
            return [];
        }

        try
        {
            string[] paths = [.. Directory.EnumerateFiles(folder).Where(Catalogue.IsCatalogue).Order(StringComparer.Ordinal)];
            var inside = new ScanRoot(package.Path);
            return
            [
                .. paths
                    .Take(MaxFiles)
                    .Select(path =>
                        inside.Contains(path)
                            ? CatalogueFile.Read(path, root, package.Id)
                            : Unread(path, package, "is a link to a path outside the package; not followed")
                    ),
                .. paths
                    .Skip(MaxFiles)
                    .Take(1)
                    .Select(path =>
                        Unread(
                            path,
                            package,
                            $"and the files after it are not read: a package can contain at most {MaxFiles} catalogs"
                        )
                    ),
            ];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [Unread(folder, package, $"cannot be read: {Reasons.ReasonOfException(e)}")];
        }
    }

    private CatalogueFile Unread(string path, PackageFolder package, string why) =>
        CatalogueFile.Unread(path, new Gap(root.At(path), $"'{Path.GetFileName(path)}' of package '{package.Id}' {why}."));
}
