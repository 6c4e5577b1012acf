namespace Spof.Analysis.FaultTrees;

/// <summary>
/// Builds a coherent fault tree. It pushes negations down using De Morgan's laws and rejects those that do not cancel out. It
/// then merges identical gates, and inlines each gate that has a single parent of the same kind.
/// </summary>
internal sealed class CoherentTreeBuilder(FaultTreeModel model, SignedGateGraph graph)
{
    private readonly int _eventCount = graph.EventCount;

    // The number of uses of each slot. Slot 2n is node n, and slot 2n + 1 is its negation.
    private readonly int[] _useCounts = new int[2 * (graph.EventCount + graph.Arguments.Count)];

    // The compiled node for each slot, or -1 if there is none.
    private readonly int[] _nodeBySlot = new int[2 * (graph.EventCount + graph.Arguments.Count)];

    // True for a gate that is inlined into its only parent. This is determined before gates are built, so that only the last gate
    // of a long chain collects the arguments.
    private readonly bool[] _isInlined = new bool[2 * (graph.EventCount + graph.Arguments.Count)];
    private readonly List<FaultTreeGate> _gates = [];
    private readonly Dictionary<GateKey, int> _nodeByGateKey = [];

    /// <exception cref="FaultTreeException">A negation remains.</exception>
    public FaultTree Build(BooleanLiteral top, GateDefinition topGate)
    {
        if (top.IsConstant)
        {
            var constantGate = new FaultTreeGate(topGate.Name, Threshold: top.IsTrue ? 0 : 1, Children: []);
            return new FaultTree(model.Name, topGate.Name, events: [], gates: [constantGate], top: 0);
        }

        CountUsesAndMarkInlinedGates(top, topGate);
        for (var slot = 0; slot < _useCounts.Length; slot++)
        {
            _nodeBySlot[slot] = BuildNode(slot);
        }

        // Wrap a top event that is a single basic event in a gate, so that solvers need no special case.
        var node = _nodeBySlot[GetSlot(top)];
        return CreateCompactTree(node < _eventCount ? AddGate(topGate.Name, 1, [node]) : node, topGate);
    }

    /// <summary>Returns the compiled node for a slot, or -1 if the slot is unused or inlined.</summary>
    private int BuildNode(int slot)
    {
        if (_useCounts[slot] == 0 || _isInlined[slot])
        {
            return -1;
        }

        var node = slot / 2;
        return node < _eventCount ? node : BuildGate(slot);
    }

    private static int GetSlot(BooleanLiteral literal) => (2 * literal.Node) + (literal.IsNegated ? 1 : 0);

    private static bool IsNegatedSlot(int slot) => slot % 2 == 1;

    /// <summary>Returns the index in the signed gate graph of the gate that a slot refers to.</summary>
    private int GetGateIndex(int slot) => (slot / 2) - _eventCount;

    private void CountUsesAndMarkInlinedGates(BooleanLiteral top, GateDefinition topGate)
    {
        _useCounts[GetSlot(top)] = 1;
        ThrowIfNotCoherent(top, topGate);
        for (var slot = _useCounts.Length - 1; slot >= 2 * _eventCount; slot--)
        {
            if (_useCounts[slot] == 0)
            {
                continue;
            }

            var gate = GetGateIndex(slot);
            foreach (var argument in graph.Arguments[gate])
            {
                var used = argument.NegateIf(IsNegatedSlot(slot));
                ThrowIfNotCoherent(used, graph.GateDefinitions[gate]);
                _useCounts[GetSlot(used)]++;
            }
        }

        for (var slot = 2 * _eventCount; slot < _useCounts.Length; slot++)
        {
            if (_useCounts[slot] == 0)
            {
                continue;
            }

            foreach (var argument in graph.Arguments[GetGateIndex(slot)])
            {
                var used = GetSlot(argument.NegateIf(IsNegatedSlot(slot)));
                _isInlined[used] =
                    _useCounts[used] == 1
                    && used >= 2 * _eventCount
                    && GetGateKind(used) is not GateKind.Other
                    && GetGateKind(used) == GetGateKind(slot);
            }
        }
    }

