using System.Globalization;
using System.Text.RegularExpressions;
using Spof.Analysis.Findings;
using Spof.Files;
using Spof.Tool.Scanning;

namespace Spof.Tool.Baselines;

/// <summary>
/// Finds the lines of the working tree that differ from a commit. A Git host shows an annotation in a pull request only beside
/// such a line.
/// </summary>
/// <param name="request">The scan of the working tree.</param>
/// <param name="commit">The hash of the commit.</param>
internal sealed partial class ChangedLines(ScanRequest request, string commit)
{
    /// <summary>The largest distance, in lines, between a change and the evidence that it belongs to.</summary>
    private const int MaxDistance = 15;

    private readonly Dictionary<string, (int First, int Last)[]> _hunks = new(StringComparer.Ordinal);

    /// <summary>Moves each new or worse error or warning to the changed line nearest to its evidence, if there is one.</summary>
    public Assessment MoveFindingsToChangedLines(Assessment compared)
    {
        var calls = compared
            .System.AnalyzedTargets.SelectMany(t => t.Dependencies, (target, dependency) => (target.Id, dependency))
            .SelectMany(call => call.dependency.Targets, (call, called) => (Key: ((string?)call.Id, called), call.dependency))
            .ToLookup(call => call.Key, call => call.dependency);
        var moved = compared
            .Changes!.NotableChanges.Where(c => c.Kind <= FindingChangeKind.Worse)
            .Select(c => c.Now!)
            .DistinctBy(f => f.Fingerprint)
            .ToDictionary(
                f => f.Fingerprint,
                f => FindChangedLine(f.Chain.Prepend(f.PrimaryEvidence)) ?? FindChangedLine(GetCallEvidence(f)),
                StringComparer.Ordinal
            );
        var movedChanges = compared.Changes.Findings.Select(c => c with { Now = c.Now is null ? null : Move(c.Now) });
        var changes = compared.Changes with { Findings = [.. movedChanges] };
        return compared with { Findings = [.. compared.Findings.Select(Move)], Changes = changes };

        // A finding's evidence shows only one caller, but the change may have added a different one.
        IEnumerable<Evidence> GetCallEvidence(Finding finding) =>
            calls[(finding.TargetId, finding.NodeId)].SelectMany(d => d.Evidence);

        Finding Move(Finding finding) =>
            moved.GetValueOrDefault(finding.Fingerprint) is { } line
                ? FindingDecider.Decide(finding, finding.Status with { ChangedLine = line })
                : finding;
    }

    [GeneratedRegex(@"^@@ \S+ \+(?<first>\d+)(,(?<count>\d+))? @@", RegexOptions.Multiline)]
    private static partial Regex HunkHeader { get; }

    /// <summary>Returns the line range of a diff hunk. A hunk that only deletes lines maps to the preceding line.</summary>
    private static (int First, int Last) ParseHunk(Match header)
    {
        var first = Math.Max(1, int.Parse(header.Groups["first"].Value, CultureInfo.InvariantCulture));
        var count = header.Groups["count"].Success ? int.Parse(header.Groups["count"].Value, CultureInfo.InvariantCulture) : 1;
        return (first, first + Math.Max(count, 1) - 1);
    }

    /// <summary>
    /// Returns the Git diff of two texts. It compares temporary copies outside the repository, so that Git does not run the
    /// filters or diff drivers that the repository configures.
    /// </summary>
    private static string CompareTexts(string before, string after)
    {
        using var folder = new ScratchFolder("spof-diff-");
        File.WriteAllText(Path.Join(folder.Path, "before"), before.ReplaceLineEndings("\n"));
        File.WriteAllText(Path.Join(folder.Path, "now"), after.ReplaceLineEndings("\n"));
        using var git = Git.Start(
            folder.Path,
            "diff",
            "--no-index",
            "--no-ext-diff",
            "--no-textconv",
            "--no-color",
            "--unified=0",
            "--inter-hunk-context=0",
            "before",
            "now"
        );
        return git.StandardOutput.ReadToEnd();
    }

    private Evidence? FindChangedLine(IEnumerable<Evidence?> evidence)
    {
        Evidence? nearest = null;
        var nearestDistance = MaxDistance + 1;
        foreach (var step in evidence.OfType<Evidence>())
        {
            foreach (var hunk in GetHunks(step.At.Path))
            {
                var line = Math.Clamp(step.At.Line, hunk.First, hunk.Last);
                var distance = Math.Abs(line - step.At.Line);
                if (distance < nearestDistance)
                {
                    nearest = distance == 0 ? step : new Evidence(step.Layer, new SourcePosition(step.At.Path, line), Text: "");
                    nearestDistance = distance;
                }
            }
        }

        return nearest;
    }

    private (int First, int Last)[] GetHunks(string path)
    {
        if (_hunks.TryGetValue(path, out var hunks))
        {
            return hunks;
        }

        if (request.ReadFile(path) is not { } currentText)
        {
            return _hunks[path] = [];
        }

        var before = Git.Run(request.Folder, "cat-file", "blob", $"{commit}:./{path}") ?? "";
        return _hunks[path] =
            before == currentText ? [] : [.. HunkHeader.Matches(CompareTexts(before, currentText)).Select(ParseHunk)];
    }
}
