namespace Spof.Analysis.FaultTrees;

/// <summary>Sorts the gates of a model topologically, children first. It avoids recursion because chains can be long.</summary>
internal sealed class GateTopologicalOrder
{
    private readonly FaultTreeModel _model;
    private readonly int[][] _childGates;

    /// <exception cref="FaultTreeException">A name is not defined, or gates form a cycle.</exception>
    public GateTopologicalOrder(FaultTreeModel model, FaultTreeSymbolTable names)
    {
        _model = model;
        _childGates = [.. model.Gates.Select(g => FindReferencedGates(g, names))];
        SortedGates = SortTopologically();
    }

    /// <summary>The indexes of all gates, children before parents.</summary>
    public int[] SortedGates { get; }

    /// <summary>Returns the gates that no other gate refers to.</summary>
    public IEnumerable<int> FindRootGates()
    {
        var isReferenced = new bool[_childGates.Length];
        foreach (var child in _childGates.SelectMany(u => u))
        {
            isReferenced[child] = true;
        }

        return Enumerable.Range(0, isReferenced.Length).Where(g => !isReferenced[g]);
    }

    private static int[] FindReferencedGates(GateDefinition gate, FaultTreeSymbolTable names)
    {
        var found = new List<int>();
        var pending = new Stack<GateFormula>([gate.Formula]);
        while (pending.TryPop(out var formula))
        {
            if (formula is OperationFormula operation)
            {
                foreach (var argument in operation.Arguments.Reverse())
                {
                    pending.Push(argument);
                }
            }
            else if (
                formula is ReferenceFormula reference
                && names.Find(reference, gate.Name) is { Kind: FaultTreeSymbolKind.Gate } child
            )
            {
                found.Add(child.Index);
            }
        }

        return [.. found];
    }

    private int[] SortTopologically()
    {
        var order = new List<int>(_childGates.Length);
        var nextChildIndex = new int[_childGates.Length];
        var state = new GateVisitState[_childGates.Length];
        var path = new List<int>();
        for (var start = 0; start < _childGates.Length; start++)
        {
            if (state[start] != GateVisitState.Unvisited)
            {
                continue;
            }

            Enter(start);
            while (path.Count > 0)
            {
                var gate = path[^1];
                if (nextChildIndex[gate] == _childGates[gate].Length)
                {
                    state[gate] = GateVisitState.Done;
                    order.Add(gate);
                    path.RemoveAt(path.Count - 1);
                    continue;
                }

                var used = _childGates[gate][nextChildIndex[gate]++];
                if (state[used] == GateVisitState.Unvisited)
                {
                    Enter(used);
                }
                else if (state[used] == GateVisitState.InProgress)
                {
                    throw CreateCycleException(path, used);
                }
            }
        }

        return [.. order];

        void Enter(int gate)
        {
            state[gate] = GateVisitState.InProgress;
            path.Add(gate);
        }
    }

    private FaultTreeException CreateCycleException(List<int> path, int cycleStart)
    {
        const int MaxListedNames = 20;
        var names = path[path.IndexOf(cycleStart)..].Append(cycleStart).Select(g => _model.Gates[g].Name).ToList();
        var shownNames = names.Count <= MaxListedNames ? names : [.. names[..(MaxListedNames - 1)], "…", names[^1]];
        return new FaultTreeException($"gates form a cycle: {string.Join(" → ", shownNames)}", _model.Gates[cycleStart].Location);
    }

    private enum GateVisitState : byte
    {
        Unvisited,
        InProgress,
        Done,
    }
}
