namespace SpofAnalyzers.Entries;

/// <summary>
/// Tells the type of an expression from what is written: declarations, constructions, and what our own methods return. Null where that does not
/// say it.
/// </summary>
internal sealed class ExpressionTypes(ProgramCode code)
{
    /// <summary>Expressions that are followed into each other; the type of deeper ones is not known.</summary>
    private const int MaxDepth = 64;

    private static readonly CodeType Text = new("string");

    /// <summary>By the type that has them; for what is no class also by who asks, for a decorator is given another class than others are.</summary>
    private readonly Dictionary<Work, Dictionary<string, CodeType?>> _members = [];
    private (CodeType Type, CodeType? Asker, Dictionary<string, CodeType?> Members) _lastAsked;
    private int _depth;

    public KnownInFrames<CodeType?> Known { get; } = new();

    /// <param name="expression">The expression.</param>
    /// <param name="frame">The code that it stands in.</param>
    public CodeType? TypeOf(ExpressionSyntax expression, Frame frame)
    {
        // Variables and members are kept by themselves, and the rest leads to them at once.
        var known = expression
            is InvocationExpressionSyntax
                or BaseObjectCreationExpressionSyntax
                or MemberAccessExpressionSyntax { Expression: not SimpleNameSyntax }
            ? Known.In(frame)
            : null;
        if (known is not null && known.TryGetValue(expression, out var found))
        {
            return found;
        }

        if (_depth >= MaxDepth)
        {
            return null;
        }

        known?[expression] = null; // What refers to itself says nothing.
        _depth++;
        found = Find(expression, frame);
        _depth--;
        known?[expression] = found;
        return found;
    }

    /// <summary>The type of what a function returns, by its first answer that shows one; null where none does.</summary>
    public CodeType? ResultOf(SyntaxNode function, Frame frame) => FirstType(AnswersOf(function), frame);

    /// <summary>All that a function may return, one for each branch.</summary>
    public static IEnumerable<ExpressionSyntax> AnswersOf(SyntaxNode function) =>
        function switch
        {
            AnonymousFunctionExpressionSyntax { ExpressionBody: { } body } => Branches(body),
            MethodDeclarationSyntax { ExpressionBody.Expression: var body } => Branches(body),
            PropertyDeclarationSyntax { ExpressionBody.Expression: var body } => Branches(body),
            PropertyDeclarationSyntax { Initializer.Value: var value } => Branches(value),
            _ => function
                .DescendantNodes(n =>
                    n == function || n is not (AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax)
                )
                .OfType<ReturnStatementSyntax>()
                .SelectMany(r => r.Expression is { } returned ? Branches(returned) : []),
        };

    private static IEnumerable<ExpressionSyntax> Branches(ExpressionSyntax answer) =>
        answer switch
        {
            ParenthesizedExpressionSyntax { Expression: var inner } => Branches(inner),
            ConditionalExpressionSyntax choice => Branches(choice.WhenTrue).Concat(Branches(choice.WhenFalse)),
            SwitchExpressionSyntax choice => choice.Arms.SelectMany(a => Branches(a.Expression)),
            _ => [answer],
        };

    /// <summary>The type that an expression names, as in <c>Store.Configure()</c>; null for a value.</summary>
    public CodeType? Named(ExpressionSyntax expression, Frame frame) =>
        expression switch
        {
            PredefinedTypeSyntax predefined => code.Types.Read(predefined, frame.Arguments),
            SimpleNameSyntax name when !IsValue(name, frame) => code.Types.Read(name, frame.Arguments) is { } type
            && (type.Declared is not null || type.Client is not null || type.Arguments.Length > 0)
                ? type
                : null,
            MemberAccessExpressionSyntax { Name: var name, Expression: var space } when IsNamespace(space, frame) =>
                code.Types.Read(name, frame.Arguments) is { Declared: not null } type ? type : null,
            _ => null,
        };

    /// <summary>What awaiting, enumerating or opening a value gives.</summary>
    public static CodeType? Inner(CodeType? type, string wrapper) =>
        type is null ? null
        : type.Name.StartsWith(wrapper, StringComparison.Ordinal) && type.Arguments is [.., var inner]
            ? inner.WithClient(inner.Client ?? type.Client)
        : type;

