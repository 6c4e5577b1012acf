namespace SpofAnalyzers.Entries;

/// <summary>Classes of the library FastEndpoints, each of which handles the routes that its <c>Configure</c> names.</summary>
internal sealed class FastEndpoints(ProgramCode code, EntryWork work) : IEntrySource
{
    private static readonly string[] Bases = ["Endpoint", "EndpointWithoutRequest"];
    private static readonly string[] Handlers = ["HandleAsync", "ExecuteAsync"];
    private static readonly string[] Verbs = ["Get", "Post", "Put", "Delete", "Patch", "Head"];

    public IEnumerable<Entry> Find() =>
        from type in code.Hierarchy.ClassesBelowLibrary(Bases)
        let declared = type.Declared!
        from configure in declared.MembersNamed("Configure")
        from call in configure.DescendantNodes().OfType<InvocationExpressionSyntax>()
        let verb = Verbs.FirstOrDefault(v => TreeNames.NameOf(call) == v)
        where verb is not null && call.Expression is SimpleNameSyntax
        from path in call.ArgumentList.Arguments.Select(a => RouteText.TextOf(a.Expression, work.FrameOf(call), code)).OfType<string>()
        select new Entry(EntryForm.Route, verb.ToUpperInvariant() + " " + RouteText.Join("", path), declared.Parts[0], [.. WorkOf(type)]);

    /// <summary>The handler, and the mapper that the class names as a type argument.</summary>
    private IEnumerable<Work> WorkOf(CodeType type) =>
        Handlers.SelectMany(h => work.OfMethods(type, h));
}
