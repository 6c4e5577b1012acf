using DiffPlex;
using DiffPlex.Chunkers;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>A replacement of characters in a file. Lines and columns are one-based, and the end is exclusive.</summary>
/// <param name="Start">The first replaced character.</param>
/// <param name="End">The character after the last replaced one. It equals the start for an insertion.</param>
/// <param name="Text">The new text.</param>
public sealed record TextReplacement(SourcePosition Start, SourcePosition End, string Text);

/// <summary>Adjacent lines that an edit changes. Each line includes its line ending.</summary>
/// <param name="Path">The path of the file relative to the scanned folder.</param>
/// <param name="Line">The one-based number of the first removed line, or of the line that follows an insertion.</param>
/// <param name="Removed">The lines before the edit.</param>
/// <param name="Added">The lines after the edit.</param>
public sealed record TextHunk(string Path, int Line, string[] Removed, string[] Added)
{
    /// <summary>Returns the hunks of a change from top to bottom.</summary>
    public static List<TextHunk> FromChange(FileChange change)
    {
        var (near, range) = ChangeWindow.Find(change, change.Before);
        var linesAbove = change.Before.AsSpan()[..range.Start].Count('\n');
        return CompareLines(near).ConvertAll(hunk => hunk with { Line = hunk.Line + linesAbove });
    }

    /// <summary>Returns the same change for another version of its file; null if it cannot be made there.</summary>
    /// <param name="change">The change.</param>
    /// <param name="text">The other version; null if the file does not exist there.</param>
    public static FileChange? Rebase(FileChange change, string? text)
    {
        if (change.IsNewFile ? text is null : text == change.Before)
        {
            return change;
        }

        if (change.IsNewFile || text is null)
        {
            return null;
        }

        var (near, range) = ChangeWindow.Find(change, text);
        var (own, others) = (CompareLines(near), CompareLines(near with { After = text[range] }));
        var after = own.Exists(hunk => others.Exists(hunk.ConflictsWith))
            ? FileChange.Create(change.Path, text, change.Redo ?? (_ => null))?.After
            : text[..range.Start] + Apply(own, text[range], others) + text[range.End..];
        if (after is null)
        {
            return null;
        }

        return change with
        {
            Before = text,
            After = after,
            SecretLines = change.SecretLines.Union(
                others.Where(other => other.ChangesSecretLine(change)).SelectMany(other => other.Added, (_, line) => line.Trim())
            ),
        };
    }

    /// <summary>Returns the replacements that make a change, or null if the new text would show a secret.</summary>
    public static List<TextReplacement>? ListReplacements(IEnumerable<FileChange> changes)
    {
        var hunks = changes.SelectMany(FromChange, (change, hunk) => (Change: change, Hunk: hunk)).ToList();
        return hunks.TrueForAll(item => item.Change.IsNewFile || item.Hunk.CanShowReplacement(item.Change))
            ? hunks.ConvertAll(item => item.Hunk.ToReplacement())
            : null;
    }

    /// <summary>Returns the hunk without the characters that stay the same at its start and end.</summary>
    public TextReplacement ToReplacement()
    {
        var (before, after, start, commonEnd) = Compare();
        return new(GetPosition(start), GetPosition(before.Length - commonEnd), after[start..^commonEnd]);

        SourcePosition GetPosition(int offset) =>
            new(Path, Line + before.AsSpan(0, offset).Count('\n'), offset - before.AsSpan(0, offset).LastIndexOf('\n'));
    }

    /// <summary>
    /// Returns the word that the hunk replaces and its new text, or only the new text of an insertion. Returns null if the hunk
    /// replaces more, which can include the values between two changes.
    /// </summary>
    internal (string Old, string New)? FindChangedValue()
    {
        var (before, after, start, commonEnd) = Compare();
        if (start + commonEnd < before.Length)
        {
            start -= before[..start].Reverse().TakeWhile(char.IsLetterOrDigit).Count();
            commonEnd -= before[^commonEnd..].TakeWhile(char.IsLetterOrDigit).Count();
        }

        return before[start..^commonEnd].All(char.IsLetterOrDigit) ? (before[start..^commonEnd], after[start..^commonEnd]) : null;
    }

