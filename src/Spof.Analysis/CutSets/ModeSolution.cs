using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>The cut sets of every entry point and failure scope, for one mode and one assumption about unknowns.</summary>
internal sealed class ModeSolution
{
    private readonly Lazy<EvaluationOrder> _order;

    private ModeSolution(
        FunctionGraph graph,
        int[] asked,
        Lazy<EvaluationOrder> order,
        FamilyTable[] leaves,
        CutFamily[][] families
    )
    {
        _order = order;
        Graph = graph;
        Asked = asked;
        Leaves = leaves;
        Families = families;
    }

    public FunctionGraph Graph { get; }

    /// <summary>The function of each entry point, or -1 when its component does not exist.</summary>
    public int[] Asked { get; }

    /// <summary>The functions that the entry points depend on, in evaluation order.</summary>
    public EvaluationOrder Order => _order.Value;

    /// <summary>The direct cut sets for each failure scope, with one row per function.</summary>
    public FamilyTable[] Leaves { get; }

    /// <summary>The cut sets, indexed by failure scope and then by entry point.</summary>
    public CutFamily[][] Families { get; }

    /// <param name="graph">The function graph for one mode and assumption.</param>
    /// <param name="events">One event table per failure scope.</param>
    /// <param name="maxOrder">The largest cut set size: 1 or 2.</param>
    /// <param name="earlier">Existing solutions, which are reused when the graph and its direct cut sets are identical.</param>
    /// <param name="cancellation">A token that cancels the operation.</param>
    public static ModeSolution Solve(
        FunctionGraph graph,
        EventTable[] events,
        int maxOrder,
        List<ModeSolution> earlier,
        CancellationToken cancellation
    )
    {
        int[] asked = [.. graph.Index.Target.EntryPoints.Select(graph.EntryFunction)];
        var alike = earlier.Where(s => s.Asked.AsSpan().SequenceEqual(asked) && s.Graph.HasSameStructureAs(graph)).ToArray();
        var leaves = new FamilyTable[events.Length];
        var families = new CutFamily[events.Length][];
        var order = new Lazy<EvaluationOrder>(() => new EvaluationOrder(graph, asked.Where(f => f >= 0)));
        for (var u = 0; u < events.Length; u++)
        {
            leaves[u] = LeafFamilies.FromGraph(graph, events[u], maxOrder);
            var same = Array.Find(alike, s => s.Leaves[u].HasSameRowsAs(leaves[u]));
            if (same is not null)
            {
                families[u] = same.Families[u];
                continue;
            }

            families[u] = FamilySolver.Solve(
                graph,
                order.Value,
                asked,
                leaves[u],
                events[u].Count,
                events[u].PairedCount,
                maxOrder,
                cancellation
            );
        }

        return new ModeSolution(graph, asked, order, leaves, families);
    }
}
