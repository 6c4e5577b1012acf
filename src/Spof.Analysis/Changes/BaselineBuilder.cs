using Spof.Analysis.Findings;

namespace Spof.Analysis.Changes;

/// <summary>Creates a baseline from an assessment.</summary>
public static class BaselineBuilder
{
    /// <summary>Returns the data that a later scan compares against. Findings about a change are excluded.</summary>
    public static Baseline Build(Assessment assessment)
    {
        var system = assessment.System;
        TargetState[] targets = [.. system.JudgedTargets.Select(t => new TargetState(t))];
        return new(
            [.. GetFindings(assessment)],
            [.. system.JudgedTargets.SelectMany(t => t.EntryPoints, (t, e) => new KnownEntryPoint(t.Id, e.Id, e.Name, e.Routes))],
            [.. system.Targets.Where(t => t.Kind != TargetKind.Code).Select(DescribeTarget)],
            [.. targets.SelectMany(t => t.Components).Select(c => c.Facts)],
            [.. targets.SelectMany(t => t.Unresolved).Select(a => a.Facts)],
            [.. system.Gaps.Where(g => g.IsError).Select(g => g.At.Path).Distinct()],
            [.. GetUnreadInputs(system).Select(g => g.Reason).Distinct()]
        )
        {
            Source = assessment,
        };
    }

    /// <summary>Returns the gaps for unread inputs that may declare a component.</summary>
    internal static IEnumerable<Gap> GetUnreadInputs(SystemModel system) =>
        system.Gaps.Where(g =>
            g is { Kind: not GapKind.Note, Subject: not (GapSubject.Packages or GapSubject.ProjectStatement) }
        );

    /// <summary>Returns the findings, sorted by rule and node.</summary>
    internal static IEnumerable<KnownFinding> GetFindings(Assessment assessment)
    {
        var instances = assessment
            .System.JudgedTargets.SelectMany(t => t.Components, (t, c) => (Key: ((string?)t.Id, c.Id), c.Instances.Min))
            .DistinctBy(c => c.Key)
            .ToDictionary();
        return assessment
            .JudgedFindings.Where(f => !ChangeRules.Contains(f.RuleId))
            .Select(f => new KnownFinding(
                f.RuleId,
                f.NodeId,
                f.NodeName,
                f.TargetId,
                f.Class,
                f.Level,
                f.IsAccepted,
                instances.GetValueOrDefault((f.TargetId, f.NodeId)),
                f.Place?.At.Path,
                f.Stops,
                f.Fingerprint
            )
            {
                CheckedDependencies = int.TryParse(
                    f.Properties.GetValueOrDefault(WeaknessFindings.CheckedDependencies),
                    out var count
                )
                    ? count
                    : null,
            })
            .OrderBy(f => f.RuleId, StringComparer.Ordinal)
            .ThenBy(f => f.NodeId, StringComparer.Ordinal)
            .ThenBy(f => f.Fingerprint, StringComparer.Ordinal);
    }

    private static KnownTarget DescribeTarget(DeploymentTarget target) =>
        target.Role == TargetRole.Judged
            ? new(target.Id, IsAnalyzed: true, [.. target.Unknowns.Select(u => u.What).Distinct()])
            : new(target.Id, IsAnalyzed: false, []);
}
