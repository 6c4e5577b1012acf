using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis.Calls;

/// <summary>
/// Finds the entry points whose state after a failure is unknown, because they would be down if their unresolved calls led to a
/// failed component. An instance simulates one failure at a time.
/// </summary>
internal sealed class OpenLosses(TargetIndex index)
{
    private readonly Lazy<(FunctionGraph Graph, Propagation Propagation)[]> _walks = new(() =>
        [
            .. Modes
                .Serving.Select(m => FunctionGraphBuilder.Build(index, m, Reading.Unfavourable))
                .Select(g => (g, new Propagation(g))),
        ]
    );

    /// <summary>The unresolved calls of the target, independent of any failure.</summary>
    public OpenWays Ways { get; } = new(index);

    /// <summary>Returns the entry points whose state is unknown after the given components and domains fail entirely.</summary>
    /// <param name="nodeIds">The IDs of components and domains. If any ID is neither, the result is empty.</param>
    public ImmutableArray<OpenCalls> After(IReadOnlyCollection<string> nodeIds)
    {
        if (Ways.IsEmpty || nodeIds.Any(id => index.IndexOf(id) < 0 && index.Domains.IndexOf(id) < 0))
        {
            return [];
        }

        var components = nodeIds.Select(index.IndexOf).ToArray();
        if (components.All(c => c >= 0))
        {
            return After(graph => components.SelectMany(c => Functions(graph, c)));
        }

        return After(LostNodes.FromNodes(index, [.. nodeIds.Select(id => new LostNode(id))]).DownIn);
    }

    /// <param name="downIn">Returns the functions of a graph that fail initially.</param>
    /// <returns>The entry points whose state is unknown, each with the unresolved calls responsible.</returns>
    public ImmutableArray<OpenCalls> After(Func<FunctionGraph, IEnumerable<int>> downIn)
    {
        if (Ways.IsEmpty)
        {
            return [];
        }

        var stopped = new HashSet<int>();
        var open = new SortedSet<int>();
        var leading = new HashSet<int>();
        foreach (var (graph, propagation) in _walks.Value)
        {
            int[] lost = [.. downIn(graph).Distinct()];
            propagation.Run(lost);
            stopped.UnionWith(Ways.EntryPoints.Where(IsDown));
            leading.UnionWith(Leading(graph, propagation, lost));
            open.UnionWith(Ways.EntryPoints.Where(IsDown));

            bool IsDown(int entryPoint) =>
                graph.EntryFunction(index.Target.EntryPoints[entryPoint]) is >= 0 and var function
                && propagation.IsDown(function);
        }

        return [.. open.Except(stopped).Select(e => Ways.OpenCallsOf(e, leading.Contains)).OfType<OpenCalls>()];
    }

    /// <summary>
    /// Returns the components whose state is unknown after a failure, each with an unresolved address on its path that may lead
    /// to something that is down.
    /// </summary>
    /// <param name="downIn">Returns the functions of a graph that fail initially.</param>
    public Dictionary<int, UnlinkedEndpoint> FindUnknownComponents(Func<FunctionGraph, IEnumerable<int>> downIn)
    {
        var unknown = new Dictionary<int, UnlinkedEndpoint>();
        foreach (var (graph, propagation) in Ways.IsEmpty ? [] : _walks.Value)
        {
            int[] lost = [.. downIn(graph).Distinct()];
            propagation.Run(lost);
            var down = propagation.Fallen.ToHashSet();
            var calls = Leading(graph, propagation, lost).ToLookup(Ways.CallerOf);
            var origins = new Dictionary<int, int>();
            foreach (var function in propagation.Fallen.Where(f => !down.Contains(f)))
            {
                // A function fails after its cause, so the call responsible for the cause is already known.
                var component = graph.ComponentOf[function];
                origins[function] = calls.Contains(component)
                    ? calls[component].Min()
                    : origins.GetValueOrDefault(propagation.CauseOf(function), calls.First().First());
                if (graph.Mode != Mode.Read || !graph.IsPrimary(function))
                {
                    unknown.TryAdd(component, Ways.GetEndpoint(origins[function]));
                }
            }
        }

        return unknown;
    }

    /// <summary>
    /// Fails every caller whose unresolved call may reach a failed component, until nothing more fails. Returns those calls.
    /// </summary>
    private HashSet<int> Leading(FunctionGraph graph, Propagation propagation, int[] lost)
    {
        var leading = new HashSet<int>();
        while (true)
        {
            int[] more =
            [
                .. Ways.LeadingTo(propagation.Fallen.Select(f => graph.ComponentOf[f])).Where(c => !leading.Contains(c)),
            ];
            if (more.Length == 0)
            {
                return leading;
            }

            leading.UnionWith(more);
            propagation.Run(lost.Concat(leading.SelectMany(c => Functions(graph, Ways.CallerOf(c)))).Distinct());
        }
    }

    private static int[] Functions(FunctionGraph graph, int component) => [component, graph.PrimaryOf[component]];
}
