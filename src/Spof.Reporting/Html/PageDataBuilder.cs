using Spof.Analysis;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Converts an assessment to the data that the HTML report shows for each analyzed target.</summary>
internal sealed class PageDataBuilder(Assessment assessment, string version)
{
    /// <summary>The maximum number of findings, and of rows per table. The JSON result is not limited.</summary>
    public const int MaxRows = 1000;

    /// <summary>
    /// The maximum number of services whose summary and dependencies are resolved, which is slow in a large system.
    /// </summary>
    private const int MaxServiceSummaries = 200;

    private const int MaxServicesOfFinding = 50;
    private const int MaxListedNames = 12;
    private const int MaxClauseLength = 70;

    /// <summary>
    /// The maximum total number of components in the models of the fixes. Each simulated fix needs its own model.
    /// </summary>
    private const int MaxComponentsInFixModels = 3000;

    /// <summary>The analyzed targets with their diagrams, or one empty target if none was analyzed.</summary>
    private readonly (DeploymentTarget Target, ComponentMap Map)[] _analyzedTargets =
    [
        .. assessment.System.AnalyzedTargets.DefaultIfEmpty(CreateEmptyTarget()).Select(t => (t, new ComponentMap(t))),
    ];

    private readonly OwnershipResolver _ownership = new(assessment.System);
    private readonly ScanHeadline _headline = new(assessment);
    private readonly Dictionary<DeploymentTarget, ServiceSummarizer> _summaries = new(ReferenceEqualityComparer.Instance);

    public PageTargetOverview[] CreateOverview() =>
        Array.ConvertAll(_analyzedTargets, analyzed => CreateOverview(analyzed.Target, analyzed.Map));

    public PageTargetDetails[] CreateDetails() =>
        Array.ConvertAll(_analyzedTargets, analyzed => CreateDetails(analyzed.Target, analyzed.Map));

    private static DeploymentTarget CreateEmptyTarget() =>
        new()
        {
            Id = "",
            Name = "",
            Kind = TargetKind.Code,
        };

    private PageFinding DescribeFinding(Finding finding)
    {
        var routes = finding
            .Services.Take(MaxServicesOfFinding)
            .Select(service => ImpactText.DescribeRoutes(service, MaxListedNames));
        var unknowns = finding.Unknowns.Take(3).Select(unknown => "unknown " + DisplayText.Describe(unknown));
        var evidence = finding.Chain.Select(step => new PageEvidence(
            DisplayText.Describe(step.Layer),
            $"{step.At}",
            step.Text,
            step.IsGuess,
            DisplayText.Describe(_ownership.FindByPosition(step.At))
        ));
        return new(
            DisplayText.FormatAcceptCommand(finding, assessment.System),
            finding.RuleId,
            DisplayText.Describe<FindingLevel>(finding.Level),
            DisplayText.GetFindingState(finding, assessment),
            finding.NodeId,
            finding.NodeName,
            FindingText.Describe(finding),
            ImpactText.GetVerb(finding),
            [.. routes],
            finding.Fix,
            finding.Edit is { } edit ? new(FixPreview.Describe(edit), [.. FixPreview.FormatLines(edit)]) : null,
            string.Join("; ", finding.LevelReasons.Concat(unknowns)),
            [.. evidence]
        );
    }

    private List<Finding> GetFindings(DeploymentTarget target) =>
        [.. assessment.AnalyzedFindings.Where(f => (f.TargetId ?? target.Id) == target.Id)];

