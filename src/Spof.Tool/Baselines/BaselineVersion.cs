using Spof.Analysis;
using Spof.Analysis.Changes;
using Spof.Tool.Scanning;

namespace Spof.Tool.Baselines;

/// <summary>Represents the state of a system before a change, loaded from a file or a commit.</summary>
/// <param name="Baseline">The findings and components of that state.</param>
/// <param name="Commit">The hash of the commit; null for a file.</param>
/// <param name="Settings">The settings that the commit was scanned with; null for a file.</param>
internal sealed record BaselineVersion(Baseline Baseline, string? Commit = null, SpofSettings? Settings = null)
{
    /// <summary>Scans the commit again as if some packages were missing; null for a file.</summary>
    public Func<IReadOnlyList<ProjectPackages>, Task<BaselineVersion>>? RescanWithoutPackages { get; init; }

    /// <summary>
    /// Returns the request for a scan whose gate compares with this version. It has the severities, exclusions and gate of a
    /// commit, which a change must not relax.
    /// </summary>
    public ScanRequest PrepareGate(ScanRequest request) =>
        request with
        {
            BaselineTargets = Baseline.Targets,
            Settings = Settings is null ? request.Settings : GatePolicy.Keep(Settings, request.Settings),
            ProposedSettings = request.Settings,
        };

    /// <summary>
    /// Compares the working tree with this version. If this version is a commit, it also finds the findings that an edit of
    /// <c>spof.yml</c> hides, and reports each new finding at the nearest edited line.
    /// </summary>
    /// <param name="current">The result of <paramref name="request"/>.</param>
    /// <param name="request">The scan of the working tree.</param>
    /// <param name="cancellationToken">Cancels the additional scan.</param>
    public async Task<Assessment> CompareAsync(Assessment current, ScanRequest request, CancellationToken cancellationToken)
    {
        var compared = await CompareWithSamePackagesAsync(current, request, cancellationToken);
        if (Settings is not null && Settings.Hash != request.Settings.Hash)
        {
            compared = await AddEffectsOfSettingsAsync(compared, request, Settings, cancellationToken);
        }

        return Commit is null ? compared : new ChangedLines(request, Commit).MoveFindingsToChangedLines(compared);
    }

    /// <summary>Compares both sides without the packages that only one of them could read.</summary>
    private async Task<Assessment> CompareWithSamePackagesAsync(
        Assessment current,
        ScanRequest request,
        CancellationToken cancellationToken
    )
    {
        var packages = PackageAvailability.FromSystem(current.System);
        var baseline = await ReduceBaselineAsync(Baseline.Packages.FindMissingOnlyIn(packages));
        var missingBefore = packages.FindMissingOnlyIn(baseline.Packages);
        var reduced = missingBefore.IsEmpty
            ? null
            : await ScanPipeline.RunWithoutPackagesAsync(request, missingBefore, cancellationToken);

        // A baseline file is reduced by all of its packages, which would also hide new calls into those that are present.
        var direct =
            reduced is not null && packages.FindMissingOnlyIn(Baseline.Packages).IsEmpty ? Compare(current, Baseline) : null;
        var compared =
            reduced is not null && ReducedComparison.CanApply(current, reduced)
                ? ReducedComparison.Apply(current, Compare(reduced, baseline), direct)
                : Compare(current, baseline);
        var ignoredIds = packages
            .FindDifferences(Baseline.Packages)
            .Concat(missingBefore.SelectMany(project => project.Ids))
            .Except(compared.Changes!.OneSidedPackages, StringComparer.OrdinalIgnoreCase);
        return compared with { Changes = compared.Changes with { IgnoredPackages = [.. ignoredIds] } };

        Assessment Compare(Assessment assessment, Baseline before) =>
            BaselineComparison.Compare(assessment, before, added =>
                SystemAnalyzer.ApplySettings(added, request.Settings, request.Risks, request.Today)
            );
    }

    /// <summary>Returns this version without at least these packages, or unchanged if that is not possible.</summary>
    private async Task<Baseline> ReduceBaselineAsync(IReadOnlyList<ProjectPackages> missingNow)
    {
        if (missingNow.Count == 0)
        {
            return Baseline;
        }

        if (RescanWithoutPackages is null)
        {
            return Baseline.WithoutPackages ?? Baseline;
        }

        var rescanned = await RescanWithoutPackages(missingNow);
        return rescanned.Baseline;
    }

    /// <summary>Rescans the working tree with the earlier settings, to detect findings that the new settings hide.</summary>
    private async Task<Assessment> AddEffectsOfSettingsAsync(
        Assessment compared,
        ScanRequest request,
        SpofSettings earlier,
        CancellationToken cancellationToken
    )
    {
        List<string> relaxed = [.. GatePolicy.DescribeRelaxations(earlier, request.ProposedSettings ?? request.Settings)];
        try
        {
            var requestWithEarlierSettings = request with { Settings = earlier };
            var scanned = await ScanPipeline.RunAsync(requestWithEarlierSettings, null, cancellationToken);
            var withEarlierSettings = await CompareWithSamePackagesAsync(scanned, requestWithEarlierSettings, cancellationToken);
            compared = BaselineComparison.AddFindingsHiddenBySettings(compared, withEarlierSettings);
            if (scanned.System.Gaps.Any(gap => gap.IsOverLimit))
            {
                relaxed.Add("the scan with the earlier settings exceeds a limit, so its findings may be hidden");
            }
        }
        catch (Exception problem) when (problem is UserError or SettingsException)
        {
            relaxed.Add(
                $"the earlier settings no longer apply, so their findings may be hidden ({problem.Message.TrimEnd('.')})"
            );
        }

        var changes = compared.Changes! with { RelaxedSettings = [.. relaxed] };
        return compared with { Changes = changes };
    }
}
