using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>
/// Writes small values on one line each. A large system has many of them: the file becomes several times smaller, and a changed
/// value is one changed line.
/// </summary>
internal sealed class OneLineConverter<T>(JsonSerializerOptions compact) : JsonConverter<T>
{
    /// <summary>What the last item of this thread was written into: a large system has millions of them.</summary>
    [ThreadStatic]
    private static (ArrayBufferWriter<byte> Text, Utf8JsonWriter Writer)? _line;

    private readonly Lazy<JsonTypeInfo<T>> _plain = new(compact.TypeInfo<T>);

    public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        ((JsonConverter<T>)_plain.Value.Converter).Read(ref reader, typeToConvert, compact);

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        writer.WriteRawValue(JsonSerializer.SerializeToUtf8Bytes(value, _plain.Value), skipInputValidation: true);

    /// <summary>Writes an item of an array on a line of its own; the writer does not break lines before raw values.</summary>
    public void WriteItem(Utf8JsonWriter writer, T value, JsonSerializerOptions options)
    {
        var (line, item) = _line ??= Line();
        line.ResetWrittenCount();
        line.Write("\n"u8);
        var indent = writer.CurrentDepth * options.IndentSize;
        line.GetSpan(indent)[..indent].Fill((byte)options.IndentCharacter);
        line.Advance(indent);
        item.Reset();
        JsonSerializer.Serialize(item, value, _plain.Value);
        item.Flush();
        writer.WriteRawValue(line.WrittenSpan, skipInputValidation: true);
    }

    private (ArrayBufferWriter<byte> Text, Utf8JsonWriter Writer) Line()
    {
        var text = new ArrayBufferWriter<byte>();
        return (text, new Utf8JsonWriter(text, new JsonWriterOptions { Encoder = compact.Encoder, SkipValidation = true }));
    }
}