    /// <summary>One element of a sequence; of services that only an interface tells, each one.</summary>
    public static CodeType? ElementOf(CodeType? type) =>
        type is not { Declared: null, Arguments: [.., var element] } ? null
        : element is { IsConcrete: false, Declared: not null, Key: null } ? element.WithKey(CodeType.Each)
        : element;

    private bool IsNamespace(ExpressionSyntax space, Frame frame) =>
        space is IdentifierNameSyntax or MemberAccessExpressionSyntax
        && FirstNameOf(space) is { } first
        && char.IsUpper(first.Identifier.ValueText.FirstOrDefault())
        && code.Locals.Find(first.Identifier.ValueText, first) is null
        && frame.Owner?.Declared?.MembersNamed(first.Identifier.ValueText).Length is null or 0;

    private static IdentifierNameSyntax? FirstNameOf(ExpressionSyntax names) =>
        names switch
        {
            MemberAccessExpressionSyntax access => FirstNameOf(access.Expression),
            AliasQualifiedNameSyntax { Name: var first } => first as IdentifierNameSyntax,
            _ => names as IdentifierNameSyntax,
        };

    private bool IsValue(SimpleNameSyntax name, Frame frame) =>
        code.Locals.Find(name.Identifier.ValueText, name) is not null || OwnMember(name.Identifier.ValueText, frame) is not null;

    private CodeType? FirstType(IEnumerable<ExpressionSyntax> values, Frame frame) =>
        values.Select(v => TypeOf(v, frame)).FirstOrDefault(t => t is not null);

    private static CodeType? Self(Frame frame) => frame.This ?? frame.Owner;

    private CodeType? Find(ExpressionSyntax expression, Frame frame)
    {
        switch (expression)
        {
            case ParenthesizedExpressionSyntax parenthesized:
                return TypeOf(parenthesized.Expression, frame);
            case PostfixUnaryExpressionSyntax postfix:
                return TypeOf(postfix.Operand, frame);
            case WithExpressionSyntax copy:
                return TypeOf(copy.Expression, frame);
            case AwaitExpressionSyntax await:
                return Inner(Inner(TypeOf(await.Expression, frame), "Task"), "ValueTask");
            case CastExpressionSyntax cast:
                return cast.Type is IdentifierNameSyntax { Identifier.ValueText: "dynamic" }
                    ? TypeOf(cast.Expression, frame)
                    : Seen(cast.Expression, cast.Type, frame);
            case BinaryExpressionSyntax { RawKind: (int)SyntaxKind.AsExpression, Right: TypeSyntax wanted } view:
                return Seen(view.Left, wanted, frame);
            case BinaryExpressionSyntax { RawKind: (int)SyntaxKind.CoalesceExpression } either:
                return TypeOf(either.Left, frame) ?? TypeOf(either.Right, frame);
            case ConditionalExpressionSyntax choice:
                return TypeOf(choice.WhenTrue, frame) ?? TypeOf(choice.WhenFalse, frame);
            case SwitchExpressionSyntax choice:
                return FirstType(choice.Arms.Select(a => a.Expression), frame);
            case AssignmentExpressionSyntax assignment:
                return TypeOf(assignment.Right, frame);
            case QueryExpressionSyntax query:
                return TypeOf(query.FromClause.Expression, frame);
            case BaseObjectCreationExpressionSyntax creation:
                var made = code.Types.Read(TreeNames.TypeOf(creation), frame.Arguments);
                return made is { Declared: null, HasOpenClient: true }
                    ? made.WithClient(code.Clients.MadeBy(creation) ?? ClientOf(creation.ArgumentList, frame) ?? made.Client)
                    : made;
            case ArrayCreationExpressionSyntax array:
                return code.Types.Read(array.Type, frame.Arguments);
            case TypeOfExpressionSyntax { Type: var operand }:
                return code.Types.Read(operand, frame.Arguments) is { } named ? new CodeType("Type", [named]) : null;
            case LiteralExpressionSyntax literal:
                return literal.Token.Value switch
                {
                    string => Text,
                    int => new("int"),
                    double => new("double"),
                    bool => new("bool"),
                    _ => null,
                };
            case InterpolatedStringExpressionSyntax:
                return Text;
            case ThisExpressionSyntax:
                return frame.This;
            case ConditionalAccessExpressionSyntax access:
                return TypeOf(access.WhenNotNull, frame);
            case ElementAccessExpressionSyntax element:
                return ElementOf(TypeOf(element.Expression, frame));
            case InvocationExpressionSyntax call:
                return new CallAnswers(code, frame).TypeOf(call);
            case SimpleNameSyntax name:
                return code.Locals.Find(name.Identifier.ValueText, name) is { } declaration
                    ? Variable(declaration, frame)
                    : OwnMember(name.Identifier.ValueText, frame);
            case MemberAccessExpressionSyntax access:
                return Accessed(Named(access.Expression, frame) ?? TypeOf(access.Expression, frame), access.Name, frame);
            case MemberBindingExpressionSyntax binding:
                return Accessed(ReceiverOf(binding, frame), binding.Name, frame);
            default:
                return null;
        }
    }

