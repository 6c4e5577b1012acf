using System.Text;
using System.Text.RegularExpressions;
using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Arm;

/// <summary>Parses Bicep 0.49 templates and parameter files. Types are skipped, except for their nullability and secure parts.</summary>
internal sealed partial class BicepParser(string text, SourcePosition? start) : ExpressionParser(text, start)
{
    private readonly ArmTemplate _template = new(start?.Path);

    protected override bool IsAtListItemStart => IsAtLineStart;

    public ArmTemplate ReadFile()
    {
        ReadDeclarations(ReadDeclaration);

        // A syntax error drops a resource together with the nested ones that were read before the error.
        var fullyParsed = _template.Resources.ToHashSet();
        _template.Resources.RemoveAll(resource => !IsFullyParsedWithAncestors(resource));
        return _template with { Errors = Errors };

        bool IsFullyParsedWithAncestors(ArmResourceDeclaration? resource) =>
            resource is null || (fullyParsed.Contains(resource) && IsFullyParsedWithAncestors(resource.Parent));
    }

    protected override Expression ReadOperand()
    {
        if (IsIdentifierChar(CurrentChar))
        {
            return ReadIdentifierExpression();
        }

        if (TryConsume("("))
        {
            return ReadParenthesizedOrLambda();
        }

        if (CurrentChar is '\'' or '$')
        {
            return ReadString();
        }

        if (CurrentChar == '{')
        {
            return ReadObject(null);
        }

        return TryConsume("[") ? ReadArrayOrLoop() : throw CreateExpectedError("an expression");
    }

    /// <summary>Reads a chain of member and index accesses. After one safe access (<c>.?</c>), the rest is also safe.</summary>
    protected override Expression ReadPostfixOperations(Expression target)
    {
        var isSafe = false;
        while (true)
        {
            if (!IsNextToken("..") && TryConsume("."))
            {
                isSafe |= TryConsume("?");
                var name = ReadIdentifier();
                target = TryConsumeAdjacent("(")
                    ? ReadMethodCall(target, name)
                    : new MemberAccessExpression(target, new LiteralExpression(name), isSafe);
            }
            else if (!IsAtLineStart && TryConsume("["))
            {
                isSafe |= TryConsume("?");
                var index = TryConsume("^")
                    ? new CallExpression("-", new CallExpression("length", target), ReadExpression())
                    : ReadExpression();
                target = new MemberAccessExpression(target, ExpectAfter(index, "]"), isSafe);
            }
            else if (IsAtLineStart || IsNextToken("!=") || IsNextToken("!~") || !TryConsume("!"))
            {
                // No further access follows. A non-null assertion (!) is consumed by the condition above, and the loop continues.
                return target;
            }
        }
    }

    /// <summary>Reads a variable, a function call, or a lambda with one parameter.</summary>
    private Expression ReadIdentifierExpression()
    {
        var name = ReadIdentifier();
        while (TryConsumeAdjacent("::"))
        {
            name += "::" + ReadIdentifier();
        }

        if (TryConsume("=>"))
        {
            return new LambdaExpression([name], ReadExpression());
        }

        return !IsAtLineStart && TryConsume("(")
            ? new CallExpression(name, [.. ReadItems(")", ReadExpression)])
            : new VariableExpression(name);
    }

    private Expression ReadParenthesizedOrLambda()
    {
        var items = ReadItems(")", ReadExpression);
        if (TryConsume("=>"))
        {
            return new LambdaExpression([.. items.OfType<VariableExpression>().Select(v => v.Name)], ReadExpression());
        }

        return items is [var only] ? only : throw CreateExpectedError("'=>'");
    }

    private Expression ReadArrayOrLoop()
    {
        if (TryConsume("for"))
        {
            return ExpectAfter(new ForExpression(ReadLoop(), ReadExpression()), "]");
        }

        return new ListExpression(
            ReadItems("]", () => TryConsume("...") ? new SpreadExpression(ReadExpression()) : ReadExpression())
        );
    }

    /// <summary>Reads the arguments of a method, which is represented as a function whose name starts with a dot.</summary>
    private CallExpression ReadMethodCall(Expression target, string name) =>
        target is VariableExpression { Name: "sys" or "az" }
            ? new CallExpression(name, [.. ReadItems(")", ReadExpression)])
            : new CallExpression("." + name, [target, .. ReadItems(")", ReadExpression)]);

