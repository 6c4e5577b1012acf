using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Builds the view "Estimates" of one deployment: the cost and gain of fixes, downtime and load.</summary>
internal sealed class PageEstimateBuilder(Assessment assessment, DeploymentTarget target)
{
    /// <summary>The maximum total number of components in the models of the fixes. Each simulated fix needs its own model.</summary>
    private const int MaxComponentsInFixModels = 3000;

    private const int MaxListedNames = 12;

    private readonly ChangeEffectText _effects = new(target);
    private readonly TargetAssessment? _results = assessment.Targets.FirstOrDefault(results => results.TargetId == target.Id);

    /// <summary>Returns the fixes in the order of the risks. A risk whose fix was not simulated has a row too.</summary>
    public PageFix[] BuildFixes(RiskList risks)
    {
        var estimated = (_results?.Advice ?? []).Select(DescribeFix).ToList();
        var byNode = estimated.ToLookup(fix => fix.Node);
        var ofRisks =
            from risk in risks.All
            let findings = risk.Findings.Concat(risk.Others).Where(f => (f.TargetId ?? target.Id) == target.Id).ToList()
            where findings.Count > 0
            let first = findings[0]
            let unestimated = new PageFix(first.NodeId, first.NodeName, first.Remedy.GetAction(), Gain: "Not estimated", Cost: "")
            from fix in findings.SelectMany(finding => byNode[finding.NodeId]).DefaultIfEmpty(unestimated)
            select fix;
        return [.. ofRisks.Union(estimated)];
    }

    public PageSection[] BuildSections() => [CreateDowntimeSection(), CreateLoadSection(), CreateInputSection()];

    private static string DescribeOutcome(SurvivorLoad afterFailure) =>
        afterFailure.Verdict switch
        {
            LoadOutcome.NoSurvivors => "none is left",
            LoadOutcome.Unknown => "unknown: " + afterFailure.Reason,
            var outcome => DisplayText.Describe(outcome),
        };

    private static string FormatLoad(decimal? share) => share is { } known ? CapacityTable.FormatUtilization(known) : "";

    private static string FormatAllowedDowntime(double? sloPercent, double? estimatedPercent) =>
        sloPercent is { } slo
            ? DowntimeFormatter.FormatExact(EntryPointAvailability.GetDowntimeMinutesPerYear(slo))
                + (estimatedPercent < slo ? ", missed" : "")
            : "no SLO";

    private PageFix DescribeFix(Advice fix, int rank)
    {
        var survivors = ChangeEffectText.DescribeSurvivors(fix) is { } text
            ? $"Then {text}."
            : "Then startup no longer depends on it.";
        var savings = fix.Effect.Gains.IsEmpty ? "" : $" Saves {_effects.DescribeSavings(fix.Effect, 2)}.";
        var cost = $"{fix.Effect.Cost:0.##} {(fix.Effect.Cost == 1 ? "unit" : "units")}";
        var canSimulate = (rank + 1) * target.Components.Length <= MaxComponentsInFixModels;
        return new(fix.NodeId, _effects.GetName(fix.NodeId), fix.Text, survivors + savings, cost)
        {
            Id = fix.Id,
            Caution = fix.Caution,
            Model = canSimulate ? new FailureSimulationModel(assessment.System, target, fix.Id) : null,
        };
    }

    private PageSection CreateDowntimeSection()
    {
        var services = new ServiceMap(target);
        var estimates = _results?.Availability is { } availability
            ? WorstCaseAvailability.EstimateByService(target, availability)
            : [];

        // Reads and writes of a service share a row if they look the same.
        var rows =
            from service in estimates
            let owner = services.FindByComponentId(service.EntryPoint.ComponentId)?.Name ?? service.Name
            let name = owner == service.Name ? owner : $"{owner}: entry point '{service.Name}'"
            from same in service.Modes.GroupBy(
                estimate => DescribeDowntime(estimate, service.EntryPoint),
                estimate => estimate.Mode
            )
            let mode = same.Count() == service.Modes.Length ? "" : $" ({DisplayText.Describe(same.First())})"
            select new[] { name + mode, same.Key.Downtime, same.Key.Allowed, same.Key.Causes };
        return new(
            "Downtime",
            "An estimate for the worst route of each service. It excludes bad deployments, operator errors and overload.",
            "\"About\" marks a figure that rests on default availabilities. It is rounded to one digit, and is good only for comparisons."
        )
        {
            Table = PageTable.Create(["Service", "Downtime a year", "Allowed a year", "Main causes"], rows),
        };
    }

    private (string Downtime, string Allowed, string Causes) DescribeDowntime(
        EntryPointAvailability estimate,
        EntryPoint entryPoint
    )
    {
        var downtime = estimate.Percent is { } percent
            ? DowntimeFormatter.Format(EntryPointAvailability.GetDowntimeMinutesPerYear(percent), estimate.IsStated)
            : "unknown: " + estimate.InexactReason;
        var causes = estimate
            .Shares.Take(3)
            .Select(share => _effects.GetName(share.NodeId) + (estimate.IsStated ? $" ({share.Criticality * 100:0}%)" : ""));
        return (downtime, FormatAllowedDowntime(entryPoint.GetSlo(estimate.Mode), estimate.Percent), string.Join(", ", causes));
    }

    private PageSection CreateLoadSection()
    {
        var byKnown = (_results?.Capacity?.Groups ?? []).ToLookup(load => load.Utilisation is not null);
        var rows =
            from load in byKnown[true]
            orderby load.Margin ?? decimal.MaxValue
            from afterFailure in load.Losses
            select new[]
            {
                _effects.GetName(load.ComponentId),
                FormatLoad(load.Utilisation),
                $"one {DisplayText.Describe(afterFailure.Class)}: {afterFailure.Lost} of {Phrases.FormatCount(load.Instances, "instance", "instances")}",
                FormatLoad(afterFailure.Utilisation),
                DescribeOutcome(afterFailure),
            };
        var unknown = Phrases.FormatList(byKnown[false].Select(load => _effects.GetName(load.ComponentId)), MaxListedNames);
        var note = "Load is a share of the capacity. It is known if spof.yml sets a capacity, or an autoscaler has a target.";
        return new("Load after a failure", unknown.Length == 0 ? [note] : [note, $"It is unknown for {unknown}."])
        {
            Table = PageTable.Create(["Component", "Load today", "Failure", "Load after", "Result"], rows),
        };
    }

    private PageSection CreateInputSection()
    {
        var rows = (_results?.Availability?.Figures ?? []).Select(figure =>
            new[]
            {
                figure.What,
                $"{DisplayText.FormatAvailability(figure.Percent)}%",
                DisplayText.Describe(figure.Grade),
                figure.Source,
            }
        );
        return new(
            "Availabilities",
            "The inputs of the downtime estimates. To use your own, set 'availability' under 'nodes' in spof.yml."
        )
        {
            Table = PageTable.Create(["What", "Availability", "Kind of figure", "Source"], rows),
        };
    }
}
