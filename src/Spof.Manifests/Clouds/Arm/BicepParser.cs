using System.Text;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Parses Bicep 0.49 templates and parameter files. Types are skipped, except for their nullability.</summary>
internal sealed class BicepParser(string text, SourcePosition? start) : ExpressionParser(text, start)
{
    private readonly ArmTemplate _template = new(start?.Path);

    protected override bool StartsItem => StartsLine;

    public ArmTemplate ReadFile()
    {
        ReadDeclarations(ReadDeclaration);

        // A syntax error drops a resource together with the nested ones that were read before the error.
        var complete = _template.Resources.ToHashSet();
        _template.Resources.RemoveAll(resource => !IsComplete(resource));
        return _template with { Errors = Errors };

        bool IsComplete(ArmResource? resource) =>
            resource is null || (complete.Contains(resource) && IsComplete(resource.Parent));
    }

    protected override Expression ReadOperand()
    {
        if (IsInWord(Current))
        {
            return ReadIdentifierExpression();
        }

        if (Take("("))
        {
            return ReadParenthesizedOrLambda();
        }

        if (Current is '\'' or '$')
        {
            return ReadString();
        }

        if (Current == '{')
        {
            return ReadObject(null);
        }

        return Take("[") ? ReadArrayOrLoop() : throw Expected("an expression");
    }

    /// <summary>Reads a chain of member and index accesses. After one safe access (<c>.?</c>), the rest is also safe.</summary>
    protected override Expression ReadAccesses(Expression target)
    {
        var isSafe = false;
        while (true)
        {
            if (!Sees("..") && Take("."))
            {
                isSafe |= Take("?");
                var name = ReadWord();
                target = TakeHere("(") ? ReadMethodCall(target, name) : new MemberAccess(target, new Literal(name), isSafe);
            }
            else if (!StartsLine && Take("["))
            {
                isSafe |= Take("?");
                var index = Take("^") ? new Call("-", new Call("length", target), ReadExpression()) : ReadExpression();
                target = new MemberAccess(target, Before(index, "]"), isSafe);
            }
            else if (StartsLine || Sees("!=") || Sees("!~") || !Take("!"))
            {
                return target;
            }
        }
    }

    /// <summary>Reads a variable, a function call, or a lambda with one parameter.</summary>
    private Expression ReadIdentifierExpression()
    {
        var name = ReadWord();
        while (TakeHere("::"))
        {
            name += "::" + ReadWord();
        }

        if (Take("=>"))
        {
            return new Lambda([name], ReadExpression());
        }

        return !StartsLine && Take("(") ? new Call(name, [.. ReadItems(")", ReadExpression)]) : new Variable(name);
    }

    private Expression ReadParenthesizedOrLambda()
    {
        var items = ReadItems(")", ReadExpression);
        if (Take("=>"))
        {
            return new Lambda([.. items.OfType<Variable>().Select(v => v.Name)], ReadExpression());
        }

        return items is [var only] ? only : throw Expected("'=>'");
    }

    private Expression ReadArrayOrLoop()
    {
        if (Take("for"))
        {
            return Before(new For(ReadLoop(), ReadExpression()), "]");
        }

        return new ListExpression(ReadItems("]", () => Take("...") ? new Spread(ReadExpression()) : ReadExpression()));
    }

    /// <summary>Reads the arguments of a method, which is represented as a function whose name starts with a dot.</summary>
    private Call ReadMethodCall(Expression target, string name) =>
        target is Variable { Name: "sys" or "az" }
            ? new Call(name, [.. ReadItems(")", ReadExpression)])
            : new Call("." + name, [target, .. ReadItems(")", ReadExpression)]);

    private void ReadDeclaration()
    {
        var (isSecure, at, keyword) = (ReadDecorators().Contains("secure"), Here(), ReadWord());
        switch (keyword)
        {
            case "param":
                var (name, isNullable) = (ReadWord(), SkipType());
                var implicitDefault = isNullable ? new Literal(Value.Null) : null;
                _template.Parameters.Add(new(name, Take("=") ? ReadExpression() : implicitDefault, isSecure, at));
                break;
            case "var" or "output":
                var declarations = keyword == "var" ? _template.Variables : _template.Outputs;
                var declaredName = Before(ReadTypedName(), "=");
                declarations[declaredName] = new(null, ReadExpression(), at);
                break;
            case "func":
                var (function, parameters) = (Before(ReadWord(), "("), ReadItems(")", ReadTypedName));
                Before(SkipType(), "=>");
                _template.Variables[function] = new(null, new Lambda(parameters, ReadExpression()), at);
                break;
            case "resource" or "module":
                ReadResource(keyword == "module", null, at);
                break;
            case "import" when Peek() is '{' or '*':
                var names = Before(Take("{") ? ReadItems("}", ReadImport) : [ReadImport()], "from");
                var file = ReadName();
                _template.Imports.AddRange(names.Select(n => (n.Alias, n.Name, file)));
                break;
            case "using" or "extends":
                _template.Head = keyword == "using" ? (ReadName(), _template.Head.Extends) : (_template.Head.Using, ReadName());
                SkipType();
                break;
            case "type"
            or "metadata"
            or "targetScope"
            or "extension"
            or "extensionConfig"
            or "provider"
            or "import"
            or "assert"
            or "test":
                do
                {
                    SkipType();
                } while (Take("="));
                break;
            default:
                throw new EvaluationException("a declaration is expected here", at);
        }
    }

