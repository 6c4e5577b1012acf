using Spof.Text;

namespace Spof.Analysis.Acceptances;

/// <summary>Marks the findings whose risk was accepted. They stay in the result and reopen when the acceptance expires.</summary>
internal static class RiskAcceptance
{
    /// <summary>
    /// The number of days after expiry during which a finding is at most a warning, so that a build does not break without
    /// notice.
    /// </summary>
    private const int GraceDays = 14;

    /// <summary>The key used in place of a target ID for code findings that belong to no target.</summary>
    private const string CodeAlone = "";

    public static Assessment Apply(Assessment assessment, AcceptedRisks risks, DateOnly today)
    {
        var findings = assessment.Findings.ToArray();
        var remarks = risks.Remarks.ToList();
        var nodes = NodesByTarget(assessment);
        var taken = new Dictionary<int, RiskEntry>();
        foreach (var entry in risks.Entries)
        {
            try
            {
                if (
                    Note(entry, Accept(assessment, findings, taken, nodes, entry, today)) is { } note
                    && !(note.IsStale && (risks.IsAskedInPart || IsAboutChange(entry)))
                )
                {
                    remarks.Add(note);
                }
            }
            catch (SettingsException problem)
            {
                remarks.Add(AcceptedRisks.Void(problem));
            }
        }

        for (var i = 0; i < findings.Length && !risks.IsIgnored; i++)
        {
            if (!taken.ContainsKey(i) && findings[i].Stated is { } stated)
            {
                try
                {
                    findings[i] = With(findings[i], StatedRisk.RiskOfStated(stated, findings[i], today), today);
                }
                catch (SettingsException problem)
                {
                    remarks.Add(AcceptedRisks.Void(problem));
                }
            }
        }

        return assessment with
        {
            Findings = [.. findings],
            System = assessment.System with
            {
                Remarks = [.. assessment.System.Remarks.Concat(remarks).Distinct().OrderBy(r => r.At)],
            },
        };
    }

    /// <summary>Applies one risk entry to the findings that it matches.</summary>
    /// <returns>
    /// The number of matching findings, the affected entry points that the entry does not cover, and an earlier entry that
    /// matches the same finding.
    /// </returns>
    private static (int Found, ImmutableArray<string> LeftOut, RiskEntry? Other) Accept(
        Assessment assessment,
        Finding[] findings,
        Dictionary<int, RiskEntry> taken,
        Dictionary<string, NamedNode[]> nodes,
        RiskEntry entry,
        DateOnly today
    )
    {
        var meant = new Dictionary<string, ImmutableArray<string>>(StringComparer.Ordinal);
        var about = new List<int>();
        for (var i = 0; i < findings.Length; i++)
        {
            if (
                IsAbout(findings[i], entry)
                && (
                    entry.Node is not { } node
                    || findings[i].NodeId == node
                    || MeantIn(findings[i].TargetId ?? CodeAlone).Contains(findings[i].NodeId)
                )
            )
            {
                about.Add(i);
            }
        }

        if (entry.Rule is null && about.Count > 1)
        {
            throw new SettingsException(entry.At, $"'finding' {entry.Finding} matches {about.Count} findings; use more digits");
        }

        var leftOut = ImmutableArray.CreateBuilder<string>();
        RiskEntry? other = null;
        foreach (var i in about)
        {
            var open = StopsBeyond(assessment.System, findings[i], entry).ToArray();
            leftOut.AddRange(open);
            if (open.Length > 0)
            {
                continue;
            }

            var isRepeated = taken.TryGetValue(i, out var earlier);
            other ??= earlier;
            if (!isRepeated || entry.Until > earlier!.Until)
            {
                taken[i] = entry;
                findings[i] = With(assessment.Findings[i], entry, today);
            }
        }

        return (about.Count, leftOut.ToImmutable(), other);

        ImmutableArray<string> MeantIn(string target)
        {
            var ids = meant.GetOrAdd(target, _ => NodeNames.Find(nodes[target], entry.Node!));
            if (ids.Length > 1)
            {
                throw new SettingsException(
                    entry.At,
                    $"'node' {entry.Node} matches several components{(target.Length > 0 ? " of " + target : "")}: {string.Join(", ", ids)}"
                );
            }

            return ids;
        }
    }

