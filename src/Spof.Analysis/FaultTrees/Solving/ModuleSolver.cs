using Spof.Analysis.FaultTrees.Diagrams;

namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>
/// Builds the decision diagrams of a fault tree, one module at a time. Tries every variable order with a small node limit before
/// it raises the limit, so that little time is spent on a bad order.
/// </summary>
internal sealed class ModuleSolver
{
    private const int InitialNodeLimit = 1 << 14;
    private const int NodeLimitGrowthFactor = 8;
    private readonly FaultTreeOptions _options;
    private readonly VariableOrders _orders;
    private readonly BddBuilder _bdds;
    private readonly ModuleDiagramBuilder _bddBuilder;

    // Created on demand, because not every caller requests cut sets.
    private readonly Lazy<CutSetZddBuilder> _cutSets;
    private readonly Lazy<ModuleDiagramBuilder> _cutSetBuilder;

    // The smallest and the largest cut set order of each event or module, indexed by node.
    private readonly int[] _minOrders;
    private readonly int[] _maxOrders;

    public ModuleSolver(FaultTree tree, ModuleDecomposition modules, FaultTreeOptions options, CancellationToken cancellation)
    {
        _options = options;
        _orders = new VariableOrders(tree, modules);
        _bdds = new BddBuilder(cancellation);
        _bddBuilder = new ModuleDiagramBuilder(tree, _bdds);
        _cutSets = new Lazy<CutSetZddBuilder>(() => new CutSetZddBuilder(cancellation));
        _cutSetBuilder = new Lazy<ModuleDiagramBuilder>(() => new ModuleDiagramBuilder(tree, _cutSets.Value));
        _minOrders = new int[tree.Events.Length + tree.Gates.Length];
        Array.Fill(_minOrders, 1);
        _maxOrders = [.. _minOrders];
    }

    public SolvedModule Solve(FaultTreeModule module, bool includeBdd, bool includeCutSets)
    {
        int[][] orders = [.. _orders.GetCandidateOrders(module)];
        var isLimited = _options.MaxOrder is not null;
        var cutSetsNeedBdd = includeCutSets && !isLimited && _options.Engine != FaultTreeEngine.BottomUp;
        var bdd = includeBdd || cutSetsNeedBdd ? BuildBdd(module, orders) : null;
        var sets = includeCutSets ? BuildCutSets(module, orders, bdd) : null;
        return new SolvedModule(module.Root, includeBdd ? bdd : null, sets);
    }

    private OrderedDiagram? BuildCutSets(FaultTreeModule module, int[][] orders, OrderedDiagram? bdd) =>
        _options.Engine switch
        {
            FaultTreeEngine.BottomUp => BuildCutSetsBottomUp(module, orders),
            FaultTreeEngine.MinimalSolutions => BuildCutSetsFromBdd(module, bdd ?? BuildBdd(module, orders)),
            _ when _options.MaxOrder is not null => BuildCutSetsBottomUp(module, orders)
                ?? BuildCutSetsFromBdd(module, bdd ?? BuildBdd(module, orders)),
            _ => BuildCutSetsFromBdd(module, bdd) ?? BuildCutSetsBottomUp(module, orders),
        };

    private OrderedDiagram? BuildBdd(FaultTreeModule module, int[][] orders)
    {
        foreach (var limit in GetNodeLimits())
        {
            foreach (var order in orders)
            {
                _bdds.Reset(limit);
                var root = _bddBuilder.Build(module, order);
                if (root != DiagramNodeStore.NodeLimitReached)
                {
                    return new OrderedDiagram(order, DecisionDiagram.FromStore(_bdds.Nodes, root));
                }
            }
        }

        return null;
    }

    private OrderedDiagram? BuildCutSetsBottomUp(FaultTreeModule module, int[][] orders)
    {
        foreach (var limit in GetNodeLimits())
        {
            foreach (var order in orders)
            {
                ResetCutSets(limit, order);
                var root = _cutSetBuilder.Value.Build(module, order);
                if (root != DiagramNodeStore.NodeLimitReached)
                {
                    return SaveCutSets(module, order, root);
                }
            }
        }

        return null;
    }

    private OrderedDiagram? BuildCutSetsFromBdd(FaultTreeModule module, OrderedDiagram? bdd)
    {
        if (bdd is null)
        {
            return null;
        }

        ResetCutSets(_options.NodeLimit, bdd.Order);
        var root = new MinimalCutSetExtractor(_cutSets.Value, bdd.Diagram).Build();
        return root == DiagramNodeStore.NodeLimitReached ? null : SaveCutSets(module, bdd.Order, root);
    }

    private OrderedDiagram SaveCutSets(FaultTreeModule module, int[] order, int root)
    {
        (_minOrders[module.Root], _maxOrders[module.Root]) = _cutSets.Value.GetSetSizeRange(root);
        return new OrderedDiagram(order, DecisionDiagram.FromStore(_cutSets.Value.Nodes, root));
    }

    private void ResetCutSets(int limit, int[] order) =>
        _cutSets.Value.Reset(
            limit,
            [.. order.Select(n => _minOrders[n])],
            [.. order.Select(n => _maxOrders[n])],
            _options.MaxOrder
        );

    private IEnumerable<int> GetNodeLimits()
    {
        for (long limit = InitialNodeLimit; limit < _options.NodeLimit; limit *= NodeLimitGrowthFactor)
        {
            yield return (int)limit;
        }

        yield return _options.NodeLimit;
    }
}
