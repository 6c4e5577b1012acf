using Spof.Analysis.Graphs;
using Spof.Analysis.SystemTrees;

namespace Spof.Analysis.Availability;

/// <summary>One mode of a target under one reading, with a figure for everything that can happen in it.</summary>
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

    /// <summary>Without what never happens.</summary>
    public SystemTree Tree { get; }

    /// <summary>Also without redundancy that changes no digit of an availability.</summary>
    public SystemTree Seen { get; }

    public Dictionary<SystemEvent, Figure> Figures { get; }
}
