using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Analysis.Graphs;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports single failures that take down an entry point: an instance or third party (SPOF7001, SPOF7006), a host (SPOF7003), a
/// zone (SPOF7004) or a region (SPOF7005). This class selects the failures to report and rates them;
/// <see cref="ComponentFailureDescriber"/> and <see cref="DomainFailureDescriber"/> supply the messages and fixes.
/// </summary>
internal sealed class SingleFailureRule : ISystemRule
{
    /// <summary>The finding property that is present when the failure of the primary alone causes the outage.</summary>
    public const string OnlyPrimaryProperty = "onlyPrimary";

    /// <summary>The finding property that is present when the component requires all of its instances.</summary>
    public const string AllInstancesRequiredProperty = "oneOfSeveral";

    private const int MaxPlacementLines = 2;

    private readonly TargetAnalysis _analysis;
    private readonly EvidenceChainBuilder _evidence;
    private readonly OutageFinder _outages;
    private readonly ComponentFailureDescriber _componentDescriber;
    private readonly DomainFailureDescriber _domainDescriber;
    private List<SystemViolation>? _violations;

    public SingleFailureRule(TargetAnalysis analysis, EvidenceChainBuilder evidence, ScaleOutObstacles state)
    {
        _analysis = analysis;
        _evidence = evidence;
        _outages = new OutageFinder(analysis);
        _componentDescriber = new ComponentFailureDescriber(analysis.Index, evidence, state);
        _domainDescriber = new DomainFailureDescriber(analysis, evidence, new(analysis.Index, state));
    }

    private ImmutableArray<EntryPoint> EntryPoints => _analysis.Index.Target.EntryPoints;

    private FunctionGraph BestCaseReadGraph => _analysis.Solutions[OperationMode.Read].Optimistic.Graph;

    public IEnumerable<SystemViolation> FindAll() => _violations ??= [.. CreateViolations()];

    private IEnumerable<SystemViolation> CreateViolations()
    {
        // An unnamed domain is a host or zone that the manifests do not identify. It has the ID of the component that runs in it.
        var unnamedDomainFailures = new List<ReportableFailure>();
        var failures = FindReportableFailures().ToList();
        var componentFailures = failures
            .Where(failure => failure.Class <= FailureClass.ThirdParty)
            .Select(failure => _componentDescriber.Describe(failure.Class, failure.NodeId, failure.Impacts));
        var host = new SingleHostFailure(_analysis, _domainDescriber);
        foreach (var description in componentFailures)
        {
            var violation = CreateViolation(description);
            yield return host.TryInclude(violation) ? CreateViolation(SingleHostFailure.ReferToHost(description)) : violation;
        }

        if (host.Describe() is { } hostFailure)
        {
            yield return CreateViolation(hostFailure) with
            {
                Nodes = host.IncludedIds,
            };
            failures.RemoveAll(failure => failure.NodeId == hostFailure.NodeId);
        }

        foreach (var failure in failures.Where(failure => failure.Class > FailureClass.ThirdParty))
        {
            if (_analysis.Index.Domains.IndexOf(failure.NodeId) >= 0)
            {
                yield return CreateViolation(
                    _domainDescriber.DescribeNamedDomain(failure.Class, failure.NodeId, failure.Impacts)
                );
            }
            else
            {
                unnamedDomainFailures.Add(failure);
            }
        }

        foreach (var group in unnamedDomainFailures.GroupBy(failure => failure.NodeId, StringComparer.Ordinal))
        {
            foreach (var description in DescribeUnnamedDomainFailures(group.Key, [.. group]))
            {
                yield return CreateViolation(description);
            }
        }
    }

    /// <summary>
    /// Returns true for a service on a host that no manifest describes, so its redundancy is managed elsewhere.
    /// </summary>
    public static bool IsExternallyHostedService(Component component) =>
        component is { Kind: ComponentKind.Workload, IsInOwnDomain: false } && component.IsExternal;

    /// <summary>
    /// Returns the failures that get a finding. A domain qualifies only if it takes down an entry point that no single instance
    /// in it takes down. Startup is ignored for domains.
    /// </summary>
    private IEnumerable<ReportableFailure> FindReportableFailures()
    {
        var duplicates = new DuplicateImpactDetector(_analysis);
        var impactsByFailure = EntryPointImpact
            .FindAll(_analysis, order: 1)
            .GroupBy(i => (i.Cut.Events[0].Class, i.Cut.Events[0].NodeId));
        foreach (var impacts in impactsByFailure)
        {
            var (failureClass, nodeId) = impacts.Key;
            var isDomain = failureClass > FailureClass.ThirdParty;
            var relevant = Array.FindAll([.. impacts], impact => !isDomain || impact.Mode != OperationMode.Start);
            var unreported = isDomain ? Array.FindAll(relevant, impact => !duplicates.IsAlreadyReported(impact)) : relevant;
            if (unreported.Length > 0 && !IsReportedAsOverload(failureClass, nodeId))
            {
                yield return new ReportableFailure(
                    failureClass,
                    nodeId,
                    FailureImpacts.Create(EntryPoints, unreported, relevant)
                );
            }
        }
    }

