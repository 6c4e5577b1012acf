namespace Spof.Linking;

/// <summary>Keeps a proxy whose routes were not read from appearing to have no dependencies.</summary>
internal static class UnreadProxies
{
    /// <summary>Adds an unresolved endpoint for the backends of each such proxy.</summary>
    public static void AddUnknownBackends(TargetGraph graph)
    {
        foreach (var unknown in graph.Declaration.Unknowns)
        {
            if (unknown is { UnresolvedCallerId: { } id, At: { } position } && graph.FindComponent(id) is { } proxy)
            {
                Add(proxy, "configuration", unknown.Reason, new Evidence(EvidenceLayer.Manifest, position, proxy.Name));
            }
        }

        var proxiesWithRoutes = graph
            .Declaration.Routes.Select(route => route.ProxyWorkloadId is { } id ? graph.FindComponent(id)?.Id : null)
            .ToHashSet();
        foreach (var component in graph.Components.Where(component => !proxiesWithRoutes.Contains(component.Id)))
        {
            // Routes that the code computes are an entry of the program, which has its own unresolved call.
            if (graph.GetProgram(component) is { ReverseProxy: { } mapping } program && program.Entries.All(e => e.At != mapping))
            {
                Add(component, "backends", "its YARP routes were not read", mapping);
            }
        }

        void Add(Component proxy, string subject, string reason, Evidence evidence) =>
            graph.AddUnlinkedEndpoint(new($"{proxy.Name}'s {subject}", reason, proxy.Id, Candidates: [], [evidence]));
    }
}
