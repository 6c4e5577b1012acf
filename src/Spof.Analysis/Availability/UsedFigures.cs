using Spof.Analysis.SystemTrees;
using Spof.Text;

namespace Spof.Analysis.Availability;

/// <summary>Every figure that took part in an estimate, once, with the nodes that it is used for: the surest first.</summary>
internal sealed class UsedFigures(EventFigures figures)
{
    /// <summary>By the figure itself: comparing its texts for each event of a large system takes longer than the rest.</summary>
    private readonly Dictionary<AvailabilityFigure, HashSet<string>> _nodes = new(ReferenceEqualityComparer.Instance);

    public void AddFiguresOf(IEnumerable<SystemEvent> events)
    {
        foreach (var e in events)
        {
            var told = figures.ToldOf(e);
            var nodes = _nodes.GetOrNew(told);
            nodes.Add(e.Failure.NodeId);
        }
    }

    public ImmutableArray<AvailabilityFigure> All() =>
        [
            .. _nodes
                .GroupBy(n => n.Key, n => n.Value)
                .Select(g => g.Key with { NodeIds = [.. g.SelectMany(nodes => nodes).Distinct().Order(StringComparer.Ordinal)] })
                .OrderBy(f => f.Grade)
                .ThenBy(f => f.What, StringComparer.Ordinal)
                .ThenBy(f => f.Source, StringComparer.Ordinal),
        ];
}
