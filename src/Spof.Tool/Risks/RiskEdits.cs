using System.Text.RegularExpressions;
using Spof.Tool.Output;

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
            entryPoints.Count > 0 ? $"  entryPoints: [{string.Join(", ", entryPoints.Select(SettingEntry.Quote))}]\n" : "";
        var ticketLine = acceptance.Ticket is null ? "" : $"  ticket: {SettingEntry.Quote(acceptance.Ticket)}\n";
        return $"- finding: \"{finding.Fingerprint}\"\n  rule: {finding.RuleId}\n  node: {SettingEntry.Quote(finding.NodeId)}\n"
            + entryPointsLine
            + $"  owner: {SettingEntry.Quote(acceptance.Owner!)}\n  reason: {SettingEntry.Quote(acceptance.Reason!)}\n  until: {acceptance.Until}\n"
            + ticketLine;
    }

    /// <summary>Returns the text of a risks file with one more entry, in the layout of its list.</summary>
    /// <param name="text">The valid text of the file.</param>
    /// <param name="entry">The result of <see cref="FormatRisksFileEntry"/>.</param>
    public static string AddEntry(string text, string entry)
    {
        var entryLines = entry.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var start = GetListStartRegex().Match(text);
        if (start.Groups["flow"] is { Success: true } bracket)
        {
            return text.Insert(bracket.Index + 1, $"{{ {string.Join(", ", entryLines.Select(line => line[2..]))} }}, ");
        }

        var empty = start.Groups["empty"];
        text = text.Remove(empty.Index, empty.Length);
        var end = GetDocumentEndRegex().Match(text) is { Success: true } marker ? marker.Index : text.Length;
        var indented = string.Concat(entryLines.Select(line => $"{start.Groups["indent"]}{line}\n"));
        return LineEdits.Append(text[..end], indented) + text[end..];
    }

    /// <summary>Formats a <c>spof:accept</c> comment for the manifest line of a finding.</summary>
    /// <exception cref="UserError">The finding is not located in a manifest that supports comments.</exception>
    public static string FormatInlineComment(Finding finding, DeclaredAcceptance acceptance)
    {
        if (FindInlineCommentPrefix(finding) is not { } commentPrefix)
        {
            var attributeHint = finding.TargetId is null ? ", or add [AcceptSpof] there" : "";
            throw new UserError(
                $"{finding.PrimaryEvidence?.At} does not support an inline acceptance. Omit --where{attributeHint}."
            );
        }

        var owner = QuoteIfNeeded(acceptance.Owner!);
        var ticket = acceptance.Ticket is null ? "" : " ticket=" + QuoteIfNeeded(acceptance.Ticket);
        var reason = SafeText.MakeSafe(acceptance.Reason!, 1000);
        return $"{commentPrefix} spof:accept {finding.RuleId} until={acceptance.Until} owner={owner}{ticket} -- {reason}";

        static string QuoteIfNeeded(string text)
        {
            var safe = SafeText.MakeSafe(text).Replace('"', '\'');
            return safe.Contains(' ') ? $"\"{safe}\"" : safe;
        }
    }

    /// <summary>
    /// Returns the comment marker of the manifest that contains a finding; null if no comment can be added there.
    /// </summary>
    private static string? FindInlineCommentPrefix(Finding finding)
    {
        if (
            finding.PrimaryEvidence is not { Layer: EvidenceLayer.Manifest, At: var position }
            || position != position.GetPositionOnDisk()
        )
        {
            return null;
        }

        return Path.GetExtension(position.Path).ToLowerInvariant() switch
        {
            ".bicep" or ".cs" => "//",
            ".json" or ".template" => null,
            _ => "#",
        };
    }

    /// <summary>
    /// Returns the text with a new expiry date for one acceptance, which may be a YAML entry, comment or attribute.
    /// </summary>
    /// <exception cref="UserError">The current expiry date is not found at the location of the acceptance.</exception>
    public static string ReplaceExpiryDate(string text, Acceptance acceptance, DateOnly until)
    {
        var lineOffset = text.Split('\n').Take(acceptance.At.Line - 1).Sum(line => line.Length + 1);
        var date = GetExpiryDateRegex().Match(text, Math.Min(lineOffset, text.Length)).Groups["day"];
        if (date.Value != $"{acceptance.Until:O}")
        {
            throw new UserError($"The expiry date was not found at {acceptance.At}. Change it by hand.");
        }

        return $"{text[..date.Index]}{until:O}{text[(date.Index + date.Length)..]}";
    }

    /// <summary>Returns the text without the acceptance that starts at a line, or null if that line has other content.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="line">The one-based line number.</param>
    /// <param name="isRisksFile">
    /// True for <c>.spof/risks.yml</c>, where an acceptance is a list item. In other files, only a comment line is removed.
    /// </param>
    public static string? RemoveAcceptance(string text, int line, bool isRisksFile)
    {
        var lines = text.Split('\n').ToList();
        var firstLine = lines[line - 1].TrimStart();
        var indent = lines[line - 1].Length - firstLine.Length;
        var removedLineCount = 1;
        if (isRisksFile && firstLine.StartsWith("- ", StringComparison.Ordinal))
        {
            removedLineCount += lines
                .Skip(line)
                .TakeWhile(l => l.Length - l.TrimStart().Length > indent || l.Trim().Length == 0)
                .Count();
        }
        else if (!firstLine.StartsWith('#') && !firstLine.StartsWith("//", StringComparison.Ordinal))
        {
            return null;
        }

        lines.RemoveRange(line - 1, removedLineCount);
        var removedLastLine = lines.Count > 0 && lines.Count < line;
        return string.Join('\n', lines) + (removedLastLine ? "\n" : "");
    }

    /// <summary>Matches the comments and markers at the start of a YAML file, and the first token of its list.</summary>
    [GeneratedRegex(
        @"\A\uFEFF?(?>(\s*(#.*|%.*|---(?=\s)))*)(\s*(?<empty>(\[\s*\]|~|null) *\r?\n?)|\s*(?<flow>\[)|(\s*\n)?(?<indent> *)-)",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture
    )]
    private static partial Regex GetListStartRegex();

    [GeneratedRegex(@"^\.\.\.(?!\S)", RegexOptions.Multiline)]
    private static partial Regex GetDocumentEndRegex();

    [GeneratedRegex("""\buntil["']?\s*[:=]\s*["']?(?<day>\d{4}-\d\d-\d\d)""", RegexOptions.IgnoreCase)]
    private static partial Regex GetExpiryDateRegex();
}
