using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Expressions;

/// <summary>Parses the syntax that HCL, Bicep and ARM expressions share: comments, identifiers, numbers and operators.</summary>
/// <param name="text">The source text.</param>
/// <param name="start">The position of the text, or null for a template that is built into this tool.</param>
internal abstract class ExpressionParser(string text, SourcePosition? start)
{
    private static readonly (string Sign, int Precedence)[] BinaryOperators =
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

    private (int Index, int Lines, int LineStart) _lineTracker;

    /// <summary>The errors of the declarations that could not be parsed.</summary>
    public List<EvaluationException> Errors { get; } = [];

    protected string Text { get; } = text.Replace("\r\n", "\n", StringComparison.Ordinal);

    protected int Index { get; set; }

    protected int Depth { get; set; }

    protected ReadOnlySpan<char> RemainingText => Text.AsSpan(Math.Min(Index, Text.Length));

    protected char CurrentChar => Index < Text.Length ? Text[Index] : '\0';

    /// <summary>Whether the next token is the first on its line, or the end of the text was reached.</summary>
    protected bool IsAtLineStart => Peek() == '\0' || Text.AsSpan(0, Index).TrimEnd(" \t") is [] or [.., '\n'];

    /// <summary>Whether a minus sign or bracket at the current position starts the next item of a list.</summary>
    protected virtual bool IsAtListItemStart => false;

    protected SourcePosition? GetCurrentPosition()
    {
        for (var end = Math.Min(Index, Text.Length); _lineTracker.Index < end; _lineTracker.Index++)
        {
            if (Text[_lineTracker.Index] == '\n')
            {
                _lineTracker.Lines++;
                _lineTracker.LineStart = _lineTracker.Index + 1;
            }
        }

        return start is null
            ? null
            : new(start.Path, start.Line + _lineTracker.Lines, Math.Max(0, Index - _lineTracker.LineStart) + start.Column);
    }

    protected EvaluationException CreateExpectedError(string expected) =>
        new($"{expected} is expected here", GetCurrentPosition());

    /// <summary>Reads all declarations of a file. After an error, resumes at the next line that starts with a letter.</summary>
    protected void ReadDeclarations(Action readOne)
    {
        const int MaxErrors = 20;
        while (Peek() != '\0' && Errors.Count < MaxErrors)
        {
            var before = (Index, _lineTracker);
            try
            {
                readOne();
            }
            catch (EvaluationException error)
            {
                Errors.Add(error);
                (Index, _lineTracker, Depth) = (before.Index, before._lineTracker, 0);
                do
                {
                    SkipPast("\n");
                } while (CurrentChar != '\0' && !char.IsLetter(CurrentChar));
            }
        }
    }

    /// <summary>Skips whitespace and comments and returns the next character, or '\0' at the end of the text.</summary>
    protected char Peek()
    {
        while (true)
        {
            Index += RemainingText.Length - RemainingText.TrimStart().Length;
            if (RemainingText is not (['#', ..] or ['/', '/' or '*', ..]))
            {
                return CurrentChar;
            }

            SkipPast(RemainingText is ['/', '*', ..] ? "*/" : "\n");
        }
    }

    protected void SkipPast(string end) =>
        Index = RemainingText.IndexOf(end) is >= 0 and var found ? Index + found + end.Length : Text.Length;

    protected bool IsNextToken(string token)
    {
        if (Peek() != token[0] || !RemainingText.StartsWith(token))
        {
            return false;
        }

        var isPrefixOfIdentifier =
            char.IsLetter(token[0]) && RemainingText.Length > token.Length && IsIdentifierChar(RemainingText[token.Length]);
        return !isPrefixOfIdentifier;
    }

    protected bool TryConsume(string token) => IsNextToken(token) && TryConsumeAdjacent(token);

    /// <summary>Consumes a token only if it starts at the current position, without skipping whitespace.</summary>
    protected bool TryConsumeAdjacent(string token)
    {
        var isMatch = RemainingText.StartsWith(token);
        Index += isMatch ? token.Length : 0;
        return isMatch;
    }

    protected void Expect(string token) => ExpectAfter(token, token);

    /// <summary>Consumes a required token and returns the value that was parsed before it.</summary>
    protected T ExpectAfter<T>(T parsed, string token) => TryConsume(token) ? parsed : throw CreateExpectedError($"'{token}'");

    protected virtual bool IsIdentifierChar(char c) => char.IsLetterOrDigit(c) || c == '_';

