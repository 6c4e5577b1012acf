using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Text;
using Spof.Code.Caching;
using Spof.Code.Projects;

namespace Spof.Code.Sources;

/// <summary>Reads the Razor files of a project.</summary>
internal sealed class RazorFileLoader(
    ScanRoot root,
    ProjectFile project,
    CSharpParseOptions options,
    ICollection<Gap> gaps,
    ScanBudget budget,
    CompilationCache cache
)
{
    /// <summary>The maximum number of files to name in a gap. A component library can have hundreds.</summary>
    private const int MaxFileNamesInMessage = 5;

    /// <summary>Matches a return type, a name and an opening parenthesis.</summary>
    /// <remarks>Without backtracking, the time is linear in the length of the file.</remarks>
    private static readonly Regex MethodDeclarationRegex = new(
        @"[\w>\]?][ \t]+(?<name>\w+)\(",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking
    );

    /// <summary>Returns one tree for each file except import files. One gap lists the files that are only partly read.</summary>
    /// <param name="sources">The C# files of the project, which include the code-behind files.</param>
    public List<SyntaxTree> Parse(IEnumerable<SyntaxTree> sources)
    {
        var documents = ParseDocuments(sources);
        var imports = documents.Where(d => IsImportsFile(d.Path)).OrderBy(d => d.Path.Length).ToList();
        var trees = new List<SyntaxTree>();
        var incompletePaths = new List<string>();
        foreach (var document in documents)
        {
            var isComplete = document.IsComplete;
            if (!IsImportsFile(document.Path))
            {
                var tree = CreateTree(document, imports.Where(i => IsImportedBy(i.Path, document.Path)));
                isComplete &= tree is not null && !tree.GetDiagnostics().Any(d => d.Severity == DiagnosticSeverity.Error);
                trees.AddRange(tree is null ? [] : [RemoveTopLevelStatements(tree)]);
            }

            if (!isComplete)
            {
                incompletePaths.Add(root.GetRelativePath(document.Path));
            }
        }

        if (incompletePaths.Count > 0)
        {
            var names =
                string.Join(", ", incompletePaths.Take(MaxFileNamesInMessage))
                + (incompletePaths.Count > MaxFileNamesInMessage ? ", …" : "");
            gaps.Add(
                new Gap(
                    root.CreatePosition(project.Path),
                    $"{incompletePaths.Count} Razor {(incompletePaths.Count == 1 ? "file is" : "files are")} only partly read ({names}): the syntax is invalid or not supported, so code may be missed."
                )
            );
        }

        return trees;
    }

    private List<RazorDocument> ParseDocuments(IEnumerable<SyntaxTree> sources)
    {
        var texts = project
            .RazorFilePaths.Select(path => (Path: path, Text: ReadTextOrReportGap(path)!))
            .Where(f => f.Text is not null)
            .ToList();

        var codeBehind = sources.ToLookup(t => t.FilePath, ScanRoot.PathComparer);
        return texts.ConvertAll(file =>
        {
            var code = codeBehind[root.GetRelativePath(file.Path) + ".cs"].Select(t => t.ToString()).Append(file.Text);
            var methods = code.SelectMany(c => MethodDeclarationRegex.Matches(c)).Select(m => m.Groups["name"].Value).ToHashSet();
            return RazorParser.Parse(file.Path, file.Text, new RazorNameClassifier(methods));
        });
    }

    private SyntaxTree? CreateTree(RazorDocument document, IEnumerable<RazorDocument> imports)
    {
        if (RazorClassWriter.Generate(document, imports, project) is not { } text)
        {
            return null;
        }

        if (NestingDepthGuard.FindExcessiveNesting(text.Length, text.CopyTo) is not null)
        {
            return null;
        }

        return cache.Parse(SourceText.From(text), options, root.GetRelativePath(document.Path));
    }

    /// <summary>
    /// Cuts a tree where a syntax error turns the rest into top-level statements, which would replace the program's Main.
    /// </summary>
    private SyntaxTree RemoveTopLevelStatements(SyntaxTree tree) =>
        tree.GetRoot().ChildNodes().OfType<GlobalStatementSyntax>().FirstOrDefault() is { } first
            ? cache.Parse(SourceText.From(tree.ToString()[..first.SpanStart]), options, tree.FilePath)
            : tree;

    private static bool IsImportsFile(string path) => Path.GetFileName(path) is "_Imports.razor" or "_ViewImports.cshtml";

    private static bool IsImportedBy(string imports, string path) =>
        RazorDocument.IsComponent(imports) == RazorDocument.IsComponent(path)
        && path.StartsWith(Path.GetDirectoryName(imports)! + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private string? ReadTextOrReportGap(string path)
    {
        if (!root.Contains(path))
        {
            gaps.Add(root.CreateLinkGap(path));
            return null;
        }

        try
        {
            var text = SourceFileReader.Read(path);
            budget.AddInput(root.Resolve(path) ?? path, text.Length);
            if (NestingDepthGuard.FindExcessiveNesting(text.Length, text.CopyTo) is null)
            {
                return text.ToString();
            }

            gaps.Add(
                new Gap(
                    root.CreatePosition(path),
                    $"Brackets or operators nest deeper than {NestingDepthGuard.MaxDepth} levels; the file is not read.",
                    GapKind.Error
                )
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            gaps.Add(new Gap(root.CreatePosition(path), $"File cannot be read: {FileReadErrors.Describe(e)}.", GapKind.Error));
        }

        return null;
    }
}
