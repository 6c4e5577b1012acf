using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>Writes an uninitialised array as an empty one, and reads null as empty, so that a value can always be written.</summary>
internal sealed class ImmutableArrayConverter : JsonConverterFactory
{
    /// <summary>Bytes that a writer holds at most before they go where it writes to: all of a large system would fill the memory.</summary>
    private const int MostPending = 64 * 1024;

    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.IsGenericType && typeToConvert.GetGenericTypeDefinition() == typeof(ImmutableArray<>);

    // Objects of all types share one machine code; each type of values needs its own, which must be known while compiling.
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

            // The serializer would first look for the end of each item, at each level again.
            var ofItem = (JsonConverter<T>)options.TypeInfo<T>().Converter;
            var items = ImmutableArray.CreateBuilder<T>();
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            {
                items.Add(
                    (
                        reader.TokenType == JsonTokenType.Null
                            ? throw new JsonException("An array must not contain null.")
                            : ofItem.Read(ref reader, typeof(T), options)
                    )!
                );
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
