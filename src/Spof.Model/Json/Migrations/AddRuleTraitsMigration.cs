using System.Text.Json.Nodes;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates a result or fragment whose findings have neither the traits of their rule nor the ID of their client.</summary>
internal static class AddRuleTraitsMigration
{
    /// <summary>Takes the traits from a table of the rules of that version, and identifies each client by its name.</summary>
    /// <exception cref="InvalidOperationException">A member has the wrong type.</exception>
    public static void Apply(JsonObject document)
    {
        using var table = typeof(AddRuleTraitsMigration).Assembly.GetManifestResourceStream("rule-traits.json")!;
        var traitsByRuleId = JsonNode.Parse(table)!;

        // A fragment nests its system. In a result, this member is only the name.
        var system = document["system"] as JsonObject ?? document;
        foreach (var finding in document.GetItems("findings").Concat(system.GetItems("codeFindings")))
        {
            if (traitsByRuleId[$"{finding["ruleId"]}"] is { } traits)
            {
                finding["rule"] = traits.DeepClone();
            }
        }

        foreach (var finding in system.GetItems("codeFindings"))
        {
            finding["clientId"] = finding["properties"]?[FindingKeys.ClientName]?.DeepClone();
        }

        foreach (var dependency in system.GetItems("projects", "dependencies"))
        {
            dependency["clientIds"] = new JsonArray(dependency["name"]?.DeepClone());
        }
    }
}
