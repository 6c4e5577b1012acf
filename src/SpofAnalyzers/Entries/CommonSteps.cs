namespace SpofAnalyzers.Entries;

/// <summary>What requests and messages pass before their own code, without that code saying so: middleware, interceptors of gRPC, filters of hubs and of consumers.</summary>
internal sealed class CommonSteps(ProgramCode code, EntryWork work, Authentication authentication)
{
    public const string AddsMiddleware = "UseMiddleware";

    private const string ForSome = "only some requests pass through this step";

    private static readonly string[] Invoke = ["InvokeAsync", "Invoke"];

    /// <summary>The call that adds a class, the type of the library that the class is, its methods, and what they stand before.</summary>
    private static readonly (string Call, string Base, string[] Methods, EntryForm Form)[] Filters =
    [
        (
            "Add",
            "Interceptor",
            [
                "UnaryServerHandler",
                "ServerStreamingServerHandler",
                "ClientStreamingServerHandler",
                "DuplexStreamingServerHandler",
            ],
            EntryForm.GrpcMethod
        ),
        ("AddFilter", "IHubFilter", ["InvokeMethodAsync"], EntryForm.HubMethod),
        ("UseConsumeFilter", "IFilter", ["Send"], EntryForm.Consumer),
    ];

    private (Passage Passage, Work ForAll, Work ForSome)[]? _middleware;
    private ILookup<EntryForm, Work>? _filters;

    /// <summary>The entry with what stands before it.</summary>
    public Entry Before(Entry entry)
    {
        List<Work> steps = [];
        if (entry.Form is EntryForm.Route or EntryForm.Health or EntryForm.GrpcMethod or EntryForm.HubMethod)
        {
            foreach (var (passage, forAll, forSome) in _middleware ??= [.. Middleware()])
            {
                if (passage(entry) is var passes and not false)
                {
                    steps.Add(passes is null ? forSome : forAll);
                }
            }

            steps.AddRange(entry.Form == EntryForm.Health ? [] : authentication.OfAnyRequest); // A probe brings no credentials.
        }

        if (entry.Form is EntryForm.GrpcMethod or EntryForm.HubMethod or EntryForm.Consumer)
        {
            steps.AddRange((_filters ??= FindFilters())[entry.Form]);
        }

        return steps.Count == 0 ? entry : entry with { Work = [.. entry.Work, .. steps] };
    }

    private IEnumerable<(Passage, Work, Work)> Middleware()
    {
        var branches = new PipelineBranches(code, work);
        return from call in code.Declared.CallsNamed(AddsMiddleware).Concat(code.Declared.CallsNamed("Use"))
            let steps = call.ArgumentList.Arguments is [{ Expression: var handler }] && TreeNames.NameOf(call) == "Use"
                ? [.. work.OfHandler(handler, work.FrameOf(call))]
                : work.OfStep(work.TypesGivenTo(call).FirstOrDefault(), Invoke) // The object is made once, before the first request.
            where steps.Length > 0
            select (branches.To(call), work.AddedBy(call, steps), work.AddedBy(call, steps, ForSome));
    }

    private ILookup<EntryForm, Work> FindFilters() =>
        (
            from filter in Filters
            where code.Declared.Extending(filter.Base).Count > 0
            from call in work.SetUpCalls(filter.Call)
            from type in work.TypesGivenTo(call)
            where code.Hierarchy.As(type, filter.Base) is not null
            let isForOneMessage = filter.Form == EntryForm.Consumer && type.Declared!.Arity == 0
            select (
                filter.Form,
                Work: work.AddedBy(
                    call,
                    work.OfStep(type, filter.Methods),
                    isForOneMessage ? "only some messages pass through this filter" : null
                )
            )
        ).ToLookup(f => f.Form, f => f.Work);
}
