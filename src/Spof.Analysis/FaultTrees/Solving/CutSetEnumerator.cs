namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Enumerates the cut sets of solved modules, expanding each module into its basic events.</summary>
internal sealed class CutSetEnumerator(FaultTree tree, IReadOnlyList<SolvedModule> modules)
{
    // Bit i of a mask is set when there is a cut set of order i. The last bit covers all higher orders.
    private const int LastBit = 63;

    /// <summary>
    /// The largest order that is enumerated. Larger sets are unreadable, and each event adds a level of recursion.
    /// </summary>
    private const int MaxEnumeratedOrder = 500;

    private readonly Lazy<Dictionary<int, CutSetVariable>> _variablesByNode = new(() => CreateVariables(tree, modules));

    public IEnumerable<ImmutableArray<int>> EnumerateByOrder(int order)
    {
        if (order > MaxEnumeratedOrder)
        {
            return [];
        }

        var top = _variablesByNode.Value[modules[^1].Root];
        return EnumerateSets(top, top.Diagram!.Diagram.Root, order).Select(set => set.Order().ToImmutableArray());
    }

    private static Dictionary<int, CutSetVariable> CreateVariables(FaultTree tree, IReadOnlyList<SolvedModule> modules)
    {
        var variablesByNode = new Dictionary<int, CutSetVariable>();
        for (var e = 0; e < tree.Events.Length; e++)
        {
            variablesByNode[e] = new CutSetVariable(e, Diagram: null, OrderMasksByNode: [], OrderMask: 1UL << 1);
        }

        foreach (var module in modules)
        {
            var (order, diagram) = module.CutSets!;
            var masks = new ulong[diagram.NodeCount];
            masks[1] = 1;
            for (var node = 2; node < masks.Length; node++)
            {
                masks[node] =
                    masks[diagram.LowChildren[node]]
                    | ConvolveOrderMasks(
                        masks[diagram.HighChildren[node]],
                        variablesByNode[order[diagram.Levels[node]]].OrderMask
                    );
            }

            variablesByNode[module.Root] = new CutSetVariable(module.Root, module.CutSets, masks, masks[diagram.Root]);
        }

        return variablesByNode;
    }

    /// <summary>Returns the mask of all sums of an order in one mask and an order in the other.</summary>
    private static ulong ConvolveOrderMasks(ulong left, ulong right)
    {
        var joined = 0UL;
        for (var i = 0; i <= LastBit; i++)
        {
            if ((left >> i & 1) != 0)
            {
                joined |= right << i;
                var exceedsLastBit = i > 0 && right >> (LastBit + 1 - i) != 0;
                joined |= exceedsLastBit ? 1UL << LastBit : 0;
            }
        }

        return joined;
    }

    private static bool HasOrder(ulong mask, int order) => (mask >> Math.Min(order, LastBit) & 1) != 0;

    private IEnumerable<ImmutableList<int>> EnumerateSets(CutSetVariable module, int node, int order)
    {
        var diagram = module.Diagram!.Diagram;
        for (; node > 1; node = diagram.LowChildren[node])
        {
            if (!HasOrder(module.OrderMasksByNode[node], order))
            {
                yield break;
            }

            var variable = _variablesByNode.Value[module.Diagram.Order[diagram.Levels[node]]];
            for (var variableOrder = 1; variableOrder <= order; variableOrder++)
            {
                if (
                    !HasOrder(variable.OrderMask, variableOrder)
                    || !HasOrder(module.OrderMasksByNode[diagram.HighChildren[node]], order - variableOrder)
                )
                {
                    continue;
                }

                foreach (var rest in EnumerateSets(module, diagram.HighChildren[node], order - variableOrder))
                {
                    var variableSets = variable.Diagram is { } inner
                        ? EnumerateSets(variable, inner.Diagram.Root, variableOrder)
                        :
                        [
                            [variable.Node],
                        ];
                    foreach (var set in variableSets)
                    {
                        yield return rest.AddRange(set);
                    }
                }
            }
        }

        if (node == 1 && order == 0)
        {
            yield return [];
        }
    }

    /// <summary>A variable of a cut set diagram: either a basic event or a nested module.</summary>
    /// <param name="Node">The tree node of a basic event or a module.</param>
    /// <param name="Diagram">The cut sets of a module, or null for a basic event.</param>
    /// <param name="OrderMasksByNode">For each diagram node, the mask of the orders of its sets.</param>
    /// <param name="OrderMask">The mask of the orders of all sets of this variable.</param>
    private sealed record CutSetVariable(int Node, OrderedDiagram? Diagram, ulong[] OrderMasksByNode, ulong OrderMask);
}
