using Spof.Analysis.Findings;
using Spof.Files;
using Spof.Fixing;
using Spof.Tool.Output;

namespace Spof.Tool.Scanning;

/// <summary>Specifies which edits the reports of a scan include.</summary>
internal enum ReportFixScope
{
    Manifests,
    All,
    None,
}

/// <summary>Finds the edits that the reports of a scan show next to its findings.</summary>
internal static class ReportFixes
{
    /// <summary>An edit that cannot share a scan costs one of its own, so their number is limited.</summary>
    private const int MaxFindings = 20;

    private const int MaxComponents = 1000;

    /// <summary>Runs a scan, and sets the <see cref="Finding.Edit"/> of the most urgent errors and warnings.</summary>
    public static async Task<Assessment> ScanAsync(
        ScanRequest request,
        ScanBudget budget,
        ProgressLine? progress,
        ReportFixScope scope,
        CancellationToken cancellationToken
    )
    {
        var scan = await ScanPipeline.RunEditableAsync(request, budget, progress, cancellationToken);
        var assessment = scan.Assessment;
        if (assessment.System.AnalyzedTargets.Sum(target => target.Components.Length) > MaxComponents)
        {
            return assessment;
        }

        var system = new EditedSystem(new Rescanner(request, scan, progress), scan);
        var findings = system
            .Selector.ListFindings()
            .Where(finding => assessment.Findings.Contains(finding) && finding.Level >= FindingLevel.Warning)
            .Take(MaxFindings);
        var options = new FixOptions { AllowsCodeFixes = scope == ReportFixScope.All, SkipsUnsafe = true };
        var fixes = await new FixPlanner(system, options, cancellationToken).ListIndependentFixesAsync(findings);
        return assessment with { Findings = [.. assessment.Findings.Select(AddEdit)] };

        Finding AddEdit(Finding finding) =>
            FindingDecider.Decide(finding, finding.Status with { Edit = fixes.Find(fix => fix.Finding == finding) });
    }
}
