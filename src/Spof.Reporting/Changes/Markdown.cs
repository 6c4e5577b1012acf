using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Scanned text in Markdown: it makes no element and no link, and calls nobody's attention.</summary>
internal static partial class Markdown
{
    /// <summary>A forge finds mentions, issues and addresses in the rendered text, so that a backslash does not help against them; a word joiner does.</summary>
    public static string Escape(string text) =>
        Live().Replace(Markup().Replace(SafeText.MakeSafe(text, 1000), @"\$0"), "$0&#8288;");

    public static string Code(string text) => $"`{SafeText.MakeSafe(text, 300).Replace('`', '\'').Replace('|', '¦')}`";

    /// <summary>The cells are Markdown already.</summary>
    public static string Table(string[] head, IEnumerable<string[]> rows) =>
        string.Concat(
            rows.Prepend([.. head.Select(_ => "---")]).Prepend(head).Select(cells => $"| {string.Join(" | ", cells)} |\n")
        );

    [GeneratedRegex(@"[\\`*_\[\]<>|~&$!#]")]
    private static partial Regex Markup();

    [GeneratedRegex(@"[@#]|:(?=\S)|www(?=\.)", RegexOptions.IgnoreCase)]
    private static partial Regex Live();
}
