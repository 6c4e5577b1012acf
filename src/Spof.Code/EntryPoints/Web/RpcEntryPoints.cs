using SpofAnalyzers.Interpreter;

namespace Spof.Code.EntryPoints;

/// <summary>Finds the methods of gRPC services, SignalR hubs and Dapr actors.</summary>
internal static class RpcEntryPoints
{
    /// <summary>The route at which the Dapr sidecar calls an actor, without the name of its type.</summary>
    public const string ActorRoutePrefix = "PUT /actors/";

    public static List<ProgramEntryPoint> Find(WebApplicationModel web)
    {
        var types = web.Graph.Types;
        var services = types.SourceTypes.Where(type =>
            type.IsConcrete
            && type.BaseType?.Name.EndsWith("Base", StringComparison.Ordinal) == true
            && HandlerInvoker.GetPublicMethods(type).Any(IsGrpcMethod)
        );
        var grpcEntries =
            from service in GetMappedClasses(web, "MapGrpcService", services)
            from method in HandlerInvoker.GetPublicMethods(service.Type)
            where IsGrpcMethod(method) || (HasNoBaseClass(service.Type) && !method.Method.IsOverride)
            let isHealthService = service.Type.FindLibraryType("HealthBase") is not null
            where !isHealthService || method.Method.Name == "Check"
            select isHealthService
                ? CreateHealthEntryPoint(service, method, web)
                : CreateEntryPoint(EntryKind.GrpcMethod, "grpc", service, method, web);
        List<ProgramEntryPoint> entries = [.. grpcEntries];

        var hubEntries =
            from hub in GetMappedClasses(web, "MapHub", types.GetSubclassesOfLibraryType("Hub"))
            from method in HandlerInvoker.GetPublicMethods(hub.Type)
            where !method.Method.IsOverride || method.Method.Name == "OnConnectedAsync"
            select CreateEntryPoint(EntryKind.HubMethod, "hub", hub, method, web);
        entries.AddRange(hubEntries);

        var actorEntries =
            from call in web.Graph.Log.Find("RegisterActor")
            where call.TypeArguments is [.., { IsSource: true }]
            select CreateActorEntryPoint(call, web.Graph);
        entries.AddRange(actorEntries);
        return entries;

        static bool HasNoBaseClass(ClosedType type) => type.BaseType?.Symbol.SpecialType == SpecialType.System_Object;
    }

    private static bool IsGrpcMethod(ClosedMethod method) =>
        method.Method.IsOverride && method.Method.Parameters.Any(parameter => parameter.Type.Name == "ServerCallContext");

    /// <summary>Returns the classes that startup code maps, or all candidates if an unmodeled library may map them.</summary>
    private static List<(ClosedType Type, EvaluatedCall? Mapping)> GetMappedClasses(
        WebApplicationModel web,
        string name,
        IEnumerable<ClosedType> candidates
    ) =>
        [
            .. web.GetMappings(name)
                .SelectMany(mapping => mapping?.TypeArguments ?? candidates, (mapping, type) => (Type: type, Mapping: mapping))
                .Where(pair => pair.Type.IsSource)
                .GroupBy(pair => pair.Type, (_, duplicates) => duplicates.First()),
        ];

    private static ProgramEntryPoint CreateEntryPoint(
        EntryKind category,
        string prefix,
        (ClosedType Type, EvaluatedCall? Mapping) owner,
        ClosedMethod method,
        WebApplicationModel web
    )
    {
        var scope = web.Graph.CreateScope(method.Method.GetSyntax());
        HandlerInvoker.CallWithInjection(HandlerInvoker.CreateInstance(owner.Type, scope), method, scope);
        var attributes = method.Method.GetAllAttributes().Concat(owner.Type.GetAttributes());
        return web.CreateEndpoint(category, $"{prefix} {owner.Type.Name}/{method.Method.Name}", scope, owner.Mapping, attributes);
    }

    private static ProgramEntryPoint CreateHealthEntryPoint(
        (ClosedType Type, EvaluatedCall? Mapping) service,
        ClosedMethod check,
        WebApplicationModel web
    )
    {
        var declaration = check.Method.GetSyntax();
        var scope = web.Graph.CreateScope(declaration);
        var callScope = declaration.DescendantTokens().Any(token => token.ValueText == "Service")
            ? scope.WithMaxStrength(CallDependencyStrength.Unknown, "the requested service may select its checks")
            : scope;
        HandlerInvoker.CallWithInjection(HandlerInvoker.CreateInstance(service.Type, scope), check, callScope);
        return new(EntryKind.Health, $"grpc {service.Type.Name}/{check.Method.Name}", scope) { MappingCall = service.Mapping };
    }

    private static ProgramEntryPoint CreateActorEntryPoint(EvaluatedCall registration, CallGraph graph)
    {
        var type = registration.TypeArguments.Last();
        var name = registration[0].AsString
            ?? type.GetAttributes()
                .Select(attribute => attribute.ToCall(graph).FindArgument("TypeName")?.AsString)
                .FirstOrDefault(text => text is not null)
            ?? type.Name;
        var scope = graph.CreateScope(type.Symbol.GetSyntax());
        var actor = HandlerInvoker.CreateInstance(type, scope);
        var methods = MemberLookup.GetMethods(type).Where(candidate => candidate.Method.MethodKind == MethodKind.Ordinary);
        foreach (var method in methods)
        {
            HandlerInvoker.CallWithInjection(actor, method, scope);
        }

        return new(EntryKind.Route, ActorRoutePrefix + name, scope) { Condition = registration.Condition };
    }
}
