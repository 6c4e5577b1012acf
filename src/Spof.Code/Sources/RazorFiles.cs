using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using Spof.Code.Projects;

namespace Spof.Code.Sources;

/// <summary>Reads the Razor files of a project.</summary>
internal sealed class RazorFiles(
    ScanRoot root,
    ProjectFile project,
    CSharpParseOptions options,
    ICollection<Gap> gaps,
    ScanBudget budget
)
{
    /// <summary>The maximum number of files to name in a gap. A component library can have hundreds.</summary>
    private const int Named = 5;

    // Without backtracking, the time is linear in the length of the file.
    private static readonly Regex TypeParameter = new(
        @"^[ \t]*@typeparam[ \t]",
        RegexOptions.Multiline | RegexOptions.NonBacktracking
    );

    /// <summary>Matches a return type, a name and an opening parenthesis.</summary>
    private static readonly Regex Method = new(
        @"[\w>\]?][ \t]+(?<name>\w+)\(",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    );

    /// <summary>The limit for the type parameters of a component. It bounds the text that each use generates.</summary>
    private const int MaxArity = 16;

    /// <summary>Returns one tree for each file except import files. One gap lists the files that are only partly read.</summary>
    /// <param name="sources">The C# files of the project, which include the code-behind files.</param>
    public List<SyntaxTree> Parse(IEnumerable<SyntaxTree> sources)
    {
        var documents = ParseDocuments(sources);
        var imports = documents.Where(d => IsImports(d.Path)).OrderBy(d => d.Path.Length).ToList();
        var trees = new List<SyntaxTree>();
        var parts = new List<string>();
        foreach (var document in documents)
        {
            var isWhole = document.IsWhole;
            if (!IsImports(document.Path))
            {
                var tree = CreateTree(document, imports.Where(i => AppliesTo(i.Path, document.Path)));
                isWhole &= tree is not null && !tree.GetDiagnostics().Any(d => d.Severity == DiagnosticSeverity.Error);
                trees.AddRange(tree is null ? [] : [tree]);
            }

            if (!isWhole)
            {
                parts.Add(root.Relative(document.Path));
            }
        }

        if (parts.Count > 0)
        {
            var names = string.Join(", ", parts.Take(Named)) + (parts.Count > Named ? ", …" : "");
            gaps.Add(
                new Gap(
                    root.At(project.Path),
                    $"{parts.Count} Razor {(parts.Count == 1 ? "file is" : "files are")} only partly read ({names}): the syntax is invalid or not supported, so code may be missed."
                )
            );
        }

        return trees;
    }

    private List<RazorDocument> ParseDocuments(IEnumerable<SyntaxTree> sources)
    {
        var texts = project.Pages.Select(path => (Path: path, Text: Read(path)!)).Where(f => f.Text is not null).ToList();
        var arities = new Dictionary<string, int>();
        foreach (var (path, text) in texts.Where(f => RazorDocument.IsComponent(f.Path)))
        {
            arities[Path.GetFileNameWithoutExtension(path)] = Math.Min(TypeParameter.Count(text), MaxArity);
        }

        var codeBehind = sources.ToLookup(t => t.FilePath, ScanRoot.PathComparer);
        return texts.ConvertAll(file =>
        {
            var code = codeBehind[root.Relative(file.Path) + ".cs"].Select(t => t.ToString()).Append(file.Text);
            var methods = code.SelectMany(c => Method.Matches(c)).Select(m => m.Groups["name"].Value).ToHashSet();
            return RazorParser.Parse(file.Path, file.Text, new RazorNames(arities, methods));
        });
    }

    private SyntaxTree? CreateTree(RazorDocument document, IEnumerable<RazorDocument> imports) =>
        RazorSource.Generate(document, imports, project) is { } text && Nesting.TooDeepAt(text.Length, text.CopyTo) is null
            ? CSharpSyntaxTree.ParseText(text, options, root.Relative(document.Path))
            : null;

    private static bool IsImports(string path) => Path.GetFileName(path) is "_Imports.razor" or "_ViewImports.cshtml";

    private static bool AppliesTo(string imports, string path) =>
        RazorDocument.IsComponent(imports) == RazorDocument.IsComponent(path)
        && path.StartsWith(Path.GetDirectoryName(imports)! + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private string? Read(string path)
    {
        if (!root.Contains(path))
        {
            gaps.Add(root.CreateLinkGap(path));
            return null;
        }

        try
        {
            var text = SourceFile.Read(path);
            budget.AddInput(root.Resolve(path) ?? path, text.Length);
            if (Nesting.TooDeepAt(text.Length, text.CopyTo) is null)
            {
                return text.ToString();
            }

            gaps.Add(
                new Gap(
                    root.At(path),
                    $"Brackets or operators nest deeper than {Nesting.Limit} levels; the file is not read.",
                    GapKind.Error
                )
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            gaps.Add(new Gap(root.At(path), $"File cannot be read: {Reasons.ReasonOfException(e)}.", GapKind.Error));
        }

        return null;
    }
}
