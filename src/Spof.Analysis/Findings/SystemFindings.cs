using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>Runs all system rules, merges their findings with those of the code rules, and sorts them by rank.</summary>
internal static class SystemFindings
{
    public static ImmutableArray<Finding> FindInSystem(SystemModel system, IEnumerable<TargetAnalysis> targets)
    {
        var state = new CriticalStateFinder(system.Projects);
        var found = targets.SelectMany(target => FindInTarget(target, state)).ToList();

        return
        [
            .. CodeRuleFindings
                .Merge(system, found.ConvertAll(f => DowngradeForDevelopmentSetup(f, system)))
                .Select(AddTemplateValueEvidence)
                .OrderByDescending(f => f.Rank)
                .ThenBy(f => f.RuleId, StringComparer.Ordinal)
                .ThenBy(f => f.NodeId, StringComparer.Ordinal)
                .ThenBy(f => f.TargetId, StringComparer.Ordinal)
                .ThenBy(f => f.Fingerprint, StringComparer.Ordinal),
        ];
    }

    /// <summary>Returns the findings of the system rules for one target. Their messages state only the problem.</summary>
    public static List<Finding> FindInTarget(TargetAnalysis target, CriticalStateFinder state)
    {
        var evidence = new EvidenceChainBuilder(target.Index);
        var singleFailureFindings = new SingleFailureFindings(target, evidence, state).FindAll().ToList();
        return
        [
            .. new ResourceFindings(target, singleFailureFindings).FindAll(),
            .. InMemoryStateFindings.MergeWithSingleInstanceFindings([
                .. singleFailureFindings,
                .. new InMemoryStateFindings(target, state).FindAll(),
            ]),
            .. new DoubleFailureFindings(target, evidence).FindAll(),
            .. new UpdateStrategyFindings(target).FindAll(),
            .. new DefectFindings(target, singleFailureFindings).FindAll(),
            .. new DrainFindings(target).FindAll(),
            .. new ReplicationFindings(target).FindAll(),
            .. new HealthCheckFindings(target).FindAll(),
            .. new ColdStartFindings(target).FindAll(),
            .. new CapacityFindings(target, evidence).FindAll(),
            .. new AvailabilityFindings(target).FindAll(),
            .. new CallFindings(target).FindAll(),
            .. new RecoveryFindings(target).FindAll(),
        ];
    }

    /// <summary>
    /// Reduces a finding in a development setup to a note, except for third parties, which production also uses.
    /// </summary>
    private static Finding DowngradeForDevelopmentSetup(Finding finding, SystemModel system)
    {
        if (finding.Level <= FindingLevel.Note || finding.Class == FailureClass.ThirdParty)
        {
            return finding;
        }

        var target = system.Targets.FirstOrDefault(t => t.Id == finding.TargetId);
        if (GetNonProductionReason(target) is not { } reason)
        {
            return finding;
        }

        return finding with
        {
            Level = FindingLevel.Note,
            LevelReason = "this is a development setup; " + reason,
        };
    }

    private static string? GetNonProductionReason(DeploymentTarget? target) =>
        target switch
        {
            { StandsInFor: { } format } => $"{format}, which deploys production, was not read",
            { IsUnpublished: true, Kind.IsSingleHost: true } => "the Compose project is for developers",
            { IsUnpublished: true } => "the AppHost is not known to be published",
            _ => null,
        };

    /// <summary>Adds the location of the substituted value after each piece of evidence that comes from a template.</summary>
    public static Finding AddTemplateValueEvidence(Finding finding)
    {
        if (finding.Chain.All(e => e.At.ValuePosition is null))
        {
            return finding;
        }

        var chain = finding.Chain.SelectMany(e =>
            e.At.ValuePosition is { } value ? [e, e with { At = value, Text = "its value" }] : new[] { e }
        );
        return finding with { Chain = [.. chain] };
    }
}
