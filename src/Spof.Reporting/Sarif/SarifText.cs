using System.Text.Json;

namespace Spof.Reporting;

/// <summary>Converts text and model values to their SARIF representation.</summary>
internal static class SarifText
{
    public static void WriteMessage(this Utf8JsonWriter json, string name, string text)
    {
        json.WriteStartObject(name);
        json.WriteString("text", text);
        json.WriteEndObject();
    }

    public static string EnsureTrailingPeriod(string text) => text.EndsWith('.') ? text : text + ".";

    /// <summary>Escapes brackets and backslashes, so that scanned text cannot create links in a SARIF message.</summary>
    public static string Escape(string text) =>
        SafeText
            .MakeSafe(text, 1000)
            .Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("[", "\\[", StringComparison.Ordinal)
            .Replace("]", "\\]", StringComparison.Ordinal);

    public static string FormatSeverity(FindingLevel level) =>
        level switch
        {
            FindingLevel.Error => "error",
            FindingLevel.Warning => "warning",
            _ => "note",
        };

    public static string FormatPrecision(PremiseBasis basis) =>
        basis switch
        {
            PremiseBasis.Unknown => "low",
            PremiseBasis.Guessed => "medium",
            _ => "high",
        };
}
