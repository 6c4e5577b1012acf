using System.Collections.Concurrent;
using Spof.Code.References;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>
/// Reads the catalogs in the <c>spof</c> folder of a package. The folder is a convention, so the package's build files are not
/// evaluated. Package contents are untrusted, like the scanned repository.
/// </summary>
internal sealed class PackageCatalogLoader(ScanRoot root)
{
    private const string CatalogFolderName = "spof";

    /// <summary>The maximum number of catalogs to read from a package. A typical package has one.</summary>
    private const int MaxCatalogsPerPackage = 16;

    private readonly ConcurrentDictionary<string, Lazy<ImmutableArray<CatalogFile>>> _catalogsByPackagePath = new(
        ScanRoot.PathComparer
    );

    public ImmutableArray<CatalogFile> GetCatalogs(PackageFolder package) =>
        _catalogsByPackagePath.GetOrAdd(package.Path, _ => new Lazy<ImmutableArray<CatalogFile>>(() => Read(package))).Value;

    /// <summary>Returns the paths of the catalogs of a package, in ordinal order.</summary>
    /// <exception cref="IOException">The folder cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access is denied.</exception>
    private static string[] FindCatalogs(string packagePath)
    {
        var folder = Path.Join(packagePath, CatalogFolderName);
        return Directory.Exists(folder)
            ?
            [
                .. Directory
                    .EnumerateFiles(folder)
                    .Where(ParsedCatalog.IsCatalogPath)
                    .Select(Path.GetFullPath)
                    .Order(StringComparer.Ordinal),
            ]
            : [];
    }

    private ImmutableArray<CatalogFile> Read(PackageFolder package)
    {
        try
        {
            var paths = FindCatalogs(package.Path);
            if (paths.Length == 0)
            {
                return [];
            }

            var packageRoot = new ScanRoot(package.Path);
            return
            [
                .. paths
                    .Take(MaxCatalogsPerPackage)
                    .Select(path =>
                        packageRoot.Contains(path)
                            ? CatalogFile.Read(path, root, package.Id)
                            : CreateUnreadableFile(path, package, "is a link to a path outside the package; not followed")
                    ),
                .. paths
                    .Skip(MaxCatalogsPerPackage)
                    .Take(1)
                    .Select(path =>
                        CreateUnreadableFile(
                            path,
                            package,
                            $"and the files after it are not read: a package can contain at most {MaxCatalogsPerPackage} catalogs"
                        )
                    ),
            ];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var folder = Path.Join(package.Path, CatalogFolderName);
            return [CreateUnreadableFile(folder, package, $"cannot be read: {FileReadErrors.Describe(e)}")];
        }
    }

    private CatalogFile CreateUnreadableFile(string path, PackageFolder package, string reason) =>
        CatalogFile.CreateUnreadable(
            path,
            new Gap(root.CreatePosition(path), $"'{Path.GetFileName(path)}' of package '{package.Id}' {reason}.")
        );
}
