using Spof.Shared;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds minimal API routes, forwarded routes, and the terminal middleware of the pipeline and its branches.</summary>
internal static class MinimalApiEntryPoints
{
    private const string AnyPath = "{**path}";
    private const string AnyHttpMethod = "ANY";

    public static IEnumerable<ProgramEntryPoint> Find(WebApplicationModel web)
    {
        var mappings = web.Graph.Log.Find([
            .. HttpVerbs.Common.Select(method => "Map" + method),
            "MapMethods",
            "Map",
            "MapFallback",
            "MapForwarder",
            "MapWhen",
            "Run",
        ]);
        var entries = new Dictionary<(string, SyntaxNode), ProgramEntryPoint>();
        foreach (var mapping in mappings.Where(call => call.Kind == CallKind.Method))
        {
            foreach (var (name, condition) in GetRouteNames(mapping, web.Graph))
            {
                // A loop or several branches can evaluate one mapping more than once.
                var key = (name, mapping.Syntax);
                var entry = entries.TryGetValue(key, out var existing)
                    ? existing
                    : CreateEntryPoint(name, mapping, web) with
                    {
                        Condition = Condition.False,
                    };
                entries[key] = entry with { Condition = entry.Condition.Or(mapping.Condition.And(condition)) };
            }
        }

        return entries.Values.Concat(FindProxyRoutes(web.Graph));
    }

    /// <summary>Returns one route for all those of YARP's configuration, and one for those that the program computes.</summary>
    private static IEnumerable<ProgramEntryPoint> FindProxyRoutes(CallGraph graph)
    {
        if (graph.Log.Find("MapReverseProxy") is not [var mapping, ..])
        {
            yield break;
        }

        var route = new ProgramEntryPoint(EntryKind.Route, $"{AnyHttpMethod} /{AnyPath}", graph.CreateScope(mapping.NameSyntax))
        {
            Condition = mapping.Condition,
        };
        yield return route with
        {
            IsReverseProxy = true,
        };
        if (graph.Types.GetSubclassesOfLibraryType("IProxyConfigProvider").Any())
        {
            var scope = graph.CreateScope(mapping.NameSyntax);
            scope.AddUnresolvedCall("an 'IProxyConfigProvider' computes the routes and destinations of YARP");
            yield return route with
            {
                Scope = scope,
            };
        }
    }

    private static IEnumerable<(string Name, Condition Condition)> GetRouteNames(EvaluatedCall mapping, CallGraph graph) =>
        from path in GetPaths(mapping, graph)
        from method in GetHttpMethods(mapping)
        select ($"{method} {RouteNames.Join(WebApplicationModel.GetPrefix(mapping), path.Template)}", path.Condition);

    private static IEnumerable<string> GetHttpMethods(EvaluatedCall mapping)
    {
        if (
            mapping.Name == "MapMethods"
            && mapping[1] is Instance { Elements: [_, ..] methods }
            && methods.TrueForAll(method => method.Value.AsString is not null)
        )
        {
            return methods.Select(method => method.Value.AsString!.ToUpperInvariant());
        }

        return [Array.Find(HttpVerbs.Common, method => mapping.Name == "Map" + method)?.ToUpperInvariant() ?? AnyHttpMethod];
    }

