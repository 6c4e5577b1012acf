using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports single failures that take down an entry point: an instance or third party (SPOF7001, SPOF7006), a host (SPOF7003), a
/// zone (SPOF7004) or a region (SPOF7005). This class selects the failures to report and rates them;
/// <see cref="ComponentFailureDescriber"/> and <see cref="DomainFailureDescriber"/> supply the messages and fixes.
/// </summary>
internal sealed class LossFindings
{
    /// <summary>The finding property that holds the <see cref="Weakness"/> kind when a setting causes the outage.</summary>
    public const string Cause = "cause";

    /// <summary>The finding property that is present when the failure of the primary alone causes the outage.</summary>
    public const string OnlyPrimary = "onlyPrimary";

    /// <summary>The finding property that is present when the component requires all of its instances.</summary>
    public const string OneOfSeveral = "oneOfSeveral";

    private readonly TargetAnalysis _analysis;
    private readonly EvidenceChain _evidence;
    private readonly AffectedEntryPoints _outages;
    private readonly ComponentFailureDescriber _componentDescriber;
    private readonly DomainFailureDescriber _domainDescriber;

    public LossFindings(TargetAnalysis analysis, EvidenceChain evidence, ProcessState state)
    {
        _analysis = analysis;
        _evidence = evidence;
        _outages = new AffectedEntryPoints(analysis);
        _componentDescriber = new ComponentFailureDescriber(analysis.Index, evidence, state);
        _domainDescriber = new DomainFailureDescriber(analysis, evidence);
    }

    private ImmutableArray<EntryPoint> EntryPoints => _analysis.Index.Target.EntryPoints;

    private FunctionGraph BestCaseReadGraph => _analysis.Solutions[Mode.Read].Favourable.Graph;

    public IEnumerable<Finding> All()
    {
        // The node id of an unnamed domain is the id of the component whose instances it holds.
        var unnamedDomainFailures = new List<ReportableFailure>();
        foreach (var failure in FindReportableFailures())
        {
            if (failure.Class is FailureClass.Instance or FailureClass.ThirdParty)
            {
                yield return CreateFinding(_componentDescriber.Describe(failure.Class, failure.NodeId, failure.Impacts));
            }
            else if (_analysis.Index.Domains.IndexOf(failure.NodeId) >= 0)
            {
                yield return CreateFinding(_domainDescriber.DescribeNamedDomain(failure.Class, failure.NodeId, failure.Impacts));
            }
            else
            {
                unnamedDomainFailures.Add(failure);
            }
        }

        foreach (var failures in unnamedDomainFailures.GroupBy(failure => failure.NodeId, StringComparer.Ordinal))
        {
            foreach (var description in DescribeUnnamedDomainFailures(failures.Key, [.. failures]))
            {
                yield return CreateFinding(description);
            }
        }
    }

    /// <summary>
    /// Returns true for a service on a host that no manifest describes, so its redundancy is managed elsewhere.
    /// </summary>
    public static bool IsForeignService(Component component) =>
        component is { Kind: ComponentKind.Workload, IsInOwnDomain: false }
        && component.Id.StartsWith("host:", StringComparison.Ordinal);

    /// <summary>
    /// Returns the failures that get a finding. A domain qualifies only if it takes down an entry point that no single instance
    /// in it takes down. Startup is ignored for domains.
    /// </summary>
    private IEnumerable<ReportableFailure> FindReportableFailures()
    {
        var duplicates = new AlreadySaid(_analysis);
        var impactsByFailure = Impact.All(_analysis, order: 1).GroupBy(i => (i.Cut.Events[0].Class, i.Cut.Events[0].NodeId));
        foreach (var impacts in impactsByFailure)
        {
            var (failureClass, nodeId) = impacts.Key;
            var isDomain = failureClass > FailureClass.ThirdParty;
            var relevant = Array.FindAll([.. impacts], impact => !isDomain || impact.Mode != Mode.Start);
            var unreported = isDomain ? Array.FindAll(relevant, impact => !duplicates.IsSaid(impact)) : relevant;
            if (unreported.Length > 0 && !IsReportedAsOverload(failureClass, nodeId))
            {
                yield return new ReportableFailure(
                    failureClass,
                    nodeId,
                    Impacts.FromEntryPoints(EntryPoints, unreported, relevant)
                );
            }
        }
    }

