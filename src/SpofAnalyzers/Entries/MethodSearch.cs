namespace SpofAnalyzers.Entries;

/// <summary>Finds the body of our own code that a call runs, and what its parameters stand for there.</summary>
internal sealed class MethodSearch(ProgramCode code)
{
    /// <summary>The method that a call on an object runs; null where its class declares and inherits none.</summary>
    /// <param name="receiver">The class of the object.</param>
    /// <param name="call">The call.</param>
    /// <param name="from">Where the call stands.</param>
    /// <param name="isBase">True for <c>base.Call()</c>: the object stays the same.</param>
    public Frame? On(CodeType receiver, InvocationExpressionSyntax call, Frame from, bool isBase = false)
    {
        var members = code.Hierarchy.Members(receiver, TreeNames.NameOf(call)!, isBase);
        return members switch
        {
            [] => null,
            [var (only, owner)] => MayRun(only, call) ? Enter((MethodDeclarationSyntax)only, receiver, owner, call, from) : null,
            _ => Among(members, receiver, call, from),
        };
    }

    private Frame? Among(
        List<(MemberDeclarationSyntax Member, CodeType Owner)> members,
        CodeType receiver,
        InvocationExpressionSyntax call,
        Frame from
    )
    {
        var count = call.ArgumentList.Arguments.Count;
        var possible = members.FindAll(m => MayRun(m.Member, call));
        if (possible.Count < 2)
        {
            return possible is [var (only, of)] ? Enter((MethodDeclarationSyntax)only, receiver, of, call, from) : null;
        }

        // Where the interface alone gives a default, the class seems to want more.
        var exact = possible.FindAll(m => Takes(((MethodDeclarationSyntax)m.Member).ParameterList, count));
        var (member, owner) = exact is [var one]
            ? one
            : (exact.Count > 0 ? exact : possible)
                .OrderByDescending(p => Likeness((MethodDeclarationSyntax)p.Member, call, p.Owner, from))
                .First();
        return Enter((MethodDeclarationSyntax)member, receiver, owner, call, from);
    }

    /// <summary>The extension method of ours that a call means; null where none has the name or takes such an object.</summary>
    public Frame? Extension(CodeType? receiver, InvocationExpressionSyntax call, Frame from)
    {
        foreach (var method in code.Declared.ExtensionsNamed(TreeNames.NameOf(call)!))
        {
            if (
                HasBody(method)
                && Takes(method.ParameterList, call.ArgumentList.Arguments.Count + 1)
                && MayExtend(method, receiver)
            )
            {
                return Enter(method, null, OwnerOf(method), call, from, (receiver, true));
            }
        }

        return null;
    }

    private CodeType? OwnerOf(MemberDeclarationSyntax member) =>
        member.Parent is TypeDeclarationSyntax part && code.Declared.DeclaredBy(part) is { } declared
            ? code.Types.Open(declared)
            : null;

    private bool MayExtend(MethodDeclarationSyntax method, CodeType? receiver)
    {
        string[] parameters = [.. method.TypeParameterList?.Parameters.Select(p => p.Identifier.ValueText) ?? []];
        var extended = code.Types.Read(method.ParameterList.Parameters[0].Type, ImmutableDictionary<string, CodeType>.Empty);
        if (
            extended is { Declared: null, Client: not null }
            && receiver is null or { Declared: null, Client: null }
            && receiver?.Name != extended.Name
        )
        {
            // Its body would ask a server for a value that is no client.
            return receiver is null && !PassingCalls.IsOfManyTypes(method.Identifier.ValueText);
        }

        return receiver is null
            || extended is null
            || parameters.Contains(extended.Name)
            || code.Hierarchy.Supertypes(receiver)
                .Any(t =>
                    t.Name == extended.Name
                    || (t.Declared is null && extended.Declared is null && t.Name.TrimStart('I') == extended.Name.TrimStart('I'))
                )
            || (receiver.Declared is null && extended.Declared is null && !IsBuiltIn(receiver.Name) && !IsBuiltIn(extended.Name));
    }

    private static bool IsBuiltIn(string type) =>
        type.Length > 0 && (char.IsLower(type[0]) || type is "Guid" or "DateTime" or "DateTimeOffset" or "TimeSpan" or "[]");

