using System.Text.Json.Nodes;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates a baseline from version 3, which lacks the code findings that are part of a system finding.</summary>
internal static class OmittedPartsMigration
{
    /// <summary>Sets <see cref="Baseline.OmitsParts"/>, because only a scan can tell which findings those are.</summary>
    public static void Apply(JsonObject baseline)
    {
        baseline["omitsParts"] = true;
        baseline["withoutPackages"]?["omitsParts"] = true;
    }
}
