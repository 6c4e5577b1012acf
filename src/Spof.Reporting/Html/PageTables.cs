using Spof.Analysis.Ranking;

namespace Spof.Reporting;

/// <summary>Builds the tables of the HTML report.</summary>
internal sealed class PageTables(Assessment assessment, DeploymentTarget target, TargetAssessment targetAssessment)
{
    private readonly Dictionary<string, string> _nodeNamesById = NamedNode
        .GetAllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name);
    private readonly ServiceMap _services = new(target);

    /// <summary>Returns the tables of each tab, by the name of the tab.</summary>
    public Dictionary<string, PageTable[]> CreateTablesByTab(List<Finding> findings, string version) =>
        new()
        {
            ["domains"] =
            [
                CreateFailureTable("Hosts, zones and regions", "The failure domains that the scanned files name.", cause =>
                    cause <= CommonFailureCause.Provider
                ),
                CreateFailureTable("Third parties", "External services. Each counts as one component.", cause =>
                    cause == CommonFailureCause.ThirdParty
                ),
                CreateFailureTable(
                    "Bad deployments",
                    "An image, configuration or secret reaches every instance, so more instances do not help.",
                    cause => cause == CommonFailureCause.BadDeployment
                ),
                CreateFailureTable("Data loss", "Replicas copy a deletion, so only a backup helps.", cause =>
                    cause == CommonFailureCause.DataLoss
                ),
            ],
            ["load"] = [CreateLoadTable()],
            ["budget"] = [CreateDowntimeTable()],
            ["accepted"] =
            [
                CreateTable(
                    "Accepted risks",
                    "Accepted risks do not fail the gate, but they still count in the downtime estimates.",
                    AcceptedRiskList.ColumnHeaders,
                    new AcceptedRiskList(findings).Rows
                ),
            ],
            ["coverage"] =
            [
                CreateTable(
                    "Open questions",
                    "Run 'spof init' in a terminal, or add the entries of your choice to spof.yml.",
                    ["Question", "Choice", "spof.yml"],
                    QuestionFinder.FindAll(assessment).SelectMany(CreateQuestionRows)
                ),
                CreateTable(
                    "Coverage",
                    "Each unknown lowers the coverage. It never counts as safe.",
                    ["Check", "Result", "Fix"],
                    DoctorChecks.CheckSystem(assessment, FollowUpCommands.Default).Select(CreateCheckRow)
                ),
            ],
            ["method"] =
            [
                CreateTable(
                    "Method",
                    $"spof {version} read the files and ran nothing. A component is down when it has fewer instances than it requires, or when a hard dependency is down. "
                        + "A single point of failure is a minimal cut set of order one; the headline counts those that are certain and at least a warning. "
                        + "Each result is computed twice, with favorable and with unfavorable values for all unknowns: \"down\" holds in both, \"may be down\" only in the second.",
                    ["Assumed"],
                    assessment.System.Assumptions.Select(assumption => new[] { assumption.Statement })
                ),
                CreateTable(
                    "Figures",
                    "The inputs of the downtime estimates.",
                    ["What", "Availability", "Grade", "Source"],
                    (targetAssessment.Availability?.Figures ?? []).Select(CreateFigureRow)
                ),
            ],
        };

    private static string[] CreateCheckRow(SystemCheck check) =>
        [check.Name, string.Join(" · ", check.Details.Take(10).Prepend(check.Text)), check.Repair ?? ""];

    private static IEnumerable<string[]> CreateQuestionRows(Question question) =>
        question.Choices.Select(
            (choice, index) => new[] { index == 0 ? $"{question.Text} {question.Evidence}." : "", $"{choice}", choice.Yaml }
        );

    private static string[] CreateFigureRow(AvailabilityFigure figure) =>
        [figure.What, DisplayText.FormatAvailability(figure.Percent), DisplayText.Describe(figure.Grade), figure.Source];

    private static PageTable CreateTable(string title, string note, string[] headers, IEnumerable<string[]> rows)
    {
        // One extra row is read to detect whether the table is truncated.
        var firstRows = rows.Take(PageDataBuilder.MaxRows + 1).ToList();
        var fullNote =
            firstRows.Count > PageDataBuilder.MaxRows
                ? $"{note} These are the first {PageDataBuilder.MaxRows}; the JSON result has all of them."
                : note;
        return new(title, fullNote, headers, [.. firstRows.Take(PageDataBuilder.MaxRows)]);
    }

    private static string FormatPercent(decimal? share) => share is null ? "" : $"{share * 100:0}%";

    private string GetNodeName(string id) => _nodeNamesById.GetValueOrDefault(id, id);

    private string DescribeEntryPoints(ImmutableArray<string> ids) => _services.Describe(ids);

    private PageTable CreateFailureTable(string title, string note, Func<CommonFailureCause, bool> includesCause)
    {
        var failures = targetAssessment
            .CommonCauseFailures.Where(failure => includesCause(failure.Cause))
            .OrderByDescending(failure => failure.Stops.Length);
        return CreateTable(title, note, ["Failure", "Down", "May be down", "Degraded"], failures.Select(CreateFailureRow));
    }

    private string[] CreateFailureRow(CommonCauseFailure failure) =>
        [
            failure.Name,
            DescribeEntryPoints(failure.Stops) + (failure.OnlyWrites ? " (writes only)" : ""),
            DescribeEntryPoints(failure.MayStop),
            DescribeEntryPoints(failure.Degrades),
        ];

    private PageTable CreateLoadTable()
    {
        var loads = (targetAssessment.Capacity?.Groups ?? []).OrderBy(load => load.Margin ?? decimal.MaxValue);
        return CreateTable(
            "Load after a failure",
            "The load is known if spof.yml sets a capacity, or an autoscaler has a target.",
            ["Component", "Load today", "Failure", "Load after", "Result"],
            loads.SelectMany(CreateLoadRows)
        );
    }

    private IEnumerable<string[]> CreateLoadRows(ComponentLoad load)
    {
        var componentName = GetNodeName(load.ComponentId);
        if (load.Losses.IsEmpty)
        {
            yield return [componentName, "", "", "", "unknown: " + load.UnknownReason];
        }

        foreach (var afterFailure in load.Losses)
        {
            yield return
            [
                componentName,
                FormatPercent(load.Utilisation),
                $"one {DisplayText.Describe(afterFailure.Class)}: {afterFailure.Lost} of {load.Instances}",
                FormatPercent(afterFailure.Utilisation),
                DescribeLoadOutcome(afterFailure),
            ];
        }
    }

    private static string DescribeLoadOutcome(SurvivorLoad afterFailure) =>
        afterFailure.Verdict switch
        {
            LoadOutcome.NoSurvivors => "none is left",
            LoadOutcome.Unknown => "unknown: " + afterFailure.Reason,
            var outcome => DisplayText.Describe(outcome),
        };

    private IEnumerable<ServiceEstimate> GetWorstEstimates() =>
        targetAssessment.Availability is { } availability ? WorstCaseAvailability.EstimateByService(target, availability) : [];

    private PageTable CreateDowntimeTable()
    {
        // Reads and writes of a service share a row if they have the same estimate and the same SLO.
        var rows =
            from service in GetWorstEstimates()
            from estimate in service.Modes
            group estimate by (service.Name, estimate.Percent, Slo: service.EntryPoint.GetSlo(estimate.Mode)) into estimates
            select CreateDowntimeRow(estimates.Key.Name, estimates.Key.Slo, [.. estimates]);
        return CreateTable(
            "Downtime",
            "An estimate for the worst route of each service, from the figures on the Method tab. It excludes bad deployments, operator errors and overload.",
            ["Service", "Downtime a year", "Allowed by the SLO", "Main causes"],
            rows
        );
    }

    private string[] CreateDowntimeRow(string serviceName, double? sloPercent, EntryPointAvailability[] estimates)
    {
        var estimate = estimates[0];
        var modeSuffix = estimates.Length > 1 ? "" : $" ({DisplayText.Describe(estimate.Mode)})";
        var mainCauses = estimate.Shares.Take(3).Select(share => $"{GetNodeName(share.NodeId)} {share.Criticality * 100:0}%");
        return
        [
            serviceName + modeSuffix,
            FormatEstimatedDowntime(estimate),
            FormatAllowedDowntime(sloPercent, estimate.Percent),
            string.Join(", ", mainCauses),
        ];
    }

    private static string FormatEstimatedDowntime(EntryPointAvailability estimate) =>
        estimate.Percent is { } percent
            ? DowntimeFormatter.Format(EntryPointAvailability.GetDowntimeMinutesPerYear(percent), estimate.IsStated)
            : "unknown: " + estimate.InexactReason;

    private static string FormatAllowedDowntime(double? sloPercent, double? estimatedPercent)
    {
        if (sloPercent is not { } slo)
        {
            return "";
        }

        return DowntimeFormatter.FormatExact(EntryPointAvailability.GetDowntimeMinutesPerYear(slo))
            + (estimatedPercent < slo ? ", missed" : "");
    }
}
