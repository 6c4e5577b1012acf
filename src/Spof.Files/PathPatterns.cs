using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>
/// Path patterns with <c>*</c> (within a segment), <c>**</c> (over segments) and <c>?</c>, matched without case against paths
/// relative to the scanned root. A pattern without a slash matches in every folder; one that ends in a slash or in <c>/**</c>, a folder
/// and everything below it.
/// </summary>
internal sealed class PathPatterns
{
    private readonly Regex[] _patterns;

    public PathPatterns(ImmutableArray<string> patterns) =>
        _patterns = [
            .. patterns.Select(p => new Regex(
                Translate(p),
                RegexOptions.NonBacktracking | RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
            )),
        ];

    public bool IsEmpty => _patterns.Length == 0;

    public bool Match(string path) => Array.Exists(_patterns, p => p.IsMatch(path));

    /// <summary>The same for full paths below a root.</summary>
    public Func<string, bool> In(ScanRoot root) => fullPath => !IsEmpty && Match(root.Relative(fullPath));

    private static string Translate(string pattern)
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
