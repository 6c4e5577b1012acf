using System.Text.Json.Nodes;

namespace Spof.Tool.Assistants;

/// <summary>
/// Selects the structured content of the MCP scan tools from <c>spof.json</c>. The whole document also holds the model, which is
/// close to a megabyte for ten services and would fill an assistant's context.
/// </summary>
internal static class McpScanResultFilter
{
    private static readonly string[] DocumentMembers = ["schemaVersion", "system", "environment", "coverage", "findings"];

    private static readonly string[] SummaryMembers =
    [
        "ruleId",
        "level",
        "message",
        "nodeName",
        "targetId",
        "services",
        "fix",
        "fingerprint",
        "acceptance",
    ];

    /// <summary>Reduces the document to the coverage and the errors and warnings of the analyzed targets.</summary>
    public static JsonObject SelectFindings(JsonObject document)
    {
        KeepMembers(document, DocumentMembers);
        document["findings"]!
            .AsArray()
            .RemoveAll(finding =>
                (string?)finding!["level"] is not ("error" or "warning") || (string?)finding["targetRole"] != "analyzed"
            );
        return document;
    }

    /// <summary>Does the same as <see cref="SelectFindings"/>, and also removes the evidence of each finding.</summary>
    public static JsonObject SelectSummary(JsonObject document)
    {
        foreach (var finding in SelectFindings(document)["findings"]!.AsArray())
        {
            KeepMembers(finding!.AsObject(), SummaryMembers);
        }

        return document;
    }

    private static void KeepMembers(JsonObject members, string[] names)
    {
        var namesToRemove = members.Select(member => member.Key).Except(names).ToArray();
        foreach (var name in namesToRemove)
        {
            members.Remove(name);
        }
    }
}
