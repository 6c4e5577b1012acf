namespace Spof.Analysis.Calls;

/// <summary>
/// The call paths that a request to one entry point can take, as an acyclic graph. Within a cycle, only calls that lead away
/// from the entry point are kept, on the assumption that a request that returns to a component ends there.
/// </summary>
internal sealed class RequestPaths
{
    private readonly Dictionary<int, int> _distanceFromEntry = [];
    private readonly Dictionary<int, ComponentCall> _firstIncomingCall = [];

    public RequestPaths(ComponentCallGraph graph, int entryComponent)
    {
        EntryComponent = entryComponent;
        var pending = new Queue<int>([entryComponent]);
        _distanceFromEntry.Add(entryComponent, 0);
        while (pending.TryDequeue(out var caller))
        {
            foreach (var hop in graph.GetOutgoingCalls(caller))
            {
                if (_distanceFromEntry.TryAdd(hop.To, _distanceFromEntry[caller] + 1))
                {
                    _firstIncomingCall.Add(hop.To, hop);
                    pending.Enqueue(hop.To);
                }
            }
        }

        Components =
        [
            .. _distanceFromEntry
                .Keys.OrderByDescending(c => graph.StronglyConnectedGroups[c])
                .ThenBy(c => _distanceFromEntry[c])
                .ThenBy(c => c),
        ];
        Calls =
        [
            .. Components
                .SelectMany(graph.GetOutgoingCalls)
                .Where(h =>
                    graph.StronglyConnectedGroups[h.From] != graph.StronglyConnectedGroups[h.To]
                    || _distanceFromEntry[h.From] < _distanceFromEntry[h.To]
                ),
        ];
    }

    public int EntryComponent { get; }

    /// <summary>The components that a request may reach, with callers before callees.</summary>
    public int[] Components { get; }

    /// <summary>The calls made by <see cref="Components"/>, in the same order.</summary>
    public ComponentCall[] Calls { get; }

    /// <summary>Returns a shortest path from the entry point to the component.</summary>
    public IEnumerable<ComponentCall> GetShortestPath(int component)
    {
        var path = new Stack<ComponentCall>();
        while (_firstIncomingCall.TryGetValue(component, out var hop))
        {
            path.Push(hop);
            component = hop.From;
        }

        return path;
    }
}
