using System.Text.Json.Nodes;

namespace Spof.Reporting;

/// <summary>Rules as JSON. <c>docs/commands.md</c> describes the members.</summary>
public static class RuleJson
{
    /// <summary>Writes one document that lists the rules without their pages.</summary>
    public static void WriteList(TextWriter output, IEnumerable<RulePage> pages) =>
        JsonReports.Write(output, new() { ["rules"] = pages.ToJsonArray(ConvertRule) });

    /// <summary>Writes one document with a rule and its page as Markdown.</summary>
    public static void WritePage(TextWriter output, RulePage page)
    {
        var rule = ConvertRule(page);
        rule["markdown"] = page.Markdown;
        JsonReports.Write(output, new() { ["rule"] = rule });
    }

    private static JsonObject ConvertRule(RulePage page) =>
        new()
        {
            ["id"] = page.Id,
            ["title"] = page.Title,
            ["category"] = page.Category,
            ["severity"] = page.DefaultSeverity,
            ["hasCodeFix"] = page.HasCodeFix,
            ["helpUri"] = RuleBook.GetHelpLink(page.Id),
        };
}
