using System.Collections.Concurrent;
using Spof.Code.Projects;
using Spof.Code.References;
using Spof.Libraries;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>Represents the catalogs that apply to a project.</summary>
/// <param name="Catalogs">The catalogs, highest precedence first.</param>
/// <param name="Gaps">The files and entries that could not be read.</param>
internal sealed record ProjectCatalogs(IReadOnlyList<ParsedCatalog> Catalogs, ImmutableArray<Gap> Gaps)
{
    public static ProjectCatalogs None { get; } = new([], []);

    /// <summary>The catalogs of packages that the manifest reader needs.</summary>
    public ImmutableArray<ExternalCatalogFile> ManifestCatalogs { get; init; } = [];

    /// <summary>The relative path and the text of each file. Equal texts give equal catalogs.</summary>
    public ImmutableArray<(string Path, string? Text)> Texts { get; init; } = [];

    /// <summary>Returns the library models of the catalogs, followed by the built-in ones.</summary>
    public LibraryModels CreateModels() =>
        LibraryModels.BuiltIn.WithAdditionalLibraries(Catalogs.SelectMany(catalog => catalog.Libraries));
}

/// <summary>
/// Loads and caches the catalogs of a project: each <c>spof.catalog.json</c> from the project folder up to the scan root,
/// the catalogs that the build specifies, and those in the project's packages.
/// </summary>
internal sealed class ProjectCatalogLoader(ScanRoot root, Func<string, bool> isExcluded)
{
    private readonly PackageCatalogLoader _packageCatalogs = new(root);
    private readonly ConcurrentDictionary<string, Lazy<CatalogFile>> _repositoryFiles = new(ScanRoot.PathComparer);
    private readonly ConcurrentDictionary<string, Lazy<CatalogFile>> _buildSuppliedFiles = new(ScanRoot.PathComparer);

    public ProjectCatalogs ReadForProject(ProjectFile project, IEnumerable<PackageFolder> packages)
    {
        string[] repositoryPaths = [.. FindCatalogsAbove(project.Directory)];
        var repositoryFiles = repositoryPaths.Select(path => GetOrRead(_repositoryFiles, path, ReadRepositoryFile));

        // Files that the build specifies are read even outside the scan root, because the build has already read them.
        var buildSuppliedFiles = project
            .BuildCatalogPaths.Except(repositoryPaths, ScanRoot.PathComparer)
            .Select(path => GetOrRead(_buildSuppliedFiles, path, p => CatalogFile.Read(p, root)));
        var packageFiles = packages.SelectMany(p => _packageCatalogs.GetCatalogs(p));
        var files = repositoryFiles.Concat(buildSuppliedFiles).Concat(packageFiles).ToArray();
        return new ProjectCatalogs(
            ParsedCatalog.ReadInPrecedenceOrder(files.Where(f => f.Text is not null).Select(f => (f.Path, f.Text!))),
            [.. files.SelectMany(f => f.Gaps)]
        )
        {
            Texts = [.. files.Select(f => (root.GetRelativePath(f.Path), f.Text?.ToString()))],
            ManifestCatalogs = [.. files.Select(f => f.ManifestCatalog).OfType<ExternalCatalogFile>()],
        };
    }

    private static CatalogFile GetOrRead(
        ConcurrentDictionary<string, Lazy<CatalogFile>> files,
        string path,
        Func<string, CatalogFile> read
    ) => files.GetOrAdd(path, p => new Lazy<CatalogFile>(() => read(p))).Value;

    private IEnumerable<string> FindCatalogsAbove(string projectFolder)
    {
        for (var folder = projectFolder; folder is not null && root.Contains(folder); folder = Path.GetDirectoryName(folder))
        {
            var path = root.MatchCase(Path.Combine(folder, ParsedCatalog.FileName));
            if (File.Exists(path))
            {
                yield return path;
            }
        }
    }

    private CatalogFile ReadRepositoryFile(string path)
    {
        if (isExcluded(path))
        {
            return new CatalogFile(path, null, []);
        }

        return root.Contains(path) ? CatalogFile.Read(path, root) : CatalogFile.CreateUnreadable(path, root.CreateLinkGap(path));
    }
}