    /// <summary>Returns true if an instance is required only to carry the load. SPOF7010 reports that case.</summary>
    private bool IsReportedAsOverload(FailureClass failureClass, string nodeId) =>
        failureClass == FailureClass.Instance && BestCaseReadGraph.Redundancy[_analysis.Index.IndexOf(nodeId)].IsLimitedByLoad;

    /// <summary>Describes each certain failure of a component's unnamed domains, and all possible ones together.</summary>
    private IEnumerable<SingleFailureDescription> DescribeUnnamedDomainFailures(string componentId, ReportableFailure[] failures)
    {
        var certain = failures.Where(failure => failure.Impacts.Verdict == OutageCertainty.Certain).ToArray();
        foreach (var failure in certain)
        {
            yield return _domainDescriber.DescribeUnnamedDomain([failure.Class], componentId, failure.Impacts);
        }

        // A possible failure adds nothing if a smaller domain is already known to take down the component.
        var possible = failures
            .Where(failure => failure.Impacts.Verdict != OutageCertainty.Certain)
            .Where(failure => certain.All(certainFailure => certainFailure.Class > failure.Class))
            .Where(failure => !IsDownWithSmallerNamedDomain(componentId, FailureEventTable.GetDomainKind(failure.Class)))
            .OrderBy(failure => failure.Class)
            .ToArray();
        if (possible.Length > 0)
        {
            yield return _domainDescriber.DescribeUnnamedDomain(
                [.. possible.Select(failure => failure.Class)],
                componentId,
                possible[0].Impacts
            );
        }
    }

