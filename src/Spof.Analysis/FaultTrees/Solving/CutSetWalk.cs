namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Enumerates the cut sets of solved modules, expanding each module into its basic events.</summary>
internal sealed class CutSetWalk(FaultTree tree, IReadOnlyList<SolvedModule> modules)
{
    // Bit i of a mask is set when there is a cut set of order i. The last bit covers all higher orders.
    private const int LastBit = 63;

    /// <summary>
    /// The largest order that is enumerated. Larger sets are unreadable, and each event adds a level of recursion.
    /// </summary>
    private const int LongestListed = 500;

    private readonly Lazy<Dictionary<int, Part>> _parts = new(() => Parts(tree, modules));

    public IEnumerable<ImmutableArray<int>> OfOrder(int order)
    {
        if (order > LongestListed)
        {
            return [];
        }

        var top = _parts.Value[modules[^1].Root];
        return Sets(top, top.Diagram!.Diagram.Root, order).Select(set => set.Order().ToImmutableArray());
    }

    private static Dictionary<int, Part> Parts(FaultTree tree, IReadOnlyList<SolvedModule> modules)
    {
        var parts = new Dictionary<int, Part>();
        for (var e = 0; e < tree.Events.Length; e++)
        {
            parts[e] = new Part(e, null, [], 1UL << 1);
        }

        foreach (var module in modules)
        {
            var (order, diagram) = module.CutSets!;
            var masks = new ulong[diagram.Count];
            masks[1] = 1;
            for (var node = 2; node < masks.Length; node++)
            {
                masks[node] =
                    masks[diagram.Low[node]] | Join(masks[diagram.High[node]], parts[order[diagram.Level[node]]].Orders);
            }

            parts[module.Root] = new Part(module.Root, module.CutSets, masks, masks[diagram.Root]);
        }

        return parts;
    }

    private static ulong Join(ulong left, ulong right)
    {
        var joined = 0UL;
        for (var i = 0; i <= LastBit; i++)
        {
            if ((left >> i & 1) != 0)
            {
                joined |= right << i;
                joined |= i > 0 && right >> (LastBit + 1 - i) != 0 ? 1UL << LastBit : 0;
            }
        }

        return joined;
    }

    private static bool Has(ulong mask, int order) => (mask >> Math.Min(order, LastBit) & 1) != 0;

    private IEnumerable<ImmutableList<int>> Sets(Part part, int node, int order)
    {
        var diagram = part.Diagram!.Diagram;
        for (; node > 1; node = diagram.Low[node])
        {
            if (!Has(part.Masks[node], order))
            {
                yield break;
            }

            var variable = _parts.Value[part.Diagram.Order[diagram.Level[node]]];
            for (var own = 1; own <= order; own++)
            {
                if (!Has(variable.Orders, own) || !Has(part.Masks[diagram.High[node]], order - own))
                {
                    continue;
                }

                foreach (var rest in Sets(part, diagram.High[node], order - own))
                {
                    var variableSets = variable.Diagram is { } inner
                        ? Sets(variable, inner.Diagram.Root, own)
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

    /// <param name="Node">The tree node of a basic event or a module.</param>
    /// <param name="Diagram">The cut sets of a module, or null for a basic event.</param>
    /// <param name="Masks">For each diagram node, the mask of the orders of its sets.</param>
    /// <param name="Orders">The mask of the orders of all sets of this variable.</param>
    private sealed record Part(int Node, OrderedDiagram? Diagram, ulong[] Masks, ulong Orders);
}
