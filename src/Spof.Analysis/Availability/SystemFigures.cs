using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>The fault tree of a target for one mode and one assumption about unknowns, with its event probabilities.</summary>
internal sealed class SystemFigures
{
    /// <exception cref="SystemTreeException">The system has no fault tree.</exception>
    public SystemFigures(FunctionGraph graph, EventFigures figures)
    {
        var all = SystemTree.FromGraph(graph, EventScope.Everything, figures.IsToldApart);
        var unnamed = all
            .Events.Where(e => e.Kind == SystemEventKind.UnnamedDomain)
            .ToLookup(e => e.Place, e => EventFigures.KindOf(e.Failure.Class));
        Figures = all.Events.ToDictionary(e => e, e => figures.FigureOfEvent(e, [.. unnamed[e.Place]]));
        Tree = all.Where(e => Figures[e].Most > 0);
        Seen = Tree.WithoutUnseen(e => Figures[e].Most);
    }

    /// <summary>The tree without events of probability zero.</summary>
    public SystemTree Tree { get; }

    /// <summary>The tree without redundant branches that are too improbable to change any reported digit.</summary>
    public SystemTree Seen { get; }

    public Dictionary<SystemEvent, Figure> Figures { get; }
}
