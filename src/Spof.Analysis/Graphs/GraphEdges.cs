namespace Spof.Analysis.Graphs;

/// <summary>Collects the hard edges and gates of a <see cref="MonotoneGraph"/> and sorts them by source function.</summary>
internal sealed class GraphEdges(int functionCount)
{
    private readonly List<(int From, int Child, int Dependency)> _needs = [];
    private readonly List<(int From, int Threshold, int Start, int Dependency)> _gates = [];
    private readonly List<int> _gateChildren = [];

    public int[] NeedStart { get; } = new int[functionCount + 1];

    public int[] NeedChild { get; private set; } = [];

    public int[] NeedDependency { get; private set; } = [];

    public int[] GateStart { get; } = new int[functionCount + 1];

    public int[] GateThreshold { get; private set; } = [];

    public int[] GateDependency { get; private set; } = [];

    public int[] GateChildStart { get; private set; } = [];

    public int[] GateChild { get; private set; } = [];

    /// <param name="from">The dependent function.</param>
    /// <param name="threshold">
    /// The number of children that must be down to take it down. 1 adds a hard edge to each child.
    /// </param>
    /// <param name="children">The functions that it depends on.</param>
    /// <param name="dependency">The index of the dependency in the target.</param>
    public void AddEdge(int from, int threshold, List<int> children, int dependency)
    {
        if (threshold == 1)
        {
            foreach (var child in children)
            {
                _needs.Add((from, child, dependency));
            }
        }
        else if (children.Count >= threshold)
        {
            _gates.Add((from, threshold, _gateChildren.Count, dependency));
            _gateChildren.AddRange(children);
        }
    }

    /// <summary>Fills the arrays after all edges are added. The edges of one function keep their insertion order.</summary>
    public void Sort()
    {
        foreach (var need in _needs)
        {
            NeedStart[need.From + 1]++;
        }

        foreach (var gate in _gates)
        {
            GateStart[gate.From + 1]++;
        }

        for (var f = 0; f < functionCount; f++)
        {
            NeedStart[f + 1] += NeedStart[f];
            GateStart[f + 1] += GateStart[f];
        }

        SortNeeds();
        SortGates();
    }

    private void SortNeeds()
    {
        NeedChild = new int[_needs.Count];
        NeedDependency = new int[_needs.Count];
        var next = NeedStart.ToArray();
        foreach (var (from, child, dependency) in _needs)
        {
            var at = next[from]++;
            (NeedChild[at], NeedDependency[at]) = (child, dependency);
        }
    }

    private void SortGates()
    {
        var order = new int[_gates.Count];
        var next = GateStart.ToArray();
        for (var g = 0; g < order.Length; g++)
        {
            order[next[_gates[g].From]++] = g;
        }

        GateThreshold = new int[order.Length];
        GateDependency = new int[order.Length];
        GateChildStart = new int[order.Length + 1];
        GateChild = new int[_gateChildren.Count];
        for (var at = 0; at < order.Length; at++)
        {
            var (_, threshold, start, dependency) = _gates[order[at]];
            var end = order[at] + 1 < _gates.Count ? _gates[order[at] + 1].Start : _gateChildren.Count;
            (GateThreshold[at], GateDependency[at]) = (threshold, dependency);
            _gateChildren.CopyTo(start, GateChild, GateChildStart[at], end - start);
            GateChildStart[at + 1] = GateChildStart[at] + end - start;
        }
    }
}
