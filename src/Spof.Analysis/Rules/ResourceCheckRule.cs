using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports failed resource checks (such as SPOF6001), rated by the entry points that require the resource.</summary>
/// <param name="analysis">The analyzed target.</param>
/// <param name="singleFailures">The single-failure findings of the target.</param>
internal sealed class ResourceCheckRule(TargetAnalysis analysis, IEnumerable<SystemViolation> singleFailures) : ISystemRule
{
    /// <summary>The finding property that lists the equivalent checks of other scanners.</summary>
    public const string OtherScannersProperty = "otherScanners";

    private readonly OutageFinder _outages = new(analysis);

    private readonly HashSet<string> _reportedNodeIds =
    [
        .. singleFailures
            .Where(f =>
                f.Class <= FailureClass.Zone
                && (
                    SeverityPolicy.Rate(f).Level > FindingLevel.Note
                    || f is { Basis: PremiseBasis.Unknown, Verdict: OutageCertainty.Certain }
                )
            )
            .SelectMany(f => f.Witness.Take(1).Append(f.NodeId)),
    ];

    public IEnumerable<SystemViolation> FindAll() =>
        from component in analysis.Index.Components
        where component is { Checks.IsEmpty: false, Instances.Max: not 0 }
        let dependents = FindDependents(component, Modes.Serving)
        from check in component.Checks
        let entryPoints = IsAboutQuota(check) ? FindDependents(component, Modes.All) : dependents
        group (Component: component, EntryPoints: entryPoints) by (Check: check, Owner: GetOwnerId(component, check)) into copies
        select CreateViolation(
            copies.First().Component,
            copies.Key.Check,
            [.. copies.SelectMany(copy => copy.EntryPoints).DistinctBy(entryPoint => entryPoint.Id)]
        );

    /// <summary>Normal use exhausts these quotas. The outage lasts for hours or days, so it also matters at startup.</summary>
    private static bool IsAboutQuota(ConceptCheck check) => check.Concept is "paas.request-quota" or "db.compute-quota";

    /// <summary>Returns the same ID for all copies of an ingress route, which has one for each group of routes behind it.</summary>
    private static string GetOwnerId(Component component, ConceptCheck check) =>
        check.Kind == CheckKind.WrongPort ? ChildId.ParseOutermost(component.Id).Parent : component.Id;

    private static string GetRuleId(CheckKind kind) =>
        kind switch
        {
            CheckKind.SingleCloudInstance => RuleIds.SingleCloudInstance,
            CheckKind.SingleCloudZone => RuleIds.SingleCloudZone,
            CheckKind.StandbyWithoutFailover => RuleIds.StandbyWithoutFailover,
            CheckKind.SingleNetworkPath => RuleIds.SingleNetworkPath,
            CheckKind.SingleCloudRegion => RuleIds.SingleCloudRegion,
            CheckKind.UndetectedFailure => RuleIds.UndetectedFailure,
            CheckKind.NonProductionTier => RuleIds.NonProductionTier,
            CheckKind.NoAutoscaling => RuleIds.NoAutoscaling,
            CheckKind.LostInPublishing => RuleIds.LostInPublishing,
            CheckKind.LostStartOrder => RuleIds.LostStartOrder,
            CheckKind.WrongPort => RuleIds.WrongPort,
            CheckKind.MissingSessionAffinity => RuleIds.MissingSessionAffinity,
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };

    private static EditKind? GetEditKind(CheckKind kind) =>
        kind switch
        {
            CheckKind.SingleCloudInstance => EditKind.AddInstance,
            CheckKind.SingleCloudZone => EditKind.SpreadOverZones,
            CheckKind.StandbyWithoutFailover => EditKind.EnableFailover,
            _ => null,
        };

    private EntryPoint[] FindDependents(Component component, ImmutableArray<OperationMode> modes)
    {
        var down = _outages.FindDownEntryPoints([analysis.Index.IndexOf(component.Id)], OutageCertainty.Certain, modes);
        return [.. down.EntryPoints.Select(e => analysis.Index.Target.EntryPoints[e])];
    }

