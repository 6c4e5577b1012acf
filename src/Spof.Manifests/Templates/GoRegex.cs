using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Evaluates regular expressions that use Go (RE2) syntax.</summary>
internal static partial class GoRegex
{
    private const int MaxCachedPatterns = 64;
    private const int StepsPerCompiledPattern = 10_000;

    /// <summary>
    /// The time limit for one search. A running search cannot be charged to the work budget or canceled, and a large pattern is
    /// slow even though matching takes linear time.
    /// </summary>
    private static readonly TimeSpan MatchTimeout = TimeSpan.FromSeconds(10);

    private static readonly ConcurrentDictionary<string, Regex> PatternCache = [];

    private static readonly (string Go, string DotNet)[] SyntaxTranslations =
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

    /// <summary>
    /// Compiles a pattern that matches in linear time, as in Go. Compiling is expensive, so results are cached.
    /// </summary>
    /// <exception cref="EvaluationException">The pattern is invalid or not supported.</exception>
    public static Regex Parse(string pattern)
    {
        if (PatternCache.Count > MaxCachedPatterns)
        {
            PatternCache.Clear();
        }

        try
        {
            return PatternCache.GetOrAdd(pattern, go =>
                new(
                    SyntaxTranslations.Aggregate(go, (text, s) => text.Replace(s.Go, s.DotNet, StringComparison.Ordinal)),
                    RegexOptions.NonBacktracking,
                    MatchTimeout
                )
            );
        }
        catch (Exception wrong) when (wrong is ArgumentException or NotSupportedException)
        {
            throw new EvaluationException("a pattern is not supported");
        }
    }

    /// <summary>Compiles a pattern, and charges the budget for compiling it and for one pass over the text.</summary>
    /// <exception cref="EvaluationException">The pattern is invalid, or the budget is exhausted.</exception>
    public static Regex ParseAndCharge(string pattern, string text, EvaluationBudget budget)
    {
        // The cost depends on the patterns that this budget has already paid for. It ignores the shared cache, whose content
        // depends on earlier scans, so that results are deterministic.
        var isNew = budget.ChargedPatterns.Add(pattern) || budget.ChargedPatterns.Count > MaxCachedPatterns;
        budget.Spend((isNew ? StepsPerCompiledPattern : 0) + text.Length + 20);
        return Parse(pattern);
    }

    /// <summary>Compiles a glob. <c>**</c> matches across folders at any position, and braces list alternatives.</summary>
    public static Regex ParseGlob(string pattern)
    {
        // A null character stands in for "**" so that each character can be translated separately.
        var characters = pattern.Replace("**", "\0", StringComparison.Ordinal);
        return Parse("^" + string.Concat(characters.Select(TranslateGlobCharacter)) + "$");
    }

    private static string TranslateGlobCharacter(char c) =>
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
        };

    /// <summary>Enumerates matches. As in Go, an empty match directly after the previous match is skipped.</summary>
    public static IEnumerable<Match> FindMatches(Regex pattern, string text, EvaluationBudget budget)
    {
        var previousMatchEnd = -1;
        for (
            var match = pattern.Match(text);
            match.Success;
            previousMatchEnd = match.Index + match.Length, match = match.NextMatch()
        )
        {
            budget.Spend(EvaluationBudget.StepsPerValue * match.Groups.Count);
            if (match.Length > 0 || match.Index != previousMatchEnd)
            {
                yield return match;
            }
        }
    }

    /// <summary>Splits the text at its first <paramref name="maxMatches"/> matches.</summary>
    public static IEnumerable<string> SplitAtMatches(Regex pattern, string text, int maxMatches, EvaluationBudget budget)
    {
        var start = 0;
        foreach (var match in FindMatches(pattern, text, budget).Take(maxMatches))
        {
            yield return text[start..match.Index];
            start = match.Index + match.Length;
        }

        yield return text[start..];
    }

    /// <summary>Expands a replacement pattern, after charging the budget for the longest possible result.</summary>
    /// <param name="match">The match.</param>
    /// <param name="replacement">The replacement pattern.</param>
    /// <param name="text">The text that was searched.</param>
    /// <param name="budget">The work budget of the current chart or overlay.</param>
    public static string ExpandReplacement(Match match, string replacement, string text, EvaluationBudget budget)
    {
        var wholeTextReferences =
            replacement.AsSpan().Count("$_") + replacement.AsSpan().Count("$`") + replacement.AsSpan().Count("$'");
        budget.SpendOnText(
            replacement.Length + ((double)replacement.Count('$') * match.Length) + ((double)wholeTextReferences * text.Length)
        );
        return match.Result(replacement);
    }

    /// <summary>Matches the parts of a URL without decoding them. The groups have the names that Sprig uses.</summary>
    [GeneratedRegex(
        @"^((?<scheme>[^:/?#]+):(?<opaque>[^/?#][^?#]*)?)?(//((?<userinfo>[^/@]*)@)?(?<host>(?<hostname>[^/:?#]*)[^/?#]*))?(?<path>[^?#]*)(\?(?<query>[^#]*))?(#(?<fragment>.*))?",
        RegexOptions.ExplicitCapture
    )]
    public static partial Regex GetUrlRegex();
}