    /// <summary>Bases and accessors of the framework hand the request out, so that its type is often not written.</summary>
    private CodeType? Accessed(CodeType? owner, SimpleNameSyntax member, Frame frame) =>
        (owner, member.Identifier.ValueText) switch
        {
            (null or { Name: "HttpContext" }, "Session") when code.Declared.CallsNamed("AddSession").Count > 0 =>
                code.Types.OfLibrary(ClientTypes.Session, member),
            (null, _) => null,
            var (type, name) => MemberOf(type, name, frame),
        };

    /// <summary>The type of what stands before a <c>?.</c>.</summary>
    public CodeType? ReceiverOf(MemberBindingExpressionSyntax binding, Frame frame) =>
        binding
            .Ancestors()
            .OfType<ConditionalAccessExpressionSyntax>()
            .FirstOrDefault(a => a.WhenNotNull.Span.Contains(binding.Span))
            is { } access
            ? TypeOf(access.Expression, frame)
            : null;

    /// <summary>A value taken for another type asks what it asked before.</summary>
    private CodeType? Seen(ExpressionSyntax value, TypeSyntax type, Frame frame) =>
        code.Types.Read(type, frame.Arguments) is { Client: null, Declared: null } seen
            ? seen.WithClient(TypeOf(value, frame)?.Client)
            : code.Types.Read(type, frame.Arguments);

    /// <summary>What a library's object is made of asks through it: a command through its connection, a generated client through its channel.</summary>
    private string? ClientOf(ArgumentListSyntax? arguments, Frame frame) =>
        arguments
            ?.Arguments.Select(a => TypeOf(a.Expression, frame))
            .FirstOrDefault(t => t is { Declared: null, Client: not null })
            ?.Client;

    private CodeType? OwnMember(string name, Frame frame) => Self(frame) is { } self ? MemberOf(self, name, frame) : null;

    private CodeType? Variable(SyntaxNode declaration, Frame frame)
    {
        var known = Known.In(frame);
        if (!known.TryGetValue(declaration, out var type))
        {
            known[declaration] = null;
            known[declaration] = type = TypeOfVariable(declaration, frame);
        }

        return type;
    }

