using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Templates;

/// <summary>Parses Go's <c>text/template</c> language.</summary>
internal sealed class TemplateParser
{
    private static readonly char[] Spaces = [' ', '\t', '\r', '\n'];

    private readonly Dictionary<string, List<Statement>> _defined = [];
    private readonly string _text;
    private SourcePosition _position;
    private int _counted;
    private int _at;
    private int _depth;

    private TemplateParser(string text, SourcePosition start) => (_text, _position) = (text, start);

    private char Next => _at < _text.Length ? _text[_at] : throw Error("unclosed action");

    private ReadOnlySpan<char> Rest => _text.AsSpan(_at);

    private bool IsAtClose => Rest is ['}', '}', ..] or ['-', '}', '}', ..];

    /// <summary>Returns the templates that the text defines, plus the text itself under the given name.</summary>
    /// <exception cref="EvaluationException">The text is not a valid template.</exception>
    public static Dictionary<string, List<Statement>> Parse(string name, string text, SourcePosition start)
    {
        var parser = new TemplateParser(text, start);
        parser._defined[name] = parser.ReadUntil(out var end);
        return end is null ? parser._defined : throw parser.Error($"unexpected {{{{{end}}}}}");
    }

    private SourcePosition Here()
    {
        var lines = _text.AsSpan(_counted, _at - _counted).Count('\n');
        _counted = _at;
        return lines == 0 ? _position : _position = _position with { Line = _position.Line + lines };
    }

    private EvaluationException Error(string message) => new("parse error: " + message, Here());

    /// <summary>Reads statements up to an <c>end</c> or <c>else</c> keyword, or to the end of the text.</summary>
    private List<Statement> ReadUntil(out string? end)
    {
        var statements = new List<Statement>();
        while (ReadText(statements))
        {
            if (Take("/*"))
            {
                _at += Rest.IndexOf("*/") is >= 0 and var length ? length + 2 : throw Error("unclosed comment");
                Close();
                continue;
            }

            var (at, start, word) = (Here(), _at, Word());
            if (word is "end" or "else")
            {
                end = word;
                return statements;
            }

            Descend();
            statements.AddRange(ReadAction(at, start, word));
            _depth--;
        }

        end = null;
        return statements;
    }

    /// <summary>Reads literal text and the opening delimiter of the next action. Returns false at the end of the text.</summary>
    private bool ReadText(List<Statement> statements)
    {
        var length = Rest.IndexOf("{{");
        var trims = length >= 0 && Rest[length..] is [_, _, '-', ' ' or '\t' or '\r' or '\n', ..];
        var content = length < 0 ? Rest : Rest[..length];
        if (trims)
        {
            content = content.TrimEnd(Spaces);
        }

        if (!content.IsEmpty)
        {
            statements.Add(new Statement.Text(Here(), content.ToString()));
        }

        var delimiterLength = trims ? 3 : 2;
        _at = length < 0 ? _text.Length : _at + length + delimiterLength;
        return length >= 0;
    }

    private Statement[] ReadAction(SourcePosition at, int start, string word)
    {
        switch (word)
        {
            case "if" or "with" or "range":
                return [ReadControl(at, word)];
            case "break" or "continue":
                Close();
                return [new Statement.Jump(at, word == "break")];
            case "define" or "block" or "template":
                SkipSpaces();
                var name = Quoted();
                SkipSpaces();
                Expression data = IsAtClose ? new Expression.Literal(Value.Null) : ReadPipeline();
                Close();
                if (word != "template")
                {
                    _defined[name] = ReadToEnd();
                }

                return word == "define"
                    ? []
                    :
                    [
                        new Statement.Action(
                            at,
                            new([], false, new Expression.Call(null, "include", [new Expression.Literal(name), data]))
                        ),
                    ];
            default:
                _at = start;
                var action = new Statement.Action(at, ReadPipeline());
                Close();
                return [action];
        }
    }

    private Statement.Control ReadControl(SourcePosition at, string keyword)
    {
        var pipeline = ReadPipeline();
        Close();
        var body = ReadUntil(out var end);
        SkipSpaces();
        if (end == "else" && !IsAtClose)
        {
            Descend();
            var chained = Word() is ("if" or "with") and var next
                ? ReadControl(Here(), next)
                : throw Error("unexpected word in else");
            _depth--;
            return new(at, keyword, pipeline, body, [chained]);
        }

        Close();
        return new(at, keyword, pipeline, body, end == "else" ? ReadToEnd() : []);
    }