    private static Remark? Note(RiskEntry entry, (int Found, ImmutableArray<string> LeftOut, RiskEntry? Other) accepted)
    {
        if (accepted.Found == 0)
        {
            return new Remark(
                entry.At,
                $"the acceptance of {entry.Subject} is stale: there is no such finding; remove the entry",
                IsError: false
            )
            {
                IsStale = true,
            };
        }

        if (accepted.LeftOut.Length > 0)
        {
            return new Remark(
                entry.At,
                $"the acceptance of {entry.Subject} does not cover {string.Join(", ", accepted.LeftOut.Distinct())}; the finding stays open",
                IsError: false
            );
        }

        if (accepted.Other is { } other)
        {
            return new Remark(
                entry.At,
                $"the acceptance of {entry.Subject} repeats that of {other.Subject} ({other.At}); the later expiry date applies",
                IsError: false
            );
        }

        return null;
    }

    /// <summary>
    /// Returns true if the entry accepts a finding that only a baseline comparison reports. A plain scan cannot tell whether
    /// such an entry is stale.
    /// </summary>
    private static bool IsAboutChange(RiskEntry entry) => entry.Rule is { } rule && ChangeRules.Contains(rule.ToUpperInvariant());

    private static bool IsAbout(Finding finding, RiskEntry entry) =>
        (entry.Finding is null || finding.Fingerprint.StartsWith(entry.Finding, StringComparison.OrdinalIgnoreCase))
        && (entry.Rule is null || finding.RuleId.Equals(entry.Rule, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Returns the nodes that an entry can refer to in each target. This includes the nodes of double failures and code findings,
    /// which are not components.
    /// </summary>
    private static Dictionary<string, NamedNode[]> NodesByTarget(Assessment assessment)
    {
        var targets = assessment.System.Targets.ToDictionary(t => t.Id, StringComparer.Ordinal);
        return assessment
            .Findings.GroupBy(f => f.TargetId ?? CodeAlone, StringComparer.Ordinal)
            .ToDictionary(
                g => g.Key,
                g =>
                    (targets.TryGetValue(g.Key, out var target) ? NamedNode.AllInTarget(target) : [])
                        .Concat(g.Select(f => new NamedNode(f.NodeId, f.NodeName, [])))
                        .DistinctBy(n => n.Id)
                        .ToArray(),
                StringComparer.Ordinal
            );
    }

    /// <summary>Returns the names of the entry points that the finding takes down and that the entry does not cover.</summary>
    private static IEnumerable<string> StopsBeyond(SystemModel system, Finding finding, RiskEntry entry)
    {
        var entryPoints = system.Targets.FirstOrDefault(t => t.Id == finding.TargetId)?.EntryPoints ?? [];
        return entry.EntryPoints.IsEmpty
            ? []
            : finding
                .Stops.Select(id => (Id: id, Name: entryPoints.FirstOrDefault(e => e.Id == id)?.Name ?? id))
                .Where(e => !entry.EntryPoints.Contains(e.Id) && !entry.EntryPoints.Contains(e.Name))
                .Select(e => e.Name);
    }

    private static Finding With(Finding finding, RiskEntry entry, DateOnly today)
    {
        var late = today.DayNumber - entry.Until.DayNumber;
        var state = late switch
        {
            <= 0 => AcceptanceState.Accepted,
            <= GraceDays => AcceptanceState.Grace,
            _ => AcceptanceState.Expired,
        };
        var accepted = finding with
        {
            Acceptance = new Acceptance(state, entry.Owner, entry.Reason, entry.Until, entry.Ticket, entry.At)
            {
                EndsSoon = late is <= 0 and > -GraceDays,
            },
            Message =
                state == AcceptanceState.Accepted
                    ? finding.Message
                    : Findings.Messages.Limit($"{finding.Message} Its acceptance expired on {entry.Until:yyyy-MM-dd}."),
        };
        if (state == AcceptanceState.Grace && finding.Level > FindingLevel.Warning)
        {
            return accepted with
            {
                Level = FindingLevel.Warning,
                LevelReason = $"not an error for {GraceDays} days after its acceptance expired",
            };
        }

        return accepted;
    }
}
