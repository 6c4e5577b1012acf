using Spof.Manifests.Containers;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Groups files in unsupported formats by deployment unit, so that each unit is reported once with its file count.
/// </summary>
internal sealed class UnsupportedFileGroups(bool hasKubernetesWorkloads)
{
    private readonly Dictionary<
        (UnsupportedFormat Format, string? ExclusionReason, string Folder),
        (string FirstPath, int FileCount)
    > _groups = [];

    public void AddFile(string path, UnsupportedFormat format)
    {
        var exclusionReason = NonProductFolders.GetExclusionReason(path)
            ?? (
                format.IsForLocalDevelopment && hasKubernetesWorkloads
                    ? "a cluster is declared, so this is assumed to be for development"
                    : null
            );
        var key = (format, exclusionReason, RepositoryPath.GetFolder(path));
        _groups[key] = _groups.TryGetValue(key, out var group) ? (group.FirstPath, group.FileCount + 1) : (path, 1);
    }

    public IEnumerable<Gap> CreateGaps()
    {
        MergeSubfolderGroups();
        foreach (var ((format, exclusionReason, folder), (firstPath, fileCount)) in _groups)
        {
            var folderPath = folder.Length == 0 ? "." : folder;
            var location = fileCount > 1 || format.IsReportedByFolder ? folderPath : firstPath;
            yield return format.CreateGap(new SourcePosition(location, 1), fileCount, exclusionReason);
        }
    }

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
                    var child = _groups[key];
                    _groups[key with { Folder = ancestor }] = (parent.FirstPath, parent.FileCount + child.FileCount);
                    _groups.Remove(key);
                    break;
                }
            }
        }
    }
}
