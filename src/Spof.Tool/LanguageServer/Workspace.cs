using Spof.Code.Caching;
using Spof.Files;
using Spof.Tool.Scanning;

namespace Spof.Tool.LanguageServer;

/// <summary>Tracks the open documents, scans after each change, and publishes the diagnostics and the status.</summary>
internal sealed class Workspace : IDisposable
{
    private readonly Func<ScanRequest> _createRequest;
    private readonly EditorClient _client;
    private readonly ScanScheduler _scheduler;
    private readonly CompilationCache _compilations = new();
    private volatile OpenDocuments _documents = OpenDocuments.None;
    private volatile WorkspaceResult? _result;
    private volatile string? _lastEditedPath;
    private ScanStatus _status = new(ScanStatus.Scanning, 0, 0, 0);

    /// <summary>Initializes a workspace. Call <see cref="Start"/> to run the first scan.</summary>
    /// <param name="root">The repository and the scanned folder.</param>
    /// <param name="createRequest">Reads the settings and the accepted risks. It is called for each scan.</param>
    /// <param name="client">The editor.</param>
    public Workspace(ScanRoot root, Func<ScanRequest> createRequest, EditorClient client)
    {
        (Root, _createRequest, _client) = (root, createRequest, client);
        _scheduler = new ScanScheduler(ScanAndPublishAsync);
    }

    public ScanRoot Root { get; }

    public OpenDocuments Documents => _documents;

    /// <summary>The result whose findings are shown; null until a scan has succeeded.</summary>
    public WorkspaceResult? Result => _result;

    /// <summary>Returns the full path of a document, or null if it cannot affect the scan.</summary>
    public string? FindPath(string uri) =>
        DocumentUri.ToPath(uri) is { } path && Root.Contains(path) && RepositoryWatcher.CanAffectScan(Root.Path, path)
            ? path
            : null;

    public void Start() => _scheduler.Enqueue();

    public void Open(string path, string text)
    {
        var isEdited = text != _documents.Read(path);
        _documents = _documents.Set(path, text, isEdited);
        if (isEdited)
        {
            _scheduler.Restart();
        }
    }

    public void Edit(string path, string text)
    {
        _documents = _documents.Set(path, text, isEdited: true);
        _lastEditedPath = path;
        _scheduler.Restart();
    }

    public void Close(string path)
    {
        var (text, wasEdited) = (_documents.Read(path), _documents.IsEdited(path));
        _documents = _documents.Remove(path);
        if (wasEdited || text != _documents.Read(path))
        {
            _scheduler.Restart();
        }
    }

    /// <summary>Handles a change on disk. Saving an open document changes nothing that a scan reads.</summary>
    /// <param name="path">The full path; null if it is unknown which files changed.</param>
    /// <param name="isContentChange">False if the file was created, deleted or renamed.</param>
    public void HandleDiskChange(string? path, bool isContentChange)
    {
        if (path is null || !isContentChange || !_documents.IsOpen(path))
        {
            _scheduler.Enqueue();
        }
    }

    /// <summary>Waits for the scan of the latest edit.</summary>
    public Task WaitForLatestAsync(CancellationToken cancellationToken) => _scheduler.WaitForLatestAsync(cancellationToken);

    public void Dispose() => _scheduler.Dispose();

    private async Task ScanAndPublishAsync(CancellationToken cancellationToken)
    {
        var documents = _documents;
        await _client.SendStatusAsync(_status with { State = ScanStatus.Scanning, Message = null });
        try
        {
            await PublishPreviewAsync(documents, cancellationToken);
            var result = await documents.ToUnsavedFiles().RunAsync(() => ScanAsync(documents, cancellationToken));
            cancellationToken.ThrowIfCancellationRequested();
            await ShowAsync(result, documents);
        }
        catch (SettingsException problem)
        {
            var invalidSetting = EditorProblemList.Describe(problem.At, FindingLevel.Error, problem.Problem);
            await PublishAsync(new EditorLocations(Root, documents).Locate([invalidSetting]), problem.Message);
        }
        catch (Exception problem) when (!cancellationToken.IsCancellationRequested)
        {
            await PublishAsync(_result?.InputProblems ?? [], ServerErrors.Describe(problem));
        }
    }

    private async Task<WorkspaceResult> ScanAsync(OpenDocuments documents, CancellationToken cancellationToken)
    {
        // The cache on disk would grow with every edit, and a hit at startup would leave the compilations to the first edit.
        var request = _createRequest() with { CacheFolder = null, Compilations = _compilations };
        var scan = await LimitedScan.RunAsync(request, CurrentProcess.MonitoredInstance, cancellationToken);
        return new WorkspaceResult(request, scan, documents);
    }

    private async Task PublishPreviewAsync(OpenDocuments documents, CancellationToken cancellationToken)
    {
        if (_result is not { } earlier || _lastEditedPath is not { } path || Path.GetExtension(path) != ".cs")
        {
            return;
        }

        // The earlier scan may have read the file from disk, so this must precede the use of the unsaved files.
        var earlierText = earlier.Documents.Read(path) ?? "";
        if (earlierText == documents.Read(path))
        {
            return;
        }

        var diagnostics = await documents
            .ToUnsavedFiles()
            .RunAsync(() => EditPreview.CreateAsync(earlier, path, new(earlierText), documents, cancellationToken));
        cancellationToken.ThrowIfCancellationRequested();
        if (diagnostics is not null)
        {
            await _client.PublishAsync(diagnostics);
        }
    }

    private async Task ShowAsync(WorkspaceResult result, OpenDocuments documents)
    {
        // A half-typed file hides findings, which must not appear to be fixed.
        if (documents.HasEdits && _result is { } earlier && result.FindNewlyInvalidInput(earlier) is { } gap)
        {
            // The editor already shows C# syntax errors.
            var problems = Array.FindAll(result.InputProblems, located => !located.Uri.EndsWith(".cs", StringComparison.Ordinal));
            await PublishAsync(problems, $"{gap.At}: {gap.Reason}");
            return;
        }

        _result = result;
        await PublishAsync(result.InputProblems, result.FindInconclusiveReason());

        // The next scan does not wait for the editor's response.
        _ = _client.TryRefreshCodeLensesAsync();
    }

    /// <summary>Publishes the findings of <see cref="Result"/> with other problems, and then the status.</summary>
    /// <param name="problems">The problems with inputs and settings.</param>
    /// <param name="failure">The reason why the findings may be incomplete or outdated; null if they are not.</param>
    private async Task PublishAsync(LocatedDiagnostic[] problems, string? failure)
    {
        LocatedDiagnostic[] diagnostics = [.. _result?.Findings ?? [], .. problems];
        await _client.PublishAsync(diagnostics);
        var message = failure is null ? null : SafeText.MakeSafe(failure, 2000);
        if (message is not null && message != _status.Message)
        {
            await _client.LogErrorAsync(message);
        }

        _status = new ScanStatus(
            failure is null ? ScanStatus.Ready : ScanStatus.Failed,
            Count(DiagnosticSeverity.Error),
            Count(DiagnosticSeverity.Warning),
            Count(DiagnosticSeverity.Information),
            message
        );
        await _client.SendStatusAsync(_status);

        int Count(DiagnosticSeverity severity) => diagnostics.Count(located => located.Diagnostic.Severity == severity);
    }
}
