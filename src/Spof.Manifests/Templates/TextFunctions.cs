using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Implements the template functions for strings. The dispatch methods return null if no function matches.</summary>
internal sealed class TextFunctions(Budget budget)
{
    private const StringComparison Exactly = StringComparison.Ordinal;
    private const string Base32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    /// <summary>Calls a function that preserves the origin of each line, such as <c>indent</c> or <c>trim</c>.</summary>
    public Value? Reshape(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("toString", [var value]) => value with { Data = GoText.Print(value) },
            ("indent", [var width, var text]) => text with { Data = Indent(width.AsCount(), text.AsText())[1..] },
            ("nindent", [var width, var text]) => text with
            {
                Data = Indent(width.AsCount(), text.AsText()),
                Lines = text.Lines is { } lines ? [default, .. lines] : null,
            },
            ("trim", [var value]) when value.AsText() is var text => value with
            {
                Data = text.Trim(),
                Lines = value
                    .Lines?.Skip(text.TakeWhile(char.IsWhiteSpace).Count(c => c == '\n'))
                    .DefaultIfEmpty(default)
                    .ToArray(),
            },
            ("trimSuffix", [var suffix, var value]) when value.AsText() is var text => value with
            {
                Data = text.EndsWith(suffix.AsText(), Exactly) ? text[..^suffix.AsText().Length] : text,
            },
            _ => null,
        };

    public Value? Compute(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("printf", [var format, .. var values]) => GoText.Format(format.AsText(), values, budget),
            ("print", _) => PrintOperands(arguments),
            ("println", _) => string.Join(' ', arguments.Select(GoText.Print)) + "\n",
            ("cat", _) => string.Join(' ', Texts(arguments)),
            ("quote", _) => string.Join(' ', Texts(arguments).Select(text => GoText.Quote(PayForCharacters(name, text)))),
            ("squote", _) => string.Join(' ', Texts(arguments).Select(text => $"'{text}'")),
            ("join", [var separator, var list]) => string.Join(Repeatable(separator.AsText(), list.Items.Count), Texts(list)),
            ("toStrings", [var list]) => Value.ListOf(Texts(list)),
            ("sortAlpha", [var list]) => Value.ListOf(Texts(list).Order(StringComparer.Ordinal)),
            ("toJson" or "toRawJson" or "toPrettyJson", [var value]) => PayForCharacters(
                name,
                GoText.ToJson(value, name != "toRawJson", name == "toPrettyJson" ? "\n" : null)
            ),
            ("toToml", [var map]) => string.Concat(TomlEntries(map).Select(entry => entry + "\n")),
            ("urlJoin", [var url]) =>
                $"{Part(url["scheme"], "", "://")}{Part(url["userinfo"], "", "@")}{url["host"].Text}{url["path"].Text}{Part(url["query"], "?", "")}{Part(url["fragment"], "#", "")}",
            ("trunc" or "repeat" or "abbrev" or "wrap", [var count, var text]) => OfCount(name, count.AsCount(), text.AsText()),
            ("abbrevboth", [var left, var width, var text]) => AbbreviateBothEnds(text.AsText(), left.AsCount(), width.AsCount()),
            ("wrapWith", [var width, var end, var text]) => Wrap(width.AsCount(), end.AsText(), text.AsText()),
            ("substr", [var start, var end, var text]) => GetSubstring(text.AsText(), start.AsCount(), end.AsCount()),
            ("plural", [var one, var many, var count]) => count.AsInteger() == 1 ? one : many,
            ("splitn", [var separator, var count, var text]) => Numbered(
                Split(separator.AsText(), text.AsText(), count.AsCount())
            ),
            ("replace", [var old, var replacement, var text]) => Replace(text.AsText(), old.AsText(), replacement.AsText()),
            (['r', 'e', 'g', 'e', 'x', ..], [var pattern, var text, .. var more]) => Search(
                name,
                GoRegex.Prepare(pattern.AsText(), text.AsText(), budget),
                text.AsText(),
                more
            ),
            (_, [var text]) => OfText(name, PayForCharacters(name, text.AsText())),
            (_, [var part, var text]) => OfPart(name, part.AsText(), text.AsText()),
            _ => null,
        };

    /// <summary>Concatenates values as <c>fmt.Sprint</c> does, with a space between two operands that are not strings.</summary>
    private static string PrintOperands(Value[] operands) =>
        string.Concat(
            operands.Select(
                (operand, i) =>
                {
                    var needsSpace = i > 0 && operand.Data is not string && operands[i - 1].Data is not string;
                    return (needsSpace ? " " : "") + GoText.Print(operand);
                }
            )
        );

    private string AbbreviateBothEnds(string text, int left, int width)
    {
        var start = Math.Min(left, text.Length - width + 3);
        return start > 4 ? "..." + OfCount("abbrev", width - 3, text[start..]) : OfCount("abbrev", width, text);
    }

    private static string GetSubstring(string text, int start, int end) =>
        text[Math.Max(0, start)..(end >= 0 && end < text.Length ? end : text.Length)];

