using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Model;

/// <summary>Sanitizes scanned text so that it cannot control a terminal or CI log, break a line, or hide characters.</summary>
public static partial class SafeText
{
    /// <summary>
    /// Replaces invisible characters, including line breaks, with '·', and truncates long text with an ellipsis.
    /// </summary>
    public static string MakeSafe(string text, int maxLength = 200)
    {
        var truncated = Truncate(text, maxLength);
        if (truncated.Contains("##", StringComparison.Ordinal) || truncated.Contains("::", StringComparison.Ordinal))
        {
            truncated = GetLogCommandRegex().Replace(truncated, "·");
        }

        if (truncated.AsSpan().IndexOfAnyExceptInRange(' ', '~') < 0)
        {
            return truncated;
        }

        var result = new StringBuilder(truncated.Length);
        foreach (var rune in truncated.EnumerateRunes())
        {
            result.Append(InvisibleCharacters.IsInvisible(rune) ? "·" : rune.ToString());
        }

        return result.ToString();
    }

    /// <summary>Shortens text to at most <paramref name="maxLength"/> UTF-16 code units, without splitting a surrogate pair.</summary>
    /// <returns>The text itself if it fits; otherwise, its start and an ellipsis.</returns>
    public static string Truncate(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        var omittedForEllipsis = char.IsHighSurrogate(text[maxLength - 2]) ? 2 : 1;
        return text[..(maxLength - omittedForEllipsis)] + "…";
    }

    /// <summary>Applies <see cref="MakeSafe"/> and also replaces U+FFFE and U+FFFF, which XML and YAML do not allow.</summary>
    internal static string MakeSafeForXml(string text) => MakeSafe(text, 2000).Replace('\uFFFE', '·').Replace('\uFFFF', '·');

    /// <summary>Matches the first character of a logging command of GitHub Actions, Azure Pipelines or TeamCity.</summary>
    [GeneratedRegex(@"#(?=#(?i:vso|teamcity)?\[)|(?<!\S):(?=:[A-Za-z][A-Za-z-]{2,})")]
    private static partial Regex GetLogCommandRegex();
}
