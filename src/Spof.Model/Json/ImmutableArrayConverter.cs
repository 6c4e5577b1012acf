using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>Writes an uninitialized array as an empty array, and reads null as an empty array.</summary>
internal sealed class ImmutableArrayConverter : JsonConverterFactory
{
    /// <summary>The number of buffered bytes above which the writer is flushed, to limit memory use for large systems.</summary>
    private const int MostPending = 64 * 1024;

    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.IsGenericType && typeToConvert.GetGenericTypeDefinition() == typeof(ImmutableArray<>);

    // With Native AOT, reference types share one generic instantiation. Each value type needs its own at compile time.
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        typeToConvert.GetGenericArguments()[0] switch
        {
            var item when item == typeof(Mode) => new Converter<Mode>(),
            var item when item == typeof(FailureClass) => new Converter<FailureClass>(),
            var item when item == typeof(ImmutableArray<string>) => new Converter<ImmutableArray<string>>(),
            _ => (JsonConverter)
                Activator.CreateInstance(typeof(ConverterOfObjects<>).MakeGenericType(typeToConvert.GetGenericArguments()))!,
        };

    private sealed class ConverterOfObjects<T> : Converter<T>
        where T : class;

    private class Converter<T> : JsonConverter<ImmutableArray<T>>
    {
        private JsonTypeInfo<T>? _ofItem;

        public override bool HandleNull => true;

        public override ImmutableArray<T> Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
        {
            if (reader.TokenType == JsonTokenType.Null)
            {
                return [];
            }

            if (reader.TokenType != JsonTokenType.StartArray)
            {
                throw new JsonException("An array was expected.");
            }

            // Call the converter directly. The serializer would first scan for the end of each item, again at every level.
            var ofItem = (JsonConverter<T>)options.TypeInfo<T>().Converter;
            var items = ImmutableArray.CreateBuilder<T>();
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            {
                if (reader.TokenType == JsonTokenType.Null)
                {
                    throw new JsonException("An array must not contain null.");
                }

                items.Add(ofItem.Read(ref reader, typeof(T), options)!);
            }

            return items.DrainToImmutable();
        }

        public override void Write(Utf8JsonWriter writer, ImmutableArray<T> value, JsonSerializerOptions options)
        {
            writer.WriteStartArray();
            if (!value.IsDefaultOrEmpty)
            {
                var ofItem = _ofItem ??= options.TypeInfo<T>();
                var oneLine = options.WriteIndented ? ofItem.Converter as OneLineConverter<T> : null;
                foreach (var item in value)
                {
                    if (item is string text)
                    {
                        writer.WriteStringValue(text);
                    }
                    else if (oneLine is null)
                    {
                        JsonSerializer.Serialize(writer, item, ofItem);
                    }
                    else
                    {
                        oneLine.WriteItem(writer, item, options);
                    }

                    if (writer.BytesPending > MostPending)
                    {
                        writer.Flush();
                    }
                }
            }

            writer.WriteEndArray();
        }
    }
}
