using System.IO.Enumeration;

namespace Spof.Code.Projects;

/// <summary>
/// Represents an MSBuild file glob. <c>*</c> and <c>?</c> match within a name, <c>**</c> matches any number of folders, and
/// both kinds of slash are accepted.
/// </summary>
internal sealed class MSBuildGlob
{
    private readonly string[] _segments;

    private MSBuildGlob(string folder, string[] segments)
    {
        Folder = folder;
        _segments = segments;
    }

    /// <summary>The full path of the folder before the first wildcard, or of the file if there is no wildcard.</summary>
    public string Folder { get; }

    /// <summary>Whether the pattern contains no wildcard and so names a single file.</summary>
    public bool IsLiteral => _segments.Length == 0;

    /// <summary>The last segment of the pattern, which may contain wildcards.</summary>
    public string FileName => IsLiteral ? Path.GetFileName(Folder) : _segments[^1];

    /// <summary>Parses a pattern as written in a project file.</summary>
    /// <param name="directory">The folder that a relative pattern is resolved against.</param>
    /// <param name="pattern">The pattern. An escaped character, such as <c>%2A</c>, is not a wildcard.</param>
    public static MSBuildGlob Parse(string directory, string pattern)
    {
        var segments = ScanRoot.NormalizeSeparators(pattern.Trim()).Split(Path.DirectorySeparatorChar);
        var wildcardIndex = Array.FindIndex(segments, s => s.AsSpan().IndexOfAny('*', '?') >= 0);
        if (wildcardIndex < 0)
        {
            return new(ScanRoot.Combine(directory, MSBuildEscaping.Unescape(pattern.Trim())), []);
        }

        segments = Array.ConvertAll(segments, MSBuildEscaping.Unescape);
        var prefix = string.Join(Path.DirectorySeparatorChar, segments.Take(wildcardIndex));
        var folder =
            wildcardIndex == 1 && prefix.Length == 0
                ? Path.DirectorySeparatorChar.ToString()
                : ScanRoot.Combine(directory, prefix);
        return new(Path.TrimEndingDirectorySeparator(folder), segments[wildcardIndex..]);
    }

    /// <summary>Returns the same pattern with another <see cref="Folder"/>.</summary>
    public MSBuildGlob WithFolder(string folder) => new(folder, _segments);

    public bool Matches(string fullPath)
    {
        if (IsLiteral)
        {
            return Folder.Equals(fullPath, StringComparison.OrdinalIgnoreCase);
        }

        return fullPath.Length > Folder.Length + 1
            && fullPath.StartsWith(Folder, StringComparison.OrdinalIgnoreCase)
            && fullPath[Folder.Length] == Path.DirectorySeparatorChar
            && Matches(fullPath.AsSpan(Folder.Length + 1), _segments);
    }

    private static bool Matches(ReadOnlySpan<char> path, ReadOnlySpan<string> segments)
    {
        while (segments.Length > 0)
        {
            if (segments[0] == "**")
            {
                return MatchesAnyDepth(path, segments[1..]);
            }

            var end = path.IndexOf(Path.DirectorySeparatorChar);
            var name = end < 0 ? path : path[..end];
            if (name.IsEmpty || !FileSystemName.MatchesSimpleExpression(segments[0], name))
            {
                return false;
            }

            path = end < 0 ? default : path[(end + 1)..];
            segments = segments[1..];
        }

        return path.IsEmpty;
    }

    private static bool MatchesAnyDepth(ReadOnlySpan<char> path, ReadOnlySpan<string> rest)
    {
        if (rest.IsEmpty)
        {
            return true;
        }

        while (true)
        {
            if (Matches(path, rest))
            {
                return true;
            }

            var end = path.IndexOf(Path.DirectorySeparatorChar);
            if (end < 0)
            {
                return false;
            }

            path = path[(end + 1)..];
        }
    }
}
