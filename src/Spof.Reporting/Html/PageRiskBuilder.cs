using System.Text;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Builds the view "Risks": the blocks of the first screen, and a block for each note that says something new.</summary>
/// <param name="assessment">The analysis result.</param>
/// <param name="names">The names of the servers.</param>
/// <param name="pathPrefix">The scanned folder relative to the repository root, with a trailing slash; empty for the root.</param>
internal sealed class PageRiskBuilder(Assessment assessment, PageNames names, string pathPrefix)
{
    private const int MaxRoutesOfService = 25;

    private readonly OwnershipResolver _ownership = new(assessment.System);
    private readonly FindingScope _scope = new(assessment, names);
    private readonly List<string> _targetIds = [.. assessment.System.AnalyzedTargets.Select(target => target.Id)];

    public PageRisks Build(ScanHeadline headline, PageDependencyBuilder table)
    {
        var describer = new RiskDescriber(assessment, headline.Dependencies);
        var byInTable = assessment.UnacceptedFindings.ToLookup(table.Replaces);
        var repeated = new RepeatedNotes([.. byInTable[false]]);
        var noteBlocks = repeated.Others.Take(PageSection.MaxRows).Select(note => describer.Describe([note], clients: []));
        return new(
            [.. headline.Risks.All.Concat(noteBlocks).Select(risk => DescribeRisk(risk, repeated))],
            repeated.Others.Count(),
            [.. byInTable[true].Select(DescribeFinding)]
        );
    }

    private PageRisk DescribeRisk(Risk risk, RepeatedNotes repeated)
    {
        Finding[] findings = [.. risk.Findings, .. risk.Others];
        var notes = findings.SelectMany(repeated.Find).ToList();
        var described = findings.Select(DescribeFinding).Concat(notes.Select(n => DescribeFinding(n.Note) with { Fix = n.Fix }));
        return new(DescribeBlock(risk), [.. described.Take(PageSection.MaxRows)], findings.Length + notes.Count);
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
            _scope.GetSubjectId(finding),
            [.. _scope.ListNodeIds(finding)],
            names.GetName(finding),
            IsAboutOneInstance: finding
                is { Class: FailureClass.Instance }
                    or { RuleId: RuleIds.Overload or RuleIds.CascadingOverload },
            names.Describe(finding),
            [.. _scope.ListServiceNames(finding)],
            ImpactText.GetVerb(finding),
            PageSection.Limit(finding.Services.Select(service => ImpactText.DescribeRoutes(service, MaxRoutesOfService))),
            [.. finding.Chain.Select(DescribeEvidence)],
            finding.Fix,
            finding.Edit is { } edit ? new(FixPreview.Describe(edit), CreatePatch(edit.Changes)) : null,
            FormatFixCommand(finding),
            string.Join("; ", finding.LevelReasons.Concat(unknowns)),
            DisplayText.FormatAcceptCommand(finding, assessment.System)
        );
    }

    /// <summary>Returns null for a finding of a merge or a comparison, which the scan of <c>spof fix</c> does not reproduce.</summary>
    private string? FormatFixCommand(Finding finding) =>
        assessment.System.Repositories.IsEmpty && finding.Rule.Subject != RuleSubject.Change
            ? FollowUpCommands.Default.FormatFixCommand(finding.Fingerprint[..8])
            : null;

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