    private void ReadDeclaration()
    {
        var isSecure = ReadDecorators().Contains("secure");
        var at = GetCurrentPosition();
        var keyword = ReadIdentifier();
        switch (keyword)
        {
            case "param":
                var parameter = new ArmParameterDeclaration(ReadIdentifier(), Default: null, at);
                var isNullable = ReadType(parameter.TypeName, isSecure);
                var implicitDefault = isNullable ? new LiteralExpression(Value.Null) : null;
                _template.Parameters.Add(parameter with { Default = TryConsume("=") ? ReadExpression() : implicitDefault });
                break;
            case "type":
                ReadType(ExpectAfter(ReadIdentifier(), "="), isSecure);
                break;
            case "var" or "output":
                var declarations = keyword == "var" ? _template.Variables : _template.Outputs;
                var declaredName = ExpectAfter(ReadTypedName(), "=");
                declarations[declaredName] = new(null, ReadExpression(), at);
                _template.SecureOutputs.UnionWith(isSecure ? [declaredName] : []);
                break;
            case "func":
                var function = ExpectAfter(ReadIdentifier(), "(");
                var parameters = ReadItems(")", ReadTypedName);
                ExpectAfter(SkipType(), "=>");
                _template.Variables[function] = new(null, new LambdaExpression(parameters, ReadExpression()), at);
                break;
            case "resource" or "module":
                ReadResource(isModule: keyword == "module", parent: null, at);
                break;
            case "import" when Peek() is '{' or '*':
                var names = ExpectAfter(TryConsume("{") ? ReadItems("}", ReadImport) : [ReadImport()], "from");
                var file = ReadIdentifierOrString();
                _template.Imports.AddRange(names.Select(n => (n.Alias, n.Name, file)));
                _template.TypeParts.AddRange(names.Select(n => new ArmTypePart(n.Alias, "", n.Name ?? "")));
                break;
            case "using":
                _template.Using = (ReadIdentifierOrString(), at);
                SkipType();
                break;
            case "extends":
                _template.Extends = (ReadIdentifierOrString(), at);
                SkipType();
                break;
            case "metadata" or "targetScope" or "extension" or "extensionConfig" or "provider" or "import" or "assert" or "test":
                do
                {
                    SkipType();
                } while (TryConsume("="));
                break;
            default:
                throw new EvaluationException("a declaration is expected here", at);
        }
    }

    private (string? Name, string Alias) ReadImport()
    {
        var name = TryConsume("*") ? null : ReadIdentifierOrString();
        var alias = TryConsume("as") ? ReadIdentifier() : name;
        return (name, alias ?? "");
    }

    private List<string?> ReadDecorators()
    {
        var names = new List<string?>();
        while (TryConsume("@"))
        {
            names.Add((ReadExpression() as CallExpression)?.Name);
        }

        return names;
    }

    private string ReadIdentifierOrString() =>
        Peek() != '\''
            ? ReadIdentifier()
            : (ReadString() as LiteralExpression)?.Value.Text ?? throw CreateExpectedError("a constant string");

    private string ReadTypedName()
    {
        var name = ReadIdentifier();
        SkipType();
        return name;
    }

    /// <summary>Adds a type expression to <see cref="ArmTemplate.TypeParts"/>, and returns whether the type is nullable.</summary>
    private bool ReadType(string owner, bool isSecure)
    {
        var start = Index;
        var isNullable = SkipType();
        var type = Text[start..Index];
        var names = isSecure ? [ArmTypePart.Secure] : GetWordRegex().Matches(type.Split('{')[0]).Select(word => word.Value);
        _template.TypeParts.AddRange(names.Select(name => new ArmTypePart(owner, "", name)));
        foreach (Match property in GetTypePropertyRegex().Matches(type))
        {
            var typeName = property.Groups["secure"].Success ? ArmTypePart.Secure : property.Groups["type"].Value;
            _template.TypeParts.Add(new(owner, property.Groups["name"].Value, typeName));
        }

        return isNullable;
    }

    /// <summary>Matches a property of an object type, with <c>@secure()</c> and the decorators and comments after that.</summary>
    [GeneratedRegex(
        """(?<secure>@(?:sys\.)?secure\(\)(?:\s|//.*\n|@[\w.]+\((?:[^()']|'[^']*')*\))*)?'?(?<name>[\w*-]+)'?[ \t]*:[ \t]*(?:\w+\.)?(?<type>\w*)""",
        RegexOptions.NonBacktracking
    )]
    private static partial Regex GetTypePropertyRegex();

    [GeneratedRegex(@"\w+")]
    private static partial Regex GetWordRegex();

