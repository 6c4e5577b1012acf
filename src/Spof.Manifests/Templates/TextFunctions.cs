using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Implements the template functions for strings. The dispatch methods return null if no function matches.</summary>
internal sealed class TextFunctions(EvaluationBudget budget)
{
    private const StringComparison OrdinalComparison = StringComparison.Ordinal;
    private const string Base32Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    /// <summary>Calls a function that preserves the origin of each line, such as <c>indent</c> or <c>trim</c>.</summary>
    public Value? TryCallLinePreservingFunction(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("toString", [var value]) => value with { Data = GoFormatter.Print(value) },
            ("indent", [var width, var text]) => text with { Data = Indent(width.AsInt32(), text.AsText())[1..] },
            ("nindent", [var width, var text]) => text with
            {
                Data = Indent(width.AsInt32(), text.AsText()),
                LineOrigins = text.LineOrigins is { } lines ? [default, .. lines] : null,
            },
            ("trim", [var value]) when value.AsText() is var text => value with
            {
                Data = text.Trim(),
                LineOrigins = value
                    .LineOrigins?.Skip(text.TakeWhile(char.IsWhiteSpace).Count(c => c == '\n'))
                    .DefaultIfEmpty(default)
                    .ToArray(),
            },
            ("trimSuffix", [var suffix, var value]) when value.AsText() is var text => value with
            {
                Data = text.EndsWith(suffix.AsText(), OrdinalComparison) ? text[..^suffix.AsText().Length] : text,
            },
            _ => null,
        };

    public Value? TryCall(string name, Value[] arguments) =>
        (name, arguments) switch
        {
            ("printf", [var format, .. var values]) => GoFormatter.Format(format.AsText(), values, budget),
            ("print", _) => PrintOperands(arguments),
            ("println", _) => string.Join(' ', arguments.Select(GoFormatter.Print)) + "\n",
            ("cat", _) => string.Join(' ', FormatNonNullValues(arguments)),
            ("quote", _) => string.Join(
                ' ',
                FormatNonNullValues(arguments).Select(text => GoFormatter.Quote(ChargeForCharacters(name, text)))
            ),
            ("squote", _) => string.Join(' ', FormatNonNullValues(arguments).Select(text => $"'{text}'")),
            ("join", [var separator, var list]) => string.Join(
                ChargeForCopies(separator.AsText(), list.Items.Count),
                FormatNonNullValues(list)
            ),
            ("toStrings", [var list]) => Value.CreateList(FormatNonNullValues(list)),
            ("sortAlpha", [var list]) => Value.CreateList(FormatNonNullValues(list).Order(StringComparer.Ordinal)),
            ("toJson" or "toRawJson" or "toPrettyJson", [var value]) => ChargeForCharacters(
                name,
                GoFormatter.ToJson(value, name != "toRawJson", name == "toPrettyJson" ? "\n" : null)
            ),
            ("toToml", [var map]) => string.Concat(FormatTomlEntries(map).Select(entry => entry + "\n")),
            ("urlJoin", [var url]) => JoinUrl(url),
            ("trunc" or "repeat" or "abbrev" or "wrap", [var count, var text]) => CallCountFunction(
                name,
                count.AsInt32(),
                text.AsText()
            ),
            ("abbrevboth", [var left, var width, var text]) => AbbreviateBothEnds(text.AsText(), left.AsInt32(), width.AsInt32()),
            ("wrapWith", [var width, var end, var text]) => Wrap(width.AsInt32(), end.AsText(), text.AsText()),
            ("substr", [var start, var end, var text]) => GetSubstring(text.AsText(), start.AsInt32(), end.AsInt32()),
            ("plural", [var one, var many, var count]) => count.AsInteger() == 1 ? one : many,
            ("splitn", [var separator, var count, var text]) => CreateIndexedMap(
                Split(separator.AsText(), text.AsText(), count.AsInt32())
            ),
            ("replace", [var old, var replacement, var text]) => Replace(text.AsText(), old.AsText(), replacement.AsText()),
            (['r', 'e', 'g', 'e', 'x', ..], [var pattern, var text, .. var extraArguments]) => TryCallRegexFunction(
                name,
                GoRegex.ParseAndCharge(pattern.AsText(), text.AsText(), budget),
                text.AsText(),
                extraArguments
            ),
            (_, [var text]) => TryCallOneStringFunction(name, ChargeForCharacters(name, text.AsText())),
            (_, [var part, var text]) => TryCallTwoStringFunction(name, part.AsText(), text.AsText()),
            _ => null,
        };

