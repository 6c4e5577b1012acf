using System.Text.Json;
using System.Text.Json.Serialization;

namespace Spof.Model.Json;

/// <summary>
/// Rejects a number that is too large for a double. The serializer would read it as infinity, which it cannot write again.
/// </summary>
internal sealed class FiniteNumberConverter : JsonConverter<double>
{
    public override double Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType != JsonTokenType.Number || !reader.TryGetDouble(out var number) || !double.IsFinite(number))
        {
            throw new JsonException("A finite number was expected.");
        }

        return number;
    }

    public override void Write(Utf8JsonWriter writer, double value, JsonSerializerOptions options) =>
        writer.WriteNumberValue(value);
}
