namespace Spof.Analysis.Graphs;

/// <summary>
/// Propagates a failure through a graph and records which functions go down, in which round, and why. It computes the least fixed
/// point, so a cycle stays up unless something takes down a member. An instance can be reused for many failures in sequence.
/// </summary>
internal sealed class Propagation
{
    private readonly MonotoneGraph _graph;
    private readonly int[] _userStart;
    private readonly int[] _user;
    private readonly int[] _userNeed;
    private readonly int[] _gateUserStart;
    private readonly int[] _gateUser;
    private readonly int[] _gateOwner;
    private readonly int[] _stamp;
    private readonly int[] _round;
    private readonly int[] _cause;
    private readonly int[] _need;
    private readonly int[] _gateStamp;
    private readonly int[] _gateDown;
    private readonly List<int> _fallen = [];
    private int _run;

    /// <param name="graph">The graph to propagate failures through.</param>
    /// <param name="asked">Limits propagation to the vertices that its roots depend on; null for the whole graph.</param>
    public Propagation(MonotoneGraph graph, EvaluationOrder? asked = null)
    {
        _graph = graph;
        (_userStart, _user, _userNeed) = Reverse(graph.FunctionCount, graph.NeedStart, graph.NeedChild, f =>
            asked is null || asked.GroupOf[f] >= 0
        );
        (_gateUserStart, _gateUser, _) = Reverse(graph.FunctionCount, graph.GateChildStart, graph.GateChild, g =>
            asked is null || asked.GroupOf[graph.FunctionCount + g] >= 0
        );
        _gateOwner = new int[graph.GateCount];
        for (var f = 0; f < graph.FunctionCount; f++)
        {
            _gateOwner.AsSpan(graph.GateStart[f]..graph.GateStart[f + 1]).Fill(f);
        }

        _stamp = new int[graph.FunctionCount];
        _round = new int[graph.FunctionCount];
        _cause = new int[graph.FunctionCount];
        _need = new int[graph.FunctionCount];
        _gateStamp = new int[graph.GateCount];
        _gateDown = new int[graph.GateCount];
    }

    /// <summary>The functions that are down after the last run, in the order in which they went down.</summary>
    public IReadOnlyList<int> Fallen => _fallen;

    public bool IsDown(int function) => _stamp[function] == _run;

    /// <summary>Returns the propagation round in which a function went down; 0 if it failed directly.</summary>
    public int RoundOf(int function) => _round[function];

    /// <summary>Returns the function that took this one down; -1 if it failed directly.</summary>
    public int CauseOf(int function) => _cause[function];

    /// <summary>
    /// Returns the index of the hard edge that took the function down, or the bitwise complement of the gate index. The value is
    /// meaningless if the function failed directly.
    /// </summary>
    public int NeedOf(int function) => _need[function];

    /// <summary>Returns the functions from the one that failed directly to the specified one.</summary>
    public List<int> WayTo(int function)
    {
        var way = new List<int>();
        for (var f = function; f >= 0; f = _cause[f])
        {
            way.Add(f);
        }

        way.Reverse();
        return way;
    }

    /// <summary>Propagates the direct failure of the specified functions. Discards the result of the previous run.</summary>
    public void Run(IEnumerable<int> lost)
    {
        _run++;
        _fallen.Clear();
        foreach (var function in lost)
        {
            Fall(function, 0, -1, -1);
        }

        for (var next = 0; next < _fallen.Count; next++)
        {
            var function = _fallen[next];
            var round = _round[function] + 1;
            for (var u = _userStart[function]; u < _userStart[function + 1]; u++)
            {
                Fall(_user[u], round, function, _userNeed[u]);
            }

            for (var u = _gateUserStart[function]; u < _gateUserStart[function + 1]; u++)
            {
                var gate = _gateUser[u];
                if (_gateStamp[gate] != _run)
                {
                    _gateStamp[gate] = _run;
                    _gateDown[gate] = 0;
                }

                if (++_gateDown[gate] == _graph.GateThreshold[gate])
                {
                    Fall(_gateOwner[gate], round, function, ~gate);
                }
            }
        }
    }

    private void Fall(int function, int round, int cause, int need)
    {
        if (_stamp[function] == _run)
        {
            return;
        }

        _stamp[function] = _run;
        _round[function] = round;
        _cause[function] = cause;
        _need[function] = need;
        _fallen.Add(function);
    }

    // Returns the sources that point to each target, and the position of each such edge in the original array.
    private static (int[] Start, int[] Source, int[] Position) Reverse(
        int targets,
        int[] start,
        int[] target,
        Func<int, bool> counts
    )
    {
        var reverseStart = new int[targets + 1];
        ForEach((_, p) => reverseStart[target[p] + 1]++);
        for (var t = 0; t < targets; t++)
        {
            reverseStart[t + 1] += reverseStart[t];
        }

        var source = new int[reverseStart[targets]];
        var position = new int[source.Length];
        var next = reverseStart.AsSpan(0, targets).ToArray();
        ForEach(
            (s, p) =>
            {
                var at = next[target[p]]++;
                (source[at], position[at]) = (s, p);
            }
        );
        return (reverseStart, source, position);

        void ForEach(Action<int, int> take)
        {
            for (var s = 0; s + 1 < start.Length; s++)
            {
                if (!counts(s))
                {
                    continue;
                }

                for (var p = start[s]; p < start[s + 1]; p++)
                {
                    take(s, p);
                }
            }
        }
    }
}
