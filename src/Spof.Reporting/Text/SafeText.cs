using System.Text;
using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Scanned text is untrusted: nothing in it may steer a terminal or the log of a pipeline, break a line or hide in a name.</summary>
public static partial class SafeText
{
    /// <summary>Every sign without a shape, line breaks among them, becomes '·'; long text is cut with an ellipsis.</summary>
    public static string MakeSafe(string text, int maxLength = 200)
    {
        var cut = text;
        if (text.Length > maxLength)
        {
            // Not through the middle of a sign that takes two characters.
            cut = text[..(maxLength - (char.IsHighSurrogate(text[maxLength - 2]) ? 2 : 1))] + "…";
        }

        if (cut.Contains("##", StringComparison.Ordinal) || cut.Contains("::", StringComparison.Ordinal))
        {
            cut = LogCommand().Replace(cut, "·");
        }

        if (cut.AsSpan().IndexOfAnyExceptInRange(' ', '~') < 0)
        {
            return cut;
        }

        var result = new StringBuilder(cut.Length);
        foreach (var sign in cut.EnumerateRunes())
        {
            result.Append(InvisibleText.Contains(sign) ? "·" : sign.ToString());
        }

        return result.ToString();
    }

    /// <summary>The same without the two characters that neither XML nor YAML can hold.</summary>
    internal static string ForXml(string text) => MakeSafe(text, 2000).Replace('\uFFFE', '·').Replace('\uFFFF', '·');

    /// <summary>The first sign of what GitHub Actions, Azure Pipelines and TeamCity take for a command.</summary>
    [GeneratedRegex(@"#(?=#(?i:vso|teamcity)?\[)|(?<!\S):(?=:[A-Za-z][A-Za-z-]{2,})")]
    private static partial Regex LogCommand();
}