    private PageTargetOverview CreateOverview(DeploymentTarget target, ComponentMap map)
    {
        var findings = GetFindings(target);
        var severitiesByNodeId = findings
            .Where(ScanHeadline.IsSpof)
            .SelectMany(f => f.Nodes.Prepend(f.NodeId), (f, id) => (NodeId: id, f.Level))
            .DistinctBy(f => f.NodeId)
            .ToDictionary(f => f.NodeId, f => DisplayText.Describe<FindingLevel>(f.Level));
        var summaries = GetSummaries(target);
        var failureModes = _headline.FailureModes.Rows.Where(row => row.Row.TargetId == target.Id).ToList();
        var risks = new RiskList(assessment with { Findings = [.. findings] }).All;
        var services = summaries.Services.Take(MaxServiceSummaries).Select(summaries.Summarize).Select(DescribeService);
        var components = map.Components.Select(component =>
            CreatePageComponent(component, severitiesByNodeId.GetValueOrDefault(component.Id))
        );
        var edgeTriples = map.Edges.SelectMany(edge => new[] { edge.From, edge.To, (int)edge.Strength });
        var domains = target.Domains.Select(domain => new PageDomain(
            domain.Id,
            domain.Name,
            DisplayText.Describe(domain.Kind),
            domain.ParentId,
            severitiesByNodeId.GetValueOrDefault(domain.Id)
        ));
        return new(
            target.Name,
            Phrases.Capitalize($"{_headline}."),
            DescribeLead(),
            [
                new("Errors", $"{_headline.Findings.Count(f => f.Level == FindingLevel.Error)}", "findings"),
                new("Warnings", $"{_headline.Findings.Count(f => f.Level == FindingLevel.Warning)}", "findings"),
                new("Accepted risks", $"{assessment.AnalyzedFindings.Count(f => f.IsAccepted)}", "accepted"),
                new("Coverage", DisplayText.FormatCoverage(assessment.System.Coverage.Share), "coverage"),
            ],
            Phrases.FormatList(_headline.FailureModes.ServedBy),
            _headline.FailureModes.DescribeUnresolvedCalls(),
            [.. failureModes.Take(MaxServiceSummaries).Select(DescribeFailureMode)],
            [.. services],
            summaries.Services.Length,
            [.. risks.Select(DescribeRisk)],
            [.. components],
            [.. edgeTriples],
            [.. domains]
        );
    }

    private PageComponent CreatePageComponent(Component component, string? severity)
    {
        var placement = component.Placements.Where(p => !p.Shares.IsEmpty).MinBy(p => p.Kind);
        return new PageComponent(
            component.Id,
            component.Name,
            DisplayText.Describe(component.Kind),
            DisplayText.Describe(component),
            component.CanFail ? component.Instances.Min : null,
            severity,
            [.. placement?.Shares ?? []],
            DisplayText.Describe(_ownership.FindByComponent(component))
        );
    }

    private ServiceSummarizer GetSummaries(DeploymentTarget target) => _summaries.GetOrAdd(target, _ => new(assessment, target));

    private string DescribeLead() =>
        assessment.Basis switch
        {
            AssessmentBasis.Inconclusive => "Too little is known about the deployment. The Coverage tab shows what is missing.",
            AssessmentBasis.CodeAlone => "Without a deployment, the replica counts are unknown.",
            _ when _headline.IsAllClear => "All inputs were read, and all calls are resolved.",
            _ when _headline.Risks.All.Count > 0 => "Errors and warnings with the same cause count as one risk.",
            _ => "See the Findings and Coverage tabs for what is unknown.",
        };

