namespace SpofAnalyzers.Entries;

/// <summary>
/// Routes that code maps one by one: <c>app.MapGet("/orders", …)</c>, with the groups that they stand in; those that are sent on to another server; and the ends
/// of the pipeline and of its branches.
/// </summary>
internal sealed class MinimalRoutes(ProgramCode code, EntryWork work, RouteGuards guards) : IEntrySource
{
    private const string AnyPath = "{**path}";

    private static readonly (string Call, string Verb)[] Verbs =
    [
        ("MapGet", "GET"),
        ("MapPost", "POST"),
        ("MapPut", "PUT"),
        ("MapDelete", "DELETE"),
        ("MapPatch", "PATCH"),
        ("MapMethods", "ANY"),
        ("Map", "ANY"),
        ("MapFallback", "ANY"),
        ("MapForwarder", "ANY"),
        ("MapWhen", "ANY"),
        ("Run", "ANY"),
    ];

    public IEnumerable<Entry> Find() =>
        from verb in Verbs
        from call in code.Declared.CallsNamed(verb.Call)
        where call.Expression is MemberAccessExpressionSyntax && call.ArgumentList.Arguments.Count > 0
        from entry in Read(call, verb.Verb)
        select entry;

    /// <summary>True for <c>app.Run(context => …)</c> outside of a branch, which is a route itself.</summary>
    public static bool AnswersTheRest(InvocationExpressionSyntax call, Frame frame, ProgramCode code) =>
        call
            is {
                Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Run", Expression: var pipeline },
                ArgumentList.Arguments: [{ Expression: AnonymousFunctionExpressionSyntax }]
            }
        && !call.Ancestors().Any(a => a is InvocationExpressionSyntax branch && TreeNames.NameOf(branch) is "Map" or "MapWhen")
        && (
            code.Expressions.TypeOf(pipeline, frame)?.Name is "IApplicationBuilder" or "WebApplication"
            || RouteGroups.ChainsTo(pipeline, code)[0].Exists(made => TreeNames.NameOf(made) == "Build")
        )
        && new EntryWork(code).IsSetUp(call);

    /// <summary>One for each group that the call is made on.</summary>
    private List<Entry> Read(InvocationExpressionSyntax call, string verb)
    {
        var (frame, entries) = (work.FrameOf(call), new List<Entry>(1));
        if (PathOf(call, frame) is not { } path)
        {
            return entries;
        }

        Work[] own = [.. work.OfHandler(call.ArgumentList.Arguments.Last().Expression, frame)];
        foreach (var groups in RouteGroups.ChainsTo(((MemberAccessExpressionSyntax)call.Expression).Expression, code))
        {
            var name = verb + " " + RouteText.Join(RouteGroups.PrefixOf(groups, code), path);
            if (entries.Count == 0 || !entries.Exists(e => e.Name == name))
            {
                entries.Add(
                    new(
                        HealthProbe.IsPath(path) ? EntryForm.Health : EntryForm.Route,
                        name,
                        call,
                        guards.BeforeMapping(call, groups, own is [var answering, ..] ? answering.Body!.Code : null)
                            is [_, ..] before
                            ? [.. own, .. before]
                            : own
                    )
                    {
                        Unread =
                            own.Length > 0 || TreeNames.NameOf(call) == "MapForwarder" ? null : "the route handler was not found",
                        Asks =
                            TreeNames.NameOf(call) == "MapForwarder"
                                ? code.Clients.Addressed(null, call.ArgumentList.Arguments[1])
                                : [],
                    }
                );
            }
        }

        return entries;
    }

    /// <summary>Null for a call that maps no route: many things are mapped, and one without a path may be any of them.</summary>
    private string? PathOf(InvocationExpressionSyntax call, Frame frame)
    {
        var (first, hasPath) = (call.ArgumentList.Arguments[0].Expression, call.ArgumentList.Arguments.Count > 1);
        return TreeNames.NameOf(call) switch
        {
            "Run" => AnswersTheRest(call, frame, code) ? AnyPath : null,
            "MapFallback" when !hasPath => AnyPath,
            _ when !hasPath => null,
            "MapWhen" => PipelineBranches.HasRoutes(call.ArgumentList) || !work.IsSetUp(call)
                ? null
                : RouteText.Join(new BranchPredicate(first, frame, code).Prefix ?? "", AnyPath),
            "Map" or "MapFallback" => RouteText.TextOf(first, frame, code),
            _ => RouteText.TextOf(first, frame, code) ?? RouteText.HoleFor(first),
        };
    }
}
