namespace SpofAnalyzers.Entries;

/// <summary>What a route says that a request passes before its code: filters of endpoints, authentication and authorization.</summary>
internal sealed class RouteGuards(ProgramCode code, EntryWork work, Authorization authorization)
{
    private const string Anonymous = "AllowAnonymous";
    private const string Required = "RequireAuthorization";

    private static readonly string[] Conventions = ["AddEndpointFilter", "AddEndpointFilterFactory", Required, Anonymous];

    private ILookup<Identity, InvocationExpressionSyntax>? _said;

    /// <summary>The conventions by the calls that map what they are said on, however many variables and methods lie between the two.</summary>
    private ILookup<Identity, InvocationExpressionSyntax> Said =>
        _said ??= (
            from convention in Conventions.SelectMany(code.Declared.CallsNamed)
            where
                convention.Expression is MemberAccessExpressionSyntax
                && new Reachability(code, work.FrameOf(convention)).MayRun(convention)
            where TreeNames.NameOf(convention) != Anonymous || !RegistrationReader.IsInBranch(convention)
            from chain in RouteGroups.ChainsTo(((MemberAccessExpressionSyntax)convention.Expression).Expression, code)
            from subject in SubjectsAmong(
                    chain.FindAll(call => TreeNames.NameOf(call)!.StartsWith("Map", StringComparison.Ordinal))
                )
                .Prepend(convention)
            select (subject, convention)
        )
            .Distinct()
            .ToLookup(s => (Identity)s.subject, s => s.convention);

    /// <summary>The nearest, and methods of ours that hand their group on to it.</summary>
    private IEnumerable<InvocationExpressionSyntax> SubjectsAmong(List<InvocationExpressionSyntax> mappings) =>
        mappings.Take(1).Union(mappings.TakeWhile(call => code.Declared.ExtensionsNamed(TreeNames.NameOf(call)!).Count > 0));

    /// <summary>What stands before a mapped route.</summary>
    /// <param name="mapping">The call.</param>
    /// <param name="groups">The calls that lead to what it is made on.</param>
    /// <param name="handler">Its code; null where that was not found.</param>
    public Work[] BeforeMapping(
        InvocationExpressionSyntax mapping,
        List<InvocationExpressionSyntax> groups,
        SyntaxNode? handler
    ) =>
        Before(
            Said.Count == 0 ? [] : [.. groups.Append(mapping).SelectMany(call => Said[call]).Distinct()],
            Attributes.In(
                (handler as LambdaExpressionSyntax)?.AttributeLists
                    ?? (handler as MemberDeclarationSyntax)?.AttributeLists
                    ?? (handler as StatementSyntax)?.AttributeLists
                    ?? default
            )
        );

    /// <summary>What stands before a method of a class: an action, the handler of a page, a method of gRPC or of a hub.</summary>
    /// <param name="type">The class.</param>
    /// <param name="own">The attributes of the method.</param>
    /// <param name="mappings">Names of the calls that map such classes: all, or the one that is their type argument.</param>
    public Work[] BeforeMethod(CodeType type, IEnumerable<AttributeSyntax> own, params string[] mappings) =>
        Before(
            [
                .. from mapping in mappings.SelectMany(code.Declared.CallsNamed)
                where
                    RegistrationReader.TypeArgumentsOf(mapping)?.Arguments is not [var mapped]
                    || TreeNames.NameOf(mapped) == type.Name
                from convention in Said[mapping]
                select convention,
            ],
            [.. own, .. code.Hierarchy.AttributesOf(type)]
        );

    private Work[] Before(InvocationExpressionSyntax[] said, AttributeSyntax[] attributes)
    {
        if (said.Length + attributes.Length == 0)
        {
            return authorization.OfFallback;
        }

        var byName = said.ToLookup(call => TreeNames.NameOf(call)!);
        var filters = said.Where(call => TreeNames.NameOf(call) is not (Required or Anonymous)).SelectMany(OfFilter);
        Work[][] checks =
        [
            .. byName[Required]
                .Select(call => authorization.Of(null, [.. call.ArgumentList.Arguments.Select(a => a.Expression)])),
            .. attributes.Select(authorization.Of).OfType<Work[]>(),
        ];
        return byName.Contains(Anonymous) || Array.Exists(attributes, a => Attributes.NameOf(a) == Anonymous)
            ? [.. filters]
            : [.. filters, .. checks.DefaultIfEmpty(authorization.OfFallback).SelectMany(check => check)];
    }

    private IEnumerable<Work> OfFilter(InvocationExpressionSyntax call) =>
        work.TypesGivenTo(call).FirstOrDefault() is { } filter
            ? work.OfMethods(filter, "InvokeAsync")
            : call.ArgumentList.Arguments.SelectMany(a => work.OfHandler(a.Expression, work.FrameOf(call)));
}
