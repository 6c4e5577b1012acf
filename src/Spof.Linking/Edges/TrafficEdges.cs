namespace Spof.Linking;

/// <summary>
/// Infers a dependency of unknown strength where a manifest explicitly allows traffic between two workloads that have no other
/// edge between them.
/// </summary>
internal static class TrafficEdges
{
    public static void AddTrafficEdges(TargetGraph graph)
    {
        if (graph.Declaration.AllowedTraffic.IsEmpty)
        {
            return;
        }

        var knownCalls = GetKnownCalls(graph);
        foreach (var traffic in graph.Declaration.AllowedTraffic)
        {
            if (
                graph.FindComponent(traffic.FromWorkloadId) is { } from
                && graph.FindComponent(traffic.ToWorkloadId) is { } to
                && knownCalls.Add((from.Id, to.Id))
            )
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = from.Id,
                        Targets = [to.Id],
                        Strength = DependencyStrength.Unknown,
                        Evidence = [traffic.At.MarkAsGuess()],
                        Unknowns =
                        [
                            new UnknownFact(
                                UnknownFact.StrengthSubject,
                                $"{traffic.At.Text}, which does not prove a dependency",
                                traffic.At.At
                            ),
                        ],
                    }
                );
            }
        }
    }

    /// <summary>Returns the known caller and callee pairs, including calls through shared names and proxy routes.</summary>
    private static HashSet<(string From, string To)> GetKnownCalls(TargetGraph graph)
    {
        var knownCalls = new HashSet<(string, string)>();
        foreach (var dependency in graph.Dependencies)
        {
            foreach (var target in dependency.Targets)
            {
                AddKnownCall(dependency.From, target);
            }
        }

        foreach (var route in graph.Declaration.Routes)
        {
            if (route.ProxyWorkloadId is { } proxyId && graph.FindComponent(proxyId) is { } proxy)
            {
                AddKnownCall(proxy.Id, route.Id);
            }
        }

        return knownCalls;

        void AddKnownCall(string from, string to)
        {
            if (knownCalls.Add((from, to)) && graph.FindComponent(to) is { Kind: ComponentKind.Route } route)
            {
                foreach (var target in graph.GetDependencies(route.Id).SelectMany(d => d.Targets))
                {
                    AddKnownCall(from, target);
                }
            }
        }
    }
}
