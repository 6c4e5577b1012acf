namespace SpofAnalyzers.Entries;

/// <summary>What runs for a request that has to be allowed: its authentication, and the handlers of what its policies require.</summary>
internal sealed class Authorization(ProgramCode code, EntryWork work, Authentication authentication)
{
    public const string Handler = "AuthorizationHandler";
    public const string HandlerMethod = "HandleRequirementAsync";
    public const string Open = "the requirements of the authorization policy could not be determined";

    private const string Authorize = "AuthorizeAttribute";

    private readonly Dictionary<string, Work[]> _named = new(StringComparer.Ordinal);
    private Work[]? _ofAny;
    private Work[]? _ofDefault;
    private Work[]? _ofFallback;

    /// <summary>For a route that says nothing.</summary>
    public Work[] OfFallback =>
        _ofFallback ??= Settings("FallbackPolicy") is [_, ..] set
            ? [.. authentication.OfSignedIn(null), .. set.SelectMany(RequiredBy)]
            : [];

    /// <summary>Each handler of the program, where no line shows which requirements a policy has.</summary>
    private Work[] OfAnyPolicy =>
        _ofAny ??= [
            .. from type in code.Hierarchy.ClassesBelowLibrary(Handler, "IAuthorizationHandler")
            select work.AddedBy(type.Declared!.Parts[0], work.OfStep(type, HandlerMethod, "HandleAsync"), Open),
        ];

    /// <summary>The classes that handle a requirement, for whatever resource.</summary>
    public static IEnumerable<CodeType> HandlersOf(CodeType requirement, ProgramCode code) =>
        from type in code.Hierarchy.ClassesBelowLibrary(Handler)
        where
            code.Hierarchy.As(type, Handler) is { Arguments: [var handled, ..] }
            && code.Hierarchy.As(requirement, handled.Name) is not null
        select type;

    /// <param name="schemes">The schemes that a route names; null where it names none.</param>
    /// <param name="policies">Its policies: names, or functions that build one.</param>
    public Work[] Of(ExpressionSyntax? schemes, ExpressionSyntax[] policies) =>
        [
            .. authentication.OfSignedIn(schemes),
            .. policies.Length == 0
                ? _ofDefault ??= [.. Settings("DefaultPolicy").SelectMany(RequiredBy)]
                : policies.SelectMany(OfPolicy),
        ];

    /// <summary>Null for an attribute that asks for no authorization. One of our own makes the name of its policy in ways that are not followed.</summary>
    public Work[]? Of(AttributeSyntax attribute) =>
        Attributes.NameOf(attribute) + Attributes.Suffix == Authorize
            ? Of(
                Attributes.ArgumentOf(attribute, "AuthenticationSchemes"),
                (Attributes.ArgumentOf(attribute, null) ?? Attributes.ArgumentOf(attribute, "Policy")) is { } policy
                    ? [policy]
                    : []
            )
        : Attributes.TypeOf(attribute, code) is { } own && code.Hierarchy.As(own, Authorize) is not null
            ? [.. authentication.OfSignedIn(null), .. OfAnyPolicy]
        : null;

    private Work[] OfPolicy(ExpressionSyntax policy) =>
        policy is AnonymousFunctionExpressionSyntax ? [.. RequiredBy(policy)]
        : RouteText.TextOf(policy, work.FrameOf(policy), code) is { } name ? _named.GetOrAdd(name, Named)
        : OfAnyPolicy;

    private Work[] Named(string policy) =>
        code
            .Declared.CallsNamed("AddPolicy")
            .Where(call =>
                call.ArgumentList.Arguments is [var name, _]
                && RouteText.TextOf(name.Expression, work.FrameOf(call), code) == policy
            )
            .ToArray()
            is [_, ..] added
            ? [.. added.SelectMany(call => RequiredBy(call.ArgumentList.Arguments[1]))]
            : OfAnyPolicy;

    /// <summary>What an option of the authorization is set to, by its property or by its method.</summary>
    private SyntaxNode[] Settings(string option) =>
        code
            .Declared.CallsNamed("AddAuthorization")
            .Concat(code.Declared.CallsNamed("AddAuthorizationBuilder"))
            .Select(call => call.SyntaxTree)
            .Distinct()
            .SelectMany(file => TreeNames.NamesInFile(file, code.CancellationToken).Assignments(option))
            .Select(set => (SyntaxNode)set.Right)
            .Concat(code.Declared.CallsNamed("Set" + option).Select(call => call.ArgumentList))
            .Where(work.IsSetUp)
            .ToArray();

    private IEnumerable<Work> RequiredBy(SyntaxNode policy) =>
        policy
            .DescendantNodesAndSelf()
            .SelectMany(node =>
                node switch
                {
                    ObjectCreationExpressionSyntax created
                        when code.Types.Read(created.Type, work.FrameOf(node).Arguments) is { Declared: not null } requirement =>
                        WorkFor(requirement),
                    InvocationExpressionSyntax { ArgumentList.Arguments: [var test] } call
                        when TreeNames.NameOf(call) == "RequireAssertion" => work.OfHandler(test.Expression, work.FrameOf(call)),
                    _ => [],
                }
            );

    /// <summary>A handler that names no requirement is asked about all.</summary>
    private IEnumerable<Work> WorkFor(CodeType requirement) =>
        HandlersOf(requirement, code)
            .SelectMany(handler => work.OfMethods(handler, HandlerMethod))
            .Concat(
                code.Hierarchy.ClassesBelowLibrary("IAuthorizationHandler")
                    .Select(type =>
                        work.AddedBy(
                            type.Declared!.Parts[0],
                            work.OfStep(type, "HandleAsync"),
                            "the requirements that the authorization handler covers could not be determined"
                        )
                    )
            );
}
