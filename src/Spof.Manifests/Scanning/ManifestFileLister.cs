using Spof.Files;
using Spof.Manifests.Compose;

namespace Spof.Manifests.Scanning;

/// <summary>Lists the files below a root that may hold manifests.</summary>
internal static class ManifestFileLister
{
    /// <summary>Lists the files below the root that the include and exclude patterns select.</summary>
    /// <returns>
    /// The relative paths with forward slashes in ordinal order, a gap for each skipped folder or link, and the target of each
    /// folder link.
    /// </returns>
    public static (List<string> Paths, List<Gap> Gaps, Dictionary<string, string> Links) List(
        ManifestReaderOptions options,
        CancellationToken cancellation
    )
    {
        var root = new ScanRoot(options.Root);
        var include = new PathGlobSet(options.Include);
        var isExcluded = new PathGlobSet(options.Exclude).CreateFullPathPredicate(root);
        var gaps = new List<Gap>();
        var cdkTemplatePaths = new List<string>();
        var links = new Dictionary<string, string>();
        var walker = new FolderWalker(root, gaps)
        {
            IncludeHiddenFolders = true,
            ShouldSkipFolder = isExcluded,
            OnFolderLink = (link, target) => links[root.GetRelativePath(link)] = root.GetRelativePath(target),
            OnToolOutputFolder = (folder, entries) =>
            {
                cdkTemplatePaths.AddRange(ToolFolderClassifier.GetCdkTemplatePaths(folder, entries));
                if (entries.FirstOrDefault(e => IsManifestFileName(e.Name)) is { } manifest && !isExcluded(manifest.FullName))
                {
                    gaps.Add(
                        new Gap(
                            root.CreatePosition(folder),
                            $"The folder is not read, because a build or a package manager generated it. It contains '{manifest.Name}'.",
                            GapKind.Note
                        )
                    );
                }
            },
        };
        var paths = walker
            .EnumerateFiles(root.Path, cancellation)
            .ToList()
            .Concat(cdkTemplatePaths)
            .Where(f => !isExcluded(f))
            .Select(root.GetRelativePath)
            .Where(p => include.IsEmpty || include.IsMatch(p) || DeploymentModels.IsCatalogFile(p))
            .ToList();
        Gap[] brokenLinks = [.. paths.Select(path => BrokenLinks.FindGap(root, Path.Join(root.Path, path))).OfType<Gap>()];
        gaps.AddRange(brokenLinks);
        gaps.RemoveAll(gap => gap.IsMissingInput && isExcluded(Path.Join(root.Path, gap.At.Path)));
        paths.RemoveAll(brokenLinks.Select(gap => gap.At.Path).ToHashSet().Contains);
        paths.Sort(StringComparer.Ordinal);
        return (paths, gaps, links);
    }

    /// <summary>Returns whether a file name alone identifies a manifest.</summary>
    private static bool IsManifestFileName(string name) =>
        ComposeFileName.Parse(name) is not null
        || Kubernetes.Kustomize.KustomizeBuilder.IsKustomization(name)
        || name is "Chart.yaml"
        || name.EndsWith(".tf", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".bicep", StringComparison.OrdinalIgnoreCase);
}
