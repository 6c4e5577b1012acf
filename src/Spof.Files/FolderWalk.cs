using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Enumerates files recursively in a deterministic order. Skips folders that build tools generate, and does not follow
/// symbolic links out of the scan root.
/// </summary>
internal sealed class FolderWalk(ScanRoot root, ICollection<Gap> gaps)
{
    /// <summary>Returns true for the full path of a folder to skip in addition to tool output folders.</summary>
    public Func<string, bool> Skip { get; init; } = _ => false;

    /// <summary>Whether to enter folders whose names start with a dot.</summary>
    public bool WithHidden { get; init; }

    /// <summary>Called with the path and entries of each folder whose files are skipped as tool output.</summary>
    public Action<string, IReadOnlyCollection<FileSystemInfo>> OnFilled { get; init; } = (_, _) => { };

    /// <summary>
    /// Called with the full paths of each link to a folder inside the root and of its target. The link is not followed, because
    /// that would visit the target twice or loop forever.
    /// </summary>
    public Action<string, string> OnLink { get; init; } = (_, _) => { };

    /// <summary>Enumerates the files in a folder and its subfolders.</summary>
    /// <param name="folder">The full path of the starting folder, which is read regardless of its contents.</param>
    /// <param name="cancellation">Cancels the enumeration.</param>
    /// <returns>The full paths, sorted within each folder.</returns>
    public IEnumerable<string> Files(string folder, CancellationToken cancellation = default)
    {
        var pending = new Stack<(string Path, FolderUse Use)>();
        pending.Push((folder, FolderUse.Source));
        while (pending.TryPop(out var at))
        {
            cancellation.ThrowIfCancellationRequested();
            var entries = Entries(at.Path);
            var (isFilled, below) = ToolFolders.JudgeFolder(at.Use, Path.GetFileName(at.Path), entries);
            if (isFilled)
            {
                OnFilled(at.Path, entries);
            }

            var folders = new List<FileSystemInfo>();
            foreach (var entry in entries)
            {
                if (entry is not DirectoryInfo)
                {
                    if (!isFilled && IsInside(entry, "file"))
                    {
                        yield return entry.FullName;
                    }
                }
                else if (below is not null && IsWalked(entry))
                {
                    if (entry.LinkTarget is null)
                    {
                        folders.Add(entry);
                    }
                    else if (root.Resolve(entry.FullName) is { } target)
                    {
                        OnLink(entry.FullName, target);
                    }
                }
            }

            for (var i = folders.Count - 1; i >= 0; i--)
            {
                pending.Push((folders[i].FullName, ToolFolders.UseOf(below!.Value, folders[i].Name)));
            }
        }
    }

    private List<FileSystemInfo> Entries(string folder)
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
                gaps.Add(Gap.OfTooLongPaths(root.Relative(folder)));
            }

            return entries;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            gaps.Add(new Gap(root.At(folder), $"Folder cannot be read: {Reasons.ReasonOfException(e)}.", GapKind.Error));
            return [];
        }
    }

    private bool IsWalked(FileSystemInfo folder) =>
        (WithHidden || !folder.Name.StartsWith('.'))
        && !ToolFolders.IsOne(folder.Name)
        && !Skip(folder.FullName)
        && IsInside(folder, "folder");

    /// <summary>Returns false and reports a gap if the entry is a link that leaves the root or leads into tool output.</summary>
    private bool IsInside(FileSystemInfo entry, string word)
    {
        if (entry.LinkTarget is null || (root.Resolve(entry.FullName) is { } target && !IsGenerated(target)))
        {
            return true;
        }

        gaps.Add(root.CreateLinkGap(entry.FullName, word));
        return false;
    }

    /// <summary>Returns true if a walk from the root would skip the path as output of a build or package manager.</summary>
    private bool IsGenerated(string path)
    {
        var (folder, use, isFilled) = (root.Path, (FolderUse?)FolderUse.Source, false);
        foreach (var name in Path.GetRelativePath(root.Path, path).Split(Path.DirectorySeparatorChar).SkipLast(1))
        {
            folder = Path.Join(folder, name);
            if (use is null || !Directory.Exists(folder))
            {
                break;
            }

            var own = ToolFolders.UseOf(use.Value, name);
            (isFilled, use) = ToolFolders.JudgeFolder(own, name, own == FolderUse.Source ? [] : Entries(folder));
        }

        return isFilled;
    }
}
