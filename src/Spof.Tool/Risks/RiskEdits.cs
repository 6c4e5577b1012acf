using System.Text.RegularExpressions;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Risks;

/// <summary>Edits risk acceptances in the text of a file and leaves the rest of the text unchanged.</summary>
internal static partial class RiskEdits
{
    /// <summary>
    /// Formats an entry for <c>.spof/risks.yml</c>. It includes the rule and node so readers can identify the finding.
    /// </summary>
    public static string FormatRisksFileEntry(Finding finding, DeclaredAcceptance acceptance, IReadOnlyList<string> entryPoints)
    {
        var entryPointsLine =
            entryPoints.Count > 0 ? $"  entryPoints: [{string.Join(", ", entryPoints.Select(QuoteYamlString))}]\n" : "";
        var ticketLine = acceptance.Ticket is null ? "" : $"  ticket: {QuoteYamlString(acceptance.Ticket)}\n";
        return $"- finding: \"{finding.Fingerprint}\"\n  rule: {finding.RuleId}\n  node: {QuoteYamlString(finding.NodeId)}\n"
            + entryPointsLine
            + $"  owner: {QuoteYamlString(acceptance.Owner!)}\n  reason: {QuoteYamlString(acceptance.Reason!)}\n  until: {acceptance.Until}\n"
            + ticketLine;
    }

    /// <summary>Formats a <c>spof:accept</c> comment for the manifest line of a finding.</summary>
    /// <exception cref="UserError">The finding is not located in a manifest that supports comments.</exception>
    public static string FormatInlineComment(Finding finding, DeclaredAcceptance acceptance)
    {
        var commentPrefix =
            finding.PrimaryEvidence is not { Layer: EvidenceLayer.Manifest, At: var at } || at != at.GetPositionOnDisk()
                ? null
                : Path.GetExtension(at.Path).ToLowerInvariant() switch
                {
                    ".bicep" or ".cs" => "//",
                    ".json" or ".template" => null,
                    _ => "#",
                };
        if (commentPrefix is null)
        {
            throw new UserError(
                $"{finding.PrimaryEvidence?.At} does not support an inline acceptance. Omit --where{(finding.TargetId is null ? ", or add [AcceptSpof] there" : "")}."
            );
        }

        return $"{commentPrefix} spof:accept {finding.RuleId} until={acceptance.Until} owner={QuoteIfNeeded(acceptance.Owner!)}{(acceptance.Ticket is null ? "" : " ticket=" + QuoteIfNeeded(acceptance.Ticket))} -- {SafeText.MakeSafe(acceptance.Reason!, 1000)}";

        static string QuoteIfNeeded(string text) =>
            SafeText.MakeSafe(text).Replace('"', '\'') is var safe && safe.Contains(' ') ? $"\"{safe}\"" : safe;
    }

    /// <summary>
    /// Returns the text with a new expiry date for one acceptance, which may be a YAML entry, comment or attribute.
    /// </summary>
    /// <exception cref="UserError">The current expiry date is not found at the location of the acceptance.</exception>
    public static string ReplaceExpiryDate(string text, Acceptance acceptance, DateOnly until)
    {
        var start = text.Split('\n').Take(acceptance.At.Line - 1).Sum(line => line.Length + 1);
        return
            GetExpiryDateRegex().Match(text, Math.Min(start, text.Length)).Groups["day"] is var day
            && day.Value == $"{acceptance.Until:O}"
            ? $"{text[..day.Index]}{until:O}{text[(day.Index + day.Length)..]}"
            : throw new UserError($"The expiry date was not found at {acceptance.At}. Change it by hand.");
    }

    /// <summary>Returns the text without the acceptance that starts at a line, or null if that line has other content.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="line">The one-based line number.</param>
    /// <param name="isRisksFile">True for <c>.spof/risks.yml</c>, whose items are acceptances. Other files only lose comments.</param>
    public static string? RemoveAcceptance(string text, int line, bool isRisksFile)
    {
        var lines = text.Split('\n').ToList();
        var first = lines[line - 1].TrimStart();
        var indent = lines[line - 1].Length - first.Length;
        var count = 1;
        if (isRisksFile && first.StartsWith("- ", StringComparison.Ordinal))
        {
            count += lines.Skip(line).TakeWhile(l => l.Length - l.TrimStart().Length > indent || l.Trim().Length == 0).Count();
        }
        else if (!first.StartsWith('#') && !first.StartsWith("//", StringComparison.Ordinal))
        {
            return null;
        }

        lines.RemoveRange(line - 1, count);
        return string.Join('\n', lines) + (lines.Count > 0 && lines.Count < line ? "\n" : "");
    }

    [GeneratedRegex("""\buntil["']?\s*[:=]\s*["']?(?<day>\d{4}-\d\d-\d\d)""", RegexOptions.IgnoreCase)]
    private static partial Regex GetExpiryDateRegex();
}
