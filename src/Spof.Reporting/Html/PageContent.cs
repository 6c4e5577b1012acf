using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>An assessment in the words of the page, for each judged target.</summary>
internal sealed class PageContent(Assessment assessment, string version)
{
    /// <summary>Of findings, and of the rows of a table; the result in JSON has all.</summary>
    public const int MostRows = 1000;

    /// <summary>Each fix that can be tried out brings a model of its own: so many components of them all together.</summary>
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
            finding.Fix,
            string.Join(
                "; ",
                finding.Unknowns.Take(3).Select(unknown => "not known is " + Words.Describe(unknown)).Prepend(finding.LevelReason)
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
        var points = findings.Where(f => f.StopsAlone).DistinctBy(f => f.NodeId).ToList();
        var levels = points.ToDictionary(f => f.NodeId, f => Words.Describe<FindingLevel>(f.Level));
        var known = Words.Known(assessment.System.Coverage.Share);
        var possible = findings
            .Where(f => f is { Verdict: Verdict.Possible, Stops.IsEmpty: false, Nodes.IsEmpty: true })
            .Select(f => f.NodeId)
            .Except(levels.Keys)
            .Count();
        var isOpen = assessment.System.Coverage.Share < 1 || possible > 0;
        var (headline, lead) = (assessment.Basis, points) switch
        {
            (AnswerBasis.TooLittle, _) => (
                "No verdict: too little is known of what deploys this system.",
                "Coverage says what is missing, and what mends it."
            ),
            (AnswerBasis.CodeAlone, _) => (
                "Judged by its code alone.",
                "Nothing that was read deploys this system, so that nobody knows how many instances run."
            ),
            (_, [var worst, ..]) => (
                $"{Words.Count(points.Count, "thing", "things")} can stop this system alone{(possible > 0 ? $", and {possible} more may" : "")}.",
                worst.Message
            ),
            _ when isOpen => (
                "No single point of failure is proven.",
                "That is no all-clear: a part of what decides it is not known. See Findings and Coverage."
            ),
            _ => ("No single loss stops what matters in this system.", "Everything was read and linked."),
        };
        var hasVerdict = assessment.Basis == AnswerBasis.Deployment;
        return new(
            target.Name,
            headline,
            lead,
            [
                new("Single points of failure", hasVerdict || points.Count > 0 ? $"{points.Count}" : "not known", "findings"),
                new(
                    "Entry points that they stop",
                    hasVerdict
                        ? $"{findings.Where(f => f.StopsAlone).SelectMany(f => f.Stops).Distinct().Count()} of {target.EntryPoints.Length}"
                        : "not known",
                    "budget"
                ),
                new("Accepted risks", $"{findings.Count(f => f.IsAccepted)}", "accepted"),
                new("Known", known, "coverage"),
            ],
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
            ],
            [.. target.EntryPoints.Select(entry => new PageEntryPoint(entry.Name, entry.Tier))]
        );
    }

    private PageDetails Details(DeploymentTarget target, ComponentMap map)
    {
        var (findings, effects) = (FindingsOf(target), new EffectText(target));
        var answer = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) ?? new() { TargetId = target.Id };
        return new(
            new(assessment.System, target),
            target
                .Components.Where(c => c.PartOf is not null && map.PositionOf(c.Id) is not null)
                .ToDictionary(c => c.Id, c => map.PositionOf(c.Id)!.Value),
            [.. findings.Take(MostRows).Select(Describe)],
            findings.Count,
            [
                .. answer
                    .Advice.Take(MostRows)
                    .Select(
                        (fix, rank) =>
                            new PageFix(
                                fix.Id,
                                fix.NodeId,
                                fix.Text,
                                fix.Caution,
                                $"{(fix.Keeps.IsEmpty ? "" : $"Then {effects.Keeps(fix)}. ")}{(fix.Effect.Gains.IsEmpty ? "" : $"Wins: {effects.Wins(fix.Effect, 2)}. ")}Cost: {fix.Effect.Cost:0.##}.",
                                (rank + 1) * target.Components.Length <= RoomForFixes
                                    ? new LossModel(assessment.System, target, fix.Id)
                                    : null
                            )
                    ),
            ],
            new PageTables(assessment.System, target, answer).All(findings, version)
        );
    }
}
