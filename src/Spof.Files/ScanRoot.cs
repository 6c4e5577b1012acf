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

    private readonly ConcurrentDictionary<string, string?> _realDirectories = new(StringComparer.Ordinal);
    private readonly string _realPath;
    private readonly string _realFolder;

    /// <summary>Initializes a scan root.</summary>
    /// <param name="path">The path of the root folder.</param>
    /// <param name="folder">The folder to scan, inside the root, or null to scan the root itself.</param>
    public ScanRoot(string path, string? folder = null)
    {
        Path = System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path));
        Folder = folder is null ? Path : System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(folder, Path));
        _realPath = RealDirectory(Path) ?? Path;
        _realFolder = RealDirectory(Folder) ?? Folder;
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
        if (!IsBelow(Path, fullPath) || ResolveLinks(fullPath) is not { } real || !IsBelow(_realPath, real))
        {
            return null;
        }

        // The last segment may be an ignored folder such as .git, for example in an Exists condition, unless a link leads to it.
        var resolved = Rebase(real, _realPath, Path);
        var isLinked = !PathComparer.Equals(resolved, System.IO.Path.TrimEndingDirectorySeparator(fullPath));
        var checkedNames = ListNames(real).SkipLast(isLinked ? 0 : 1);
        return checkedNames.Any(ToolFolders.IsOne) ? null : resolved;
    }

    /// <summary>Returns true if the path is under the root as written, but a link makes it resolve to outside the root.</summary>
    public bool IsEscapedBy(string fullPath) =>
        IsBelow(Path, fullPath) && !Contains(fullPath) && ResolveLinks(fullPath) != Rebase(fullPath, Path, _realPath);

    /// <summary>Creates the gap for a link that is not followed.</summary>
    /// <param name="fullPath">The path of the link.</param>
    /// <param name="kind">"file" or "folder".</param>
    public Gap CreateLinkGap(string fullPath, string kind = "file")
    {
        var isInside = ResolveLinks(fullPath) is { } real && IsBelow(_realPath, real);
        var target = isInside ? "into a folder that is not scanned" : "to a path outside the scanned root";
        return new Gap(At(fullPath), $"The {kind} is a link {target}; not followed.");
    }

    /// <summary>
    /// Returns the path relative to the scanned folder, with forward slashes, or only the file name if it is outside the root.
    /// </summary>
    public string Relative(string fullPath)
    {
        return IsBelow(Path, fullPath)
            ? System.IO.Path.GetRelativePath(Folder, fullPath).Replace('\\', '/')
            : System.IO.Path.GetFileName(fullPath);
    }

    public SourcePosition At(string fullPath, int line = 1, int column = 1) => new(Relative(fullPath), line, column);

    /// <summary>Returns the full path for a path relative to the scanned folder, or that folder itself for null.</summary>
    public string Target(string? path) =>
        path is null ? Folder : System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path, Folder));

    /// <summary>Returns the nearest file with this name in the folder or an ancestor within the root, or null.</summary>
    public string? FileAbove(string file, string folder)
    {
        for (
            var at = System.IO.Path.TrimEndingDirectorySeparator(folder);
            at is not null && Contains(at);
            at = System.IO.Path.GetDirectoryName(at)
        )
        {
            if (System.IO.Path.Join(at, file) is var path && File.Exists(path))
            {
                return path;
            }
        }

        return null;
    }

    /// <summary>Returns the full path for a path that is relative to a directory and may use either kind of slash.</summary>
    public static string Combine(string directory, string path) =>
        System.IO.Path.GetFullPath(System.IO.Path.Combine(directory, Native(path)));

    /// <summary>Returns the path with the directory separators of the current operating system.</summary>
    public static string Native(string path) =>
        System.IO.Path.DirectorySeparatorChar == '\\' ? path.Replace('/', '\\') : path.Replace('\\', '/');

    /// <summary>Returns true if the path is the folder itself or a descendant. Links are not resolved.</summary>
    public static bool IsBelow(string root, string path) =>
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
    private string[] ListNames(string realPath)
    {
        var top = IsBelow(_realFolder, realPath) ? _realFolder : _realPath;
        return realPath[top.Length..].Split(System.IO.Path.DirectorySeparatorChar);
    }

    private string? ResolveLinks(string fullPath)
    {
        if (System.IO.Path.GetDirectoryName(fullPath) is not { } directory)
        {
            return fullPath;
        }

        return RealDirectory(directory) is { } real ? RealPath.Resolve(real, System.IO.Path.GetFileName(fullPath)) : null;
    }

    private string? RealDirectory(string directory) => _realDirectories.GetOrAdd(directory, RealPath.Resolve);
}
