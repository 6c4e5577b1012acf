using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Acceptances;

/// <summary>Marks the findings whose risk was accepted. They stay in the result and reopen when the acceptance expires.</summary>
internal static class RiskAcceptance
{
    /// <summary>The key used in place of a target ID for code findings that belong to no target.</summary>
    private const string NoTargetKey = "";

    public static Assessment Apply(Assessment assessment, AcceptedRisks risks, DateOnly today)
    {
        var findings = assessment.Findings.ToArray();
        var remarks = risks.Remarks.ToList();
        var nodes = GetNamedNodesByTarget(assessment);
        var entryByFindingIndex = new Dictionary<int, RiskEntry>();
        foreach (var entry in risks.Entries.SelectMany(stored => Changes.ComponentStateMigration.Migrate(stored, assessment)))
        {
            try
            {
                var result = ApplyEntry(assessment, findings, entryByFindingIndex, nodes, entry, today);
                if (CreateEntryRemark(entry, result) is not { } remark)
                {
                    continue;
                }

                var mayMatchInAnotherScan = remark.IsStale && (risks.IsPartialAnalysis || IsForChangeRule(entry));
                if (!mayMatchInAnotherScan)
                {
                    remarks.Add(remark);
                }
            }
            catch (SettingsException problem)
            {
                remarks.Add(AcceptedRisks.CreateInvalidEntryRemark(problem));
            }
        }

        for (var i = 0; i < findings.Length && !risks.ShouldIgnoreAcceptances; i++)
        {
            if (!entryByFindingIndex.ContainsKey(i) && findings[i].Stated is { } inlineAcceptance)
            {
                try
                {
                    findings[i] = ApplyAcceptance(
                        findings[i],
                        InlineAcceptanceConverter.ToRiskEntry(inlineAcceptance, findings[i], today),
                        today
                    );
                }
                catch (SettingsException problem)
                {
                    remarks.Add(AcceptedRisks.CreateInvalidEntryRemark(problem));
                }
            }
        }

        var wholes = findings.ToLookup(finding => finding.Fingerprint);
        return assessment with
        {
            Findings = [.. findings.Select(finding => InheritAcceptance(finding, wholes))],
            System = assessment.System with
            {
                Remarks = [.. assessment.System.Remarks.Concat(remarks).Distinct().OrderBy(r => r.At)],
            },
        };
    }

    /// <summary>Accepts a part for as long as all findings that it is part of are accepted, unless it has its own acceptance.</summary>
    private static Finding InheritAcceptance(Finding part, ILookup<string, Finding> wholes)
    {
        var acceptances = (part.PartOf ?? []).SelectMany(id => wholes[id], (_, whole) => whole.Acceptance).ToList();
        if (part.Acceptance is not null || acceptances.Count == 0 || acceptances.Contains(null))
        {
            return part;
        }

        return ApplyAcceptance(part, acceptances.MinBy(acceptance => acceptance!.Until)!);
    }

    /// <summary>Applies one risk entry to the findings that it matches.</summary>
    /// <returns>
    /// The number of matching findings, the affected entry points that the entry does not cover, and an earlier entry that
    /// matches the same finding.
    /// </returns>
    private static (int MatchCount, ImmutableArray<string> UncoveredEntryPoints, RiskEntry? Duplicate) ApplyEntry(
        Assessment assessment,
        Finding[] findings,
        Dictionary<int, RiskEntry> entryByFindingIndex,
        Dictionary<string, NamedNode[]> nodes,
        RiskEntry entry,
        DateOnly today
    )
    {
        var nodeIdsByTarget = new Dictionary<string, ImmutableArray<string>>(StringComparer.Ordinal);
        var matchingIndexes = new List<int>();
        for (var i = 0; i < findings.Length; i++)
        {
            if (IsFingerprintAndRuleMatch(findings[i], entry) && IsNodeMatch(findings[i]))
            {
                matchingIndexes.Add(i);
            }
        }

        if (entry.Rule is null && matchingIndexes.Count > 1)
        {
            throw new SettingsException(
                entry.Location,
                $"'finding' {entry.FingerprintPrefix} matches {matchingIndexes.Count} findings; use more digits"
            );
        }

        var uncoveredEntryPoints = ImmutableArray.CreateBuilder<string>();
        RiskEntry? duplicate = null;
        foreach (var i in matchingIndexes)
        {
            var uncovered = GetUncoveredEntryPoints(assessment.System, findings[i], entry).ToArray();
            uncoveredEntryPoints.AddRange(uncovered);
            if (uncovered.Length > 0)
            {
                continue;
            }

            var isRepeated = entryByFindingIndex.TryGetValue(i, out var earlier);
            duplicate ??= earlier;
            if (!isRepeated || entry.ExpiryDate > earlier!.ExpiryDate)
            {
                entryByFindingIndex[i] = entry;
                findings[i] = ApplyAcceptance(assessment.Findings[i], entry, today);
            }
        }

        return (matchingIndexes.Count, uncoveredEntryPoints.ToImmutable(), duplicate);

        bool IsNodeMatch(Finding finding) =>
            entry.Node is not { } node
            || finding.NodeId == node
            || ResolveNodeIds(finding.TargetId ?? NoTargetKey).Contains(finding.NodeId);
        ImmutableArray<string> ResolveNodeIds(string target)
        {
            var ids = nodeIdsByTarget.GetOrAdd(target, _ => NodeNameResolver.FindMatchingIds(nodes[target], entry.Node!));
            if (ids.Length > 1)
            {
                throw new SettingsException(
                    entry.Location,
                    $"'node' {entry.Node} matches several components{(target.Length > 0 ? " of " + target : "")}: {string.Join(", ", ids)}"
                );
            }

            return ids;
        }
    }

