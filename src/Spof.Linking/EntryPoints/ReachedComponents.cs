namespace Spof.Linking;

/// <summary>Finds the components that entry points reach, and the deployed components that none reaches.</summary>
internal sealed class ReachedComponents(TargetGraph graph)
{
    /// <summary>Returns the given ids and the ids of their transitive dependencies, of any strength and phase.</summary>
    public HashSet<string> From(IEnumerable<string> ids) => Follow(ids, GetTargets);

    private IEnumerable<string> GetTargets(string id) =>
        graph.DependenciesOf(id).SelectMany(d => d.Targets).Select(t => graph.Find(t)?.Id ?? t);

    /// <summary>Returns the given ids and all ids that are reachable through <paramref name="next"/>.</summary>
    public static HashSet<string> Follow(IEnumerable<string> ids, Func<string, IEnumerable<string>> next)
    {
        var reached = new HashSet<string>(ids, StringComparer.Ordinal);
        var open = new Stack<string>(reached);
        while (open.TryPop(out var id))
        {
            foreach (var target in next(id).Where(reached.Add))
            {
                open.Push(target);
            }
        }

        return reached;
    }

    /// <summary>
    /// Returns the ids of the running services and stores that no entry point reaches, and that the results therefore do not
    /// cover. Excludes jobs and operations tools, which are expected to have no callers.
    /// </summary>
    public ImmutableArray<string> Missed(IEnumerable<EntryPoint> entryPoints)
    {
        // If code calls a proxy, all backends of the proxy have a known caller, even if no call selects their route.
        var routes = ProxiedCalls.RoutesByProxy(graph);
        var reached = Follow(entryPoints.Select(e => e.ComponentId), id => GetTargets(id).Concat(GetRoutesOfCalledProxies(id)));
        return
        [
            .. graph
                .Declaration.Workloads.Where(w => w.Role == WorkloadRole.Service)
                .Select(w => graph.Find(w.Id))
                .OfType<Component>()
                .Where(c => c.Instances.Max != 0 && !reached.Contains(c.Id) && !ComponentKinds.IsForOperators(c))
                .Where(c =>
                    !ComponentKinds.IsInfrastructure(c) && c is not { Cloud.IsManaged: true, Kind: not ComponentKind.Database }
                )
                .Select(c => c.Id)
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

        IEnumerable<string> GetRoutesOfCalledProxies(string id) =>
            from call in graph.DependenciesOf(id)
            where !call.Code.IsEmpty
            from route in routes[graph.Find(call.Targets[0])?.PartOf ?? call.Targets[0]]
            select route.PartId;
    }
}
