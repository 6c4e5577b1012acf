using Spof.Analysis.Changes;
using Spof.Tool.Scanning;

namespace Spof.Tool.Baselines;

/// <summary>Creates and prunes the content of a baseline file, so that it also works on a machine with other packages.</summary>
/// <param name="assessment">The result of <paramref name="request"/>.</param>
/// <param name="request">The scan of the working tree.</param>
/// <param name="cancellationToken">Cancels the additional scans.</param>
internal sealed class BaselineRecorder(Assessment assessment, ScanRequest request, CancellationToken cancellationToken)
{
    private readonly PackageAvailability _packages = PackageAvailability.FromSystem(assessment.System);

    /// <summary>Returns the baseline. If the scan read packages, it includes the result of a scan without them.</summary>
    public async Task<Baseline> CreateAsync()
    {
        var complete = request with { IncludesAlternatives = true, ShouldRestorePackages = false };
        var baseline = BaselineBuilder.Build(await RescanIfIncompleteAsync(complete));
        if (_packages.Found.IsEmpty)
        {
            return baseline;
        }

        var all = assessment.System.Projects.Select(project => new ProjectPackages(project.AssemblyName, _packages.Found));
        var reduced = await ScanPipeline.RunWithoutPackagesAsync(complete, [.. all], cancellationToken);
        return baseline with { WithoutPackages = BaselineBuilder.Build(reduced) };
    }

    /// <summary>Removes the findings and gaps that a scan with the packages of the baseline no longer has.</summary>
    /// <exception cref="UserError">A package that the baseline was created with is missing.</exception>
    public async Task<Baseline> PruneAsync(Baseline baseline)
    {
        if (!baseline.Packages.FindMissingOnlyIn(_packages).IsEmpty)
        {
            throw new UserError("Nothing was removed, because packages of the baseline are missing. Run: dotnet restore");
        }

        var missingBefore = _packages.FindMissingOnlyIn(baseline.Packages);
        var complete = request with { BaselineTargets = baseline.Targets, ShouldRestorePackages = false };
        var current = missingBefore.IsEmpty
            ? await RescanIfIncompleteAsync(complete)
            : await ScanPipeline.RunWithoutPackagesAsync(complete, missingBefore, cancellationToken);
        if (!ReducedComparison.CanApply(assessment, current))
        {
            return baseline;
        }

        return BaselineComparison.RemoveResolved(baseline, current) with
        {
            Gaps = [.. baseline.Gaps.Intersect(BaselineBuilder.Build(current).Gaps)],
            WithoutPackages = baseline.WithoutPackages is { } withoutPackages ? await PruneAsync(withoutPackages) : null,
        };
    }

    /// <summary>Returns the assessment, with the alternative deployments that a request includes.</summary>
    private async Task<Assessment> RescanIfIncompleteAsync(ScanRequest complete) =>
        (complete.IncludesAlternatives && assessment.System.SkippedCandidateIds.Any())
        || complete.BaselineTargets.Any(t => t.IsAlternative)
            ? await ScanPipeline.RunAsync(complete, null, cancellationToken)
            : assessment;
}
