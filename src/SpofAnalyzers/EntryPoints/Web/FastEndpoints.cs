namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds FastEndpoints classes with the routes that their <c>Configure</c> method or attributes specify.</summary>
internal static class FastEndpoints
{
    private static readonly string[] BaseTypes =
    [
        "Endpoint",
        "EndpointWithoutRequest",
        "EndpointWithMapper",
        "EndpointWithMapping",
    ];
    private static readonly string[] HttpMethods = ["Get", "Post", "Put", "Delete", "Patch", "Head"];

    public static List<Entry> Find(WebApplicationModel web)
    {
        var graph = web.Graph;
        var prefix = graph.Log.Find("RoutePrefix").LastOrDefault()?[0].AsString ?? "";
        var entries = new List<Entry>();
        foreach (var type in BaseTypes.SelectMany(graph.Types.GetClassesBelowLibrary).Distinct().ToList())
        {
            var calls = Configure(type, graph, scope => scope.CallByName(Handlers.Create(type, scope), "Configure"));
            var group = calls["Group"]
                .SelectMany(call => call.TypeArguments)
                .Select(named => GetGroupPrefix(named, graph))
                .FirstOrDefault()
                ?? "";
            foreach (var (method, path) in GetRoutes(calls, type, graph))
            {
                var scope = graph.CreateScope(type.Symbol.GetSyntax());
                Handlers.Call(Handlers.Create(type, scope), scope, "OnBeforeHandleAsync", "HandleAsync", "ExecuteAsync");
                AddSteps(calls, type, web, scope);
                entries.Add(
                    new(
                        EntryCategory.Route,
                        $"{method.ToUpperInvariant()} {RouteNames.Join(RouteNames.Join(prefix, group), path)}",
                        scope
                    )
                );
            }
        }

        return entries;
    }

    /// <summary>Evaluates configuration code and returns its library calls by name.</summary>
    private static ILookup<string, Call> Configure(ClosedType type, CallGraph graph, Action<CallScope> run)
    {
        var before = graph.Log.StartupCalls.Count;
        run(graph.CreateScope(type.Symbol.GetSyntax()) with { StartupCondition = Condition.True });
        return graph.Log.StartupCalls.Skip(before).ToLookup(call => call.Name);
    }

    private static string? GetGroupPrefix(ClosedType group, CallGraph graph) =>
        Configure(group, graph, scope => graph.Services.Construct(group, [], scope))["Configure"].FirstOrDefault()?[0].AsString;

    private static IEnumerable<Value> Flatten(IEnumerable<Call> calls) =>
        calls
            .SelectMany(call => call.Values)
            .SelectMany(value => (value as Instance)?.Elements?.Select(element => element.Value) ?? [value]);

    private static IEnumerable<(string Method, string Path)> GetRoutes(
        ILookup<string, Call> calls,
        ClosedType type,
        CallGraph graph
    )
    {
        var listed = Flatten(calls["Verbs"])
            .Select(Operators.GetText)
            .OfType<string>()
            .DefaultIfEmpty("ANY")
            .Select(method => (Method: method, Calls: calls["Routes"]));
        var named = HttpMethods.Select(method =>
            (
                Method: method,
                Calls: calls[method]
                    .Concat(
                        type.GetAttributes()
                            .Where(attribute => attribute.Is("Http" + method))
                            .Select(attribute => attribute.ToCall(graph))
                    )
            )
        );
        return named
            .Concat(listed)
            .SelectMany(
                route => Flatten(route.Calls).Select(TextIntrinsics.ToTemplate).OfType<string>(),
                (route, path) => (route.Method, path)
            );
    }

    /// <summary>Adds the pre- and post-processors, and authorization unless the endpoint allows anonymous requests.</summary>
    private static void AddSteps(ILookup<string, Call> calls, ClosedType type, WebApplicationModel web, CallScope scope)
    {
        foreach (
            var processor in new[] { "PreProcessor", "PreProcessors", "PostProcessor", "PostProcessors" }.SelectMany(name =>
                calls[name]
            )
        )
        {
            Handlers.Call(RequestPipeline.GetObject(processor, scope), scope, "PreProcessAsync", "PostProcessAsync");
        }

        if (!calls.Contains("AllowAnonymous") && !type.GetAttributes().Any(attribute => attribute.Is("AllowAnonymous")))
        {
            web.Authorization.Require(
                scope,
                Authentication.GetSchemeName(Flatten(calls["AuthSchemes"]).FirstOrDefault()),
                calls["Policies"].FirstOrDefault()
            );
        }
    }
}
