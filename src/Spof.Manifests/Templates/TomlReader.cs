using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Parses TOML for <c>fromToml</c>. Dates remain strings, and duplicate keys are accepted.</summary>
internal sealed partial class TomlReader
{
    private readonly Value _source;
    private readonly string _text;
    private int _offset;

    private TomlReader(Value source) => (_source, _text) = (source, source.AsText());

    /// <summary>Parses a TOML document. Returns null if the text is not valid TOML.</summary>
    /// <exception cref="EvaluationException">The document exceeds the nesting limit.</exception>
    public static Value? Read(Value text)
    {
        try
        {
            return new TomlReader(text).ReadDocument().WithUnknownReason(text.Unknown);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Gets or creates the table at a key path. A key that names an array of tables selects the last table.</summary>
    private static Value GetOrCreateTable(Value table, IEnumerable<string> keys) =>
        keys.Aggregate(table, (outer, key) => outer[key].Items.LastOrDefault() ?? outer.GetOrCreateMap(key));

    private static string? UnquoteString(Match token)
    {
        if (token.Groups["literal"].Success)
        {
            return token.Groups["literal"].Value;
        }

        return token.Groups["basic"].Success
            ? GetEscapeSequenceRegex().Replace(token.Groups["basic"].Value, DecodeEscapeSequence)
            : null;
    }

    private static string DecodeEscapeSequence(Match escape) =>
        escape.Value[1] switch
        {
            'u' or 'U' => char.ConvertFromUtf32(
                int.Parse(escape.ValueSpan[2..], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)
            ),
            var c when char.IsWhiteSpace(c) => "",
            var c => "btnfr\"\\".IndexOf(c) is >= 0 and var index
                ? "\b\t\n\f\r\"\\"[index..(index + 1)]
                : throw new FormatException(),
        };

    private static object ParseBareValue(string word) =>
        word.Replace("_", "", StringComparison.Ordinal) switch
        {
            "true" or "false" => word == "true",
            ['0', 'b', .. var bits] => Convert.ToInt64(bits, 2),
            var digits when YamlValueConverter.ResolvePlainScalar(digits, isHelm: false) is (long or double) and var number =>
                number,
            [>= '0' and <= '9', ..] when word.AsSpan().ContainsAny('-', ':') => word,
            _ => throw new FormatException(),
        };

    private Value ReadDocument()
    {
        Value root = new ValueMap();
        var table = root;
        while (SkipWhitespaceAndComments() < _text.Length)
        {
            if (ConsumeIfNext("[["))
            {
                var keys = ReadKeys("]]");
                var outer = GetOrCreateTable(root, keys.SkipLast(1));
                outer.Entries[keys[^1]] = new(outer[keys[^1]].Items);
                table = new ValueMap();
                outer[keys[^1]].Items.Add(table);
            }
            else if (ConsumeIfNext("["))
            {
                table = GetOrCreateTable(root, ReadKeys("]"));
            }
            else
            {
                ReadEntry(table, 0);
            }
        }

        return root;
    }

    private void ReadEntry(Value table, int depth)
    {
        var keys = ReadKeys("=");
        GetOrCreateTable(table, keys.SkipLast(1)).Entries[keys[^1]] = ReadValue(depth);
    }

    private List<string> ReadKeys(string terminator)
    {
        var keys = new List<string>();
        do
        {
            var key = UnquoteString(ConsumeIfNext(GetQuotedStringRegex()));
            if (key is null)
            {
                var bareKey = ConsumeIfNext(GetBareKeyRegex());
                key = bareKey.Success ? bareKey.Value : throw new FormatException();
            }

            keys.Add(key);
        } while (ConsumeIfNext("."));
        return ConsumeIfNext(terminator) ? keys : throw new FormatException();
    }

    private Value ReadValue(int depth)
    {
        if (depth > EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded();
        }

        string? closingBracket = null;
        if (ConsumeIfNext("["))
        {
            closingBracket = "]";
        }
        else if (ConsumeIfNext("{"))
        {
            closingBracket = "}";
        }
        if (closingBracket is null)
        {
            var quotedString = UnquoteString(ConsumeIfNext(GetQuotedStringRegex()));
            var scalar = quotedString ?? ParseBareValue(ConsumeIfNext(GetBareValueRegex()).Value);
            return new(scalar, _source.At) { Unknown = _source.Unknown };
        }

        var collection = new Value(closingBracket == "]" ? new List<Value>() : new ValueMap());
        for (var canHaveMoreItems = true; !ConsumeIfNext(closingBracket); canHaveMoreItems = ConsumeIfNext(","))
        {
            if (!canHaveMoreItems)
            {
                throw new FormatException();
            }

            if (collection.Map is null)
            {
                collection.Items.Add(ReadValue(depth + 1));
            }
            else
            {
                ReadEntry(collection, depth + 1);
            }
        }

        return collection;
    }

    private int SkipWhitespaceAndComments() => _offset += GetWhitespaceAndCommentsRegex().Match(_text, _offset).Length;

    private bool ConsumeIfNext(string token)
    {
        var isNext = _text.AsSpan(SkipWhitespaceAndComments()).StartsWith(token, StringComparison.Ordinal);
        _offset += isNext ? token.Length : 0;
        return isNext;
    }

    private Match ConsumeIfNext(Regex token)
    {
        var match = token.Match(_text, SkipWhitespaceAndComments());
        _offset += match.Length;
        return match;
    }

    [GeneratedRegex(@"\G(?>\s+|#.*)*")]
    private static partial Regex GetWhitespaceAndCommentsRegex();

    [GeneratedRegex(@"\G[\w-]+")]
    private static partial Regex GetBareKeyRegex();

    [GeneratedRegex(@"\G(?:[0-9-]{10} (?=[0-9]{2}:))?[\w:.+-]+")]
    private static partial Regex GetBareValueRegex();

    [GeneratedRegex(
        """"\G(?:"""(?>\r?\n)?(?<basic>(?:\\.|[^\\])*?)"""(?!")|'''(?>\r?\n)?(?<literal>.*?)'''(?!')|"(?<basic>(?>\\.|[^"\\\n])*)"|'(?<literal>[^'\n]*)')"""",
        RegexOptions.Singleline
    )]
    private static partial Regex GetQuotedStringRegex();

    [GeneratedRegex(@"\\(?:u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|\s+|.)")]
    private static partial Regex GetEscapeSequenceRegex();
}