    private (string? Name, string Alias) ReadImport()
    {
        var name = Take("*") ? null : ReadName();
        var alias = Take("as") ? ReadWord() : name;
        return (name, alias ?? "");
    }

    private List<string?> ReadDecorators()
    {
        var names = new List<string?>();
        while (Take("@"))
        {
            names.Add((ReadExpression() as Call)?.Name);
        }

        return names;
    }

    private string ReadName() =>
        Peek() != '\'' ? ReadWord() : (ReadString() as Literal)?.Value.Text ?? throw Expected("a constant string");

    private string ReadTypedName()
    {
        var name = ReadWord();
        SkipType();
        return name;
    }

    /// <summary>Skips a type expression and returns whether the type is nullable.</summary>
    private bool SkipType()
    {
        var (last, open) = (' ', 0);
        while (Peek() != '\0' && (open > 0 || Current == '|' || !(StartsLine || Current is '=' or ',' or ')')))
        {
            last = Current;
            open += last switch
            {
                '{' or '[' or '(' => 1,
                '}' or ']' or ')' => -1,
                _ => 0,
            };
            if (last == '\'')
            {
                ReadString();
            }
            else
            {
                Index++;
            }
        }

        return open == 0 ? last == '?' : throw Expected("a closing bracket");
    }

    private Loop ReadLoop()
    {
        var names = Before(Take("(") ? ReadItems(")", ReadWord) : [ReadWord()], "in");
        return new(names.ElementAtOrDefault(1), names.FirstOrDefault(""), Before(ReadExpression(), ":"));
    }

    /// <summary>
    /// Reads a resource or module. A nested resource inherits its parent's condition; one with a <c>parent</c> property does not.
    /// </summary>
    private ArmResource ReadResource(bool isModule, ArmResource? parent, SourcePosition? at)
    {
        var (symbol, typeOrSource) = (ReadWord(), ReadName());
        var qualifiedSymbol = parent is null ? symbol : $"{parent.Symbol}::{symbol}";
        var type = isModule ? ArmTemplate.DeploymentType : typeOrSource.Split('@')[0];
        var isExisting = Before(Take("existing"), "=");
        var loop = Take("[") && Take("for") ? ReadLoop() : null;
        var condition = Take("if") ? ReadExpression() : new Literal(true);
        var resource = new ArmResource(qualifiedSymbol, type, parent, at)
        {
            Source = isModule ? typeOrSource : null,
            IsExisting = isExisting,
            Loop = loop,
            Condition = new Call("&&", parent?.Condition ?? new Literal(true), condition),
        };
        resource.Body = ReadObject(resource);
        _template.Resources.Add(resource.Loop is null ? resource : Before(resource, "]"));
        return resource;
    }

    private ObjectExpression ReadObject(ArmResource? owner)
    {
        Expect("{");
        return new([.. ReadItems("}", () => ReadProperty(owner)).OfType<Property>()]);
    }

    /// <summary>Reads an object property, or reads a nested resource and returns null.</summary>
    private Property? ReadProperty(ArmResource? owner)
    {
        ReadDecorators();
        var at = Here();
        var key = Take("...") ? null : ReadPropertyKey();
        if (owner is null || key is not Literal { Value.Data: "resource" } || Sees(":"))
        {
            return new(key is null ? null : Before(key, ":"), ReadExpression(), at);
        }

        Nested(() => ReadResource(isModule: false, owner, at));
        return null;
    }

    private Expression ReadPropertyKey() => Current == '\'' ? ReadString() : new Literal(ReadWord());

    /// <summary>
    /// Reads a string. A multi-line string has no escapes, and its interpolations start with as many dollar signs as precede it.
    /// </summary>
    private Expression ReadString()
    {
        var (at, dollars, isBlock) = (Here(), ReadWhile(c => c == '$'), TakeHere("'''"));
        var blockOpening = dollars == "" ? "\0" : dollars + "{";
        var (opening, closing) = isBlock ? (blockOpening, "'''") : ("${", "'");
        var (parts, literal) = (new List<Expression>(), new StringBuilder());
        TakeHere(isBlock ? "\n" : "'");
        while ((isBlock && Rest.StartsWith("''''")) || !TakeHere(closing))
        {
            if (TakeHere(opening))
            {
                parts.AddRange(new Literal(new(literal.ToString(), at)), Before(ReadExpression(), "}"));
                literal.Clear();
            }
            else if (Current == '\0' || (Current == '\n' && !isBlock))
            {
                throw Expected("the end of the string");
            }
            else if (!isBlock && TakeHere("\\"))
            {
                literal.Append(ReadEscape());
            }
            else
            {
                literal.Append(Text[Index++]);
            }
        }

        parts.Add(new Literal(new(literal.ToString(), at)));
        return parts is [var only] ? only : new Call(Call.Interpolate, [.. parts]);
    }

    private string ReadEscape()
    {
        if (TakeHere("u{"))
        {
            return Before(CodePoint(ReadWhile(char.IsAsciiHexDigit)), "}");
        }

        var escaped = Current switch
        {
            'n' => "\n",
            'r' => "\r",
            't' => "\t",
            '\\' or '\'' or '$' => $"{Current}",
            _ => throw Expected("an escape sequence"),
        };
        Index++;
        return escaped;
    }
}
