using System.Text;

namespace Spof.Reporting;

/// <summary>Formats file changes as a patch for <c>git apply</c>.</summary>
/// <remarks>A hunk has one line of context on each side, the least that Git accepts, because nearby lines can hold secrets.</remarks>
public static class GitPatch
{
    /// <summary>Returns the first line that the patch would have to show although it may hold a secret; null if there is none.</summary>
    public static SourcePosition? FindSecret(IEnumerable<FileChange> changes)
    {
        var secrets =
            from change in changes
            where !change.IsNewFile
            let lines = TextHunk.SplitLines(change.Before)
            from hunk in TextHunk.FromChange(change)
            where
                hunk.Added.Any(line => TextHunk.MayHoldSecret(change, line))
                || GetRequiredLines(hunk, lines.Length).Any(index => MayHoldSecret(change, lines, index))
            select new SourcePosition(change.Path, hunk.Line);
        return secrets.FirstOrDefault();
    }

    /// <summary>Formats the patch. Check the changes with <see cref="FindSecret"/> first.</summary>
    /// <param name="changes">The changes, with at most one for each file.</param>
    /// <param name="pathPrefix">The scanned folder relative to the repository root, with a trailing slash; empty for the root.</param>
    public static string Format(IEnumerable<FileChange> changes, string pathPrefix)
    {
        var patch = new StringBuilder();
        foreach (var change in changes)
        {
            var path = new SourcePosition(change.Path, 1).ToRepositoryRelative(pathPrefix).Path;
            var original = change.IsNewFile ? "new file mode 100644\n--- /dev/null" : $"--- a/{path}";
            patch.Append($"diff --git a/{path} b/{path}\n{original}\n+++ b/{path}\n");
            AppendHunks(patch, change);
        }

        return patch.ToString();
    }

    /// <summary>
    /// Returns the indexes of the removed lines and of the one that follows. Git also needs the line of a file that has only one.
    /// </summary>
    private static IEnumerable<int> GetRequiredLines(TextHunk hunk, int lineCount) =>
        lineCount == 1 ? [0] : Enumerable.Range(hunk.Line - 1, hunk.Removed.Length + 1);

    private static bool MayHoldSecret(FileChange change, string[] lines, int index)
    {
        if (index >= lines.Length)
        {
            return false;
        }

        // In a list of environment variables, the name is on the line before the value.
        var isValueOfVariable = index > 0 && lines[index].TrimStart().StartsWith("value", StringComparison.Ordinal);
        var name = isValueOfVariable ? lines[index - 1].Split(':', '=')[^1].Trim() : "";
        return TextHunk.MayHoldSecret(change, lines[index])
            || (isValueOfVariable && TextHunk.MayHoldSecret(change, $"{name}: value"))
            || IsInBlockScalar(lines, index);
    }

    /// <summary>Determines whether a line is part of a multiline YAML string, whose key on an earlier line may name a secret.</summary>
    private static bool IsInBlockScalar(string[] lines, int index)
    {
        var indent = CountIndent(lines[index]);
        var parent = lines.Take(index).LastOrDefault(line => line.Trim().Length > 0 && CountIndent(line) < indent);
        return parent?.TrimEnd().TrimEnd('+', '-') is [.., ' ', '|' or '>'];

        static int CountIndent(string line) => line.Length - line.TrimStart(' ').Length;
    }

    private static void AppendHunks(StringBuilder patch, FileChange change)
    {
        var lines = TextHunk.SplitLines(change.Before);
        var hunks = new Queue<TextHunk>(TextHunk.FromChange(change));
        var offset = 0;
        while (hunks.TryPeek(out var first))
        {
            var hasLeadingContext = first.Line > 1 && !MayHoldSecret(change, lines, first.Line - 2);
            var start = first.Line - (hasLeadingContext ? 2 : 1);
            var body = new List<string>();
            var next = start;

            // Hunks are joined if their context would overlap.
            do
            {
                var hunk = hunks.Dequeue();
                body.AddRange(lines[next..(hunk.Line - 1)].Select(line => " " + line));
                body.AddRange(hunk.Removed.Select(line => "-" + line));
                body.AddRange(hunk.Added.Select(line => "+" + line));
                next = hunk.Line - 1 + hunk.Removed.Length;
            } while (hunks.TryPeek(out var following) && following.Line - 1 <= next + 1);

            body.AddRange(lines.Skip(next).Take(1).Select(line => " " + line));
            var (oldCount, newCount) = (body.Count(line => line[0] != '+'), body.Count(line => line[0] != '-'));
            patch.Append($"@@ -{start + Math.Min(1, oldCount)},{oldCount} +{start + offset + 1},{newCount} @@\n");
            body.ForEach(line => patch.Append(line.EndsWith('\n') ? line : line + "\n\\ No newline at end of file\n"));
            offset += newCount - oldCount;
        }
    }
}
