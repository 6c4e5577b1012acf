using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Parses TOML for <c>fromToml</c>. Dates remain strings, and duplicate keys are accepted.</summary>
internal sealed partial class TomlReader
{
    private readonly Value _source;
    private readonly string _text;
    private int _at;

    private TomlReader(Value source) => (_source, _text) = (source, source.AsText());

    /// <summary>Parses a TOML document. Returns null if the text is not valid TOML.</summary>
    /// <exception cref="EvaluationException">The document exceeds the nesting limit.</exception>
    public static Value? Read(Value text)
    {
        try
        {
            return new TomlReader(text).ReadDocument().DependingOn(text.Unknown);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    /// <summary>Gets or creates the table at a key path. A key that names an array of tables selects the last table.</summary>
    private static Value TableAt(Value table, IEnumerable<string> keys) =>
        keys.Aggregate(table, (outer, key) => outer[key].Items.LastOrDefault() ?? outer.Section(key));

    private static string? Unquoted(Match token)
    {
        if (token.Groups["literal"].Success)
        {
            return token.Groups["literal"].Value;
        }

        return token.Groups["basic"].Success ? Escape().Replace(token.Groups["basic"].Value, DecodeEscapeSequence) : null;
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

    private static object Scalar(string word) =>
        word.Replace("_", "", StringComparison.Ordinal) switch
        {
            "true" or "false" => word == "true",
            ['0', 'b', .. var bits] => Convert.ToInt64(bits, 2),
            var digits when YamlConversion.Resolve(digits, isHelm: false) is (long or double) and var number => number,
            [>= '0' and <= '9', ..] when word.AsSpan().ContainsAny('-', ':') => word,
            _ => throw new FormatException(),
        };

    private Value ReadDocument()
    {
        Value root = new ValueMap();
        var table = root;
        while (SkipSpace() < _text.Length)
        {
            if (Take("[["))
            {
                var keys = ReadKeys("]]");
                var outer = TableAt(root, keys.SkipLast(1));
                outer.Entries[keys[^1]] = new(outer[keys[^1]].Items);
                outer[keys[^1]].Items.Add(table = new ValueMap());
            }
            else if (Take("["))
            {
                table = TableAt(root, ReadKeys("]"));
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
        TableAt(table, keys.SkipLast(1)).Entries[keys[^1]] = ReadValue(depth);
    }

    private List<string> ReadKeys(string end)
    {
        var keys = new List<string>();
        do
        {
            keys.Add(
                Unquoted(Take(Quoted())) ?? (Take(BareKey()) is { Success: true } bare ? bare.Value : throw new FormatException())
            );
        } while (Take("."));
        return Take(end) ? keys : throw new FormatException();
    }

    private Value ReadValue(int depth)
    {
        if (depth > Budget.MaxDepth)
        {
            throw EvaluationException.TooDeep();
        }

        string? end = null;
        if (Take("["))
        {
            end = "]";
        }
        else if (Take("{"))
        {
            end = "}";
        }
        if (end is null)
        {
            return new(Unquoted(Take(Quoted())) ?? Scalar(Take(BareValue()).Value), _source.At) { Unknown = _source.Unknown };
        }

        var whole = new Value(end == "]" ? new List<Value>() : new ValueMap());
        for (var goesOn = true; !Take(end); goesOn = Take(","))
        {
            if (!goesOn)
            {
                throw new FormatException();
            }

            if (whole.Map is null)
            {
                whole.Items.Add(ReadValue(depth + 1));
            }
            else
            {
                ReadEntry(whole, depth + 1);
            }
        }

        return whole;
    }

    private int SkipSpace() => _at += Space().Match(_text, _at).Length;

    private bool Take(string mark)
    {
        var isNext = _text.AsSpan(SkipSpace()).StartsWith(mark, StringComparison.Ordinal);
        _at += isNext ? mark.Length : 0;
        return isNext;
    }

    private Match Take(Regex token)
    {
        var match = token.Match(_text, SkipSpace());
        _at += match.Length;
        return match;
    }

    [GeneratedRegex(@"\G(?>\s+|#.*)*")]
    private static partial Regex Space();

    [GeneratedRegex(@"\G[\w-]+")]
    private static partial Regex BareKey();

    [GeneratedRegex(@"\G(?:[0-9-]{10} (?=[0-9]{2}:))?[\w:.+-]+")]
    private static partial Regex BareValue();

    [GeneratedRegex(
        """"\G(?:"""(?>\r?\n)?(?<basic>(?:\\.|[^\\])*?)"""(?!")|'''(?>\r?\n)?(?<literal>.*?)'''(?!')|"(?<basic>(?>\\.|[^"\\\n])*)"|'(?<literal>[^'\n]*)')"""",
        RegexOptions.Singleline
    )]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\\(?:u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|\s+|.)")]
    private static partial Regex Escape();
}
