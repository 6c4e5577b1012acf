using System.Collections.Concurrent;
using Spof.Model;

namespace Spof.Files;

/// <summary>
/// The root of what may be read. Project files, sources and configuration are read below it and nowhere else; a path that leaves it,
/// also through a link, is not followed. Only here are full paths turned into the relative ones that the model carries.
/// </summary>
internal sealed class ScanRoot
{
    private static readonly StringComparison PathComparison =
        OperatingSystem.IsWindows() || OperatingSystem.IsMacOS() ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal;

    private readonly ConcurrentDictionary<string, string?> _realDirectories = new(StringComparer.Ordinal);
    private readonly string _realPath;
    private readonly string _realFolder;

    /// <param name="path">The root.</param>
    /// <param name="folder">The scanned folder, inside the root; null for the root itself.</param>
    public ScanRoot(string path, string? folder = null)
    {
        Path = System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path));
        Folder = folder is null ? Path : System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(folder, Path));
        _realPath = RealDirectory(Path) ?? Path;
        _realFolder = RealDirectory(Folder) ?? Folder;
    }

    /// <summary>Full path without a trailing separator.</summary>
    public string Path { get; }

    /// <summary>Full path of the scanned folder, without a trailing separator.</summary>
    public string Folder { get; }

    public static StringComparer PathComparer { get; } = StringComparer.FromComparison(PathComparison);

    /// <summary>
    /// True if the path is below the root, both as it is written and with its links resolved. The contents of folders such as
    /// <c>.git</c> and <c>node_modules</c> are not part of the root.
    /// </summary>
    public bool Contains(string fullPath) => Resolve(fullPath) is not null;

    /// <summary>Returns the path without the links below the root, or null if the root does not contain it.</summary>
    public string? Resolve(string fullPath)
    {
        if (!IsBelow(Path, fullPath) || ResolveLinks(fullPath) is not { } real || !IsBelow(_realPath, real))
        {
            return null;
        }

        // Without a link, such a folder itself may be named, for example to test whether it exists.
        var resolved = Rebase(real, _realPath, Path);
        var isLinked = !PathComparer.Equals(resolved, System.IO.Path.TrimEndingDirectorySeparator(fullPath));
        var checkedNames = ListNames(real).SkipLast(isLinked ? 0 : 1);
        return checkedNames.Any(ToolFolders.IsOne) ? null : resolved;
    }

    /// <summary>True if the path is written below the root, but a link leads it to a place that the root does not contain.</summary>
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

    /// <summary>Path relative to the scanned folder with forward slashes; only the file name when it lies outside of the root.</summary>
    public string Relative(string fullPath)
    {
        return IsBelow(Path, fullPath)
            ? System.IO.Path.GetRelativePath(Folder, fullPath).Replace('\\', '/')
            : System.IO.Path.GetFileName(fullPath);
    }

    public SourcePosition At(string fullPath, int line = 1, int column = 1) => new(Relative(fullPath), line, column);

    /// <summary>Full path of what is asked for: a folder or file, relative to the scanned folder, or that folder itself.</summary>
    public string Target(string? path) =>
        path is null ? Folder : System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path, Folder));

    /// <summary>The nearest file of that name in the folder or above, not beyond the root; null when there is none.</summary>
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

    /// <summary>Joins a path as project files write them, with either slash, to a folder.</summary>
    public static string Combine(string directory, string path) =>
        System.IO.Path.GetFullPath(System.IO.Path.Combine(directory, Native(path)));

    /// <summary>The path with the separators of this system.</summary>
    public static string Native(string path) =>
        System.IO.Path.DirectorySeparatorChar == '\\' ? path.Replace('/', '\\') : path.Replace('\\', '/');

    /// <summary>True for a folder itself and for what lies in it at any depth, as the full paths say.</summary>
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

    /// <summary>Lists the segments below the scanned folder, which the user chose, or else those below the root.</summary>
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
