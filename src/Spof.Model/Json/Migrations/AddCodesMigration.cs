using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates a result or fragment that has some facts only in its sentences. The wording is that of its version.</summary>
internal static partial class AddCodesMigration
{
    /// <summary>Adds the parts of messages, the IDs of premises, and what is known of unresolved calls.</summary>
    /// <exception cref="InvalidOperationException">A member has the wrong type.</exception>
    public static void Apply(JsonObject document)
    {
        // A fragment nests its system. In a result, this member is only the name.
        var system = document["system"] as JsonObject ?? document;
        foreach (var finding in document.GetItems("findings"))
        {
            AddProblem(finding);
            var lastReason = (string?)finding["levelReasons"]?.AsArray().LastOrDefault();
            finding["isLimitedByProductionGuess"] = lastReason == "another deployment may be production";
        }

        foreach (var finding in system.GetItems("codeFindings"))
        {
            var (problem, message) = (AddProblem(finding), (string?)finding["message"] ?? "");
            var action = Remove(Remove(message, problem), (string?)finding["consequence"]);
            finding["action"] = action.Length > 0 ? action : null;
        }

        var ofComponents = system
            .GetItems("targets", "components")
            .SelectMany(component => component.GetItems("defects").Concat(component.GetItems("scaleOutBlockers")))
            .Select(owner => owner["premise"])
            .OfType<JsonObject>();
        foreach (var premise in document.GetItems("findings", "premises").Concat(ofComponents))
        {
            premise["id"] = PremiseSentenceMigration.FindId((string?)premise["statement"] ?? "");
        }

        foreach (var setting in system.GetItems("premiseSettings"))
        {
            var statement = (string?)setting.Extract("statement") ?? "";
            setting["id"] = PremiseSentenceMigration.FindId(statement) ?? statement;
        }

        foreach (var call in system.GetItems("projects", "entries", "unknowns"))
        {
            var reason = (string?)call["reason"] ?? "";
            call["isInMissingPackage"] = reason.Contains("package that was not found", StringComparison.Ordinal);
            call["client"] = ClientRegex.Match(reason).Groups["client"] is { Success: true } client ? client.Value : null;
        }
    }

    [GeneratedRegex(@"^'(\w+' of package '(?<client>[^']+)|(?<client>\w+)\.\w+)'")]
    private static partial Regex ClientRegex { get; }

    private static string AddProblem(JsonObject finding)
    {
        var problem = Remove((string?)finding["statement"] ?? (string?)finding["message"] ?? "", (string?)finding["consequence"]);
        finding["problem"] = problem;
        return problem;
    }

    private static string Remove(string text, string? part) =>
        string.IsNullOrEmpty(part) ? text : text.Replace(part, "", StringComparison.Ordinal).Trim();
}
