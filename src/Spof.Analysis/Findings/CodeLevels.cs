namespace Spof.Analysis.Findings;

/// <summary>The level of what a code rule found, by what only the whole system shows. One that the user has set stays.</summary>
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
                "the severity that an .editorconfig or the project gives the rule"
            ),
            { IsReplicated: true } => JudgedLevel.Warning("several instances run already"),
            { Level: FindingLevel.Warning } when WhyMinor(finding) is { } reason => JudgedLevel.Note(reason),
            _ => new(finding.Level, "the severity of the rule, or the one that an .editorconfig gives it"),
        };

    private string? WhyMinor(CodeFinding finding) =>
        finding.RuleId switch
        {
            "SPOF3001" or "SPOF3006" when _callers[finding.NodeId].ToArray() is [EntryKind.Background] =>
                "only work in the background calls it",
            "SPOF2006" when SideFolders.PurposeOf(finding.Evidence[0].At.Path) == Purpose.Example =>
                "a sample does so to run without a server",
            "SPOF5002" when !system.IsProductionRead && system.Gaps.Any(g => g.Deploys is not null) =>
                "what deploys the program is not read, so nothing shows that a probe asks",
            "SPOF5002" when finding.IsUnprobed => "what deploys the program has no probe that asks a path",
            _ => null,
        };
}
