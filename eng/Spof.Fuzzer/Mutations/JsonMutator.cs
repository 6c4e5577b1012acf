using System.Text.Json;
using System.Text.Json.Nodes;

namespace Spof.Fuzzer.Mutations;

/// <summary>Changes one node of a JSON file. The result is well-formed JSON on one line.</summary>
internal static class JsonMutator
{
    /// <summary>Returns null if the text is not JSON with at least one nested node.</summary>
    /// <inheritdoc cref="TextMutator.Mutate"/>
    public static string? Mutate(string text, string donor, Random random)
    {
        if (ListNodes(text) is not [_, ..] nodes)
        {
            return null;
        }

        var node = random.Pick(nodes);
        var root = node.Root;
        var spare = random.RollChance(50) && ListNodes(donor) is [_, ..] donated ? donated : nodes;
        var related = spare.FindAll(other => GetName(other) == GetName(node));
        var other = random.Pick(related.Count > 0 && random.RollChance(80) ? related : spare);
        switch (random.Next(10), node.GetValueKind())
        {
            case (0 or 1, _) when node.Parent is JsonObject map:
                map.Remove(node.GetPropertyName());
                break;
            case (0 or 1, _):
                node.Parent!.AsArray().Remove(node);
                break;
            case (2, _):
                Replace(node, JsonNode.Parse(random.Pick(OddValues.Json)));
                break;
            case (< 9, JsonValueKind.Number) or (3, _):
                Replace(node, JsonNode.Parse(random.Pick(OddValues.Numbers)));
                break;
            case (4, JsonValueKind.String):
                Replace(node, TextMutator.Mutate(node.GetValue<string>(), other.ToString(), random));
                break;
            case (5 or 6, JsonValueKind.String):
                Replace(node, OddValues.Distort(node.GetValue<string>(), random));
                break;
            case (> 5, JsonValueKind.Array) when other is JsonArray { Count: > 0 } source:
                node.AsArray().Add(random.Pick([.. source])?.DeepClone());
                break;
            case (> 5, JsonValueKind.Object) when other is JsonObject { Count: > 0 } source:
                var (key, value) = source.GetAt(random.Next(source.Count));
                node[key] = value?.DeepClone();
                break;
            default:
                Replace(node, other.DeepClone());
                break;
        }

        return root.ToJsonString(new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }

    private static string GetName(JsonNode node) =>
        node.Parent switch
        {
            JsonObject => node.GetPropertyName(),
            { } list => GetName(list) + "[]",
            null => "",
        };

    private static void Replace(JsonNode node, JsonNode? value)
    {
        if (node.Parent is JsonObject map)
        {
            map[node.GetPropertyName()] = value;
        }
        else
        {
            node.Parent![node.GetElementIndex()] = value;
        }
    }

    private static List<JsonNode> ListNodes(string text)
    {
        var nodes = new List<JsonNode>();
        try
        {
            AddChildren(JsonNode.Parse(text), nodes);
            return nodes;
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            return [];
        }
    }

    private static void AddChildren(JsonNode? parent, List<JsonNode> nodes)
    {
        var children = (parent as JsonObject)?.Select(member => member.Value) ?? parent as JsonArray ?? [];
        foreach (var child in children.OfType<JsonNode>())
        {
            nodes.Add(child);
            AddChildren(child, nodes);
        }
    }
}
