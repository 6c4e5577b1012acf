namespace Spof.Reporting;

/// <summary>Describes findings with the same cause, and the clients of their servers, as one risk.</summary>
internal sealed class RiskDescriber(Assessment assessment, DependencyTable table)
{
    private const int MaxNames = 4;
    private const int MaxListLength = 64;
    private const int MaxParts = 3;

    private readonly TargetNames _targets = new(assessment.System);
    private readonly ILookup<string, FailureModeRow> _rowsByFinding = assessment
        .FailureModes.Rows.SelectMany(row => row.GetFingerprints(), (row, fingerprint) => (Row: row, Fingerprint: fingerprint))
        .ToLookup(pair => pair.Fingerprint, pair => pair.Row);

    /// <summary>Returns the quoted name of the component, client or state of a finding, or else that of its project.</summary>
    public static string GetName(Finding finding) =>
        finding is { Properties.ProjectId: { } project, NodeName: "Program" or "Startup" }
            ? $"'{finding.Properties.Host ?? new NodeId(project).Name}'"
            : $"'{finding.NodeName}'";

    /// <param name="findings">The findings with the same cause, the highest rank first.</param>
    /// <param name="clients">The findings about the clients of their servers.</param>
    public Risk Describe(List<Finding> findings, IEnumerable<Finding> clients)
    {
        findings = [.. findings.OrderBy(f => (-(int)f.Level, f.Condition is not null))];
        var singles = findings.FindAll(f =>
            f is { Condition: null, GuessedServiceIds: null } && FindingCause.FromFinding(f).IsSingleInstance
        );
        var withoutRetries = findings.FindAll(f =>
            f is { Rule.Use: RequiredUse.FailingCall, Condition: null, Properties.MissedException: null }
        );
        var head =
            singles.Count > 1 ? DescribeSingleInstances(singles)
            : withoutRetries.Count > 1 ? DescribeClientsWithoutRetries(withoutRetries)
            : DescribeOne(findings[0], head: null);
        var all = findings.Except(head.Findings).Concat(clients).ToList();

        // The failure of a server adds nothing to the crash that is its cause.
        var causedByCrash = findings.SelectMany(crash => crash.PartOf ?? []).ToHashSet();
        var others = all.FindAll(other => !causedByCrash.Contains(other.Fingerprint));

        // Each rule of the block gets a part before any gets a second, and findings that repeat a line and a rule get none.
        var distinct = others
            .Prepend(findings[0])
            .DistinctBy(f => (f.RuleId, f.PrimaryEvidence?.At, f.Fix, f.CallPath?.Entry))
            .Intersect(others)
            .ToList();
        var shown = distinct.DistinctBy(finding => finding.RuleId).Union(distinct.Take(MaxParts - 1)).Take(MaxParts).ToList();
        var omitted = others.Except(shown).ToList();
        var omittedNames = GetUniqueNames(omitted, findings, finding => finding.NodeName);
        return head with
        {
            Others = all,
            Parts = [.. others.Intersect(shown).Select(finding => DescribeOne(finding, head))],
            Omitted = omitted.Count == 0 ? null : $"{omitted.Count} more: {FormatNames(omittedNames)}.",
        };
    }

    /// <summary>Returns the distinct names of findings. A name includes its owner if another owner has a namesake in the block.</summary>
    /// <param name="findings">The findings to name.</param>
    /// <param name="block">The findings of the block.</param>
    /// <param name="getKey">Returns what namesakes have in common.</param>
    private IEnumerable<string> GetUniqueNames(List<Finding> findings, List<Finding> block, Func<Finding, string> getKey)
    {
        var owners = block.DistinctBy(finding => (getKey(finding), GetOwner(finding))).ToLookup(getKey, GetOwner);
        var names =
            from finding in findings
            let owner = GetOwner(finding)
            select owners[getKey(finding)].Any(other => other != owner) ? $"{GetName(finding)} in {owner}" : GetName(finding);
        return names.Distinct();
    }

    private static string FormatNames(IEnumerable<string> names)
    {
        string[] all = [.. names];
        return Phrases.FormatToFit(MaxListLength, Math.Min(MaxNames, all.Length), count => Phrases.FormatAll(all, count));
    }

    private static string FormatFix(Finding finding) => $"Fix: {FindingText.DescribeAction(finding)}";

