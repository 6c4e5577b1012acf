using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis.Findings;

/// <summary>
/// Holds the rule-specific values of a finding about a deployment target. The conversion to a <see cref="Finding"/> adds the
/// values that all rules share: the target, the entry point ids, the rank and the fingerprint.
/// </summary>
internal sealed record FindingDraft
{
    /// <summary>The maximum length of the lists of surviving and unknown entry points, which could dominate the report.</summary>
    private const int MaxListedEntryPoints = 20;

    public required string RuleId { get; init; }

    /// <inheritdoc cref="Finding.Rule"/>
    public RuleTraits Rule { get; init; } = RuleTraits.Default;

    /// <summary>The component under which reports list the finding; null if they list it separately.</summary>
    public string? SubjectId { get; init; }

    /// <inheritdoc cref="Finding.EquivalentChecks"/>
    public ImmutableArray<string> EquivalentChecks { get; init; } = [];

    /// <summary>The facts that determine the level. The draft adds its basis and, if none is set, its most critical entry point.</summary>
    public required SeverityFacts Severity { get; init; }

    public required string NodeId { get; init; }

    public required string NodeName { get; init; }

    /// <summary>The problem. <see cref="Messages.Complete"/> adds the consequence of a failure, and the action.</summary>
    public required string Message { get; init; }

    public required Remedy Fix { get; init; }

    /// <summary>The basis of the evidence.</summary>
    public required PremiseBasis Basis { get; init; }

    /// <summary>A further fact that the rule requires, and that the files do not show; null if there is none.</summary>
    public Premise? Premise { get; init; }

    public OutageCertainty Verdict { get; init; } = OutageCertainty.Certain;

    public FailureClass? Class { get; init; }

    public ImmutableArray<OperationMode> Modes { get; init; } = [];

    public ImmutableArray<string> Nodes { get; init; } = [];

    /// <summary>The entry points that the finding is about. They determine its rank.</summary>
    public IReadOnlyCollection<EntryPoint> EntryPoints { get; init; } = [];

    /// <summary>The indexes of additional components that are down, such as service routes that are not entry points.</summary>
    public List<int> DownComponents { get; init; } = [];

    /// <summary>True if <see cref="EntryPoints"/> are down; false if they are affected but stay up.</summary>
    public bool AreEntryPointsDown { get; init; } = true;

    /// <summary>
    /// The indexes of the entry points that are or may be down, in ascending order; null if they were not computed. The other
    /// entry points stay up, unless they make an unresolved call.
    /// </summary>
    public IReadOnlyList<int>? PossiblyDownEntryPoints { get; init; }

    public ImmutableArray<Evidence> Chain { get; init; } = [];

    /// <inheritdoc cref="Finding.KeyEvidence"/>
    public ImmutableArray<Evidence> KeyEvidence { get; init; } = [];

    /// <summary>The IDs of the components on the path from the failure to an entry point.</summary>
    public ImmutableArray<string> Witness { get; init; } = [];

    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>Distinguishes findings of the same rule for the same node when their failure class does not.</summary>
    public string? Discriminator { get; init; }

