using System.Collections.Immutable;
using Spof.Analysis.Edits;
using Spof.Code.Fixing;
using Spof.Files;
using Spof.Tool.Scanning;

namespace Spof.Tool.Fixing;

/// <summary>A scanned system with edits that exist only in memory.</summary>
internal sealed class EditedSystem
{
    private readonly ScanRequest _request;
    private readonly EditableScan _scan;
    private readonly ImmutableDictionary<string, string> _textsByPath;

    /// <summary>Creates the system as it was scanned, without edits.</summary>
    public EditedSystem(ScanRequest request, EditableScan scan)
        : this(
            // Edited text must not enter the cache on disk, or evict what the unedited files need from the one in memory.
            request with
            {
                CacheFolder = null,
                ShouldRestorePackages = false,
                Compilations = request.Compilations.CreateChild(),
            },
            scan,
            new(new ScanRoot(request.Root, request.Folder)),
            []
        ) { }

    private EditedSystem(
        ScanRequest request,
        EditableScan scan,
        EditableFiles files,
        ImmutableDictionary<string, string> textsByPath
    ) => (_request, _scan, Files, _textsByPath) = (request, scan, files, textsByPath);

    public Assessment Assessment => _scan.Assessment;

    public EditableFiles Files { get; }

    public EditSelector Selector => new(Assessment);

    /// <summary>Returns the ways to change a workload in its manifests.</summary>
    public Task<List<ProposedEdit>> ProposeAsync(string targetId, Component component, EditKind kind) =>
        LargeStackThread.Start(() =>
            _scan.Manifests.Propose(targetId, [component.Id, .. component.Aliases], kind, ReadText).ToList()
        );

    /// <summary>Returns the edits that set an option in a connection string and so may resolve a finding.</summary>
    public IEnumerable<ProposedEdit> ProposeConnectionOptions(Finding finding) =>
        Selector
            .GetConnectionOptions(finding)
            .SelectMany(edit => _scan.Manifests.ProposeConnectionOption(edit.Setting, edit.Option, edit.Separator, ReadText));

    /// <summary>Returns the code fix for a finding of a code rule; null if there is none.</summary>
    public Task<ProposedEdit?> ProposeCodeFixAsync(string ruleId, SourcePosition at, CancellationToken cancellationToken)
    {
        var fixer = new CodeFixer(ScanPipeline.CreateCodeReaderOptions(_request, new(_request.LimitFactor)), ReadText);
        return CreateUnsavedFiles(_textsByPath).RunAsync(() => fixer.ProposeAsync(ruleId, at, cancellationToken));
    }

    /// <summary>Scans the system with one more edit. The code is analyzed again only if the edit changes it.</summary>
    public async Task<EditedSystem> ApplyAsync(ProposedEdit edit, CancellationToken cancellationToken)
    {
        var texts = _textsByPath.SetItems(edit.Changes.Select(change => KeyValuePair.Create(change.Path, change.After)));
        var request = _request with { Code = edit.ChangesCode ? null : _scan.Code };
        var scan = await CreateUnsavedFiles(texts)
            .RunAsync(() => ScanPipeline.RunEditableAsync(request, new(_request.LimitFactor), progress: null, cancellationToken));
        return new(_request, scan, Files, texts);
    }

    /// <summary>Returns why an edit changes more than it should; null if it does not.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="after">This system with that edit.</param>
    public Task<Refusal?> FindSideEffectAsync(ProposedEdit edit, EditedSystem after) =>
        LargeStackThread.Start(() =>
            edit.ChangesCode
                ? null
                : EditProof.FindSideEffect(edit, _scan.Manifests.RenderedObjects, after._scan.Manifests.RenderedObjects)
        );

    private string? ReadText(string path) => _textsByPath.GetValueOrDefault(path) ?? Files.Read(path);

    private UnsavedFiles CreateUnsavedFiles(ImmutableDictionary<string, string> texts) =>
        UnsavedFiles.Extend(texts.Select(file => KeyValuePair.Create(Files.GetFullPath(file.Key), file.Value)));
}
