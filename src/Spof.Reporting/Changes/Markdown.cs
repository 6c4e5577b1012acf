using System.Text.RegularExpressions;

namespace Spof.Reporting;

/// <summary>Formats untrusted text as Markdown so that it cannot create elements, links or mentions.</summary>
internal static partial class Markdown
{
    /// <summary>
    /// Escapes text. Git hosts detect mentions, issue references and URLs in the rendered text, where a backslash has no effect,
    /// so these are broken up with a word joiner.
    /// </summary>
    public static string Escape(string text) =>
        Live().Replace(Markup().Replace(SafeText.MakeSafe(text, 1000), @"\$0"), "$0&#8288;");

    public static string Code(string text) => $"`{SafeText.MakeSafe(text, 300).Replace('`', '\'').Replace('|', '¦')}`";

    /// <summary>Formats a table. The cells must already be escaped.</summary>
    public static string Table(string[] head, IEnumerable<string[]> rows) =>
        string.Concat(
            rows.Prepend([.. head.Select(_ => "---")]).Prepend(head).Select(cells => $"| {string.Join(" | ", cells)} |\n")
        );

    [GeneratedRegex(@"[\\`*_\[\]<>|~&$!#]")]
    private static partial Regex Markup();

    [GeneratedRegex(@"[@#]|:(?=\S)|www(?=\.)", RegexOptions.IgnoreCase)]
    private static partial Regex Live();
}