    /// <summary>Concatenates values as <c>fmt.Sprint</c> does, with a space between two operands that are not strings.</summary>
    private static string PrintOperands(Value[] operands) =>
        string.Concat(
            operands.Select(
                (operand, i) =>
                {
                    var needsSpace = i > 0 && operand.Data is not string && operands[i - 1].Data is not string;
                    return (needsSpace ? " " : "") + GoFormatter.Print(operand);
                }
            )
        );

    private string AbbreviateBothEnds(string text, int left, int width)
    {
        var start = Math.Min(left, text.Length - width + 3);
        return start > 4
            ? "..." + CallCountFunction("abbrev", width - 3, text[start..])
            : CallCountFunction("abbrev", width, text);
    }

    private static string GetSubstring(string text, int start, int end) =>
        text[Math.Max(0, start)..(end >= 0 && end < text.Length ? end : text.Length)];

    private static Value? TryCallOneStringFunction(string name, string text) =>
        name switch
        {
            "upper" => text.ToUpperInvariant(),
            "lower" => text.ToLowerInvariant(),
            "title" => CapitalizeWords(text),
            "untitle" => UncapitalizeWords(text),
            "swapcase" => string.Concat(text.Select(c => char.IsUpper(c) ? char.ToLowerInvariant(c) : char.ToUpperInvariant(c))),
            "nospace" => string.Concat(text.Split()),
            "initials" => string.Concat(text.Split().SelectMany(word => word.Take(1))),
            "snakecase" => JsonNamingPolicy.SnakeCaseLower.ConvertName(text.Replace('-', '_')),
            "kebabcase" => JsonNamingPolicy.KebabCaseLower.ConvertName(text.Replace('_', '-')),
            "camelcase" => ToPascalCase(text),
            "b64enc" => Convert.ToBase64String(GetUtf8Bytes(text)),
            "b64dec" => System.Buffers.Text.Base64.IsValid(text)
                ? Encoding.UTF8.GetString(Convert.FromBase64String(text))
                : "illegal base64 data",
            "b32enc" => EncodeBase32(text),
            "b32dec" => DecodeBase32(text),
            "sha1sum" or "sha256sum" or "sha512sum" => Convert.ToHexStringLower(
                CryptographicOperations.HashData(new(name[..^3].ToUpperInvariant()), GetUtf8Bytes(text))
            ),
            "adler32sum" => $"{ComputeAdler32(text)}",
            "urlquery" => Uri.EscapeDataString(text).Replace("%20", "+", OrdinalComparison),
            "html" => System.Net.WebUtility.HtmlEncode(text),
            "js" => GoFormatter.Quote(text, escapeHtml: true)[1..^1].Replace("'", "\\'", OrdinalComparison),
            "regexQuoteMeta" => Regex.Escape(text),
            "base" or "osBase" => RepositoryPath.GetFileName(text.TrimEnd('/')),
            "dir" or "osDir" => CleanPath(text[..(text.LastIndexOf('/') + 1)]),
            "clean" or "osClean" => CleanPath(text),
            "ext" or "osExt" => Path.GetExtension(text),
            "isAbs" or "osIsAbs" => text.StartsWith('/'),
            "urlParse" => Value.CreateMap(
                GoRegex.GetUrlRegex().Match(text).Groups.Values.Skip(1).Select(group => (group.Name, (Value)group.Value))
            ),
            _ => default(Value),
        };

    private static string CapitalizeWords(string text)
    {
        return string.Concat(text.Select((c, index) => IsWordStart(index) ? char.ToUpperInvariant(c) : c));

        bool IsWordStart(int index) => index == 0 || !(char.IsLetterOrDigit(text[index - 1]) || text[index - 1] == '_');
    }

    private static string UncapitalizeWords(string text)
    {
        return string.Concat(text.Select((c, index) => IsWordStart(index) ? char.ToLowerInvariant(c) : c));

        bool IsWordStart(int index) => index == 0 || char.IsWhiteSpace(text[index - 1]);
    }

