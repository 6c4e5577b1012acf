using System.Text.Json.Nodes;

namespace Spof.Reporting;

/// <summary>The dependency graph as JSON. <c>docs/commands.md</c> describes the members.</summary>
internal static class GraphJson
{
    /// <summary>Returns one document with the nodes and edges of the graph.</summary>
    public static string Serialize(GraphSlice graph) =>
        JsonReports.Serialize(
            new()
            {
                ["system"] = graph.Name,
                ["nodes"] = graph.Nodes.ToJsonArray(node => new JsonObject
                {
                    ["id"] = node.Component.Id,
                    ["name"] = node.Component.Name,
                    ["kind"] = JsonReports.ConvertModel(node.Component.Kind),
                    ["technology"] = node.Component.Technology,
                    ["instances"] = JsonReports.ConvertModel(node.Component.Instances),
                    ["isSpof"] = node.IsSinglePoint,
                }),
                ["edges"] = graph.Edges.ToJsonArray(edge => new JsonObject
                {
                    ["from"] = edge.From.Component.Id,
                    ["to"] = edge.To.Component.Id,
                    ["strength"] = JsonReports.ConvertModel(edge.Strength),
                }),
            }
        );
}
