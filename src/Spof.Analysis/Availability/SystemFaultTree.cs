using Spof.Analysis.FaultTrees;
using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>Builds the fault tree from which a target's availability is computed, so that other tools can verify it.</summary>
public static class SystemFaultTree
{
    /// <summary>
    /// Creates a fault tree with two top-level gates per entry point, such as <c>checkout-read</c> and <c>checkout-write</c>.
    /// Unknown values and event probabilities are the same as in the availability estimate.
    /// </summary>
    /// <exception cref="FaultTreeException">A cycle of dependencies is too large, or the target has no entry point.</exception>
    public static FaultTree FromTarget(DeploymentTarget target)
    {
        if (target.EntryPoints.IsEmpty)
        {
            throw new FaultTreeException($"target '{target.Id}' has no entry point");
        }

        var index = new TargetIndex(target);
        var figures = new EventProbabilities(index, AvailabilityDefaults.Default);
        var gates = new GateTable();
        var tops = new List<(string Name, int Node)>();
        var probabilities = new Dictionary<SystemEvent, double>();
        foreach (var mode in Modes.Serving)
        {
            var system = CreateTreeForMode(index, mode, figures);
            tops.AddRange(
                system
                    .Tree.CopyTo(gates)
                    .Select((node, e) => ($"{target.EntryPoints[e].Describe()}-{mode.ToString().ToLowerInvariant()}", node))
            );
            foreach (var (e, figure) in system.ProbabilityByEvent)
            {
                probabilities[e] = figure.Expected;
            }
        }

        var (events, innerGates, treeNumberByNode) = gates.RenumberForFaultTree([.. tops.Select(t => t.Node)]);
        ImmutableArray<FaultTreeGate> allGates =
        [
            .. innerGates,
            .. tops.Select(t => CreateTopGate(t.Name, t.Node, treeNumberByNode)),
        ];
        return new FaultTree(
            target.Id,
            allGates[^1].Name,
            [.. events.Select(e => new BasicEvent(e.Name, probabilities[e]))],
            allGates,
            events.Length + allGates.Length - 1
        );
    }

    private static QuantifiedSystemTree CreateTreeForMode(
        TargetIndex index,
        OperationMode mode,
        EventProbabilities eventProbabilities
    )
    {
        try
        {
            return new QuantifiedSystemTree(
                FunctionGraphBuilder.Build(index, mode, AnalysisCase.BestCase, includeUnknown: true),
                eventProbabilities
            );
        }
        catch (SystemTreeException problem)
        {
            throw new FaultTreeException(problem.Message);
        }
    }

    /// <summary>Creates the named gate of an entry point. A gate without children fails always (threshold 0) or never (1).</summary>
    private static FaultTreeGate CreateTopGate(string name, int node, Dictionary<int, int> treeNumberByNode) =>
        node switch
        {
            GateTable.NeverFails => new FaultTreeGate(name, 1, []),
            GateTable.AlwaysFails => new FaultTreeGate(name, 0, []),
            _ => new FaultTreeGate(name, 1, [treeNumberByNode[node]]),
        };
}
