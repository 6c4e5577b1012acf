using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Provides the truthiness, conversions and type names that Go and Sprig apply to values.</summary>
internal static class GoValueExtensions
{
    public static bool IsTruthy(this Value value) =>
        value.Data is not (null or false or 0L or 0.0 or "" or List<Value> { Count: 0 } or ValueMap { Count: 0 });

    /// <summary>Converts a value for a function that takes a string. Null becomes the empty string.</summary>
    public static string AsText(this Value value) => value.IsNull ? "" : GoFormatter.Print(value);

    /// <summary>Converts a value to an integer. Returns 0 if it is not a number.</summary>
    public static long AsInteger(this Value value) =>
        value.Data switch
        {
            long whole => whole,
            string text => YamlValueConverter.ParseInteger(text.Split('.')[0]) ?? 0,
            _ => (long)value.AsFloat(),
        };

    public static int AsInt32(this Value value) => checked((int)value.AsInteger());

    public static double AsFloat(this Value value)
    {
        if (value.Data is true)
        {
            return 1;
        }

        return double.TryParse(value.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) ? number : 0;
    }

    public static string GetGoKind(this Value value) =>
        value.Data switch
        {
            null => "invalid",
            bool => "bool",
            long => "int64",
            double => "float64",
            string => "string",
            ValueMap => "map",
            _ => "slice",
        };

    public static string GetGoTypeName(this Value value) =>
        value.GetGoKind() switch
        {
            "map" => "map[string]interface {}",
            "slice" => "[]interface {}",
            "invalid" => "<nil>",
            var kind => kind,
        };
}
