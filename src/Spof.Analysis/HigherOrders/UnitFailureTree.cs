using Spof.Analysis.CutSets;
using Spof.Analysis.FaultTrees;
using Spof.Analysis.SystemTrees;
using Spof.Shared;

namespace Spof.Analysis.HigherOrders;

/// <summary>
/// Represents the fault tree of an entry point in which each basic event is exactly one failure. "Three instances fail" becomes
/// an AND gate over three events. The order of a cut set is then its size, and failing more of the same instances is not minimal.
/// </summary>
internal sealed record UnitFailureTree(FaultTree Tree, ImmutableArray<FailureEvent> UnitFailures)
{
    public static UnitFailureTree FromEntryPoint(EntryPointTree entryPoint)
    {
        var units = new List<FailureEvent>();
        var unitIndexesByFailure = new Dictionary<FailureEvent, List<int>>();
        int[][] unitIndexesByEvent = [.. entryPoint.Events.Select(e => GetOrAddUnitEvents(e.Failure))];

        // An event with several failures becomes an AND gate. These gates precede all others.
        var (gates, newNodeNumbers) = (
            new List<FaultTreeGate>(),
            new int[unitIndexesByEvent.Length + entryPoint.Tree.Gates.Length]
        );
        for (var e = 0; e < unitIndexesByEvent.Length; e++)
        {
            newNodeNumbers[e] = unitIndexesByEvent[e] is [var only] ? only : units.Count + gates.Count;
            if (unitIndexesByEvent[e].Length > 1)
            {
                gates.Add(new FaultTreeGate(entryPoint.Events[e].Name, unitIndexesByEvent[e].Length, [.. unitIndexesByEvent[e]]));
            }
        }

        for (var g = 0; g < entryPoint.Tree.Gates.Length; g++)
        {
            newNodeNumbers[unitIndexesByEvent.Length + g] = units.Count + gates.Count;
            var gate = entryPoint.Tree.Gates[g];
            gates.Add(gate with { Children = [.. gate.Children.Select(c => newNodeNumbers[c])] });
        }

        var (name, top) = (entryPoint.Tree.Name, newNodeNumbers[entryPoint.Tree.TopNode]);
        var basicEvents = units.Select(
            (unit, i) => new BasicEvent(FormattableString.Invariant($"{unit.NodeId} {i}"), Probability: null)
        );
        var tree = new FaultTree(name, topName: name, [.. basicEvents], [.. gates], top);
        return new(tree, [.. units]);

        int[] GetOrAddUnitEvents(FailureEvent failure)
        {
            var unitFailure = failure with { Count = 1 };
            var unitIndexes = unitIndexesByFailure.GetOrAddNew(unitFailure);
            while (unitIndexes.Count < failure.Count)
            {
                unitIndexes.Add(units.Count);
                units.Add(unitFailure);
            }

            return [.. unitIndexes.Take(failure.Count)];
        }
    }

    /// <summary>Converts a cut set of this tree to failure events, sorted by class and node.</summary>
    public ImmutableArray<FailureEvent> ToFailureEvents(ImmutableArray<int> set) =>
        [
            .. set.GroupBy(u => UnitFailures[u])
                .Select(g => g.Key with { Count = g.Count() })
                .Order(Comparer<FailureEvent>.Create(CutSetComparer.Compare)),
        ];
}
