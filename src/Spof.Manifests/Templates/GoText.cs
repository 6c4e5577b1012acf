using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>
/// Formats values as Go's <c>fmt</c>, JSON and YAML libraries do. The exact output matters because templates process it further.
/// </summary>
internal static partial class GoText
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
            ValueMap map => map.Methods?.Invoke("String", [])?.Text
                ?? $"map[{string.Join(' ', map.Sorted.Select(e => $"{e.Key}:{Print(e.Value)}"))}]",
            _ => value.Text!,
        };

    /// <summary>Formats the arguments as <c>fmt.Sprintf</c> does.</summary>
    public static string Format(string format, Value[] arguments, Budget budget)
    {
        var next = 0;
        var text = Verb()
            .Replace(format, match =>
            {
                var (flags, verb) = (match.Groups["flags"].Value, match.Value[^1]);
                next = Number("index") - 1 ?? next;
                var piece = "%";
                if (verb != '%')
                {
                    piece = arguments.ElementAtOrDefault(next++) is { } value
                        ? Format(verb, value, Number("precision"))
                        : $"%!{verb}(MISSING)";
                }
                var width = Number("width") ?? 0;
                budget.SpendOnText(piece.Length + width);
                var padding = flags.Contains('0') ? '0' : ' ';
                return flags.Contains('-') ? piece.PadRight(width) : piece.PadLeft(width, padding);

                int? Number(string group) =>
                    match.Groups[group] is { Success: true } found
                        ? int.Parse("0" + found.Value, CultureInfo.InvariantCulture)
                        : null;
            });
        return next >= arguments.Length || format.Contains("%[", StringComparison.Ordinal)
            ? text
            : $"{text}%!(EXTRA {string.Join(", ", arguments[next..].Select(Typed))})";
    }

    /// <summary>Encloses text in double quotes and escapes special characters.</summary>
    /// <param name="text">The text to quote.</param>
    /// <param name="escapesMarkup">True to write angle brackets and ampersands as Unicode escapes, as Go does in JSON.</param>
    public static string Quote(string text, bool escapesMarkup = false) =>
        '"'
        + Escaped()
            .Replace(text, match => match.Value[0] switch
                {
                    '"' or '\\' => "\\" + match.Value,
                    '\n' => "\\n",
                    '\r' => "\\r",
                    '\t' => "\\t",
                    var c => c < ' ' || escapesMarkup ? $"\\u{(int)c:x4}" : match.Value,
                })
        + '"';

    /// <summary>Serializes a value as JSON with sorted keys.</summary>
    /// <param name="value">The value to serialize.</param>
    /// <param name="escapesMarkup">True to write angle brackets and ampersands as Unicode escapes.</param>
    /// <param name="margin">A line break followed by the current indentation; null to write a single line.</param>
    public static string ToJson(Value value, bool escapesMarkup = true, string? margin = null)
    {
        var inner = margin is null ? null : margin + "  ";
        return value.Data switch
        {
            string text => Quote(text, escapesMarkup),
            List<Value> items => $"[{Join(items.Select(item => ToJson(item, escapesMarkup, inner)))}]",
            ValueMap map =>
                $"{{{Join(map.Sorted.Select(e => Quote(e.Key, escapesMarkup) + (margin is null ? ":" : ": ") + ToJson(e.Value, escapesMarkup, inner)))}}}",
            _ => value.Text ?? "null",
        };

        string Join(IEnumerable<string> parts) => value.IsTrue() ? inner + string.Join("," + inner, parts) + margin : "";
    }

    /// <summary>Serializes a value as YAML and records the source value of each line. Long lines are not folded.</summary>
    public static Value ToYaml(Value value)
    {
        var output = new RenderedText();
        WriteYaml(value, "\n", output);
        return output.ToValue();
    }

    private static void WriteYaml(Value value, string margin, RenderedText output)
    {
        if (!IsNested(value))
        {
            var blockPrefix = margin.Length == 1 ? "\n  " : margin;
            output.Write(value.Data is string text ? YamlScalar(text, blockPrefix) : ToJson(value), value);
            return;
        }

        var start = "";
        foreach (var item in value.Items)
        {
            output.Write(start + "- ", Value.Null);
            WriteYaml(item.DependingOn(value.Unknown), (start = margin) + "  ", output);
        }

        foreach (var (key, item) in value.Entries.Sorted)
        {
            var inner = item.Data is List<Value> ? margin : margin + "  ";
            output.Write($"{start}{YamlScalar(key, inner)}:{(IsNested(item) ? inner : " ")}", Value.Null);
            WriteYaml(item.DependingOn(value.Unknown), inner, output);
            start = margin;
        }
    }

    private static bool IsNested(Value value) => value.Data is List<Value> { Count: > 0 } or ValueMap { Count: > 0 };

    private static string YamlScalar(string text, string margin)
    {
        if (text.Contains('\n') && !NoBlock().IsMatch(text))
        {
            var header = text[0] is ' ' or '\n' ? "|2" : "|";
            var chompingIndicator = text[^1] == '\n' ? "" : "-";
            var lines = text.TrimEnd('\n').Split('\n').Select(line => line.Length == 0 ? "\n" : margin + line);
            return header + chompingIndicator + string.Concat(lines);
        }

        if (text.Any(char.IsControl) || YamlConversion.Resolve(text, isHelm: true) is not string)
        {
            return Quote(text);
        }

        return NotPlain().IsMatch(text) ? $"'{text.Replace("'", "''", StringComparison.Ordinal)}'" : text;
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
            ('T', _) => value.TypeName(),
            _ => $"%!{verb}({Typed(value)})",
        };

    private static string Typed(Value value) => value.IsNull ? "<nil>" : $"{value.TypeName()}={Print(value)}";

    [GeneratedRegex(
        @"%(?<flags>[-+# 0]{0,5})(?<width>[0-9]{1,4})?(\.(?<precision>[0-9]{0,3}))?(\[(?<index>[1-9][0-9]?)\])?[a-zA-Z%]"
    )]
    private static partial Regex Verb();

    [GeneratedRegex("""[\x00-\x1f"\\<>&]""")]
    private static partial Regex Escaped();

    [GeneratedRegex("""^[ #,\[\]{}&*!|>'"%@`]|^[-?:]( |$)|^---|: | #|[: ]$""")]
    private static partial Regex NotPlain();

    [GeneratedRegex(@"[\r\t]| \n| \z|\n\n\z")]
    private static partial Regex NoBlock();
}
