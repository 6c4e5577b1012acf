using Spof.Files;
using Spof.Manifests.Compose;

namespace Spof.Manifests.Scanning;

/// <summary>Lists the files below a root that may hold manifests.</summary>
internal static class ManifestFiles
{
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
        var include = new PathPatterns(options.Include);
        var isExcluded = new PathPatterns(options.Exclude).In(root);
        var gaps = new List<Gap>();
        var synthesised = new List<string>();
        var links = new Dictionary<string, string>();
        var walk = new FolderWalk(root, gaps)
        {
            WithHidden = true,
            Skip = isExcluded,
            OnLink = (link, target) => links[root.Relative(link)] = root.Relative(target),
            OnFilled = (folder, entries) =>
            {
                synthesised.AddRange(ToolFolders.Synthesised(folder, entries));
                if (entries.FirstOrDefault(e => IsManifest(e.Name)) is { } manifest && !isExcluded(manifest.FullName))
                {
                    gaps.Add(
                        new Gap(
                            root.At(folder),
                            $"The folder is not read, because a build or a package manager generated it. It contains '{manifest.Name}'.",
                            GapKind.Note
                        )
                    );
                }
            },
        };
        var paths = walk.Files(root.Path, cancellation)
            .ToList()
            .Concat(synthesised)
            .Where(f => !isExcluded(f))
            .Select(root.Relative)
            .Where(p => include.IsEmpty || include.Match(p) || DeploymentModels.IsCatalogue(p))
            .ToList();
        paths.Sort(StringComparer.Ordinal);
        return (paths, gaps, links);
    }

    /// <summary>Returns whether a file name alone identifies a manifest.</summary>
    private static bool IsManifest(string name) =>
        ComposeFileName.Parse(name) is not null
        || Kubernetes.Kustomize.KustomizeBuild.IsKustomization(name)
        || name is "Chart.yaml"
        || name.EndsWith(".tf", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".bicep", StringComparison.OrdinalIgnoreCase);
}
