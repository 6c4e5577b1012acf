using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Spof.Code;
using Spof.Files;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;

namespace Spof.Fixing.Code;

/// <summary>Presents the scanned projects to a code fix, as an IDE would.</summary>
internal sealed class CodeFixWorkspace
{
    private readonly Solution _solution;
    private readonly Dictionary<Compilation, ProjectId> _projectIds;
    private readonly ScanRoot _root;
    private readonly Func<string, string?> _readText;
    private readonly ScannedPackageGraphs _packages;

    /// <summary>Creates a workspace with the sources, settings files, project files and references of the compiled projects.</summary>
    public CodeFixWorkspace(
        IEnumerable<ProjectAnalysisState> projects,
        ScannedPackageGraphs packages,
        ScanRoot root,
        Func<string, string?> readText
    )
    {
        var editable = projects
            .Where(project => project is { File.IsDecompiled: false, Compilation.SyntaxTrees.IsEmpty: false })
            .DistinctBy(project => project.Compilation)
            .ToList();
        _packages = packages;
        _root = root;
        _readText = readText;
        _projectIds = editable.ToDictionary(Compilation (project) => project.Compilation!, _ => ProjectId.CreateNewId());
        _solution = new AdhocWorkspace(CodeFixHost.Services).AddSolution(
            SolutionInfo.Create(SolutionId.CreateNewId(), VersionStamp.Default, projects: editable.Select(CreateProject))
        );
    }

    /// <summary>Returns the edit for a finding of a project, which may rely on planned changes; null if none fits these.</summary>
    public async Task<CodeEdit?> FindEditAsync(
        SpofCodeFix provider,
        ProjectAnalysisState state,
        RuleFinding finding,
        IReadOnlyList<SourceChange> planned,
        CancellationToken cancellationToken
    )
    {
        var project = _solution.GetProject(_projectIds.GetValueOrDefault(state.Compilation!));
        if (project?.Documents.FirstOrDefault(file => file.FilePath == finding.Location.SourceTree?.FilePath) is not { } document)
        {
            return null;
        }

        // The workspace parses the text again, so the location must move to its tree.
        var tree = await document.GetSyntaxTreeAsync(cancellationToken);
        var diagnostic = Diagnostic.Create(finding.Rule, tree!.GetLocation(finding.Location.SourceSpan), finding.Properties);
        var context = await FixContext.CreateAsync(document, diagnostic, cancellationToken) with
        {
            PlannedChanges = planned,
            Packages = _packages,
        };
        return await provider.FindEditAsync(context) is { } edit && await FitsPlannedChangesAsync(edit, context) ? edit : null;
    }

    /// <summary>Returns the analyzed texts before and after changes that do not conflict.</summary>
    public async Task<List<FileChange>> ListTextsAsync(IEnumerable<SourceChange> planned, CancellationToken cancellationToken)
    {
        var changed = SourceChange.Apply(_solution, planned);
        var texts = new List<FileChange>();
        foreach (var changes in changed.GetChanges(_solution).GetProjectChanges())
        {
            var documents = changes.GetChangedDocuments().Concat(changes.GetChangedAdditionalDocuments());
            foreach (var id in documents.Concat(changes.GetAddedDocuments()))
            {
                var original = _solution.GetDocument(id) ?? _solution.GetAdditionalDocument(id);
                var before = original is null ? "" : $"{await original.GetTextAsync(cancellationToken)}";
                var after = changed.GetDocument(id) ?? changed.GetAdditionalDocument(id)!;
                texts.Add(
                    new(after.FilePath!.Replace('\\', '/'), before, $"{await after.GetTextAsync(cancellationToken)}")
                    {
                        IsNewFile = original is null,
                    }
                );
            }
        }

        return [.. texts.DistinctBy(text => text.Path)];
    }

    /// <summary>Returns false if an edit touches the same code as a planned change, or if they do not compile together.</summary>
    private static async Task<bool> FitsPlannedChangesAsync(CodeEdit edit, FixContext context)
    {
        var own = edit.Changes.OfType<Replacement>().ToList();
        var neighbors = context
            .PlannedChanges.OfType<Replacement>()
            .Where(other => own.Exists(change => change.Tree == other.Tree))
            .ToList();
        if (neighbors.Count == 0)
        {
            return true;
        }

        var together = edit with { Changes = [.. neighbors, .. edit.Changes], UsesMissingCode = true };
        return !own.Exists(change => neighbors.Exists(other => change.ConflictsWith(other) || IsForSameCode(change, other)))
            && await SpofCodeFix.CheckAsync(together, context) is { Refusal: null };

        // Two findings can be about one client, which must not get two handlers.
        static bool IsForSameCode(Replacement first, Replacement second) =>
            first != second
            && first.Tree == second.Tree
            && !first.IsImport
            && !second.IsImport
            && first.Change.Span.IntersectsWith(second.Change.Span);
    }

    private ProjectInfo CreateProject(ProjectAnalysisState state)
    {
        var compilation = state.Compilation!;
        var id = _projectIds[compilation];
        var libraries = compilation
            .References.OfType<CompilationReference>()
            .Where(reference => _projectIds.ContainsKey(reference.Compilation))
            .ToList();

        var borrowed = _packages.FindBorrowed(state).Select(id => id + ".dll").ToHashSet();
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
            metadataReferences: compilation
                .References.Except(libraries)
                .Where(reference => !borrowed.Contains(Path.GetFileName(reference.Display ?? ""))),
            additionalDocuments: state
                .Configuration.Texts.Concat(ReadProjectFiles(state))
                .Select(file => CreateDocument(id, file.Path, file.Text))
        );
    }

    /// <summary>Returns the project file, and the file that manages its package versions unless it states them itself.</summary>
    private IEnumerable<(string Path, SourceText Text)> ReadProjectFiles(ProjectAnalysisState project)
    {
        var central = _root.FindFileAbove(ProjectFiles.CentralFileName, project.File.Directory);
        string?[] paths = [project.File.Path, central is null || _packages.Get(project).Central is null ? null : central];
        return from path in paths.OfType<string>().Select(_root.GetRelativePath)
            let text = _readText(path)
            where text is not null
            select (path, SourceText.From(text.TrimStart('\uFEFF')));
    }

    private static DocumentInfo CreateDocument(ProjectId project, string path, SourceText text) =>
        DocumentInfo.Create(
            DocumentId.CreateNewId(project),
            Path.GetFileName(path),
            loader: TextLoader.From(TextAndVersion.Create(text, VersionStamp.Default)),
            filePath: path
        );
}
