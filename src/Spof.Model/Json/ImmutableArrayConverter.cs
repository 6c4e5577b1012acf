using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Spof.Model.Json;

/// <summary>Writes an uninitialized array as an empty array, and reads null as an empty array.</summary>
internal sealed class ImmutableArrayConverter : JsonConverterFactory
{
    /// <summary>The number of buffered bytes above which the writer is flushed, to limit memory use for large systems.</summary>
    private const int MaxPendingBytes = 64 * 1024;

    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.IsGenericType && typeToConvert.GetGenericTypeDefinition() == typeof(ImmutableArray<>);

    // With Native AOT, reference types share one generic instantiation. Each value type needs its own at compile time.
    public override JsonConverter CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        typeToConvert.GetGenericArguments()[0] switch
        {
            var item when item == typeof(int) => new ArrayConverter<int>(),
            var item when item == typeof(OperationMode) => new ArrayConverter<OperationMode>(),
            var item when item == typeof(FailureClass) => new ArrayConverter<FailureClass>(),
            var item when item == typeof(ImmutableArray<string>) => new ArrayConverter<ImmutableArray<string>>(),
            _ => (JsonConverter)
                Activator.CreateInstance(
                    typeof(ReferenceTypeArrayConverter<>).MakeGenericType(typeToConvert.GetGenericArguments())
                )!,
        };

    private sealed class ReferenceTypeArrayConverter<T> : ArrayConverter<T>
        where T : class;

    private class ArrayConverter<T> : JsonConverter<ImmutableArray<T>>
    {
        private JsonTypeInfo<T>? _itemTypeInfo;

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
            var itemConverter = (JsonConverter<T>)options.GetJsonTypeInfo<T>().Converter;
            var items = ImmutableArray.CreateBuilder<T>();
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            {
                if (reader.TokenType == JsonTokenType.Null)
                {
                    throw new JsonException("An array must not contain null.");
                }

                items.Add(itemConverter.Read(ref reader, typeof(T), options)!);
            }

            return items.DrainToImmutable();
        }

        public override void Write(Utf8JsonWriter writer, ImmutableArray<T> value, JsonSerializerOptions options)
        {
            writer.WriteStartArray();
            if (!value.IsDefaultOrEmpty)
            {
                var itemTypeInfo = _itemTypeInfo ??= options.GetJsonTypeInfo<T>();
                var oneLine = options.WriteIndented ? itemTypeInfo.Converter as OneLineConverter<T> : null;
                foreach (var item in value)
                {
                    if (item is string text)
                    {
                        writer.WriteStringValue(text);
                    }
                    else if (oneLine is null)
                    {
                        JsonSerializer.Serialize(writer, item, itemTypeInfo);
                    }
                    else
                    {
                        oneLine.WriteItem(writer, item, options);
                    }

                    if (writer.BytesPending > MaxPendingBytes)
                    {
                        writer.Flush();
                    }
                }
            }

            writer.WriteEndArray();
        }
    }
}
