using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Spof.Model.Json;

namespace Spof.Reporting;

/// <summary>Provides serialization helpers for the JSON reports.</summary>
public static class JsonReports
{
    private static readonly JsonSerializerOptions NodeOptions = CreateOptions(SpofJsonTypes.Default);

    /// <summary>
    /// Writes the members as one JSON document that begins with <c>schemaVersion</c>. Members that are null are left out.
    /// </summary>
    public static void Write(TextWriter output, JsonObject members) => output.WriteLine(Serialize(members));

    /// <summary>Converts each item to a JSON value.</summary>
    public static JsonArray ToJsonArray<T>(this IEnumerable<T> items, Func<T, JsonNode?> convert) =>
        new([.. items.Select(convert)]);

    internal static string Serialize(JsonObject members)
    {
        members.Insert(0, "schemaVersion", "1.0");
        RemoveNulls(members);
        return members.ToJsonString(NodeOptions);
    }

    /// <summary>Converts a part of the model to the JSON that <c>spof.json</c> has for it.</summary>
    internal static JsonNode? ConvertModel<T>(T value) =>
        JsonSerializer.SerializeToNode(value, SpofJson.CompactOptions.GetJsonTypeInfo<T>());

    private static void RemoveNulls(JsonNode? node)
    {
        if (node is JsonArray items)
        {
            foreach (var item in items)
            {
                RemoveNulls(item);
            }
        }
        else if (node is JsonObject members)
        {
            foreach (var (name, value) in members.ToArray())
            {
                RemoveNulls(value);
                if (value is null)
                {
                    members.Remove(name);
                }
            }
        }
    }

    /// <summary>Creates the serializer options that all JSON reports share.</summary>
    /// <param name="types">The source-generated type metadata.</param>
    /// <param name="converters">The converters that write enum values by name.</param>
    internal static JsonSerializerOptions CreateOptions(IJsonTypeInfoResolver types, params JsonConverter[] converters)
    {
        var options = new JsonSerializerOptions
        {
            PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            WriteIndented = true,
            Encoder = ReadableJsonEncoder.Instance,
            NewLine = "\n",
            TypeInfoResolver = types,
        };
        foreach (var converter in converters)
        {
            options.Converters.Add(converter);
        }

        return options;
    }
}
