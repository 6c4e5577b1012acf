using System.Text.Encodings.Web;
using System.Text.Json;
using Spof.Model;

namespace Spof.Tool.Tests.Samples;

/// <summary>Represents a finding of the analyzed target in a sample's <c>expected.json</c>.</summary>
internal sealed record ExpectedFinding(
    string Rule,
    string Level,
    string Node,
    string? Class,
    string Modes,
    string[] Stops,
    string[] Chain
)
{
    private static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
    };

    public static string Write(Assessment assessment)
    {
        var findings = assessment
            .Findings.Where(f => f.TargetRole == TargetRole.Analyzed)
            .Select(FromFinding)
            .OrderBy(f => f.Rule, StringComparer.Ordinal)
            .ThenBy(f => f.Node, StringComparer.Ordinal)
            .ThenBy(f => f.Class, StringComparer.Ordinal);
        return JsonSerializer.Serialize(findings, Options) + "\n";
    }

    private static ExpectedFinding FromFinding(Finding finding) =>
        new(
            finding.RuleId,
            ToLowerCase(finding.Level.ToString()),
            finding.NodeId,
            finding.Class is { } c ? ToLowerCase(c.ToString()) : null,
            string.Join(' ', finding.Modes.Select(m => ToLowerCase(m.ToString()))),
            [.. finding.Stops],
            [.. finding.Chain.Select(e => $"{ToLowerCase(e.Layer.ToString())} {e.At}: {e.Text}")]
        );

    private static string ToLowerCase(string word) => char.ToLowerInvariant(word[0]) + word[1..];
}
