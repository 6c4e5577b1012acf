using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Formats untrusted text as Markdown so that it cannot create elements, links or mentions.</summary>
internal static partial class Markdown
{
    /// <summary>
    /// Escapes text. Git hosts detect mentions, issue references and URLs in the rendered text, where a backslash has no effect,
    /// so these are broken up with a word joiner.
    /// </summary>
    public static string Escape(string text)
    {
        var withEscapedMarkup = GetMarkupRegex().Replace(SafeText.MakeSafe(text, 1000), @"\$0");
        return GetAutolinkRegex().Replace(withEscapedMarkup, "$0&#8288;");
    }

    public static string FormatCode(string text) => $"`{SafeText.MakeSafe(text, 300).Replace('`', '\'').Replace('|', '¦')}`";

    /// <summary>Formats a table. The cells must already be escaped.</summary>
    public static string FormatTable(string[] headers, IEnumerable<string[]> rows)
    {
        string[] separatorRow = [.. headers.Select(_ => "---")];
        var allRows = rows.Prepend(separatorRow).Prepend(headers);
        return string.Concat(allRows.Select(cells => $"| {string.Join(" | ", cells)} |\n"));
    }

    [GeneratedRegex(@"[\\`*_\[\]<>|~&$!#]")]
    private static partial Regex GetMarkupRegex();

    [GeneratedRegex(@"[@#]|:(?=\S)|www(?=\.)", RegexOptions.IgnoreCase)]
    private static partial Regex GetAutolinkRegex();
}
