using System.Text;
using Spof.Reporting;

namespace Spof.Tool.Tests.Docs;

/// <summary>Generates the rule tables in <c>docs/rules/README.md</c> from the rule pages, one table for each family.</summary>
internal static class RuleTable
{
    private const string Start = "<!-- rules: generated from the pages beside this one -->\n";
    private const string End = "<!-- end of rules -->";

    /// <summary>The rule families by the first digit of their IDs, with the most commonly needed first.</summary>
    private static readonly (char Digit, string Name)[] Families =
    [
        ('7', "The whole system"),
        ('6', "Resources of a cloud"),
        ('1', "Endpoints"),
        ('2', "Data stores and brokers"),
        ('3', "Remote calls"),
        ('4', "State in one process"),
        ('5', "Health and automation"),
    ];

    /// <summary>Returns the text with the tables inserted between its markers.</summary>
    public static string InsertTables(string text, IReadOnlyCollection<RulePage> pages)
    {
        var start = text.IndexOf(Start, StringComparison.Ordinal) + Start.Length;
        var end = text.IndexOf(End, StringComparison.Ordinal);
        Assert.True(start >= Start.Length && end >= start, "the marks of the tables are missing");
        Assert.All(pages, p => Assert.Contains(Families, f => f.Digit == p.Id[4]));
        var tables = new StringBuilder();
        foreach (var (digit, name) in Families)
        {
            tables.Append($"\n## {name}\n\n| Rule | Title | Severity | Code fix |\n|---|---|---|---|\n");
            foreach (var page in pages.Where(p => p.Id[4] == digit))
            {
                var fix = GetCell(page, "Code fix").StartsWith("yes", StringComparison.OrdinalIgnoreCase) ? "yes" : "";
                tables.Append(
                    $"| [{page.Id}]({page.Id}.md) | {page.Title} | {page.DefaultSeverity ?? "depends on impact"} | {fix} |\n"
                );
            }
        }

        return text[..start] + tables + "\n" + text[end..];
    }

    /// <summary>
    /// Returns the value of the named row in the table at the top of a page, or an empty string if there is none.
    /// </summary>
    public static string GetCell(RulePage page, string name) =>
        page.Markdown.Split('\n')
            .Select(l => l.Split('|', StringSplitOptions.TrimEntries))
            .Where(c => c.Length > 3 && c[1] == name)
            .Select(c => c[2])
            .FirstOrDefault()
        ?? "";
}
