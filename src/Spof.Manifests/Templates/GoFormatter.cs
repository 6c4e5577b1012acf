using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>
/// Formats values as Go's <c>fmt</c>, JSON and YAML libraries do. The exact output matters because templates process it further.
/// </summary>
internal static partial class GoFormatter
{
    /// <summary>Formats a value as the <c>%v</c> verb does.</summary>
    public static string Print(Value value) =>
        value.Data switch
        {
            null => "<nil>",
            double number when Math.Abs(number) is >= 1e6 or (> 0 and < 1e-4) => number.ToString(
                "0.################e+00",
                CultureInfo.InvariantCulture
            ),
            List<Value> items => $"[{string.Join(' ', items.Select(Print))}]",
            ValueMap map => map.MethodInvoker?.Invoke("String", [])?.Text
                ?? $"map[{string.Join(' ', map.SortedEntries.Select(e => $"{e.Key}:{Print(e.Value)}"))}]",
            _ => value.Text!,
        };

    /// <summary>Formats the arguments as <c>fmt.Sprintf</c> does.</summary>
    public static string Format(string format, Value[] arguments, EvaluationBudget budget)
    {
        var nextArgumentIndex = 0;
        var text = GetFormatVerbRegex()
            .Replace(format, match =>
            {
                var (flags, verb) = (match.Groups["flags"].Value, match.Value[^1]);
                nextArgumentIndex = ParseNumberGroup("index") - 1 ?? nextArgumentIndex;
                var piece = "%";
                if (verb != '%')
                {
                    piece = arguments.ElementAtOrDefault(nextArgumentIndex++) is { } value
                        ? Format(verb, value, ParseNumberGroup("precision"))
                        : $"%!{verb}(MISSING)";
                }
                var width = ParseNumberGroup("width") ?? 0;
                budget.SpendOnText(piece.Length + width);
                var padding = flags.Contains('0') ? '0' : ' ';
                return flags.Contains('-') ? piece.PadRight(width) : piece.PadLeft(width, padding);

                int? ParseNumberGroup(string group) =>
                    match.Groups[group] is { Success: true } found
                        ? int.Parse("0" + found.Value, CultureInfo.InvariantCulture)
                        : null;
            });
        return nextArgumentIndex >= arguments.Length || format.Contains("%[", StringComparison.Ordinal)
            ? text
            : $"{text}%!(EXTRA {string.Join(", ", arguments[nextArgumentIndex..].Select(FormatWithType))})";
    }

    /// <summary>Encloses text in double quotes and escapes special characters.</summary>
    /// <param name="text">The text to quote.</param>
    /// <param name="escapeHtml">True to write angle brackets and ampersands as Unicode escapes, as Go does in JSON.</param>
    public static string Quote(string text, bool escapeHtml = false) =>
        '"'
        + GetEscapableCharacterRegex()
            .Replace(text, match => match.Value[0] switch
                {
                    '"' or '\\' => "\\" + match.Value,
                    '\n' => "\\n",
                    '\r' => "\\r",
                    '\t' => "\\t",
                    var c => c < ' ' || escapeHtml ? $"\\u{(int)c:x4}" : match.Value,
                })
        + '"';

    /// <summary>Serializes a value as JSON with sorted keys.</summary>
    /// <param name="value">The value to serialize.</param>
    /// <param name="escapeHtml">True to write angle brackets and ampersands as Unicode escapes.</param>
    /// <param name="linePrefix">A line break followed by the current indentation; null to write a single line.</param>
    public static string ToJson(Value value, bool escapeHtml = true, string? linePrefix = null)
    {
        var innerPrefix = linePrefix is null ? null : linePrefix + "  ";
        return value.Data switch
        {
            string text => Quote(text, escapeHtml),
            List<Value> items => $"[{Join(items.Select(item => ToJson(item, escapeHtml, innerPrefix)))}]",
            ValueMap map => "{" + Join(map.SortedEntries.Select(entry => FormatEntry(entry.Key, entry.Value))) + "}",
            _ => value.Text ?? "null",
        };

        string FormatEntry(string key, Value item)
        {
            var separator = linePrefix is null ? ":" : ": ";
            return Quote(key, escapeHtml) + separator + ToJson(item, escapeHtml, innerPrefix);
        }
        string Join(IEnumerable<string> parts) =>
            value.IsTruthy() ? innerPrefix + string.Join("," + innerPrefix, parts) + linePrefix : "";
    }