    /// <summary>
    /// Returns the threshold of a slot. The negation of "at least k of n" is "at least n - k + 1 of n" negations.
    /// </summary>
    private int GetThreshold(int slot)
    {
        var gate = GetGateIndex(slot);
        return IsNegatedSlot(slot) ? graph.Arguments[gate].Length - graph.Thresholds[gate] + 1 : graph.Thresholds[gate];
    }

    private GateKind GetGateKind(int slot)
    {
        var threshold = GetThreshold(slot);
        if (threshold == 1)
        {
            return GateKind.Or;
        }

        return threshold == graph.Arguments[GetGateIndex(slot)].Length ? GateKind.And : GateKind.Other;
    }

    private void ThrowIfNotCoherent(BooleanLiteral used, GateDefinition user)
    {
        var isIncoherent =
            used.Node < _eventCount ? used.IsNegated : graph.Thresholds[used.Node - _eventCount] == SignedGateGraph.XorThreshold;
        if (isIncoherent)
        {
            var why =
                used.Node < _eventCount
                    ? $"it needs '{model.Events[used.Node].Name}' not to happen"
                    : $"'{graph.GateDefinitions[used.Node - _eventCount].Name}' holds an exclusive or";
            throw new FaultTreeException(
                $"gate '{user.Name}' is not coherent: {why}; minimal cut sets need a tree without negation",
                user.Location
            );
        }
    }

    private int BuildGate(int slot)
    {
        var threshold = GetThreshold(slot);
        var (isOr, isAnd) = (GetGateKind(slot) == GateKind.Or, GetGateKind(slot) == GateKind.And);
        var children = new List<int>();
        var pending = new Stack<int>([slot]);
        while (pending.TryPop(out var next))
        {
            if (next != slot && !_isInlined[next])
            {
                children.Add(_nodeBySlot[next]);
                continue;
            }

            var arguments = graph.Arguments[GetGateIndex(next)];
            for (var i = arguments.Length - 1; i >= 0; i--)
            {
                pending.Push(GetSlot(arguments[i].NegateIf(IsNegatedSlot(next))));
            }
        }

        if (isOr || isAnd)
        {
            children = [.. children.Distinct()];
            threshold = isOr ? 1 : children.Count;
        }

        return children.Count == 1 ? children[0] : AddGate(graph.GateDefinitions[GetGateIndex(slot)].Name, threshold, children);
    }

    private int AddGate(string name, int threshold, List<int> children)
    {
        var key = new GateKey(threshold, [.. children.Order()]);
        if (!_nodeByGateKey.TryGetValue(key, out var node))
        {
            node = _eventCount + _gates.Count;
            _gates.Add(new FaultTreeGate(name, threshold, [.. children]));
            _nodeByGateKey.Add(key, node);
        }

        return node;
    }

    /// <summary>Creates the tree without the gates and events that the top event no longer refers to.</summary>
    private FaultTree CreateCompactTree(int top, GateDefinition topGate)
    {
        var isKept = new bool[_eventCount + _gates.Count];
        isKept[top] = true;
        for (var node = isKept.Length - 1; node >= _eventCount; node--)
        {
            foreach (var child in isKept[node] ? _gates[node - _eventCount].Children : [])
            {
                isKept[child] = true;
            }
        }

        var newNodeNumbers = new int[isKept.Length];
        var count = 0;
        for (var node = 0; node < isKept.Length; node++)
        {
            newNodeNumbers[node] = count;
            count += isKept[node] ? 1 : 0;
        }

        var keptEvents = model.Events.Where((_, e) => isKept[e]).Select(e => new BasicEvent(e.Name, e.Probability));
        var keptGates = _gates.Where((_, g) => isKept[_eventCount + g]);
        var renumberedGates = keptGates.Select(gate =>
            gate with
            {
                Children = [.. gate.Children.Select(c => newNodeNumbers[c])],
            }
        );
        return new FaultTree(model.Name, topGate.Name, [.. keptEvents], [.. renumberedGates], newNodeNumbers[top]);
    }

    private enum GateKind
    {
        Or,
        And,
        Other,
    }
}
