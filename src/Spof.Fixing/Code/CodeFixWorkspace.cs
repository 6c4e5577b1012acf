using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeActions;
using Microsoft.CodeAnalysis.CodeFixes;
using Microsoft.CodeAnalysis.Text;
using Spof.Code;
using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;

namespace Spof.Fixing.Code;

/// <summary>Presents one scanned project to a code fix provider, as an IDE would.</summary>
internal sealed class CodeFixWorkspace : IDisposable
{
    private readonly AdhocWorkspace _workspace = new(CodeFixHost.Services);
    private readonly Dictionary<SyntaxTree, DocumentId> _documentIds;
    private readonly Project _project;

    /// <summary>Creates a workspace with the sources, settings files and references of a compiled project.</summary>
    public CodeFixWorkspace(ProjectAnalysisState state)
    {
        var (compilation, id) = (state.Compilation!, ProjectId.CreateNewId());
        _documentIds = compilation.SyntaxTrees.ToDictionary(tree => tree, _ => DocumentId.CreateNewId(id));
        _project = _workspace.AddProject(
            ProjectInfo.Create(
                id,
                VersionStamp.Default,
                state.File.AssemblyName,
                state.File.AssemblyName,
                LanguageNames.CSharp,
                filePath: state.File.Path,
                compilationOptions: compilation.Options,
                parseOptions: compilation.SyntaxTrees[0].Options,
                documents: _documentIds.Select(pair => CreateDocument(pair.Value, pair.Key.FilePath, pair.Key.GetText())),
                metadataReferences: compilation.References,
                additionalDocuments: state.Configuration.Texts.Select(file =>
                    CreateDocument(DocumentId.CreateNewId(id), file.Path, file.Text)
                )
            )
        );
    }

    /// <summary>Applies the first action that a provider registers for a finding.</summary>
    /// <returns>The action and the changed texts. Null if there is no action, it changes nothing, or it adds a compiler error.</returns>
    public async Task<(CodeAction Action, List<FileChange> Texts)?> ApplyFirstActionAsync(
        CodeFixProvider provider,
        RuleFinding finding,
        CancellationToken cancellationToken
    )
    {
        var document = FindDocument(finding.Location);
        var actions = new List<CodeAction>();
        if (document is not null && (document is Document) == (provider is SpofCodeFix))
        {
            var diagnostic = await CreateDiagnosticAsync(finding, cancellationToken);
            await provider.RegisterCodeFixesAsync(
                new(document, diagnostic, (action, _) => actions.Add(action), cancellationToken)
            );
        }

        if (
            actions is not [var first, ..]
            || await first.GetOperationsAsync(cancellationToken) is not [ApplyChangesOperation apply]
        )
        {
            return null;
        }

        var changedProject = apply.ChangedSolution.GetProject(_project.Id)!;
        var changes = changedProject.GetChanges(_project);
        var texts = new List<FileChange>();
        foreach (var id in changes.GetChangedDocuments().Concat(changes.GetChangedAdditionalDocuments()))
        {
            var (before, after) = (GetDocument(_project, id), GetDocument(changedProject, id));
            if (await CountErrorsAsync(after, cancellationToken) > await CountErrorsAsync(before, cancellationToken))
            {
                return null;
            }

            texts.Add(
                new(
                    before.FilePath!,
                    $"{await before.GetTextAsync(cancellationToken)}",
                    $"{await after.GetTextAsync(cancellationToken)}"
                )
            );
        }

        return texts.Exists(text => text.Before != text.After) ? (first, texts) : null;
    }

    public void Dispose() => _workspace.Dispose();

    private static DocumentInfo CreateDocument(DocumentId id, string path, SourceText text) =>
        DocumentInfo.Create(
            id,
            Path.GetFileName(path),
            loader: TextLoader.From(TextAndVersion.Create(text, VersionStamp.Default)),
            filePath: path
        );

    private static TextDocument GetDocument(Project project, DocumentId id) =>
        project.GetDocument(id) ?? project.GetAdditionalDocument(id)!;

    private static async Task<int> CountErrorsAsync(TextDocument document, CancellationToken cancellationToken) =>
        document is Document source && await source.GetSemanticModelAsync(cancellationToken) is { } model
            ? model.GetDiagnostics(cancellationToken: cancellationToken).Count(d => d.Severity == DiagnosticSeverity.Error)
            : 0;

    private TextDocument? FindDocument(Location location) =>
        location.SourceTree is { } tree
            ? _project.GetDocument(_documentIds[tree])
            : _project.AdditionalDocuments.FirstOrDefault(file => file.FilePath == location.GetLineSpan().Path);

    /// <summary>Creates the diagnostic with locations in the syntax trees of the workspace, which parses the text again.</summary>
    private async Task<Diagnostic> CreateDiagnosticAsync(RuleFinding finding, CancellationToken cancellationToken)
    {
        var locations = new List<Location>();
        foreach (var location in finding.AdditionalLocations.Prepend(finding.Location))
        {
            var id = location.SourceTree is { } tree ? _documentIds.GetValueOrDefault(tree) : null;
            var ownTree = id is null ? null : await _project.GetDocument(id)!.GetSyntaxTreeAsync(cancellationToken);
            locations.Add(ownTree?.GetLocation(location.SourceSpan) ?? location);
        }

        var relocated = finding with { Location = locations[0], AdditionalLocations = [.. locations.Skip(1)] };
        return relocated.ToDiagnostic((await _project.GetCompilationAsync(cancellationToken))!);
    }
}
