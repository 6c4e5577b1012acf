using System.Text;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Parses the native syntax of HCL 2.</summary>
internal sealed class HclParser(string text, SourcePosition? start) : ExpressionParser(text, start)
{
    /// <summary>The name of the internal function that converts the operand of a splat expression to a list.</summary>
    public const string SplatFunctionName = "[*]";

    /// <summary>The terminator that stands for the end of a template, as opposed to a directive such as <c>endif</c>.</summary>
    private const string EndOfTemplate = "";

    public HclBlock ReadFile()
    {
        var file = new HclBlock("", [], GetCurrentPosition());
        ReadDeclarations(() => ReadAttributeOrBlock(file));
        return file;
    }

    public Expression ReadCompleteExpression()
    {
        var expression = ReadExpression();
        return Peek() == '\0' ? expression : throw CreateExpectedError("the end");
    }

    public Expression ReadTemplateFile() => ReadTemplate(isQuoted: false, EndOfTemplate).Text;

    protected override bool IsIdentifierChar(char c) => base.IsIdentifierChar(c) || c == '-';

    /// <summary>Converts the result to a string if one branch is a string and the other is a number or Boolean.</summary>
    protected override Expression ApplyConditionalConversion(ConditionalExpression choice) =>
        (choice.Then, choice.Else) switch
        {
            (LiteralExpression { Value.Data: string }, LiteralExpression { Value.Data: long or bool })
            or (LiteralExpression { Value.Data: long or bool }, LiteralExpression { Value.Data: string }) => new CallExpression(
                "tostring",
                choice
            ),
            _ => choice,
        };

    protected override Expression ReadOperand()
    {
        if (IsIdentifierChar(CurrentChar))
        {
            return ReadVariableOrCall();
        }

        if (TryConsume("\""))
        {
            return ReadTemplate(isQuoted: true, EndOfTemplate).Text;
        }

        if (TryConsume("<<"))
        {
            return ReadHeredoc();
        }

        if (TryConsume("("))
        {
            return ExpectAfter(ReadExpression(), ")");
        }

        if (TryConsume("["))
        {
            return TryConsume("for") ? ReadFor("]") : new ListExpression(ReadItems("]", ReadExpression));
        }

        if (TryConsume("{"))
        {
            return TryConsume("for") ? ReadFor("}") : new ObjectExpression(ReadItems("}", ReadProperty));
        }

        throw CreateExpectedError("an expression");
    }

    protected override Expression ReadPostfixOperations(Expression target)
    {
        while (true)
        {
            target = ReadAttributes(target);
            if (TryConsume(".*"))
            {
                target = new ForExpression(
                    new(null, SplatFunctionName, new CallExpression(SplatFunctionName, target)),
                    ReadAttributes(new VariableExpression(SplatFunctionName))
                );
            }
            else if (TryConsume(SplatFunctionName))
            {
                return new ForExpression(
                    new(null, SplatFunctionName, new CallExpression(SplatFunctionName, target)),
                    ReadWithDepthLimit(() => ReadPostfixOperations(new VariableExpression(SplatFunctionName)))
                );
            }
            else if (TryConsume("["))
            {
                target = new MemberAccessExpression(target, ExpectAfter(ReadExpression(), "]"));
            }
            else
            {
                return target;
            }
        }
    }

    private Expression ReadVariableOrCall()
    {
        var name = ReadIdentifier();
        while (TryConsumeAdjacent("::"))
        {
            name += "::" + ReadIdentifier();
        }

        return !IsAtLineStart && TryConsume("(")
            ? new CallExpression(name, [.. ReadItems(")", ReadArgument)])
            : new VariableExpression(name);
    }

    private Expression ReadArgument()
    {
        var argument = ReadExpression();
        return TryConsume("...") ? new SpreadExpression(argument) : argument;
    }

    private Expression ReadAttributes(Expression target)
    {
        while (!IsNextToken("..") && !IsNextToken(".*") && TryConsume("."))
        {
            target = new MemberAccessExpression(target, new LiteralExpression(ReadIdentifier()));
        }

        return target;
    }

    private HclBlock ReadAttributeOrBlock(HclBlock parent)
    {
        var (at, name) = (GetCurrentPosition(), ReadIdentifier());
        if (TryConsume("="))
        {
            parent.Attributes[name] = new(null, ReadExpression(), at);
            return parent;
        }

        var labels = new List<string>();
        while (!TryConsume("{"))
        {
            if (IsAtLineStart)
            {
                throw new EvaluationException("'=' or '{' is expected here", at);
            }

            labels.Add(TryConsume("\"") ? ExpectAfter(ReadWhile(c => c is not ('"' or '\n' or '\0')), "\"") : ReadIdentifier());
        }

        var block = new HclBlock(name, labels, at);
        while (!TryConsume("}"))
        {
            ReadWithDepthLimit(() =>
                CurrentChar == '\0' ? throw new EvaluationException("this block is not closed", at) : ReadAttributeOrBlock(block)
            );
        }

        parent.Blocks.Add(block);
        return parent;
    }

    private ObjectPropertySyntax ReadProperty()
    {
        var at = GetCurrentPosition();

        // A bare identifier is the key itself. In parentheses, it is a variable whose value is the key.
        var isBare = CurrentChar != '(';
        var keyExpression = ReadExpression();
        Expect(IsNextToken(":") ? ":" : "=");
        var key = isBare && keyExpression is VariableExpression word ? new LiteralExpression(word.Name) : keyExpression;
        return new(key, ReadExpression(), at);
    }

    private LoopClause ReadLoop()
    {
        var firstName = ReadIdentifier();
        return TryConsume(",")
            ? new(firstName, ExpectAfter(ReadIdentifier(), "in"), ReadExpression())
            : new(null, ExpectAfter(firstName, "in"), ReadExpression());
    }