    private static SettingRemark? CreateEntryRemark(
        RiskEntry entry,
        (int MatchCount, ImmutableArray<string> UncoveredEntryPoints, RiskEntry? Duplicate) result
    )
    {
        if (result.MatchCount == 0)
        {
            return new SettingRemark(
                entry.Location,
                $"the acceptance of {entry.FindingDescription} is stale: there is no such finding; remove the entry",
                IsError: false
            )
            {
                IsStale = true,
            };
        }

        if (result.UncoveredEntryPoints.Length > 0)
        {
            var uncoveredNames = string.Join(", ", result.UncoveredEntryPoints.Distinct());
            return new SettingRemark(
                entry.Location,
                $"the acceptance of {entry.FindingDescription} does not cover {uncoveredNames}; the finding stays open",
                IsError: false
            );
        }

        if (result.Duplicate is { } other)
        {
            return new SettingRemark(
                entry.Location,
                $"the acceptance of {entry.FindingDescription} repeats that of {other.FindingDescription} ({other.Location}); the later expiry date applies",
                IsError: false
            );
        }

        return null;
    }

    /// <summary>
    /// Returns true if the entry accepts a finding that only a baseline comparison reports. A plain scan cannot tell whether
    /// such an entry is stale.
    /// </summary>
    private static bool IsForChangeRule(RiskEntry entry) =>
        entry.Rule is { } rule && RuleIds.IsChangeRule(rule.ToUpperInvariant());

    private static bool IsFingerprintAndRuleMatch(Finding finding, RiskEntry entry) =>
        (
            entry.FingerprintPrefix is null
            || finding.Fingerprint.StartsWith(entry.FingerprintPrefix, StringComparison.OrdinalIgnoreCase)
        ) && (entry.Rule is null || finding.RuleId.Equals(entry.Rule, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Returns the nodes that an entry can refer to in each target. This includes the nodes of startup cycles and code findings,
    /// which are not components.
    /// </summary>
    private static Dictionary<string, NamedNode[]> GetNamedNodesByTarget(Assessment assessment)
    {
        var targets = assessment.System.Targets.ToDictionary(t => t.Id, StringComparer.Ordinal);
        return assessment
            .Findings.GroupBy(f => f.TargetId ?? NoTargetKey, StringComparer.Ordinal)
            .ToDictionary(findings => findings.Key, GetNamedNodes, StringComparer.Ordinal);

        NamedNode[] GetNamedNodes(IGrouping<string, Finding> findings)
        {
            var targetNodes = targets.TryGetValue(findings.Key, out var target) ? NamedNode.GetAllInTarget(target) : [];
            var findingNodes = findings.Select(f => new NamedNode(f.NodeId, f.NodeName, []));
            return [.. targetNodes.Concat(findingNodes).DistinctBy(n => n.Id)];
        }
    }

    /// <summary>Returns the names of the entry points that the finding takes down and that the entry does not cover.</summary>
    private static IEnumerable<string> GetUncoveredEntryPoints(SystemModel system, Finding finding, RiskEntry entry)
    {
        var entryPoints = system.Targets.FirstOrDefault(t => t.Id == finding.TargetId)?.EntryPoints ?? [];
        return entry.EntryPoints.IsEmpty
            ? []
            : finding
                .Stops.Select(id => (Id: id, Name: entryPoints.FirstOrDefault(e => e.Id == id)?.Name ?? id))
                .Where(e => !entry.EntryPoints.Contains(e.Id) && !entry.EntryPoints.Contains(e.Name))
                .Select(e => e.Name);
    }

    private static Finding ApplyAcceptance(Finding finding, RiskEntry entry, DateOnly today)
    {
        var daysOverdue = today.DayNumber - entry.ExpiryDate.DayNumber;
        var state = daysOverdue switch
        {
            <= 0 => AcceptanceState.Accepted,
            <= SeverityPolicy.GraceDays => AcceptanceState.Grace,
            _ => AcceptanceState.Expired,
        };
        return ApplyAcceptance(
            finding,
            new(state, entry.Owner, entry.Reason, entry.ExpiryDate, entry.Ticket, entry.Location)
            {
                ExpiresSoon = daysOverdue is <= 0 and > -SeverityPolicy.GraceDays,
            }
        );
    }

    private static Finding ApplyAcceptance(Finding finding, Acceptance acceptance) =>
        FindingDecider.Decide(finding, finding.Status with { Acceptance = acceptance });
}
