using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds FastEndpoints classes with the routes that their <c>Configure</c> method or attributes specify.</summary>
internal static class FastEndpointsEntryPoints
{
    private static readonly string[] EndpointBaseTypeNames =
    [
        "Endpoint",
        "EndpointWithoutRequest",
        "EndpointWithMapper",
        "EndpointWithMapping",
    ];
    private static readonly string[] HttpMethods = [.. HttpVerbs.Common, "Head"];

    public static List<ProgramEntryPoint> Find(WebApplicationModel web)
    {
        var graph = web.Graph;
        var prefix = graph.Log.Find("RoutePrefix").LastOrDefault()?[0].AsString ?? "";
        var entries = new List<ProgramEntryPoint>();
        foreach (var type in EndpointBaseTypeNames.SelectMany(graph.Types.GetSubclassesOfLibraryType).Distinct().ToList())
        {
            var calls = EvaluateConfiguration(type, graph, scope =>
                scope.CallByName(HandlerInvoker.CreateInstance(type, scope), "Configure")
            );
            var group = calls["Group"]
                .SelectMany(call => call.TypeArguments)
                .Select(groupType => GetGroupPrefix(groupType, graph))
                .FirstOrDefault()
                ?? "";
            foreach (var (method, path) in GetRoutes(calls, type, graph))
            {
                var scope = graph.CreateScope(type.Symbol.GetSyntax());
                var endpoint = HandlerInvoker.CreateInstance(type, scope);
                HandlerInvoker.CallWithInjection(endpoint, scope, "OnBeforeHandleAsync", "HandleAsync", "ExecuteAsync");
                AddProcessorsAndAuthorization(calls, type, web, scope);
                var fullPath = RouteNames.Join(RouteNames.Join(prefix, group), path);
                entries.Add(new(EntryKind.Route, $"{method.ToUpperInvariant()} {fullPath}", scope));
            }
        }

        return entries;
    }

    /// <summary>Evaluates configuration code and returns its library calls by name.</summary>
    private static ILookup<string, EvaluatedCall> EvaluateConfiguration(
        ClosedType type,
        CallGraph graph,
        Action<CallScope> configure
    )
    {
        var previousCallCount = graph.Log.StartupCalls.Count;
        configure(graph.CreateScope(type.Symbol.GetSyntax()) with { StartupCondition = Condition.True });
        return graph.Log.StartupCalls.Skip(previousCallCount).ToLookup(call => call.Name);
    }

    private static string? GetGroupPrefix(ClosedType group, CallGraph graph) =>
        EvaluateConfiguration(group, graph, scope => graph.Services.Construct(group, [], scope))["Configure"]
            .FirstOrDefault()
            ?[0].AsString;

    private static IEnumerable<Value> FlattenArguments(IEnumerable<EvaluatedCall> calls) =>
        calls
            .SelectMany(call => call.ArgumentValues)
            .SelectMany(value => (value as Instance)?.Elements?.Select(element => element.Value) ?? [value]);

    private static IEnumerable<(string Method, string Path)> GetRoutes(
        ILookup<string, EvaluatedCall> calls,
        ClosedType type,
        CallGraph graph
    )
    {
        var fromVerbsAndRoutes = FlattenArguments(calls["Verbs"])
            .Select(ValueOperators.FormatConstant)
            .OfType<string>()
            .DefaultIfEmpty("ANY")
            .Select(method => (Method: method, Calls: calls["Routes"]));
        var fromHttpMethodCalls = HttpMethods.Select(method =>
            (Method: method, Calls: calls[method].Concat(GetAttributeCalls(method)))
        );
        return fromHttpMethodCalls
            .Concat(fromVerbsAndRoutes)
            .SelectMany(
                route => FlattenArguments(route.Calls).Select(TextIntrinsics.ToTemplate).OfType<string>(),
                (route, path) => (route.Method, path)
            );

        IEnumerable<EvaluatedCall> GetAttributeCalls(string httpMethod) =>
            type.GetAttributes()
                .Where(attribute => attribute.IsOrDerivesFrom("Http" + httpMethod))
                .Select(attribute => attribute.ToCall(graph));
    }

    /// <summary>Adds the pre- and post-processors, and authorization unless the endpoint allows anonymous requests.</summary>
    private static void AddProcessorsAndAuthorization(
        ILookup<string, EvaluatedCall> calls,
        ClosedType type,
        WebApplicationModel web,
        CallScope scope
    )
    {
        string[] processorMethodNames = ["PreProcessor", "PreProcessors", "PostProcessor", "PostProcessors"];
        foreach (var processor in processorMethodNames.SelectMany(name => calls[name]))
        {
            HandlerInvoker.CallWithInjection(
                RequestPipeline.GetOrCreateTargetObject(processor, scope),
                scope,
                "PreProcessAsync",
                "PostProcessAsync"
            );
        }

        var isAnonymous =
            calls.Contains("AllowAnonymous")
            || type.GetAttributes().Any(attribute => attribute.IsOrDerivesFrom("AllowAnonymous"));
        if (!isAnonymous)
        {
            web.Authorization.AddRequiredPolicies(
                scope,
                AuthenticationModel.GetSchemeName(FlattenArguments(calls["AuthSchemes"]).FirstOrDefault()),
                calls["Policies"].FirstOrDefault()
            );
        }
    }
}