    /// <summary>Returns true if a removed line may hold a secret, which the added lines may then repeat.</summary>
    internal bool ChangesSecretLine(FileChange change) => Array.Exists(Removed, line => MayHoldSecret(change, line));

    /// <summary>Returns true if the text of <see cref="ToReplacement"/> holds no secret.</summary>
    internal bool CanShowReplacement(FileChange change) =>
        (FindChangedValue() is not null || !ChangesSecretLine(change))
        && !SplitLines(ToReplacement().Text).Any(line => MayHoldSecret(change, line));

    private static List<TextHunk> CompareLines(FileChange change)
    {
        var (before, after) = (SplitLines(change.Before), SplitLines(change.After));
        var diff = Differ.Instance.CreateDiffs(change.Before, change.After, false, false, new CustomFunctionChunker(SplitLines));
        var hunks = new List<TextHunk>();
        foreach (var (index, block) in diff.DiffBlocks.Index())
        {
            // Lines that are added to a list can match the lines of the previous item. Moving the insertion down keeps it whole.
            var (oldStart, newStart) = (block.DeleteStartA, block.InsertStartB);
            var limit = diff.DiffBlocks.ElementAtOrDefault(index + 1)?.DeleteStartA - 1 ?? before.Length;
            while (block.DeleteCountA == 0 && oldStart < limit && before[oldStart] == after[newStart])
            {
                (oldStart, newStart) = (oldStart + 1, newStart + 1);
            }

            hunks.Add(
                new(change.Path, oldStart + 1, before[oldStart..][..block.DeleteCountA], after[newStart..][..block.InsertCountB])
            );
        }

        return hunks;
    }

    /// <summary>Applies hunks to a text that other hunks have already changed.</summary>
    private static string Apply(List<TextHunk> hunks, string text, List<TextHunk> applied)
    {
        var lines = SplitLines(text).ToList();
        foreach (var hunk in Enumerable.Reverse(hunks))
        {
            var shift = applied.Where(other => other.Line < hunk.Line).Sum(other => other.Added.Length - other.Removed.Length);
            lines.RemoveRange(hunk.Line - 1 + shift, hunk.Removed.Length);
            lines.InsertRange(hunk.Line - 1 + shift, hunk.Added);
        }

        return string.Concat(lines);
    }

    /// <summary>Returns both texts, and the numbers of characters that they share at their start and at their end.</summary>
    private (string Before, string After, int Start, int CommonEnd) Compare()
    {
        var (before, after) = (string.Concat(Removed).TrimStart('\uFEFF'), string.Concat(Added).TrimStart('\uFEFF'));
        var start = before.AsSpan().CommonPrefixLength(after);
        var commonEnd = before[start..]
            .Reverse()
            .Zip(after[start..].Reverse())
            .TakeWhile(pair => pair.First == pair.Second)
            .Count();
        return (before, after, start, commonEnd);
    }

    /// <summary>Adjacent hunks conflict unless both only replace lines, because the order of added lines would be a guess.</summary>
    private bool ConflictsWith(TextHunk other)
    {
        var gap = Math.Max(other.Line - Line - Removed.Length, Line - other.Line - other.Removed.Length);
        return gap < 0 || (gap == 0 && (Added.Length != Removed.Length || other.Added.Length != other.Removed.Length));
    }

    internal static string[] SplitLines(string text)
    {
        var lines = text.Split('\n');
        string[] complete = [.. lines[..^1].Select(line => line + "\n")];
        return lines[^1].Length == 0 ? complete : [.. complete, lines[^1]];
    }

    /// <summary>
    /// Returns true if a line holds a declared secret, if redaction would change it, or if it assigns a value to a name such as
    /// "password".
    /// </summary>
    internal static bool MayHoldSecret(FileChange change, string line)
    {
        var text = line.Trim();
        if (change.SecretLines.Contains(text))
        {
            return true;
        }

        if (change.Path.EndsWith(".cs", StringComparison.Ordinal))
        {
            return Redaction.RedactCodeLine(text) != text;
        }

        var assignment = text.Split([':', '='], 2, StringSplitOptions.TrimEntries);
        var isSecretSetting =
            assignment is [var key, not ("" or "{" or "[")] && Redaction.IsSecretKey(key.Trim('-', ' ', '"', '\''));
        return isSecretSetting || Redaction.RedactText(text) != text;
    }
}
