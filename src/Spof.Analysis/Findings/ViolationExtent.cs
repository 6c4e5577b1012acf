using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis.Findings;

/// <summary>Finds the entry points and services that a violation affects, and those that stay up.</summary>
internal sealed class ViolationExtent
{
    /// <summary>The maximum length of the lists of surviving and unknown entry points, which could dominate the report.</summary>
    private const int MaxListedEntryPoints = 20;

    private readonly SystemViolation _violation;
    private readonly string[] _failedNodeIds;
    private readonly IReadOnlyList<int>? _possiblyDown;

    public ViolationExtent(SystemViolation violation)
    {
        _violation = violation;
        _failedNodeIds = violation.Nodes.IsEmpty ? [violation.NodeId] : [.. violation.Nodes.Distinct()];
        (EntryPoints, _possiblyDown) = AddDomainExposure();
    }

    /// <summary>The affected entry points.</summary>
    public IReadOnlyCollection<EntryPoint> EntryPoints { get; }

    /// <inheritdoc cref="Finding.Stops"/>
    public ImmutableArray<string> Stops => _violation.AreEntryPointsDown ? [.. EntryPoints.Select(e => e.Id)] : [];

    private TargetIndex Index => _violation.Analysis.Index;

    /// <summary>Returns the first entry points that stay up, their number, and the first that may be down.</summary>
    public (ImmutableArray<string> Survives, int SurvivesCount, ImmutableArray<string> MayBeDown) ClassifyOthers()
    {
        if (_possiblyDown is null)
        {
            return ([], 0, []);
        }

        var all = Index.Target.EntryPoints;
        var others = _violation.Analysis.UnresolvedCallExposure.ClassifyEntryPoints(
            _failedNodeIds,
            _possiblyDown,
            MaxListedEntryPoints
        );
        var onlyPossiblyDownIds = GetIds(_possiblyDown).Except(EntryPoints.Select(e => e.Id));
        return (
            [.. GetIds(others.FirstSurvivors)],
            all.Length - _possiblyDown.Count - others.UnknownCount,
            [.. onlyPossiblyDownIds.Concat(GetIds(others.FirstUnknown)).Take(MaxListedEntryPoints)]
        );

        IEnumerable<string> GetIds(IEnumerable<int> entryPoints) => entryPoints.Select(e => all[e].Id);
    }

    public AffectedServices FindServices()
    {
        var impacts = Index.Services.Impacts;
        var isRouteDown = new bool[impacts.RouteCount];
        foreach (var route in EntryPoints.SelectMany(e => impacts.GetRoutes(e.ComponentId)))
        {
            isRouteDown[route] = true;
        }

        var routesByComponent = Index.RoutesByComponent;
        foreach (var component in _violation.DownComponents)
        {
            foreach (var route in routesByComponent[component])
            {
                isRouteDown[route] = true;
            }
        }

        var services = impacts.GetImpactOfRoutes(isRouteDown);
        if (_violation.Modes is not [OperationMode.Start] || services.PartialImpacts.IsEmpty)
        {
            return services;
        }

        // A service starts as a whole, and no route is down while its instances run.
        var blocked = services.ToList().Where(service => service.IsWhole || service.Backends is null);
        return AffectedServices.FromList([.. blocked.Select(service => service with { Routes = [], Jobs = [] })]);
    }

    /// <summary>Adds the entry points of the <see cref="DomainExposure"/>, which the cut sets of a named domain do not include.</summary>
    private (IReadOnlyCollection<EntryPoint> Affected, IReadOnlyList<int>? PossiblyDown) AddDomainExposure()
    {
        var (affected, possiblyDown) = (_violation.EntryPoints, _violation.PossiblyDownEntryPoints);
        if (possiblyDown is null || _failedNodeIds.Any(id => Index.Domains.IndexOf(id) < 0))
        {
            return (affected, possiblyDown);
        }

        var failed = FailedNodeSet.FromNodes(Index, [.. _failedNodeIds.Select(id => new FailedNode(id))]);
        if (failed.Components.Count + failed.PossiblyFailed.Count == 0)
        {
            return (affected, possiblyDown);
        }

        return (
            [.. affected.Concat(FindDown(_violation.Verdict).Select(e => Index.Target.EntryPoints[e])).DistinctBy(e => e.Id)],
            [.. possiblyDown.Union(FindDown(OutageCertainty.Possible)).Order()]
        );

        IEnumerable<int> FindDown(OutageCertainty certainty) =>
            Modes
                .Serving.Select(mode => _violation.Analysis.Solutions[mode])
                .Select(pair => certainty == OutageCertainty.Certain ? pair.Optimistic.EntryPointFinder : pair.WorstCaseFinder)
                .Distinct()
                .SelectMany(finder => finder.FindDownEntryPoints([.. failed.GetFailedFunctions(finder.Graph)]));
    }
}
