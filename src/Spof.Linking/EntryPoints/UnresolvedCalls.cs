namespace Spof.Linking;

/// <summary>
/// Finds the routes that use each unresolved address. While <see cref="RouteGroupSplitter"/> splits the programs, each call to
/// such an address is temporarily an edge to a placeholder, so that it is assigned to routes like any other dependency.
/// </summary>
internal sealed class UnresolvedCalls
{
    private readonly TargetGraph _graph;
    private readonly Dictionary<string, UnlinkedEndpointKey> _placeholders = new(StringComparer.Ordinal);

    private UnresolvedCalls(TargetGraph graph) => _graph = graph;

    /// <summary>Adds an edge for each client whose address is unresolved.</summary>
    public static UnresolvedCalls AddPlaceholderEdges(TargetGraph graph)
    {
        var calls = new UnresolvedCalls(graph);
        foreach (var clients in graph.GetUnlinkedClients().GroupBy(c => c.Key, c => c.Client))
        {
            var placeholder = $"unresolved:{calls._placeholders.Count}";
            calls._placeholders.Add(placeholder, clients.Key);
            foreach (var client in clients)
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = clients.Key.From,
                        Targets = [placeholder],
                        CodeDependencyIds = [client.Id],
                        Callers = client.Callers,
                        Strength = client.AlternativeTo.IsEmpty ? CodeEdges.GetStrength(client) : DependencyStrength.Soft,
                        Phase = client.Phase,
                    }
                );
            }
        }

        return calls;
    }

    /// <summary>Removes the placeholder edges, and records their callers on the unresolved addresses.</summary>
    public void RecordUses()
    {
        if (_placeholders.Count == 0)
        {
            return;
        }

        foreach (var edges in _graph.Dependencies.Where(IsPlaceholder).GroupBy(d => d.Targets[0]))
        {
            _graph.SetUnlinkedEndpointUses(_placeholders[edges.Key], [.. edges]);
        }

        _graph.ReplaceDependencies(d => IsPlaceholder(d) ? null : d);
    }

    private bool IsPlaceholder(Dependency dependency) => dependency.Targets is [var only] && _placeholders.ContainsKey(only);
}
