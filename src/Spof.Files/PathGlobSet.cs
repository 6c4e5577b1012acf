using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>
/// Matches root-relative paths against globs, ignoring case. <c>*</c> and <c>?</c> match within a segment and <c>**</c> matches
/// across segments. A glob without a slash matches in every folder. A glob that ends in a slash or <c>/**</c> matches a folder
/// and everything in it.
/// </summary>
internal sealed class PathGlobSet
{
    private readonly Regex[] _patterns;

    public PathGlobSet(ImmutableArray<string> patterns) =>
        _patterns = [
            .. patterns.Select(p => new Regex(
                ConvertGlobToRegex(p),
                RegexOptions.NonBacktracking | RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
            )),
        ];

    public bool IsEmpty => _patterns.Length == 0;

    public bool IsMatch(string path) => Array.Exists(_patterns, p => p.IsMatch(path));

    /// <summary>Returns a predicate that matches full paths after making them relative to the scanned folder.</summary>
    public Func<string, bool> CreateFullPathPredicate(ScanRoot root) =>
        fullPath => !IsEmpty && IsMatch(root.GetRelativePath(fullPath));

    private static string ConvertGlobToRegex(string pattern)
    {
        pattern = pattern.Replace('\\', '/');
        if (pattern.StartsWith("./", StringComparison.Ordinal))
        {
            pattern = pattern[2..];
        }

        var isFolder = pattern.EndsWith('/') || pattern.EndsWith("/**", StringComparison.Ordinal);
        pattern = isFolder ? pattern[..pattern.LastIndexOf('/')] : pattern;
        if (!isFolder && !pattern.Contains('/', StringComparison.Ordinal))
        {
            pattern = "**/" + pattern;
        }

        var regex = new StringBuilder("^");
        for (var i = 0; i < pattern.Length; i++)
        {
            if (pattern.AsSpan(i).StartsWith("**/", StringComparison.Ordinal))
            {
                regex.Append("(?:[^/]*/)*");
                i += 2;
            }
            else if (pattern.AsSpan(i).StartsWith("**", StringComparison.Ordinal))
            {
                regex.Append(".*");
                i++;
            }
            else
            {
                regex.Append(
                    pattern[i] switch
                    {
                        '*' => "[^/]*",
                        '?' => "[^/]",
                        var c => Regex.Escape(c.ToString()),
                    }
                );
            }
        }

        return regex.Append(isFolder ? "(?:/.*)?$" : "$").ToString();
    }
}
