using System.Text.Json.Nodes;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>Compares JSON documents value by value.</summary>
internal static class JsonValues
{
    /// <summary>Returns a line for each value, such as <c>.findings[0].level = error</c>.</summary>
    public static IEnumerable<string> List(JsonNode? node, string path = "") =>
        node switch
        {
            JsonObject members => members.SelectMany(member => List(member.Value, $"{path}.{member.Key}")),
            JsonArray items => items.SelectMany((item, index) => List(item, $"{path}[{index}]")),
            _ => [$"{path} = {node}"],
        };

    /// <summary>Returns the values of a stored document that are missing or different after it is read and written again.</summary>
    public static IEnumerable<string> FindLost(string stored, string rewritten) =>
        List(JsonNode.Parse(stored)).Except(List(JsonNode.Parse(rewritten)));
}
