using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Parses the syntax that HCL, Bicep and ARM expressions share: comments, identifiers, numbers and operators.</summary>
/// <param name="text">The source text.</param>
/// <param name="start">The position of the text, or null for a template that is built into this tool.</param>
internal abstract class ExpressionParser(string text, SourcePosition? start)
{
    private static readonly (string Sign, int Level)[] Operators =
    [
        ("??", 0),
        ("||", 1),
        ("&&", 2),
        ("==", 3),
        ("!=", 3),
        ("=~", 3),
        ("!~", 3),
        ("<=", 4),
        (">=", 4),
        ("<", 4),
        (">", 4),
        ("+", 5),
        ("-", 5),
        ("*", 6),
        ("/", 6),
        ("%", 6),
    ];

    private (int Index, int Lines, int LineStart) _counted;

    /// <summary>The errors of the declarations that could not be parsed.</summary>
    public List<EvaluationException> Errors { get; } = [];

    protected string Text { get; } = text.Replace("\r\n", "\n", StringComparison.Ordinal);

    protected int Index { get; set; }

    protected int Depth { get; set; }

    protected ReadOnlySpan<char> Rest => Text.AsSpan(Math.Min(Index, Text.Length));

    protected char Current => Index < Text.Length ? Text[Index] : '\0';

    /// <summary>Whether the next token is the first on its line, or the end of the text was reached.</summary>
    protected bool StartsLine => Peek() == '\0' || Text.AsSpan(0, Index).TrimEnd(" \t") is [] or [.., '\n'];

    /// <summary>Whether a minus sign or bracket at the current position starts the next item of a list.</summary>
    protected virtual bool StartsItem => false;

    protected SourcePosition? Here()
    {
        for (var end = Math.Min(Index, Text.Length); _counted.Index < end; _counted.Index++)
        {
            _counted = Text[_counted.Index] == '\n' ? (_counted.Index, _counted.Lines + 1, _counted.Index + 1) : _counted;
        }

        return start is null
            ? null
            : new(start.Path, start.Line + _counted.Lines, Math.Max(0, Index - _counted.LineStart) + start.Column);
    }

    protected EvaluationException Expected(string what) => new($"{what} is expected here", Here());

    /// <summary>Reads all declarations of a file. After an error, resumes at the next line that starts with a letter.</summary>
    protected void ReadDeclarations(Action readOne)
    {
        const int MaxErrors = 20;
        while (Peek() != '\0' && Errors.Count < MaxErrors)
        {
            var before = (Index, _counted);
            try
            {
                readOne();
            }
            catch (EvaluationException error)
            {
                Errors.Add(error);
                (Index, _counted, Depth) = (before.Index, before._counted, 0);
                do
                {
                    SkipPast("\n");
                } while (Current != '\0' && !char.IsLetter(Current));
            }
        }
    }

    /// <summary>Skips whitespace and comments and returns the next character, or '\0' at the end of the text.</summary>
    protected char Peek()
    {
        while (true)
        {
            Index += Rest.Length - Rest.TrimStart().Length;
            if (Rest is not (['#', ..] or ['/', '/' or '*', ..]))
            {
                return Current;
            }

            SkipPast(Rest is ['/', '*', ..] ? "*/" : "\n");
        }
    }

    protected void SkipPast(string end) =>
        Index = Rest.IndexOf(end) is >= 0 and var found ? Index + found + end.Length : Text.Length;

    protected bool Sees(string sign) =>
        Peek() == sign[0]
        && Rest.StartsWith(sign)
        && !(char.IsLetter(sign[0]) && Rest.Length > sign.Length && IsInWord(Rest[sign.Length]));

    protected bool Take(string sign) => Sees(sign) && TakeHere(sign);

    /// <summary>Consumes a token only if it starts at the current position, without skipping whitespace.</summary>
    protected bool TakeHere(string sign)
    {
        var isThere = Rest.StartsWith(sign);
        Index += isThere ? sign.Length : 0;
        return isThere;
    }

