namespace Spof.Linking;

/// <summary>Warnings of code rules that are true and, by what only the whole repository shows, minor.</summary>
internal sealed class MinorFindings(IEnumerable<CodeProject> deployed)
{
    private readonly ILookup<string, EntryKind> _callers = deployed.SelectMany(p => p.Entries)
        .SelectMany(e => e.Needs, (e, need) => (need.Dependency, e.Kind)).ToLookup(n => n.Dependency, n => n.Kind, StringComparer.Ordinal);

    public CodeFinding Weigh(CodeFinding finding) =>
        finding.Level == FindingLevel.Warning && !finding.Properties.ContainsKey(CodeFinding.LevelStated) && WhyMinor(finding) is { } reason
            ? finding with { Level = FindingLevel.Note, Message = $"{finding.Message} {reason}" } : finding;

    private string? WhyMinor(CodeFinding finding) => finding.RuleId switch
    {
        "SPOF3001" or "SPOF3006" when _callers[finding.NodeId].Distinct().ToArray() is [EntryKind.Background] => "Only work in the background calls it.",
        "SPOF2006" when SideFolders.PurposeOf(finding.Evidence[0].At.Path) == Purpose.Example => "A sample does so to run without a server.",
        _ => null,
    };
}
