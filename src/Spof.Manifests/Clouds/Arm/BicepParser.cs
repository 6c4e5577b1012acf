using System.Text;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Bicep 0.49, templates and files of parameters. Types are passed over: of them only counts whether they allow null.</summary>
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
            var name = ReadWord();
            while (TakeHere("::"))
            {
                name += "::" + ReadWord();
            }

            return Take("=>") ? new Lambda([name], ReadExpression())
                : !StartsLine && Take("(") ? new Call(name, [.. ReadItems(")", ReadExpression)])
                : new Variable(name);
        }

        if (Take("("))
        {
            var inside = ReadItems(")", ReadExpression);
            return Take("=>") ? new Lambda([.. inside.OfType<Variable>().Select(v => v.Name)], ReadExpression())
                : inside is [var only] ? only
                : throw Expected("'=>'");
        }

        return Current is '\'' or '$' ? ReadString()
            : Current == '{' ? ReadObject(null)
            : !Take("[") ? throw Expected("an expression")
            : Take("for") ? Before(new For(ReadLoop(), ReadExpression()), "]")
            : new ListExpression(ReadItems("]", () => Take("...") ? new Spread(ReadExpression()) : ReadExpression()));
    }

    /// <summary>After one safe access the rest of the chain is safe. A method is a function whose name begins with a dot.</summary>
    protected override Expression ReadAccesses(Expression target)
    {
        var isSafe = false;
        while (true)
        {
            if (!Sees("..") && Take("."))
            {
                isSafe |= Take("?");
                var name = ReadWord();
                target =
                    !TakeHere("(") ? new MemberAccess(target, new Literal(name), isSafe)
                    : target is Variable { Name: "sys" or "az" } ? new Call(name, [.. ReadItems(")", ReadExpression)])
                    : new Call("." + name, [target, .. ReadItems(")", ReadExpression)]);
            }
            else if (!StartsLine && Take("["))
            {
                isSafe |= Take("?");
                target = new MemberAccess(
                    target,
                    Before(Take("^") ? new Call("-", new Call("length", target), ReadExpression()) : ReadExpression(), "]"),
                    isSafe
                );
            }
            else if (StartsLine || Sees("!=") || Sees("!~") || !Take("!"))
            {
                return target;
            }
        }
    }

    private void ReadDeclaration()
    {
        var (isSecure, at, keyword) = (ReadDecorators().Contains("secure"), Here(), ReadWord());
        switch (keyword)
        {
            case "param":
                var (name, isNullable) = (ReadWord(), SkipType());
                _template.Parameters.Add(
                    new(
                        name,
                        Take("=") ? ReadExpression()
                            : isNullable ? new Literal(Value.Null)
                            : null,
                        isSecure,
                        at
                    )
                );
                break;
            case "var" or "output":
                (keyword == "var" ? _template.Variables : _template.Outputs)[Before(ReadTypedName(), "=")] = new(
                    null,
                    ReadExpression(),
                    at
                );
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

    /// <returns>True where it allows null.</returns>
    private bool SkipType()
    {
        var (last, open) = (' ', 0);
        while (Peek() != '\0' && (open > 0 || Current == '|' || !(StartsLine || Current is '=' or ',' or ')')))
        {
            last = Current;
            open +=
                last is '{' or '[' or '(' ? 1
                : last is '}' or ']' or ')' ? -1
                : 0;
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

    /// <summary>A nested resource takes over the condition of its parent; one that only names its parent does not.</summary>
    private ArmResource ReadResource(bool isModule, ArmResource? parent, SourcePosition? at)
    {
        var (symbol, type) = (ReadWord(), ReadName());
        var resource = new ArmResource(
            parent is null ? symbol : $"{parent.Symbol}::{symbol}",
            isModule ? ArmTemplate.DeploymentType : type.Split('@')[0],
            parent,
            at
        )
        {
            Source = isModule ? type : null,
            IsExisting = Before(Take("existing"), "="),
            Loop = Take("[") && Take("for") ? ReadLoop() : null,
            Condition = new Call("&&", parent?.Condition ?? new Literal(true), Take("if") ? ReadExpression() : new Literal(true)),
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

    /// <summary>Null for a nested resource.</summary>
    private Property? ReadProperty(ArmResource? owner)
    {
        ReadDecorators();
        var at = Here();
        var key =
            Take("...") ? null
            : Current == '\'' ? ReadString()
            : new Literal(ReadWord());
        if (owner is null || key is not Literal { Value.Data: "resource" } || Sees(":"))
        {
            return new(key is null ? null : Before(key, ":"), ReadExpression(), at);
        }

        Nested(() => ReadResource(isModule: false, owner, at));
        return null;
    }

    /// <summary>A text of several lines has no escapes; it interpolates after as many dollars as stand before it.</summary>
    private Expression ReadString()
    {
        var (at, dollars, isBlock) = (Here(), ReadWhile(c => c == '$'), TakeHere("'''"));
        var (opening, closing) = !isBlock ? ("${", "'") : (dollars == "" ? "\0" : dollars + "{", "'''");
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
            else
            {
                _ = !isBlock && TakeHere("\\") ? literal.Append(ReadEscape()) : literal.Append(Text[Index++]);
            }
        }

        parts.Add(new Literal(new(literal.ToString(), at)));
        return parts is [var only] ? only : new Call(Call.Interpolate, [.. parts]);
    }

    private string ReadEscape() =>
        TakeHere("u{") ? Before(CodePoint(ReadWhile(char.IsAsciiHexDigit)), "}")
        : TakeHere("n") ? "\n"
        : TakeHere("r") ? "\r"
        : TakeHere("t") ? "\t"
        : Current is '\\' or '\'' or '$' ? $"{Text[Index++]}"
        : throw Expected("an escape sequence");
}
