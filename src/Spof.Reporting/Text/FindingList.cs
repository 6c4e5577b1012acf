namespace Spof.Reporting;

/// <summary>Formats the errors and warnings of the scan summary, each with its location, impact and fix.</summary>
internal sealed class FindingList
{
    private const string Indent = "    ";
    private const int MaxNameColumnWidth = 28;
    private const int MaxServicesShown = 3;

    private readonly TerminalStyle _screen;
    private readonly IReadOnlyList<Finding> _findings;
    private readonly TargetNames _targets;
    private readonly ILookup<string, string?> _targetsByName;
    private readonly Dictionary<(string? Target, string Id), Component> _components;

    /// <summary>Initializes the list.</summary>
    /// <param name="assessment">The analysis result.</param>
    /// <param name="findings">The findings to list, the most urgent first.</param>
    /// <param name="screen">The width and color support of the terminal.</param>
    public FindingList(Assessment assessment, IReadOnlyList<Finding> findings, TerminalStyle screen)
    {
        _screen = screen;
        _findings = findings;
        _targets = new TargetNames(assessment.System);
        _targetsByName = findings.ToLookup(f => f.NodeName, f => f.TargetId, StringComparer.Ordinal);
        _components = assessment
            .System.AnalyzedTargets.SelectMany(t => t.Components, (t, c) => (Key: ((string?)t.Id, c.Id), Component: c))
            .DistinctBy(c => c.Key)
            .ToDictionary(c => c.Key, c => c.Component);
    }

    /// <summary>Returns at most <paramref name="maxLines"/> lines. The last line names the findings that do not fit.</summary>
    public List<string> Format(int maxLines)
    {
        var candidates = _findings.Take(maxLines / 2).ToArray();
        var nameWidth = candidates
            .Select(f => GetName(f).Length)
            .Where(length => length <= MaxNameColumnWidth)
            .DefaultIfEmpty()
            .Max();
        var kindWidth = candidates.Select(f => DescribeKind(f).Length).DefaultIfEmpty().Max();
        var lines = new List<string>();
        var count = 0;
        foreach (var finding in candidates)
        {
            string[] block =
            [
                .. FormatTitle(finding, nameWidth, kindWidth),
                .. WrappedText.Wrap(Indent, DescribeDetails(finding), _screen.Width),
                .. finding.CallPath is { } path ? WrappedText.Wrap(Indent, DescribeCallPath(path), _screen.Width) : [],
            ];
            var footerLineCount = count + 1 < _findings.Count ? 1 : 0;
            if (_screen.CountRows([.. lines, .. block]) + footerLineCount > maxLines)
            {
                break;
            }

            lines.AddRange(block);
            count++;
        }

        if (count < _findings.Count)
        {
            lines.Add(FormatOmittedFindings([.. _findings.Skip(count)]));
        }

        return lines;
    }

    /// <summary>
    /// Formats the title line of a finding. The path is never shortened; it gets its own line if it does not fit.
    /// </summary>
    private string[] FormatTitle(Finding finding, int nameWidth, int kindWidth)
    {
        var mark = finding switch
        {
            { IsInBaseline: true } => _screen.FormatFaint("="),
            { Level: FindingLevel.Error } => _screen.FormatRed("✖"),
            _ => _screen.FormatYellow("!"),
        };
        var name = GetName(finding);
        var kind = DescribeKind(finding);
        var path = finding.PrimaryEvidence is { } evidence ? SafeText.MakeSafe(evidence.At.ToString(), 2000) : "";
        var padding = new string(' ', Math.Max(0, nameWidth - name.Length));
        // The text between the name and the path, from most to least detailed: the aligned kind, the kind, or only a gap.
        string[] middles = [$"{padding}  {kind.PadRight(kindWidth)}  ", $"  {kind}  ", "  "];
        var fitting = middles.FirstOrDefault(middle => 2 + name.Length + middle.Length + path.Length <= _screen.Width);
        if (fitting is not null)
        {
            return [$"{mark} {_screen.FormatBold(name)}{fitting}{_screen.FormatFaint(path)}".TrimEnd()];
        }

        var title = $"{mark} {_screen.FormatBold(name)}" + (4 + name.Length + kind.Length <= _screen.Width ? $"  {kind}" : "");
        return [title, (Indent.Length + path.Length <= _screen.Width ? Indent : "") + _screen.FormatFaint(path)];
    }