    private static PageFailureMode DescribeFailureMode(FailureModeCells row) =>
        new(
            row.Row.NodeId,
            row.Name,
            DisplayText.Describe(row.Status),
            row.Loss,
            Math.Round(row.Row.Loss.Share, 3),
            row.ConditionalWhy,
            row.Fix,
            row.Location?.ToString(),
            row.Risks.FirstOrDefault()?.NodeId
        );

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
            [.. summary.Clauses.Select(clause => Phrases.FormatToFit(MaxClauseLength, MaxListedNames, clause.Format))],
            tone
        );
    }

    private static PageRisk DescribeRisk(Risk risk) =>
        new(
            risk.Findings[0].NodeId,
            risk.RuleId,
            DisplayText.Describe<FindingLevel>(risk.Level),
            risk.Text,
            [.. risk.Lines.Select(line => new[] { line.At.ToString(), line.Text })],
            [.. risk.Fixes],
            [.. risk.Parts.Select(DescribeRisk)],
            risk.Omitted
        );

    private PageRoute[][] DescribeRoutes(DeploymentTarget target, FailureSimulationModel model)
    {
        var summaries = GetSummaries(target);
        var positions = model.Components.Index().ToDictionary(c => c.Item, c => c.Index, StringComparer.Ordinal);
        return
        [
            .. summaries.Services.Select(
                (service, position) =>
                    service.Routes.Select(route => DescribeRoute(service, route, position < MaxServiceSummaries)).ToArray()
            ),
        ];

        PageRoute DescribeRoute(Service service, ServiceRoute route, bool shouldResolveDependencies)
        {
            var dependencies = shouldResolveDependencies ? summaries.Resolver.Resolve(service, route) : [];
            var routeName = route.Backend is null ? route.Name : $"{route.Name} of {route.Backend}";
            var componentIndexes = route.ComponentIds.Select(id => positions[id]);
            var descriptions = dependencies.GroupBy(
                d => d.Kind,
                (kind, group) => $"{DisplayText.Describe(kind)} {Phrases.FormatList(group.Select(d => d.Name), MaxListedNames)}"
            );
            return new(routeName, [.. componentIndexes], [.. descriptions]);
        }
    }

    private static string DescribeEffect(Advice fix, ChangeEffectText effects)
    {
        var survivors = ChangeEffectText.DescribeSurvivors(fix) is { } text ? $"Then {text}. " : "";
        var savings = fix.Effect.Gains.IsEmpty ? "" : $"Saves {effects.DescribeSavings(fix.Effect, 2)}. ";
        return $"{survivors}{savings}Cost: {fix.Effect.Cost:0.##}.";
    }

    private static Dictionary<string, PageCallers> DescribeCallers(DeploymentTarget target, ComponentMap map)
    {
        var behavior = new CallerBehavior(target);
        var text = new OutageTimeText(new ServiceMap(target));
        var described =
            from component in map.Components
            let waits = behavior.GetWaits(component.Id).Take(MaxListedNames).Select(text.DescribeCall)
            let recoveries = behavior.GetRecoveries(component.Id).Take(MaxListedNames).SelectMany(text.DescribeRecovery)
            select (component.Id, Callers: new PageCallers([.. waits], [.. recoveries]));
        return described.Where(item => item.Callers.Recoveries.Length > 0).ToDictionary();
    }

    private PageTargetDetails CreateDetails(DeploymentTarget target, ComponentMap map)
    {
        var findings = GetFindings(target);
        var effects = new ChangeEffectText(target);
        var targetAssessment = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id) ?? new() { TargetId = target.Id };
        var model = new FailureSimulationModel(assessment.System, target);
        var programIndexesByRouteGroupId = target
            .Components.Where(c => c.PartOf is not null && map.FindIndex(c.Id) is not null)
            .ToDictionary(c => c.Id, c => map.FindIndex(c.Id)!.Value);
        return new(
            model,
            DescribeRoutes(target, model),
            [.. GetSummaries(target).Services.Select(service => service.Name)],
            programIndexesByRouteGroupId,
            [.. findings.Take(MaxRows).Select(DescribeFinding)],
            findings.Count,
            [.. targetAssessment.Advice.Take(MaxRows).Select(DescribeFix)],
            DescribeCallers(target, map),
            new PageTables(assessment, target, targetAssessment).CreateTablesByTab(findings, version)
        );

        PageFix DescribeFix(Advice fix, int rank)
        {
            var effect = DescribeEffect(fix, effects);
            var canSimulate = (rank + 1) * target.Components.Length <= MaxComponentsInFixModels;
            var fixedModel = canSimulate ? new FailureSimulationModel(assessment.System, target, fix.Id) : null;
            return new(fix.Id, fix.NodeId, fix.Text, fix.Caution, effect, fixedModel);
        }
    }
}
