using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Regular expressions in the syntax of Go (RE2).</summary>
internal static partial class GoRegex
{
    public const int MaxKept = 64;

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
                    RegexOptions.NonBacktracking
                )
            );
        }
        catch (Exception wrong) when (wrong is ArgumentException or NotSupportedException)
        {
            throw new EvaluationException("a pattern is not supported");
        }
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
    public static IEnumerable<Match> Matches(Regex pattern, string text)
    {
        var end = -1;
        for (var match = pattern.Match(text); match.Success; end = match.Index + match.Length, match = match.NextMatch())
        {
            if (match.Length > 0 || match.Index != end)
            {
                yield return match;
            }
        }
    }

    /// <summary>What stands before, between and after the first so many matches.</summary>
    public static IEnumerable<string> Between(Regex pattern, string text, int matches)
    {
        var start = 0;
        foreach (var match in Matches(pattern, text).Take(matches))
        {
            yield return text[start..match.Index];
            start = match.Index + match.Length;
        }

        yield return text[start..];
    }

    /// <summary>The parts of a URL as they are written, named as Sprig names them.</summary>
    [GeneratedRegex(
        @"^((?<scheme>[^:/?#]+):(?<opaque>[^/?#][^?#]*)?)?(//((?<userinfo>[^/@]*)@)?(?<host>(?<hostname>[^/:?#]*)[^/?#]*))?(?<path>[^?#]*)(\?(?<query>[^#]*))?(#(?<fragment>.*))?",
        RegexOptions.ExplicitCapture
    )]
    public static partial Regex Url();
}
