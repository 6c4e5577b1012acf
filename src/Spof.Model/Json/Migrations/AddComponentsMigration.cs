using System.Text.Json.Nodes;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates a baseline from version 1, which has only findings, entry points and invalid files.</summary>
internal static class AddComponentsMigration
{
    /// <summary>Adds the required lists. <see cref="Baseline.UnreadHashes"/> stays absent, which marks them as unknown.</summary>
    public static void Apply(JsonObject baseline)
    {
        baseline["targets"] = new JsonArray();
        baseline["components"] = new JsonArray();
        baseline["unresolved"] = new JsonArray();
        baseline["unread"] = new JsonArray();
    }
}
