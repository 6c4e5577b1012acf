using Spof.Analysis.FaultTrees;
using Spof.Analysis.FaultTrees.Compiling;

namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Stores events and gates as numbered nodes, with children before their parents. Equal gates are shared, and constant children
/// are folded.
/// </summary>
/// <param name="canHappen">Returns false for events to treat as impossible; null if all events are possible.</param>
internal sealed class GateTable(Func<SystemEvent, bool>? canHappen = null)
{
    /// <summary>The node that never fails.</summary>
    public const int Never = 0;

    /// <summary>The node that always fails.</summary>
    public const int Always = 1;

    private readonly List<Node> _nodes = [new(0, [], null), new(0, [], null)];
    private readonly Dictionary<GateKey, int> _gates = [];
    private readonly Dictionary<SystemEvent, int> _numberOf = [];
    private readonly List<SystemEvent> _events = [];
    private readonly Dictionary<int, string> _names = [];

    public Node this[int node] => _nodes[node];

    /// <summary>The events, in the order in which they were added.</summary>
    public IReadOnlyList<SystemEvent> Events => _events;

    /// <summary>Returns the node of an event, and adds it if it is new.</summary>
    public int Event(SystemEvent e)
    {
        if (canHappen?.Invoke(e) == false)
        {
            return Never;
        }

        if (!_numberOf.TryGetValue(e, out var node))
        {
            node = AddNode(new Node(0, [], e));
            _numberOf.Add(e, node);
            _events.Add(e);
        }

        return node;
    }

    public int Or(params IEnumerable<int> children) => AtLeast(1, children);

    public int And(params IEnumerable<int> children)
    {
        var all = Distinct(children);
        return AtLeast(all.Count, all);
    }

    /// <summary>Returns a node that fails when at least <paramref name="threshold"/> children fail. Duplicates count.</summary>
    public int AtLeast(int threshold, params IEnumerable<int> children)
    {
        var open = new List<int>();
        foreach (var child in children)
        {
            if (child == Always)
            {
                threshold--;
            }
            else if (child != Never)
            {
                open.Add(child);
            }
        }

        if (threshold <= 0 || threshold > open.Count)
        {
            return threshold <= 0 ? Always : Never;
        }

        if (threshold == 1 || threshold == open.Count)
        {
            // Duplicate children have no effect on OR and AND gates.
            var isOr = threshold == 1;
            open = Distinct(open);
            threshold = isOr ? 1 : open.Count;
        }
        else
        {
            open.Sort();
        }

        return open.Count == 1 ? open[0] : Gate(threshold, [.. open]);
    }

    /// <summary>Sets the name of a node, unless it already has one.</summary>
    public void Name(int node, string name)
    {
        if (node > Always)
        {
            _names.TryAdd(node, name);
        }
    }

    public string? NameOf(int node) => _names.GetValueOrDefault(node);

    /// <summary>Returns the nodes and their descendants, with children before their parents. Constants are omitted.</summary>
    public List<int> Below(params IEnumerable<int> tops)
    {
        var below = new List<int>();
        var isSeen = new HashSet<int> { Never, Always };
        foreach (var top in tops)
        {
            if (isSeen.Add(top))
            {
                below.Add(top);
            }
        }

        for (var next = 0; next < below.Count; next++)
        {
            foreach (var child in _nodes[below[next]].Children)
            {
                if (isSeen.Add(child))
                {
                    below.Add(child);
                }
            }
        }

        below.Sort();
        return below;
    }

    /// <summary>Copies the nodes and their descendants to another table. Nodes that are not kept never fail there.</summary>
    /// <returns>The new nodes, in the order of <paramref name="tops"/>.</returns>
    public int[] CopyTo(GateTable other, IReadOnlyList<int> tops, Func<int, bool> isKept)
    {
        var moved = new Dictionary<int, int> { [Never] = Never, [Always] = Always };
        foreach (var node in Below(tops))
        {
            var copy = isKept(node) ? CopyNode(_nodes[node]) : Never;
            moved.Add(node, copy);
            if (_names.TryGetValue(node, out var name))
            {
                other.Name(copy, name);
            }
        }

        return [.. tops.Select(t => moved[t])];

        int CopyNode(Node node) =>
            node.Event is null ? other.AtLeast(node.Threshold, node.Children.Select(c => moved[c])) : other.Event(node.Event);
    }

    /// <summary>Renumbers the nodes and their descendants for a fault tree, with events before gates.</summary>
    /// <returns>The events, the gates, and the new number of each node.</returns>
    public (ImmutableArray<SystemEvent> Events, ImmutableArray<Gate> Gates, Dictionary<int, int> NumberOf) Number(
        IReadOnlyList<int> tops
    )
    {
        var below = Below(tops);
        var events = below.FindAll(n => _nodes[n].Event is not null);
        var gates = below.FindAll(n => _nodes[n].Event is null);
        var numberOf = new Dictionary<int, int>(below.Count);
        events.ForEach(n => numberOf.Add(n, numberOf.Count));
        gates.ForEach(n => numberOf.Add(n, numberOf.Count));
        return (
            [.. events.ConvertAll(n => _nodes[n].Event!)],
            [
                .. gates.ConvertAll(n => new Gate(
                    NameOf(n) ?? FormattableString.Invariant($"gate-{numberOf[n]}"),
                    _nodes[n].Threshold,
                    ImmutableArray.CreateRange(_nodes[n].Children, c => numberOf[c])
                )),
            ],
            numberOf
        );
    }

    private static List<int> Distinct(IEnumerable<int> children)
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

    private int Gate(int threshold, ImmutableArray<int> children)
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