    /// <summary>Serializes a value as YAML and records the source value of each line. Long lines are not folded.</summary>
    public static Value ToYaml(Value value)
    {
        var output = new RenderedTextBuilder();
        WriteYaml(value, "\n", output);
        return output.ToValue();
    }

    private static void WriteYaml(Value value, string linePrefix, RenderedTextBuilder output)
    {
        if (!IsNonEmptyCollection(value))
        {
            var blockPrefix = linePrefix.Length == 1 ? "\n  " : linePrefix;
            output.Write(value.Data is string text ? FormatYamlScalar(text, blockPrefix) : ToJson(value), value);
            return;
        }

        // The first item continues the current line. Each later item starts a new one.
        var itemPrefix = "";
        foreach (var item in value.Items)
        {
            output.Write(itemPrefix + "- ", Value.Null);
            WriteYaml(item.WithUnknownReason(value.Unknown), linePrefix + "  ", output);
            itemPrefix = linePrefix;
        }

        foreach (var (key, item) in value.Entries.SortedEntries)
        {
            var childPrefix = item.Data is List<Value> ? linePrefix : linePrefix + "  ";
            var separator = IsNonEmptyCollection(item) ? childPrefix : " ";
            output.Write($"{itemPrefix}{FormatYamlScalar(key, childPrefix)}:{separator}", Value.Null);
            WriteYaml(item.WithUnknownReason(value.Unknown), childPrefix, output);
            itemPrefix = linePrefix;
        }
    }

    private static bool IsNonEmptyCollection(Value value) => value.Data is List<Value> { Count: > 0 } or ValueMap { Count: > 0 };

    private static string FormatYamlScalar(string text, string linePrefix)
    {
        if (text.Contains('\n') && !GetUnsafeForBlockScalarRegex().IsMatch(text))
        {
            var header = text[0] is ' ' or '\n' ? "|2" : "|";
            var chompingIndicator = text[^1] == '\n' ? "" : "-";
            var lines = text.TrimEnd('\n').Split('\n').Select(line => line.Length == 0 ? "\n" : linePrefix + line);
            return header + chompingIndicator + string.Concat(lines);
        }

        if (text.Any(char.IsControl) || YamlValueConverter.ResolvePlainScalar(text, isHelm: true) is not string)
        {
            return Quote(text);
        }

        return GetNeedsYamlQuotesRegex().IsMatch(text) ? $"'{text.Replace("'", "''", StringComparison.Ordinal)}'" : text;
    }

    private static string Format(char verb, Value value, int? precision) =>
        (verb, value.Data) switch
        {
            ('s', string text) => text[..Math.Min(text.Length, precision ?? text.Length)],
            ('v', _) or ('s', List<Value> or ValueMap) or ('d', long) or ('t', bool) or ('g', double) => Print(value),
            ('q', string text) => Quote(text),
            ('f', double number) => number.ToString($"F{precision ?? 6}", CultureInfo.InvariantCulture),
            ('x' or 'o' or 'b', long number) => Convert.ToString(
                number,
                verb switch
                {
                    'x' => 16,
                    'o' => 8,
                    _ => 2,
                }
            ),
            ('c', long number) => char.ConvertFromUtf32((int)number),
            ('T', _) => value.GetGoTypeName(),
            _ => $"%!{verb}({FormatWithType(value)})",
        };

    private static string FormatWithType(Value value) => value.IsNull ? "<nil>" : $"{value.GetGoTypeName()}={Print(value)}";

    [GeneratedRegex(
        @"%(?<flags>[-+# 0]{0,5})(?<width>[0-9]{1,4})?(\.(?<precision>[0-9]{0,3}))?(\[(?<index>[1-9][0-9]?)\])?[a-zA-Z%]"
    )]
    private static partial Regex GetFormatVerbRegex();

    [GeneratedRegex("""[\x00-\x1f"\\<>&]""")]
    private static partial Regex GetEscapableCharacterRegex();

    [GeneratedRegex("""^[ #,\[\]{}&*!|>'"%@`]|^[-?:]( |$)|^---|: | #|[: ]$""")]
    private static partial Regex GetNeedsYamlQuotesRegex();

    [GeneratedRegex(@"[\r\t]| \n| \z|\n\n\z")]
    private static partial Regex GetUnsafeForBlockScalarRegex();
}