    private static IEnumerable<(string Template, Condition Condition)> GetPaths(EvaluatedCall mapping, CallGraph graph)
    {
        var isOnApplication =
            mapping.ReceiverType is null or { IsMissing: true }
            || mapping.ReceiverType.Supertypes.Any(type => type.Name is "IApplicationBuilder" or "IEndpointRouteBuilder");
        var isBranch = IsPipelineBranch(mapping);
        if (!isOnApplication || mapping.Arguments.IsEmpty || (isBranch && HasRoutes(mapping, graph)))
        {
            return [];
        }

        return mapping switch
        {
            { Name: "Run" } when mapping.Callback is null || mapping.GetChain().Any(RequestPipeline.IsBranch) => [],
            { Name: "Run" or "MapFallback", Arguments.Length: 1 } => [(AnyPath, Condition.True)],
            { Name: "MapWhen" } => [(RouteNames.Join(GetBranchPrefix(mapping, graph), AnyPath), Condition.True)],
            { Name: "Map", Callback: null } or { Arguments.Length: < 2 } => [],

            // A lambda is no route pattern, so this is a namesake in a missing package, such as an object mapper.
            _ when mapping[0] is Function => [],
            _ when TextIntrinsics.FoldDefaultsIntoSettings(mapping[0]) is Union paths
                    && paths.Alternatives.All(option => option.Value.AsString is not null) => paths.Alternatives.Select(option =>
                (option.Value.AsString!, option.Condition)
            ),
            _ => [(WebApplicationModel.GetTemplate(mapping), Condition.True)],
        };
    }

    private static bool IsPipelineBranch(EvaluatedCall mapping) =>
        mapping.Name is "Map" or "MapWhen"
        && mapping.Arguments.LastOrDefault()?.Value is Function { Method.Parameters: [{ Type.Name: "IApplicationBuilder" }] };

    private static IEnumerable<EvaluatedCall> FindCallsInBranch(EvaluatedCall branch, CallGraph graph, params string[] names) =>
        graph.Log.Find(names).Where(call => call.GetChain().Any(link => link.IsCallback && link.Syntax == branch.Syntax));

    private static bool HasRoutes(EvaluatedCall branch, CallGraph graph) =>
        FindCallsInBranch(branch, graph, "UseEndpoints", "UseMvc").Any();

    private static string GetBranchPrefix(EvaluatedCall branch, CallGraph graph)
    {
        var conjunctions = RequestPipeline.EvaluatePredicate(branch, graph).GetConjunctions().Take(2).ToList();
        if (conjunctions is not [[var firstTest, ..]])
        {
            return "";
        }

        if (firstTest is not { IsOneOf: true, Variable: { Kind: VariableKind.Request } variable })
        {
            return "";
        }

        return RequestProperty.Parse(variable) is (true, RequestComparison.StartsWithSegments, var prefix) ? prefix : "";
    }

    private static ProgramEntryPoint CreateEntryPoint(string name, EvaluatedCall mapping, WebApplicationModel web)
    {
        var graph = web.Graph;
        var scope = graph.CreateScope(mapping.Syntax);
        var handler = mapping.Callback;
        if (mapping.Name == "MapForwarder")
        {
            var addressedDependencies = graph
                .Dependencies.FindCreatedBy(mapping)
                .Concat(graph.Dependencies.ExtractedDependencies.Where(IsForwardingDestination));
            if (addressedDependencies.FirstOrDefault() is { } destination)
            {
                scope.AddRemoteCall(new(ClientConnection.FromDependency(destination), mapping.Syntax));
            }
        }
        else if (IsPipelineBranch(mapping))
        {
            FindCallsInBranch(mapping, graph, "Run")
                .ToList()
                .ForEach(runCall => HandlerInvoker.InvokeWithInjection(runCall[0], scope));
        }
        else if (handler is null)
        {
            scope.AddUnresolvedCall("the route handler was not found");
        }
        else
        {
            HandlerInvoker.InvokeWithInjection(handler, scope);
        }

        var category = HealthCheckAddresses.IsHealthCheckPath(name.Substring(name.IndexOf(' ') + 1))
            ? EntryKind.Health
            : EntryKind.Route;
        return web.CreateEndpoint(category, name, scope, mapping, (handler as Function)?.Method.GetAllAttributes() ?? []);

        bool IsForwardingDestination(RemoteDependency dependency) =>
            AddressValues.Find(mapping[1]).Any(address => AddressValues.IsAddressOfDependency(dependency, address.Value));
    }
}
