using Spof.Analysis.FaultTrees;

namespace Spof.Analysis.SystemTrees;

/// <summary>Represents the fault tree of one entry point.</summary>
/// <param name="Tree">The fault tree, without probabilities.</param>
/// <param name="Events">The system event for each basic event of the tree.</param>
internal sealed record EntryPointTree(FaultTree Tree, ImmutableArray<SystemEvent> Events)
{
    /// <summary>Returns the fault tree with the specified probabilities, which are in the order of the events.</summary>
    public FaultTree WithProbabilities(ImmutableArray<double> probabilities) =>
        new(
            Tree.Name,
            Tree.TopName,
            [.. Tree.Events.Select((e, i) => e with { Probability = probabilities[i] })],
            Tree.Gates,
            Tree.TopNode
        );

    /// <summary>Returns true if the other tree has the same events and gates.</summary>
    public bool IsSameAs(EntryPointTree other)
    {
        if (!Events.AsSpan().SequenceEqual(other.Events.AsSpan()) || Tree.Gates.Length != other.Tree.Gates.Length)
        {
            return false;
        }

        foreach (var (gate, otherGate) in Tree.Gates.Zip(other.Tree.Gates))
        {
            if (gate.Threshold != otherGate.Threshold || !gate.Children.AsSpan().SequenceEqual(otherGate.Children.AsSpan()))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Creates the tree below a node of a gate table.</summary>
    internal static EntryPointTree FromGates(GateTable gates, int top, string name)
    {
        if (top <= GateTable.AlwaysFails)
        {
            // A gate without children always fails with threshold 0, and never fails with threshold 1.
            var constantGate = new FaultTreeGate(name, Threshold: top == GateTable.AlwaysFails ? 0 : 1, Children: []);
            return new(new FaultTree(name, topName: name, events: [], gates: [constantGate], top: 0), Events: []);
        }

        var (events, treeGates, _) = gates.RenumberForFaultTree([top]);

        // The top event must be a gate, even if it consists of one basic event.
        treeGates = treeGates.IsEmpty
            ? [new FaultTreeGate(name, 1, [0])]
            : treeGates.SetItem(treeGates.Length - 1, treeGates[^1] with { Name = name });
        var basicEvents = ImmutableArray.CreateRange(events, e => new BasicEvent(e.Name, Probability: null));
        var topNode = events.Length + treeGates.Length - 1;
        return new(new FaultTree(name, topName: name, basicEvents, treeGates, topNode), events);
    }
}
