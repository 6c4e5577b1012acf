namespace Spof.Linking;

/// <summary>Who calls a proxy inside of the system needs what that forwards to.</summary>
internal static class ProxiedCalls
{
    /// <summary>For certain where the proxy sends everything to the same backends; else each of its routes may be the one.</summary>
    public static void AddProxiedCalls(TargetGraph graph)
    {
        var routesVia = RoutesByProxy(graph);
        var calls = graph.Dependencies.Where(d =>
            d is { Strength: not Strength.Soft, Targets: [var to] } && routesVia.Contains(to) && graph.Find(d.From)!.CanFail
        );
        foreach (var call in calls.ToArray())
        {
            foreach (var way in routesVia[call.Targets[0]])
            {
                graph.AddDependency(Along(way, call, graph.Find(way.NodeId)!.Name));
            }
        }
    }

    /// <summary>The ways through each proxy that differ in where they lead.</summary>
    public static ILookup<string, ServedPart> RoutesByProxy(TargetGraph graph) =>
        (
            from route in graph.Declaration.Routes
            where route is { ViaWorkloadId: not null, IsPublic: false } && graph.Find(route.ViaWorkloadId) is not null
            group route by graph.Find(route.ViaWorkloadId!)!.Id into all
            let routes = all.DistinctBy(r => string.Join(' ', r.Backends.Select(b => b.Address.Host))).ToArray()
            from route in routes
            select new ServedPart(
                all.Key,
                route.Id,
                [],
                routes.Length == 1 && all.Any(r => RequestPath.FromPattern(r.Path).Start.Length == 0)
            )
        ).ToLookup(way => way.NodeId, StringComparer.Ordinal);

    /// <summary>What a call to a proxy needs of one way through it.</summary>
    public static Dependency Along(ServedPart way, Dependency call, string proxy) =>
        way.IsCertain
            ? call with
            {
                Targets = [way.PartId],
            }
            : call with
            {
                Targets = [way.PartId],
                Strength = Strength.Unknown,
                Unknowns =
                [
                    new(
                        Unknown.Strength,
                        $"the route of '{proxy}' that handles the call is unresolved",
                        call.Evidence.FirstOrDefault()?.At
                    ),
                ],
            };
}
