using System.Text.Json.Nodes;

namespace Spof.Model.Json.Migrations;

/// <summary>Navigates and edits a document during a migration. A missing member is left for the deserializer to reject.</summary>
internal static class JsonEditing
{
    /// <summary>Returns the objects at the end of a path of arrays, such as the components of all targets.</summary>
    /// <exception cref="InvalidOperationException">A member is not an array.</exception>
    public static IEnumerable<JsonObject> GetItems(this JsonObject parent, params string[] path) =>
        path is [var first, .. var rest]
            ? (parent[first]?.AsArray() ?? []).OfType<JsonObject>().SelectMany(item => item.GetItems(rest))
            : [parent];

    /// <summary>Returns all objects in a node, at any depth. The caller may edit each one as it is returned.</summary>
    public static IEnumerable<JsonObject> GetAllObjects(this JsonNode? node) =>
        node switch
        {
            JsonObject item => item.SelectMany(member => member.Value.GetAllObjects()).Prepend(item),
            JsonArray items => items.SelectMany(GetAllObjects),
            _ => [],
        };

    /// <summary>Removes a member, and returns its value; null if it is absent.</summary>
    public static JsonNode? Extract(this JsonObject parent, string name)
    {
        var value = parent[name];
        parent.Remove(name);
        return value;
    }
}
