namespace Spof.Reporting;

/// <summary>Describes findings with the same cause as one risk.</summary>
internal sealed class RiskDescriber(Assessment assessment)
{
    private const int MaxNames = 6;
    private const int MaxListLength = 140;
    private const int MaxLabelLength = 30;
    private const int MaxFixes = 4;
    private const int MaxMembersWithLines = 3;

    private readonly TargetNames _targets = new(assessment.System);
    private readonly ILookup<string?, FailureModeRow> _rowsByFailure = assessment.FailureModes.Rows.ToLookup(row => row.Failure);

    /// <param name="findings">The findings, the highest rank first.</param>
    public Risk Describe(List<Finding> findings)
    {
        findings = [.. findings.OrderBy(finding => finding.Condition is not null)];
        var members = CreateMembers(findings);
        return new(
            findings,
            DescribeProblem(members),
            GetLines(members),
            DescribeFixes(members),
            members.ConvertAll(m => m.Name)
        );
    }

    /// <summary>Returns the host or the node that the statement names, or else the project that contains the code.</summary>
    private static string GetSubject(Finding finding)
    {
        if (finding.Properties.ProjectId is not { } project)
        {
            return finding.NodeName;
        }

        string?[] names =
        [
            finding.Properties.ClientName ?? finding.Properties.Host,
            finding.NodeName is "Program" or "Startup" ? null : finding.NodeName,
            finding.Properties.Host,
        ];
        return Array.Find(names, name => name is not null && finding.Statement.Contains(name, StringComparison.Ordinal))
            ?? new NodeId(project).Name;
    }

    private static List<Evidence> GetLines(List<Member> members)
    {
        var others = members.Take(MaxMembersWithLines).Skip(1).SelectMany(member => GetLabeledLines(member).Take(1));
        var first = members.Count == 1 ? FindingText.GetLines(members[0].Finding) : GetLabeledLines(members[0]);
        return [.. first.Concat(others).DistinctBy(line => (line.At.Path, line.At.Line))];
    }

    /// <summary>Adds the name of the member to each of its lines that does not show it.</summary>
    private static IEnumerable<Evidence> GetLabeledLines(Member member)
    {
        var subject = GetSubject(member.Finding);
        return from line in FindingText.GetLines(member.Finding)
            let isNamed = $"{line.At.Path} {line.Text}".Contains(subject, StringComparison.OrdinalIgnoreCase)
            select isNamed || subject.Length > MaxLabelLength ? line : line with { Text = $"({subject}) {line.Text}" };
    }

    /// <summary>Returns one fix for all members or, if theirs differ, those of the first members.</summary>
    private static List<string> DescribeFixes(List<Member> members)
    {
        var membersByAction = members.ToLookup(member => FindingText.DescribeAction(member.Finding));
        if (membersByAction.Count == 1)
        {
            return [$"Fix: {membersByAction.First().Key}"];
        }

        var shown = membersByAction.Take(MaxFixes).ToList();
        var fixes = shown.ConvertAll(same => $"Fix for {FormatNames([.. same.Select(m => m.Name)])}: {same.Key}");
        return shown.Count == membersByAction.Count ? fixes : [.. fixes, "Fix for the others: see 'spof explain NAME'."];
    }

    private static string FormatNames(string[] names) =>
        Phrases.FormatToFit(MaxListLength, Math.Min(MaxNames, names.Length), count => Phrases.FormatAll(names, count));

    /// <summary>Returns one member for each subject. Equal names get the project or the deployment that tells them apart.</summary>
    private List<Member> CreateMembers(List<Finding> findings)
    {
        var distinct = findings.DistinctBy(f => (GetSubject(f), GetOwner(f), f.IsAboutFailure ? f.NodeId : f.Statement)).ToList();
        var namesakes = distinct.ToLookup(GetSubject);
        return distinct.ConvertAll(finding => new Member(finding, GetUniqueName(finding, [.. namesakes[GetSubject(finding)]])));
    }

    private string GetUniqueName(Finding finding, List<Finding> namesakes)
    {
        if (namesakes.Count > 1 && namesakes.Count(other => GetOwner(other) == GetOwner(finding)) == 1)
        {
            return $"'{GetSubject(finding)}' in {GetOwner(finding)}";
        }

        if (namesakes.Exists(other => other.IsAboutFailure && other.NodeId != finding.NodeId))
        {
            return $"'{finding.NodeId}'";
        }

        return namesakes.Count > 1 ? $"'{GetSubject(finding)}' at {finding.PrimaryEvidence?.At}" : $"'{GetSubject(finding)}'";
    }

    private string GetOwner(Finding finding) =>
        finding.TargetId is { } id ? _targets.GetShortName(id) : new NodeId(finding.Properties.ProjectId ?? "").Name;

    private string DescribeProblem(List<Member> members)
    {
        var certain = members.FindAll(member => member.Finding.Condition is null);
        var isCombined = certain.Count > 1 && FindingCause.FromFinding(certain[0].Finding).IsSingleInstance;
        var effect = members.Exists(member => member.Finding.Properties.ComponentKind?.IsStore() == true)
            ? "the routes and jobs that use it are down"
            : "its routes and jobs are down, and so are their callers";
        var text = isCombined
            ? $"{FormatMembers(certain, "affects ")} each run 1 instance. If one fails, {effect}."
            : FindingText.Describe(members[0].Finding);
        if (!isCombined && certain.Count > 1)
        {
            text += $" A similar problem affects {FormatMembers(certain[1..])}.";
        }

        var possible = members[Math.Max(1, certain.Count)..];
        return possible.Count == 0 ? text : $"{text} A similar problem may affect {FormatMembers(possible)}.";
    }

    /// <summary>Lists the members with their losses. The prefix of the first loss says what the numbers mean.</summary>
    private string FormatMembers(List<Member> members, string prefix = "")
    {
        var losses = members.ConvertAll(FindLoss);
        if (losses.FindIndex(loss => loss is not null) is >= 0 and var first)
        {
            losses[first] = prefix + losses[first];
        }

        return FormatNames([.. members.Zip(losses, (member, loss) => loss is null ? member.Name : $"{member.Name} ({loss})")]);
    }

    private string? FindLoss(Member member) =>
        _rowsByFailure[member.Finding.Fingerprint].FirstOrDefault() is { Loss.Certain: { Routes: > 0 } or { Jobs: > 0 } } row
            ? row.CountLoss()
            : null;

    private sealed record Member(Finding Finding, string Name);
}
