using Spof.Manifests.Containers;
using Spof.Manifests.Releases;
using Spof.Shared;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Groups files in unsupported formats by deployment unit, so that each unit is reported once with its file count.
/// </summary>
internal sealed class UnsupportedFileGroups(ScannedFiles files, GapContentHasher hasher, bool hasKubernetesWorkloads)
{
    private readonly Dictionary<(UnsupportedFormat Format, string? ExclusionReason, string Folder), List<string>> _groups = [];

    public void AddFile(string path, UnsupportedFormat format)
    {
        var exclusionReason = NonProductFolders.GetExclusionReason(path)
            ?? (
                format.IsForLocalDevelopment && hasKubernetesWorkloads
                    ? "a cluster is declared, so this is assumed to be for development"
                    : null
            );
        var key = (format, exclusionReason, RepositoryPath.GetFolder(path));
        _groups.GetOrAddNew(key).Add(path);
    }

    public IEnumerable<Gap> CreateGaps()
    {
        MergeSubfolderGroups();
        foreach (var ((format, exclusionReason, folder), paths) in _groups)
        {
            var folderPath = folder.Length == 0 ? "." : folder;
            var location = paths.Count > 1 || format.IsReportedByFolder ? folderPath : paths[0];
            var gap = format.CreateGap(new SourcePosition(location, 1), paths.Count, exclusionReason);
            var sources = format.IsRecursive && IsDedicatedFolder(folder) ? files.GetPathsInFolder(folder) : paths;
            yield return gap.Deploys is null ? gap : gap with { ContentHash = hasher.HashFiles(sources) };
        }
    }

    /// <summary>
    /// Returns false for a folder that may also hold the application, whose edits do not change the deployment.
    /// </summary>
    private bool IsDedicatedFolder(string folder) =>
        folder.Length > 0 && files.GetPathsInFolder(folder).Count(PublishedPackage.IsProjectFile) <= 1;

    /// <summary>Merges each group of a recursive format into the group of its nearest ancestor folder, deepest first.</summary>
    private void MergeSubfolderGroups()
    {
        var deepestFirst = _groups.Keys.Where(k => k.Format.IsRecursive).OrderByDescending(k => k.Folder.Length).ToList();
        foreach (var key in deepestFirst)
        {
            for (var ancestor = key.Folder; ancestor.Length > 0; )
            {
                ancestor = RepositoryPath.GetFolder(ancestor);
                if (_groups.TryGetValue(key with { Folder = ancestor }, out var parent))
                {
                    parent.AddRange(_groups[key]);
                    _groups.Remove(key);
                    break;
                }
            }
        }
    }
}
