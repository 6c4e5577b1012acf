namespace Spof.Reporting;

/// <summary>Writes a scan result for the terminal: the inputs, the outcome, the ranked findings and the coverage.</summary>
public sealed class TextReport(
    TextWriter output,
    Assessment assessment,
    TextDetail detail,
    FollowUpCommands? commands = null,
    TerminalStyle? screen = null
)
{
    private const int MaxServiceLines = 30;

    private readonly FollowUpCommands _commands = commands ?? FollowUpCommands.Default;
    private readonly TerminalStyle _screen = screen ?? TerminalStyle.Plain;
    private readonly SystemModel _system = assessment.System;

    public void Write()
    {
        var analyzed = assessment.Findings.Where(f => f.TargetRole == TargetRole.Analyzed).ToArray();
        var unaccepted = analyzed.Where(f => !f.IsAccepted).ToArray();
        if (detail == TextDetail.Quiet && !unaccepted.Any(f => f.Level >= FindingLevel.Warning))
        {
            return;
        }

        if (detail <= TextDetail.Minimal)
        {
            new ScanSummaryReport(output, assessment, _screen, _commands).Write();
            return;
        }

        var isDetailed = detail >= TextDetail.Detailed;
        var headline = new ScanHeadline(assessment);
        WriteSummary(headline);
        var findingWriter = new FindingTextWriter(output, assessment, _commands);
        var minimumSeverity = isDetailed ? FindingLevel.Note : FindingLevel.Warning;
        foreach (var finding in unaccepted.Where(f => f.Level >= minimumSeverity))
        {
            findingWriter.Write(finding);
        }

        if (isDetailed)
        {
            WriteAccepted(analyzed);
        }
        else
        {
            WriteNotes(unaccepted);
        }

        new SystemTables(output, assessment, detail, _commands).Write();
        WriteRemarks();
        WriteDevelopmentTargets();
        WriteCoverage();
        if (detail == TextDetail.Diagnostic)
        {
            WriteInputs();
            WriteDependencies();
        }
    }

    private void WriteSummary(ScanHeadline headline)
    {
        var header = new ScanHeader(assessment, _screen);
        var services = new ServiceTable(assessment, _screen, _commands);
        header.FormatTitle(headline).ForEach(output.WriteLine);
        var unresolvedCalls = headline.DescribeUnresolvedCalls(_commands.FormatRoutesCommand());
        string?[] sentences =
        [
            headline.ServedBy is [_, ..] served ? $"Serves users: {Phrases.FormatList(served)}" : null,
            .. header.DescribeAlternatives(),
            .. header.DescribeGaps(),
            .. header.DescribeUnresolvedAddresses(),
            unresolvedCalls,
            header.DescribeObservations(),
        ];
        foreach (var sentence in sentences.OfType<string>())
        {
            output.WriteWithHangingIndent("", sentence, _screen.Width);
        }

        output.WriteLine();
        new ScanSummaryReport(output, assessment, _screen, _commands).WriteAllDependencies();
        if (services.Count > 0)
        {
            services.Format(detail >= TextDetail.Detailed ? int.MaxValue : MaxServiceLines).ForEach(output.WriteLine);
            output.WriteLine();
        }
    }

    private void WriteNotes(Finding[] unaccepted)
    {
        var notes = unaccepted.Where(f => f.Level == FindingLevel.Note).ToArray();
        if (notes.Length > 0)
        {
            var byRule = notes
                .GroupBy(f => f.RuleId, StringComparer.Ordinal)
                .OrderBy(g => g.Key, StringComparer.Ordinal)
                .Select(g => $"{g.Key} {g.Count()}");
            output.WriteLine(
                $"{Phrases.FormatCount(notes.Length, "note", "notes")} ({string.Join(", ", byRule)}): {SafeText.MakeSafe(_commands.FormatScanCommand("-v", "detailed"))}"
            );
            output.WriteLine();
        }
    }

    /// <summary>
    /// Returns true if the finding reports a component as a single point of failure. This includes an instance whose failure
    /// overloads the remaining ones. Findings about a host, zone or region do not count.
    /// </summary>
    private static bool IsSinglePoint(Finding finding) =>
        finding.Class <= FailureClass.ThirdParty
        || (
            finding is { IsAboutFailure: true, Class: null, Stops.IsEmpty: false } && !new NodeId(finding.NodeId).IsFailureDomain
        );

    private void WriteAccepted(Finding[] analyzed)
    {
        var accepted = analyzed.Where(f => f.IsAccepted).ToArray();
        foreach (var finding in accepted)
        {
            output.WriteLine($"accepted  {finding.RuleId}  {SafeText.MakeSafe(finding.NodeName)}");
            output.WriteWrapped("", DisplayText.Describe(finding.Acceptance!));
        }

        if (accepted.Length > 0)
        {
            output.WriteLine();
        }
    }

    /// <summary>
    /// Writes the settings that were ignored. They are always shown, because the result may not be what the user intended.
    /// </summary>
    private void WriteRemarks()
    {
        foreach (var remark in _system.Remarks)
        {
            var severity = remark.IsError ? "WARN" : "NOTE";
            output.WriteLine($"{severity, -5}  {SafeText.MakeSafe(remark.At.ToString())}  {SafeText.MakeSafe(remark.Text, 500)}");
        }

        if (!_system.Remarks.IsEmpty)
        {
            output.WriteLine();
        }
    }

    private void WriteInputs()
    {
        foreach (var input in _system.Inputs)
        {
            output.WriteWrapped("read        ", $"{input.Path} ({input.Format})");
        }
    }

    private void WriteDependencies()
    {
        foreach (var target in _system.Targets)
        {
            foreach (var dependency in target.Dependencies)
            {
                var needed = dependency.Targets.Length > dependency.Needed ? $"{dependency.Needed} of " : "";
                var traits =
                    $"{DisplayText.Describe(dependency.Strength)}, {DisplayText.Describe(dependency.Access)}, {DisplayText.Describe(dependency.Phase)}";
                output.WriteWrapped(
                    "link        ",
                    $"{target.Id}: {dependency.From} → {needed}{string.Join(", ", dependency.Targets)} ({traits})"
                );
                foreach (var step in dependency.Evidence)
                {
                    output.WriteWrapped(
                        "              ",
                        $"{DisplayText.Describe(step.Layer)} {step.At} {step.Text} ({DisplayText.Describe(step.Basis)})"
                    );
                }
            }
        }
    }

    private void WriteDevelopmentTargets()
    {
        foreach (var target in _system.Targets.Where(t => t.Role == TargetRole.Development))
        {
            var singlePointCount = assessment.Findings.Count(f =>
                f.TargetId == target.Id
                && IsSinglePoint(f)
                && f is { IsAccepted: false, Level: > FindingLevel.None, Verdict: OutageCertainty.Certain }
            );
            output.WriteLine(
                $"Development target {SafeText.MakeSafe(target.Id)}, not analyzed: {Phrases.FormatCount(singlePointCount, "single point of failure", "single points of failure")}.   "
                    + SafeText.MakeSafe(_commands.FormatScanCommand("--target", target.Id))
            );
            if (detail >= TextDetail.Detailed && DisplayText.GetUnreachedNames(target) is [_, ..] unreached)
            {
                output.WriteWrapped("", $"No caller found for {Phrases.FormatList(unreached)}");
            }
        }
    }

    private void WriteLoadSummary()
    {
        if (_system.Projects.IsEmpty)
        {
            return;
        }

        var load = LoadSummary.FromProjects(_system.Projects);
        var reasons = load.SourceFallbacksByReason.Select(r => $"{r.Value} because {r.Key}").ToArray();
        var reasonsSuffix = reasons.Length == 0 ? "" : $" ({string.Join(", ", reasons)})";
        output.WriteWrapped(
            "C#          ",
            $"{DisplayText.FormatProjectCounts(load)}{reasonsSuffix}, "
                + $"{Phrases.FormatCount(load.Files, "file", "files")}; {Phrases.FormatCount(load.Calls, "call", "calls")} that may be remote: {load.CallsBound} bound, "
                + $"{load.CallsMatchedByName} matched by name, {load.Calls - load.CallsBound - load.CallsMatchedByName} unresolved; "
                + $"{_system.Coverage.EndpointsResolved} of {Phrases.FormatCount(_system.Coverage.Endpoints, "endpoint", "endpoints")} resolved; "
                + $"packages: {load.PackagesStubbed} from bundled reference assemblies, {load.PackagesMissing} not found"
        );
    }

    private void WriteCoverage()
    {
        var analyzed = _system.AnalyzedTargets.ToArray();
        var coverage = _system.Coverage;
        var share = coverage.Share is null ? "not applicable" : DisplayText.FormatCoverage(coverage.Share);
        output.WriteLine(
            $"Coverage {share}: {Phrases.FormatCount(coverage.Endpoints - coverage.EndpointsResolved, "endpoint", "endpoints")} unresolved, "
                + $"{Phrases.FormatCount(coverage.Values - coverage.ValuesKnown, "value", "values")} unknown, {Phrases.FormatCount(coverage.InputsNotRead, "input", "inputs")} not read"
        );
        if (detail < TextDetail.Detailed)
        {
            return;
        }

        WriteLoadSummary();
        foreach (var endpoint in analyzed.SelectMany(t => t.Unlinked))
        {
            output.WriteWrapped(endpoint.IsProject ? "not deployed  " : "unresolved  ", DisplayText.Describe(endpoint));
        }

        foreach (var unknown in analyzed.SelectMany(t => t.Unknowns))
        {
            output.WriteWrapped("unknown     ", DisplayText.Describe(unknown));
        }

        foreach (var gaps in _system.Gaps.GroupBy(g => (g.Kind == GapKind.Note, g.Reason)))
        {
            var locations = gaps.Select(g => g.At.ToString()).ToArray();
            var (isNote, reason) = gaps.Key;
            var text =
                locations.Length == 1
                    ? $"{locations[0]}: {reason}"
                    : $"{reason}, {locations.Length} times: {string.Join(", ", locations)}";
            output.WriteWrapped(isNote ? "note        " : "not read    ", text);
        }

        foreach (var assumption in _system.Assumptions)
        {
            output.WriteWrapped("assumed     ", assumption.Statement);
        }
    }
}
