namespace SpofAnalyzers.Entries;

/// <summary>Calls that name a method and no class: on a value whose type is not written, and by reflection. They may run each method of ours that fits.</summary>
internal sealed class UntypedCalls(ProgramCode code)
{
    /// <summary>Values that are made of each other; more than people write.</summary>
    private const int MaxHops = 32;

    /// <summary>By name and types of the arguments: many calls share the same methods.</summary>
    private readonly Dictionary<CodeType, Work?> _fitting = [];
    private ILookup<string, (DeclaredType Owner, MethodDeclarationSyntax Method)>? _methods;

    /// <summary>For a call on a value whose type is not known. Inside of a chain, a name that every collection has is taken for that of a collection.</summary>
    public Link[] OnValue(InvocationExpressionSyntax call, string name, Frame frame) =>
        (PassingCalls.IsOfManyTypes(name) && ReceiverOf(call) is not (IdentifierNameSyntax or ParenthesizedExpressionSyntax))
        || !MayBeOurs(ReceiverOf(call), frame, MaxHops)
            ? []
            : LinksTo(
                name,
                [.. call.ArgumentList.Arguments.Select(a => code.Expressions.TypeOf(a.Expression, frame) ?? new CodeType("?"))],
                "the type of the object could not be determined",
                call
            );

    /// <summary>For <c>type.GetMethod("Handle")</c> and <c>type.GetMethods().First(m => m.Name == "Handle")</c>.</summary>
    public Link[] ByReflection(InvocationExpressionSyntax search, Frame frame) =>
        [
            .. from written in TreeNames.NameOf(search) == "GetMethod"
                ? search.ArgumentList.Arguments.Take(1).Select(a => a.Expression)
                : search
                    .Parent?.Parent?.DescendantNodes()
                    .OfType<BinaryExpressionSyntax>()
                    .Where(test => test.Left.GetLastToken().ValueText == "Name")
                    .Select(test => test.Right)
                    ?? []
            let name = RouteText.TextOf(written, frame, code)
            where name is not null
            from link in LinksTo(name, null, "a method with this name may be called through reflection", search)
            select link,
        ];

    /// <summary>For a call on a <c>MethodInfo</c> that a field or property keeps: where that was looked for.</summary>
    public Link[] OnKeptMethod(InvocationExpressionSyntax call, Frame frame) =>
        [
            .. from kept in frame.Owner is { } owner && ReceiverOf(call) is IdentifierNameSyntax name
                ? code.Hierarchy.Members(owner, name.Identifier.ValueText)
                : []
            from search in kept.Member.DescendantNodes().OfType<InvocationExpressionSyntax>()
            where IsSearch(TreeNames.NameOf(search))
            from link in ByReflection(search, Frame.OfStatic(kept.Member, kept.Owner))
            select link with
            {
                At = call,
            },
        ];

    public static bool IsSearch(string? method) => method is "GetMethod" or "GetMethods";

