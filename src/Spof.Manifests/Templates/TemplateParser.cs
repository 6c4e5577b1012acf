using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Parses Go's <c>text/template</c> language.</summary>
internal sealed class TemplateParser
{
    private static readonly char[] WhitespaceCharacters = [' ', '\t', '\r', '\n'];

    private readonly Dictionary<string, List<TemplateStatement>> _definedTemplates = [];
    private readonly string _text;
    private SourcePosition _position;
    private int _linesCountedUpTo;
    private int _offset;
    private int _depth;

    private TemplateParser(string text, SourcePosition start) => (_text, _position) = (text, start);

    private char CurrentCharacter => _offset < _text.Length ? _text[_offset] : throw CreateParseError("unclosed action");

    private ReadOnlySpan<char> RemainingText => _text.AsSpan(_offset);

    private bool IsAtActionEnd => RemainingText is ['}', '}', ..] or ['-', '}', '}', ..];

    /// <summary>Returns the templates that the text defines, plus the text itself under the given name.</summary>
    /// <exception cref="EvaluationException">The text is not a valid template.</exception>
    public static Dictionary<string, List<TemplateStatement>> Parse(string name, string text, SourcePosition start)
    {
        var parser = new TemplateParser(text, start);
        parser._definedTemplates[name] = parser.ReadStatements(out var end);
        return end is null ? parser._definedTemplates : throw parser.CreateParseError($"unexpected {{{{{end}}}}}");
    }

    private SourcePosition GetCurrentPosition()
    {
        var lines = _text.AsSpan(_linesCountedUpTo, _offset - _linesCountedUpTo).Count('\n');
        _linesCountedUpTo = _offset;
        return lines == 0 ? _position : _position = _position with { Line = _position.Line + lines };
    }

    private EvaluationException CreateParseError(string message) => new("parse error: " + message, GetCurrentPosition());

    /// <summary>Reads statements up to an <c>end</c> or <c>else</c> keyword, or to the end of the text.</summary>
    private List<TemplateStatement> ReadStatements(out string? terminator)
    {
        var statements = new List<TemplateStatement>();
        while (ReadTextBeforeAction(statements))
        {
            if (TryConsume("/*"))
            {
                _offset += RemainingText.IndexOf("*/") is >= 0 and var length
                    ? length + 2
                    : throw CreateParseError("unclosed comment");
                ReadActionEnd();
                continue;
            }

            var (position, start, word) = (GetCurrentPosition(), _offset, ReadWord());
            if (word is "end" or "else")
            {
                terminator = word;
                return statements;
            }

            EnterNestedLevel();
            statements.AddRange(ReadAction(position, start, word));
            _depth--;
        }

        terminator = null;
        return statements;
    }

    /// <summary>Reads literal text and the opening delimiter of the next action. Returns false at the end of the text.</summary>
    private bool ReadTextBeforeAction(List<TemplateStatement> statements)
    {
        var length = RemainingText.IndexOf("{{");
        var hasTrimMarker = length >= 0 && RemainingText[length..] is [_, _, '-', ' ' or '\t' or '\r' or '\n', ..];
        var content = length < 0 ? RemainingText : RemainingText[..length];
        if (hasTrimMarker)
        {
            content = content.TrimEnd(WhitespaceCharacters);
        }

        if (!content.IsEmpty)
        {
            statements.Add(new TemplateStatement.Text(GetCurrentPosition(), content.ToString()));
        }

        var delimiterLength = hasTrimMarker ? 3 : 2;
        _offset = length < 0 ? _text.Length : _offset + length + delimiterLength;
        return length >= 0;
    }

    private TemplateStatement[] ReadAction(SourcePosition position, int wordOffset, string word)
    {
        switch (word)
        {
            case "if" or "with" or "range":
                return [ReadControl(position, word)];
            case "break" or "continue":
                ReadActionEnd();
                return [new TemplateStatement.Jump(position, word == "break")];
            case "define" or "block" or "template":
                SkipSpaces();
                var name = ReadQuotedString();
                SkipSpaces();
                TemplateExpression data = IsAtActionEnd ? new TemplateExpression.Literal(Value.Null) : ReadPipeline();
                ReadActionEnd();
                if (word != "template")
                {
                    _definedTemplates[name] = ReadBlockBody();
                }

                if (word == "define")
                {
                    return [];
                }

                // The "template" and "block" actions run as a call of Helm's "include" function.
                var includeCall = new TemplateExpression.Call(
                    Target: null,
                    "include",
                    [new TemplateExpression.Literal(name), data]
                );
                var pipeline = new TemplateExpression.Pipeline(Variables: [], IsDeclaration: false, includeCall);
                return [new TemplateStatement.Action(position, pipeline)];
            default:
                _offset = wordOffset;
                var action = new TemplateStatement.Action(position, ReadPipeline());
                ReadActionEnd();
                return [action];
        }
    }

    private TemplateStatement.Control ReadControl(SourcePosition position, string keyword)
    {
        var pipeline = ReadPipeline();
        ReadActionEnd();
        var body = ReadStatements(out var end);
        SkipSpaces();
        if (end == "else" && !IsAtActionEnd)
        {
            EnterNestedLevel();
            var chained = ReadWord() is ("if" or "with") and var next
                ? ReadControl(GetCurrentPosition(), next)
                : throw CreateParseError("unexpected word in else");
            _depth--;
            return new(position, keyword, pipeline, body, [chained]);
        }

        ReadActionEnd();
        return new(position, keyword, pipeline, body, end == "else" ? ReadBlockBody() : []);
    }