    private static bool MayRun(MemberDeclarationSyntax member, InvocationExpressionSyntax call) =>
        member is MethodDeclarationSyntax method
        && HasBody(method)
        && (call.ArgumentList.Arguments.Count <= method.ParameterList.Parameters.Count || TakesAnyNumber(method.ParameterList));

    public static bool HasBody(MethodDeclarationSyntax method) => method.Body is not null || method.ExpressionBody is not null;

    private static bool TakesAnyNumber(ParameterListSyntax parameters) =>
        parameters.Parameters.LastOrDefault()?.Modifiers.Any(SyntaxKind.ParamsKeyword) == true;

    public static bool Takes(ParameterListSyntax parameters, int count) =>
        (count <= parameters.Parameters.Count || TakesAnyNumber(parameters))
        && count >= parameters.Parameters.Count(p => p.Default is null && !p.Modifiers.Any(SyntaxKind.ParamsKeyword));

    /// <summary>How many arguments have just the type that a parameter writes: tells overloads apart.</summary>
    private int Likeness(MethodDeclarationSyntax method, InvocationExpressionSyntax call, CodeType owner, Frame from)
    {
        var arguments = Frame.TypeArgumentsOf(owner);
        var written = RegistrationReader.TypeArgumentsOf(call)?.Arguments.Count ?? 0;
        return (method.TypeParameterList?.Parameters.Count ?? 0) == written || written == 0
            ? call
                .ArgumentList.Arguments.Zip(method.ParameterList.Parameters, (a, p) => code.Expressions.TypeOf(a.Expression, from)
                        is not { } given
                    || code.Types.Read(p.Type, arguments) is not { } taken
                        ? 0
                    : given.Equals(taken) ? 2
                    : code.Hierarchy.Supertypes(given).Any(t => t.Name == taken.Name) ? 1
                    : -1)
                .Sum()
            : -10;
    }

    private Frame Enter(
        MethodDeclarationSyntax method,
        CodeType? receiver,
        CodeType? owner,
        InvocationExpressionSyntax call,
        Frame from,
        (CodeType? Type, bool Is) extended = default
    )
    {
        var closed = Frame.TypeArgumentsOf(owner);
        string[] own = method.TypeParameterList is { } generic ? [.. generic.Parameters.Select(p => p.Identifier.ValueText)] : [];
        var written = RegistrationReader.TypeArgumentsOf(call)?.Arguments ?? default;
        for (var i = 0; i < own.Length && written.Count == own.Length; i++)
        {
            closed = closed.SetItem(own[i], code.Types.Read(written[i], from.Arguments) ?? new CodeType("?"));
        }

        var given = ImmutableDictionary<string, CodeType>.Empty;
        var parameters = method.ParameterList.Parameters;
        if (extended.Type is { } self)
        {
            Pass(parameters[0], self);
        }

        var at = extended.Is ? 1 : 0;
        foreach (var argument in call.ArgumentList.Arguments)
        {
            var parameter =
                argument.NameColon is { Name.Identifier.ValueText: var name } ? Named(parameters, name)
                : at < parameters.Count ? parameters[at]
                : null;
            at++;
            if (parameter is not null && code.Expressions.TypeOf(argument.Expression, from) is { } value)
            {
                Pass(parameter, value);
            }
        }

        return new Frame(method, receiver, owner, closed, given);

        void Pass(ParameterSyntax parameter, CodeType value)
        {
            var taken = code.Types.Read(parameter.Type, closed);
            closed = own.Length > 0 && written.Count == 0 && taken is not null ? Inferred(closed, own, taken, value) : closed;
            given = value.SaysMoreThan(taken) ? given.SetItem(parameter.Identifier.ValueText, value) : given;
        }
    }

    private static ParameterSyntax? Named(SeparatedSyntaxList<ParameterSyntax> parameters, string name) =>
        parameters.FirstOrDefault(p => p.Identifier.ValueText == name);

    /// <summary>Adds what the type parameters of a method stand for where a parameter is given such a value.</summary>
    private ImmutableDictionary<string, CodeType> Inferred(
        ImmutableDictionary<string, CodeType> closed,
        string[] own,
        CodeType taken,
        CodeType value
    ) =>
        closed.AddRange(
            (
                code.Hierarchy.Supertypes(value)
                    .Select(t => TypeHierarchy.Closing(taken, t, own))
                    .FirstOrDefault(c => c is not null)
                ?? []
            ).Where(open => !closed.ContainsKey(open.Key))
        );
}
