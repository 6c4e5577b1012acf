using Spof.Analysis;
using Spof.Text;

namespace Spof.Reporting;

/// <summary>Converts an assessment to the data that the HTML report shows for each analyzed target.</summary>
internal sealed class PageContent(Assessment assessment, string version)
{
    /// <summary>The maximum number of findings, and of rows per table. The JSON result is not limited.</summary>
    public const int MostRows = 1000;

    /// <summary>
    /// The maximum number of services whose summary and dependencies are resolved, which is slow in a large system.
    /// </summary>
    private const int MostSummaries = 200;

    private const int MostUrgentFindings = 50;
    private const int MostNames = 12;
    private const int ClauseWidth = 70;

    /// <summary>
    /// The maximum total number of components in the models of the fixes. Each simulated fix needs its own model.
    /// </summary>
    private const int RoomForFixes = 3000;

    private readonly (DeploymentTarget Target, ComponentMap Map)[] _judged =
    [
        .. assessment
            .System.JudgedTargets.DefaultIfEmpty(
                new()
                {
                    Id = "",
                    Name = "",
                    Kind = TargetKind.Code,
                }
            )
            .Select(t => (t, new ComponentMap(t))),
    ];

    private readonly Ownership _ownership = new(assessment.System);
    private readonly Headline _headline = new(assessment);
    private readonly Dictionary<DeploymentTarget, ServiceSummaries> _summaries = new(ReferenceEqualityComparer.Instance);

    public PageTarget[] Overview() => Array.ConvertAll(_judged, one => Overview(one.Target, one.Map));

    public PageDetails[] Details() => Array.ConvertAll(_judged, one => Details(one.Target, one.Map));

    private PageFinding Describe(Finding finding) =>
        new(
            Words.HowToAccept(finding, assessment.System),
            finding.RuleId,
            Words.Describe<FindingLevel>(finding.Level),
            Words.StateOf(finding, assessment),
            finding.NodeId,
            finding.NodeName,
            finding.Message,
            ImpactText.GetVerb(finding),
            [.. finding.Services.Take(MostUrgentFindings).Select(s => ImpactText.DescribeRoutes(s, MostNames))],
            finding.Fix,
            string.Join(
                "; ",
                finding.Unknowns.Take(3).Select(unknown => "unknown " + Words.Describe(unknown)).Prepend(finding.LevelReason)
            ),
            [
                .. finding.Chain.Select(hop => new PageHop(
                    Words.Describe(hop.Layer),
                    $"{hop.At}",
                    hop.Text,
                    hop.How == Certainty.Inferred,
                    Words.Describe(_ownership.At(hop.At))
                )),
            ]
        );

    private List<Finding> FindingsOf(DeploymentTarget target) =>
        [.. assessment.JudgedFindings.Where(f => (f.TargetId ?? target.Id) == target.Id)];

    private PageTarget Overview(DeploymentTarget target, ComponentMap map)
    {
        var findings = FindingsOf(target);
        var levels = findings
            .Where(Headline.IsSpof)
            .DistinctBy(f => f.NodeId)
            .ToDictionary(f => f.NodeId, f => Words.Describe<FindingLevel>(f.Level));
        var summaries = GetSummaries(target);
        var urgent = findings.Where(f => f is { IsAccepted: false, Level: >= FindingLevel.Warning }).Take(MostUrgentFindings);
        return new(
            target.Name,
            Phrases.Capitalize($"{_headline}."),
            DescribeLead(),
            [
                new("Errors", $"{_headline.Findings.Count(f => f.Level == FindingLevel.Error)}", "findings"),
                new("Warnings", $"{_headline.Findings.Count(f => f.Level == FindingLevel.Warning)}", "findings"),
                new("Accepted risks", $"{assessment.JudgedFindings.Count(f => f.IsAccepted)}", "accepted"),
                new("Coverage", Words.Known(assessment.System.Coverage.Share), "coverage"),
            ],
            [.. summaries.Services.Take(MostSummaries).Select(summaries.Summarize).Select(DescribeService)],
            summaries.Services.Length,
            [.. urgent.Select(DescribeUrgent)],
            Array.ConvertAll(map.Parts, part => new PagePart(
                part.Id,
                part.Name,
                Words.Describe(part.Kind),
                Words.Describe(part),
                part.CanFail ? part.Instances.Min : null,
                levels.GetValueOrDefault(part.Id),
                [.. part.Placements.Where(p => !p.Shares.IsEmpty).MinBy(p => p.Kind)?.Shares ?? []],
                Words.Describe(_ownership.OfComponent(part))
            )),
            [.. map.Edges.SelectMany(edge => new[] { edge.From, edge.To, (int)edge.Strength })],
            [
                .. target.Domains.Select(domain => new PageDomain(
                    domain.Id,
                    domain.Name,
                    Words.Describe(domain.Kind),
                    domain.ParentId,
                    levels.GetValueOrDefault(domain.Id)
                )),
            ]
        );
    }

