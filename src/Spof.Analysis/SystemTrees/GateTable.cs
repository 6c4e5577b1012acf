using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Stores events and gates as numbered nodes, with children before their parents. Equal gates are shared, and constant children
/// are folded.
/// </summary>
/// <param name="canHappen">Returns false for events to treat as impossible; null if all events are possible.</param>
internal sealed class GateTable(Func<SystemEvent, bool>? canHappen = null)
{
    /// <summary>The node that never fails.</summary>
    public const int NeverFails = 0;

    /// <summary>The node that always fails.</summary>
    public const int AlwaysFails = 1;

    private readonly List<Node> _nodes = [new(0, [], null), new(0, [], null)];
    private readonly Dictionary<GateKey, int> _gates = [];
    private readonly Dictionary<SystemEvent, int> _nodeByEvent = [];
    private readonly List<SystemEvent> _events = [];
    private readonly Dictionary<int, string> _names = [];

    public Node this[int node] => _nodes[node];

    /// <summary>The events, in the order in which they were added.</summary>
    public IReadOnlyList<SystemEvent> Events => _events;

    /// <summary>Returns the node of an event, and adds it if it is new.</summary>
    public int GetOrAddEvent(SystemEvent e)
    {
        if (canHappen?.Invoke(e) == false)
        {
            return NeverFails;
        }

        if (!_nodeByEvent.TryGetValue(e, out var node))
        {
            node = AddNode(new Node(0, [], e));
            _nodeByEvent.Add(e, node);
            _events.Add(e);
        }

        return node;
    }

    public int GetOrAddOrGate(params IEnumerable<int> children) => GetOrAddThresholdGate(1, children);

    public int GetOrAddAndGate(params IEnumerable<int> children)
    {
        var all = SortAndDeduplicate(children);
        return GetOrAddThresholdGate(all.Count, all);
    }

    /// <summary>Returns a node that fails when at least <paramref name="threshold"/> children fail. Duplicates count.</summary>
    public int GetOrAddThresholdGate(int threshold, params IEnumerable<int> children)
    {
        var nonConstant = new List<int>();
        foreach (var child in children)
        {
            if (child == AlwaysFails)
            {
                threshold--;
            }
            else if (child != NeverFails)
            {
                nonConstant.Add(child);
            }
        }

        if (threshold <= 0 || threshold > nonConstant.Count)
        {
            return threshold <= 0 ? AlwaysFails : NeverFails;
        }

        if (threshold == 1 || threshold == nonConstant.Count)
        {
            // Duplicate children have no effect on OR and AND gates.
            var isOr = threshold == 1;
            nonConstant = SortAndDeduplicate(nonConstant);
            threshold = isOr ? 1 : nonConstant.Count;
        }
        else
        {
            nonConstant.Sort();
        }

        return nonConstant.Count == 1 ? nonConstant[0] : GetOrAddGate(threshold, [.. nonConstant]);
    }

    /// <summary>Sets the name of a node, unless it already has one.</summary>
    public void SetName(int node, string name)
    {
        if (node > AlwaysFails)
        {
            _names.TryAdd(node, name);
        }
    }

    public string? GetName(int node) => _names.GetValueOrDefault(node);

    /// <summary>Returns the nodes and their descendants, with children before their parents. Constants are omitted.</summary>
    public List<int> GetDescendantsAndSelf(params IEnumerable<int> tops)
    {
        var descendants = new List<int>();
        var isSeen = new HashSet<int> { NeverFails, AlwaysFails };
        foreach (var top in tops)
        {
            if (isSeen.Add(top))
            {
                descendants.Add(top);
            }
        }

        for (var next = 0; next < descendants.Count; next++)
        {
            foreach (var child in _nodes[descendants[next]].Children)
            {
                if (isSeen.Add(child))
                {
                    descendants.Add(child);
                }
            }
        }

        descendants.Sort();
        return descendants;
    }

    /// <summary>Copies the nodes and their descendants to another table. Nodes that are not kept never fail there.</summary>
    /// <returns>The new nodes, in the order of <paramref name="tops"/>.</returns>
    public int[] CopyTo(GateTable other, IReadOnlyList<int> tops, Func<int, bool> isKept)
    {
        var copyByNode = new Dictionary<int, int> { [NeverFails] = NeverFails, [AlwaysFails] = AlwaysFails };
        foreach (var node in GetDescendantsAndSelf(tops))
        {
            var copy = isKept(node) ? CopyNode(_nodes[node]) : NeverFails;
            copyByNode.Add(node, copy);
            if (_names.TryGetValue(node, out var name))
            {
                other.SetName(copy, name);
            }
        }

        return [.. tops.Select(t => copyByNode[t])];

        int CopyNode(Node node) =>
            node.Event is null
                ? other.GetOrAddThresholdGate(node.Threshold, node.Children.Select(c => copyByNode[c]))
                : other.GetOrAddEvent(node.Event);
    }

    /// <summary>Renumbers the nodes and their descendants for a fault tree, with events before gates.</summary>
    /// <returns>The events, the gates, and the new number of each node.</returns>
    public (
        ImmutableArray<SystemEvent> Events,
        ImmutableArray<FaultTreeGate> Gates,
        Dictionary<int, int> NumberOf
    ) RenumberForFaultTree(IReadOnlyList<int> tops)
    {
        var descendants = GetDescendantsAndSelf(tops);
        var events = descendants.FindAll(n => _nodes[n].Event is not null);
        var gates = descendants.FindAll(n => _nodes[n].Event is null);
        var newNumberByNode = new Dictionary<int, int>(descendants.Count);
        events.ForEach(n => newNumberByNode.Add(n, newNumberByNode.Count));
        gates.ForEach(n => newNumberByNode.Add(n, newNumberByNode.Count));
        return (
            [.. events.ConvertAll(n => _nodes[n].Event!)],
            [
                .. gates.ConvertAll(n => new FaultTreeGate(
                    GetName(n) ?? FormattableString.Invariant($"gate-{newNumberByNode[n]}"),
                    _nodes[n].Threshold,
                    ImmutableArray.CreateRange(_nodes[n].Children, c => newNumberByNode[c])
                )),
            ],
            newNumberByNode
        );
    }

    private static List<int> SortAndDeduplicate(IEnumerable<int> children)
    {
        var sorted = children.ToList();
        sorted.Sort();
        var kept = 0;
        for (var i = 0; i < sorted.Count; i++)
        {
            if (kept == 0 || sorted[i] != sorted[kept - 1])
            {
                sorted[kept++] = sorted[i];
            }
        }

        sorted.RemoveRange(kept, sorted.Count - kept);
        return sorted;
    }

    private int GetOrAddGate(int threshold, ImmutableArray<int> children)
    {
        var key = new GateKey(threshold, children);
        if (!_gates.TryGetValue(key, out var node))
        {
            node = AddNode(new Node(threshold, children, null));
            _gates.Add(key, node);
        }

        return node;
    }

    private int AddNode(Node node)
    {
        _nodes.Add(node);
        return _nodes.Count - 1;
    }

    /// <summary>Represents an event, or a gate that fails when <paramref name="Threshold"/> of its children fail.</summary>
    internal readonly record struct Node(int Threshold, ImmutableArray<int> Children, SystemEvent? Event);
}
