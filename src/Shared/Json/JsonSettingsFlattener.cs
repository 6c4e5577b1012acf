using System.Globalization;

namespace Spof.Shared;

/// <summary>Represents one leaf value of a JSON configuration file.</summary>
/// <param name="Key">The colon-separated key. Array items are identified by their index.</param>
/// <param name="Value">The text of the value, or null for a JSON null.</param>
/// <param name="KeyPosition">The position of the property name, or of the value for an array item.</param>
/// <param name="ValuePosition">The position of the value.</param>
/// <param name="ValueLength">The length of the value in the source text, including quotes.</param>
internal sealed record JsonSetting(
    string Key,
    string? Value,
    TextPosition KeyPosition,
    TextPosition ValuePosition,
    int ValueLength
);

/// <summary>Flattens a JSON document into configuration keys, as .NET configuration does.</summary>
internal static class JsonSettingsFlattener
{
    public static IReadOnlyList<JsonSetting> Flatten(JsonValue root)
    {
        var settings = new List<JsonSetting>();
        AddSetting(settings, "", root.Position, root);
        return settings;
    }

    private static void AddSetting(List<JsonSetting> settings, string key, TextPosition keyPosition, JsonValue value)
    {
        switch (value.Kind)
        {
            case JsonKind.Object:
                foreach (var member in value.Members)
                {
                    AddSetting(settings, CombineKey(key, member.Name), member.Position, member.Value);
                }

                break;
            case JsonKind.Array:
                for (var i = 0; i < value.Items.Count; i++)
                {
                    AddSetting(
                        settings,
                        CombineKey(key, i.ToString(CultureInfo.InvariantCulture)),
                        value.Items[i].Position,
                        value.Items[i]
                    );
                }

                break;
            case JsonKind.Null:
                settings.Add(new JsonSetting(key, null, keyPosition, value.Position, value.Length));
                break;
            default:
                settings.Add(new JsonSetting(key, value.Text, keyPosition, value.Position, value.Length));
                break;
        }
    }

    private static string CombineKey(string key, string name) => key.Length == 0 ? name : key + ":" + name;
}
