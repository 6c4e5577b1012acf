using System.Text;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Builds the view "Risks": the blocks of the first screen, and a block for each note.</summary>
/// <param name="assessment">The analysis result.</param>
/// <param name="pathPrefix">The scanned folder relative to the repository root, with a trailing slash; empty for the root.</param>
internal sealed class PageRiskBuilder(Assessment assessment, string pathPrefix)
{
    private const int MaxRoutesOfService = 25;

    private readonly OwnershipResolver _ownership = new(assessment.System);
    private readonly List<string> _targetIds = [.. assessment.System.AnalyzedTargets.Select(target => target.Id)];

    public PageRisks Build(RiskList risks)
    {
        var describer = new RiskDescriber(assessment);
        var notes = assessment.UnacceptedFindings.Where(finding => finding.Level == FindingLevel.Note).ToList();
        var noteBlocks = notes.Take(PageSection.MaxRows).Select(note => describer.Describe([note], clients: []));
        return new([.. risks.All.Concat(noteBlocks).Select(DescribeRisk)], notes.Count);
    }

    private static IEnumerable<string> ListServiceNames(Finding finding) =>
        finding is { Services.IsEmpty: true, Properties.ProjectId: { } project }
            ? [finding.Properties.Host ?? new NodeId(project).Name]
            : finding.Services.Select(service => service.Name);

    private PageRisk DescribeRisk(Risk risk)
    {
        Finding[] findings = [.. risk.Findings, .. risk.Others];
        return new(DescribeBlock(risk), [.. findings.Take(PageSection.MaxRows).Select(DescribeFinding)], findings.Length);
    }

    private PageBlock DescribeBlock(Risk risk) =>
        new(
            risk.RuleId,
            DisplayText.Describe<FindingLevel>(risk.Level),
            DisplayText.GetFindingState(risk.Findings[0], assessment),
            risk.Text,
            [.. risk.Lines.Select(line => new[] { line.At.ToString(), line.Text })],
            [.. risk.Fixes],
            [.. risk.Parts.Select(DescribeBlock)],
            risk.Omitted
        );

    private PageFinding DescribeFinding(Finding finding)
    {
        var unknowns = finding.Unknowns.Select(unknown => "unknown " + DisplayText.Describe(unknown));
        return new(
            finding.RuleId,
            RuleBook.Find(finding.RuleId)?.Title ?? "",
            DisplayText.Describe<FindingLevel>(finding.Level),
            _targetIds.IndexOf(finding.TargetId ?? ""),
            finding.NodeId,
            finding.NodeName,
            IsAboutOneInstance: finding
                is { Class: FailureClass.Instance }
                    or { RuleId: RuleIds.Overload or RuleIds.CascadingOverload },
            FindingText.Describe(finding),
            [.. ListServiceNames(finding)],
            ImpactText.GetVerb(finding),
            PageSection.Limit(finding.Services.Select(service => ImpactText.DescribeRoutes(service, MaxRoutesOfService))),
            [.. finding.Chain.Select(DescribeEvidence)],
            finding.Fix,
            finding.Edit is { } edit ? new(FixPreview.Describe(edit), CreatePatch(edit.Changes)) : null,
            string.Join("; ", finding.LevelReasons.Concat(unknowns)),
            DisplayText.FormatAcceptCommand(finding, assessment.System)
        );
    }

    private PageEvidence DescribeEvidence(Evidence step) =>
        new(
            DisplayText.Describe(step.Layer),
            $"{step.At}",
            step.Text,
            step.IsGuess,
            DisplayText.Describe(_ownership.FindByPosition(step.At))
        );

    private byte[]? CreatePatch(ImmutableArray<FileChange> changes) =>
        GitPatch.FindSecret(changes) is null ? Encoding.UTF8.GetBytes(GitPatch.Format(changes, pathPrefix)) : null;
}
