namespace Spof.Files;

/// <summary>
/// Resolves symbolic links one path segment at a time, as the operating system does. In contrast,
/// <see cref="FileSystemInfo.ResolveLinkTarget"/> collapses <c>..</c> in a target even after a segment that is another link.
/// </summary>
internal static class SymbolicLinkResolver
{
    /// <summary>The limit for links in one path. It is higher than the limit of any supported operating system.</summary>
    private const int MaxLinks = 64;

    private static readonly char[] Separators = [Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar];

    /// <summary>
    /// Returns the full path, without links, that the system opens for a path. The file does not have to exist.
    /// </summary>
    /// <returns>The path itself for a cycle of links, which cannot be opened. Null if the target cannot be determined.</returns>
    public static string? Resolve(string path)
    {
        var full = Path.GetFullPath(path);
        var pathRoot = Path.GetPathRoot(full)!;
        return Resolve(pathRoot, full[pathRoot.Length..]);
    }

    /// <inheritdoc cref="Resolve(string)"/>
    /// <param name="folder">A full path without links.</param>
    /// <param name="relative">A path relative to that folder.</param>
    public static string? Resolve(string folder, string relative)
    {
        var pending = new Stack<string>();
        PushSegments(pending, relative);
        var (current, linkCount) = (folder, 0);
        while (pending.TryPop(out var name))
        {
            if (name == "..")
            {
                current = Path.GetDirectoryName(current) ?? current;
            }
            else if (!TryReadLink(Path.Join(current, name), out var target))
            {
                return null;
            }
            else if (target is null)
            {
                current = Path.Join(current, name);
            }
            else if (++linkCount > MaxLinks)
            {
                return Path.Join(folder, relative);
            }
            else
            {
                // Windows collapses ".." in a link target without resolving the preceding segment.
                target = OperatingSystem.IsWindows() ? Path.GetFullPath(target, current) : target;
                var pathRoot = Path.GetPathRoot(target) ?? "";
                current = pathRoot.Length > 0 ? pathRoot : current;
                PushSegments(pending, target[pathRoot.Length..]);
            }
        }

        return current;
    }

    private static void PushSegments(Stack<string> pending, string relative)
    {
        var names = relative.Split(Separators, StringSplitOptions.RemoveEmptyEntries);
        foreach (var name in Enumerable.Reverse(names).Where(name => name != "."))
        {
            pending.Push(name);
        }
    }

    /// <summary>
    /// Reads the target of a link, or null for any other path. Returns false if the runtime cannot read it exactly.
    /// </summary>
    private static bool TryReadLink(string path, out string? target)
    {
        target = null;
        try
        {
            // Attributes throws for a path that cannot be examined. LinkTarget would report that it is not a link.
            var entry = new FileInfo(path);
            target = entry.Attributes.HasFlag(FileAttributes.ReparsePoint) ? entry.LinkTarget : null;

            // U+FFFD replaces bytes of the target that are not valid UTF-8, so the real target is unknown.
            return target?.Contains('\uFFFD', StringComparison.Ordinal) != true;
        }
        catch (UnauthorizedAccessException)
        {
            // The operating system cannot traverse this path either.
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
