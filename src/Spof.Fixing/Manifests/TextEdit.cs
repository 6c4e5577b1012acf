using System.Text.RegularExpressions;

namespace Spof.Fixing.Manifests;

/// <summary>An edit of one file.</summary>
/// <param name="At">The line that the edit starts from. Edits are applied bottom-up, so that these lines do not move.</param>
/// <param name="Apply">Returns the new text of the file, or null if the text does not have the expected form.</param>
internal sealed record TextEdit(SourcePosition At, Func<string, string?> Apply)
{
    private const int MaxOccurrences = 2;

    /// <inheritdoc cref="FileChange.Redo"/>
    public Func<string, string?>? Redo { get; init; }

    /// <summary>
    /// Returns alternative edits that replace a literal. A position may be that of the key, and the line may hold the same literal
    /// twice, as in <c>prod ? 1 : 1</c>.
    /// </summary>
    public static IEnumerable<TextEdit[]> ReplaceLiteral(SourcePosition at, string oldText, string newText) =>
        Enumerable
            .Range(0, MaxOccurrences)
            .Select(index => new[] { new TextEdit(at, text => ReplaceOccurrence(new(text), at, oldText, newText, index)) });

    /// <summary>Combines the alternatives of several changes that must all be made: the first of each, then the second.</summary>
    public static IEnumerable<TextEdit[]> CombineAlternatives(IEnumerable<IEnumerable<TextEdit[]>> changes)
    {
        var lists = changes.Select(alternatives => alternatives.ToList()).ToList();
        if (lists.Count == 0 || lists.Exists(alternatives => alternatives.Count == 0))
        {
            return [];
        }

        return Enumerable
            .Range(0, lists.Max(alternatives => alternatives.Count))
            .Select(index => lists.SelectMany(list => list[Math.Min(index, list.Count - 1)]).ToArray());
    }

    private static string? ReplaceOccurrence(SourceLines lines, SourcePosition at, string oldText, string newText, int index)
    {
        var match = Regex
            .Matches(lines[at.Line], $@"(?<![\w.-]){Regex.Escape(oldText)}(?![\w.-])", RegexOptions.IgnoreCase)
            .OrderBy(found => found.Index < at.Column - 1)
            .ElementAtOrDefault(index);
        return match is null ? null : lines.Replace(at.Line, match.Index, match.Length, newText).ToString();
    }
}

/// <summary>A change to a workload, with the ways to write it in order of preference.</summary>
/// <param name="Description">The description of the edit, without file changes.</param>
/// <param name="Alternatives">Each item is a set of edits that makes the whole change.</param>
internal sealed record EditAlternatives(ProposedEdit Description, IEnumerable<TextEdit[]> Alternatives)
{
    public static EditAlternatives Refuse(string reason, SourcePosition? at) => new(ProposedEdit.Refuse(reason, at), []);
}

/// <summary>Creates the edits for one workload in the format that declares it.</summary>
internal interface IWorkloadEditor
{
    /// <summary>Returns null if the format has no such edit for the workload.</summary>
    EditAlternatives? Propose(EditKind kind, Func<string, string?> readText);
}
