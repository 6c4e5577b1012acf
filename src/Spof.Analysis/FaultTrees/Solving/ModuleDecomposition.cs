namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>A subtree that shares no events with the rest of the fault tree, so it can be treated as a single event.</summary>
/// <param name="Root">The node of the module's root gate.</param>
/// <param name="Gates">The gates of the module in ascending order, excluding nested modules. The root is last.</param>
internal sealed record FaultTreeModule(int Root, int[] Gates);

/// <summary>
/// Finds the modules of a fault tree in two traversals. See Y. Dutuit and A. Rauzy, <em>A linear-time algorithm to find modules
/// of fault trees</em>, IEEE Transactions on Reliability 45 (1996).
/// </summary>
internal sealed class ModuleDecomposition
{
    private readonly FaultTree _tree;
    private readonly int[] _firstVisitTimes;
    private readonly int[] _finishTimes;
    private readonly int[] _lastVisitTimes;

    public ModuleDecomposition(FaultTree tree)
    {
        _tree = tree;
        var nodes = tree.Events.Length + tree.Gates.Length;
        _firstVisitTimes = new int[nodes];
        _finishTimes = new int[nodes];
        _lastVisitTimes = new int[nodes];
        RecordVisitTimes();
        IsModule = FindModules();
        Modules =
        [
            .. Enumerable
                .Range(tree.Events.Length, tree.Gates.Length)
                .Where(n => IsModule[n])
                .Select(n => new FaultTreeModule(n, CollectModuleGates(n))),
        ];
    }

    /// <summary>For each node, whether it is the root of a module.</summary>
    public bool[] IsModule { get; }

    /// <summary>The modules in ascending order, so that each follows those it contains. The top event is last.</summary>
    public IReadOnlyList<FaultTreeModule> Modules { get; }

    /// <summary>Returns true for a gate that is not the root of a module.</summary>
    public bool IsInnerGate(int node) => !_tree.IsEvent(node) && !IsModule[node];

    private void RecordVisitTimes()
    {
        var time = 0;
        var path = new Stack<(int Node, int Next)>();
        Enter(_tree.TopNode);
        while (path.TryPop(out var step))
        {
            var children = _tree.GetGate(step.Node).Children;
            if (step.Next == children.Length)
            {
                _finishTimes[step.Node] = _lastVisitTimes[step.Node] = ++time;
                continue;
            }

            path.Push((step.Node, step.Next + 1));
            var child = children[step.Next];
            if (_firstVisitTimes[child] == 0 && !_tree.IsEvent(child))
            {
                Enter(child);
            }
            else
            {
                time++;
                _firstVisitTimes[child] = _firstVisitTimes[child] == 0 ? time : _firstVisitTimes[child];
                _lastVisitTimes[child] = time;
            }
        }

        void Enter(int node)
        {
            _firstVisitTimes[node] = _lastVisitTimes[node] = ++time;
            path.Push((node, 0));
        }
    }

    private bool[] FindModules()
    {
        var isModule = new bool[_firstVisitTimes.Length];
        var (earliest, latest) = (new int[_firstVisitTimes.Length], new int[_firstVisitTimes.Length]);
        for (var node = _tree.Events.Length; node < isModule.Length; node++)
        {
            (earliest[node], latest[node]) = (int.MaxValue, 0);
            foreach (var child in _tree.GetGate(node).Children)
            {
                var childEarliest = _tree.IsEvent(child)
                    ? _firstVisitTimes[child]
                    : Math.Min(_firstVisitTimes[child], earliest[child]);
                var childLatest = _tree.IsEvent(child) ? _lastVisitTimes[child] : Math.Max(_lastVisitTimes[child], latest[child]);
                earliest[node] = Math.Min(earliest[node], childEarliest);
                latest[node] = Math.Max(latest[node], childLatest);
            }

            // A gate is a module if all of its descendants are visited only between entering and leaving the gate.
            isModule[node] = earliest[node] > _firstVisitTimes[node] && latest[node] < _finishTimes[node];
        }

        return isModule;
    }

    private int[] CollectModuleGates(int root)
    {
        var seen = new HashSet<int> { root };
        var pending = new Stack<int>([root]);
        while (pending.TryPop(out var gate))
        {
            foreach (var child in _tree.GetGate(gate).Children)
            {
                if (IsInnerGate(child) && seen.Add(child))
                {
                    pending.Push(child);
                }
            }
        }

        return [.. seen.Order()];
    }
}
