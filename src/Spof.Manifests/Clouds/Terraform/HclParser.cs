using System.Text;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Parses the native syntax of HCL 2.</summary>
internal sealed class HclParser(string text, SourcePosition? start) : ExpressionParser(text, start)
{
    /// <summary>The name of the internal function that converts the operand of a splat expression to a list.</summary>
    public const string Splat = "[*]";

    public HclBlock ReadFile()
    {
        var file = new HclBlock("", [], Here());
        ReadDeclarations(() => ReadMember(file));
        return file;
    }

    public Expression ReadWhole() => ReadExpression() is var whole && Peek() == '\0' ? whole : throw Expected("the end");

    public Expression ReadTemplateFile() => ReadTemplate(isQuoted: false, "").Text;

    protected override bool IsInWord(char c) => base.IsInWord(c) || c == '-';

    /// <summary>Converts the result to a string if one branch is a string and the other is a number or Boolean.</summary>
    protected override Expression Typed(Conditional choice) =>
        (choice.Then, choice.Else) switch
        {
            (Literal { Value.Data: string }, Literal { Value.Data: long or bool })
            or (Literal { Value.Data: long or bool }, Literal { Value.Data: string }) => new Call("tostring", choice),
            _ => choice,
        };

    protected override Expression ReadOperand()
    {
        if (IsInWord(Current))
        {
            return ReadVariableOrCall();
        }

        if (Take("\""))
        {
            return ReadTemplate(isQuoted: true, "").Text;
        }

        if (Take("<<"))
        {
            return ReadHeredoc();
        }

        if (Take("("))
        {
            return Before(ReadExpression(), ")");
        }

        if (Take("["))
        {
            return Take("for") ? ReadFor("]") : new ListExpression(ReadItems("]", ReadExpression));
        }

        if (Take("{"))
        {
            return Take("for") ? ReadFor("}") : new ObjectExpression(ReadItems("}", ReadProperty));
        }

        throw Expected("an expression");
    }

    protected override Expression ReadAccesses(Expression target)
    {
        while (true)
        {
            target = ReadAttributes(target);
            if (Take(".*"))
            {
                target = new For(new(null, Splat, new Call(Splat, target)), ReadAttributes(new Variable(Splat)));
            }
            else if (Take(Splat))
            {
                return new For(new(null, Splat, new Call(Splat, target)), Nested(() => ReadAccesses(new Variable(Splat))));
            }
            else if (Take("["))
            {
                target = new MemberAccess(target, Before(ReadExpression(), "]"));
            }
            else
            {
                return target;
            }
        }
    }

    private Expression ReadVariableOrCall()
    {
        var name = ReadWord();
        while (TakeHere("::"))
        {
            name += "::" + ReadWord();
        }

        return !StartsLine && Take("(") ? new Call(name, [.. ReadItems(")", ReadArgument)]) : new Variable(name);
    }

    private Expression ReadArgument()
    {
        var argument = ReadExpression();
        return Take("...") ? new Spread(argument) : argument;
    }

    private Expression ReadAttributes(Expression target)
    {
        while (!Sees("..") && !Sees(".*") && Take("."))
        {
            target = new MemberAccess(target, new Literal(ReadWord()));
        }

        return target;
    }

    private HclBlock ReadMember(HclBlock around)
    {
        var (at, name) = (Here(), ReadWord());
        if (Take("="))
        {
            around.Attributes[name] = new(null, ReadExpression(), at);
            return around;
        }

        var labels = new List<string>();
        while (!Take("{"))
        {
            if (StartsLine)
            {
                throw new EvaluationException("'=' or '{' is expected here", at);
            }

            labels.Add(Take("\"") ? Before(ReadWhile(c => c is not ('"' or '\n' or '\0')), "\"") : ReadWord());
        }

        var block = new HclBlock(name, labels, at);
        while (!Take("}"))
        {
            Nested(() => Current == '\0' ? throw new EvaluationException("this block is not closed", at) : ReadMember(block));
        }

        around.Blocks.Add(block);
        return around;
    }

    private Property ReadProperty()
    {
        var (at, isBare, key) = (Here(), Current != '(', ReadExpression());
        Expect(Sees(":") ? ":" : "=");
        return new(isBare && key is Variable word ? new Literal(word.Name) : key, ReadExpression(), at);
    }

    private Loop ReadLoop()
    {
        var firstName = ReadWord();
        return Take(",")
            ? new(firstName, Before(ReadWord(), "in"), ReadExpression())
            : new(null, Before(firstName, "in"), ReadExpression());
    }

