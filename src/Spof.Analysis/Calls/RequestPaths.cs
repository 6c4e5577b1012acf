namespace Spof.Analysis.Calls;

/// <summary>
/// The call paths that a request to one entry point can take, as an acyclic graph. Within a cycle, only calls that lead away
/// from the entry point are kept, on the assumption that a request that returns to a component ends there.
/// </summary>
internal sealed class RequestPaths
{
    private readonly Dictionary<int, int> _distance = [];
    private readonly Dictionary<int, ComponentCall> _first = [];

    public RequestPaths(CallGraph graph, int entry)
    {
        Entry = entry;
        var open = new Queue<int>([entry]);
        _distance.Add(entry, 0);
        while (open.TryDequeue(out var caller))
        {
            foreach (var hop in graph.From(caller))
            {
                if (_distance.TryAdd(hop.To, _distance[caller] + 1))
                {
                    _first.Add(hop.To, hop);
                    open.Enqueue(hop.To);
                }
            }
        }

        Components = [.. _distance.Keys.OrderByDescending(c => graph.Groups[c]).ThenBy(c => _distance[c]).ThenBy(c => c)];
        Hops =
        [
            .. Components
                .SelectMany(graph.From)
                .Where(h => graph.Groups[h.From] != graph.Groups[h.To] || _distance[h.From] < _distance[h.To]),
        ];
    }

    public int Entry { get; }

    /// <summary>The components that a request may reach, with callers before callees.</summary>
    public int[] Components { get; }

    /// <summary>The calls made by <see cref="Components"/>, in the same order.</summary>
    public ComponentCall[] Hops { get; }

    /// <summary>Returns a shortest path from the entry point to the component.</summary>
    public IEnumerable<ComponentCall> WayTo(int component)
    {
        var way = new Stack<ComponentCall>();
        while (_first.TryGetValue(component, out var hop))
        {
            way.Push(hop);
            component = hop.From;
        }

        return way;
    }
}
