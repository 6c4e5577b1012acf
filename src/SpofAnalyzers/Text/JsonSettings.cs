using System.Globalization;

namespace Spof.Text;

/// <summary>Represents one leaf value of a JSON configuration file.</summary>
/// <param name="Key">The colon-separated key. Array items are identified by their index.</param>
/// <param name="Value">The text of the value, or null for a JSON null.</param>
/// <param name="KeyAt">The position of the property name, or of the value for an array item.</param>
/// <param name="ValueAt">The position of the value.</param>
/// <param name="ValueLength">The length of the value in the source text, including quotes.</param>
internal sealed record JsonSetting(string Key, string? Value, TextPosition KeyAt, TextPosition ValueAt, int ValueLength);

/// <summary>Flattens a JSON document into configuration keys, as .NET configuration does.</summary>
internal static class JsonSettings
{
    public static IReadOnlyList<JsonSetting> Flatten(JsonValue root)
    {
        var settings = new List<JsonSetting>();
        AddSetting(settings, "", root.At, root);
        return settings;
    }

    private static void AddSetting(List<JsonSetting> settings, string key, TextPosition keyAt, JsonValue value)
    {
        switch (value.Kind)
        {
            case JsonKind.Object:
                foreach (var member in value.Members)
                {
                    AddSetting(settings, Join(key, member.Name), member.At, member.Value);
                }

                break;
            case JsonKind.Array:
                for (var i = 0; i < value.Items.Count; i++)
                {
                    AddSetting(settings, Join(key, i.ToString(CultureInfo.InvariantCulture)), value.Items[i].At, value.Items[i]);
                }

                break;
            case JsonKind.Null:
                settings.Add(new JsonSetting(key, null, keyAt, value.At, value.Length));
                break;
            default:
                settings.Add(new JsonSetting(key, value.Text, keyAt, value.At, value.Length));
                break;
        }
    }

    private static string Join(string key, string name) => key.Length == 0 ? name : key + ":" + name;
}
