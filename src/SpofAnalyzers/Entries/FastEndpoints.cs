namespace SpofAnalyzers.Entries;

/// <summary>Classes of the library FastEndpoints, each of which handles the routes that its <c>Configure</c> names.</summary>
internal sealed class FastEndpoints(ProgramCode code, EntryWork work, Authorization authorization) : IEntrySource
{
    private static readonly string[] Bases = ["Endpoint", "EndpointWithoutRequest"];
    private static readonly string[] Handlers = ["HandleAsync", "ExecuteAsync"];
    private static readonly string[] Verbs = ["Get", "Post", "Put", "Delete", "Patch", "Head"];
    private static readonly string[] Processors = ["PreProcessor", "PreProcessors", "PostProcessor", "PostProcessors"];

    public IEnumerable<Entry> Find() =>
        from type in code.Hierarchy.ClassesBelowLibrary(Bases)
        from configure in type.Declared!.MembersNamed("Configure")
        let said = configure
            .DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .Where(call => call.Expression is SimpleNameSyntax)
            .ToLookup(call => TreeNames.NameOf(call)!)
        from verb in Verbs
        from call in said[verb]
        from path in call
            .ArgumentList.Arguments.Select(a => RouteText.TextOf(a.Expression, work.FrameOf(call), code))
            .OfType<string>()
        select new Entry(
            EntryForm.Route,
            verb.ToUpperInvariant() + " " + RouteText.Join("", path),
            type.Declared!.Parts[0],
            [.. Handlers.SelectMany(h => work.OfMethods(type, h)), .. Around(said)]
        );

    /// <summary>The processors that an endpoint names. Unless it says otherwise, its requests have to be signed in.</summary>
    private IEnumerable<Work> Around(ILookup<string, InvocationExpressionSyntax> said) =>
        Processors
            .SelectMany(name => said[name])
            .SelectMany(work.TypesGivenTo)
            .SelectMany(processor => work.OfStep(processor, "PreProcessAsync", "PostProcessAsync"))
            .Concat(
                said.Contains("AllowAnonymous")
                    ? []
                    : authorization.Of(ArgumentsOf(said["AuthSchemes"]).FirstOrDefault(), [.. ArgumentsOf(said["Policies"])])
            );

    private static IEnumerable<ExpressionSyntax> ArgumentsOf(IEnumerable<InvocationExpressionSyntax> calls) =>
        calls.SelectMany(c => c.ArgumentList.Arguments).Select(a => a.Expression);
}
