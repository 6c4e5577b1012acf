using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>The fault tree of a target for one mode and one assumption about unknowns, with its event probabilities.</summary>
internal sealed class QuantifiedSystemTree
{
    /// <exception cref="SystemTreeException">The system has no fault tree.</exception>
    public QuantifiedSystemTree(FunctionGraph graph, EventProbabilities eventProbabilities)
    {
        var fullTree = SystemTree.FromGraph(graph, EventScope.Everything, eventProbabilities.IsEventApplicable);
        var unnamedDomainKindsByComponent = fullTree
            .Events.Where(e => e.Kind == SystemEventKind.UnnamedDomain)
            .ToLookup(e => e.NodeIndex, e => EventProbabilities.GetDomainKind(e.Failure.Class));
        ProbabilityByEvent = fullTree.Events.ToDictionary(
            e => e,
            e => eventProbabilities.GetEventProbability(e, [.. unnamedDomainKindsByComponent[e.NodeIndex]])
        );
        Tree = fullTree.FilterEvents(e => ProbabilityByEvent[e].MaxValue > 0);
        PrunedTree = Tree.WithoutNegligibleGates(e => ProbabilityByEvent[e].MaxValue);
    }

    /// <summary>The tree without events of probability zero.</summary>
    public SystemTree Tree { get; }

    /// <summary>The tree without redundant branches that are too improbable to change any reported digit.</summary>
    public SystemTree PrunedTree { get; }

    public Dictionary<SystemEvent, UnavailabilityRange> ProbabilityByEvent { get; }
}
