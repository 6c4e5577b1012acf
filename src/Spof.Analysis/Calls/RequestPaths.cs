namespace Spof.Analysis.Calls;

/// <summary>
/// The ways that a request of one entry point can take, as a graph without circles. Inside a circle of components only calls that lead farther
/// away from the entry point count: a request that came back to where it was is answered there.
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

    /// <summary>All components that a request may reach, callers before what they call.</summary>
    public int[] Components { get; }

    /// <summary>Their calls in the same order.</summary>
    public ComponentCall[] Hops { get; }

    /// <summary>A shortest way from the entry point to the component.</summary>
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