    private CodeType? TypeOfVariable(SyntaxNode declaration, Frame frame)
    {
        switch (declaration)
        {
            case ParameterSyntax parameter:
                return frame.Given.TryGetValue(parameter.Identifier.ValueText, out var given) ? given
                    : code.Types.Read(parameter.Type, frame.Arguments) is { } written
                        ? written.WithKey(KeyOf(parameter.AttributeLists))
                    : new CallAnswers(code, frame).ArgumentOf(parameter);
            case VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax { Type: var type } } variable:
                var value = variable.Initializer is { Value: var initial } ? TypeOf(initial, frame) : null;
                return code.Types.Read(type, frame.Arguments) is { } declared && value?.SaysMoreThan(declared) != true
                    ? declared
                    : value;
            case ForEachStatementSyntax loop:
                return code.Types.Read(loop.Type, frame.Arguments) ?? ElementOf(TypeOf(loop.Expression, frame));
            case FromClauseSyntax range:
                return code.Types.Read(range.Type, frame.Arguments) ?? ElementOf(TypeOf(range.Expression, frame));
            case SingleVariableDesignationSyntax { Parent: DeclarationPatternSyntax { Type: var type } }:
                return code.Types.Read(type, frame.Arguments);
            case SingleVariableDesignationSyntax { Parent: DeclarationExpressionSyntax { Type: var type } }:
                return code.Types.Read(type, frame.Arguments);
            default:
                return null;
        }
    }

    /// <summary>The type of a field or property; of a library's object what is known of it.</summary>
    private CodeType? MemberOf(CodeType type, string name, Frame frame)
    {
        if (type.Declared is null)
        {
            return CallAnswers.MemberOf(type, name);
        }

        var asker = type.IsConcrete ? null : frame.Owner;
        if (!ReferenceEquals(type, _lastAsked.Type) || !ReferenceEquals(asker, _lastAsked.Asker))
        {
            _lastAsked = (type, asker, _members.GetOrAdd(new(null, type, asker), static _ => new(StringComparer.Ordinal)));
        }

        var known = _lastAsked.Members;
        if (!known.TryGetValue(name, out var found))
        {
            known[name] = null;
            known[name] = found = DeclaredMember(type, name, frame);
        }

        return found;
    }

    private CodeType? DeclaredMember(CodeType type, string name, Frame frame)
    {
        foreach (var (member, owner) in code.Hierarchy.Members(type, name))
        {
            var arguments = Frame.TypeArgumentsOf(owner);
            var inside = Frame.OfMember(member, owner, type);
            switch (member)
            {
                case PropertyDeclarationSyntax property:
                    var declared = code.Types.Read(property.Type, arguments);
                    var client = type.Client
                        ?? (
                            owner.Declared!.IsInterface && declared is { Declared: null }
                                ? code
                                    .Services.Provide(type, frame.Owner)
                                    .All.Select(p => p.Type?.Client)
                                    .FirstOrDefault(c => c is not null)
                                : null
                        );
                    return declared?.Declared is null && client is not null ? declared?.WithClient(client)
                        : declared is { IsConcrete: false, HasOpenClient: true }
                            ? ResultOf(property, inside) ?? Assigned(owner, name, inside) ?? declared
                        : declared;
                case FieldDeclarationSyntax field:
                    return Assigned(owner, name, inside) ?? code.Types.Read(field.Declaration.Type, arguments);
            }
        }

        foreach (var owner in code.Hierarchy.Supertypes(type))
        {
            foreach (var parameter in owner.Declared?.PrimaryParameters?.Parameters ?? default)
            {
                if (parameter.Identifier.ValueText == name)
                {
                    return code
                        .Types.Read(parameter.Type, Frame.TypeArgumentsOf(owner))
                        ?.WithKey(KeyOf(parameter.AttributeLists));
                }
            }
        }

        return type.Client is not null ? CallAnswers.MemberOf(type, name) : null;
    }

    /// <summary>What a field or property is set to where that says more than its declaration: the parameter of a constructor with its key, a construction.</summary>
    private CodeType? Assigned(CodeType owner, string name, Frame inside)
    {
        foreach (var part in owner.Declared!.Parts)
        {
            foreach (var assignment in TreeNames.NamesInFile(part.SyntaxTree, code.CancellationToken).Assignments(name))
            {
                if (part.Span.Contains(assignment.Span) && Telling(assignment.Right) is { } found)
                {
                    return found;
                }
            }

            if (
                inside.Code is FieldDeclarationSyntax field
                && field.Parent == part
                && field.Declaration.Variables.First(v => v.Identifier.ValueText == name).Initializer is { Value: var initial }
                && Telling(initial) is { } first
            )
            {
                return first;
            }
        }

        return null;

        CodeType? Telling(ExpressionSyntax value) =>
            TypeOf(value, inside.Inner(Declarations.MemberAround(value))) is { } type
            && (type.Key is not null || !type.HasOpenClient || type.IsConcrete || type.Name == "Type")
                ? type
                : null;
    }

    /// <summary>The key that an attribute asks for: <c>[FromKeyedServices("archive")]</c>.</summary>
    public static string? KeyOf(SyntaxList<AttributeListSyntax> attributes)
    {
        if (attributes.Count == 0)
        {
            return null;
        }

        foreach (var attribute in attributes.SelectMany(l => l.Attributes))
        {
            if (
                TreeNames.NameOf(attribute.Name) is "FromKeyedServices" or "FromKeyedServicesAttribute"
                && attribute.ArgumentList?.Arguments.FirstOrDefault() is { Expression: var key }
            )
            {
                return RegistrationReader.KeyOf(key);
            }
        }

        return null;
    }
}
