using System.Collections.Immutable;
using System.Reflection;
using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Diagnostics;
using Microsoft.CodeAnalysis.MSBuild;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.LanguageServer;

/// <summary>
/// Represents a project or solution that is open in an editor. Analyzers and fixes come from its references, and document text
/// comes from the editor.
/// </summary>
internal sealed class OpenProject : IDisposable
{
    private readonly MSBuildWorkspace _workspace;
    private readonly ImmutableArray<DiagnosticAnalyzer> _analyzers;
    private readonly ImmutableArray<CodeFixProvider> _fixes;
    private Solution _solution;

    private OpenProject(MSBuildWorkspace workspace, Project project)
    {
        _workspace = workspace;
        _solution = project.Solution;
        _analyzers = [.. project.AnalyzerReferences.SelectMany(r => r.GetAnalyzers(LanguageNames.CSharp))];
        _fixes = [.. project.AnalyzerReferences.OfType<AnalyzerFileReference>().SelectMany(GetCodeFixProviders)];
    }

    /// <param name="folder">A folder that contains one restored solution or project.</param>
    public static async Task<OpenProject> LoadAsync(string folder)
    {
        var workspace = MSBuildWorkspace.Create();
        if (Directory.GetFiles(folder, "*.slnx") is [var solution])
        {
            return new OpenProject(workspace, (await workspace.OpenSolutionAsync(solution)).Projects.First());
        }

        return new OpenProject(workspace, await workspace.OpenProjectAsync(Directory.GetFiles(folder, "*.csproj").Single()));
    }

    public void Dispose() => _workspace.Dispose();

    /// <summary>Uses the editor's text for the document instead of the file on disk.</summary>
    public void Open(string path, string text) =>
        _solution = _solution.WithDocumentText(GetDocument(path).Id, SourceText.From(text));

    public async Task<JsonArray> GetDiagnosticsAsync(string path)
    {
        var document = GetDocument(path);
        var text = await document.GetTextAsync();
        return new JsonArray([.. (await AnalyzeDocumentAsync(document)).Select(d => Lsp.CreateDiagnostic(d, text))]);
    }

    public async Task<JsonArray> GetCodeActionsAsync(string path, JsonNode range)
    {
        var document = GetDocument(path);
        var text = await document.GetTextAsync();
        var asked = Lsp.ParseSpan(range, text);
        var answers = new JsonArray();
        foreach (var diagnostic in (await AnalyzeDocumentAsync(document)).Where(d => d.Location.SourceSpan.IntersectsWith(asked)))
        {
            foreach (var fix in _fixes.Where(f => f.FixableDiagnosticIds.Contains(diagnostic.Id)))
            {
                var offered = new List<CodeAction>();
                await fix.RegisterCodeFixesAsync(
                    new CodeFixContext(document, diagnostic, (action, _) => offered.Add(action), CancellationToken.None)
                );
                foreach (var action in offered)
                {
                    answers.Add(await CreateCodeActionResponseAsync(document, text, diagnostic, action));
                }
            }
        }

        return answers;
    }

    private static async Task<JsonNode> CreateCodeActionResponseAsync(
        Document document,
        SourceText text,
        Diagnostic diagnostic,
        CodeAction action
    )
    {
        var operations = await action.GetOperationsAsync(CancellationToken.None);
        var solution = document.Project.Solution;
        var changed = operations.OfType<ApplyChangesOperation>().Single().ChangedSolution;
        var changes = new JsonObject();
        var projects = changed.GetChanges(solution).GetProjectChanges();
        foreach (var id in projects.SelectMany(p => p.GetChangedDocuments().Concat(p.GetChangedAdditionalDocuments())))
        {
            var file = solution.GetDocument(id) ?? solution.GetAdditionalDocument(id)!;
            var before = await file.GetTextAsync();
            var after = await (changed.GetDocument(id) ?? changed.GetAdditionalDocument(id)!).GetTextAsync();
            changes[new Uri(file.FilePath!).AbsoluteUri] = new JsonArray([
                .. after.GetTextChanges(before).Select(c => Lsp.CreateEdit(c, before)),
            ]);
        }

        return new JsonObject
        {
            ["title"] = action.Title,
            ["kind"] = "quickfix",
            ["diagnostics"] = new JsonArray(Lsp.CreateDiagnostic(diagnostic, text)),
            ["edit"] = new JsonObject { ["changes"] = changes },
        };
    }

    /// <summary>
    /// Returns the diagnostics that an editor requests during typing: those of this document, without compilation-end
    /// diagnostics.
    /// </summary>
    private async Task<IEnumerable<Diagnostic>> AnalyzeDocumentAsync(Document document)
    {
        var compilation = (await document.Project.GetCompilationAsync())!;
        var run = compilation.WithAnalyzers(_analyzers, document.Project.AnalyzerOptions);
        var model = compilation.GetSemanticModel((await document.GetSyntaxTreeAsync())!);
        var found = await run.GetAnalyzerSemanticDiagnosticsAsync(model, filterSpan: null, CancellationToken.None);
        return found.Where(d => !d.IsSuppressed && d.Severity != DiagnosticSeverity.Hidden);
    }

    private Document GetDocument(string path) => _solution.Projects.SelectMany(p => p.Documents).First(d => d.FilePath == path);

    private static IEnumerable<CodeFixProvider> GetCodeFixProviders(AnalyzerFileReference reference) =>
        GetLoadableTypes(reference.GetAssembly())
            .Where(t =>
                !t.IsAbstract
                && t.GetCustomAttribute<ExportCodeFixProviderAttribute>()?.Languages.Contains(LanguageNames.CSharp) == true
                && t.GetConstructor(Type.EmptyTypes) is not null
            )
            .Select(t => (CodeFixProvider)Activator.CreateInstance(t)!);

    /// <summary>
    /// An SDK assembly can depend on assemblies that are not available. All types in the SpofAnalyzers assemblies load.
    /// </summary>
    private static IEnumerable<Type> GetLoadableTypes(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException some)
            when (assembly.GetName().Name?.StartsWith("SpofAnalyzers", StringComparison.Ordinal) == false)
        {
            return some.Types.OfType<Type>();
        }
    }
}