    public ImmutableSortedDictionary<string, string> Properties { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    private string[] FailedNodeIds => Nodes.IsEmpty ? [NodeId] : [.. Nodes.Distinct()];

    public Finding ToFinding(TargetAnalysis analysis) => AddDomainExposure(analysis).Convert(analysis);

    /// <summary>Adds the entry points of the <see cref="DomainExposure"/>, which the cut sets of a named domain do not include.</summary>
    private FindingDraft AddDomainExposure(TargetAnalysis analysis)
    {
        var index = analysis.Index;
        if (PossiblyDownEntryPoints is null || FailedNodeIds.Any(id => index.Domains.IndexOf(id) < 0))
        {
            return this;
        }

        var failed = FailedNodeSet.FromNodes(index, [.. FailedNodeIds.Select(id => new FailedNode(id))]);
        if (failed.Components.Count + failed.PossiblyFailed.Count == 0)
        {
            return this;
        }

        return this with
        {
            EntryPoints =
            [
                .. EntryPoints.Concat(FindDown(Verdict).Select(e => index.Target.EntryPoints[e])).DistinctBy(e => e.Id),
            ],
            PossiblyDownEntryPoints = [.. PossiblyDownEntryPoints.Union(FindDown(OutageCertainty.Possible)).Order()],
        };

        IEnumerable<int> FindDown(OutageCertainty certainty) =>
            Graphs
                .Modes.Serving.Select(mode => analysis.Solutions[mode].GetSolution(certainty))
                .Distinct()
                .SelectMany(solution =>
                    solution.EntryPointFinder.FindDownEntryPoints([.. failed.GetFailedFunctions(solution.Graph)])
                );
    }

    private Finding Convert(TargetAnalysis analysis)
    {
        var target = analysis.Index.Target;
        var finding = CreateFinding(target, GetImpact(analysis.Index));
        if (PossiblyDownEntryPoints is null)
        {
            return finding;
        }

        var others = analysis.UnresolvedCallExposure.ClassifyEntryPoints(
            FailedNodeIds,
            PossiblyDownEntryPoints,
            MaxListedEntryPoints
        );
        var onlyPossiblyDownIds = GetIds(PossiblyDownEntryPoints).Except(EntryPoints.Select(e => e.Id));
        return finding with
        {
            Survives = [.. GetIds(others.FirstSurvivors)],
            SurvivesCount = target.EntryPoints.Length - PossiblyDownEntryPoints.Count - others.UnknownCount,
            MayBeDown = [.. onlyPossiblyDownIds.Concat(GetIds(others.FirstUnknown)).Take(MaxListedEntryPoints)],
        };

        IEnumerable<string> GetIds(IEnumerable<int> entryPoints) => entryPoints.Select(e => target.EntryPoints[e].Id);
    }

    private AffectedServices GetImpact(TargetIndex index)
    {
        var impacts = index.Services.Impacts;
        var isRouteDown = new bool[impacts.RouteCount];
        foreach (var route in EntryPoints.SelectMany(e => impacts.GetRoutes(e.ComponentId)))
        {
            isRouteDown[route] = true;
        }

        var routesByComponent = index.RoutesByComponent;
        foreach (var component in DownComponents)
        {
            foreach (var route in routesByComponent[component])
            {
                isRouteDown[route] = true;
            }
        }

        var services = impacts.GetImpactOfRoutes(isRouteDown);
        if (Modes is not [OperationMode.Start] || services.PartialImpacts.IsEmpty)
        {
            return services;
        }

        // A service starts as a whole, and no route is down while its instances run.
        var blocked = services.ToList().Where(service => service.IsWhole || service.Backends is null);
        return AffectedServices.FromList([.. blocked.Select(service => service with { Routes = [], Jobs = [] })]);
    }

    private Finding CreateFinding(DeploymentTarget target, AffectedServices services)
    {
        ImmutableArray<string> downEntryPoints = AreEntryPointsDown ? [.. EntryPoints.Select(e => e.Id)] : [];
        var basis = Verdict == OutageCertainty.Possible ? PremiseBasis.Unknown : Basis;
        var severity = SeverityPolicy.Decide(
            Severity with
            {
                Basis = basis,
                EntryPoint = Severity.EntryPoint ?? EntryPoints.MinBy(e => e.Tier),
            }
        );
        return new()
        {
            RuleId = RuleId,
            Rule = Rule,
            SubjectIds = SubjectId is null ? [] : [SubjectId],
            EquivalentChecks = EquivalentChecks,
            Level = severity.Level,
            LevelReasons = severity.Reasons,
            Message = Message,
            NodeId = NodeId,
            NodeName = NodeName,
            TargetId = target.Id,
            TargetRole = target.Role,
            Class = Class,
            Modes = Modes,
            Nodes = Nodes,
            AffectedServices = services,
            Stops = downEntryPoints,
            Chain = Chain,
            KeyEvidence = KeyEvidence,
            Witness = Witness,
            Basis = basis,
            Premises = Premise is null ? [] : [Premise],
            Verdict = Verdict,
            Remedy = Fix,
            Unknowns = Unknowns,
            Fingerprint = Fingerprints.Compute(RuleId, NodeId, $"{target.Id}/{Discriminator ?? Class?.ToString() ?? "state"}"),
            Properties = Properties,
        };
    }
}