    private static string ToPascalCase(string text)
    {
        var words = text.Split(['_', '-', ' '], StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(words.Select(Capitalize));

        static string Capitalize(string word)
        {
            var rest = word.Any(char.IsLower) ? word[1..] : word[1..].ToLowerInvariant();
            return char.ToUpperInvariant(word[0]) + rest;
        }
    }

    private static string EncodeBase32(string text)
    {
        var bytes = GetUtf8Bytes(text);
        var digits = RegroupBits(bytes.Select(b => (int)b), 8, 5).Select(digit => Base32Alphabet[digit]);
        var paddedLength = (bytes.Length + 4) / 5 * 8;
        return string.Concat(digits).PadRight(paddedLength, '=');
    }

    private static string DecodeBase32(string text)
    {
        var digits = text.TrimEnd('=');
        var byteCount = digits.Length * 5 / 8;
        var bytes = RegroupBits(digits.Select(c => Base32Alphabet.IndexOf(c)), 5, 8).Take(byteCount).Select(b => (byte)b);
        return Encoding.UTF8.GetString([.. bytes]);
    }

    private static long ComputeAdler32(string text)
    {
        const int Modulus = 65521;
        var low = 1L;
        var high = 0L;
        foreach (var value in GetUtf8Bytes(text))
        {
            low = (low + value) % Modulus;
            high = (high + low) % Modulus;
        }

        return (high << 16) | low;
    }

    private Value? TryCallTwoStringFunction(string name, string operand, string text) =>
        name switch
        {
            "contains" => ChargeForSearch(text, operand).Contains(operand, OrdinalComparison),
            "hasPrefix" => text.StartsWith(operand, OrdinalComparison),
            "hasSuffix" => text.EndsWith(operand, OrdinalComparison),
            "trimPrefix" => text.StartsWith(operand, OrdinalComparison) ? text[operand.Length..] : text,
            "trimAll" or "trimall" => operand.Length == 0 ? text : ChargeForSearch(text, operand).Trim([.. operand]),
            "splitList" => Value.CreateList(Split(operand, text, -1)),
            "split" => CreateIndexedMap(Split(operand, text, -1)),
            _ => default(Value),
        };

    /// <summary>Calls <c>repeat</c>, <c>wrap</c>, <c>abbrev</c> or <c>trunc</c>, which take a number and a string.</summary>
    private string CallCountFunction(string name, int count, string text) =>
        name switch
        {
            "repeat" => new StringBuilder().Insert(0, ChargeForCopies(text, count), count).ToString(),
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

    private Value? TryCallRegexFunction(string name, Regex pattern, string text, Value[] extraArguments) =>
        (name, extraArguments) switch
        {
            ("regexMatch", []) => pattern.IsMatch(text),
            ("regexFind", []) => pattern.Match(text).Value,
            ("regexFindAll", [var maxCount]) => Value.CreateList(
                GoRegex.FindMatches(pattern, text, budget).Take(ToMaxValueIfNegative(maxCount.AsInt32())).Select(m => m.Value)
            ),
            ("regexSplit", [var maxCount]) => Value.CreateList(
                GoRegex.SplitAtMatches(pattern, text, ToMaxValueIfNegative(maxCount.AsInt32()) - 1, budget)
            ),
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
        var unmatchedParts = GoRegex.SplitAtMatches(pattern, text, int.MaxValue, budget);
        var replacements = GoRegex
            .FindMatches(pattern, text, budget)
            .Select(match =>
                isLiteral
                    ? ChargeForCopies(replacement.AsText(), 1)
                    : GoRegex.ExpandReplacement(match, replacement.AsText(), text, budget)
            );
        return string.Concat(unmatchedParts.Zip(replacements.Append(""), string.Concat));
    }

    /// <summary>Charges the budget for the given number of copies of the text, and returns the text.</summary>
    private string ChargeForCopies(string text, int times)
    {
        budget.SpendOnText((double)text.Length * times);
        return text;
    }

    /// <summary>Charges the budget for a function that processes each character or word, and returns the text.</summary>
    private string ChargeForCharacters(string function, string text)
    {
        budget.Spend(
            function switch
            {
                "b32enc" or "b32dec" => 4L * text.Length,
                "upper" or "lower" or "b64enc" or "b64dec" or "sha1sum" or "sha256sum" or "sha512sum" => text.Length
                    / EvaluationBudget.CharactersPerStep,
                _ => text.Length / 2,
            }
        );
        return text;
    }

    private string ChargeForSearch(string text, string substring)
    {
        budget.SpendOnSearch(text, substring);
        return text;
    }

    private string Replace(string text, string old, string replacement)
    {
        if (old.Length == 0)
        {
            return text;
        }

        var occurrenceCount = ChargeForSearch(text, old).AsSpan().Count(old);
        return text.Replace(old, ChargeForCopies(replacement, occurrenceCount), OrdinalComparison);
    }

    private string Indent(int width, string text) => Replace("\n" + text, "\n", "\n" + CallCountFunction("repeat", width, " "));

    private string Wrap(int width, string lineBreak, string text)
    {
        // Mark each break with a NUL character first, so that Replace can charge the budget for the inserted line breaks.
        var markedText = Regex.Replace(
            ChargeForCharacters("wrap", text),
            $@"\G(?=.{{{width + 1}}})(.{{1,{width}}}|\S+) ",
            "$1\0"
        );
        return Replace(markedText, "\0", lineBreak);
    }

    private IEnumerable<string> Split(string separator, string text, int maxCount)
    {
        budget.SpendOnSplit(text, separator);
        return separator.Length == 0 ? text.Select(c => $"{c}") : text.Split(separator, ToMaxValueIfNegative(maxCount));
    }

    /// <summary>Formats the entries of a map as TOML. Nested tables use the equivalent inline form.</summary>
    private static IEnumerable<string> FormatTomlEntries(Value map) =>
        map
            .Entries.SortedEntries.Where(e => !e.Value.IsNull)
            .Select(e => $"{GoFormatter.Quote(e.Key)} = {FormatTomlValue(e.Value)}");

    private static string FormatTomlValue(Value value) =>
        value switch
        {
            { Map: not null } => $"{{{string.Join(", ", FormatTomlEntries(value))}}}",
            { Text: null } => $"[{string.Join(", ", value.Items.Select(FormatTomlValue))}]",
            _ => GoFormatter.ToJson(value),
        };

    private static string CleanPath(string path)
    {
        var root = path.StartsWith('/') ? "/" : "";
        var cleaned = root + (RepositoryPath.Resolve("", path.TrimStart('/')) ?? path);
        return cleaned.Length > 0 ? cleaned : ".";
    }

    /// <summary>Regroups the bits of numbers into groups of another width. The last group is padded with zeros.</summary>
    private static IEnumerable<int> RegroupBits(IEnumerable<int> numbers, int sourceWidth, int targetWidth) =>
        numbers
            .SelectMany(n => Enumerable.Range(1, sourceWidth).Select(i => (n >> (sourceWidth - i)) & 1))
            .Chunk(targetWidth)
            .Select(bits => bits.Select((bit, i) => bit << (targetWidth - 1 - i)).Sum());

    private static string JoinUrl(Value url)
    {
        var scheme = FormatUrlPart(url["scheme"], prefix: "", suffix: "://");
        var userInfo = FormatUrlPart(url["userinfo"], prefix: "", suffix: "@");
        var query = FormatUrlPart(url["query"], prefix: "?", suffix: "");
        var fragment = FormatUrlPart(url["fragment"], prefix: "#", suffix: "");
        return $"{scheme}{userInfo}{url["host"].Text}{url["path"].Text}{query}{fragment}";
    }

    private static string FormatUrlPart(Value value, string prefix, string suffix) =>
        value.IsTruthy() ? prefix + value.Text + suffix : "";

    private static int ToMaxValueIfNegative(int count) => count < 0 ? int.MaxValue : count;

    private static Value CreateIndexedMap(IEnumerable<string> parts) =>
        Value.CreateMap(parts.Select((part, i) => ($"_{i}", (Value)part)));

    private static IEnumerable<string> FormatNonNullValues(Value list) => FormatNonNullValues(list.Data as List<Value> ?? [list]);

    private static IEnumerable<string> FormatNonNullValues(IEnumerable<Value> values) =>
        values.Where(v => !v.IsNull).Select(GoFormatter.Print);

    private static byte[] GetUtf8Bytes(string text) => Encoding.UTF8.GetBytes(text);
}
