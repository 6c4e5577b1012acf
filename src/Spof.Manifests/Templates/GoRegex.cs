using System.Text.RegularExpressions;

namespace Spof.Manifests.Templates;

/// <summary>Regular expressions in the syntax of Go (RE2).</summary>
internal static partial class GoRegex
{
    private static readonly (string Go, string Own)[] Spellings =
    [
        ("(?P<", "(?<"), (@"\_", "_"), ("[:alpha:]", "a-zA-Z"), ("[:alnum:]", "a-zA-Z0-9"), ("[:digit:]", "0-9"), ("[:lower:]", "a-z"), ("[:upper:]", "A-Z"), ("[:space:]", @"\s"),
        ("[:xdigit:]", "0-9a-fA-F"), ("[:word:]", @"\w"),
    ];

    /// <exception cref="ArgumentException">It is none.</exception>
    public static Regex Parse(string pattern) =>
        new(Spellings.Aggregate(pattern, (text, s) => text.Replace(s.Go, s.Own, StringComparison.Ordinal)), RegexOptions.None, TimeSpan.FromSeconds(1));

    /// <summary>Two stars pass folders wherever they stand, and braces list alternatives.</summary>
    public static Regex Glob(string pattern) => Parse("^" + string.Concat(pattern.Replace("**", "\0", StringComparison.Ordinal).Select(c => c switch
    {
        '\0' => ".*", '*' => "[^/]*", '?' => "[^/]", '{' => "(", '}' => ")", ',' => "|", '[' => "[", '!' => "^", _ => Regex.Escape($"{c}"),
    })) + "$");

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
        RegexOptions.ExplicitCapture)]
    public static partial Regex Url();
}
