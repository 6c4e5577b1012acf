using System.Globalization;

namespace Spof.Manifests.Values;

/// <summary>Turns nodes of YAML into values and back, with their positions.</summary>
/// <param name="isHelm">True for YAML as Helm reads values: version 1.1, in which <c>on</c> and <c>no</c> are booleans, with all numbers as floats.</param>
/// <param name="originOf">For a text that is no file: where a line of it, counted from 1, comes from.</param>
/// <param name="budget">Pays for each value before it is created; null if the caller pays.</param>
internal sealed class YamlConversion(bool isHelm, Func<int, LineOrigin>? originOf = null, Budget? budget = null)
{
    private const int StepsOfParser = 20;

    public static YamlConversion Plain { get; } = new(isHelm: false);

    /// <summary>The documents in a text.</summary>
    /// <exception cref="EvaluationException">It is no YAML, or it exceeds the budget.</exception>
    public static List<Value> Parse(Value text, Budget? budget = null, bool isHelm = false)
    {
        budget?.Spend(StepsOfParser + ((text.Text?.Length ?? 0) / 4));
        var conversion = new YamlConversion(isHelm, OriginOf, budget);
        var file = YamlReader.Read("", text.Text ?? "", budget);
        return file.Break is { } broken
            ? throw new EvaluationException(broken.Message.TrimEnd('.'), OriginOf(broken.At.Line).At)
            : [.. file.Documents.Select(conversion.ToValue)];

        LineOrigin OriginOf(int line) =>
            text.Lines is { } lines
                ? lines[Math.Min(line, lines.Count) - 1]
                : new(text.At is { } at ? at with { Line = at.Line + line - (text.IsBlock ? 0 : 1) } : null, null, text.Unknown);
    }

    /// <param name="value">The value.</param>
    /// <param name="around">The position of what is written nowhere.</param>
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

    /// <summary>What a scalar without quotes means.</summary>
    public static object? Resolve(string text, bool isHelm) =>
        text switch
        {
            "" or "~" or "null" or "Null" or "NULL" => null,
            "true" or "True" or "TRUE" => true,
            "false" or "False" or "FALSE" => false,
            "y" or "Y" or "yes" or "Yes" or "YES" or "on" or "On" or "ON" when isHelm => true,
            "n" or "N" or "no" or "No" or "NO" or "off" or "Off" or "OFF" when isHelm => false,
            [not (>= '0' and <= '9' or '-' or '+' or '.'), ..] => text,
            _ when ParseInteger(text) is { } whole => isHelm ? (double)whole : (object)whole,
            _ => double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            && double.IsFinite(number)
                ? number
                : text,
        };

    /// <summary>A decimal, octal or hexadecimal number as Go writes it; null for all else.</summary>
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
            YamlMapping => Value
                .MapOf(
                    node.Entries.Select(e =>
                        (
                            isHelm && Resolve(e.Key, isHelm) is bool flag
                                ? flag
                                    ? "true"
                                    : "false"
                                : e.Key,
                            ToValue(e.Value, e.KeyAt)
                        )
                    )
                )
                .Data,
            YamlSequence => node.Items.Select(ToValue).ToList(),
            _ => scalar is { IsPlain: true, Tag: not "tag:yaml.org,2002:str" } ? Resolve(scalar.Value, isHelm) : scalar!.Value,
        };
        var origin = originOf?.Invoke(node.Line) ?? new(node.At, null, null);
        return new(data, origin is { At: { } at, ValueAt: { } from } ? at with { ValueAt = from } : origin.At ?? origin.ValueAt)
        {
            KeyAt = keyAt is null || originOf is null ? keyAt : originOf(keyAt.Line).At,
            IsBlock = scalar?.IsBlock == true,
            Unknown = scalar is null ? null : origin.Unknown,
        };
    }
}

/// <summary>A scalar that an evaluator made.</summary>
internal sealed class EvaluatedScalar(SourcePosition at, Value value)
    : YamlScalar(at, null, value.Text ?? "", value.Data is not string, value.IsBlock)
{
    public override SourcePosition At { get; } = at;

    /// <summary>Why its text only stands in for it; null where it is known.</summary>
    public Doubt? Unknown { get; } = value.Unknown;

    public override int? Integer => Unknown is null ? base.Integer : null;

    public override bool IsNull => Unknown is null && base.IsNull;

    /// <summary>What a number of instances that is not known may be; null for every other node. Where one of its values is 1, that is not certain.</summary>
    public static Count? OpenCount(YamlNode? node) =>
        node is EvaluatedScalar { Unknown: { } doubt }
            ? new(null, doubt.AbsentOr > 0 ? doubt.AbsentOr : null, doubt.Reason)
            : null;
}
