using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>Writes what reading the code gave, for the same build of the tool to read it back. Values of configuration that may not be written are missing then.</summary>
public static class CodeModelJson
{
    private static readonly JsonSerializerOptions Options = CreateOptions();

    /// <typeparam name="T"><see cref="CodeModel"/> or <see cref="ProgramWork"/>.</typeparam>
    public static byte[] ToBytes<T>(T read) => JsonSerializer.SerializeToUtf8Bytes(read, Options.TypeInfo<T>());

    /// <exception cref="JsonException">The text is not what <see cref="ToBytes"/> gives.</exception>
    public static T Read<T>(Stream stream) =>
        JsonSerializer.Deserialize(stream, Options.TypeInfo<T>()) ?? throw new JsonException("The document is empty.");

    private static JsonSerializerOptions CreateOptions()
    {
        var options = new JsonSerializerOptions(SpofJson.Compact);
        options.Converters.Insert(0, new PackedEntries());
        return options;
    }
}
