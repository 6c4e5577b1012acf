namespace SpofAnalyzers.Entries;

/// <summary>What a route says that a request passes before its code: filters, authentication, and the handlers of what its policy requires.</summary>
internal sealed class RouteGuards(ProgramCode code, EntryWork work, Authentication authentication)
{
    private const string FilterMethod = "InvokeAsync";
    private const string RequirementMethod = "HandleRequirementAsync";
    private const string Anonymous = "AllowAnonymous";

    private readonly Dictionary<string, Work[]> _policies = new(StringComparer.Ordinal);

    /// <summary>What stands before a mapped route: said on its groups, behind the call that maps it, and on its handler.</summary>
    /// <param name="mapping">The call.</param>
    /// <param name="groups">The calls that lead to what it is made on.</param>
    /// <param name="handler">Its code; null where that was not found.</param>
    /// <param name="frame">The code that the call stands in.</param>
    public List<Work> BeforeMapping(InvocationExpressionSyntax mapping, List<InvocationExpressionSyntax> groups, SyntaxNode? handler, Frame frame)
    {
        List<InvocationExpressionSyntax> said = [.. groups];
        for (var after = mapping.Parent; after is MemberAccessExpressionSyntax or InvocationExpressionSyntax; after = after.Parent)
        {
            if (after is InvocationExpressionSyntax call)
            {
                said.Add(call);
            }
        }

        var attributes = Attributes.In((handler as LambdaExpressionSyntax)?.AttributeLists ?? (handler as MemberDeclarationSyntax)?.AttributeLists ?? (handler as StatementSyntax)?.AttributeLists ?? default);
        var isOpen = said.Exists(call => TreeNames.NameOf(call) == Anonymous) || IsOpen(attributes);
        List<Work> guards = isOpen || attributes.Length == 0 ? [] : [.. Authorizing(attributes)];
        foreach (var call in said)
        {
            guards.AddRange(TreeNames.NameOf(call) switch
            {
                "AddEndpointFilter" => OfFilter(call, frame),
                "RequireAuthorization" when !isOpen => Authorizing(null, call.ArgumentList.Arguments.Select(a => a.Expression)),
                _ => [],
            });
        }

        return guards;
    }

    /// <summary>What attributes put before a method of a class: an action, the handler of a page, a method of gRPC or of a hub.</summary>
    public IEnumerable<Work> BeforeMethod(CodeType type, AttributeSyntax[] own) => own.Concat(code.Hierarchy.AttributesOf(type)).ToArray() is var all && IsOpen(all) ? [] : Authorizing(all);

    /// <param name="schemes">The schemes that are named; null where none is.</param>
    /// <param name="policies">The policies that are named.</param>
    public IEnumerable<Work> Authorizing(ExpressionSyntax? schemes, IEnumerable<ExpressionSyntax> policies) => authentication.OfSignedIn(schemes)
        .Concat(policies.Select(policy => RouteText.TextOf(policy, work.FrameOf(policy), code)).OfType<string>().SelectMany(policy => _policies.GetOrAdd(policy, name => [.. OfPolicy(name)])));

    private static bool IsOpen(AttributeSyntax[] attributes) => Array.Exists(attributes, a => Attributes.NameOf(a) == Anonymous);

    private IEnumerable<Work> Authorizing(AttributeSyntax[] attributes) => attributes.Where(a => Attributes.NameOf(a) == "Authorize").SelectMany(a =>
        Authorizing(Attributes.ArgumentOf(a, "AuthenticationSchemes"), (Attributes.ArgumentOf(a, null) ?? Attributes.ArgumentOf(a, "Policy")) is { } policy ? [policy] : []));

    /// <summary>The handlers of the requirements that a policy names, wherever the policy is set up.</summary>
    private IEnumerable<Work> OfPolicy(string policy) =>
        from call in code.Declared.CallsNamed("AddPolicy")
        where call.ArgumentList.Arguments.Count > 1
            && RouteText.TextOf(call.ArgumentList.Arguments[0].Expression, work.FrameOf(call), code) == policy
        from created in call.ArgumentList.Arguments[1].DescendantNodes().OfType<ObjectCreationExpressionSyntax>()
        let requirement = code.Types.Read(created.Type, work.FrameOf(call).Arguments)
        where requirement?.Declared is not null
        from handling in OfRequirement(requirement)
        select handling;

    private IEnumerable<Work> OfRequirement(CodeType requirement) =>
        from handler in code.Hierarchy.Implementers(new CodeType("AuthorizationHandler", [requirement]))
            .Concat(code.Hierarchy.Implementers(new CodeType("AuthorizationHandler", [requirement, new CodeType("?")])))
        from step in work.OfMethods(handler, RequirementMethod)
        select step;

    private IEnumerable<Work> OfFilter(InvocationExpressionSyntax call, Frame frame) =>
        RegistrationReader.TypeArgumentsOf(call)?.Arguments.FirstOrDefault() is { } written && code.Types.Read(written, frame.Arguments) is { Declared: not null } filter
            ? work.OfMethods(filter, FilterMethod)
            : call.ArgumentList.Arguments.FirstOrDefault()?.Expression is AnonymousFunctionExpressionSyntax function ? work.OfHandler(function, work.FrameOf(call)) : [];
}
