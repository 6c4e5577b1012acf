using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Text;
using Spof.Code;
using Spof.Code.Projects;
using Spof.Files;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;

namespace Spof.Fixing.Code;

/// <summary>Presents the scanned projects to a code fix, as an IDE would.</summary>
internal sealed partial class CodeFixWorkspace : IDisposable
{
    private readonly AdhocWorkspace _workspace = new(CodeFixHost.Services);
    private readonly Dictionary<Compilation, ProjectId> _projectIds;
    private readonly ScanRoot _root;
    private readonly Func<string, string?> _readText;

    /// <summary>Creates a workspace with the sources, settings files, project files and references of the compiled projects.</summary>
    public CodeFixWorkspace(IEnumerable<ProjectAnalysisState> projects, ScanRoot root, Func<string, string?> readText)
    {
        var editable = projects
            .Where(project => project is { CanAnalyze: true, File.IsDecompiled: false, Compilation.SyntaxTrees.IsEmpty: false })
            .DistinctBy(project => project.Compilation)
            .ToList();
        _root = root;
        _readText = readText;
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
            var documents = changes.GetChangedDocuments().Concat(changes.GetChangedAdditionalDocuments());
            foreach (var id in documents.Concat(changes.GetAddedDocuments()))
            {
                var original = solution.GetDocument(id) ?? solution.GetAdditionalDocument(id);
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

        return (edit, [.. texts.DistinctBy(text => text.Path)]);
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

        // A fix must add the package that it needs, even if an earlier restore has left it.
        var leftOvers = state.References.UnrequestedPackageIds.Intersect(Package.Ids).Select(id => id + ".dll").ToHashSet();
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
                .Where(reference => !leftOvers.Contains(Path.GetFileName(reference.Display ?? ""))),
            additionalDocuments: state
                .Configuration.Texts.Concat(ReadProjectFiles(state.File))
                .Select(file => CreateDocument(id, file.Path, file.Text))
        );
    }

    /// <summary>Returns the project file, and the file that manages its package versions unless it states them itself.</summary>
    private IEnumerable<(string Path, SourceText Text)> ReadProjectFiles(ProjectFile project)
    {
        string?[] paths = [project.Path, _root.FindFileAbove(ProjectFiles.CentralFileName, project.Directory)];
        var files = (
            from path in paths.OfType<string>().Select(_root.GetRelativePath)
            let text = _readText(path)
            where text is not null
            select (path, Text: SourceText.From(text.TrimStart('\uFEFF')))
        ).ToList();
        var texts = string.Concat(files.Select(file => file.Text));
        var isCentral =
            texts.Contains("<PackageVersion ", StringComparison.Ordinal) && !GetCentralManagementOffRegex().IsMatch(texts);
        return isCentral ? files : files.Take(1);
    }

    [GeneratedRegex(@"<ManagePackageVersionsCentrally>\s*false", RegexOptions.IgnoreCase)]
    private static partial Regex GetCentralManagementOffRegex();

    private static DocumentInfo CreateDocument(ProjectId project, string path, SourceText text) =>
        DocumentInfo.Create(
            DocumentId.CreateNewId(project),
            Path.GetFileName(path),
            loader: TextLoader.From(TextAndVersion.Create(text, VersionStamp.Default)),
            filePath: path
        );
}