    private static ExpressionSyntax? ReceiverOf(InvocationExpressionSyntax? call) =>
        call?.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Expression,
            MemberBindingExpressionSyntax => call.FirstAncestorOrSelf<ConditionalAccessExpressionSyntax>()?.Expression,
            _ => null,
        };

    private static bool HoldsOurs(CodeType type) =>
        type.Declared is not null || type.Name == "?" || Array.Exists(type.Arguments, HoldsOurs);

    /// <summary>False for what a library gives that was never told a type of ours: that is an object of the library.</summary>
    private bool MayBeOurs(ExpressionSyntax? value, Frame frame, int hops) =>
        value is not null
        && hops > 0
        && (
            code.Expressions.TypeOf(value, frame) is { } type
                ? HoldsOurs(type)
                : value switch
                {
                    CastExpressionSyntax => true,
                    InvocationExpressionSyntax call => PassingCalls.Providers.Contains(TreeNames.NameOf(call) ?? "")
                        || code.Calls.Find(call, frame).Bodies.Length > 0
                        || MayBeOurs(ReceiverOf(call), frame, hops - 1),
                    IdentifierNameSyntax name => code.Locals.Find(name.Identifier.ValueText, name) switch
                    {
                        null => (frame.This ?? frame.Owner) is { } self
                            && code.Hierarchy.Members(self, name.Identifier.ValueText).Count > 0,
                        ParameterSyntax { Type: not null }
                        or VariableDeclaratorSyntax { Parent: VariableDeclarationSyntax { Type.IsVar: false } } => true, // As object, or dynamic.
                        VariableDeclaratorSyntax variable => MayBeOurs(variable.Initializer?.Value, frame, hops - 1),
                        ForEachStatementSyntax loop => MayBeOurs(loop.Expression, frame, hops - 1),
                        var other => MayBeOurs(
                            other.FirstAncestorOrSelf<IsPatternExpressionSyntax>()?.Expression
                                ?? ReceiverOf(other.FirstAncestorOrSelf<InvocationExpressionSyntax>()),
                            frame,
                            hops - 1
                        ),
                    },
                    MemberAccessExpressionSyntax
                    or ParenthesizedExpressionSyntax
                    or AwaitExpressionSyntax
                    or PostfixUnaryExpressionSyntax
                    or ElementAccessExpressionSyntax
                    or ConditionalAccessExpressionSyntax
                    or BinaryExpressionSyntax => MayBeOurs(
                        value.ChildNodes().OfType<ExpressionSyntax>().First(),
                        frame,
                        hops - 1
                    ),
                    _ => false,
                }
        );

    /// <param name="name">Name of the method.</param>
    /// <param name="arguments">Null where reflection calls it, with any.</param>
    /// <param name="reason">Why it is open which one runs.</param>
    /// <param name="at">The call.</param>
    private Link[] LinksTo(string name, CodeType[]? arguments, string reason, SyntaxNode at) =>
        _fitting.GetOrAdd(new(name, arguments, key: reason), _ => Fitting(name, arguments)) is { } methods
            ? [new(methods, null, Need.Unknown, reason, at)]
            : [];

    private Work? Fitting(string name, CodeType[]? arguments)
    {
        Link[] steps =
        [
            .. from found in MethodsNamed(name)
            where arguments is null || (MayBeCalledOnObject(found.Method) && MayTake(found.Method, found.Owner, arguments))
            let type = code.Types.Open(found.Owner)
            select new Link(new Work(Frame.OfMember(found.Method, type, type)), null, Need.Hard, null, found.Method.ReturnType),
        ];
        return steps.Length == 0 ? null : new(Body: null) { Steps = steps };
    }

    private IEnumerable<(DeclaredType Owner, MethodDeclarationSyntax Method)> MethodsNamed(string name) =>
        (
            _methods ??= code
                .Declared.All.SelectMany(type => type.Methods.Where(MethodSearch.HasBody), (type, method) => (type, method))
                .ToLookup(m => m.method.Identifier.ValueText, StringComparer.Ordinal)
        )[name];

    private static bool MayBeCalledOnObject(MethodDeclarationSyntax method) =>
        !method.Modifiers.Any(SyntaxKind.StaticKeyword)
        && (
            method.ExplicitInterfaceSpecifier is not null
            || method.Modifiers.Any(SyntaxKind.PublicKeyword)
            || method.Modifiers.Any(SyntaxKind.InternalKeyword)
        );

    /// <summary>False where their number differs, or where one is a type of ours that has nothing to do with its parameter.</summary>
    private bool MayTake(MethodDeclarationSyntax method, DeclaredType owner, CodeType[] arguments) =>
        MethodSearch.Takes(method.ParameterList, arguments.Length)
        && arguments
            .Zip(method.ParameterList.Parameters, (given, parameter) =>
                given.Declared is null
                || code.Types.Read(parameter.Type, ImmutableDictionary<string, CodeType>.Empty) is not { } taken
                || owner.TypeParameters.Contains(taken.Name)
                || method.TypeParameterList?.Parameters.Any(p => p.Identifier.ValueText == taken.Name) == true
                || code.Hierarchy.As(given, taken.Name) is not null
                || code.Hierarchy.As(taken, given.Name) is not null
            )
            .All(fits => fits);
}