    /// <summary>Describes a finding. A part of a block leaves out the consequence and the fix that its head states.</summary>
    private Risk DescribeOne(Finding finding, Risk? head)
    {
        var row = _rowsByFinding[finding.Fingerprint].FirstOrDefault();
        var first = head?.Findings[0];
        var loss = row is { Loss: { Kind: LossKind.Outage, BlocksRestart: false, Certain.Routes: > 0 } }
            ? table.DescribeLoss(row)
            : null;
        var text =
            !finding.IsAboutFailure && finding.Consequence == first?.Consequence
                ? finding.Problem
                : FindingText.Summarize(finding, loss);
        var owner =
            first is not null && GetOwner(first) != GetOwner(finding) && finding.Rule == first.Rule
                ? $"In {GetOwner(finding)}: "
                : "";
        return new(
            [finding],
            owner + NameServer(text, row),
            [.. FindingText.GetLines(finding).Take(finding.RuleId == head?.RuleId ? 1 : int.MaxValue)],
            [.. new[] { FormatFix(finding) }.Except(head?.Fixes ?? [])]
        );
    }

    /// <summary>Gives the server of a row the name that it has in the table of dependencies.</summary>
    private string NameServer(string text, FailureModeRow? row) =>
        row is not null && table.Names.Find(row) is { } name
            ? text.Replace($"'{row.Name}'", $"'{name}'", StringComparison.Ordinal)
            : text;

    /// <summary>Describes clients that lack retries as one decision with one fix, first those that fail the most routes.</summary>
    private Risk DescribeClientsWithoutRetries(List<Finding> findings)
    {
        findings = [.. findings.OrderByDescending(finding => finding.CallPath?.EntryCount)];
        var (clients, effect) = findings[0].Properties.IsDatabase
            ? ("database clients", "Their queries fail during a failover.")
            : ("clients", "A short outage fails their calls.");
        var actions = findings.Select(FindingText.DescribeAction).Distinct().ToList();
        return new(
            findings,
            $"{findings.Count} {clients} do not retry: {FormatNames(GetUniqueNames(findings, findings, GetName))}. {effect}",
            [.. findings.SelectMany(finding => FindingText.GetLines(finding).Take(1)).DistinctBy(line => line.At).Take(MaxParts)],
            [$"Fix: {(actions is [var only] ? only : "add retries, and repeat a write only if it was not sent.")}"]
        );
    }

    /// <summary>Describes components whose only problem is that they run one instance in one sentence.</summary>
    private Risk DescribeSingleInstances(List<Finding> findings)
    {
        var namesakes = findings.ToLookup(finding => finding.NodeName);
        var namesakesInTarget = findings.ToLookup(finding => (finding.NodeName, finding.TargetId));
        var effect = findings.Exists(finding => finding.Properties.ComponentKind?.IsStore() == true)
            ? "what uses it is down"
            : "it is down, and so are its callers";
        var byFix = findings.ToLookup(FindingText.DescribeAction);
        var fixes = byFix.Take(MaxParts).Select(same => $"Fix for {FormatNames(same.Select(GetUniqueName))}: {same.Key}");
        return new(
            findings,
            $"{FormatNames(findings.Select(GetUniqueName))} each run 1 instance. If one fails, {effect}.",
            [.. findings.SelectMany(finding => FindingText.GetLines(finding).Take(1)).DistinctBy(line => line.At).Take(MaxParts)],
            byFix.Count switch
            {
                1 => [FormatFix(findings[0])],
                <= MaxParts => [.. fixes],
                _ => [.. fixes, "Fix for the others: see 'spof explain NAME'."],
            }
        );

        string GetUniqueName(Finding finding) =>
            (namesakes[finding.NodeName].Count(), namesakesInTarget[(finding.NodeName, finding.TargetId)].Count()) switch
            {
                (1, _) => NameServer(GetName(finding), _rowsByFinding[finding.Fingerprint].FirstOrDefault()),
                (_, 1) => $"{GetName(finding)} in {GetOwner(finding)}",
                _ => $"'{finding.NodeId}'",
            };
    }

    private string GetOwner(Finding finding) =>
        finding.TargetId is { } id ? _targets.GetShortName(id) : new NodeId(finding.Properties.ProjectId ?? "").Name;
}