    protected string ReadIdentifier() =>
        IsIdentifierChar(Peek()) ? ReadWhile(IsIdentifierChar) : throw CreateExpectedError("a name");

    protected string ReadWhile(Func<char, bool> predicate)
    {
        var from = Index;
        while (predicate(CurrentChar))
        {
            Index++;
        }

        return Text[from..Index];
    }

    /// <summary>Reads items separated by commas or line breaks, and consumes the closing token.</summary>
    protected List<T> ReadItems<T>(string end, Func<T> readOne)
    {
        var items = new List<T>();
        while (!TryConsume(end))
        {
            items.Add(readOne());
            if (!TryConsume(",") && !IsNextToken(end) && !IsAtLineStart)
            {
                throw CreateExpectedError($"',' or '{end}'");
            }
        }

        return items;
    }

    protected T ReadWithDepthLimit<T>(Func<T> read)
    {
        var result =
            ++Depth > EvaluationBudget.MaxDepth
                ? throw EvaluationException.CreateDepthLimitExceeded(GetCurrentPosition())
                : read();
        Depth--;
        return result;
    }

    protected Expression ReadExpression() =>
        ReadWithDepthLimit(() =>
        {
            var first = ReadBinaryExpression(minPrecedence: 0);
            if (!TryConsume("?"))
            {
                return first;
            }

            var whenTrue = ExpectAfter(ReadExpression(), ":");
            var whenFalse = ReadExpression();
            return ApplyConditionalConversion(new(first, whenTrue, whenFalse));
        });

    /// <summary>Applies the language's type conversion rules to a conditional expression.</summary>
    protected virtual Expression ApplyConditionalConversion(ConditionalExpression conditional) => conditional;

    /// <summary>Reads an operand other than a number, Boolean or null literal.</summary>
    protected abstract Expression ReadOperand();

    /// <summary>Reads the member accesses, indexers and method calls that follow an operand.</summary>
    protected abstract Expression ReadPostfixOperations(Expression target);

    protected string ParseHexCodePoint(ReadOnlySpan<char> digits) =>
        int.TryParse(digits, NumberStyles.AllowHexSpecifier, null, out var code) && System.Text.Rune.IsValid(code)
            ? char.ConvertFromUtf32(code)
            : throw CreateExpectedError("a code point");

    private Expression ReadBinaryExpression(int minPrecedence)
    {
        var left = ReadUnary();
        while (PeekOperator() is ({ } sign, var precedence) && precedence >= minPrecedence && !(sign == "-" && IsAtListItemStart))
        {
            Index += sign.Length;
            left = new CallExpression(sign, left, ReadBinaryExpression(precedence + 1));
        }

        return left;
    }

    private (string? Sign, int Precedence) PeekOperator() =>
        "?|&=!<>+-*/%".Contains(Peek()) ? Array.Find(BinaryOperators, o => RemainingText.StartsWith(o.Sign)) : default;

    private Expression ReadUnary()
    {
        if (Peek() is '!' or '-')
        {
            return Text[Index++] == '!'
                ? new CallExpression("!", ReadWithDepthLimit(ReadUnary))
                : new CallExpression("-", new LiteralExpression(0L), ReadWithDepthLimit(ReadUnary));
        }

        var at = GetCurrentPosition();
        var constant = TryReadConstant();
        if (constant is null)
        {
            return ReadPostfixOperations(ReadOperand());
        }

        TryConsumeAdjacent("()"); // In ARM templates, true, false and null are functions.
        return new LiteralExpression(constant with { At = at });
    }

    private Value? TryReadConstant()
    {
        if (char.IsAsciiDigit(CurrentChar))
        {
            return ReadNumber();
        }

        if (TryConsume("true"))
        {
            return true;
        }

        if (TryConsume("false"))
        {
            return false;
        }

        return TryConsume("null") ? Value.Null : null;
    }

    private Value ReadNumber()
    {
        var from = Index;
        while (
            RemainingText is [>= '0' and <= '9', ..] or ['.' or 'e' or 'E', >= '0' and <= '9', ..] or ['e' or 'E', '+' or '-', ..]
        )
        {
            Index += char.IsAsciiDigit(CurrentChar) ? 1 : 2;
        }

        return double.TryParse(Text.AsSpan(from..Index), CultureInfo.InvariantCulture, out var number) && double.IsFinite(number)
            ? ValueOperations.FromNumber(number)
            : throw CreateExpectedError("a number");
    }
}
