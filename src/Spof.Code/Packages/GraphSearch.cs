namespace Spof.Code.Packages;

internal static class GraphSearch
{
    /// <summary>Returns the start nodes and all nodes that they lead to, each once, in breadth-first order.</summary>
    public static IEnumerable<T> Traverse<T>(IEnumerable<T> starts, Func<T, IEnumerable<T>> getNext, int maxDepth = int.MaxValue)
    {
        var visited = new HashSet<T>();
        var pending = new Queue<(T Node, int Depth)>(starts.Where(visited.Add).Select(node => (node, 0)));
        while (pending.TryDequeue(out var current))
        {
            yield return current.Node;
            foreach (var next in current.Depth < maxDepth ? getNext(current.Node).Where(visited.Add) : [])
            {
                pending.Enqueue((next, current.Depth + 1));
            }
        }
    }
}
