namespace SpofAnalyzers.Entries;

/// <summary>Tells what type a call answers with, and what a function is handed by the call that it is given to.</summary>
internal sealed class CallAnswers(ProgramCode code, Frame frame)
{
    public CodeType? TypeOf(InvocationExpressionSyntax call)
    {
        if (code.Clients.MadeBy(call) is { } made)
        {
            return new CodeType("object", client: made);
        }

        var target = code.Calls.Find(call, frame);
        if (target.Bodies.Length > 0)
        {
            return AnswerOf(target.Bodies[0].Body);
        }

        var name = TreeNames.NameOf(call) ?? "Invoke";
        var written = RegistrationReader
            .TypeArgumentsOf(call)
            ?.Arguments.Select(a => code.Types.Read(a, frame.Arguments))
            .FirstOrDefault();
        var receiver = target.Receiver;
        return PassingCalls.Providers.Contains(name) ? Provided(call, name, written)
            : call.Expression is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: not "Invoke" }
            && receiver is { Name: "Func", Arguments: [.., var result] }
                ? result
            : name is "CreateDbContext" or "CreateDbContextAsync" && receiver is { Arguments: [var context] } ? context
            : name == "GetType" && receiver is not null ? new CodeType("Type", [receiver])
            : name == "MakeGenericType" && receiver is { Name: "Type", Arguments: [var open] }
                ? new CodeType("Type", [Closed(open, call)])
            : name is "ConfigureAwait" or "AsTask" or "ToList" or "ToArray" or "ToListAsync" or "ToArrayAsync"
            && receiver?.Client is null
                ? receiver
            : PassingCalls.AtHand.Contains(name) ? null
            : receiver?.Client is { } client && PassingCalls.Quiet.Contains(name)
                ? (written is null ? receiver : new CodeType("Set", [written])).WithClient(client)
            : PassingCalls.Elements.Contains(name) ? ExpressionTypes.ElementOf(receiver)?.WithClient(null)
            : name == "Select"
            && call.ArgumentList.Arguments is [{ Expression: AnonymousFunctionExpressionSyntax each }]
            && code.Expressions.ResultOf(each, frame) is { } mapped
                ? new CodeType("IEnumerable", [mapped])
            : name is "Where" or "OrderBy" or "OrderByDescending" or "Skip" or "Take" or "Distinct" ? receiver
            : written?.Declared is not null && (name == "Map" || !PassingCalls.KeepsFunctions(name)) ? written
            : null;
    }

    /// <summary>What is known of a property of a library's object.</summary>
    public static CodeType? MemberOf(CodeType type, string name) =>
        name is "Value" or "Result" or "Current" or "CurrentValue" && type.Arguments.Length > 0 ? type.Arguments[0]
        : type.Client is not null && PassingCalls.Quiet.Contains(name) && !PassingCalls.AtHand.Contains(name)
            ? new CodeType("object", client: type.Client)
        : null;

    /// <summary>The type of a parameter of a function that writes none: an element of the sequence that the function is asked about, or what our own method says.</summary>
    public CodeType? ArgumentOf(ParameterSyntax parameter)
    {
        if (
            parameter.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>()
            is not { Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } argument } function
        )
        {
            return null;
        }

        var target = code.Calls.Find(call, frame);
        if (target.Bodies is [{ Body: { Code: MethodDeclarationSyntax method } body }, ..])
        {
            var at = call.ArgumentList.Arguments.IndexOf(argument);
            var shift =
                method.ParameterList.Parameters.Count > 0
                && method.ParameterList.Parameters[0].Modifiers.Any(m => m.ValueText == "this")
                && call.Expression is MemberAccessExpressionSyntax
                    ? 1
                    : 0;
            var taken =
                at + shift < method.ParameterList.Parameters.Count
                    ? code.Types.Read(method.ParameterList.Parameters[at + shift].Type, body.Arguments)
                    : null;
            return taken is { Declared: null, Arguments.Length: > 0 } ? taken.Arguments[0] : null;
        }

        return
            function is SimpleLambdaExpressionSyntax or ParenthesizedLambdaExpressionSyntax { ParameterList.Parameters.Count: 1 }
            ? ExpressionTypes.ElementOf(target.Receiver)
            : null;
    }

    private CodeType? AnswerOf(Frame body)
    {
        var type = body.Code switch
        {
            MethodDeclarationSyntax method => method.ReturnType,
            LocalFunctionStatementSyntax function => function.ReturnType,
            _ => null,
        };
        var declared = code.Types.Read(type, body.Arguments);
        var plain = ExpressionTypes.Inner(ExpressionTypes.Inner(declared, "Task"), "ValueTask");
        return plain is null or { IsConcrete: false, HasOpenClient: true }
            ? code.Expressions.ResultOf(body.Code, body) is { } shown && (shown.Client is not null || shown.IsConcrete)
                ? shown
                : declared
            : declared;
    }

    /// <summary>The service that a call asks the container for.</summary>
    private CodeType? Provided(InvocationExpressionSyntax call, string name, CodeType? written)
    {
        var arguments = call.ArgumentList.Arguments;
        var service = written
            ?? arguments
                .Select(a =>
                    code.Expressions.TypeOf(a.Expression, frame) is { Name: "Type", Arguments: [var named] } ? named : null
                )
                .FirstOrDefault(t => t is not null)
            ?? Searched();
        var keyed = name.Contains("Keyed") ? arguments.LastOrDefault()?.Expression : null;
        service = keyed is null ? service : service?.WithKey(RegistrationReader.KeyOf(keyed));
        return name.EndsWith("Services", StringComparison.Ordinal) && service is not null
            ? new CodeType("IEnumerable", [service])
            : service;
    }

    /// <summary>
    /// What a dispatcher of our own looks for by reflection: it writes <c>typeof(IHandler&lt;&gt;)</c>, and is given the message.
    /// </summary>
    private CodeType? Searched()
    {
        var message = frame
            .Given.OrderBy(g => g.Key, StringComparer.Ordinal)
            .Select(g => g.Value)
            .FirstOrDefault(g => g.IsConcrete);
        var open = message is null
            ? null
            : frame
                .Code.DescendantNodes()
                .OfType<TypeOfExpressionSyntax>()
                .Select(t => t.Type)
                .OfType<GenericNameSyntax>()
                .FirstOrDefault(g => g.IsUnboundGenericName && g.Arity == 1);
        return open is null || code.Types.Read(open, frame.Arguments) is not { Declared: not null } handler
            ? null
            : new CodeType(handler.Name, [message!], handler.Declared, CodeType.Each);
    }

    /// <summary><c>typeof(IHandler&lt;&gt;).MakeGenericType(message.GetType())</c>.</summary>
    private CodeType Closed(CodeType open, InvocationExpressionSyntax call)
    {
        var arguments = call
            .ArgumentList.Arguments.Select(a => a.Expression)
            .SelectMany(e =>
                e is IdentifierNameSyntax name && code.Locals.ValueOf(name.Identifier.ValueText, name) is { } value
                    ? Elements(value) ?? [e]
                    : Elements(e) ?? [e]
            )
            .Select(e => code.Expressions.TypeOf(e, frame) is { Name: "Type", Arguments: [var type] } ? type : null);
        return new CodeType(open.Name, [.. arguments.Select(a => a ?? new CodeType("?"))], open.Declared);
    }

    private static IEnumerable<ExpressionSyntax>? Elements(ExpressionSyntax array) =>
        array switch
        {
            ArrayCreationExpressionSyntax { Initializer.Expressions: var all } => all,
            ImplicitArrayCreationExpressionSyntax { Initializer.Expressions: var all } => all,
            InitializerExpressionSyntax { Expressions: var all } => all,
            _ => null,
        };
}
