namespace Spof.Linking;

/// <summary>Who calls a proxy inside of the system needs what that forwards to.</summary>
internal static class ProxiedCalls
{
    /// <summary>For certain where the proxy sends everything to the same backends; else each of its routes may be the one.</summary>
    public static void AddProxiedCalls(TargetGraph graph)
    {
        var routesVia = graph.Declaration.Routes.Where(r => r is { ViaWorkloadId: not null, IsPublic: false }).ToLookup(r => graph.Find(r.ViaWorkloadId!)?.Id);
        var calls = graph.Dependencies.Where(d => d is { Strength: not Strength.Soft, Targets: [var to] } && routesVia.Contains(to) && graph.Find(d.From)!.CanFail);
        foreach (var call in calls.ToArray())
        {
            var proxy = graph.Find(call.Targets[0])!;
            var routes = routesVia[proxy.Id].DistinctBy(r => string.Join(' ', r.Backends.Select(b => b.Address.Host))).ToArray();
            var isSure = routes.Length == 1 && routesVia[proxy.Id].Any(r => RequestPath.FromPattern(r.Path).Start.Length == 0);
            var doubt = new Unknown(Unknown.Strength, $"which route of '{proxy.Name}' the call takes is not followed", call.Evidence.FirstOrDefault()?.At);
            foreach (var route in routes)
            {
                graph.AddDependency(isSure ? call with { Targets = [route.Id] } : call with { Targets = [route.Id], Strength = Strength.Unknown, Unknowns = [doubt] });
            }
        }
    }
}
