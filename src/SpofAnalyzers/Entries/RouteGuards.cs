namespace SpofAnalyzers.Entries;

/// <summary>What a request passes before the code of its route: filters, and the handlers of what its policy requires.</summary>
internal sealed class RouteGuards(ProgramCode code, EntryWork work)
{
    private const string FilterMethod = "InvokeAsync";
    private const string RequirementMethod = "HandleRequirementAsync";

    /// <summary>What stands before a mapped route: said on its groups, and behind the call that maps it.</summary>
    public List<Work> BeforeMapping(InvocationExpressionSyntax mapping, List<InvocationExpressionSyntax> groups, Frame frame)
    {
        List<Work> guards = [];
        foreach (var call in groups)
        {
            guards.AddRange(SaidBy(call, frame));
        }

        for (var after = mapping.Parent; after is MemberAccessExpressionSyntax or InvocationExpressionSyntax; after = after.Parent)
        {
            guards.AddRange(after is InvocationExpressionSyntax call ? SaidBy(call, frame) : []);
        }

        return guards;
    }

    private IEnumerable<Work> SaidBy(InvocationExpressionSyntax call, Frame frame) => TreeNames.NameOf(call) switch
    {
        "AddEndpointFilter" => OfFilter(call, frame),
        "RequireAuthorization" => call.ArgumentList.Arguments.SelectMany(a => OfPolicy(RouteText.TextOf(a.Expression, frame, code))),
        _ => [],
    };

    /// <summary>The handlers of the requirements that a policy names, wherever the policy is set up.</summary>
    public IEnumerable<Work> OfPolicy(string? policy) =>
        from call in code.Declared.CallsNamed("AddPolicy")
        where policy is not null && call.ArgumentList.Arguments.Count > 1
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