    private SeverityFacts GetSeverityFacts(Component component, ConceptCheck check) =>
        check.Kind switch
        {
            CheckKind.WrongPort or CheckKind.MissingSessionAffinity or CheckKind.LostInPublishing => new(FindingEffect.LostWork),
            _ when IsAboutQuota(check) => new(FindingEffect.LostWork),
            _ when check.IsAboutRedundancy() => new(FindingEffect.ReducedAvailability)
            {
                Mitigation = FindMitigation(component, check),
            },
            _ => new(FindingEffect.Weakness),
        };

    private static Premise? FindPremise(Component component, ConceptCheck check)
    {
        var basis = check.At.IsGuess ? PremiseBasis.Unknown : PremiseBasis.Read;
        return check.Kind is CheckKind.WrongPort or CheckKind.MissingSessionAffinity
            ? new(PremiseKind.Dependency, $"'{component.Name}' {check.Problem}", basis, check.At.At)
            {
                Id = PremiseCode.FailedCheck.FormatId(component.Name, check.Concept),
            }
            : null;
    }

    private string? FindMitigation(Component component, ConceptCheck check) =>
        IsReportedElsewhere(component, check) ? "another finding reports the outage" : null;

    private bool IsReportedElsewhere(Component component, ConceptCheck check) =>
        _reportedNodeIds.Contains(component.Id)
        || component.Placements.SelectMany(p => p.Shares).Any(share => _reportedNodeIds.Contains(share.DomainId))
        || (component is { Kind: ComponentKind.LoadBalancer } && check.Kind == CheckKind.SingleCloudInstance);

    private static Remedy ChooseFix(Component component)
    {
        var zoneFix = component.Cloud?.ZoneFix;
        var specificFix = component.Instances.Min > 1 ? zoneFix ?? component.InstanceFix : component.InstanceFix ?? zoneFix;
        return specificFix ?? Fixes.GetSingleInstanceFix(component.Kind);
    }

    private string DescribeProblem(Component component, ConceptCheck check, EntryPoint[] dependents)
    {
        var problem = $"'{component.Name}' {check.Problem}.";
        if (check.UnknownReason is not null)
        {
            problem = $"It is unknown whether {problem}";
        }

        var services = analysis.Index.Services.GetImpact(dependents.Select(e => e.ComponentId)).ToList();
        if (services.Count == 0)
        {
            return problem;
        }

        var affected = ServiceImpact.Describe(services, maxNames: 2);
        return check.Kind switch
        {
            CheckKind.SingleCloudZone => $"{problem} A zone outage takes down {affected}.",
            CheckKind.SingleCloudInstance or CheckKind.StandbyWithoutFailover => $"{problem} Its failure takes down {affected}.",
            CheckKind.WrongPort or CheckKind.LostInPublishing => $"{problem} This can break {affected}.",
            _ => $"{problem} This affects {affected}.",
        };
    }

    private SystemViolation CreateViolation(Component component, ConceptCheck check, EntryPoint[] dependents)
    {
        var certainty = check.UnknownReason is null ? OutageCertainty.Certain : OutageCertainty.Possible;
        var remedy = check.Fix is { } text ? Remedy.FromText(text) : ChooseFix(component);
        var ruleId = GetRuleId(check.Kind);
        var isAboutZones = ruleId == RuleIds.SingleCloudZone;
        return new SystemViolation(analysis)
        {
            RuleId = ruleId,
            Rule = isAboutZones
                ? new(RuleSubject.Zones, Cause: "one zone", Action: "use a second zone")
                : new() { IsHarmful = GetSeverityFacts(component, check).Effect == FindingEffect.LostWork },
            SubjectIds = isAboutZones ? [component.Id] : [],
            Severity = GetSeverityFacts(component, check),
            Problem = DescribeProblem(component, check, dependents),
            NodeId = component.Id,
            NodeName = component.Name,
            EntryPoints = dependents,
            AreEntryPointsDown = false,
            Verdict = certainty,
            Chain = [check.At],
            Witness = [component.Id],
            Basis = PremiseBasis.Read,
            Premise = FindPremise(component, check),
            Fix = remedy with { Edit = GetEditKind(check.Kind) },
            Unknowns = check.UnknownReason is { } reason ? [new UnknownFact(check.Concept, reason, check.At.At)] : [],
            Discriminator = check.Concept,
            Properties = ImmutableSortedDictionary<string, string>
                .Empty.Add("concept", check.Concept)
                .Add(OtherScannersProperty, check.Peers),
        };
    }
}
