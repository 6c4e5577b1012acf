using Spof.Files;
using Spof.Fixing.Code;

namespace Spof.Fixing;

/// <summary>A scanned system with edits that exist only in memory.</summary>
internal sealed class EditedSystem
{
    private readonly IRescanner _scanner;
    private readonly EditableScan _scan;
    private readonly ImmutableDictionary<string, string> _textsByPath;
    private readonly CodeFixer _codeFixer;
    private readonly Dictionary<EditableScan, EditProof> _proofsByEarlier = new(ReferenceEqualityComparer.Instance);

    /// <summary>Creates the system as it was scanned, without edits.</summary>
    public EditedSystem(IRescanner scanner, EditableScan scan)
        : this(scanner, scan, new(scanner.Root, scanner.IgnoredFiles), [], scan.Assessment, codeFixer: null) { }

    private EditedSystem(
        IRescanner scanner,
        EditableScan scan,
        EditableFiles files,
        ImmutableDictionary<string, string> textsByPath,
        Assessment unedited,
        CodeFixer? codeFixer
    )
    {
        (_scanner, _scan, Files, _textsByPath, Unedited) = (scanner, scan, files, textsByPath, unedited);
        _codeFixer = codeFixer ?? new(scanner.CreateCodeReaderOptions(), ReadText);
    }

    public Assessment Assessment => _scan.Assessment;

    /// <summary>The result for the files as they are on disk.</summary>
    public Assessment Unedited { get; }

    public EditableFiles Files { get; }

    public EditSelector Selector => _scan.Selector;

    /// <summary>True if the scan has the edits of several fixes. <see cref="FixBatch"/> has then ruled out side effects and harm.</summary>
    public bool IsShared => SharedEffects is not null;

    /// <summary>For a shared scan, the edit that has affected each node; otherwise null.</summary>
    public SharedEffects? SharedEffects { get; set; }

    /// <inheritdoc cref="FindingIndex.FindSame"/>
    public Finding? FindSame(Finding finding) => _scan.Findings.FindSame(finding);

    /// <summary>Compares this system with one that lacks some of its edits.</summary>
    public EditProof CompareWith(EditedSystem earlier) =>
        _proofsByEarlier.GetValueOrDefault(earlier._scan) ?? (_proofsByEarlier[earlier._scan] = new(earlier._scan, _scan));

    /// <summary>Returns the ways to change a workload in its manifests.</summary>
    public Task<List<ProposedEdit>> ProposeAsync(string targetId, Component component, EditKind kind) =>
        LargeStackThread.Start(() =>
            _scan
                .Manifests.Propose(
                    targetId,
                    [component.Id, .. component.Aliases],
                    kind,
                    ReadText,
                    Selector.FindLivenessPath(component)
                )
                .ToList()
        );

    /// <summary>Returns the edits that set an option in a connection string and so may resolve a finding.</summary>
    public IEnumerable<ProposedEdit> ProposeConnectionOptions(Finding finding) =>
        finding.Remedy.ConnectionOption is { } option
            ? EditSelector
                .GetSettings(finding)
                .SelectMany(setting => _scan.Manifests.ProposeConnectionOption(setting, option, ReadText))
            : [];

    /// <inheritdoc cref="CodeFixer.ProposeAsync"/>
    public Task<ProposedEdit?> ProposeCodeFixAsync(
        IReadOnlyList<CodeFindingKey> keys,
        IReadOnlyList<CodeFindingKey> earlier,
        CancellationToken cancellationToken
    ) => CreateUnsavedFiles(_textsByPath).RunAsync(() => _codeFixer.ProposeAsync(keys, earlier, cancellationToken));

    /// <summary>Scans the system with more edits, of which each applies to the result of the one before.</summary>
    /// <remarks>The code is analyzed again only if an edit changes it.</remarks>
    public Task<EditedSystem> ApplyAsync(IReadOnlyList<ProposedEdit> edits, CancellationToken cancellationToken) =>
        ScanAsync(
            _textsByPath.SetItems(
                edits.SelectMany(edit => edit.Changes).Select(change => KeyValuePair.Create(change.Path, change.After))
            ),
            edits.Any(edit => edit.ChangesCode) ? null : _scan.Code,
            includesAdvice: false,
            cancellationToken
        );

    /// <summary>Returns the same system with advice, which the scans that confirm edits omit.</summary>
    public Task<EditedSystem> AddAdviceAsync(CancellationToken cancellationToken) =>
        ScanAsync(_textsByPath, _scan.Code, includesAdvice: true, cancellationToken);

    /// <summary>Returns why an edit changes more than it should; null if it does not.</summary>
    /// <param name="edit">The edit.</param>
    /// <param name="after">This system with that edit.</param>
    public Task<Refusal?> FindSideEffectAsync(ProposedEdit edit, EditedSystem after) =>
        LargeStackThread.Start(() =>
            edit.ChangesCode
                ? null
                : after.CompareWith(this).FindSideEffect(edit, isOneOfSeveral: false) ?? after.CompareWith(this).FindNewUnknown()
        );

    /// <summary>Returns the text of a file with all edits; null if it does not exist.</summary>
    public string? ReadText(string path) => _textsByPath.GetValueOrDefault(path) ?? Files.Read(path);

    private async Task<EditedSystem> ScanAsync(
        ImmutableDictionary<string, string> texts,
        CodeModel? code,
        bool includesAdvice,
        CancellationToken cancellationToken
    )
    {
        var scan = await CreateUnsavedFiles(texts).RunAsync(() => _scanner.ScanAsync(code, includesAdvice, cancellationToken));
        return new(_scanner, scan, Files, texts, Unedited, code is null ? null : _codeFixer);
    }

    private UnsavedFiles CreateUnsavedFiles(ImmutableDictionary<string, string> texts) =>
        UnsavedFiles.Extend(texts.Select(file => KeyValuePair.Create(Files.GetFullPath(file.Key), file.Value)));
}
