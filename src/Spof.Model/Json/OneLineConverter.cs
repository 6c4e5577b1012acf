using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>
/// Writes each small value on a single line. This makes the file of a large system several times smaller, and a changed value
/// appears as one changed line in a diff.
/// </summary>
internal sealed class OneLineConverter<T>(JsonSerializerOptions compact) : JsonConverter<T>
{
    /// <summary>The thread's reusable buffer and writer. A large system has millions of items.</summary>
    [ThreadStatic]
    private static (ArrayBufferWriter<byte> Text, Utf8JsonWriter Writer)? _lineBuffer;

    private readonly Lazy<JsonTypeInfo<T>> _compactTypeInfo = new(compact.GetJsonTypeInfo<T>);

    public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        ((JsonConverter<T>)_compactTypeInfo.Value.Converter).Read(ref reader, typeToConvert, compact);

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        Write(writer, value, indent: null, options);

    /// <summary>Writes an item of an array on a line of its own; the writer does not break lines before raw values.</summary>
    public void WriteItem(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        Write(writer, value, writer.CurrentDepth * options.IndentSize, options);

    private void Write(Utf8JsonWriter writer, T value, int? indent, JsonSerializerOptions options)
    {
        var (line, itemWriter) = _lineBuffer ??= CreateLineBuffer();
        line.ResetWrittenCount();
        if (indent is { } indentWidth)
        {
            line.Write("\n"u8);
            line.GetSpan(indentWidth)[..indentWidth].Fill((byte)options.IndentCharacter);
            line.Advance(indentWidth);
        }

        itemWriter.Reset();
        JsonSerializer.Serialize(itemWriter, value, _compactTypeInfo.Value);
        itemWriter.Flush();
        writer.WriteRawValue(line.WrittenSpan, skipInputValidation: true);
    }

    private (ArrayBufferWriter<byte> Text, Utf8JsonWriter Writer) CreateLineBuffer()
    {
        var text = new ArrayBufferWriter<byte>();
        return (text, new Utf8JsonWriter(text, new JsonWriterOptions { Encoder = compact.Encoder, SkipValidation = true }));
    }
}
