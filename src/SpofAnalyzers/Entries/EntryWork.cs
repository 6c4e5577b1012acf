namespace SpofAnalyzers.Entries;

/// <summary>Puts together what runs for an entry: the object that is made for it, its method, and the services that the method is handed.</summary>
internal sealed class EntryWork(ProgramCode code)
{
    /// <summary>The work of a method on an object that is made for it.</summary>
    public IEnumerable<Work> OfMethod(CodeType type, MethodDeclarationSyntax method, CodeType owner) =>
        [new Work(null, type), new Work(Frame.OfMember(method, owner, type)), .. Handed(method.ParameterList.Parameters, Frame.TypeArgumentsOf(owner))];

    /// <summary>The work of all methods of that name that a class has; a method that overrides another takes its place.</summary>
    public IEnumerable<Work> OfMethods(CodeType type, string name)
    {
        yield return new Work(null, type);
        var nearest = default(CodeType);
        foreach (var (member, owner) in code.Hierarchy.Members(type, name))
        {
            if (member is MethodDeclarationSyntax method && (nearest is null || nearest.Equals(owner)) && (method.Body is not null || method.ExpressionBody is not null))
            {
                nearest = owner;
                yield return new Work(Frame.OfMember(method, owner, type));
            }
        }
    }

    /// <summary>The work of what is given to a call as a handler: a function, or a method by its name.</summary>
    public IEnumerable<Work> OfHandler(ExpressionSyntax handler, Frame frame)
    {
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

    /// <summary>The code around a node, on an object of the class that holds it.</summary>
    public Frame FrameOf(SyntaxNode node)
    {
        var owner = code.Types.Around(node);
        return Frame.OfMember(Declarations.MemberAround(node), owner, owner);
    }

    /// <summary>The parameters that the container fills.</summary>
    private IEnumerable<Work> Handed(SeparatedSyntaxList<ParameterSyntax> parameters, ImmutableDictionary<string, CodeType> arguments)
    {
        foreach (var parameter in parameters)
        {
            if (code.Types.Read(parameter.Type, arguments)?.WithKey(ExpressionTypes.KeyOf(parameter.AttributeLists)) is { } type && code.Services.Knows(type))
            {
                yield return new Work(null, type);
            }
        }
    }

    private Frame? MethodNamed(ExpressionSyntax handler, Frame frame)
    {
        var name = (handler as SimpleNameSyntax ?? (handler as MemberAccessExpressionSyntax)?.Name)?.Identifier.ValueText;
        if (name is null)
        {
            return null;
        }

        if (handler is SimpleNameSyntax && code.Locals.Find(name, handler) is LocalFunctionStatementSyntax local)
        {
            return frame.Inner(local);
        }

        var owner = handler is MemberAccessExpressionSyntax { Expression: var target }
            ? code.Expressions.Named(target, frame) ?? code.Expressions.TypeOf(target, frame) : frame.This ?? frame.Owner;
        return owner is null ? null : code.Hierarchy.Members(owner, name).Where(m => m.Member is MethodDeclarationSyntax)
            .Select(m => Frame.OfMember(m.Member, m.Owner, owner)).FirstOrDefault();
    }
}
