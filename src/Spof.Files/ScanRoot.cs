using System.Collections.Concurrent;
using Spof.Model;

namespace Spof.Files;

/// <summary>
/// Represents the folder tree that a scan may read. Paths that leave it, directly or through a symbolic link, are not followed.
/// This class also converts full paths into the relative paths that the model stores.
/// </summary>
internal sealed class ScanRoot
{
    private static readonly StringComparison PathComparison =
        OperatingSystem.IsWindows() || OperatingSystem.IsMacOS() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;

    private readonly ConcurrentDictionary<string, string?> _realPathsByDirectory = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, ILookup<string, string>> _namesByFolder = new(StringComparer.Ordinal);
    private readonly string _realPath;
    private readonly string _realFolder;

    /// <summary>Initializes a scan root.</summary>
    /// <param name="path">The path of the root folder.</param>
    /// <param name="folder">The folder to scan, inside the root, or null to scan the root itself.</param>
    public ScanRoot(string path, string? folder = null)
    {
        Path = System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path));
        Folder = folder is null ? Path : System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(folder, Path));
        _realPath = GetRealDirectoryPath(Path) ?? Path;
        _realFolder = GetRealDirectoryPath(Folder) ?? Folder;
    }

    /// <summary>The full path of the root, without a trailing separator.</summary>
    public string Path { get; }

    /// <summary>The full path of the scanned folder, without a trailing separator.</summary>
    public string Folder { get; }

    public static StringComparer PathComparer { get; } = StringComparer.FromComparison(PathComparison);

    /// <summary>
    /// Returns true if the path is under the root, both as written and with its links resolved. The contents of folders such as
    /// <c>.git</c> and <c>node_modules</c> are not part of the root.
    /// </summary>
    public bool Contains(string fullPath) => Resolve(fullPath) is not null;

    /// <summary>Returns the path with the links under the root resolved, or null if the root does not contain it.</summary>
    public string? Resolve(string fullPath)
    {
        if (!IsSameOrUnder(Path, fullPath) || ResolveLinks(fullPath) is not { } real || !IsSameOrUnder(_realPath, real))
        {
            return null;
        }

        // A path inside an ignored folder such as .git is rejected. The folder itself is accepted, for example for the MSBuild
        // condition Exists('.git'), unless it is reached through a symbolic link.
        var resolved = Rebase(real, _realPath, Path);
        var hasSymbolicLink = !PathComparer.Equals(resolved, System.IO.Path.TrimEndingDirectorySeparator(fullPath));
        var checkedNames = GetPathSegments(real).SkipLast(hasSymbolicLink ? 0 : 1);
        return checkedNames.Any(ToolFolderClassifier.IsAlwaysIgnored) ? null : resolved;
    }

    /// <summary>Returns true if the path is under the root as written, but a link makes it resolve to outside the root.</summary>
    public bool IsEscapingLink(string fullPath) =>
        IsSameOrUnder(Path, fullPath) && !Contains(fullPath) && ResolveLinks(fullPath) != Rebase(fullPath, Path, _realPath);

    /// <summary>Creates the gap for a link that is not followed.</summary>
    /// <param name="fullPath">The path of the link.</param>
    /// <param name="kind">"file" or "folder".</param>
    public Gap CreateLinkGap(string fullPath, string kind = "file")
    {
        var isInside = ResolveLinks(fullPath) is { } real && IsSameOrUnder(_realPath, real);
        var target = isInside ? "into a folder that is not scanned" : "to a path outside the scanned root";
        var reason = $"The {kind} is a link {target}; not followed.";
        return BrokenLinks.MayHideDeployment(this, fullPath)
            ? Gap.CreateForMissingInput(GetRelativePath(fullPath), reason)
            : new Gap(CreatePosition(fullPath), reason);
    }

    /// <summary>
    /// Returns the path relative to the scanned folder, with forward slashes, or only the file name if it is outside the root.
    /// </summary>
    public string GetRelativePath(string fullPath)
    {
        return IsSameOrUnder(Path, fullPath)
            ? System.IO.Path.GetRelativePath(Folder, fullPath).Replace('\\', '/')
            : System.IO.Path.GetFileName(fullPath);
    }

    public SourcePosition CreatePosition(string fullPath, int line = 1, int column = 1) =>
        new(GetRelativePath(fullPath), line, column);

    /// <summary>Returns the full path for a path relative to the scanned folder, or that folder itself for null.</summary>
    public string GetTargetPath(string? path) =>
        path is null ? Folder : System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path, Folder));

    /// <summary>
    /// Returns the existing path under the root that differs only in case. Returns the path itself if it exists, or if there
    /// is no single match.
    /// </summary>
    public string MatchCase(string fullPath)
    {
        if (System.IO.Path.Exists(fullPath) || !IsSameOrUnder(Path, fullPath))
        {
            return fullPath;
        }

        var existing = Path;
        foreach (
            var name in fullPath[Path.Length..]
                .Split(System.IO.Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries)
        )
        {
            existing = System.IO.Path.Join(existing, PathCase.Match(_namesByFolder.GetOrAdd(existing, ListNames), name));
            if (!System.IO.Path.Exists(existing))
            {
                return fullPath;
            }
        }

        return existing;
    }

    /// <summary>Applies <see cref="MatchCase(string)"/> to a reference, and adds a note at its position if the case differs.</summary>
    public string MatchCase(string fullPath, SourcePosition at, ICollection<Gap> gaps)
    {
        var existing = MatchCase(fullPath);
        if (existing != fullPath)
        {
            gaps.Add(PathCase.CreateNote(at, GetRelativePath(existing)));
        }

        return existing;
    }

    /// <summary>Returns the nearest file with this name, in any case, in the folder or an ancestor within the root, or null.</summary>
    public string? FindFileAbove(string file, string folder)
    {
        for (
            var current = System.IO.Path.TrimEndingDirectorySeparator(folder);
            current is not null && Contains(current);
            current = System.IO.Path.GetDirectoryName(current)
        )
        {
            if (MatchCase(System.IO.Path.Join(current, file)) is var path && File.Exists(path))
            {
                return path;
            }
        }

        return null;
    }

    /// <summary>Returns the full path for a path that is relative to a directory and may use either kind of slash.</summary>
    public static string Combine(string directory, string path) =>
        System.IO.Path.GetFullPath(System.IO.Path.Combine(directory, NormalizeSeparators(path)));

    /// <summary>Returns the path with the directory separators of the current operating system.</summary>
    public static string NormalizeSeparators(string path) =>
        System.IO.Path.DirectorySeparatorChar == '\\' ? path.Replace('/', '\\') : path.Replace('\\', '/');

    /// <summary>Returns true if the path is the folder itself or a descendant. Links are not resolved.</summary>
    public static bool IsSameOrUnder(string root, string path) =>
        path.StartsWith(root, PathComparison)
        && (
            path.Length == root.Length
            || root.EndsWith(System.IO.Path.DirectorySeparatorChar)
            || path[root.Length] == System.IO.Path.DirectorySeparatorChar
        );

    private static string Rebase(string path, string from, string to) =>
        System.IO.Path.TrimEndingDirectorySeparator(
            System.IO.Path.Join(to, path.AsSpan(from.Length).TrimStart(System.IO.Path.DirectorySeparatorChar))
        );

    /// <summary>Returns the path segments below the scanned folder or, for a path outside it, below the root.</summary>
    private string[] GetPathSegments(string realPath)
    {
        var basePath = IsSameOrUnder(_realFolder, realPath) ? _realFolder : _realPath;
        return realPath[basePath.Length..].Split(System.IO.Path.DirectorySeparatorChar);
    }

    private ILookup<string, string> ListNames(string folder) =>
        PathCase.CreateIndex(
            Directory.Exists(folder) && Contains(folder)
                ? new DirectoryInfo(folder)
                    .EnumerateFileSystemInfos("*", new EnumerationOptions { AttributesToSkip = 0 })
                    .Select(entry => entry.Name)
                : []
        );

    private string? ResolveLinks(string fullPath)
    {
        if (System.IO.Path.GetDirectoryName(fullPath) is not { } directory)
        {
            return fullPath;
        }

        return GetRealDirectoryPath(directory) is { } real
            ? SymbolicLinkResolver.Resolve(real, System.IO.Path.GetFileName(fullPath))
            : null;
    }

    private string? GetRealDirectoryPath(string directory) =>
        _realPathsByDirectory.GetOrAdd(directory, SymbolicLinkResolver.Resolve);
}
