namespace Spof.Reporting;

/// <summary>Writes a scan result for the terminal: the inputs, the outcome, the ranked findings and the coverage.</summary>
public sealed class TextReport(
    TextWriter output,
    Assessment assessment,
    TextDetail detail,
    NextCommands? commands = null,
    Screen? screen = null
)
{
    private const int MostServiceLines = 30;

    private readonly NextCommands _commands = commands ?? NextCommands.Default;
    private readonly Screen _screen = screen ?? Screen.None;
    private readonly SystemModel _system = assessment.System;

    public void Write()
    {
        var judged = assessment.Findings.Where(f => f.TargetRole == TargetRole.Judged).ToArray();
        var open = judged.Where(f => !f.IsAccepted).ToArray();
        if (detail == TextDetail.Quiet && !open.Any(f => f.Level >= FindingLevel.Warning))
        {
            return;
        }

        if (detail <= TextDetail.Minimal)
        {
            new FirstScreen(output, assessment, _screen, _commands).Write();
            return;
        }

        var isDetailed = detail >= TextDetail.Detailed;
        WriteSummary();
        var text = new FindingText(output, assessment, _commands);
        foreach (var finding in open.Where(f => f.Level >= (isDetailed ? FindingLevel.Note : FindingLevel.Warning)))
        {
            text.Write(finding);
        }

        if (isDetailed)
        {
            WriteAccepted(judged);
        }
        else
        {
            WriteNotes(open);
        }

        new SystemTables(output, assessment, detail, _commands).Write();
        WriteRemarks();
        WriteDevelopmentTargets();
        WriteCoverage();
        if (detail == TextDetail.Diagnostic)
        {
            WriteInputs();
            WriteLinks();
        }
    }

    private void WriteSummary()
    {
        var header = new ScanHeader(assessment, _screen, _commands);
        var services = new ServiceTable(assessment, _screen, _commands);
        header.FormatTitle(services.Count).ForEach(output.WriteLine);
        foreach (var sentence in header.DescribeAlternatives().Concat(header.GetGaps()))
        {
            output.WriteFilled("", sentence, _screen.Width);
        }

        output.WriteLine();
        if (services.Count > 0)
        {
            services.Format(detail >= TextDetail.Detailed ? int.MaxValue : MostServiceLines).ForEach(output.WriteLine);
            output.WriteLine();
        }
    }

    private void WriteNotes(Finding[] open)
    {
        var notes = open.Where(f => f.Level == FindingLevel.Note).ToArray();
        if (notes.Length > 0)
        {
            var byRule = notes
                .GroupBy(f => f.RuleId, StringComparer.Ordinal)
                .OrderBy(g => g.Key, StringComparer.Ordinal)
                .Select(g => $"{g.Key} {g.Count()}");
            output.WriteLine(
                $"{Phrases.Count(notes.Length, "note", "notes")} ({string.Join(", ", byRule)}): {SafeText.MakeSafe(_commands.Scan("-v", "detailed"))}"
            );
            output.WriteLine();
        }
    }

    /// <summary>
    /// Returns true for a single point of failure, including an instance whose loss overloads the rest, but no domain.
    /// </summary>
    private static bool IsSinglePoint(Finding finding) =>
        finding.RuleId is "SPOF7001" or "SPOF7006"
        || (
            finding is { RuleId: "SPOF7010" or "SPOF7011", Stops.IsEmpty: false }
            && !finding.NodeId.StartsWith("domain:", StringComparison.Ordinal)
        );

    private void WriteAccepted(Finding[] judged)
    {
        var accepted = judged.Where(f => f.IsAccepted).ToArray();
        foreach (var finding in accepted)
        {
            output.WriteLine($"accepted  {finding.RuleId}  {SafeText.MakeSafe(finding.NodeName)}");
            output.WriteWrapped("", Words.Describe(finding.Acceptance!));
        }

        if (accepted.Length > 0)
        {
            output.WriteLine();
        }
    }

    /// <summary>Writes the settings that have no effect. They are always shown, because they change the result.</summary>
    private void WriteRemarks()
    {
        foreach (var remark in _system.Remarks)
        {
            output.WriteLine(
                $"{(remark.IsError ? "WARN" : "NOTE"), -5}  {SafeText.MakeSafe(remark.At.ToString())}  {SafeText.MakeSafe(remark.Text, 500)}"
            );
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

    private void WriteLinks()
    {
        foreach (var target in _system.Targets)
        {
            foreach (var link in target.Dependencies)
            {
                var needed = link.Targets.Length > link.Needed ? $"{link.Needed} of " : "";
                var words = $"{Words.Describe(link.Strength)}, {Words.Describe(link.Access)}, {Words.Describe(link.Phase)}";
                output.WriteWrapped(
                    "link        ",
                    $"{target.Id}: {link.From} → {needed}{string.Join(", ", link.Targets)} ({words})"
                );
                foreach (var hop in link.Evidence)
                {
                    output.WriteWrapped(
                        "              ",
                        $"{Words.Describe(hop.Layer)} {hop.At} {hop.Text} ({Words.Describe(hop.How)})"
                    );
                }
            }
        }
    }

    private void WriteDevelopmentTargets()
    {
        foreach (var target in _system.Targets.Where(t => t.Role == TargetRole.Development))
        {
            var points = assessment.Findings.Count(f =>
                f.TargetId == target.Id
                && IsSinglePoint(f)
                && f is { IsAccepted: false, Level: > FindingLevel.None, Verdict: Verdict.Certain }
            );
            output.WriteLine(
                $"Development target {SafeText.MakeSafe(target.Id)}, not analyzed: {Phrases.Count(points, "single point of failure", "single points of failure")}.   "
                    + SafeText.MakeSafe(_commands.Scan("--target", target.Id))
            );
            if (detail >= TextDetail.Detailed && Words.GetUnreachedNames(target) is [_, ..] unreached)
            {
                output.WriteWrapped("", $"No caller found for {Phrases.List(unreached)}");
            }
        }
    }

    private void WriteLoad()
    {
        if (_system.Projects.IsEmpty)
        {
            return;
        }

        var load = LoadSummary.FromProjects(_system.Projects);
        var reasons = load.ReadFromSourceBecause.Select(r => $"{r.Value} because {r.Key}").ToArray();
        output.WriteWrapped(
            "C#          ",
            $"{Words.Projects(load)}{(reasons.Length == 0 ? "" : $" ({string.Join(", ", reasons)})")}, "
                + $"{Phrases.Count(load.Files, "file", "files")}; {Phrases.Count(load.Calls, "call", "calls")} that may be remote: {load.CallsBound} bound, "
                + $"{load.CallsMatchedByName} matched by name, {load.Calls - load.CallsBound - load.CallsMatchedByName} unresolved; "
                + $"{_system.Coverage.EndpointsResolved} of {Phrases.Count(_system.Coverage.Endpoints, "endpoint", "endpoints")} resolved; "
                + $"packages: {load.PackagesStubbed} from bundled reference assemblies, {load.PackagesMissing} not found"
        );
    }

    private void WriteCoverage()
    {
        var judged = _system.JudgedTargets.ToArray();
        var coverage = _system.Coverage;
        var share = coverage.Share is null ? "not applicable" : Words.Known(coverage.Share);
        output.WriteLine(
            $"Coverage {share}: {Phrases.Count(coverage.Endpoints - coverage.EndpointsResolved, "endpoint", "endpoints")} unresolved, "
                + $"{Phrases.Count(coverage.Values - coverage.ValuesKnown, "value", "values")} unknown, {Phrases.Count(coverage.InputsNotRead, "input", "inputs")} not read"
        );
        if (detail < TextDetail.Detailed)
        {
            return;
        }

        WriteLoad();
        foreach (var endpoint in judged.SelectMany(t => t.Unlinked))
        {
            output.WriteWrapped(endpoint.IsProject ? "not deployed  " : "unresolved  ", Words.Describe(endpoint));
        }

        foreach (var unknown in judged.SelectMany(t => t.Unknowns))
        {
            output.WriteWrapped("unknown     ", Words.Describe(unknown));
        }

        foreach (var same in _system.Gaps.GroupBy(g => (g.Kind == GapKind.Note, g.Reason)))
        {
            var places = same.Select(g => g.At.ToString()).ToArray();
            var (isNote, reason) = same.Key;
            var text =
                places.Length == 1 ? $"{places[0]}: {reason}" : $"{reason}, {places.Length} times: {string.Join(", ", places)}";
            output.WriteWrapped(isNote ? "note        " : "not read    ", text);
        }

        foreach (var assumption in _system.Assumptions)
        {
            output.WriteWrapped("assumed     ", assumption.Text);
        }
    }
}