    private ServiceSummaries GetSummaries(DeploymentTarget target) => _summaries.GetOrAdd(target, _ => new(assessment, target));

    private string DescribeLead()
    {
        if (FirstFix.Find(assessment) is { } fix)
        {
            return $"Fix first: {fix}";
        }

        return assessment.Basis switch
        {
            AnswerBasis.TooLittle => "Too little is known about the deployment. The Coverage tab shows what is missing.",
            AnswerBasis.CodeAlone => "Without a deployment, the replica counts are unknown.",
            _ when _headline.IsAllClear => "All inputs were read, and all calls are resolved.",
            _ => "See the Findings and Coverage tabs for what is unknown.",
        };
    }

    private static PageService DescribeService(ServiceSummary summary)
    {
        var tone = summary.Health switch
        {
            ServiceHealth.AtRisk => "error",
            ServiceHealth.Redundant => "up",
            _ => "open",
        };
        return new(
            summary.Service.Id,
            summary.Service.Name,
            summary.Size,
            [.. summary.Clauses.Select(clause => Phrases.Fit(ClauseWidth, MostNames, clause.Format))],
            tone
        );
    }

    private static PageUrgentFinding DescribeUrgent(Finding finding)
    {
        var impact = finding.IsAboutFailure
            ? ImpactText.Describe(finding, MostNames) ?? $"{ImpactText.GetVerb(finding)} all of its own work."
            : Phrases.GetFirstSentence(finding.Message);
        return new(
            finding.NodeId,
            finding.NodeName,
            Words.Describe<FindingLevel>(finding.Level),
            impact,
            Remedy.GetAction(finding.Fix)
        );
    }

    private PageRoute[][] DescribeRoutes(DeploymentTarget target, LossModel model)
    {
        var summaries = GetSummaries(target);
        var positions = model.Components.Index().ToDictionary(c => c.Item, c => c.Index, StringComparer.Ordinal);
        return
        [
            .. summaries.Services.Select(
                (service, position) =>
                    service.Routes.Select(route => Describe(service, route, position < MostSummaries)).ToArray()
            ),
        ];

        PageRoute Describe(Service service, ServiceRoute route, bool hasDependencies)
        {
            var dependencies = hasDependencies ? summaries.Resolver.Resolve(service, route) : [];
            return new(
                route.Backend is null ? route.Name : $"{route.Name} of {route.Backend}",
                [.. route.ComponentIds.Select(id => positions[id])],
                [
                    .. dependencies.GroupBy(
                        d => d.Kind,
                        (kind, same) => $"{Words.Describe(kind)} {Phrases.List(same.Select(d => d.Name), MostNames)}"
                    ),
                ]
            );
        }
    }

    private static string DescribeEffect(Advice fix, EffectText effects)
    {
        var survivors = EffectText.DescribeSurvivors(fix) is { } text ? $"Then {text}. " : "";
        var savings = fix.Effect.Gains.IsEmpty ? "" : $"Saves {effects.DescribeSavings(fix.Effect, 2)}. ";
        return $"{survivors}{savings}Cost: {fix.Effect.Cost:0.##}.";
    }

    private PageDetails Details(DeploymentTarget target, ComponentMap map)
    {
        var (findings, effects) = (FindingsOf(target), new EffectText(target));
        var answer = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) ?? new() { TargetId = target.Id };
        var model = new LossModel(assessment.System, target);
        return new(
            model,
            DescribeRoutes(target, model),
            [.. GetSummaries(target).Services.Select(service => service.Name)],
            target
                .Components.Where(c => c.PartOf is not null && map.PositionOf(c.Id) is not null)
                .ToDictionary(c => c.Id, c => map.PositionOf(c.Id)!.Value),
            [.. findings.Take(MostRows).Select(Describe)],
            findings.Count,
            [.. answer.Advice.Take(MostRows).Select(DescribeFix)],
            new PageTables(assessment.System, target, answer).All(findings, version)
        );

        PageFix DescribeFix(Advice fix, int rank)
        {
            var effect = DescribeEffect(fix, effects);
            var canSimulate = (rank + 1) * target.Components.Length <= RoomForFixes;
            var fixedModel = canSimulate ? new LossModel(assessment.System, target, fix.Id) : null;
            return new(fix.Id, fix.NodeId, fix.Text, fix.Caution, effect, fixedModel);
        }
    }
}