    private For ReadFor(string closingBracket)
    {
        var loop = Before(ReadLoop(), ":");
        var key = closingBracket == "}" ? Before(ReadExpression(), "=>") : null;
        var body = ReadExpression();
        var isGrouping = Take("...");
        var filter = Take("if") ? ReadExpression() : null;
        return Before(new For(loop, body, filter, key, isGrouping), closingBracket);
    }

    private Expression ReadHeredoc()
    {
        var (isIndented, mark) = (TakeHere("-"), ReadWord());
        SkipPast("\n");
        var (at, lines) = (Here(), new List<string>());
        while (ReadWhile(c => c is not ('\n' or '\0')) is var line && line.Trim() != mark)
        {
            lines.Add(TakeHere("\n") ? line : throw new EvaluationException("this heredoc is not closed", at));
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

    /// <summary>Reads a template up to one of the specified directives. An empty string means the end of the template.</summary>
    private (Expression Text, string End) ReadTemplate(bool isQuoted, params string[] ends)
    {
        var (at, parts, end) = (Here(), new List<Expression>(), (string?)null);
        while (end is null)
        {
            parts.Add(new Literal(new(ReadLiteral(isQuoted), at)));
            if (TakeHere("${~") || TakeHere("${"))
            {
                parts.Add(Closed(ReadExpression()));
            }
            else if (!TakeHere("%{~") && !TakeHere("%{"))
            {
                end = !isQuoted || TakeHere("\"") ? "" : throw Expected("the end of the string");
            }
            else if (Sees("if") || Sees("for"))
            {
                parts.Add(Nested(() => ReadDirective(isQuoted)));
            }
            else
            {
                end = Closed(ReadWord());
            }
        }

        if (!ends.Contains(end))
        {
            throw Expected("another directive");
        }

        var template = parts switch
        {
            [var literal] => literal,

            // A template that consists of a single interpolation keeps the type of its value.
            [Literal { Value.Data: "" }, var only, Literal { Value.Data: "" }] when end == "" => only,
            _ => new Call(Call.Interpolate, [.. parts]),
        };
        return (template, end);
    }

    private Expression ReadDirective(bool isQuoted)
    {
        if (ReadWord() == "for")
        {
            return new Call("join", new Literal(""), new For(Closed(ReadLoop()), ReadTemplate(isQuoted, "endfor").Text));
        }

        var (condition, (then, end)) = (Closed(ReadExpression()), ReadTemplate(isQuoted, "else", "endif"));
        return new Conditional(condition, then, end == "else" ? ReadTemplate(isQuoted, "endif").Text : new Literal(""));
    }

    /// <summary>Reads the closing brace and returns the argument. <c>~}</c> also skips blanks to the end of the line.</summary>
    private T Closed<T>(T inside)
    {
        if (!Take("~}"))
        {
            return Before(inside, "}");
        }

        ReadWhile(c => c is ' ' or '\t');
        TakeHere("\n");
        return inside;
    }

    private string ReadLiteral(bool isQuoted)
    {
        var literal = new StringBuilder();
        while (Rest is not ([] or ['$' or '%', '{', ..]) && !(isQuoted && Current is '"' or '\n'))
        {
            if (TakeHere("$${"))
            {
                literal.Append("${");
            }
            else if (TakeHere("%%{"))
            {
                literal.Append("%{");
            }
            else if (isQuoted && TakeHere("\\"))
            {
                literal.Append(ReadEscape());
            }
            else
            {
                literal.Append(Text[Index++]);
            }
        }

        var whole = literal.ToString();
        var isBeforeStripMarker = Rest is [_, '{', '~', ..];
        if (!isBeforeStripMarker)
        {
            return whole;
        }

        return (whole.EndsWith('\n') ? whole[..^1] : whole).TrimEnd(' ', '\t');
    }

    private string ReadEscape()
    {
        var (meant, length) = Rest switch
        {
            ['n', ..] => ("\n", 1),
            ['r', ..] => ("\r", 1),
            ['t', ..] => ("\t", 1),
            ['"' or '\\', ..] => ($"{Current}", 1),
            ['u', .. { Length: >= 4 } digits] => (CodePoint(digits[..4]), 5),
            ['U', .. { Length: >= 8 } digits] => (CodePoint(digits[..8]), 9),
            _ => throw Expected("an escape sequence"),
        };
        Index += length;
        return meant;
    }
}
