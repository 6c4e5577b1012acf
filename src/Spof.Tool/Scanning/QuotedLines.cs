using System.Collections.Immutable;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Tool.Scanning;

/// <summary>
/// Finds the text beside a location that describes that line instead of quoting it, as for a default. The line
/// itself is not shown, because a manifest can hold a secret anywhere.
/// </summary>
/// <param name="readFile">Returns the text of a scanned file, or null if it is not on disk.</param>
internal sealed class QuotedLines(Func<string, string?> readFile)
{
    private readonly Dictionary<string, string[]?> _linesByPath = [];

    public Assessment MarkDescriptions(Assessment assessment) =>
        assessment with
        {
            Findings = [.. assessment.Findings.Select(f => f.Level >= FindingLevel.Warning ? Mark(f) : f)],
        };

    private static string Normalize(string text) =>
        string.Concat(text.Where(c => !char.IsWhiteSpace(c) && c is not ('"' or '\'')));

    private Finding Mark(Finding finding)
    {
        var lines = finding is { KeyEvidence.IsEmpty: true, PrimaryEvidence: { } primary } ? [primary] : finding.KeyEvidence;
        ImmutableArray<Evidence> described = [.. lines.Where(IsDescription)];
        return described.IsEmpty ? finding : FindingDecider.Decide(finding, finding.Status with { DescribedLines = described });
    }

    private bool IsDescription(Evidence evidence) =>
        evidence is { Layer: not EvidenceLayer.Code, At: var (path, number, _), Text: not ("" or IgnoredFiles.Placeholder) }
        && _linesByPath.GetOrAdd(path, _ => readFile(path)?.Split('\n'))?.ElementAtOrDefault(number - 1) is { } line
        && !Normalize(line).Contains(Normalize(evidence.Text), StringComparison.Ordinal);
}
