using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;
using Spof.Code.Projects;

namespace Spof.Code.Sources;

/// <summary>
/// Reports code that a multi-targeted project compiles only for frameworks that are not analyzed. The omission affects the
/// result only if one of those frameworks is deployed.
/// </summary>
internal static class UnselectedFrameworkCodeFinder
{
    /// <summary>The maximum number of files to name in a gap. The rest are only counted.</summary>
    private const int MaxFileNamesInMessage = 5;

    /// <summary>
    /// Returns one gap for conditional code and one for whole files that only other frameworks compile, if any.
    /// </summary>
    /// <param name="root">The scan root.</param>
    /// <param name="project">The project.</param>
    /// <param name="trees">The handwritten syntax trees, parsed for the selected framework.</param>
    public static IEnumerable<Gap> FindUnanalyzedCode(ScanRoot root, ProjectFile project, IEnumerable<SyntaxTree> trees)
    {
        if (project.UnselectedFrameworks.IsEmpty)
        {
            yield break;
        }

        var locations = new List<string>();
        var monikers = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var tree in trees)
        {
            if (FindFirstFrameworkSpecificCode(tree, project.UnselectedFrameworks) is var (position, frameworks))
            {
                locations.Add($"{tree.FilePath}:{tree.GetText().Lines.GetLinePosition(position).Line + 1}");
                monikers.UnionWith(frameworks);
            }
        }

        if (locations.Count > 0)
        {
            yield return new Gap(
                root.CreatePosition(project.Path),
                $"Analyzed for {project.ChosenFramework}; code only for {string.Join(", ", monikers)} is not read: {FormatTruncatedList(locations)}.",
                GapKind.Note
            );
        }

        var files = project
            .UnselectedFrameworks.SelectMany(o => o.Sources)
            .Except(project.Sources, ScanRoot.PathComparer)
            .ToArray();
        if (files.Length > 0)
        {
            var frameworks = project
                .UnselectedFrameworks.Where(o => o.Sources.Intersect(files, ScanRoot.PathComparer).Any())
                .Select(o => o.Moniker);
            yield return new Gap(
                root.CreatePosition(project.Path),
                $"Analyzed for {project.ChosenFramework}; files only for {string.Join(", ", frameworks)} are not read: {FormatTruncatedList([.. files.Select(root.GetRelativePath)])}.",
                GapKind.Note
            );
        }
    }

    private static string FormatTruncatedList(IReadOnlyCollection<string> names) =>
        string.Join(", ", names.Take(MaxFileNamesInMessage))
        + (names.Count > MaxFileNamesInMessage ? $" and {names.Count - MaxFileNamesInMessage} more" : "");

    /// <summary>Returns the start of the first code that only other frameworks compile, and those frameworks, or null.</summary>
    private static (int Position, IReadOnlyList<string> Frameworks)? FindFirstFrameworkSpecificCode(
        SyntaxTree tree,
        ImmutableArray<UnselectedTargetFramework> others
    )
    {
        var disabledForSelected = GetDisabledSpans(tree);
        if (disabledForSelected.Length == 0)
        {
            return null;
        }

        int? first = null;
        var frameworks = new List<string>();
        foreach (var other in others)
        {
            var options = ((CSharpParseOptions)tree.Options).WithPreprocessorSymbols(other.PreprocessorSymbols);
            var disabledForOther = GetDisabledSpans(CSharpSyntaxTree.ParseText(tree.GetText(), options));
            var enabledOnlyForOther = disabledForSelected
                .Where(span => !disabledForOther.Any(otherSpan => otherSpan.Contains(span.Start)))
                .ToArray();
            if (enabledOnlyForOther.Length > 0)
            {
                frameworks.Add(other.Moniker);
                first = Math.Min(first ?? int.MaxValue, enabledOnlyForOther[0].Start);
            }
        }

        return first is { } position ? (position, frameworks) : null;
    }

    /// <summary>Returns the spans that <c>#if</c> directives disable, without surrounding whitespace.</summary>
    private static TextSpan[] GetDisabledSpans(SyntaxTree tree)
    {
        var syntaxRoot = tree.GetRoot();
        return !syntaxRoot.ContainsDirectives
            ? []
            :
            [
                .. syntaxRoot
                    .DescendantTrivia(n => n.ContainsDirectives)
                    .Where(t => t.IsKind(SyntaxKind.DisabledTextTrivia))
                    .Select(t => TrimWhitespace(tree.GetText(), t.Span))
                    .Where(s => !s.IsEmpty),
            ];
    }

    private static TextSpan TrimWhitespace(SourceText text, TextSpan span)
    {
        var start = span.Start;
        var end = span.End;
        while (start < end && char.IsWhiteSpace(text[start]))
        {
            start++;
        }

        while (end > start && char.IsWhiteSpace(text[end - 1]))
        {
            end--;
        }

        return TextSpan.FromBounds(start, end);
    }
}
