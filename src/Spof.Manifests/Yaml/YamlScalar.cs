using System.Globalization;

namespace Spof.Manifests.Yaml;

/// <summary>Represents a YAML scalar. Its text is converted on demand according to the YAML 1.2 core schema.</summary>
public class YamlScalar : YamlNode
{
    internal YamlScalar(YamlPosition at, string? tag, string value, bool isPlain, bool isBlock = false)
        : base(at, tag)
    {
        Value = value;
        IsPlain = isPlain;
        IsBlock = isBlock;
    }

    /// <summary>True if the scalar is neither quoted nor a block, so that it can be a number, a Boolean or null.</summary>
    public bool IsPlain { get; }

    /// <summary>True for a block scalar (<c>|</c> or <c>&gt;</c>), whose text starts on the line after the indicator.</summary>
    public bool IsBlock { get; }

    /// <summary>The raw text, which is available even for a null scalar.</summary>
    public string Value { get; }

    public override bool IsNull => IsPlain && Value is "" or "~" or "null" or "Null" or "NULL";

    public override string? Text => IsNull ? null : Value;

    public override bool? BooleanValue =>
        !IsPlain
            ? null
            : Value switch
            {
                "true" or "True" or "TRUE" => true,
                "false" or "False" or "FALSE" => false,
                _ => null,
            };

    public override int? IntegerValue
    {
        get
        {
            var text = Value.AsSpan();
            if (IsPlain && text.StartsWith("0x", StringComparison.Ordinal))
            {
                return int.TryParse(text[2..], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var hex)
                    ? hex
                    : null;
            }

            if (IsPlain && text.StartsWith("0o", StringComparison.Ordinal))
            {
                return ParseOctal(text[2..]);
            }

            return int.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) ? value : null;
        }
    }

    private static int? ParseOctal(ReadOnlySpan<char> digits)
    {
        long value = 0;
        foreach (var digit in digits)
        {
            if (digit is < '0' or > '7')
            {
                return null;
            }

            value = value * 8 + (digit - '0');
            if (value > int.MaxValue)
            {
                return null;
            }
        }

        return digits.IsEmpty ? null : (int)value;
    }
}