    private static Value? OfText(string name, string text) =>
        name switch
        {
            "upper" => text.ToUpperInvariant(),
            "lower" => text.ToLowerInvariant(),
            "title" => string.Concat(
                text.Select(
                    (c, i) => i > 0 && (char.IsLetterOrDigit(text[i - 1]) || text[i - 1] == '_') ? c : char.ToUpperInvariant(c)
                )
            ),
            "untitle" => string.Concat(
                text.Select((c, i) => i > 0 && !char.IsWhiteSpace(text[i - 1]) ? c : char.ToLowerInvariant(c))
            ),
            "swapcase" => string.Concat(text.Select(c => char.IsUpper(c) ? char.ToLowerInvariant(c) : char.ToUpperInvariant(c))),
            "nospace" => string.Concat(text.Split()),
            "initials" => string.Concat(text.Split().SelectMany(word => word.Take(1))),
            "snakecase" => JsonNamingPolicy.SnakeCaseLower.ConvertName(text.Replace('-', '_')),
            "kebabcase" => JsonNamingPolicy.KebabCaseLower.ConvertName(text.Replace('_', '-')),
            "camelcase" => string.Concat(
                text.Split(['_', '-', ' '], StringSplitOptions.RemoveEmptyEntries)
                    .Select(word =>
                        char.ToUpperInvariant(word[0]) + (word.Any(char.IsLower) ? word[1..] : word[1..].ToLowerInvariant())
                    )
            ),
            "b64enc" => Convert.ToBase64String(Bytes(text)),
            "b64dec" => System.Buffers.Text.Base64.IsValid(text)
                ? Encoding.UTF8.GetString(Convert.FromBase64String(text))
                : "illegal base64 data",
            "b32enc" => string.Concat(Regroup(Bytes(text).Select(b => (int)b), 8, 5).Select(digit => Base32[digit]))
                .PadRight((Bytes(text).Length + 4) / 5 * 8, '='),
            "b32dec" when text.TrimEnd('=') is var digits => Encoding.UTF8.GetString([
                .. Regroup(digits.Select(c => Base32.IndexOf(c)), 5, 8).Take(digits.Length * 5 / 8).Select(b => (byte)b),
            ]),
            "sha1sum" or "sha256sum" or "sha512sum" => Convert.ToHexStringLower(
                CryptographicOperations.HashData(new(name[..^3].ToUpperInvariant()), Bytes(text))
            ),
            "adler32sum"
                when Bytes(text).Aggregate((Low: 1L, High: 0L), (s, b) => ((s.Low + b) % 65521, (s.High + s.Low + b) % 65521))
                    is var sum => $"{(sum.High << 16) | sum.Low}",
            "urlquery" => Uri.EscapeDataString(text).Replace("%20", "+", Exactly),
            "html" => System.Net.WebUtility.HtmlEncode(text),
            "js" => GoText.Quote(text, escapesMarkup: true)[1..^1].Replace("'", "\\'", Exactly),
            "regexQuoteMeta" => Regex.Escape(text),
            "base" or "osBase" => RootedPath.FileName(text.TrimEnd('/')),
            "dir" or "osDir" => Clean(text[..(text.LastIndexOf('/') + 1)]),
            "clean" or "osClean" => Clean(text),
            "ext" or "osExt" => Path.GetExtension(text),
            "isAbs" or "osIsAbs" => text.StartsWith('/'),
            "urlParse" => Value.MapOf(
                GoRegex.Url().Match(text).Groups.Values.Skip(1).Select(group => (group.Name, (Value)group.Value))
            ),
            _ => default(Value),
        };

    private Value? OfPart(string name, string part, string text) =>
        name switch
        {
            "contains" => PayForSearch(text, part).Contains(part, Exactly),
            "hasPrefix" => text.StartsWith(part, Exactly),
            "hasSuffix" => text.EndsWith(part, Exactly),
            "trimPrefix" => text.StartsWith(part, Exactly) ? text[part.Length..] : text,
            "trimAll" or "trimall" => part.Length == 0 ? text : PayForSearch(text, part).Trim([.. part]),
            "splitList" => Value.ListOf(Split(part, text, -1)),
            "split" => Numbered(Split(part, text, -1)),
            _ => default(Value),
        };

    /// <summary>Calls <c>repeat</c>, <c>wrap</c>, <c>abbrev</c> or <c>trunc</c>, which take a number and a string.</summary>
    private string OfCount(string name, int count, string text) =>
        name switch
        {
            "repeat" => new StringBuilder().Insert(0, Repeatable(text, count), count).ToString(),
            "wrap" => Wrap(count, "\n", text),
            "abbrev" => text.Length <= Math.Abs(count) || count < 4 ? text : text[..(count - 3)] + "...",
            _ => Truncate(text, count),
        };

    /// <summary>Keeps the first characters of the text, or the last ones if the count is negative.</summary>
    private static string Truncate(string text, int count)
    {
        if (text.Length <= Math.Abs(count))
        {
            return text;
        }

        return count < 0 ? text[^-count..] : text[..count];
    }

