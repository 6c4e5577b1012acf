namespace SpofAnalyzers.Entries;

/// <summary>Puts together what runs for an entry: the object that is made for it, its method, and the services that the method is handed.</summary>
internal sealed class EntryWork(ProgramCode code)
{
    /// <summary>The work of a method on an object that is made for it.</summary>
    public IEnumerable<Work> OfMethod(CodeType type, MethodDeclarationSyntax method, CodeType owner) =>
        [
            new Work(null, type),
            new Work(Frame.OfMember(method, owner, type)),
            .. Handed(method.ParameterList.Parameters, Frame.TypeArgumentsOf(owner)),
        ];

    /// <summary>The work of all methods of that name that a class has; a method that overrides another takes its place.</summary>
    public IEnumerable<Work> OfMethods(CodeType type, string name)
    {
        yield return new Work(null, type);
        var nearest = default(CodeType);
        foreach (var (member, owner) in code.Hierarchy.Members(type, name))
        {
            if (
                member is MethodDeclarationSyntax method
                && (nearest is null || nearest.Equals(owner))
                && (method.Body is not null || method.ExpressionBody is not null)
            )
            {
                nearest = owner;
                yield return new Work(Frame.OfMember(method, owner, type));
            }
        }
    }

    /// <summary>The work of what is given to a call as a handler: a function, or a method by its name.</summary>
    public IEnumerable<Work> OfHandler(ExpressionSyntax handler, Frame frame)
    {
        handler = (handler as CastExpressionSyntax)?.Expression ?? handler;
        var body = handler is AnonymousFunctionExpressionSyntax ? frame.Inner(handler) : MethodNamed(handler, frame);
        var parameters = body?.Code switch
        {
            ParenthesizedLambdaExpressionSyntax lambda => lambda.ParameterList.Parameters,
            MethodDeclarationSyntax method => method.ParameterList.Parameters,
            LocalFunctionStatementSyntax function => function.ParameterList.Parameters,
            _ => default,
        };
        return body is null ? [] : [new Work(body), .. Handed(parameters, body.Arguments)];
    }

    /// <summary>What runs for a step that a framework calls on an object of the class by one of some names; nothing where the class has no such method.</summary>
    public Work[] OfStep(CodeType? type, params string[] names) =>
        type?.Declared is null
            ? []
            :
            [
                .. ClassesFor(type)
                    .SelectMany(made => names.SelectMany(name => OfMethods(made, name)))
                    .Where(w => w.Body is not null),
            ];

    private IEnumerable<CodeType> ClassesFor(CodeType service) =>
        service.IsConcrete ? service.Alone : code.Services.Provide(service, null).All.Select(p => p.Type).OfType<CodeType>();

    /// <summary>Steps as one piece of work, which leads through the line that adds them and counts where its settings do.</summary>
    /// <param name="line">The call in the set-up.</param>
    /// <param name="steps">What it adds.</param>
    /// <param name="doubt">Why it is open whether they run; null where they do.</param>
    public Work AddedBy(SyntaxNode line, Work[] steps, string? doubt = null)
    {
        var when = code.Choices.OfSetup(line);
        return new(Body: null)
        {
            Steps = Array.ConvertAll(steps, step => new Link(step, null, doubt is null ? Need.Hard : Need.Unknown, doubt, line)
            {
                When = when,
            }),
        };
    }

    /// <summary>The calls of that name in the set-up of a production system: not in a method that nobody calls, and not for development alone.</summary>
    public IEnumerable<InvocationExpressionSyntax> SetUpCalls(string name) => code.Declared.CallsNamed(name).Where(IsSetUp);

    public bool IsSetUp(SyntaxNode line) =>
        code.Declared.IsCalled(Declarations.MemberAround(line)) && new Reachability(code, FrameOf(line)).MayRun(line);

    /// <summary>The classes that a call names: <c>Add&lt;Audit>()</c>, <c>Add(typeof(Audit))</c>, <c>Add(new Audit())</c>.</summary>
    public IEnumerable<CodeType> TypesGivenTo(InvocationExpressionSyntax call) =>
        TypesAmong(
            RegistrationReader.TypeArgumentsOf(call),
            call.ArgumentList.Arguments.Select(a => a.Expression),
            FrameOf(call)
        );

    /// <summary>The types of ours among type arguments, and those that values name or are made of.</summary>
    public IEnumerable<CodeType> TypesAmong(TypeArgumentListSyntax? written, IEnumerable<ExpressionSyntax> values, Frame frame) =>
        (written?.Arguments ?? default)
            .Concat(values.Select(v => (v as TypeOfExpressionSyntax)?.Type ?? (v as ObjectCreationExpressionSyntax)?.Type))
            .Select(type => code.Types.Read(type, frame.Arguments))
            .OfType<CodeType>()
            .Where(type => type.Declared is not null);

    /// <summary>The code around a node, on an object of the class that holds it.</summary>
    public Frame FrameOf(SyntaxNode node)
    {
        var owner = code.Types.Around(node);
        return Frame.OfMember(Declarations.MemberAround(node), owner, owner);
    }

    /// <summary>The parameters that the container fills.</summary>
    private IEnumerable<Work> Handed(
        SeparatedSyntaxList<ParameterSyntax> parameters,
        ImmutableDictionary<string, CodeType> arguments
    )
    {
        foreach (var parameter in parameters)
        {
            if (
                code.Types.Read(parameter.Type, arguments)?.WithKey(ExpressionTypes.KeyOf(parameter.AttributeLists)) is { } type
                && code.Services.Knows(type)
            )
            {
                yield return new Work(null, type);
            }
        }
    }

    /// <summary>The method or local function that a name stands for; null where it is a value.</summary>
    public Frame? MethodNamed(ExpressionSyntax handler, Frame frame)
    {
        var name = (handler as SimpleNameSyntax ?? (handler as MemberAccessExpressionSyntax)?.Name)?.Identifier.ValueText;
        if (name is null)
        {
            return null;
        }

        if (handler is SimpleNameSyntax && code.Locals.Find(name, handler) is { } local)
        {
            return local is LocalFunctionStatementSyntax ? frame.Inner(local) : null;
        }

        var owner = handler is MemberAccessExpressionSyntax { Expression: var target }
            ? code.Expressions.Named(target, frame) ?? code.Expressions.TypeOf(target, frame)
            : frame.This ?? frame.Owner;
        foreach (
            var type in owner?.Declared is null ? []
            : owner.Declared.IsInterface ? [.. ClassesFor(owner)]
            : owner.Alone
        )
        {
            if (code.Hierarchy.Members(type, name) is [(MethodDeclarationSyntax method, var of), ..])
            {
                return Frame.OfMember(method, of, type);
            }
        }

        return null;
    }
}
