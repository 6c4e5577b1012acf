namespace SpofAnalyzers.EntryPoints;

/// <summary>Finds the methods of gRPC services, SignalR hubs and Dapr actors.</summary>
internal static class RemoteMethods
{
    /// <summary>The route at which the Dapr sidecar calls an actor, without the name of its type.</summary>
    public const string ActorRoute = "PUT /actors/";

    public static List<Entry> Find(WebApplicationModel web)
    {
        var types = web.Graph.Types;
        var services = types.SourceTypes.Where(type =>
            type.IsConcrete
            && type.BaseType?.Name.EndsWith("Base", StringComparison.Ordinal) == true
            && Handlers.GetPublicMethods(type).Any(IsGrpcMethod)
        );
        return
        [
            .. from service in GetMapped(web, "MapGrpcService", services)
            from method in Handlers.GetPublicMethods(service.Type)
            where
                IsGrpcMethod(method)
                || (service.Type.BaseType?.Symbol.SpecialType == SpecialType.System_Object && !method.Method.IsOverride)
            select Create(EntryCategory.GrpcMethod, "grpc", service, method, web),
            .. from hub in GetMapped(web, "MapHub", types.GetClassesBelowLibrary("Hub"))
            from method in Handlers.GetPublicMethods(hub.Type)
            where !method.Method.IsOverride || method.Method.Name == "OnConnectedAsync"
            select Create(EntryCategory.HubMethod, "hub", hub, method, web),
            .. from call in web.Graph.Log.Find("RegisterActor")
            where call.TypeArguments is [.., { IsSource: true }]
            select CreateActor(call, web.Graph),
        ];
    }

    private static bool IsGrpcMethod(ClosedMethod method) =>
        method.Method.IsOverride && method.Method.Parameters.Any(parameter => parameter.Type.Name == "ServerCallContext");

    /// <summary>Returns the classes that startup code maps, or all candidates if an unmodeled library may map them.</summary>
    private static List<(ClosedType Type, Call? Mapping)> GetMapped(
        WebApplicationModel web,
        string name,
        IEnumerable<ClosedType> candidates
    ) =>
        [
            .. web.GetMappings(name)
                .SelectMany(mapping => mapping?.TypeArguments ?? candidates, (mapping, type) => (Type: type, Mapping: mapping))
                .Where(pair => pair.Type.IsSource)
                .GroupBy(pair => pair.Type, (_, same) => same.First()),
        ];

    private static Entry Create(
        EntryCategory category,
        string prefix,
        (ClosedType Type, Call? Mapping) owner,
        ClosedMethod method,
        WebApplicationModel web
    )
    {
        var scope = web.Graph.CreateScope(method.Method.GetSyntax());
        Handlers.Call(Handlers.Create(owner.Type, scope), method, scope);
        var attributes = method.Method.GetAllAttributes().Concat(owner.Type.GetAttributes());
        return web.CreateEndpoint(category, $"{prefix} {owner.Type.Name}/{method.Method.Name}", scope, owner.Mapping, attributes);
    }

    private static Entry CreateActor(Call registration, CallGraph graph)
    {
        var type = registration.TypeArguments.Last();
        var name = registration[0].AsString
            ?? type.GetAttributes()
                .Select(attribute => attribute.ToCall(graph).FindArgument("TypeName")?.AsString)
                .FirstOrDefault(text => text is not null)
            ?? type.Name;
        var scope = graph.CreateScope(type.Symbol.GetSyntax());
        var actor = Handlers.Create(type, scope);
        foreach (
            var method in MemberLookup.GetMethods(type).Where(candidate => candidate.Method.MethodKind == MethodKind.Ordinary)
        )
        {
            Handlers.Call(actor, method, scope);
        }

        return new(EntryCategory.Route, ActorRoute + name, scope) { Condition = registration.Condition };
    }
}
