using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Regular expressions in the syntax of Go (RE2).</summary>
internal static partial class GoRegex
{
    private const int MaxKept = 64;
    private const int StepsOfPattern = 10_000;

    /// <summary>A search cannot count its steps or be canceled, and a large pattern is slow even in linear time.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly ConcurrentDictionary<string, Regex> Kept = [];

    private static readonly (string Go, string Own)[] Spellings =
    [
        ("(?P<", "(?<"),
        (@"\_", "_"),
        ("[:alpha:]", "a-zA-Z"),
        ("[:alnum:]", "a-zA-Z0-9"),
        ("[:digit:]", "0-9"),
        ("[:lower:]", "a-z"),
        ("[:upper:]", "A-Z"),
        ("[:space:]", @"\s"),
        ("[:xdigit:]", "0-9a-fA-F"),
        ("[:word:]", @"\w"),
        ("[:blank:]", @" \t"),
        ("[:punct:]", @"!-/:-@\[-`{-~"),
        ("[:print:]", " -~"),
        (@"\pL", @"\p{L}"),
        (@"\pN", @"\p{N}"),
    ];

    /// <summary>As in Go, a search takes linear time. Making a pattern ready for that costs, so that the last ones are kept.</summary>
    /// <exception cref="EvaluationException">It is none.</exception>
    public static Regex Parse(string pattern)
    {
        if (Kept.Count > MaxKept)
        {
            Kept.Clear();
        }

        try
        {
            return Kept.GetOrAdd(pattern, go =>
                new(
                    Spellings.Aggregate(go, (text, s) => text.Replace(s.Go, s.Own, StringComparison.Ordinal)),
                    RegexOptions.NonBacktracking,
                    Timeout
                )
            );
        }
        catch (Exception wrong) when (wrong is ArgumentException or NotSupportedException)
        {
            throw new EvaluationException("a pattern is not supported");
        }
    }

    /// <summary>Pays for a pattern and for one pass over a text with it, and returns the pattern.</summary>
    /// <exception cref="EvaluationException">It is not a pattern, or the budget is used up.</exception>
    public static Regex Prepare(string pattern, string text, Budget budget)
    {
        // By what this unit has used, not by the cache, whose content depends on earlier scans.
        var isNew = budget.Patterns.Add(pattern) || budget.Patterns.Count > MaxKept;
        budget.Spend((isNew ? StepsOfPattern : 0) + text.Length + 20);
        return Parse(pattern);
    }

    /// <summary>Two stars pass folders wherever they stand, and braces list alternatives.</summary>
    public static Regex Glob(string pattern) =>
        Parse(
            "^"
                + string.Concat(
                    pattern
                        .Replace("**", "\0", StringComparison.Ordinal)
                        .Select(c =>
                            c switch
                            {
                                '\0' => ".*",
                                '*' => "[^/]*",
                                '?' => "[^/]",
                                '{' => "(",
                                '}' => ")",
                                ',' => "|",
                                '[' => "[",
                                '!' => "^",
                                _ => Regex.Escape($"{c}"),
                            }
                        )
                )
                + "$"
        );

    /// <summary>Go passes over an empty match that touches the one before.</summary>
    public static IEnumerable<Match> Matches(Regex pattern, string text, Budget budget)
    {
        var end = -1;
        for (var match = pattern.Match(text); match.Success; end = match.Index + match.Length, match = match.NextMatch())
        {
            budget.Spend(Budget.StepsOfValue * match.Groups.Count);
            if (match.Length > 0 || match.Index != end)
            {
                yield return match;
            }
        }
    }

    /// <summary>What stands before, between and after the first so many matches.</summary>
    public static IEnumerable<string> Between(Regex pattern, string text, int matches, Budget budget)
    {
        var start = 0;
        foreach (var match in Matches(pattern, text, budget).Take(matches))
        {
            yield return text[start..match.Index];
            start = match.Index + match.Length;
        }

        yield return text[start..];
    }

    /// <summary>Pays for the longest text that the substitutions in a replacement can create, and then creates it.</summary>
    /// <param name="match">The match.</param>
    /// <param name="replacement">The replacement pattern.</param>
    /// <param name="text">The text that was searched.</param>
    /// <param name="budget">The budget of the unit.</param>
    public static string Substitute(Match match, string replacement, string text, Budget budget)
    {
        var ofWholeText = replacement.AsSpan().Count("$_") + replacement.AsSpan().Count("$`") + replacement.AsSpan().Count("$'");
        budget.SpendOnText(
            replacement.Length + ((double)replacement.Count('$') * match.Length) + ((double)ofWholeText * text.Length)
        );
        return match.Result(replacement);
    }

    /// <summary>The parts of a URL as they are written, named as Sprig names them.</summary>
    [GeneratedRegex(
        @"^((?<scheme>[^:/?#]+):(?<opaque>[^/?#][^?#]*)?)?(//((?<userinfo>[^/@]*)@)?(?<host>(?<hostname>[^/:?#]*)[^/?#]*))?(?<path>[^?#]*)(\?(?<query>[^#]*))?(#(?<fragment>.*))?",
        RegexOptions.ExplicitCapture
    )]
    public static partial Regex Url();
}
