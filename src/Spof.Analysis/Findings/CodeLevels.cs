namespace Spof.Analysis.Findings;

/// <summary>
/// Adjusts the severity of a code finding with facts about the whole system. A severity that the user configured is kept.
/// </summary>
internal sealed class CodeLevels(SystemModel system)
{
    private readonly ILookup<string, EntryKind> _callers = (
        from target in system.Targets
        where target is { Role: TargetRole.Judged, Kind: not TargetKind.Code }
        from id in target.Components.SelectMany(c => c.Projects)
        join project in system.Projects on id equals project.Id
        from entry in project.Entries
        from need in entry.Needs
        select (need.Dependency, entry.Kind)
    )
        .Distinct()
        .ToLookup(n => n.Dependency, n => n.Kind, StringComparer.Ordinal);

    public JudgedLevel LevelOf(CodeFinding finding) =>
        finding switch
        {
            _ when finding.Properties.ContainsKey(CodeFinding.LevelStated) => new(
                finding.Level,
                "an .editorconfig or the project sets this severity"
            ),
            { IsReplicated: true } => JudgedLevel.Warning("several instances already run"),
            { Level: FindingLevel.Warning } when WhyMinor(finding) is { } reason => JudgedLevel.Note(reason),
            _ => new(finding.Level, "it is the severity of the rule, or an .editorconfig sets it"),
        };

    private string? WhyMinor(CodeFinding finding) =>
        finding.RuleId switch
        {
            _ when finding.Mitigation is { } mitigation => mitigation,
            "SPOF3001" or "SPOF3015" when _callers[finding.NodeId].ToArray() is [EntryKind.Background] =>
                "only background work calls it",
            "SPOF2006" when SideFolders.PurposeOf(finding.Evidence[0].At.Path) == Purpose.Example =>
                "a sample uses it to run without a server",
            "SPOF5002" when !system.IsProductionRead && system.Gaps.Any(g => g.Deploys is not null) =>
                "the deployment was not read, so no probe is known",
            "SPOF5002" when finding.IsUnprobed => "the deployment has no HTTP probe",
            _ => null,
        };
}
