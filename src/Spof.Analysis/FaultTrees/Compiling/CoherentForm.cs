namespace Spof.Analysis.FaultTrees.Compiling;

/// <summary>
/// Builds a coherent fault tree. It pushes negations down using De Morgan's laws and rejects those that do not cancel out. It
/// then merges identical gates, and inlines each gate that has a single parent of the same kind.
/// </summary>
internal sealed class CoherentForm(FaultTreeModel model, SignedGraph graph)
{
    private readonly int _events = graph.EventCount;

    // The number of uses of each slot. Slot 2n is node n, and slot 2n + 1 is its negation.
    private readonly int[] _uses = new int[2 * (graph.EventCount + graph.Arguments.Count)];

    // The compiled node for each slot, or -1 if there is none.
    private readonly int[] _built = new int[2 * (graph.EventCount + graph.Arguments.Count)];

    // True for a gate that is inlined into its only parent. This is determined before gates are built, so that only the last gate
    // of a long chain collects the arguments.
    private readonly bool[] _isMerged = new bool[2 * (graph.EventCount + graph.Arguments.Count)];
    private readonly List<Gate> _gates = [];
    private readonly Dictionary<GateKey, int> _known = [];

    /// <exception cref="FaultTreeException">A negation remains.</exception>
    public FaultTree Build(Literal top, GateDefinition topGate)
    {
        if (top.IsConstant)
        {
            return new FaultTree(model.Name, topGate.Name, [], [new Gate(topGate.Name, top.IsTrue ? 0 : 1, [])], 0);
        }

        CountUses(top, topGate);
        for (var slot = 0; slot < _uses.Length; slot++)
        {
            _built[slot] = BuildNode(slot);
        }

        // Wrap a top event that is a single basic event in a gate, so that solvers need no special case.
        var node = _built[Slot(top)];
        return Compact(node < _events ? AddGate(topGate.Name, 1, [node]) : node, topGate);
    }

    /// <summary>Returns the compiled node for a slot, or -1 if the slot is unused or inlined.</summary>
    private int BuildNode(int slot)
    {
        if (_uses[slot] == 0 || _isMerged[slot])
        {
            return -1;
        }

        var node = slot / 2;
        return node < _events ? node : BuildGate(slot);
    }

    private static int Slot(Literal literal) => (2 * literal.Node) + (literal.IsNegated ? 1 : 0);

    private void CountUses(Literal top, GateDefinition topGate)
    {
        _uses[Slot(top)] = 1;
        Check(top, topGate);
        for (var slot = _uses.Length - 1; slot >= 2 * _events; slot--)
        {
            if (_uses[slot] == 0)
            {
                continue;
            }

            var gate = (slot / 2) - _events;
            foreach (var argument in graph.Arguments[gate])
            {
                var used = argument.NegateIf(slot % 2 == 1);
                Check(used, graph.Definition[gate]);
                _uses[Slot(used)]++;
            }
        }

        for (var slot = 2 * _events; slot < _uses.Length; slot++)
        {
            foreach (var argument in _uses[slot] == 0 ? [] : graph.Arguments[(slot / 2) - _events])
            {
                var used = Slot(argument.NegateIf(slot % 2 == 1));
                _isMerged[used] =
                    _uses[used] == 1 && used >= 2 * _events && KindOf(used) is not GateKind.Other && KindOf(used) == KindOf(slot);
            }
        }
    }

    /// <summary>
    /// Returns the threshold of a slot. The negation of "at least k of n" is "at least n - k + 1 of n" negations.
    /// </summary>
    private int ThresholdOf(int slot)
    {
        var gate = (slot / 2) - _events;
        return slot % 2 == 1 ? graph.Arguments[gate].Length - graph.Threshold[gate] + 1 : graph.Threshold[gate];
    }

    private GateKind KindOf(int slot)
    {
        var threshold = ThresholdOf(slot);
        if (threshold == 1)
        {
            return GateKind.Or;
        }

        return threshold == graph.Arguments[(slot / 2) - _events].Length ? GateKind.And : GateKind.Other;
    }

    private void Check(Literal used, GateDefinition user)
    {
        var isIncoherent = used.Node < _events ? used.IsNegated : graph.Threshold[used.Node - _events] == SignedGraph.Odd;
        if (isIncoherent)
        {
            var why =
                used.Node < _events
                    ? $"it needs '{model.Events[used.Node].Name}' not to happen"
                    : $"'{graph.Definition[used.Node - _events].Name}' holds an exclusive or";
            throw new FaultTreeException(
                $"gate '{user.Name}' is not coherent: {why}; minimal cut sets need a tree without negation",
                user.Place
            );
        }
    }

    private int BuildGate(int slot)
    {
        var threshold = ThresholdOf(slot);
        var (isOr, isAnd) = (KindOf(slot) == GateKind.Or, KindOf(slot) == GateKind.And);
        var children = new List<int>();
        var open = new Stack<int>([slot]);
        while (open.TryPop(out var next))
        {
            if (next != slot && !_isMerged[next])
            {
                children.Add(_built[next]);
                continue;
            }

            var arguments = graph.Arguments[(next / 2) - _events];
            for (var i = arguments.Length - 1; i >= 0; i--)
            {
                open.Push(Slot(arguments[i].NegateIf(next % 2 == 1)));
            }
        }

        if (isOr || isAnd)
        {
            children = [.. children.Distinct()];
            threshold = isOr ? 1 : children.Count;
        }

        return children.Count == 1 ? children[0] : AddGate(graph.Definition[(slot / 2) - _events].Name, threshold, children);
    }

    private int AddGate(string name, int threshold, List<int> children)
    {
        var key = new GateKey(threshold, [.. children.Order()]);
        if (!_known.TryGetValue(key, out var node))
        {
            node = _events + _gates.Count;
            _gates.Add(new Gate(name, threshold, [.. children]));
            _known.Add(key, node);
        }

        return node;
    }

    /// <summary>Creates the tree without the gates and events that the top event no longer refers to.</summary>
    private FaultTree Compact(int top, GateDefinition topGate)
    {
        var isKept = new bool[_events + _gates.Count];
        isKept[top] = true;
        for (var node = isKept.Length - 1; node >= _events; node--)
        {
            foreach (var child in isKept[node] ? _gates[node - _events].Children : [])
            {
                isKept[child] = true;
            }
        }

        var number = new int[isKept.Length];
        var count = 0;
        for (var node = 0; node < isKept.Length; node++)
        {
            number[node] = count;
            count += isKept[node] ? 1 : 0;
        }

        return new FaultTree(
            model.Name,
            topGate.Name,
            [.. model.Events.Where((_, e) => isKept[e]).Select(e => new BasicEvent(e.Name, e.Probability))],
            [
                .. _gates
                    .Where((_, g) => isKept[_events + g])
                    .Select(g => g with { Children = [.. g.Children.Select(c => number[c])] }),
            ],
            number[top]
        );
    }

    private enum GateKind
    {
        Or,
        And,
        Other,
    }
}
