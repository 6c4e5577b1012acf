using System.Text.RegularExpressions;
using static Spof.Tool.Settings.YamlValues;

namespace Spof.Tool.Risks;

/// <summary>Changes the text of a file that accepts risks, and leaves the rest of it as people wrote it.</summary>
internal static partial class RiskEdits
{
    /// <summary>An item of <c>.spof/risks.yml</c>. Rule and node tell a reader which finding it is.</summary>
    public static string Entry(Finding finding, StatedAcceptance taken, IReadOnlyList<string> entryPoints) =>
        $"- finding: \"{finding.Fingerprint}\"\n  rule: {finding.RuleId}\n  node: {Quoted(finding.NodeId)}\n"
        + (entryPoints.Count > 0 ? $"  entryPoints: [{string.Join(", ", entryPoints.Select(Quoted))}]\n" : "")
        + $"  owner: {Quoted(taken.Owner!)}\n  reason: {Quoted(taken.Reason!)}\n  until: {taken.Until}\n"
        + (taken.Ticket is null ? "" : $"  ticket: {Quoted(taken.Ticket)}\n");

    /// <summary>The comment for the line that a finding points at.</summary>
    /// <exception cref="UserError">That is no line of a manifest that takes comments.</exception>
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
        return start is null
            ? throw new UserError(
                $"{finding.Place?.At} does not support an inline acceptance. Omit --where{(finding.TargetId is null ? ", or add [AcceptSpof] there" : "")}."
            )
            : $"{start} spof:accept {finding.RuleId} until={taken.Until} owner={Word(taken.Owner!)}{(taken.Ticket is null ? "" : " ticket=" + Word(taken.Ticket))} -- {SafeText.MakeSafe(taken.Reason!, 1000)}";

        static string Word(string text) =>
            SafeText.MakeSafe(text).Replace('"', '\'') is var safe && safe.Contains(' ') ? $"\"{safe}\"" : safe;
    }

    /// <summary>The text with another last day for one acceptance, in whichever form that is written.</summary>
    /// <exception cref="UserError">The day does not stand there.</exception>
    public static string Renew(string text, Acceptance acceptance, DateOnly until)
    {
        var start = text.Split('\n').Take(acceptance.At.Line - 1).Sum(line => line.Length + 1);
        return
            LastDay().Match(text, Math.Min(start, text.Length)).Groups["day"] is var day && day.Value == $"{acceptance.Until:O}"
            ? $"{text[..day.Index]}{until:O}{text[(day.Index + day.Length)..]}"
            : throw new UserError($"The expiry date was not found at {acceptance.At}. Change it by hand.");
    }

    /// <summary>The text without the acceptance that begins at a line; null where that line holds something else too.</summary>
    /// <param name="text">Of the file.</param>
    /// <param name="line">Counted from 1.</param>
    /// <param name="isList">True for <c>.spof/risks.yml</c>, whose items are acceptances; of any other file only comments are removed.</param>
    public static string? Remove(string text, int line, bool isList)
    {
        var lines = text.Split('\n').ToList();
        var first = lines[line - 1].TrimStart();
        var indent = lines[line - 1].Length - first.Length;
        var count =
            isList && first.StartsWith("- ", StringComparison.Ordinal)
                ? 1 + lines.Skip(line).TakeWhile(l => l.Length - l.TrimStart().Length > indent || l.Trim().Length == 0).Count()
            : first.StartsWith('#') || first.StartsWith("//", StringComparison.Ordinal) ? 1
            : 0;
        lines.RemoveRange(line - 1, count);
        return count == 0 ? null : string.Join('\n', lines) + (lines.Count > 0 && lines.Count < line ? "\n" : "");
    }

    [GeneratedRegex("""\buntil["']?\s*[:=]\s*["']?(?<day>\d{4}-\d\d-\d\d)""", RegexOptions.IgnoreCase)]
    private static partial Regex LastDay();
}
