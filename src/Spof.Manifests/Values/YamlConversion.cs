using System.Globalization;

namespace Spof.Manifests.Values;

/// <summary>Converts between YAML nodes and values, and preserves their positions.</summary>
/// <param name="isHelm">
/// True to read YAML as Helm reads values: <c>on</c> and <c>no</c> are Booleans, as in YAML 1.1, and all numbers are floats.
/// </param>
/// <param name="originOf">Returns the origin of a one-based line of generated text; null for the text of a file.</param>
/// <param name="budget">The budget that is charged for each value before it is created; null if the caller charges it.</param>
internal sealed class YamlConversion(bool isHelm, Func<int, LineOrigin>? originOf = null, Budget? budget = null)
{
    private const int StepsOfParser = 20;

    public static YamlConversion Plain { get; } = new(isHelm: false);

    /// <summary>Parses a string and returns one value for each YAML document in it.</summary>
    /// <exception cref="EvaluationException">The text is not valid YAML, or it exceeds the budget.</exception>
    public static List<Value> Parse(Value text, Budget? budget = null, bool isHelm = false)
    {
        budget?.Spend(StepsOfParser + ((text.Text?.Length ?? 0) / 4));
        var conversion = new YamlConversion(isHelm, OriginOf, budget);
        var file = YamlReader.Read("", text.Text ?? "", budget);
        return file.Break is { } broken
            ? throw new EvaluationException(broken.Message.TrimEnd('.'), OriginOf(broken.At.Line).At)
            : [.. file.Documents.Select(conversion.ToValue)];

        LineOrigin OriginOf(int line)
        {
            if (text.Lines is { } lines)
            {
                return lines[Math.Min(line, lines.Count) - 1];
            }

            var lineOffset = text.IsBlock ? line : line - 1;
            return new(text.At is { } at ? at with { Line = at.Line + lineOffset } : null, null, text.Unknown);
        }
    }

    /// <summary>Converts a value to a YAML node.</summary>
    /// <param name="value">The value to convert.</param>
    /// <param name="around">The position to use if the value has no source position.</param>
    public static YamlNode ToYaml(Value value, SourcePosition around)
    {
        var at = value.At ?? around;
        return value.Data switch
        {
            ValueMap map => YamlMapping.FromEntries(
                at,
                [.. map.Select(e => new YamlEntry(e.Key, e.Value.KeyAt ?? e.Value.At ?? at, ToYaml(e.Value, at)))]
            ),
            List<Value> items => new YamlSequence(at, null, [.. items.Select(item => ToYaml(item, at))]),
            _ => new EvaluatedScalar(at, value),
        };
    }

    /// <summary>Converts an unquoted scalar to null, a Boolean, a number or a string.</summary>
    public static object? Resolve(string text, bool isHelm) =>
        text switch
        {
            "" or "~" or "null" or "Null" or "NULL" => null,
            "true" or "True" or "TRUE" => true,
            "false" or "False" or "FALSE" => false,
            "y" or "Y" or "yes" or "Yes" or "YES" or "on" or "On" or "ON" when isHelm => true,
            "n" or "N" or "no" or "No" or "NO" or "off" or "Off" or "OFF" when isHelm => false,
            [not (>= '0' and <= '9' or '-' or '+' or '.'), ..] => text,
            _ => ResolveNumberOrString(text, isHelm),
        };

    private static object ResolveNumberOrString(string text, bool isHelm)
    {
        if (ParseInteger(text) is { } integer)
        {
            return isHelm ? (double)integer : (object)integer;
        }

        return double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number)
            ? number
            : text;
    }

    /// <summary>Parses a decimal, octal or hexadecimal integer in Go syntax. Returns null for any other text.</summary>
    public static long? ParseInteger(string text) =>
        text.Replace("_", "", StringComparison.Ordinal) switch
        {
            ['0', 'x', .. var digits] => long.TryParse(digits, NumberStyles.AllowHexSpecifier, null, out var hex) ? hex : null,
            ['0', .. var rest]
                when rest.TrimStart('o') is { Length: > 0 and < 21 } digits && digits.All(c => c is >= '0' and <= '7') =>
                Convert.ToInt64(digits, 8),
            var digits => long.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
                ? number
                : null,
        };

    public Value ToValue(YamlNode node) => ToValue(node, null);

    private Value ToValue(YamlNode node, SourcePosition? keyAt)
    {
        budget?.Spend(Budget.StepsOfValue);
        var scalar = node as YamlScalar;
        var data = node switch
        {
            YamlMapping => Value.MapOf(node.Entries.Select(e => (NormalizeKey(e.Key), ToValue(e.Value, e.KeyAt)))).Data,
            YamlSequence => node.Items.Select(ToValue).ToList(),
            _ => scalar is { IsPlain: true, Tag: not "tag:yaml.org,2002:str" } ? Resolve(scalar.Value, isHelm) : scalar!.Value,
        };
        var origin = originOf?.Invoke(node.Line) ?? new(node.At, null, null);
        var position = origin is { At: { } at, ValueAt: { } from } ? at with { ValueAt = from } : origin.At ?? origin.ValueAt;
        var keyPosition = keyAt is null || originOf is null ? keyAt : originOf(keyAt.Line).At;
        return new(data, position)
        {
            KeyAt = keyPosition,
            IsBlock = scalar?.IsBlock == true,
            Unknown = scalar is null ? null : origin.Unknown,
        };
    }

    /// <summary>Converts keys such as <c>on</c> and <c>no</c> to "true" and "false", as Helm does.</summary>
    private string NormalizeKey(string key)
    {
        if (isHelm && Resolve(key, isHelm) is bool flag)
        {
            return flag ? "true" : "false";
        }

        return key;
    }
}

/// <summary>Represents a YAML scalar that an evaluator computed.</summary>
internal sealed class EvaluatedScalar(SourcePosition at, Value value)
    : YamlScalar(at, null, value.Text ?? "", value.Data is not string, value.IsBlock)
{
    public override SourcePosition At { get; } = at;

    /// <summary>The reason why the text is only a placeholder; null if the value is known.</summary>
    public Doubt? Unknown { get; } = value.Unknown;

    public override int? Integer => Unknown is null ? base.Integer : null;

    public override bool IsNull => Unknown is null && base.IsNull;

    /// <summary>
    /// Returns the instance count for a node whose value is unknown; null for any other node. The count stays unknown even if
    /// one of the possible values is 1.
    /// </summary>
    public static Count? OpenCount(YamlNode? node)
    {
        if (node is not EvaluatedScalar { Unknown: { } unknown })
        {
            return null;
        }

        return new(null, unknown.AbsentOr > 0 ? unknown.AbsentOr : null, unknown.Reason);
    }
}
