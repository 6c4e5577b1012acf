using System.Text.Json.Nodes;

namespace Spof.Model.Json.Migrations;

/// <summary>Migrates a baseline from version 3, which lists its unread inputs as sentences.</summary>
internal static class UnreadReasonsMigration
{
    /// <summary>Moves them to <see cref="Baseline.UnreadReasons"/>, because only a scan can tell which inputs they describe.</summary>
    public static void Apply(JsonObject baseline)
    {
        if (baseline.Extract("unread") is { } reasons)
        {
            baseline["unreadReasons"] = reasons;
            baseline["unread"] = new JsonArray();
        }

        if (baseline["withoutPackages"] is JsonObject withoutPackages)
        {
            Apply(withoutPackages);
        }
    }
}
