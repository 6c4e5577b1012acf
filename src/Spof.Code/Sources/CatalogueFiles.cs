using System.Collections.Concurrent;
using Spof.Code.Projects;
using Spof.Code.References;
using SpofAnalyzers.Rules;

namespace Spof.Code.Sources;

/// <summary>Represents the catalogs that apply to a project.</summary>
/// <param name="Catalogues">The catalogs, highest precedence first.</param>
/// <param name="Gaps">The files and entries that could not be read.</param>
internal sealed record ProjectCatalogues(IReadOnlyList<Catalogue> Catalogues, ImmutableArray<Gap> Gaps)
{
    public static ProjectCatalogues None { get; } = new([], []);

    /// <summary>The catalogs of packages that the manifest reader needs.</summary>
    public ImmutableArray<CatalogueText> ForManifests { get; init; } = [];
}

/// <summary>
/// Loads and caches the catalogs of a project: each <c>spof.catalogue.json</c> from the project folder up to the scan root,
/// the catalogs that the build specifies, and those in the project's packages.
/// </summary>
internal sealed class CatalogueFiles(ScanRoot root, Func<string, bool> isExcluded)
{
    private readonly PackageCatalogues _packages = new(root);
    private readonly ConcurrentDictionary<string, Lazy<CatalogueFile>> _found = new(ScanRoot.PathComparer);
    private readonly ConcurrentDictionary<string, Lazy<CatalogueFile>> _given = new(ScanRoot.PathComparer);

    public ProjectCatalogues ReadForProject(ProjectFile project, IEnumerable<PackageFolder> packages)
    {
        string[] above = [.. Above(project.Directory)];
        var files = above
            .Select(path => Once(_found, path, Read))
            // Files that the build specifies are read even outside the scan root, because the build has already read them.
            .Concat(
                project
                    .GivenCatalogues.Except(above, ScanRoot.PathComparer)
                    .Select(path => Once(_given, path, p => CatalogueFile.Read(p, root)))
            )
            .Concat(packages.SelectMany(p => _packages.CataloguesInPackage(p)))
            .ToArray();
        return new ProjectCatalogues(
            Catalogue.In(files.Where(f => f.Text is not null).Select(f => (f.Path, f.Text!))),
            [.. files.SelectMany(f => f.Gaps)]
        )
        {
            ForManifests = [.. files.Select(f => f.ForManifests).OfType<CatalogueText>()],
        };
    }

    private static CatalogueFile Once(
        ConcurrentDictionary<string, Lazy<CatalogueFile>> files,
        string path,
        Func<string, CatalogueFile> read
    ) => files.GetOrAdd(path, p => new Lazy<CatalogueFile>(() => read(p))).Value;

    private IEnumerable<string> Above(string projectFolder)
    {
        for (var at = projectFolder; at is not null && root.Contains(at); at = Path.GetDirectoryName(at))
        {
            var path = Path.Combine(at, Catalogue.FileName);
            if (File.Exists(path))
            {
                yield return path;
            }
        }
    }

    private CatalogueFile Read(string path)
    {
        if (isExcluded(path))
        {
            return new CatalogueFile(path, null, []);
        }

        return root.Contains(path) ? CatalogueFile.Read(path, root) : CatalogueFile.Unread(path, root.CreateLinkGap(path));
    }
}
