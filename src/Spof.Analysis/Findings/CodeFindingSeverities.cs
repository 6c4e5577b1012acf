namespace Spof.Analysis.Findings;

/// <summary>
/// Adjusts the severity of a code finding with facts about the whole system. A severity that the user configured is kept.
/// </summary>
internal sealed class CodeFindingSeverities(SystemModel system)
{
    private readonly ILookup<string, EntryKind> _callerKindsByDependency = (
        from target in system.Targets
        where target is { Role: TargetRole.Judged, Kind.HasManifests: true }
        from id in target.Components.SelectMany(c => c.Projects)
        join project in system.Projects on id equals project.Id
        from entry in project.Entries
        from dependencyUse in entry.Needs
        select (dependencyUse.Dependency, entry.Kind)
    )
        .Distinct()
        .ToLookup(n => n.Dependency, n => n.Kind, StringComparer.Ordinal);

    public SeverityDecision GetSeverity(CodeFinding finding) =>
        finding switch
        {
            _ when finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty) => new(
                finding.Level,
                "an .editorconfig or the project sets this severity"
            ),
            { IsReplicated: true } => SeverityDecision.CreateWarning("several instances already run"),
            { Level: FindingLevel.Warning } when GetDowngradeReason(finding) is { } reason => SeverityDecision.CreateNote(reason),
            _ => new(finding.Level, "it is the severity of the rule, or an .editorconfig sets it"),
        };

    private string? GetDowngradeReason(CodeFinding finding) =>
        finding.RuleId switch
        {
            _ when finding.Mitigation is { } mitigation => mitigation,
            "SPOF3001" or "SPOF3015" when _callerKindsByDependency[finding.NodeId].ToArray() is [EntryKind.Background] =>
                "only background work calls it",
            "SPOF2006" when NonProductFolders.GetPurpose(finding.Evidence[0].At.Path) == FolderPurpose.Example =>
                "a sample uses it to run without a server",
            "SPOF5002" when !system.HasProductionDeployment && system.Gaps.Any(g => g.Deploys is not null) =>
                "the deployment was not read, so no probe is known",
            "SPOF5002" when finding.HasNoHttpProbe => "the deployment has no HTTP probe",
            _ => null,
        };
}