    private List<TemplateStatement> ReadBlockBody()
    {
        var body = ReadStatements(out var end);
        ReadActionEnd();
        return end == "end" ? body : throw CreateParseError("expected end");
    }

    private TemplateExpression.Pipeline ReadPipeline()
    {
        var (start, depth) = (_offset, _depth);
        List<string> variables = [];
        while ((variables.Count == 0 || TryConsume(",")) && TryConsume("$"))
        {
            variables.Add("$" + ReadWord());
        }

        var declares = TryConsume(":=");
        if (!declares && !TryConsume("="))
        {
            (_offset, variables) = (start, []);
        }

        var value = ReadCommand(null);
        while (TryConsume("|") && !IsAtCommandEnd())
        {
            value = ReadCommand(value);
        }

        _depth = depth;
        return new([.. variables], declares, value);
    }

    private TemplateExpression ReadCommand(TemplateExpression? piped)
    {
        EnterNestedLevel();
        var operands = new List<TemplateExpression>();
        while (!IsAtCommandEnd())
        {
            var operand = ReadTerm();
            while (RemainingText is ['.', var first, ..] && (char.IsLetter(first) || first == '_'))
            {
                _offset++;
                operand = new TemplateExpression.Call(operand, ReadWord(), []);
            }

            operands.Add(operand);
        }

        return (operands, piped) switch
        {
            ([], _) => throw CreateParseError("missing value for command"),
            ([var only], null) => only,
            ([TemplateExpression.Call call, .. var arguments], _) => call with
            {
                Arguments = piped is null ? [.. arguments] : [.. arguments, piped],
            },

            // Go reports this error only when the command is executed.
            _ => new TemplateExpression.Call(
                null,
                "fail",
                [new TemplateExpression.Literal("can't give argument to non-function")]
            ),
        };
    }

    private TemplateExpression ReadTerm()
    {
        switch (CurrentCharacter)
        {
            case '"' or '`':
                return new TemplateExpression.Literal(ReadQuotedString());
            case '\'':
                return new TemplateExpression.Literal((long)ReadQuotedString().FirstOrDefault());
            case '(':
                _offset++;
                var inner = ReadPipeline();
                return TryConsume(")") ? inner : throw CreateParseError("unclosed left paren");
            case '$':
                _offset++;
                return new TemplateExpression.Variable("$" + ReadWord());
            case '.' when RemainingText is [_, var second, ..] && !char.IsAsciiDigit(second):
                _offset += char.IsLetter(second) || second == '_' ? 0 : 1;
                return new TemplateExpression.Dot();
            case '-' or '+' or '.' or (>= '0' and <= '9'):
                return new TemplateExpression.Literal(ParseNumber(ReadWord(extraCharacters: "+-.")));
            default:
                return ReadWord() switch
                {
                    "" => throw CreateParseError("unexpected character in operand"),
                    "nil" => new TemplateExpression.Literal(Value.Null),
                    ("true" or "false") and var flag => new TemplateExpression.Literal(flag == "true"),
                    var name => new TemplateExpression.Call(null, name, []),
                };
        }
    }

    private Value ParseNumber(string number)
    {
        if (YamlValueConverter.ParseInteger(number) is { } integer)
        {
            return integer;
        }

        if (double.TryParse(number, CultureInfo.InvariantCulture, out var real))
        {
            return real;
        }

        // A hexadecimal floating-point literal, such as 0x1p-2.
        if (
            number.Split('p') is [['0', 'x', ..] digits, var power]
            && YamlValueConverter.ParseInteger(digits) is { } mantissa
            && int.TryParse(power, CultureInfo.InvariantCulture, out var exponent)
        )
        {
            return Math.ScaleB(mantissa, exponent);
        }

        throw CreateParseError("bad number syntax");
    }

    private string ReadQuotedString()
    {
        var (quote, start) = (CurrentCharacter, ++_offset);
        for (var isEscaped = false; isEscaped || CurrentCharacter != quote; _offset++)
        {
            isEscaped = CurrentCharacter == '\\' && !isEscaped && quote != '`';
        }

        var text = _text[start.._offset++];
        try
        {
            return quote == '`' ? text : Regex.Unescape(text);
        }
        catch (ArgumentException)
        {
            throw CreateParseError("invalid escape in a quoted string");
        }
    }

    private string ReadWord(string extraCharacters = "")
    {
        var start = _offset;
        while (char.IsLetterOrDigit(CurrentCharacter) || CurrentCharacter == '_' || extraCharacters.Contains(CurrentCharacter))
        {
            _offset++;
        }

        return _text[start.._offset];
    }

    private void ReadActionEnd()
    {
        if (TryConsume("-}}"))
        {
            SkipSpaces();
        }
        else if (!TryConsume("}}"))
        {
            throw CreateParseError(RemainingText.IsEmpty ? "unexpected EOF" : "unexpected character in action");
        }
    }

    private bool IsAtCommandEnd()
    {
        SkipSpaces();
        return IsAtActionEnd || CurrentCharacter is '|' or ')';
    }

    private bool TryConsume(string token)
    {
        SkipSpaces();
        var isMatch = RemainingText.StartsWith(token);
        _offset += isMatch ? token.Length : 0;
        return isMatch;
    }

    private void SkipSpaces() => _offset = _text.Length - RemainingText.TrimStart(WhitespaceCharacters).Length;

    private void EnterNestedLevel()
    {
        if (_depth >= EvaluationBudget.MaxDepth)
        {
            throw EvaluationException.CreateDepthLimitExceeded(GetCurrentPosition());
        }

        _depth++;
    }
}
