namespace Spof.Reporting;

/// <summary>Describes the result of a scan, the analyzed inputs and the gaps.</summary>
/// <param name="assessment">The analysis result.</param>
/// <param name="screen">The width and color support of the terminal.</param>
/// <param name="isBrief">True to shorten the text of a gap so that it fits on one line.</param>
internal sealed class ScanHeader(Assessment assessment, TerminalStyle screen, bool isBrief = false)
{
    private const int MaxNamesShown = 4;

    private readonly SystemModel _system = assessment.System;
    private readonly DeploymentTarget[] _analyzed = [.. assessment.System.AnalyzedTargets];

    /// <summary>Returns the headline, followed by the analyzed inputs in parentheses.</summary>
    public List<string> FormatTitle(ScanHeadline headline)
    {
        var title = FormatListToFit(GetSources(), list => $"{_system.Name}: {headline} ({list})");
        return WrappedText.Wrap("", title, screen.Width).ConvertAll(screen.FormatBold);
    }

    /// <summary>Returns one sentence for each thing that the scan could not read or resolve, the most important first.</summary>
    public string[] DescribeGaps() =>
        [
            .. DescribeUnreadRepositories(),
            .. IsUnreadDeploymentDecisive() ? DescribeUnreadDeployments() : [],
            .. DescribeFirstGap("Missing: ", [.. _system.Gaps.Where(g => g.IsMissingInput)]),
            .. DescribeInvalidInputs(),
            .. DescribeFailedRestores(),
            .. IsUnreadDeploymentDecisive() ? [] : DescribeUnreadDeployments(),
            .. DescribeMissingJoins(),
            .. DescribeUnappliedInputs(),
            .. DescribeNonProductionTargets(),
            .. DescribeUnreachedComponents(),
        ];

    /// <summary>Returns the number of dependencies that <c>spof prove</c> observed; null if there is none.</summary>
    public string? DescribeObservations()
    {
        var count = assessment.System.Assumptions.Count(assumption => assumption.Basis == PremiseBasis.Confirmed);
        return count == 0 ? null : $"Observed by spof prove: {Phrases.FormatCount(count, "dependency", "dependencies")}.";
    }

    /// <summary>Returns sentences about the targets and variants that were not analyzed.</summary>
    public IEnumerable<string> DescribeAlternatives()
    {
        var others = _system.GetOtherTargetIds();
        if (others.Length > 0)
        {
            yield return Phrases.FormatToFit(screen.Width, 2, maxNames =>
                $"Also found: {Phrases.FormatList(others, maxNames)} (select with --target)"
            );
        }

        var variant = _system.Variants.FirstOrDefault(v => !v.Differences.IsEmpty);
        if (variant is { Differences: [var first, .. var more] })
        {
            var rest = more.IsEmpty
                ? ""
                : $"; {Phrases.FormatCount(more.Length, "more workload differs", "more workloads differ")}";
            yield return $"{first.Workload} has a replica count of {first.Instances} in {variant.Name} and {first.Analyzed} in {_analyzed[0].Variant ?? "the analyzed target"}{rest}";
        }
    }

    private bool IsUnreadDeploymentDecisive() =>
        !_system.HasProductionDeployment
        && !_system.Gaps.Any(gap => gap is { IsError: true, Deploys: not null } or { IsInternalError: true });

    /// <summary>Returns the analyzed deployments, or else the number of repositories or projects.</summary>
    public string[] GetSources()
    {
        if (!_system.Repositories.IsEmpty)
        {
            return [Phrases.FormatCount(_system.Repositories.Length, "repository", "repositories")];
        }

        string[] sources = [.. _analyzed.Where(t => t.Kind.HasManifests).Select(t => t.DescribeSource()).Distinct()];
        var projectCount = _system.Projects.Count(project => project.Load.Loader != LoadQuality.PackageLoader);
        return sources.Length > 0 ? sources : [Phrases.FormatCount(projectCount, "project", "projects")];
    }

    private string FormatListToFit(IReadOnlyCollection<string> names, Func<string, string> format) =>
        Phrases.FormatToFit(screen.Width, Math.Min(MaxNamesShown, names.Count), maxNames =>
            format(Phrases.FormatList(names, maxNames))
        );

    private IEnumerable<string> DescribeUnreadRepositories()
    {
        string[] missing = [.. _system.Gaps.Where(g => g.Subject == GapSubject.Repository).Select(g => g.At.Path)];
        if (missing.Length > 0)
        {
            yield return FormatListToFit(missing, list =>
                $"Not read: {missing.Length} of {_system.Repositories.Length} repositories ({list})"
            );
        }
    }

    private IEnumerable<string> DescribeInvalidInputs() =>
        DescribeFirstGap(
            "Invalid input: ",
            [
                .. _system
                    .Gaps.Where(g =>
                        g is { IsError: true, IsMissingInput: false, Subject: not (GapSubject.Repository or GapSubject.Packages) }
                    )
                    .OrderByDescending(g => (g.IsInternalError, g.Deploys is not null)),
            ]
        );

