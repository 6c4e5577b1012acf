using System.Text.Json;
using System.Text.Json.Nodes;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates a result or fragment that records certainty in several ways, instead of as the basis of premises.</summary>
internal static class AddPremisesMigration
{
    private const string MissingFactsStatement =
        "A file of an earlier spof is assumed to be complete, although it lacks premises and newer checks. Scan again to replace it.";

    /// <summary>Returns true if a document has the earlier shape. Both shapes declare version 1, so members decide.</summary>
    /// <exception cref="JsonException">The text is not valid JSON.</exception>
    public static bool IsNeeded(ReadOnlySpan<byte> json)
    {
        var reader = new Utf8JsonReader(json, isFinalBlock: false, state: default);
        while (reader.Read())
        {
            if (reader.TokenType != JsonTokenType.PropertyName)
            {
                continue;
            }

            if (reader.ValueSpan.SequenceEqual("statement"u8))
            {
                return false;
            }

            if (
                reader.ValueSpan.SequenceEqual("how"u8)
                || (reader.ValueSpan.SequenceEqual("assumptions"u8) && HasItemWithId(reader))
            )
            {
                return true;
            }
        }

        return false;

        // The tokens are the start of the array, the start of its first item, and the name of the first member.
        static bool HasItemWithId(Utf8JsonReader list) =>
            list.Read()
            && list.Read()
            && list.TokenType == JsonTokenType.StartObject
            && list.Read()
            && list.TokenType == JsonTokenType.PropertyName
            && list.ValueSpan.SequenceEqual("id"u8);
    }

    /// <summary>Migrates a result or the body of a fragment, and adds an assumption that states what it lacks.</summary>
    /// <exception cref="InvalidOperationException">A member has the wrong type.</exception>
    public static void Apply(JsonObject document)
    {
        // A fragment nests its system. In a result, this member is only the name.
        var system = document["system"] as JsonObject ?? document;
        MigrateEvidence(document);
        MigrateFindings(document, system);
        MigrateAssumptions(system);
        MigrateProductionCandidates(system);
        MigrateDependencies(system);
        MigrateEntryPoints(system);
        MigrateComponents(system);
    }

    private static void MigrateEvidence(JsonObject document)
    {
        foreach (var evidence in document.GetAllObjects().Where(item => item.ContainsKey("how")))
        {
            evidence["basis"] = (string?)evidence.Extract("how") == "inferred" ? "guessed" : "read";
        }
    }

    /// <summary>The confidence rates only the evidence. The basis is also unknown if a finding requires an unknown fact.</summary>
    private static void MigrateFindings(JsonObject document, JsonObject system)
    {
        var defects = system.GetItems("targets", "components", "defects");
        var uncertainties = defects.Select(defect => (string?)defect["uncertainty"]).ToHashSet();
        foreach (var finding in document.GetItems("findings"))
        {
            var reasons = (finding["levelReasons"]?.AsArray() ?? []).Select(reason => (string?)reason);
            var isUncertain = (string?)finding["verdict"] == "possible" || uncertainties.Overlaps(reasons);
            finding["basis"] = (string?)finding.Extract("confidence") switch
            {
                _ when isUncertain => "unknown",
                "veryHigh" or "high" => "read",
                "medium" => "guessed",
                _ => "unknown",
            };
        }
    }

    private static void MigrateAssumptions(JsonObject system)
    {
        var premises = system.GetItems("assumptions").Select(ConvertAssumption);
        system["assumptions"] = new JsonArray([.. premises, CreatePremise("behavior", MissingFactsStatement, "guessed")]);
    }

    private static JsonObject ConvertAssumption(JsonObject assumption)
    {
        var (kind, basis) = (string?)assumption["id"] switch
        {
            "accepted-in-code" => ("protection", "read"),
            "observed" => ("dependency", "confirmed"),
            "declared-server-is-used" => ("dependency", "guessed"),
            "one-server-per-product" => ("dependency", "unknown"),
            "tier-from-name" or "side-workload" => ("users", "guessed"),
            "tool-from-name" => ("program", "guessed"),
            "production-code" => ("production", "guessed"),
            _ => ("redundancy", "unknown"),
        };
        return CreatePremise(kind, (string?)assumption["text"], basis);
    }

    /// <summary>Keeps every candidate likely, because the file does not show which ones are not.</summary>
    private static void MigrateProductionCandidates(JsonObject system)
    {
        foreach (var candidate in system.GetItems("productionCandidates"))
        {
            candidate["targetId"] = FindTargetId(system, candidate);
            candidate["isUnlikely"] = false;
        }
    }

    /// <summary>The name of a candidate is its ID, except for the Compose project in the root folder.</summary>
    private static string? FindTargetId(JsonObject system, JsonObject candidate)
    {
        var name = (string?)candidate["name"];
        if (name?.Split('@') is not ["compose:.", .. var variant])
        {
            return name;
        }

        var path = (string?)candidate["at"]?["path"];
        var project = system
            .GetItems("targets")
            .Where(target => (string?)target["kind"] == "compose")
            .FirstOrDefault(target => target["components"].GetAllObjects().Any(item => (string?)item["path"] == path));
        return (string?)project?["id"] is { } id ? string.Join('@', [id.Split('@')[0], .. variant]) : name;
    }

    private static void MigrateDependencies(JsonObject system)
    {
        foreach (var dependency in system.GetItems("targets", "dependencies"))
        {
            if ((bool?)dependency.Extract("isAssumed") == true)
            {
                var server = (string?)dependency["targets"]?.AsArray().FirstOrDefault() ?? "";
                dependency["serverBasis"] = new NodeId(server).IsUndeclared ? "unknown" : "guessed";
            }
        }
    }

    private static void MigrateEntryPoints(JsonObject system)
    {
        foreach (var entryPoint in system.GetItems("targets", "entryPoints"))
        {
            if ((bool?)entryPoint["isTierGuessed"] == true || (bool?)entryPoint["isSideWorkload"] == true)
            {
                entryPoint["tierBasis"] = "guessed";
            }
        }
    }

    private static void MigrateComponents(JsonObject system)
    {
        foreach (var component in system.GetItems("targets", "components"))
        {
            foreach (var blocker in component.GetItems("scaleOutBlockers"))
            {
                blocker["kind"] = (bool?)blocker.Extract("isTimer") == true ? "timer" : "state";
            }

            foreach (var defect in component.GetItems("defects"))
            {
                if ((string?)defect.Extract("uncertainty") is { } uncertainty)
                {
                    var statement = $"'{(string?)component["name"]}' has the defect, although {uncertainty}";
                    defect["premise"] = CreatePremise("behavior", statement, "unknown");
                }
            }
        }
    }

    private static JsonObject CreatePremise(string kind, string? statement, string basis) =>
        new()
        {
            ["kind"] = kind,
            ["statement"] = statement,
            ["basis"] = basis,
        };
}
