namespace Spof.Reporting;

/// <summary>Builds the tables of the HTML report.</summary>
internal sealed class PageTables(SystemModel system, DeploymentTarget target, TargetAssessment answer)
{
    private readonly Dictionary<string, string> _nodes = NamedNode
        .AllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name);
    private readonly ServiceMap _services = new(target);

    /// <summary>Returns the tables of each tab, by the name of the tab.</summary>
    public Dictionary<string, PageTable[]> All(List<Finding> findings, string version) =>
        new()
        {
            ["domains"] =
            [
                Losses("Hosts, zones and regions", "The failure domains that the scanned files name.", cause =>
                    cause <= JointCause.Provider
                ),
                Losses("Third parties", "External services. Each counts as one component.", cause =>
                    cause == JointCause.ThirdParty
                ),
                Losses(
                    "Bad deployments",
                    "An image, configuration or secret reaches every instance, so more instances do not help.",
                    cause => cause == JointCause.BadDeployment
                ),
                Losses("Data loss", "Replicas copy a deletion, so only a backup helps.", cause => cause == JointCause.DataLoss),
            ],
            ["load"] = [Load()],
            ["budget"] = [Budget()],
            ["accepted"] =
            [
                Table(
                    "Accepted risks",
                    "Accepted risks do not fail the gate, but they still count in the downtime estimates.",
                    RiskList.Head,
                    new RiskList(findings).Rows
                ),
            ],
            ["coverage"] =
            [
                Table(
                    "Coverage",
                    "Each unknown lowers the coverage. It never counts as safe.",
                    ["Check", "Result", "Fix"],
                    SystemChecks
                        .CheckSystem(system, NextCommands.Default)
                        .Select(check =>
                            new[]
                            {
                                check.Name,
                                string.Join(" · ", check.Details.Take(10).Prepend(check.Text)),
                                check.Repair ?? "",
                            }
                        )
                ),
            ],
            ["method"] =
            [
                Table(
                    "Method",
                    $"spof {version} read the files and ran nothing. A component is down when it has fewer instances than it requires, or when a hard dependency is down. "
                        + "A single point of failure is a minimal cut set of order one; the headline counts those that are certain and at least a warning. "
                        + "Each result is computed twice, with favorable and with unfavorable values for all unknowns: \"down\" holds in both, \"may be down\" only in the second.",
                    ["Assumed"],
                    system.Assumptions.Select(assumption => new[] { assumption.Text })
                ),
                Table(
                    "Figures",
                    "The inputs of the downtime estimates.",
                    ["What", "Availability", "Grade", "Source"],
                    (answer.Availability?.Figures ?? []).Select(figure =>
                        new[] { figure.What, Words.Percent(figure.Percent), Words.Describe(figure.Grade), figure.Source }
                    )
                ),
            ],
        };

    private static PageTable Table(string title, string note, string[] head, IEnumerable<string[]> rows)
    {
        var first = rows.Take(PageContent.MostRows + 1).ToList();
        return new(
            title,
            first.Count > PageContent.MostRows
                ? $"{note} These are the first {PageContent.MostRows}; the JSON result has all of them."
                : note,
            head,
            [.. first.Take(PageContent.MostRows)]
        );
    }

    private static string Share(decimal? share) => share is null ? "" : $"{share * 100:0}%";

    private string NameOf(string id) => _nodes.GetValueOrDefault(id, id);

    private string EntryPoints(ImmutableArray<string> ids) => _services.Describe(ids);

    private PageTable Losses(string title, string note, Func<JointCause, bool> isMeant) =>
        Table(
            title,
            note,
            ["Failure", "Down", "May be down", "Degraded"],
            answer
                .JointLosses.Where(loss => isMeant(loss.Cause))
                .OrderByDescending(loss => loss.Stops.Length)
                .Select(loss =>
                    new[]
                    {
                        loss.Name,
                        EntryPoints(loss.Stops) + (loss.OnlyWrites ? " (writes only)" : ""),
                        EntryPoints(loss.MayStop),
                        EntryPoints(loss.Degrades),
                    }
                )
        );

    private PageTable Load() =>
        Table(
            "Load after a failure",
            "The load is known if spof.yml sets a capacity, or an autoscaler has a target.",
            ["Component", "Load today", "Failure", "Load after", "Result"],
            (answer.Capacity?.Groups ?? [])
                .OrderBy(group => group.Margin ?? decimal.MaxValue)
                .SelectMany(group =>
                    group
                        .Losses.Select(loss =>
                            new[]
                            {
                                NameOf(group.ComponentId),
                                Share(group.Utilisation),
                                $"one {Words.Describe(loss.Class)}: {loss.Lost} of {group.Instances}",
                                Share(loss.Utilisation),
                                loss.Verdict switch
                                {
                                    LoadVerdict.NoneLeft => "none is left",
                                    LoadVerdict.Unknown => "unknown: " + loss.Reason,
                                    var verdict => Words.Describe(verdict),
                                },
                            }
                        )
                        .DefaultIfEmpty([NameOf(group.ComponentId), "", "", "", "unknown: " + group.UnknownReason])
                )
        );

    private IEnumerable<ServiceEstimate> GetWorstEstimates() =>
        answer.Availability is { } availability ? WorstEstimates.Find(target, availability) : [];

    private PageTable Budget() =>
        Table(
            "Downtime",
            "An estimate for the worst route of each service, from the figures on the Method tab. It excludes bad deployments, operator errors and overload.",
            ["Service", "Downtime a year", "Allowed by the SLO", "Main causes"],
            from service in GetWorstEstimates()
            from estimate in service.Modes
            group estimate by (service.Name, estimate.Percent, Wanted: service.EntryPoint.TargetOf(estimate.Mode)) into same
            let first = same.First()
            select new[]
            {
                same.Key.Name + (same.Count() > 1 ? "" : $" ({Words.Describe(first.Mode)})"),
                FormatEstimatedDowntime(first),
                FormatAllowedDowntime(same.Key.Wanted, first.Percent),
                string.Join(", ", first.Shares.Take(3).Select(share => $"{NameOf(share.NodeId)} {share.Criticality * 100:0}%")),
            }
        );

    private static string FormatEstimatedDowntime(EntryPointAvailability estimate) =>
        estimate.Percent is { } percent
            ? Downtime.Text(EntryPointAvailability.MinutesPerYear(percent), estimate.IsStated)
            : "unknown: " + estimate.WhyNotExact;

    private static string FormatAllowedDowntime(double? sloPercent, double? estimatedPercent)
    {
        if (sloPercent is not { } slo)
        {
            return "";
        }

        return Downtime.Exact(EntryPointAvailability.MinutesPerYear(slo)) + (estimatedPercent < slo ? ", missed" : "");
    }
}
