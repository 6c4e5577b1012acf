using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model;

/// <summary>Reads the tables of facts about products that ship with the tool.</summary>
internal static class EmbeddedTable
{
    /// <summary>Reads a JSON array from a resource of the assembly that declares <typeparamref name="T"/>.</summary>
    public static T[] Read<T>(string name, JsonTypeInfo<T[]> type)
    {
        using var stream = typeof(T).Assembly.GetManifestResourceStream(name)!;
        return JsonSerializer.Deserialize(stream, type)!;
    }
}