    private ForExpression ReadFor(string closingBracket)
    {
        var loop = ExpectAfter(ReadLoop(), ":");
        var key = closingBracket == "}" ? ExpectAfter(ReadExpression(), "=>") : null;
        var body = ReadExpression();
        var isGrouping = TryConsume("...");
        var filter = TryConsume("if") ? ReadExpression() : null;
        return ExpectAfter(new ForExpression(loop, body, filter, key, isGrouping), closingBracket);
    }

    private Expression ReadHeredoc()
    {
        var (isIndented, delimiter) = (TryConsumeAdjacent("-"), ReadIdentifier());
        SkipPast("\n");
        var (at, lines) = (GetCurrentPosition(), new List<string>());
        while (ReadWhile(c => c is not ('\n' or '\0')) is var line && line.Trim() != delimiter)
        {
            lines.Add(TryConsumeAdjacent("\n") ? line : throw new EvaluationException("this heredoc is not closed", at));
        }

        var margin = isIndented ? GetCommonIndentation(lines) : 0;
        var content = string.Concat(lines.Select(line => line[(string.IsNullOrWhiteSpace(line) ? 0 : margin)..] + "\n"));
        return new HclParser(content, at) { Depth = Depth }.ReadTemplateFile();
    }

    private static int GetCommonIndentation(List<string> lines) =>
        lines
            .Where(line => !string.IsNullOrWhiteSpace(line))
            .Select(line => line.Length - line.TrimStart().Length)
            .DefaultIfEmpty()
            .Min();

    /// <summary>Reads a template up to one of the specified directives, or up to <see cref="EndOfTemplate"/>.</summary>
    private (Expression Text, string End) ReadTemplate(bool isQuoted, params string[] terminators)
    {
        var at = GetCurrentPosition();
        var parts = new List<Expression>();
        string? end = null;
        while (end is null)
        {
            parts.Add(new LiteralExpression(new(ReadLiteral(isQuoted), at)));
            if (TryConsumeAdjacent("${~") || TryConsumeAdjacent("${"))
            {
                parts.Add(ReadClosingBrace(ReadExpression()));
            }
            else if (!TryConsumeAdjacent("%{~") && !TryConsumeAdjacent("%{"))
            {
                end = !isQuoted || TryConsumeAdjacent("\"") ? EndOfTemplate : throw CreateExpectedError("the end of the string");
            }
            else if (IsNextToken("if") || IsNextToken("for"))
            {
                parts.Add(ReadWithDepthLimit(() => ReadDirective(isQuoted)));
            }
            else
            {
                end = ReadClosingBrace(ReadIdentifier());
            }
        }

        if (!terminators.Contains(end))
        {
            throw CreateExpectedError("another directive");
        }

        var template = parts switch
        {
            [var literal] => literal,

            // A template that consists of a single interpolation keeps the type of its value.
            [LiteralExpression { Value.Data: "" }, var only, LiteralExpression { Value.Data: "" }] when end == EndOfTemplate =>
                only,
            _ => new CallExpression(CallExpression.InterpolationOperator, [.. parts]),
        };
        return (template, end);
    }

    private Expression ReadDirective(bool isQuoted)
    {
        if (ReadIdentifier() == "for")
        {
            return new CallExpression(
                "join",
                new LiteralExpression(""),
                new ForExpression(ReadClosingBrace(ReadLoop()), ReadTemplate(isQuoted, "endfor").Text)
            );
        }

        var condition = ReadClosingBrace(ReadExpression());
        var (then, terminator) = ReadTemplate(isQuoted, "else", "endif");
        var otherwise = terminator == "else" ? ReadTemplate(isQuoted, "endif").Text : new LiteralExpression("");
        return new ConditionalExpression(condition, then, otherwise);
    }

    /// <summary>Reads the closing brace and returns the argument. <c>~}</c> also skips blanks to the end of the line.</summary>
    private T ReadClosingBrace<T>(T content)
    {
        if (!TryConsume("~}"))
        {
            return ExpectAfter(content, "}");
        }

        ReadWhile(c => c is ' ' or '\t');
        TryConsumeAdjacent("\n");
        return content;
    }

    private string ReadLiteral(bool isQuoted)
    {
        var literal = new StringBuilder();
        while (RemainingText is not ([] or ['$' or '%', '{', ..]) && !(isQuoted && CurrentChar is '"' or '\n'))
        {
            if (TryConsumeAdjacent("$${"))
            {
                literal.Append("${");
            }
            else if (TryConsumeAdjacent("%%{"))
            {
                literal.Append("%{");
            }
            else if (isQuoted && TryConsumeAdjacent("\\"))
            {
                literal.Append(ReadEscape());
            }
            else
            {
                literal.Append(Text[Index++]);
            }
        }

        var result = literal.ToString();
        var isBeforeStripMarker = RemainingText is [_, '{', '~', ..];
        if (!isBeforeStripMarker)
        {
            return result;
        }

        return (result.EndsWith('\n') ? result[..^1] : result).TrimEnd(' ', '\t');
    }

    private string ReadEscape()
    {
        var (character, length) = RemainingText switch
        {
            ['n', ..] => ("\n", 1),
            ['r', ..] => ("\r", 1),
            ['t', ..] => ("\t", 1),
            ['"' or '\\', ..] => ($"{CurrentChar}", 1),
            ['u', .. { Length: >= 4 } digits] => (ParseHexCodePoint(digits[..4]), 5),
            ['U', .. { Length: >= 8 } digits] => (ParseHexCodePoint(digits[..8]), 9),
            _ => throw CreateExpectedError("an escape sequence"),
        };
        Index += length;
        return character;
    }
}
