using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Spof.Code;
using Spof.Files;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;

namespace Spof.Fixing.Code;

/// <summary>Presents the scanned projects to a code fix, as an IDE would.</summary>
internal sealed class CodeFixWorkspace : IDisposable
{
    private readonly AdhocWorkspace _workspace = new(CodeFixHost.Services);
    private readonly Dictionary<Compilation, ProjectId> _projectIds;
    private readonly ScanRoot _root;

    /// <summary>Creates a workspace with the sources, settings files and references of the compiled projects.</summary>
    public CodeFixWorkspace(IEnumerable<ProjectAnalysisState> projects, ScanRoot root)
    {
        var editable = projects
            .Where(project => project is { CanAnalyze: true, File.IsDecompiled: false, Compilation.SyntaxTrees.IsEmpty: false })
            .DistinctBy(project => project.Compilation)
            .ToList();
        _root = root;
        _projectIds = editable.ToDictionary(Compilation (project) => project.Compilation!, _ => ProjectId.CreateNewId());
        _workspace.AddSolution(
            SolutionInfo.Create(SolutionId.CreateNewId(), VersionStamp.Default, projects: editable.Select(CreateProject))
        );
    }

    /// <summary>Returns the edit for a finding of a project, and the texts that it changes; null if there is none.</summary>
    public async Task<(CodeEdit Edit, List<FileChange> Texts)?> FindEditAsync(
        SpofCodeFix provider,
        ProjectAnalysisState state,
        RuleFinding finding,
        CancellationToken cancellationToken
    )
    {
        var solution = _workspace.CurrentSolution;
        var project = solution.GetProject(_projectIds.GetValueOrDefault(state.Compilation!));
        if (project?.Documents.FirstOrDefault(file => file.FilePath == finding.Location.SourceTree?.FilePath) is not { } document)
        {
            return null;
        }

        // The workspace parses the text again, so the location must move to its tree.
        var tree = await document.GetSyntaxTreeAsync(cancellationToken);
        var diagnostic = Diagnostic.Create(finding.Rule, tree!.GetLocation(finding.Location.SourceSpan), finding.Properties);
        if (await provider.FindEditAsync(await FixContext.CreateAsync(document, diagnostic, cancellationToken)) is not { } edit)
        {
            return null;
        }

        var changed = SourceChange.Apply(solution, edit.Changes);
        var texts = new List<FileChange>();
        foreach (var changes in changed.GetChanges(solution).GetProjectChanges())
        {
            foreach (var id in changes.GetChangedDocuments().Concat(changes.GetAddedDocuments()))
            {
                var before = solution.GetDocument(id) is { } original ? $"{await original.GetTextAsync(cancellationToken)}" : "";
                var after = changed.GetDocument(id)!;
                texts.Add(
                    new(after.FilePath!.Replace('\\', '/'), before, $"{await after.GetTextAsync(cancellationToken)}")
                    {
                        IsNewFile = !solution.ContainsDocument(id),
                    }
                );
            }
        }

        return (edit, texts);
    }

    public void Dispose() => _workspace.Dispose();

    private ProjectInfo CreateProject(ProjectAnalysisState state)
    {
        var compilation = state.Compilation!;
        var id = _projectIds[compilation];
        var libraries = compilation
            .References.OfType<CompilationReference>()
            .Where(reference => _projectIds.ContainsKey(reference.Compilation))
            .ToList();
        return ProjectInfo.Create(
            id,
            VersionStamp.Default,
            state.File.AssemblyName,
            state.File.AssemblyName,
            LanguageNames.CSharp,
            filePath: _root.GetRelativePath(state.File.Path),
            compilationOptions: compilation.Options,
            parseOptions: compilation.SyntaxTrees[0].Options,
            documents: compilation.SyntaxTrees.Select(tree => CreateDocument(id, tree.FilePath, tree.GetText())),
            projectReferences: libraries.Select(library => new ProjectReference(_projectIds[library.Compilation])),
            metadataReferences: compilation.References.Except(libraries),
            additionalDocuments: state.Configuration.Texts.Select(file => CreateDocument(id, file.Path, file.Text))
        );
    }

    private static DocumentInfo CreateDocument(ProjectId project, string path, SourceText text) =>
        DocumentInfo.Create(
            DocumentId.CreateNewId(project),
            Path.GetFileName(path),
            loader: TextLoader.From(TextAndVersion.Create(text, VersionStamp.Default)),
            filePath: path
        );
}
