namespace Spof.Linking;

/// <summary>Infers a dependency of unknown strength from explicitly allowed traffic, if no other edge covers it.</summary>
internal static class TrafficEdges
{
    public static void AddTrafficEdges(TargetGraph graph)
    {
        if (graph.Declaration.Traffic.IsEmpty)
        {
            return;
        }

        var shown = Shown(graph);
        foreach (var traffic in graph.Declaration.Traffic)
        {
            if (
                graph.Find(traffic.FromWorkloadId) is { } from
                && graph.Find(traffic.ToWorkloadId) is { } to
                && shown.Add((from.Id, to.Id))
            )
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = from.Id,
                        Targets = [to.Id],
                        Strength = Strength.Unknown,
                        Evidence = [traffic.At with { How = Certainty.Inferred }],
                        Unknowns =
                        [
                            new Unknown(Unknown.Strength, $"{traffic.At.Text}, which does not prove a dependency", traffic.At.At),
                        ],
                    }
                );
            }
        }
    }

    /// <summary>Returns the known caller and callee pairs, including calls through shared names and proxy routes.</summary>
    private static HashSet<(string From, string To)> Shown(TargetGraph graph)
    {
        var shown = new HashSet<(string, string)>();
        foreach (var dependency in graph.Dependencies)
        {
            foreach (var target in dependency.Targets)
            {
                Show(dependency.From, target);
            }
        }

        foreach (var route in graph.Declaration.Routes)
        {
            if (route.ViaWorkloadId is { } via && graph.Find(via) is { } proxy)
            {
                Show(proxy.Id, route.Id);
            }
        }

        return shown;

        void Show(string from, string to)
        {
            if (shown.Add((from, to)) && graph.Find(to) is { Kind: ComponentKind.Route } route)
            {
                foreach (var target in graph.DependenciesOf(route.Id).SelectMany(d => d.Targets))
                {
                    Show(from, target);
                }
            }
        }
    }
}
