using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.SystemTrees;

/// <summary>What brings one entry point down.</summary>
/// <param name="Tree">Its events have no probabilities.</param>
/// <param name="Events">In the order of the events of the tree.</param>
internal sealed record EntryPointTree(FaultTree Tree, ImmutableArray<SystemEvent> Events)
{
    /// <param name="probabilities">In the order of the events.</param>
    public FaultTree WithProbabilities(ImmutableArray<double> probabilities) =>
        new(
            Tree.Name,
            Tree.TopName,
            [.. Tree.Events.Select((e, i) => e with { Probability = probabilities[i] })],
            Tree.Gates,
            Tree.Top
        );

    /// <summary>True when the other one has the same events and gates.</summary>
    public bool IsSameAs(EntryPointTree other) =>
        Events.AsSpan().SequenceEqual(other.Events.AsSpan())
        && Tree.Gates.Length == other.Tree.Gates.Length
        && Tree.Gates.Zip(other.Tree.Gates)
            .All(g =>
                g.First.Threshold == g.Second.Threshold && g.First.Children.AsSpan().SequenceEqual(g.Second.Children.AsSpan())
            );

    /// <summary>Numbers what lies below the top, events first.</summary>
    internal static EntryPointTree FromGates(GateTable gates, int top, string name)
    {
        if (top <= GateTable.Always)
        {
            return new(new FaultTree(name, name, [], [new Gate(name, top == GateTable.Always ? 0 : 1, [])], 0), []);
        }

        var (events, tree, _) = gates.Number([top]);

        // A top event that is one basic event still is a gate.
        tree = tree.IsEmpty ? [new Gate(name, 1, [0])] : tree.SetItem(tree.Length - 1, tree[^1] with { Name = name });
        return new(
            new FaultTree(
                name,
                name,
                ImmutableArray.CreateRange(events, e => new BasicEvent(e.Name, null)),
                tree,
                events.Length + tree.Length - 1
            ),
            events
        );
    }
}
