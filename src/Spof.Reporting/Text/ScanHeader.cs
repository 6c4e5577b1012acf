namespace Spof.Reporting;

/// <summary>Formats the first lines of a scan report: the result, the analyzed inputs and the gaps.</summary>
internal sealed class ScanHeader(Assessment assessment, TerminalStyle screen, FollowUpCommands commands)
{
    private const int MaxNamesShown = 4;

    private readonly SystemModel _system = assessment.System;
    private readonly DeploymentTarget[] _analyzed = [.. assessment.System.AnalyzedTargets];

    /// <summary>Returns the headline and the line that names the analyzed inputs.</summary>
    /// <param name="serviceCount">The number of services in the analyzed targets.</param>
    public List<string> FormatTitle(int serviceCount)
    {
        var headline = new ScanHeadline(assessment);
        var severityCounts = headline.Findings.IsEmpty ? "" : $" ({headline.FormatSeverityCounts()})";
        var lines = WrappedText
            .Wrap("", $"{_system.Name}: {headline}{severityCounts}", screen.Width)
            .ConvertAll(screen.FormatBold);

        var coverage = _system.Coverage.Share is { } share ? $", coverage {DisplayText.FormatCoverage(share)}" : "";
        var size = Phrases.FormatCount(serviceCount, "service", "services") + coverage;
        var details =
            _system.Coverage.Share < 1 || DescribeGaps().Length > 0 ? $"Details: {commands.FormatDoctorCommand()}" : null;
        var sources = GetSources();
        var joined = Phrases.FormatToFit(screen.Width, 3, maxSources =>
            Describe(maxSources) + (details is null ? "" : $". {details}")
        );
        string?[] sentences =
            joined.Length <= screen.Width ? [joined] : [Phrases.FormatToFit(screen.Width, 3, Describe), details];
        lines.AddRange(sentences.OfType<string>().SelectMany(sentence => WrappedText.Wrap("", sentence, screen.Width)));
        return lines;

        string Describe(int maxSources) => $"Analyzed: {Phrases.FormatList(sources, maxSources)}, {size}";
    }

    /// <summary>Returns one sentence for each thing that the scan could not read or resolve, the most important first.</summary>
    public string[] DescribeGaps() =>
        [
            .. DescribeUnreadRepositories(),
            .. DescribeInvalidInputs(),
            .. DescribeUnreadDeployments(),
            .. DescribeMissingJoins(),
            .. DescribeUnappliedInputs(),
            .. DescribeNonProductionTargets(),
            .. DescribeUnresolvedAddresses(),
            .. DescribeUnreachedComponents(),
        ];

    /// <summary>Returns sentences about the targets and variants that were not analyzed.</summary>
    public IEnumerable<string> DescribeAlternatives()
    {
        string[] others =
        [
            .. _system
                .Targets.Where(t => t.Role != TargetRole.Analyzed)
                .OrderByDescending(t => t.Components.Length)
                .Select(t => t.Id),
            .. _system.Variants.Select(v => v.Id),
        ];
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

    private string[] GetSources()
    {
        if (!_system.Repositories.IsEmpty)
        {
            return [Phrases.FormatCount(_system.Repositories.Length, "repository", "repositories")];
        }

        string[] sources = [.. _analyzed.Where(t => t.Kind.HasManifests).Select(GetSource).Distinct()];
        return sources.Length > 0 ? sources : [Phrases.FormatCount(_system.Projects.Length, "project", "projects")];
    }

    /// <summary>Returns the manifest of a target, or the folder that holds its manifests, or else their format.</summary>
    private static string GetSource(DeploymentTarget target)
    {
        string[] files =
        [
            .. target
                .Components.SelectMany(c => c.Evidence)
                .Where(e => e.Layer == EvidenceLayer.Manifest)
                .Select(e => e.At.Path)
                .Distinct(),
        ];
        var manifestPath = files is [var only] ? only : GetCommonFolder(files);
        var source = manifestPath switch
        {
            "" => target.Kind.ToString(),
            "templates" => "Helm chart",
            var folder when folder.EndsWith("/templates", StringComparison.Ordinal) => folder[..folder.LastIndexOf('/')],
            var path => path,
        };
        return target.Variant is null ? source : $"{source} ({target.Variant})";
    }

    private static string GetCommonFolder(string[] files)
    {
        var common = files.Length == 0 ? [] : files[0].Split('/')[..^1];
        foreach (var file in files)
        {
            common = [.. common.Zip(file.Split('/')).TakeWhile(p => p.First == p.Second).Select(p => p.First)];
        }

        return string.Join('/', common);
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
            [.. _system.Gaps.Where(g => g is { IsError: true, Subject: not GapSubject.Repository })]
        );

    private IEnumerable<string> DescribeUnappliedInputs() =>
        DescribeFirstGap(
            "Not read: ",
            [
                .. _system.Gaps.Where(g =>
                    g is { Subject: GapSubject.Rendering or GapSubject.ScaleTarget, Kind: GapKind.Unread, Deploys: null }
                ),
            ]
        );

    private static IEnumerable<string> DescribeFirstGap(string label, Gap[] gaps) =>
        gaps.Take(1)
            .Select(first =>
                $"{label}{first.At}: {first.Reason.TrimEnd('.')}" + (gaps.Length > 1 ? $" (and {gaps.Length - 1} more)" : "")
            );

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
            yield return $"Production is declared outside this repository. {release.At}: {release.Reason}";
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
            yield return $"No publisher or external endpoint was found for {Phrases.FormatList(unpublishedAppHostIds, 2)}, so single instances are notes. Use --target to analyze it as production.";
        }
    }

    private IEnumerable<string> DescribeUnresolvedAddresses()
    {
        string[] addresses = [.. _analyzed.SelectMany(t => t.Unlinked).Where(u => !u.IsProject).Select(u => u.Text).Distinct()];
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
