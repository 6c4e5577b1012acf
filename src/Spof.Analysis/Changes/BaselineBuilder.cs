using Spof.Analysis.Findings;
using Spof.Analysis.Rules;

namespace Spof.Analysis.Changes;

/// <summary>Creates a baseline from an assessment.</summary>
public static class BaselineBuilder
{
    /// <summary>Returns the data that a later scan compares against. Findings about a change are excluded.</summary>
    public static Baseline Build(Assessment assessment)
    {
        var system = assessment.System;
        TargetState[] targets = [.. system.AnalyzedTargets.Select(t => new TargetState(t))];
        ImmutableArray<BaselineFinding> findings = [.. GetFindings(assessment)];
        var entryPoints = system.AnalyzedTargets.SelectMany(
            t => t.EntryPoints,
            (t, e) => new BaselineEntryPoint(t.Id, e.Id, e.Name, e.Routes)
        );
        var manifestTargets = system.Targets.Where(t => t.Kind.HasManifests).Select(t => DescribeTarget(t, system));
        var components = targets.SelectMany(t => t.Components).Select(c => c.Facts);
        var unresolvedAddresses = targets.SelectMany(t => t.UnresolvedAddresses).Select(a => a.Facts);
        var pathsWithErrors = system
            .Gaps.Where(g => g is { IsError: true, Subject: not GapSubject.Packages })
            .Select(g => g.At.Path)
            .Distinct();
        var unreadInputIds = GetUnreadInputs(system).Select(g => g.Id).Order(StringComparer.Ordinal);
        return new(
            findings,
            [.. entryPoints],
            [.. manifestTargets],
            [.. components],
            [.. unresolvedAddresses],
            [.. pathsWithErrors],
            [.. unreadInputIds]
        )
        {
            Source = assessment,
            Packages = PackageAvailability.FromSystem(system),
            RetryingClients =
            [
                .. system
                    .Projects.SelectMany(p => p.Dependencies)
                    .Where(d => d.Resilience is { HasRetry: not false })
                    .Select(d => d.Id)
                    .Distinct(),
            ],
            Gaps = [.. CoverageGap.FindAll(assessment).Select(gap => gap.Id).Distinct()],
            UnreadHashes =
            [
                .. GetUnreadInputs(system)
                    .SelectMany(gap => (string?[])[gap.ContentHash, gap.MajorVersionHash])
                    .OfType<string>()
                    .Distinct(),
            ],
        };
    }

    /// <summary>Returns the unread inputs of a system beyond those that a baseline has.</summary>
    public static List<Gap> FindNewUnreadInputs(this Baseline baseline, SystemModel system)
    {
        var known = baseline.Unread.ToLookup(id => id);
        return
        [
            .. GetUnreadInputs(system)
                .Where(gap => !baseline.UnreadReasons.Contains(gap.Reason))
                .OrderByDescending(gap => baseline.UnreadHashes?.Contains(gap.ContentHash!))
                .GroupBy(gap => gap.Id)
                .SelectMany(same => same.Skip(known[same.Key].Count())),
        ];
    }

    /// <summary>Returns the gaps for unread inputs that may declare a component.</summary>
    internal static IEnumerable<Gap> GetUnreadInputs(SystemModel system) =>
        system.Gaps.Where(g =>
            g is { Kind: not GapKind.Note, Subject: not (GapSubject.Packages or GapSubject.ProjectStatement) }
        );

    /// <summary>Returns the findings, sorted by rule and node.</summary>
    internal static IEnumerable<BaselineFinding> GetFindings(Assessment assessment)
    {
        var instances = assessment
            .System.AnalyzedTargets.SelectMany(t => t.Components, (t, c) => (Key: ((string?)t.Id, c.Id), c.Instances.Min))
            .DistinctBy(c => c.Key)
            .ToDictionary();
        var writers = assessment.System.Projects.SelectMany(p => p.State).ToLookup(state => state.Id, state => state.Writer);
        return assessment
            .AnalyzedFindings.Where(f => f.Rule.Subject != RuleSubject.Change)
            .Select(CreateBaselineFinding)
            .OrderBy(f => f.RuleId, StringComparer.Ordinal)
            .ThenBy(f => f.NodeId, StringComparer.Ordinal)
            .ThenBy(f => f.Fingerprint, StringComparer.Ordinal);

        BaselineFinding CreateBaselineFinding(Finding finding)
        {
            var checkedDependencies = finding.Properties.GetValueOrDefault(WeakHealthCheckRule.CheckedDependenciesProperty);
            int? containerCount = finding is { Class: FailureClass.Host, Nodes.IsEmpty: false } ? finding.Nodes.Length : null;
            return new BaselineFinding(
                finding.RuleId,
                finding.NodeId,
                finding.NodeName,
                finding.TargetId,
                finding.Class,
                finding.Level,
                finding.IsAccepted,
                instances.GetValueOrDefault((finding.TargetId, finding.NodeId)),
                finding.PrimaryEvidence?.At.Path,
                finding.Stops,
                finding.Fingerprint
            )
            {
                DependencyCount = int.TryParse(checkedDependencies, out var count) ? count : containerCount,
                Client = IdentifyClient(finding) ?? IdentifyCode(finding, writers[finding.NodeId]),
            };
        }
    }

    private static string? IdentifyClient(Finding finding)
    {
        var properties = finding.Properties;
        var destination = properties.ConfigurationKey
            ?? properties.Host
            ?? properties.ServiceDescription
            ?? finding.PrimaryEvidence?.At.Path;
        return properties.ClientName is not null && properties.ProjectId is { } project ? $"{project} {destination}" : null;
    }

    /// <summary>Identifies a code finding without its class: by the route that writes its state, or else by its line.</summary>
    private static string? IdentifyCode(Finding finding, IEnumerable<string?> writers)
    {
        if (finding is not { TargetId: null, PrimaryEvidence.Text: { } line, NodeName: [_, ..] name })
        {
            return null;
        }

        var purpose = writers.Min(StringComparer.Ordinal) ?? line.Replace(name, "", StringComparison.Ordinal);
        return Fingerprints.Compute(finding.RuleId, purpose, "");
    }

    private static BaselineTarget DescribeTarget(DeploymentTarget target, SystemModel system) =>
        target.Role == TargetRole.Analyzed
            ? new(target.Id, IsAnalyzed: true, [.. target.Unknowns.Select(u => u.What).Distinct()])
            {
                IsAlternative = system.AlternativeTargetIds.Contains(target.Id),
            }
            : new(target.Id, IsAnalyzed: false, []);
}
