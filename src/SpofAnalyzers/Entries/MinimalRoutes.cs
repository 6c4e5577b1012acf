namespace SpofAnalyzers.Entries;

/// <summary>Routes that code maps one by one: <c>app.MapGet("/orders", …)</c>, with the groups that they stand in, and those that are sent on to another server.</summary>
internal sealed class MinimalRoutes(ProgramCode code, EntryWork work) : IEntrySource
{
    private static readonly (string Call, string Verb)[] Verbs =
    [
        ("MapGet", "GET"), ("MapPost", "POST"), ("MapPut", "PUT"), ("MapDelete", "DELETE"), ("MapPatch", "PATCH"), ("MapMethods", "ANY"), ("Map", "ANY"),
            ("MapFallback", "ANY"),
        ("MapForwarder", "ANY"),
    ];

    private readonly RouteGuards _guards = new(code, work);

    public IEnumerable<Entry> Find() =>
        from verb in Verbs
        from call in code.Declared.CallsNamed(verb.Call)
        where call.Expression is MemberAccessExpressionSyntax && call.ArgumentList.Arguments.Count >= 2
        let entry = Read(call, verb.Verb)
        where entry is not null
        select entry;

    private Entry? Read(InvocationExpressionSyntax call, string verb)
    {
        var frame = work.FrameOf(call);
        var written = call.ArgumentList.Arguments[0].Expression;
        var path = RouteText.TextOf(written, frame, code) ?? (TreeNames.NameOf(call) is "Map" or "MapFallback" ? null : "{" + written + "}");
        if (path is null)
        {
            return null; // Many things are mapped; one without a path may be any of them.
        }

        var handler = call.ArgumentList.Arguments[call.ArgumentList.Arguments.Count - 1].Expression;
        var groups = RouteGroups.CallsOn(((MemberAccessExpressionSyntax)call.Expression).Expression, code).ToList();
        Work[] own = [.. work.OfHandler(handler, frame)];
        return new Entry(HealthProbe.IsPath(path) ? EntryForm.Health : EntryForm.Route, verb + " " + RouteText.Join(RouteGroups.PrefixOf(groups, frame, code), path), call,
            _guards.BeforeMapping(call, groups, frame) is [_, ..] guards ? [.. own, .. guards] : own)
        {
            Unread = own.Length > 0 || TreeNames.NameOf(call) == "MapForwarder" ? null : "the code that answers was not found",
            Asks = TreeNames.NameOf(call) == "MapForwarder" ? code.Clients.Addressed(null, call.ArgumentList.Arguments[1]) : [],
        };
    }
}
