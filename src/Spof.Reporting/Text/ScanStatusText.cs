using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Chooses the two lines of the first screen that are about the scan itself. The line of the gate follows them.</summary>
internal sealed class ScanStatusText(Assessment assessment, TerminalStyle screen, FollowUpCommands commands)
{
    private readonly ScanHeader _header = new(assessment, screen, isBrief: true);

    /// <summary>Returns the most important gap or remark, and the next commands.</summary>
    /// <param name="firstRisk">The first risk of the screen; null if there is none.</param>
    public IEnumerable<string> Describe(Risk? firstRisk) => GetLines(firstRisk).Where(line => line.Length > 0);

    private string[] GetLines(Risk? firstRisk)
    {
        string[] remarks =
        [
            .. assessment.System.Remarks.OrderByDescending(remark => remark.IsError).Select(r => $"{r.At}: {r.Text}"),
        ];
        var gaps = _header.DescribeGaps();
        var isInconclusive = QualityGate.IsInconclusive(assessment) || assessment.Basis == AssessmentBasis.Inconclusive;
        if (remarks is [var remark, .. var otherRemarks] && !(isInconclusive && gaps.Length > 0))
        {
            return [remark, DescribeNextSteps(firstRisk, DescribeOmitted(otherRemarks.Length, gaps.Length))];
        }

        var notice = FitOnLine(
            gaps.FirstOrDefault() ?? _header.DescribeAlternatives().FirstOrDefault() ?? _header.DescribeObservations() ?? ""
        );
        var nextSteps = DescribeNextSteps(firstRisk, DescribeOmitted(remarks.Length, gaps.Length - 1));
        if (gaps.Length == 0 || MissingInput.FindRequest(assessment) is not { } request || request.Length >= screen.Width)
        {
            return [notice, nextSteps];
        }

        if (isInconclusive && remarks.Length == 0 && !assessment.System.Gaps.Any(gap => gap.IsInternalError))
        {
            return [notice, $"{Phrases.Capitalize(request)}."];
        }

        // 'spof doctor' has both the gap and the request.
        var withRequest = $"To learn more, {request}.";
        var isMoreUseful = withRequest.Length <= screen.Width && !assessment.System.Gaps.Any(gap => gap.IsError);
        return [isMoreUseful ? withRequest : notice, nextSteps];
    }

    /// <summary>Cuts a notice to one line. If its first path does not fit there, it fills the line that shows the path too.</summary>
    private string FitOnLine(string notice)
    {
        const string Ellipsis = " …";

        if (notice.Length <= screen.Width)
        {
            return notice;
        }

        var lines = WrappedText.Wrap("", notice, screen.Width - Ellipsis.Length);
        var count = Math.Max(1, lines.FindIndex(line => line.Contains('/')) + 1);
        var shown = string.Join(' ', lines[..count]);
        var hasRoom = lines[count - 1].Length + Ellipsis.Length <= screen.Width;
        return count < lines.Count && hasRoom ? shown + Ellipsis : shown;
    }

    /// <summary>Returns a clause about the most important thing that only <c>spof doctor</c> lists; null if there is none.</summary>
    private string? DescribeOmitted(int remarkCount, int gapCount) =>
        assessment.FailureModes switch
        {
            _ when remarkCount > 0 => Phrases.FormatCount(
                remarkCount,
                "other setting does not apply",
                "other settings do not apply"
            ),
            { UnresolvedCalls.Calls: var count } => $"{Phrases.FormatCount(count, "call was", "calls were")} not resolved",
            { HasCallsIntoMissingPackages: true } => "Packages are not restored",
            _ when gapCount > 0 => $"The scan has {Phrases.FormatCount(gapCount, "other gap", "other gaps")}",
            _ when HasUnusedAddress() => "A setting has an address without a known call",
            _ when assessment.System.Coverage.Share is < 1 and var share => $"Coverage is {DisplayText.FormatCoverage(share)}",
            _ => null,
        };

    private bool HasUnusedAddress() =>
        assessment.System.AnalyzedTargets.SelectMany(UnusedSettings.FindHosts).Any()
        || UnusedSettings.FindInFiles(assessment.System).Any();

    private string DescribeNextSteps(Risk? firstRisk, string? omitted)
    {
        var details = omitted is null ? null : $"{omitted}; see '{commands.FormatDoctorCommand()}'.";
        var forms = ListCommandForms(firstRisk).Select(form => $"{form} {details}".Trim()).ToList();
        return forms.Find(form => form.Length <= screen.Width) ?? details ?? forms[^1];
    }

    /// <summary>Returns the sentences that suggest the next commands, from the longest to the shortest.</summary>
    private string[] ListCommandForms(Risk? firstRisk)
    {
        if (commands.SaveResultCommand is { } saveCommand)
        {
            return [$"Save the result with '{saveCommand}'."];
        }

        if (firstRisk is null)
        {
            return ListNoteForms();
        }

        var explain = commands.FormatExplainCommand(GetUniqueName(firstRisk.Findings[0]));
        if (commands.MergeArguments is not null || !assessment.System.Repositories.IsEmpty)
        {
            return [$"See the details with '{explain}'."];
        }

        var fix = $"Preview edits with '{commands.FormatFixCommand()}'";
        return [$"{fix}, or the details with '{explain}'.", $"{fix}."];
    }

    private string[] ListNoteForms()
    {
        var unusedHosts = assessment.System.Targets.SelectMany(UnusedSettings.FindHosts).Select(host => host.Id).ToHashSet();
        var notes = assessment.UnacceptedFindings.Where(finding => !unusedHosts.Contains(finding.NodeId));
        string[] names = [.. notes.Select(finding => $"'{finding.NodeName}'").Distinct(StringComparer.OrdinalIgnoreCase)];
        if (names.Length == 0)
        {
            return [""];
        }

        var subjects = Phrases.FormatAll(names, 2);
        return
        [
            $"List the notes about {subjects} with '{commands.FormatScanCommand("-v", "detailed")}'.",
            $"Add '-v detailed' to list the notes about {subjects}.",
            "Add '-v detailed' to list the notes.",
        ];
    }

    private string GetUniqueName(Finding finding) =>
        finding.Class is null
            ? finding.Fingerprint[..8]
            : NamedNode.GetUniqueName(assessment.System.Targets.First(t => t.Id == finding.TargetId), finding.NodeId);
}
