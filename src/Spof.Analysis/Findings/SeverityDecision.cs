namespace Spof.Analysis.Findings;

/// <summary>Represents the severity of a finding and the reason for it.</summary>
/// <param name="Level">The severity.</param>
/// <param name="Reason">A clause without a final period that explains why the severity is not higher.</param>
internal sealed record SeverityDecision(FindingLevel Level, string Reason)
{
    public static SeverityDecision CreateWarning(string reason) => new(FindingLevel.Warning, reason);

    public static SeverityDecision CreateNote(string reason) => new(FindingLevel.Note, reason);
}