    /// <summary>Returns true if an instance is required only to carry the load. SPOF7010 reports that case.</summary>
    private bool IsReportedAsOverload(FailureClass failureClass, string nodeId) =>
        failureClass == FailureClass.Instance && BestCaseReadGraph.Redundancy[_analysis.Index.IndexOf(nodeId)].LoadDecides;

    /// <summary>Describes each certain failure of a component's unnamed domains, and all possible ones together.</summary>
    private IEnumerable<SingleFailureDescription> DescribeUnnamedDomainFailures(string componentId, ReportableFailure[] failures)
    {
        var certain = failures.Where(failure => failure.Impacts.Verdict == Verdict.Certain).ToArray();
        foreach (var failure in certain)
        {
            yield return _domainDescriber.DescribeUnnamedDomain([failure.Class], componentId, failure.Impacts);
        }

        // A possible failure adds nothing if a smaller domain is already known to take down the component.
        var possible = failures
            .Where(failure => failure.Impacts.Verdict != Verdict.Certain)
            .Where(failure => certain.All(known => known.Class > failure.Class))
            .Where(failure => !IsDownWithSmallerNamedDomain(componentId, EventTable.KindOf(failure.Class)))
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
    private bool IsDownWithSmallerNamedDomain(string componentId, DomainKind kind)
    {
        var component = _analysis.Index.IndexOf(componentId);
        var threshold = LeafFamilies.DomainThreshold(BestCaseReadGraph, component);
        for (var smaller = DomainKind.Host; smaller < kind; smaller++)
        {
            foreach (var layout in _analysis.Index.Shares[component].Layouts(smaller))
            {
                if (layout.Domains.Any(domain => layout.LostWith(domain, -1) >= threshold))
                {
                    return true;
                }
            }
        }

        return false;
    }

    /// <summary>Creates a finding whose severity, confidence and witness come from the most severe impact.</summary>
    private Finding CreateFinding(SingleFailureDescription failure)
    {
        var impacts = failure.Impacts;
        var (mostSevere, severity, confidence) = impacts.Leading(GetConfidence, GetSeverity);
        if (severity.Level > FindingLevel.Note && failure.DowngradeReason is { } reason)
        {
            severity = JudgedLevel.Note(reason);
        }

        return new FindingDraft
        {
            RuleId = failure.RuleId,
            Level = severity,
            Message = failure.Message,
            NodeId = failure.NodeId,
            NodeName = failure.NodeName,
            Class = failure.Class,
            Modes = impacts.Modes,
            EntryPoints = impacts.StoppedEntryPoints,
            DownComponents = _outages.FindDownComponents(failure.GetFailedFunctions, impacts.Verdict, impacts.Modes),
            Hit = impacts.Hit,
            Chain = failure.EvidenceOverride ?? BuildEvidenceChain(mostSevere),
            Witness = mostSevere.Cut.Witness,
            Confidence = confidence,
            Verdict = impacts.Verdict,
            Fix = failure.Fix.ToString(),
            Unknowns = [.. impacts.Told.SelectMany(impact => impact.Cut.Unknowns).Distinct()],
            Properties = failure.Properties.SetItem("tier", impacts.Tier.ToString()),
        }.In(_analysis);

        Confidence GetConfidence(Impact impact) =>
            _evidence.ConfidenceOf(
                impact.Cut.Witness,
                impact.Mode,
                EntryPoints[impact.EntryPoint],
                failure.GetPlacementEvidence(impact)
            );

        JudgedLevel GetSeverity(Impact impact, int tier, Confidence impactConfidence) =>
            Levels.OfSingle(failure.Class, impact.Cut.Verdict, impact.Mode, tier, impactConfidence);

        ImmutableArray<Evidence> BuildEvidenceChain(Impact impact) =>
            _evidence.ChainOfEvidence(
                impact.Cut.Witness,
                impact.Mode,
                EntryPoints[impact.EntryPoint],
                failure.GetPlacementEvidence(impact)
            );
    }

    private sealed record ReportableFailure(FailureClass Class, string NodeId, Impacts Impacts);
}