    /// <summary>Skips a type expression and returns whether the type is nullable.</summary>
    private bool SkipType()
    {
        var (last, depth) = (' ', 0);
        while (Peek() != '\0' && (depth > 0 || CurrentChar == '|' || !(IsAtLineStart || CurrentChar is '=' or ',' or ')')))
        {
            last = CurrentChar;
            depth += last switch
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

        return depth == 0 ? last == '?' : throw CreateExpectedError("a closing bracket");
    }

    private LoopClause ReadLoop()
    {
        var names = ExpectAfter(TryConsume("(") ? ReadItems(")", ReadIdentifier) : [ReadIdentifier()], "in");
        return new(names.ElementAtOrDefault(1), names.FirstOrDefault(""), ExpectAfter(ReadExpression(), ":"));
    }

    /// <summary>
    /// Reads a resource or module. A nested resource inherits its parent's condition; one with a <c>parent</c> property does not.
    /// </summary>
    private ArmResourceDeclaration ReadResource(bool isModule, ArmResourceDeclaration? parent, SourcePosition? at)
    {
        var symbol = ReadIdentifier();
        var typeOrSource = ReadIdentifierOrString();
        var qualifiedSymbol = parent is null ? symbol : $"{parent.SymbolicName}::{symbol}";
        var type = isModule ? ArmTemplate.DeploymentType : typeOrSource.Split('@')[0];
        var isExisting = ExpectAfter(TryConsume("existing"), "=");
        var loop = TryConsume("[") && TryConsume("for") ? ReadLoop() : null;
        var condition = TryConsume("if") ? ReadExpression() : new LiteralExpression(true);
        var resource = new ArmResourceDeclaration(qualifiedSymbol, type, parent, at)
        {
            ModuleSource = isModule ? typeOrSource : null,
            ApiVersion = isModule ? null : typeOrSource.Split('@').ElementAtOrDefault(1),
            IsExisting = isExisting,
            Loop = loop,
            Condition = new CallExpression("&&", parent?.Condition ?? new LiteralExpression(true), condition),
        };
        resource.Body = ReadObject(resource);
        _template.Resources.Add(resource.Loop is null ? resource : ExpectAfter(resource, "]"));
        return resource;
    }

    private ObjectExpression ReadObject(ArmResourceDeclaration? owner)
    {
        Expect("{");
        return new([.. ReadItems("}", () => ReadProperty(owner)).OfType<ObjectPropertySyntax>()]);
    }

    /// <summary>Reads an object property, or reads a nested resource and returns null.</summary>
    private ObjectPropertySyntax? ReadProperty(ArmResourceDeclaration? owner)
    {
        ReadDecorators();
        var at = GetCurrentPosition();
        var key = TryConsume("...") ? null : ReadPropertyKey();
        if (owner is null || key is not LiteralExpression { Value.Data: "resource" } || IsNextToken(":"))
        {
            return new(key is null ? null : ExpectAfter(key, ":"), ReadExpression(), at);
        }

        ReadWithDepthLimit(() => ReadResource(isModule: false, owner, at));
        return null;
    }

    private Expression ReadPropertyKey() => CurrentChar == '\'' ? ReadString() : new LiteralExpression(ReadIdentifier());

    /// <summary>
    /// Reads a string. A multi-line string has no escapes, and its interpolations start with as many dollar signs as precede it.
    /// </summary>
    private Expression ReadString()
    {
        var at = GetCurrentPosition();
        var dollars = ReadWhile(c => c == '$');
        var isMultiline = TryConsumeAdjacent("'''");

        // Without leading dollar signs, a multi-line string has no interpolation, so use an opening that does not occur in text.
        var multilineOpening = dollars == "" ? "\0" : dollars + "{";
        var (opening, closing) = isMultiline ? (multilineOpening, "'''") : ("${", "'");
        var (parts, literal) = (new List<Expression>(), new StringBuilder());
        TryConsumeAdjacent(isMultiline ? "\n" : "'");
        while ((isMultiline && RemainingText.StartsWith("''''")) || !TryConsumeAdjacent(closing))
        {
            if (TryConsumeAdjacent(opening))
            {
                parts.AddRange(new LiteralExpression(new(literal.ToString(), at)), ExpectAfter(ReadExpression(), "}"));
                literal.Clear();
            }
            else if (CurrentChar == '\0' || (CurrentChar == '\n' && !isMultiline))
            {
                throw CreateExpectedError("the end of the string");
            }
            else if (!isMultiline && TryConsumeAdjacent("\\"))
            {
                literal.Append(ReadEscape());
            }
            else
            {
                literal.Append(Text[Index++]);
            }
        }

        parts.Add(new LiteralExpression(new(literal.ToString(), at)));
        return parts is [var only] ? only : new CallExpression(CallExpression.InterpolationOperator, [.. parts]);
    }

    private string ReadEscape()
    {
        if (TryConsumeAdjacent("u{"))
        {
            return ExpectAfter(ParseHexCodePoint(ReadWhile(char.IsAsciiHexDigit)), "}");
        }

        var escaped = CurrentChar switch
        {
            'n' => "\n",
            'r' => "\r",
            't' => "\t",
            '\\' or '\'' or '$' => $"{CurrentChar}",
            _ => throw CreateExpectedError("an escape sequence"),
        };
        Index++;
        return escaped;
    }
}