    /// <summary>Returns what fails, with the two ends of the path. The details of the finding have all steps.</summary>
    private static string DescribeCallPath(FailingCallPath path)
    {
        var ends = path.Steps.Take(1).Concat(path.Steps.TakeLast(1)).Select(step => step.At.ToString()).Distinct();
        return $"{path.Describe()}: {string.Join(" -> ", ends)}";
    }

    /// <summary>Returns the impact and the fix in the most detailed form that fits on one line, or else on two.</summary>
    private string DescribeDetails(Finding finding)
    {
        if (!finding.IsAboutFailure)
        {
            return finding.Message;
        }

        var availableWidth = _screen.Width - Indent.Length;
        string[] actions = [finding.Remedy.GetAction(), finding.Remedy.GetShortAction()];
        string[] forms =
        [
            .. Enumerable
                .Range(1, MaxServicesShown)
                .Reverse()
                .SelectMany(maxServices => actions.Select(action => DescribeImpactAndFix(finding, maxServices, action))),
        ];
        return forms.FirstOrDefault(form => form.Length <= availableWidth)
            ?? forms.FirstOrDefault(form => WrappedText.Wrap(Indent, form, _screen.Width).Count <= 2)
            ?? forms[^1];
    }

    private static string DescribeImpactAndFix(Finding finding, int maxServices, string action) =>
        $"{ImpactText.Describe(finding, maxServices)} Fix: {Phrases.Uncapitalize(action)}".TrimStart();

    private string FormatOmittedFindings(Finding[] rest)
    {
        string[] names =
        [
            .. rest.GroupBy(f => SafeText.MakeSafe(GetSubject(f)), StringComparer.Ordinal)
                .Select(g => g.Count() == 1 ? g.Key : $"{g.Key} ({g.Count()})"),
        ];
        var head = "  " + Phrases.FormatCount(rest.Length, "more finding", "more findings");
        var line = Phrases.FormatToFit(_screen.Width, Math.Min(names.Length, _screen.Width / 4), maxNames =>
            $"{head}: {Phrases.FormatList(names, maxNames)}"
        );
        return line.Length <= _screen.Width ? line : head;
    }

    private string GetName(Finding finding)
    {
        var hasNamesake =
            finding.IsAboutFailure
            && _findings.Any(f =>
                f.IsAboutFailure && f.TargetId == finding.TargetId && f.NodeName == finding.NodeName && f.NodeId != finding.NodeId
            );
        var name = SafeText.MakeSafe(hasNamesake ? finding.NodeId : GetSubject(finding));
        var isAmbiguous =
            finding.TargetId is not null
            && _targetsByName[finding.NodeName].Any(other => other is not null && other != finding.TargetId);
        return isAmbiguous ? $"{name} in {_targets.GetShortName(finding.TargetId!)}" : name;
    }

    /// <summary>
    /// Returns the name of the node, or of the project if the node is only the class that contains the code, such as Startup.
    /// </summary>
    private static string GetSubject(Finding finding) =>
        finding.Properties.ProjectId is { } project
        && (finding.NodeName is "Program" or "Startup" || !finding.Message.Contains(finding.NodeName, StringComparison.Ordinal))
            ? new NodeId(project).Name
            : finding.NodeName;

    private string DescribeKind(Finding finding)
    {
        if (finding.IsAboutFailure && _components.GetValueOrDefault((finding.TargetId, finding.NodeId)) is { } component)
        {
            return SafeText.MakeSafe(DisplayText.Describe(component));
        }

        return finding is { Class: { } failureClass } ? DisplayText.Describe(failureClass) : finding.RuleId;
    }
}
