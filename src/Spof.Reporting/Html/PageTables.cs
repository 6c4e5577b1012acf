namespace Spof.Reporting;

/// <summary>The tabs of the page that are tables.</summary>
internal sealed class PageTables(SystemModel system, DeploymentTarget target, TargetAssessment answer)
{
    private readonly Dictionary<string, string> _nodes = NamedNode
        .AllInTarget(target)
        .DistinctBy(n => n.Id)
        .ToDictionary(n => n.Id, n => n.Name);
    private readonly Dictionary<string, EntryPoint> _entryPoints = target
        .EntryPoints.DistinctBy(e => e.Id)
        .ToDictionary(e => e.Id);

    public Dictionary<string, PageTable[]> All(List<Finding> findings, string version) =>
        new()
        {
            ["domains"] =
            [
                Losses("Hosts, zones and regions", "Only those that the files name.", cause => cause <= JointCause.Provider),
                Losses("Third parties", "Services of others, each counted as one.", cause => cause == JointCause.ThirdParty),
                Losses(
                    "A bad deployment",
                    "An image, configuration or secret reaches every instance, so that more instances do not help.",
                    cause => cause == JointCause.BadDeployment
                ),
                Losses("Lost data", "Replicas follow a deletion, so that only a backup helps.", cause =>
                    cause == JointCause.DataLoss
                ),
            ],
            ["load"] = [Load()],
            ["budget"] = [Budget()],
            ["accepted"] =
            [
                Table(
                    "Accepted risks",
                    "Accepting does not make the system better: these still count in every figure.",
                    RiskList.Head,
                    new RiskList(findings).Rows
                ),
            ],
            ["coverage"] =
            [
                Table(
                    "What was read",
                    "What is not known lowers the coverage. It never counts as safe.",
                    ["Part", "Found", "What mends it"],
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
                    $"spof {version} read the files and ran nothing. A part is down when fewer of its instances are left than it needs, or when something is down that it cannot do without. "
                        + "A single point of failure is a minimal cut set of order one; the headline counts the parts and domains for which that is certain and at least a warning. "
                        + "Every question is answered twice, with all that is unknown read favourably and unfavourably: \"stops\" holds in both, \"may stop\" in the second alone.",
                    ["Assumed"],
                    system.Assumptions.Select(assumption => new[] { assumption.Text })
                ),
                Table(
                    "Figures",
                    "What the estimates of downtime rest on.",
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
                ? $"{note} These are the first {PageContent.MostRows}; the result in JSON has all."
                : note,
            head,
            [.. first.Take(PageContent.MostRows)]
        );
    }

    private static string Share(decimal? share) => share is null ? "" : $"{share * 100:0} %";

    private string NameOf(string id) => _nodes.GetValueOrDefault(id, id);

    private string EntryPoints(ImmutableArray<string> ids) =>
        ids.IsEmpty ? ""
        : ids.Length > 1 && ids.Length == _entryPoints.Count ? $"all {ids.Length}"
        : Words.List(ids.Take(4).Select(id => _entryPoints[id].Name), 3, ids.Length);

    private PageTable Losses(string title, string note, Func<JointCause, bool> isMeant) =>
        Table(
            title,
            note,
            ["Lost", "Stops", "May stop", "Goes on with less"],
            answer
                .JointLosses.Where(loss => isMeant(loss.Cause))
                .OrderByDescending(loss => loss.Stops.Length)
                .Select(loss =>
                    new[]
                    {
                        loss.Name,
                        EntryPoints(loss.Stops) + (loss.OnlyWrites ? " (writing)" : ""),
                        EntryPoints(loss.MayStop),
                        EntryPoints(loss.Degrades),
                    }
                )
        );

    private PageTable Load() =>
        Table(
            "Load on the survivors",
            "Known where spof.yml states a capacity, or an autoscaler keeps one.",
            ["Part", "Load today", "Lost", "Load after", "Verdict"],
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
                                    LoadVerdict.Unknown => "not known: " + loss.Reason,
                                    var verdict => Words.Describe(verdict),
                                },
                            }
                        )
                        .DefaultIfEmpty([NameOf(group.ComponentId), "", "", "", "not known: " + group.UnknownReason])
                )
        );

    private PageTable Budget() =>
        Table(
            "Downtime",
            "An estimate from the figures under Method. It knows nothing of bad deployments, errors of operators and overload.",
            ["Entry point", "Down in a year", "Allowed", "Mostly"],
            from estimate in answer.Availability?.EntryPoints ?? []
            let entry = _entryPoints[estimate.EntryPointId]
            group estimate by (entry, estimate.Percent, Wanted: entry.TargetOf(estimate.Mode)) into same
            let first = same.First()
            select new[]
            {
                same.Key.entry.Name + (same.Count() > 1 ? "" : $" ({Words.Describe(first.Mode)})"),
                first.Percent is { } percent
                    ? Downtime.Text(EntryPointAvailability.MinutesPerYear(percent), first.IsStated)
                    : "not known: " + first.WhyNotExact,
                same.Key.Wanted is { } wanted
                    ? Downtime.Exact(EntryPointAvailability.MinutesPerYear(wanted)) + (first.Percent < wanted ? ", missed" : "")
                    : "",
                string.Join(", ", first.Shares.Take(3).Select(share => $"{NameOf(share.NodeId)} {share.Criticality * 100:0} %")),
            }
        );
}
