namespace Spof.Analysis.Graphs;

/// <summary>Collects the hard edges and gates of a <see cref="MonotoneGraph"/> and sorts them by source function.</summary>
internal sealed class GraphEdgeBuilder(int functionCount)
{
    private readonly List<(int From, int Child, int Dependency)> _hardEdges = [];
    private readonly List<(int From, int Threshold, int Start, int Dependency)> _gates = [];
    private readonly List<int> _gateChildren = [];

    public int[] HardEdgeOffsets { get; } = new int[functionCount + 1];

    public int[] HardEdgeTargets { get; private set; } = [];

    public int[] DependencyByHardEdge { get; private set; } = [];

    public int[] GateOffsets { get; } = new int[functionCount + 1];

    public int[] GateThresholds { get; private set; } = [];

    public int[] DependencyByGate { get; private set; } = [];

    public int[] GateChildOffsets { get; private set; } = [];

    public int[] GateChildFunctions { get; private set; } = [];

    /// <summary>Adds a dependency of one graph node on others, as hard edges or as a gate.</summary>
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
                _hardEdges.Add((from, child, dependency));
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
        foreach (var edge in _hardEdges)
        {
            HardEdgeOffsets[edge.From + 1]++;
        }

        foreach (var gate in _gates)
        {
            GateOffsets[gate.From + 1]++;
        }

        for (var f = 0; f < functionCount; f++)
        {
            HardEdgeOffsets[f + 1] += HardEdgeOffsets[f];
            GateOffsets[f + 1] += GateOffsets[f];
        }

        SortHardEdges();
        SortGates();
    }

    private void SortHardEdges()
    {
        HardEdgeTargets = new int[_hardEdges.Count];
        DependencyByHardEdge = new int[_hardEdges.Count];
        var next = HardEdgeOffsets.ToArray();
        foreach (var (from, child, dependency) in _hardEdges)
        {
            var position = next[from]++;
            (HardEdgeTargets[position], DependencyByHardEdge[position]) = (child, dependency);
        }
    }

    private void SortGates()
    {
        var order = new int[_gates.Count];
        var next = GateOffsets.ToArray();
        for (var g = 0; g < order.Length; g++)
        {
            order[next[_gates[g].From]++] = g;
        }

        GateThresholds = new int[order.Length];
        DependencyByGate = new int[order.Length];
        GateChildOffsets = new int[order.Length + 1];
        GateChildFunctions = new int[_gateChildren.Count];
        for (var position = 0; position < order.Length; position++)
        {
            var (_, threshold, start, dependency) = _gates[order[position]];
            var end = order[position] + 1 < _gates.Count ? _gates[order[position] + 1].Start : _gateChildren.Count;
            (GateThresholds[position], DependencyByGate[position]) = (threshold, dependency);
            _gateChildren.CopyTo(start, GateChildFunctions, GateChildOffsets[position], end - start);
            GateChildOffsets[position + 1] = GateChildOffsets[position] + end - start;
        }
    }
}