    private IEnumerable<string> DescribeFailedRestores() =>
        DescribeFirstGap("Not restored: ", [.. _system.Gaps.Where(g => g is { IsError: true, Subject: GapSubject.Packages })]);

    private IEnumerable<string> DescribeUnappliedInputs() =>
        DescribeFirstGap(
            "Not read: ",
            [
                .. _system.Gaps.Where(g =>
                    g is { Subject: GapSubject.Rendering or GapSubject.ScaleTarget, Kind: GapKind.Unread, Deploys: null }
                ),
            ]
        );

    /// <summary>Describes the first of some gaps. A brief text cuts its reason, which <c>spof doctor</c> has in full.</summary>
    private IEnumerable<string> DescribeFirstGap(string label, Gap[] gaps)
    {
        const int MinReasonWidth = 20;

        if (gaps is [var first, .. var others])
        {
            var location = others.Length > 0 ? $"{label}{first.At} (and {others.Length} more)" : $"{label}{first.At}";
            var room = isBrief ? screen.Width - WrappedText.GetWidth($"{location}: ") : int.MaxValue;
            yield return room < MinReasonWidth
                ? location
                : $"{location}: {WrappedText.Truncate(first.Reason.TrimEnd('.'), room)}";
        }
    }

    private IEnumerable<string> DescribeUnreadDeployments()
    {
        var scope = _system.HasProductionDeployment ? "" : ", which deploys this system";
        var gapsByFormat = _system.Gaps.Where(g => g.Deploys is not null).GroupBy(g => g.Deploys!);
        foreach (var format in gapsByFormat)
        {
            var reason = format.Any(g => g.Subject == GapSubject.Rendering) ? "Incomplete" : "Not read";
            yield return FormatListToFit([.. format.Select(g => g.At.Path).Distinct()], list =>
                $"{reason}: {format.Key} in {list}{scope}"
            );
        }
    }

    private IEnumerable<string> DescribeMissingJoins()
    {
        string[] programs = [.. _system.UnjoinedPrograms.Select(program => program.Text)];
        if (programs.Length > 0 && _system.HasProductionDeployment)
        {
            yield return FormatListToFit(programs, list => $"No workload found for {list}");
        }

        string[] workloads =
        [
            .. _analyzed
                .SelectMany(t => t.Unknowns)
                .Where(unknown => unknown.What.StartsWith(UnknownFact.ProgramSubjectPrefix, StringComparison.Ordinal))
                .Select(unknown => unknown.What[UnknownFact.ProgramSubjectPrefix.Length..])
                .Distinct(),
        ];
        if (workloads.Length > 0)
        {
            yield return FormatListToFit(workloads, list => $"No project found for {list}");
        }
    }

    private IEnumerable<string> DescribeNonProductionTargets()
    {
        var release = _system.Gaps.FirstOrDefault(g => g.Subject == GapSubject.Release);
        if (assessment.Basis == AssessmentBasis.CodeAlone && release is not null)
        {
            var reason = isBrief ? "" : $": {release.Reason}";
            yield return $"Production may be declared outside this repository; see {release.At}{reason}";
        }
        else if (assessment.Basis == AssessmentBasis.CodeAlone)
        {
            yield return "No production deployment was found.";
        }

        foreach (var target in _analyzed.Where(t => t.UnreadProductionFormat is not null))
        {
            yield return $"{target.Id} shows the dependencies, but not the replica counts of production.";
        }

        string[] unpublishedAppHostIds =
        [
            .. _analyzed.Where(t => t is { IsUnpublished: true, UnreadProductionFormat: null }).Select(t => t.Id),
        ];
        if (unpublishedAppHostIds.Length > 0)
        {
            yield return $"Single instances are notes without --target, because no publisher or external endpoint was found for {Phrases.FormatList(unpublishedAppHostIds, 2)}.";
        }
    }

    /// <summary>Returns a sentence about the unresolved addresses, including those that no route requires.</summary>
    public IEnumerable<string> DescribeUnresolvedAddresses()
    {
        string[] addresses =
        [
            .. _analyzed
                .SelectMany(t => t.Unlinked)
                .Where(u => !u.IsProject)
                .Select(u => u.IsNamedAfterClient ? u.Describe() : u.Text)
                .Distinct(),
        ];
        if (addresses.Length > 0)
        {
            yield return FormatListToFit(addresses, list =>
                $"{Phrases.FormatCount(addresses.Length, "unresolved address", "unresolved addresses")}: {list}"
            );
        }
    }

    private IEnumerable<string> DescribeUnreachedComponents()
    {
        if (DisplayText.GetUnreachedNames(_analyzed) is [_, ..] names)
        {
            yield return FormatListToFit(names, list => $"No caller found for {list}");
        }

        if (_analyzed.Length > 0 && _analyzed.All(t => t.EntryPoints.IsEmpty))
        {
            yield return "No entry point was found. Add one under 'entryPoints' in spof.yml.";
        }
    }
}
