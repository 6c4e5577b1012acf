using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>Writes what reading the code gave and reads it back. Values of configuration that may not be written are missing then.</summary>
public static class CodeModelJson
{
    public static void Write(Stream stream, CodeModel model) => JsonSerializer.Serialize(stream, model, SpofJson.Options.TypeInfo<CodeModel>());

    /// <exception cref="JsonException">The text is not what <see cref="Write"/> writes.</exception>
    public static CodeModel Read(Stream stream) =>
        JsonSerializer.Deserialize(stream, SpofJson.Options.TypeInfo<CodeModel>()) ?? throw new JsonException("The document is empty.");

    public static byte[] ToBytes(ProgramWork work) => JsonSerializer.SerializeToUtf8Bytes(work, SpofJson.Compact.TypeInfo<ProgramWork>());

    /// <exception cref="JsonException">The text is not what <see cref="ToBytes"/> gives.</exception>
    public static ProgramWork ReadWork(Stream stream) =>
        JsonSerializer.Deserialize(stream, SpofJson.Compact.TypeInfo<ProgramWork>()) ?? throw new JsonException("The document is empty.");
}