    protected void Expect(string sign) => Before(sign, sign);

    /// <summary>Consumes a required token and returns the value that was parsed before it.</summary>
    protected T Before<T>(T read, string sign) => Take(sign) ? read : throw Expected($"'{sign}'");

    protected virtual bool IsInWord(char c) => char.IsLetterOrDigit(c) || c == '_';

    protected string ReadWord() => IsInWord(Peek()) ? ReadWhile(IsInWord) : throw Expected("a name");

    protected string ReadWhile(Func<char, bool> belongs)
    {
        var from = Index;
        while (belongs(Current))
        {
            Index++;
        }

        return Text[from..Index];
    }

    /// <summary>Reads items separated by commas or line breaks, and consumes the closing token.</summary>
    protected List<T> ReadItems<T>(string end, Func<T> readOne)
    {
        var items = new List<T>();
        while (!Take(end))
        {
            items.Add(readOne());
            if (!Take(",") && !Sees(end) && !StartsLine)
            {
                throw Expected($"',' or '{end}'");
            }
        }

        return items;
    }

    protected T Nested<T>(Func<T> read)
    {
        var result = ++Depth > Budget.MaxDepth ? throw EvaluationException.TooDeep(Here()) : read();
        Depth--;
        return result;
    }

    protected Expression ReadExpression() =>
        Nested(() =>
            ReadOperation(0) is var first && Take("?")
                ? Typed(new(first, Before(ReadExpression(), ":"), ReadExpression()))
                : first
        );

    /// <summary>Applies the language's type conversion rules to a conditional expression.</summary>
    protected virtual Expression Typed(Conditional choice) => choice;

    /// <summary>Reads an operand other than a number, Boolean or null literal.</summary>
    protected abstract Expression ReadOperand();

    /// <summary>Reads the member accesses, indexers and method calls that follow an operand.</summary>
    protected abstract Expression ReadAccesses(Expression target);

    protected string CodePoint(ReadOnlySpan<char> digits) =>
        int.TryParse(digits, NumberStyles.AllowHexSpecifier, null, out var code) && System.Text.Rune.IsValid(code)
            ? char.ConvertFromUtf32(code)
            : throw Expected("a code point");

    private Expression ReadOperation(int least)
    {
        var left = ReadUnary();
        while (NextOperator() is ({ } sign, var level) && level >= least && !(sign == "-" && StartsItem))
        {
            Index += sign.Length;
            left = new Call(sign, left, ReadOperation(level + 1));
        }

        return left;
    }

    private (string? Sign, int Level) NextOperator() =>
        "?|&=!<>+-*/%".Contains(Peek()) ? Array.Find(Operators, o => Rest.StartsWith(o.Sign)) : default;

    private Expression ReadUnary()
    {
        if (Peek() is '!' or '-')
        {
            return Text[Index++] == '!' ? new Call("!", Nested(ReadUnary)) : new Call("-", new Literal(0L), Nested(ReadUnary));
        }

        var at = Here();
        var constant = TryReadConstant();
        if (constant is null)
        {
            return ReadAccesses(ReadOperand());
        }

        TakeHere("()"); // In ARM templates, true, false and null are functions.
        return new Literal(constant with { At = at });
    }

    private Value? TryReadConstant()
    {
        if (char.IsAsciiDigit(Current))
        {
            return ReadNumber();
        }

        if (Take("true"))
        {
            return true;
        }

        if (Take("false"))
        {
            return false;
        }

        return Take("null") ? Value.Null : null;
    }

    private Value ReadNumber()
    {
        var from = Index;
        while (Rest is [>= '0' and <= '9', ..] or ['.' or 'e' or 'E', >= '0' and <= '9', ..] or ['e' or 'E', '+' or '-', ..])
        {
            Index += char.IsAsciiDigit(Current) ? 1 : 2;
        }

        return double.TryParse(Text.AsSpan(from..Index), CultureInfo.InvariantCulture, out var number) && double.IsFinite(number)
            ? Operands.FromNumber(number)
            : throw Expected("a number");
    }
}