    private Value? Search(string name, Regex pattern, string text, Value[] more) =>
        (name, more) switch
        {
            ("regexMatch", []) => pattern.IsMatch(text),
            ("regexFind", []) => pattern.Match(text).Value,
            ("regexFindAll", [var most]) => Value.ListOf(
                GoRegex.Matches(pattern, text, budget).Take(AllIfNegative(most.AsCount())).Select(m => m.Value)
            ),
            ("regexSplit", [var most]) => Value.ListOf(GoRegex.Between(pattern, text, AllIfNegative(most.AsCount()) - 1, budget)),
            ("regexReplaceAll" or "regexReplaceAllLiteral", [var replacement]) => ReplaceMatches(
                pattern,
                text,
                replacement,
                isLiteral: name == "regexReplaceAllLiteral"
            ),
            _ => default(Value),
        };

    private string ReplaceMatches(Regex pattern, string text, Value replacement, bool isLiteral)
    {
        var unmatchedParts = GoRegex.Between(pattern, text, int.MaxValue, budget);
        var replacements = GoRegex
            .Matches(pattern, text, budget)
            .Select(match =>
                isLiteral ? Repeatable(replacement.AsText(), 1) : GoRegex.Substitute(match, replacement.AsText(), text, budget)
            );
        return string.Concat(unmatchedParts.Zip(replacements.Append(""), string.Concat));
    }

    /// <summary>Charges the budget for the given number of copies of the text, and returns the text.</summary>
    private string Repeatable(string text, int times)
    {
        budget.SpendOnText((double)text.Length * times);
        return text;
    }

    /// <summary>Charges the budget for a function that processes each character or word, and returns the text.</summary>
    private string PayForCharacters(string function, string text)
    {
        budget.Spend(
            function switch
            {
                "b32enc" or "b32dec" => 4L * text.Length,
                "upper" or "lower" or "b64enc" or "b64dec" or "sha1sum" or "sha256sum" or "sha512sum" => text.Length
                    / Budget.CharactersAStep,
                _ => text.Length / 2,
            }
        );
        return text;
    }

    private string PayForSearch(string text, string part)
    {
        budget.SpendOnSearch(text, part);
        return text;
    }

    private string Replace(string text, string old, string replacement) =>
        old.Length == 0 ? text : text.Replace(old, Repeatable(replacement, PayForSearch(text, old).AsSpan().Count(old)), Exactly);

    private string Indent(int width, string text) => Replace("\n" + text, "\n", "\n" + OfCount("repeat", width, " "));

    private string Wrap(int width, string end, string text) =>
        Replace(
            Regex.Replace(PayForCharacters("wrap", text), $@"\G(?=.{{{width + 1}}})(.{{1,{width}}}|\S+) ", "$1\0"),
            "\0",
            end
        );

    private IEnumerable<string> Split(string separator, string text, int most)
    {
        budget.SpendOnSplit(text, separator);
        return separator.Length == 0 ? text.Select(c => $"{c}") : text.Split(separator, AllIfNegative(most));
    }

    /// <summary>Formats the entries of a map as TOML. Nested tables use the equivalent inline form.</summary>
    private static IEnumerable<string> TomlEntries(Value map) =>
        map.Entries.Sorted.Where(e => !e.Value.IsNull).Select(e => $"{GoText.Quote(e.Key)} = {Toml(e.Value)}");

    private static string Toml(Value value) =>
        value switch
        {
            { Map: not null } => $"{{{string.Join(", ", TomlEntries(value))}}}",
            { Text: null } => $"[{string.Join(", ", value.Items.Select(Toml))}]",
            _ => GoText.ToJson(value),
        };

    private static string Clean(string path)
    {
        var root = path.StartsWith('/') ? "/" : "";
        var cleaned = root + (RootedPath.Resolve("", path.TrimStart('/')) ?? path);
        return cleaned.Length > 0 ? cleaned : ".";
    }

    /// <summary>Regroups the bits of numbers into groups of another width. The last group is padded with zeros.</summary>
    private static IEnumerable<int> Regroup(IEnumerable<int> numbers, int from, int to) =>
        numbers
            .SelectMany(n => Enumerable.Range(1, from).Select(i => (n >> (from - i)) & 1))
            .Chunk(to)
            .Select(bits => bits.Select((bit, i) => bit << (to - 1 - i)).Sum());

    private static string Part(Value value, string before, string after) => value.IsTrue() ? before + value.Text + after : "";

    private static int AllIfNegative(int count) => count < 0 ? int.MaxValue : count;

    private static Value Numbered(IEnumerable<string> parts) => Value.MapOf(parts.Select((part, i) => ($"_{i}", (Value)part)));

    private static IEnumerable<string> Texts(Value list) => Texts(list.Data as List<Value> ?? [list]);

    private static IEnumerable<string> Texts(IEnumerable<Value> values) => values.Where(v => !v.IsNull).Select(GoText.Print);

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);
}
