using Spof.Files;

namespace Spof.Manifests.Owners;

/// <summary>A CODEOWNERS file, as GitHub and GitLab read it: the last pattern that fits a path names its owners.</summary>
public sealed class CodeOwners
{
    private readonly List<(string Word, Lazy<PathPatterns> Patterns, string? Owners)> _rules = [];

    /// <param name="text">What stands in the file.</param>
    public CodeOwners(string text)
    {
        string? ofSection = null;
        foreach (var line in text.Split('\n').Select(line => line.Trim()).Where(line => line is not ("" or ['#', ..])))
        {
            // A section of GitLab may name the owners of the patterns in it that name none.
            var isSection = line is ['[', ..] or ['^', '[', ..];
            var words = (isSection ? "[] " + line[(line.LastIndexOf(']') + 1)..] : line)
                .Replace("\\ ", "\0", StringComparison.Ordinal)
                .Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
            var owners = string.Join(
                ' ',
                words.Skip(1).TakeWhile(word => !word.StartsWith('#')).Where(word => word.Contains('@'))
            )
                is { Length: > 0 } named
                ? named
                : null;
            if (isSection)
            {
                ofSection = owners;
            }
            else
            {
                var pattern = words[0].Replace('\0', ' ');
                _rules.Add(
                    (
                        pattern.Split('*', '?', '/').MaxBy(word => word.Length)!,
                        new(() => new(PatternsOf(pattern))),
                        owners ?? ofSection
                    )
                );
            }
        }
    }

    /// <summary>Where it is looked for, from the root; the first that is there counts.</summary>
    public static IReadOnlyList<string> Places { get; } =
    [".github/CODEOWNERS", "CODEOWNERS", "docs/CODEOWNERS", ".gitlab/CODEOWNERS"];

    /// <summary>The owners of a path from the root, with blanks between them; null for nobody.</summary>
    public string? OwnersOf(string path) =>
        _rules
            .FindLast(rule => path.Contains(rule.Word, StringComparison.Ordinal) && rule.Patterns.Value.Match("/" + path))
            .Owners;

    /// <summary>One with a slash before its end begins at the root. A name stands for a file, or for a folder with all below it; <c>folder/*</c> for no deeper file.</summary>
    private static ImmutableArray<string> PatternsOf(string pattern)
    {
        var start = (pattern.TrimEnd('/').Contains('/') ? "/" : "/**/") + pattern.Trim('/');
        return pattern.EndsWith('/') ? [start + "/*/"]
            : pattern.EndsWith("/*", StringComparison.Ordinal) ? [start]
            : [start + "/"];
    }
}
