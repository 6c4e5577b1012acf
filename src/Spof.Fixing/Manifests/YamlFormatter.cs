using System.Text.Json;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;
using Spof.Model.Json;

namespace Spof.Fixing.Manifests;

/// <summary>Formats new values in the style of an existing YAML or JSON file.</summary>
/// <param name="text">The text of the file.</param>
internal sealed partial class YamlFormatter(string text)
{
    private const string IndentStep = "  ";

    private readonly string _listIndent = GetUnindentedListRegex().IsMatch(text) ? "" : IndentStep;
    private readonly bool _isJson = GetJsonStartRegex().IsMatch(text);

    /// <summary>Formats a key and its value in block style.</summary>
    public IEnumerable<string> FormatEntry(string key, Value value, string indent)
    {
        var start = $"{indent}{FormatFlow(key)}:";
        return value.Data switch
        {
            ValueMap { Count: > 0 } map => FormatEntries(map, indent + IndentStep).Prepend(start),
            List<Value> items when items.Exists(item => item.Map is not null) => items
                .SelectMany(item => FormatItem(item, indent + _listIndent))
                .Prepend(start),
            string block when block.Contains('\n') => block
                .Split('\n')
                .Select(line => indent + IndentStep + line)
                .Prepend(start + " |-"),
            _ => [$"{start} {FormatFlow(value)}"],
        };
    }

    /// <summary>Formats an item of a list in block style. <paramref name="indent"/> precedes the dash.</summary>
    public IEnumerable<string> FormatItem(Value item, string indent)
    {
        if (item.Map is not { Count: > 0 } map)
        {
            return [$"{indent}- {FormatFlow(item)}"];
        }

        string[] lines = [.. FormatEntries(map, indent + IndentStep)];
        return [$"{indent}- {lines[0].TrimStart()}", .. lines[1..]];
    }

    /// <summary>Formats a value on one line.</summary>
    public string FormatFlow(Value value) =>
        value.Data switch
        {
            ValueMap { Count: 0 } => "{}",
            ValueMap map => $"{{ {string.Join(", ", map.Select(entry => FormatFlowEntry(entry.Key, entry.Value)))} }}",
            List<Value> items => $"[{string.Join(", ", items.Select(FormatFlow))}]",
            string scalar when _isJson || !CanBePlain(scalar) =>
                $"\"{JsonEncodedText.Encode(scalar, ReadableJsonEncoder.Instance)}\"",
            _ => value.Text ?? "null",
        };

    public string FormatFlowEntry(string key, Value value) => $"{FormatFlow(key)}: {FormatFlow(value)}";

    private static bool CanBePlain(string scalar) =>
        GetPlainScalarRegex().IsMatch(scalar) && YamlValueConverter.ResolvePlainScalar(scalar, isHelm: true) is string;

    [GeneratedRegex(@"\A[A-Za-z/][\w./-]*\z")]
    private static partial Regex GetPlainScalarRegex();

    [GeneratedRegex(@"^( *)[\w.]+:\r?\n\1- ", RegexOptions.Multiline)]
    private static partial Regex GetUnindentedListRegex();

    [GeneratedRegex(@"\A\s*(\[|\{(?!\{))")]
    private static partial Regex GetJsonStartRegex();

    private IEnumerable<string> FormatEntries(ValueMap map, string indent) =>
        map.SelectMany(entry => FormatEntry(entry.Key, entry.Value, indent));
}
