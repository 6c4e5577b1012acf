using System.Text.RegularExpressions;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Risks;

/// <summary>Edits risk acceptances in the text of a file and leaves the rest of the text unchanged.</summary>
internal static partial class RiskEdits
{
    /// <summary>
    /// Formats an entry for <c>.spof/risks.yml</c>. It includes the rule and node so readers can identify the finding.
    /// </summary>
    public static string Entry(Finding finding, StatedAcceptance taken, IReadOnlyList<string> entryPoints)
    {
        var entryPointsLine = entryPoints.Count > 0 ? $"  entryPoints: [{string.Join(", ", entryPoints.Select(Quoted))}]\n" : "";
        var ticketLine = taken.Ticket is null ? "" : $"  ticket: {Quoted(taken.Ticket)}\n";
        return $"- finding: \"{finding.Fingerprint}\"\n  rule: {finding.RuleId}\n  node: {Quoted(finding.NodeId)}\n"
            + entryPointsLine
            + $"  owner: {Quoted(taken.Owner!)}\n  reason: {Quoted(taken.Reason!)}\n  until: {taken.Until}\n"
            + ticketLine;
    }

    /// <summary>Formats a <c>spof:accept</c> comment for the manifest line of a finding.</summary>
    /// <exception cref="UserError">The finding is not located in a manifest that supports comments.</exception>
    public static string Comment(Finding finding, StatedAcceptance taken)
    {
        var start =
            finding.Place is not { Layer: EvidenceLayer.Manifest, At: var at } || at != at.OnDisk()
                ? null
                : Path.GetExtension(at.Path).ToLowerInvariant() switch
                {
                    ".bicep" or ".cs" => "//",
                    ".json" or ".template" => null,
                    _ => "#",
                };
        if (start is null)
        {
            throw new UserError(
                $"{finding.Place?.At} does not support an inline acceptance. Omit --where{(finding.TargetId is null ? ", or add [AcceptSpof] there" : "")}."
            );
        }

        return $"{start} spof:accept {finding.RuleId} until={taken.Until} owner={Word(taken.Owner!)}{(taken.Ticket is null ? "" : " ticket=" + Word(taken.Ticket))} -- {SafeText.MakeSafe(taken.Reason!, 1000)}";

        static string Word(string text) =>
            SafeText.MakeSafe(text).Replace('"', '\'') is var safe && safe.Contains(' ') ? $"\"{safe}\"" : safe;
    }

    /// <summary>
    /// Returns the text with a new expiry date for one acceptance, which may be a YAML entry, comment or attribute.
    /// </summary>
    /// <exception cref="UserError">The current expiry date is not found at the location of the acceptance.</exception>
    public static string Renew(string text, Acceptance acceptance, DateOnly until)
    {
        var start = text.Split('\n').Take(acceptance.At.Line - 1).Sum(line => line.Length + 1);
        return
            LastDay().Match(text, Math.Min(start, text.Length)).Groups["day"] is var day && day.Value == $"{acceptance.Until:O}"
            ? $"{text[..day.Index]}{until:O}{text[(day.Index + day.Length)..]}"
            : throw new UserError($"The expiry date was not found at {acceptance.At}. Change it by hand.");
    }

    /// <summary>Returns the text without the acceptance that starts at a line, or null if that line has other content.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="line">The one-based line number.</param>
    /// <param name="isList">True for <c>.spof/risks.yml</c>, whose items are acceptances. Other files only lose comments.</param>
    public static string? Remove(string text, int line, bool isList)
    {
        var lines = text.Split('\n').ToList();
        var first = lines[line - 1].TrimStart();
        var indent = lines[line - 1].Length - first.Length;
        var count = 1;
        if (isList && first.StartsWith("- ", StringComparison.Ordinal))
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
    private static partial Regex LastDay();
}
