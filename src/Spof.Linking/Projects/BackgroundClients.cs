namespace Spof.Linking;

/// <summary>Clients that only hosted services of the deployed programs call: no request and no message waits for them, so how they are set up is a note.</summary>
internal sealed class BackgroundClients(IEnumerable<CodeProject> deployed)
{
    private readonly ILookup<string, EntryKind> _callers = deployed.SelectMany(p => p.Entries)
        .SelectMany(e => e.Needs, (e, need) => (need.Dependency, e.Kind)).ToLookup(n => n.Dependency, n => n.Kind, StringComparer.Ordinal);

    public CodeFinding Weigh(CodeFinding finding) =>
        finding is { RuleId: "SPOF3001" or "SPOF3006", Level: FindingLevel.Warning } && _callers[finding.NodeId].Distinct().ToArray() is [EntryKind.Background]
            ? finding with { Level = FindingLevel.Note, Message = finding.Message + " Only work in the background calls it." }
            : finding;
}