    private List<Statement> ReadToEnd()
    {
        var body = ReadUntil(out var end);
        Close();
        return end == "end" ? body : throw Error("expected end");
    }

    private Expression.Pipeline ReadPipeline()
    {
        var (start, depth) = (_at, _depth);
        List<string> variables = [];
        while ((variables.Count == 0 || Take(",")) && Take("$"))
        {
            variables.Add("$" + Word());
        }

        var declares = Take(":=");
        if (!declares && !Take("="))
        {
            (_at, variables) = (start, []);
        }

        var value = ReadCommand(null);
        while (Take("|") && !EndsCommand())
        {
            value = ReadCommand(value);
        }

        _depth = depth;
        return new([.. variables], declares, value);
    }

    private Expression ReadCommand(Expression? piped)
    {
        Descend();
        var operands = new List<Expression>();
        while (!EndsCommand())
        {
            var operand = ReadTerm();
            while (Rest is ['.', var first, ..] && (char.IsLetter(first) || first == '_'))
            {
                _at++;
                operand = new Expression.Call(operand, Word(), []);
            }

            operands.Add(operand);
        }

        return (operands, piped) switch
        {
            ([], _) => throw Error("missing value for command"),
            ([var only], null) => only,
            ([Expression.Call call, .. var arguments], _) => call with
            {
                Arguments = piped is null ? [.. arguments] : [.. arguments, piped],
            },

            // Go reports this error only when the command is executed.
            _ => new Expression.Call(null, "fail", [new Expression.Literal("can't give argument to non-function")]),
        };
    }

    private Expression ReadTerm()
    {
        switch (Next)
        {
            case '"' or '`':
                return new Expression.Literal(Quoted());
            case '\'':
                return new Expression.Literal((long)Quoted().FirstOrDefault());
            case '(':
                _at++;
                var inner = ReadPipeline();
                return Take(")") ? inner : throw Error("unclosed left paren");
            case '$':
                _at++;
                return new Expression.Variable("$" + Word());
            case '.' when Rest is [_, var second, ..] && !char.IsAsciiDigit(second):
                _at += char.IsLetter(second) || second == '_' ? 0 : 1;
                return new Expression.Dot();
            case '-' or '+' or '.' or (>= '0' and <= '9'):
                return new Expression.Literal(ParseNumber(Word(also: "+-.")));
            default:
                return Word() switch
                {
                    "" => throw Error("unexpected character in operand"),
                    "nil" => new Expression.Literal(Value.Null),
                    ("true" or "false") and var flag => new Expression.Literal(flag == "true"),
                    var name => new Expression.Call(null, name, []),
                };
        }
    }

    private Value ParseNumber(string number)
    {
        if (YamlConversion.ParseInteger(number) is { } integer)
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
            && YamlConversion.ParseInteger(digits) is { } mantissa
            && int.TryParse(power, CultureInfo.InvariantCulture, out var exponent)
        )
        {
            return Math.ScaleB(mantissa, exponent);
        }

        throw Error("bad number syntax");
    }

    private string Quoted()
    {
        var (quote, start) = (Next, ++_at);
        for (var isEscaped = false; isEscaped || Next != quote; _at++)
        {
            isEscaped = Next == '\\' && !isEscaped && quote != '`';
        }

        var text = _text[start.._at++];
        try
        {
            return quote == '`' ? text : Regex.Unescape(text);
        }
        catch (ArgumentException)
        {
            throw Error("invalid escape in a quoted string");
        }
    }

    private string Word(string also = "")
    {
        var start = _at;
        while (char.IsLetterOrDigit(Next) || Next == '_' || also.Contains(Next))
        {
            _at++;
        }

        return _text[start.._at];
    }

    private void Close()
    {
        if (Take("-}}"))
        {
            SkipSpaces();
        }
        else if (!Take("}}"))
        {
            throw Error(Rest.IsEmpty ? "unexpected EOF" : "unexpected character in action");
        }
    }

    private bool EndsCommand()
    {
        SkipSpaces();
        return IsAtClose || Next is '|' or ')';
    }

    private bool Take(string token)
    {
        SkipSpaces();
        var isThere = Rest.StartsWith(token);
        _at += isThere ? token.Length : 0;
        return isThere;
    }

    private void SkipSpaces() => _at = _text.Length - Rest.TrimStart(Spaces).Length;

    private void Descend() => _depth = _depth < Budget.MaxDepth ? _depth + 1 : throw EvaluationException.TooDeep(Here());
}
