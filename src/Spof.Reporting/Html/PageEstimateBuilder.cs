using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Builds the view "Estimates" of one deployment: the cost and gain of fixes, downtime and load.</summary>
/// <param name="assessment">The analysis result.</param>
/// <param name="target">The deployment.</param>
/// <param name="renamed">The same deployment with the names of the page.</param>
internal sealed class PageEstimateBuilder(Assessment assessment, DeploymentTarget target, DeploymentTarget renamed)
{
    /// <summary>The maximum total number of components in the models of the fixes. Each simulated fix needs its own model.</summary>
    private const int MaxComponentsInFixModels = 3000;

    private const int MaxListedNames = 12;

    private readonly ChangeEffectText _effects = new(renamed);
    private readonly ServiceMap _services = new(renamed);
    private readonly TargetAssessment? _results = assessment.Targets.FirstOrDefault(results => results.TargetId == target.Id);

    /// <summary>The estimates of the services, by whether their downtime is known.</summary>
    private ILookup<bool, ServiceEstimate> EstimatesByKnown =>
        field ??= (
            _results?.Availability is { } availability ? WorstCaseAvailability.EstimateByService(renamed, availability) : []
        ).ToLookup(service => Array.TrueForAll(service.Modes, estimate => estimate.Percent is not null));

    /// <summary>The IDs of the entry points of the services whose downtime is known.</summary>
    private HashSet<string> KnownEntryPointIds =>
        field ??= [
            .. renamed.EntryPoints.Join(EstimatesByKnown[true], _services.GetLabel, known => known.Name, (entry, _) => entry.Id),
        ];

    /// <summary>Returns the simulated fixes in the order of the risks.</summary>
    public PageFix[] BuildFixes(RiskList risks)
    {
        var estimated = (_results?.Advice ?? []).Select(DescribeFix).ToList();
        var byNode = estimated.ToLookup(fix => fix.Node);
        return [.. risks.All.SelectMany(ListFindings).SelectMany(finding => byNode[finding.NodeId]).Union(estimated)];
    }

    /// <summary>Returns the sections that have figures, and a last one that says what has none.</summary>
    public PageSection[] BuildSections(RiskList risks)
    {
        PageSection[] downtime = EstimatesByKnown.Contains(true) ? [CreateDowntimeSection(), CreateInputSection()] : [];
        var known = downtime.Append(CreateLoadSection()).Where(section => section.Table is not null);
        string[] gaps = [.. DescribeUnknownDowntime(), .. DescribeUnknownLoad(), .. DescribeUnestimatedFixes(risks)];
        return gaps.Length == 0 ? [.. known] : [.. known, new("Not estimated", PageSection.Limit(gaps))];
    }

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

    private IEnumerable<Finding> ListFindings(Risk risk) =>
        risk.Findings.Concat(risk.Others).Where(finding => (finding.TargetId ?? target.Id) == target.Id);

    private IEnumerable<string> DescribeUnknownDowntime() =>
        from service in EstimatesByKnown[false]
        group service.Name by service.Modes.First(estimate => estimate.Percent is null).InexactReason into names
        select $"The downtime of {Phrases.FormatList(names, MaxListedNames)} is unknown: {names.Key}.";

    private string[] DescribeUnknownLoad()
    {
        const string Hint = "It is known if spof.yml sets a capacity, or an autoscaler has a target.";
        var groups = _results?.Capacity?.Groups ?? [];
        var names = groups.Where(load => load.Utilisation is null).Select(load => _effects.GetName(load.ComponentId)).ToList();
        if (names.Count == groups.Length)
        {
            return [$"The load after a failure is unknown. {Hint}"];
        }

        return names.Count == 0 ? [] : [$"The load of {Phrases.FormatList(names, MaxListedNames)} is unknown. {Hint}"];
    }

    private string[] DescribeUnestimatedFixes(RiskList risks)
    {
        var estimatedIds = (_results?.Advice ?? []).Select(fix => fix.NodeId).ToHashSet();
        var ranks = (
            from risk in risks.All.Index()
            let findings = ListFindings(risk.Item).ToList()
            where findings.Count > 0 && !findings.Exists(finding => estimatedIds.Contains(finding.NodeId))
            select $"{risk.Index + 1}"
        ).ToList();
        var noun = ranks.Count == 1 ? "risk" : "risks";
        return ranks.Count == 0 ? [] : [$"The gain of a fix is unknown for {noun} {Phrases.FormatList(ranks, MaxListedNames)}."];
    }

    private PageFix DescribeFix(Advice fix, int rank)
    {
        var survivors = ChangeEffectText.DescribeSurvivors(fix) is { } text
            ? $"Then {text}."
            : "Then startup no longer depends on it.";
        var gains = fix.Effect.Gains.RemoveAll(gain => !KnownEntryPointIds.Contains(gain.EntryPointId));
        var savings = gains.IsEmpty ? "" : $" Saves {_effects.DescribeSavings(fix.Effect with { Gains = gains }, 2)}.";
        var cost = $"{fix.Effect.Cost:0.##} {(fix.Effect.Cost == 1 ? "unit" : "units")}";
        var canSimulate = (rank + 1) * target.Components.Length <= MaxComponentsInFixModels;
        return new(fix.Id, fix.NodeId, _effects.GetName(fix.NodeId), fix.Text, fix.Caution, survivors + savings, cost)
        {
            Model = canSimulate ? new FailureSimulationModel(assessment.System, target, fix.Id) : null,
        };
    }

    private PageSection CreateDowntimeSection()
    {
        // Reads and writes of a service share a row if they look the same.
        var rows =
            from service in EstimatesByKnown[true]
            let owner = _services.FindByComponentId(service.EntryPoint.ComponentId)?.Name ?? service.Name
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
        var minutes = EntryPointAvailability.GetDowntimeMinutesPerYear(estimate.Percent!.Value);
        var downtime = DowntimeFormatter.Format(minutes, estimate.IsStated);
        var causes = estimate
            .Shares.Take(3)
            .Select(share => _effects.GetName(share.NodeId) + (estimate.IsStated ? $" ({share.Criticality * 100:0}%)" : ""));
        return (downtime, FormatAllowedDowntime(entryPoint.GetSlo(estimate.Mode), estimate.Percent), string.Join(", ", causes));
    }

    private PageSection CreateLoadSection()
    {
        var rows =
            from load in _results?.Capacity?.Groups ?? []
            where load.Utilisation is not null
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
        return new("Load after a failure", "Load is a share of the capacity.")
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
