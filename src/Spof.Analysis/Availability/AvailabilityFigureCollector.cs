using Spof.Analysis.SystemTrees;
using Spof.Shared;

namespace Spof.Analysis.Availability;

/// <summary>Collects the distinct availability figures used in estimates, with their nodes, most reliable source first.</summary>
internal sealed class AvailabilityFigureCollector(EventProbabilities eventProbabilities)
{
    /// <summary>
    /// Keyed by reference, because comparing the strings for every event dominates the run time of a large system.
    /// </summary>
    private readonly Dictionary<AvailabilityFigure, HashSet<string>> _nodeIdsByFigure = new(ReferenceEqualityComparer.Instance);

    public void AddEventFigures(IEnumerable<SystemEvent> events)
    {
        foreach (var e in events)
        {
            var figure = eventProbabilities.GetReportedFigure(e);
            var nodes = _nodeIdsByFigure.GetOrAddNew(figure);
            nodes.Add(e.Failure.NodeId);
        }
    }

    public ImmutableArray<AvailabilityFigure> GetUsedFigures() =>
        [
            .. _nodeIdsByFigure
                .GroupBy(n => n.Key, n => n.Value)
                .Select(g => g.Key with { NodeIds = [.. g.SelectMany(nodes => nodes).Distinct().Order(StringComparer.Ordinal)] })
                .OrderBy(f => f.Grade)
                .ThenBy(f => f.What, StringComparer.Ordinal)
                .ThenBy(f => f.Source, StringComparer.Ordinal),
        ];
}
