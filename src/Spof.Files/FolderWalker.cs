using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Enumerates files recursively in a deterministic order. Skips folders that build tools generate, and does not follow
/// symbolic links out of the scan root.
/// </summary>
internal sealed class FolderWalker(ScanRoot root, ICollection<Gap> gaps)
{
    /// <summary>Returns true for the full path of a folder to skip in addition to tool output folders.</summary>
    public Func<string, bool> ShouldSkipFolder { get; init; } = _ => false;

    /// <summary>Whether to enter folders whose names start with a dot.</summary>
    public bool IncludeHiddenFolders { get; init; }

    /// <summary>Called with the path and entries of each folder whose files are skipped as tool output.</summary>
    public Action<string, IReadOnlyCollection<FileSystemInfo>> OnToolOutputFolder { get; init; } = (_, _) => { };

    /// <summary>
    /// Called with the full paths of each link to a folder inside the root and of its target. The link is not followed, because
    /// that would visit the target twice or loop forever.
    /// </summary>
    public Action<string, string> OnFolderLink { get; init; } = (_, _) => { };

    /// <summary>Enumerates the files in a folder and its subfolders.</summary>
    /// <param name="folder">The full path of the starting folder, which is read regardless of its contents.</param>
    /// <param name="cancellation">Cancels the enumeration.</param>
    /// <returns>The full paths, sorted within each folder.</returns>
    public IEnumerable<string> EnumerateFiles(string folder, CancellationToken cancellation = default)
    {
        var pending = new Stack<(string Path, FolderContentKind Use)>();
        pending.Push((folder, FolderContentKind.Source));
        while (pending.TryPop(out var current))
        {
            cancellation.ThrowIfCancellationRequested();
            var entries = ReadEntries(current.Path);
            var (isToolOutput, subfolderKind) = ToolFolderClassifier.ClassifyFolder(
                current.Use,
                Path.GetFileName(current.Path),
                entries
            );
            if (isToolOutput)
            {
                OnToolOutputFolder(current.Path, entries);
            }

            var subfolders = new List<FileSystemInfo>();
            foreach (var entry in entries)
            {
                if (entry is not DirectoryInfo)
                {
                    if (!isToolOutput && IsLinkSafeOrReportGap(entry, "file"))
                    {
                        yield return entry.FullName;
                    }
                }
                else if (subfolderKind is not null && ShouldEnterFolder(entry))
                {
                    if (entry.LinkTarget is null)
                    {
                        subfolders.Add(entry);
                    }
                    else if (root.Resolve(entry.FullName) is { } target)
                    {
                        OnFolderLink(entry.FullName, target);
                    }
                }
            }

            for (var i = subfolders.Count - 1; i >= 0; i--)
            {
                pending.Push(
                    (subfolders[i].FullName, ToolFolderClassifier.GetContentKind(subfolderKind!.Value, subfolders[i].Name))
                );
            }
        }
    }

    private List<FileSystemInfo> ReadEntries(string folder)
    {
        try
        {
            List<FileSystemInfo> entries =
            [
                .. new DirectoryInfo(folder).EnumerateFileSystemInfos().OrderBy(e => e.Name, StringComparer.Ordinal),
            ];

            // The runtime has no full path for an entry whose path is longer than the system allows.
            if (entries.RemoveAll(e => e.FullName.Length == 0) > 0)
            {
                gaps.Add(Gap.CreateForTooLongPaths(root.GetRelativePath(folder)));
            }

            return entries;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            gaps.Add(
                new Gap(root.CreatePosition(folder), $"Folder cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error)
            );
            return [];
        }
    }

    private bool ShouldEnterFolder(FileSystemInfo folder) =>
        (IncludeHiddenFolders || !folder.Name.StartsWith('.'))
        && !ToolFolderClassifier.IsAlwaysIgnored(folder.Name)
        && !ShouldSkipFolder(folder.FullName)
        && IsLinkSafeOrReportGap(folder, "folder");

    /// <summary>Returns false and reports a gap if the entry is a link that leaves the root or leads into tool output.</summary>
    private bool IsLinkSafeOrReportGap(FileSystemInfo entry, string entryKind)
    {
        if (entry.LinkTarget is null || (root.Resolve(entry.FullName) is { } target && !IsInToolOutputFolder(target)))
        {
            return true;
        }

        gaps.Add(root.CreateLinkGap(entry.FullName, entryKind));
        return false;
    }

    /// <summary>Returns true if a walk from the root would skip the path as output of a build or package manager.</summary>
    private bool IsInToolOutputFolder(string path)
    {
        var folder = root.Path;
        FolderContentKind? kind = FolderContentKind.Source;
        var isToolOutput = false;
        foreach (var name in Path.GetRelativePath(root.Path, path).Split(Path.DirectorySeparatorChar).SkipLast(1))
        {
            folder = Path.Join(folder, name);
            if (kind is null || !Directory.Exists(folder))
            {
                break;
            }

            var folderKind = ToolFolderClassifier.GetContentKind(kind.Value, name);
            List<FileSystemInfo> entries = folderKind == FolderContentKind.Source ? [] : ReadEntries(folder);
            (isToolOutput, kind) = ToolFolderClassifier.ClassifyFolder(folderKind, name, entries);
        }

        return isToolOutput;
    }
}
