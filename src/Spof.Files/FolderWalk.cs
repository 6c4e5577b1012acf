using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Lists the files of a folder and of those below it in a fixed order, without folders that a tool fills, and without following links
/// out of the root.
/// </summary>
internal sealed class FolderWalk(ScanRoot root, ICollection<Gap> gaps)
{
    /// <summary>Decides by full path about folders that are not walked, besides those that a tool fills.</summary>
    public Func<string, bool> Skip { get; init; } = _ => false;

    /// <summary>True to walk folders whose name begins with a dot, too.</summary>
    public bool WithHidden { get; init; }

    /// <summary>Told of each folder whose files are left out because a tool wrote them.</summary>
    public Action<string, IReadOnlyCollection<FileSystemInfo>> OnFilled { get; init; } = (_, _) => { };

    /// <summary>Told of each link to a folder inside the root, by the full paths of both. That is walked where it really is: following the link would read it twice or for ever.</summary>
    public Action<string, string> OnLink { get; init; } = (_, _) => { };

    /// <param name="folder">Full path of where to start; it is read whatever it holds.</param>
    /// <param name="cancellation">Stops the walk.</param>
    /// <returns>Full paths, sorted folder by folder.</returns>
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

    private bool IsInside(FileSystemInfo entry, string word)
    {
        if (entry.LinkTarget is null || (root.Resolve(entry.FullName) is { } target && !IsGenerated(target)))
        {
            return true;
        }

        gaps.Add(root.CreateLinkGap(entry.FullName, word));
        return false;
    }

    /// <summary>True if a walk from the root would skip the path, because a build or a package manager filled its folder.</summary>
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