    /// <summary>Returns true if a named domain smaller than <paramref name="kind"/> takes down the component.</summary>
    private bool IsDownWithSmallerNamedDomain(string componentId, FailureDomainKind kind)
    {
        var component = _analysis.Index.IndexOf(componentId);
        var threshold = LeafCutSets.GetDomainThreshold(BestCaseReadGraph, component);
        for (var smaller = FailureDomainKind.Host; smaller < kind; smaller++)
        {
            foreach (var layout in _analysis.Index.Distributions[component].GetLayouts(smaller))
            {
                if (layout.Domains.Any(domain => layout.CountFailedInstances(domain, -1) >= threshold))
                {
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>Creates a finding whose severity, basis and witness come from the most severe impact.</summary>
    private SystemViolation CreateViolation(SingleFailureDescription failure)
    {
        var impacts = failure.Impacts;
        var (mostSevere, severity) = impacts.FindMostSevere(GetSeverityFacts);
        var violation = new SystemViolation(_analysis)
        {
            RuleId = failure.RuleId,
            Rule = new(RuleSubject.Failure, Cause: failure.RuleId == RuleIds.ManualFailover ? "manual failover" : null),
            EquivalentChecks = GetEquivalentChecks(failure.RuleId),
            Severity = severity with { Mitigation = failure.Mitigation },
            Problem = failure.Problem,
            NodeId = failure.NodeId,
            NodeName = failure.NodeName,
            Class = failure.Class,
            Modes = impacts.Modes,
            EntryPoints = impacts.DownEntryPoints,
            DownComponents = _outages.FindDownComponents(failure.GetFailedFunctions, impacts.Verdict, impacts.Modes),
            PossiblyDownEntryPoints = impacts.PossiblyDownEntryPointIndexes,
            Chain = failure.EvidenceOverride ?? BuildEvidenceChain(mostSevere),
            Witness = mostSevere.Cut.Witness,
            Basis = severity.Basis,
            Verdict = impacts.Verdict,
            Fix = failure.Fix with { Edit = GetEditKind(failure) },
            Unknowns = [.. impacts.ReportedImpacts.SelectMany(impact => impact.Cut.Unknowns).Distinct()],
            Properties = failure.Properties.SetItem(FindingKeys.Tier, impacts.MostCriticalTier.ToString()),
        };
        var calls = violation.Witness is [var failed, var caller, ..]
            ? _evidence.FindStrongestDependency(caller, failed, mostSevere.Mode)?.Evidence ?? []
            : [];
        var keyEvidence =
            failure.Class > FailureClass.ThirdParty
                ? [.. (failure.EvidenceOverride ?? failure.GetPlacementEvidence(mostSevere)).Take(MaxPlacementLines)]
                : SelectKeyEvidence(violation, calls);
        return AddBlockedRestarts(violation with { KeyEvidence = keyEvidence }, failure);

        PremiseBasis GetBasis(EntryPointImpact impact) =>
            _evidence.GetBasis(
                impact.Cut.Path,
                impact.Mode,
                EntryPoints[impact.EntryPoint],
                failure.GetPlacementEvidence(impact)
            );

        SeverityFacts GetSeverityFacts(EntryPointImpact impact)
        {
            var effect = impact.Mode == OperationMode.Start ? FindingEffect.BlockedStartup : FindingEffect.Outage;
            var facts = SeverityFacts.FromFailure(failure.IncludesInstances ? FailureClass.Instance : failure.Class, effect);
            return facts with
            {
                Effect = failure.IsForeignRegion ? FindingEffect.ReducedAvailability : facts.Effect,
                Basis = GetBasis(impact),
            };
        }

        ImmutableArray<Evidence> BuildEvidenceChain(EntryPointImpact impact) =>
            _evidence.BuildChain(
                impact.Cut.Witness,
                impact.Mode,
                EntryPoints[impact.EntryPoint],
                failure.GetPlacementEvidence(impact)
            );
    }

    /// <summary>Returns the line of the caller, if that is part of the cause, and the declaration of what fails.</summary>
    private static ImmutableArray<Evidence> SelectKeyEvidence(SystemViolation violation, ImmutableArray<Evidence> calls)
    {
        var call = calls.Where(e => e.Layer == EvidenceLayer.Code).TakeLast(1);
        var address = calls.Where(e => e.Layer == EvidenceLayer.Config).TakeLast(1);
        var declaration = violation.Chain.Where(e => e == violation.PrimaryEvidence);
        return violation switch
        {
            _ when violation.Class == FailureClass.ThirdParty || new NodeId(violation.NodeId).IsHost => [.. call, .. address],
            { Modes: [OperationMode.Start] } => [.. call, .. declaration],
            { Properties.ComponentKind: ComponentKind.Cache } => [.. declaration, .. call],
            { Properties: { Cluster: not null } or { Cause: nameof(WeaknessKind.UnusableAlternative) } } =>
            [
                .. address.Concat(call).Take(1),
                .. declaration,
            ],
            _ => [],
        };
    }

    /// <summary>
    /// Returns the edit that adds the missing redundancy; null if a setting causes the outage or no edit applies.
    /// </summary>
    private static EditKind? GetEditKind(SingleFailureDescription failure) =>
        failure.RuleId switch
        {
            _ when failure.Properties.ContainsKey(Finding.CauseProperty) => null,
            RuleIds.SinglePointOfFailure => EditKind.AddInstance,
            RuleIds.SingleHost => EditKind.SpreadOverHosts,
            RuleIds.SingleZone => EditKind.SpreadOverZones,
            RuleIds.ManualFailover => EditKind.EnableFailover,
            _ => null,
        };

    private static ImmutableArray<string> GetEquivalentChecks(string ruleId) =>
        ruleId switch
        {
            RuleIds.SinglePointOfFailure => ["kube-linter:minimum-three-replicas", "kube-score:deployment-replicas"],
            RuleIds.SingleHost =>
            [
                "kube-linter:no-anti-affinity",
                "kube-score:deployment-has-host-podantiaffinity",
                "kube-score:statefulset-has-host-podantiaffinity",
            ],
            RuleIds.SingleZone => ["kube-score:pod-topology-spread-constraints"],
            _ => [],
        };

    /// <summary>Adds the services that stay up, at least in part, but cannot restart, and the fix for them.</summary>
    private SystemViolation AddBlockedRestarts(SystemViolation violation, SingleFailureDescription failure)
    {
        if (failure.StartFix is not { } startFix)
        {
            return violation;
        }

        var down = new ViolationExtent(violation).FindServices();
        var blockedIds = failure.Impacts.StartOnlyImpacts.Select(impact => EntryPoints[impact.EntryPoint].ComponentId);
        ImmutableArray<string> names =
        [
            .. _analysis
                .Index.Services.GetImpact(blockedIds)
                .Where(service => service.Backends is null)
                .Where(service => !down.ContainsWhole(service.ServiceId))
                .Select(service => service.Name),
        ];
        if (names.IsEmpty)
        {
            return violation;
        }

        var startup = _evidence.FindFirstDependency(failure.Impacts.StartOnlyImpacts[0].Cut.Path, OperationMode.Start);
        var call = startup?.Evidence.Where(e => e.Layer == EvidenceLayer.Code).TakeLast(1) ?? [];
        var keyEvidence = violation.KeyEvidence.IsEmpty
            ? violation.Chain.Where(e => e == violation.PrimaryEvidence)
            : violation.KeyEvidence;
        return violation with { CannotRestart = new(names, startFix.ToString()), KeyEvidence = [.. keyEvidence.Union(call)] };
    }

    private sealed record ReportableFailure(FailureClass Class, string NodeId, FailureImpacts Impacts);
}
