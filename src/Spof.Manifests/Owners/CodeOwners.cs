using Spof.Files;

namespace Spof.Manifests.Owners;

/// <summary>Represents a GitHub or GitLab CODEOWNERS file. The last pattern that matches a path determines its owners.</summary>
public sealed class CodeOwners
{
    // RequiredText is the longest literal part of the pattern. Checking for it first avoids compiling most of the globs.
    private readonly List<(string RequiredText, Lazy<PathGlobSet> Patterns, string? Owners)> _rules = [];

    /// <summary>Parses a CODEOWNERS file.</summary>
    /// <param name="text">The content of the file.</param>
    public CodeOwners(string text)
    {
        string? sectionOwners = null;
        var lines = text.Split('\n').Select(line => line.Trim()).Where(line => line is not ("" or ['#', ..]));
        foreach (var line in lines)
        {
            // A GitLab section can specify default owners for its patterns.
            var isSection = line is ['[', ..] or ['^', '[', ..];
            var rule = isSection ? "[] " + line[(line.LastIndexOf(']') + 1)..] : line;

            // A null character stands in for an escaped space while the line is split.
            var words = rule.Replace("\\ ", "\0", StringComparison.Ordinal)
                .Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            var ownerNames = words.Skip(1).TakeWhile(word => !word.StartsWith('#')).Where(word => word.Contains('@')).ToList();
            var owners = ownerNames.Count > 0 ? string.Join(' ', ownerNames) : null;
            if (isSection)
            {
                sectionOwners = owners;
            }
            else
            {
                var pattern = words[0].Replace('\0', ' ');
                var longestLiteral = pattern.Split('*', '?', '/').MaxBy(word => word.Length)!;
                var globs = new Lazy<PathGlobSet>(() => new(ToGlobPatterns(pattern)));
                _rules.Add((longestLiteral, globs, owners ?? sectionOwners));
            }
        }
    }

    /// <summary>Gets the root-relative paths at which the file is searched. The first one that exists is used.</summary>
    public static IReadOnlyList<string> SearchPaths { get; } =
    [".github/CODEOWNERS", "CODEOWNERS", "docs/CODEOWNERS", ".gitlab/CODEOWNERS"];

    /// <summary>Returns the space-separated owners of a root-relative path, or null if it has none.</summary>
    public string? GetOwners(string path) =>
        _rules
            .FindLast(rule =>
                path.Contains(rule.RequiredText, StringComparison.Ordinal) && rule.Patterns.Value.IsMatch("/" + path)
            )
            .Owners;

    /// <summary>Converts a CODEOWNERS pattern to glob patterns.</summary>
    /// <remarks>
    /// A pattern with a slash before its end is relative to the root. A name matches a file, or a folder and everything below it.
    /// <c>folder/*</c> matches only direct children.
    /// </remarks>
    private static ImmutableArray<string> ToGlobPatterns(string pattern)
    {
        var start = (pattern.TrimEnd('/').Contains('/') ? "/" : "/**/") + pattern.Trim('/');
        if (pattern.EndsWith('/'))
        {
            return [start + "/*/"];
        }

        return pattern.EndsWith("/*", StringComparison.Ordinal) ? [start] : [start + "/"];
    }
}
