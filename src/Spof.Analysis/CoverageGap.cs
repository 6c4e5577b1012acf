namespace Spof.Analysis;

/// <summary>Specifies which results a <see cref="CoverageGap"/> makes inconclusive.</summary>
internal enum CoverageGapScope
{
    /// <summary>Every result, because a part of the scan did not finish.</summary>
    AllResults,

    /// <summary>Every result but a certain outage.</summary>
    UncertainResults,

    /// <summary>Only a result that would pass.</summary>
    PassingResults,
}

/// <summary>Represents a reason why a result is inconclusive, unless its baseline has the same one.</summary>
/// <param name="Id">Identifies the gap in a baseline. It has no line numbers and no figures.</param>
/// <param name="Reason">The explanation, as a clause.</param>
/// <param name="Scope">The results that it affects.</param>
internal sealed record CoverageGap(string Id, string Reason, CoverageGapScope Scope)
{
    /// <summary>Returns the gaps of a result, the most serious first.</summary>
    public static IEnumerable<CoverageGap> FindAll(Assessment assessment) =>
        FindUnfinishedInputs(assessment.System)
            .Concat(FindUnknownDeployments(assessment))
            .Concat(FindMissingParts(assessment))
            .DistinctBy(gap => gap.Id);

    /// <summary>Returns the clause for a gap whose <see cref="Gap.IsMissingInput"/> is true.</summary>
    public static string DescribeMissingInput(Gap gap) =>
        $"{SafeText.MakeSafe(gap.At.Path)} is missing from this checkout ({gap.FetchCommand ?? "spof doctor"})";

    private static IEnumerable<CoverageGap> FindUnfinishedInputs(SystemModel system)
    {
        const CoverageGapScope Scope = CoverageGapScope.AllResults;
        foreach (var gap in system.Gaps.Where(g => g is { IsInternalError: true, IsError: true }))
        {
            yield return new($"error:{gap.At.Path}", $"internal error in {SafeText.MakeSafe(gap.At.ToString())}", Scope);
        }

        foreach (var gap in system.Gaps.Where(g => g.IsOverLimit))
        {
            yield return new(
                $"limit:{gap.At.Path}",
                $"{SafeText.MakeSafe(gap.At.Path)} exceeds a limit of the scan (--limit-factor)",
                Scope
            );
        }
    }

    private static IEnumerable<CoverageGap> FindUnknownDeployments(Assessment assessment)
    {
        const CoverageGapScope Scope = CoverageGapScope.UncertainResults;
        var system = assessment.System;
        foreach (var target in system.AnalyzedTargets.Where(t => t.UnreadProductionFormat is not null))
        {
            var form = target.Kind switch
            {
                { IsApplicationModel: true } => "AppHost",
                { IsSingleHost: true } => "Compose files",
                _ => "other manifests",
            };
            var reason = $"{target.UnreadProductionFormat} was not read (use --target to treat the {form} as production)";
            yield return new($"format:{target.UnreadProductionFormat}", reason, Scope);
        }

        if (system.FindDependencyOnUnreadRepository() is { } name)
        {
            yield return new(
                $"repository:{name}",
                $"a repository that was not read may provide '{SafeText.MakeSafe(name)}'",
                Scope
            );
        }
        else if (assessment is { Basis: AssessmentBasis.Inconclusive, System.HasProductionDeployment: false })
        {
            var reason = system.Targets.IsEmpty
                ? "no deployment file was read"
                : "the files that deploy this system were not read (gate.coverage)";
            yield return new("deployment", reason, Scope);
        }
        else if (assessment.Basis == AssessmentBasis.Inconclusive)
        {
            var percent = Math.Floor((system.Coverage.Share ?? 0) * 100);
            yield return new(
                "coverage",
                $"coverage {percent:0}% is below {assessment.MinimumCoverage:0.#}% (gate.coverage)",
                Scope
            );
        }
    }

    /// <summary>
    /// Returns the programs without a workload if they show that a deployment was not read: a file that may deploy them is unread
    /// or invalid, or they are the majority. Otherwise they are only stated.
    /// </summary>
    private static List<UnlinkedEndpoint> FindProgramsOfUnreadDeployment(SystemModel system)
    {
        List<UnlinkedEndpoint> unjoined = system.HasProductionDeployment ? [.. system.UnjoinedPrograms] : [];
        var joinedCount = system
            .AnalyzedTargets.SelectMany(t => t.Components)
            .Where(c => c.ProjectEvidence is not null)
            .SelectMany(c => c.Projects)
            .Distinct()
            .Count();
        var mayBeInUnreadFile = system.Gaps.Any(g =>
            g.Deploys is not null || g is { IsError: true, Subject: GapSubject.Input or GapSubject.Rendering }
        );
        return mayBeInUnreadFile || unjoined.Count > joinedCount ? unjoined : [];
    }

    private static IEnumerable<CoverageGap> FindMissingParts(Assessment assessment)
    {
        const CoverageGapScope Scope = CoverageGapScope.PassingResults;
        if (assessment.MinimumCoverage <= 0)
        {
            yield break;
        }

        foreach (var gap in assessment.System.Gaps.Where(g => g.IsMissingInput))
        {
            yield return new($"missing:{gap.At.Path}", DescribeMissingInput(gap), Scope);
        }

        foreach (var program in FindProgramsOfUnreadDeployment(assessment.System))
        {
            yield return new($"program:{program.Text}", $"no workload is known to run {SafeText.MakeSafe(program.Text)}", Scope);
        }

        foreach (
            var gap in assessment.System.Gaps.Where(g => g is { IsError: true, Subject: GapSubject.Rendering, Deploys: not null })
        )
        {
            yield return new($"rendering:{gap.Deploys}", $"some {gap.Deploys} files could not be rendered", Scope);
        }

        var hosts = assessment.System.AnalyzedTargets.Where(t => t.Kind.HasManifests).SelectMany(t => t.Unlinked);
        var invalidManifest = assessment.System.Gaps.FirstOrDefault(g =>
            g.IsError && Path.GetExtension(g.At.Path) is ".yaml" or ".yml"
        );
        if (invalidManifest is { At.Path: var path } && hosts.FirstOrDefault(u => u.IsUnmatchedHost()) is { } host)
        {
            yield return new($"invalid:{path}", SafeText.MakeSafe($"{path} is invalid, and may declare '{host.Text}'"), Scope);
        }
    }
}
