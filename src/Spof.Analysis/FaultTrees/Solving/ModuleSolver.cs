using Spof.Analysis.FaultTrees.Diagrams;

namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>
/// Builds the decision diagrams of a fault tree, one module at a time. Tries every variable order with a small node limit before
/// it raises the limit, so that little time is spent on a bad order.
/// </summary>
internal sealed class ModuleSolver
{
    private const int FirstLimit = 1 << 14;
    private const int LimitStep = 8;
    private readonly FaultTreeOptions _options;
    private readonly VariableOrders _orders;
    private readonly BinaryDiagrams _functions;
    private readonly GateBuilder _functionBuilder;

    // Created on demand, because not every caller requests cut sets.
    private readonly Lazy<CutSetDiagrams> _sets;
    private readonly Lazy<GateBuilder> _setBuilder;

    // The smallest and the largest cut set order of each event or module, indexed by node.
    private readonly int[] _least;
    private readonly int[] _greatest;

    public ModuleSolver(FaultTree tree, ModuleGraph modules, FaultTreeOptions options, CancellationToken cancellation)
    {
        _options = options;
        _orders = new VariableOrders(tree, modules);
        _functions = new BinaryDiagrams(cancellation);
        _functionBuilder = new GateBuilder(tree, _functions);
        _sets = new Lazy<CutSetDiagrams>(() => new CutSetDiagrams(cancellation));
        _setBuilder = new Lazy<GateBuilder>(() => new GateBuilder(tree, _sets.Value));
        _least = new int[tree.Events.Length + tree.Gates.Length];
        Array.Fill(_least, 1);
        _greatest = [.. _least];
    }

    public SolvedModule Solve(Module module, bool wantsFunction, bool wantsSets)
    {
        int[][] orders = [.. _orders.OrdersToTry(module)];
        var isLimited = _options.MaxOrder is not null;
        var function =
            wantsFunction || (wantsSets && !isLimited && _options.Engine != FaultTreeEngine.BottomUp)
                ? Function(module, orders)
                : null;
        var sets = wantsSets ? BuildCutSets(module, orders, function) : null;
        return new SolvedModule(module.Root, wantsFunction ? function : null, sets);
    }

    private OrderedDiagram? BuildCutSets(Module module, int[][] orders, OrderedDiagram? bdd) =>
        _options.Engine switch
        {
            FaultTreeEngine.BottomUp => BottomUp(module, orders),
            FaultTreeEngine.MinimalSolutions => Minimal(module, bdd ?? Function(module, orders)),
            _ when _options.MaxOrder is not null => BottomUp(module, orders) ?? Minimal(module, bdd ?? Function(module, orders)),
            _ => Minimal(module, bdd) ?? BottomUp(module, orders),
        };

    private OrderedDiagram? Function(Module module, int[][] orders)
    {
        foreach (var limit in Limits())
        {
            foreach (var order in orders)
            {
                _functions.Reset(limit);
                var root = _functionBuilder.Build(module, order);
                if (root != NodeStore.Full)
                {
                    return new OrderedDiagram(order, Diagram.From(_functions.Nodes, root));
                }
            }
        }

        return null;
    }

    private OrderedDiagram? BottomUp(Module module, int[][] orders)
    {
        foreach (var limit in Limits())
        {
            foreach (var order in orders)
            {
                ResetSets(limit, order);
                var root = _setBuilder.Value.Build(module, order);
                if (root != NodeStore.Full)
                {
                    return Keep(module, order, root);
                }
            }
        }

        return null;
    }

    private OrderedDiagram? Minimal(Module module, OrderedDiagram? function)
    {
        if (function is null)
        {
            return null;
        }

        ResetSets(_options.NodeLimit, function.Order);
        var root = new MinimalSolutions(_sets.Value, function.Diagram).Build();
        return root == NodeStore.Full ? null : Keep(module, function.Order, root);
    }

    private OrderedDiagram Keep(Module module, int[] order, int root)
    {
        (_least[module.Root], _greatest[module.Root]) = _sets.Value.Sizes(root);
        return new OrderedDiagram(order, Diagram.From(_sets.Value.Nodes, root));
    }

    private void ResetSets(int limit, int[] order) =>
        _sets.Value.Reset(limit, [.. order.Select(n => _least[n])], [.. order.Select(n => _greatest[n])], _options.MaxOrder);

    private IEnumerable<int> Limits()
    {
        for (long limit = FirstLimit; limit < _options.NodeLimit; limit *= LimitStep)
        {
            yield return (int)limit;
        }

        yield return _options.NodeLimit;
    }
}
