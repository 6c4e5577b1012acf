using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>
/// Serializes the results of code analysis for the cache. Only the same build of the tool can read them back. Configuration
/// values that must not be stored are omitted.
/// </summary>
public static class CodeModelJson
{
    private static readonly JsonSerializerOptions Options = CreateOptions();

    /// <summary>Serializes a result to UTF-8 JSON.</summary>
    /// <typeparam name="T"><see cref="CodeModel"/>, or the result of one step for a project or program.</typeparam>
    public static byte[] ToBytes<T>(T result) => JsonSerializer.SerializeToUtf8Bytes(result, Options.GetJsonTypeInfo<T>());

    /// <summary>Deserializes a result.</summary>
    /// <exception cref="JsonException">The stream does not contain the output of <see cref="ToBytes"/>.</exception>
    public static T Read<T>(Stream stream) =>
        JsonSerializer.Deserialize(stream, Options.GetJsonTypeInfo<T>()) ?? throw new JsonException("The document is empty.");

    private static JsonSerializerOptions CreateOptions()
    {
        var options = new JsonSerializerOptions(SpofJson.CompactOptions);
        options.Converters.Insert(0, new PackedEntriesConverter());
        return options;
    }
}
