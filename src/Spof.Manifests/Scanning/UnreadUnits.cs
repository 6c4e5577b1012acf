using Spof.Manifests.Containers;

namespace Spof.Manifests.Scanning;

/// <summary>
/// Groups files in unsupported formats by deployment unit, so that each unit is reported once with its file count.
/// </summary>
internal sealed class UnreadUnits(bool hasCluster)
{
    private readonly Dictionary<
        (UnreadFormat Format, string? ExclusionReason, string Folder),
        (string FirstPath, int FileCount)
    > _groups = [];

    public void AddFile(string path, UnreadFormat format)
    {
        var exclusionReason = SideFolders.ReasonToLeaveOut(path)
            ?? (format.IsLocal && hasCluster ? "a cluster is declared, so this is assumed to be for development" : null);
        var key = (format, exclusionReason, RootedPath.Folder(path));
        _groups[key] = _groups.TryGetValue(key, out var group) ? (group.FirstPath, group.FileCount + 1) : (path, 1);
    }

    public IEnumerable<Gap> Gaps()
    {
        MergeSubfolderGroups();
        foreach (var ((format, exclusionReason, folder), (firstPath, fileCount)) in _groups)
        {
            var folderPath = folder.Length == 0 ? "." : folder;
            var location = fileCount > 1 || format.IsFolder ? folderPath : firstPath;
            yield return format.ToGap(new SourcePosition(location, 1), fileCount, exclusionReason);
        }
    }

    /// <summary>Merges each group of a recursive format into the group of its nearest ancestor folder, deepest first.</summary>
    private void MergeSubfolderGroups()
    {
        foreach (var key in _groups.Keys.Where(k => k.Format.IsTree).OrderByDescending(k => k.Folder.Length).ToList())
        {
            for (var ancestor = key.Folder; ancestor.Length > 0; )
            {
                ancestor = RootedPath.Folder(ancestor);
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
