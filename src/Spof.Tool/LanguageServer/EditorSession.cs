using System.Text.Json;
using Spof.Files;
using Spof.Tool.Output;
using Spof.Tool.Scanning;

namespace Spof.Tool.LanguageServer;

/// <summary>Handles the messages of an editor between <c>initialize</c> and <c>shutdown</c>.</summary>
internal sealed class EditorSession : IDisposable
{
    private const string CreateReportCommand = "spof.createReport";

    private readonly EditorClient _client;
    private readonly Workspace _workspace;
    private readonly Lazy<ScratchFolder> _reportFolder = new(() => new ScratchFolder("spof-report-"));
    private RepositoryWatcher? _watcher;

    /// <inheritdoc cref="Workspace(ScanRoot, Func{ScanRequest}, EditorClient)"/>
    public EditorSession(ScanRoot root, Func<ScanRequest> createRequest, EditorClient client) =>
        (_client, _workspace) = (client, new Workspace(root, createRequest, client));

    public static ServerCapabilities Capabilities { get; } =
        new(
            new TextDocumentSyncOptions(OpenClose: true, TextDocumentSyncKind.Full),
            HoverProvider: true,
            new CodeLensOptions(ResolveProvider: false),
            new CodeActionOptions([AcceptRiskActions.Kind]),
            new ExecuteCommandOptions([CreateReportCommand, AcceptRiskActions.ShowEntryCommand])
        );

    /// <summary>Starts the first scan. If the editor cannot report file changes, the server watches the files.</summary>
    public async Task StartAsync()
    {
        _workspace.Start();
        try
        {
            if (!await _client.TryWatchFilesAsync())
            {
                _watcher = new RepositoryWatcher(_workspace.Root.Path, _workspace.HandleDiskChange);
            }
        }
        catch (IOException problem)
        {
            await _client.LogErrorAsync($"Changes outside the editor are not detected: {ServerErrors.Describe(problem)}");
        }
    }

    public void Open(DidOpenParams parameters)
    {
        if (_workspace.FindPath(parameters.TextDocument.Uri) is { } path)
        {
            _workspace.Open(path, parameters.TextDocument.Text);
        }
    }

    public void Edit(DidChangeParams parameters)
    {
        if (_workspace.FindPath(parameters.TextDocument.Uri) is { } path && parameters.ContentChanges is [.., var change])
        {
            _workspace.Edit(path, change.Text);
        }
    }

    public void Close(TextDocumentParams parameters)
    {
        if (_workspace.FindPath(parameters.TextDocument.Uri) is { } path)
        {
            _workspace.Close(path);
        }
    }

    public void HandleDiskChanges(DidChangeWatchedFilesParams parameters)
    {
        foreach (var change in parameters.Changes)
        {
            if (_workspace.FindPath(change.Uri) is { } path)
            {
                _workspace.HandleDiskChange(path, change.Type == FileChangeType.Changed);
            }
        }
    }

    public async Task<Hover?> GetHoverAsync(HoverParams parameters)
    {
        if (_workspace.Result is not { } result || _workspace.FindPath(parameters.TextDocument.Uri) is not { } path)
        {
            return null;
        }

        return await result.GetHoverAsync(path, new DocumentText(_workspace.Documents.Read(path) ?? ""), parameters.Position);
    }

    public async Task<CodeLens[]> GetCodeLensesAsync(TextDocumentParams parameters, CancellationToken cancellationToken)
    {
        if (_workspace.FindPath(parameters.TextDocument.Uri) is not { } path)
        {
            return [];
        }

        // The lines of an earlier result may have moved. Until the response, the editor moves the existing lenses itself.
        await _workspace.WaitForLatestAsync(cancellationToken);
        return _workspace.Result is { } result ? await result.GetCodeLensesAsync(path) : [];
    }

    public async Task<CodeAction[]> GetCodeActionsAsync(CodeActionParams parameters, CancellationToken cancellationToken)
    {
        if (_workspace.FindPath(parameters.TextDocument.Uri) is not { } path)
        {
            return [];
        }

        // An edit has line numbers, so it is valid only for the text that was scanned.
        await _workspace.WaitForLatestAsync(cancellationToken);
        var fixes =
            _workspace.Result is { } result && result.Documents.HasSameEditsAs(_workspace.Documents)
                ? await result.QuickFixes.ListAsync(path, parameters.Range, cancellationToken)
                : [];
        return [.. fixes, .. new AcceptRiskActions(_workspace, _client).List(path, parameters.Range)];
    }

    /// <summary>Runs a command. Returns the path of the report for <c>spof.createReport</c>, and otherwise null.</summary>
    /// <exception cref="UserError">The command does not exist, or there is no result to report.</exception>
    public async Task<string?> ExecuteAsync(ExecuteCommandParams parameters, CancellationToken cancellationToken)
    {
        switch (parameters)
        {
            case { Command: CreateReportCommand }:
                return await CreateReportAsync(cancellationToken);
            case { Command: AcceptRiskActions.ShowEntryCommand, Arguments: [var location] }:
                await _client.TryShowAsync(location.Deserialize(ProtocolJson.Default.Location)!);
                return null;
            default:
                throw new UserError($"The command '{parameters.Command}' does not exist or has invalid arguments.");
        }
    }

    public void Dispose()
    {
        _watcher?.Dispose();
        _workspace.Dispose();
        if (_reportFolder.IsValueCreated)
        {
            _reportFolder.Value.Dispose();
        }
    }

    private async Task<string> CreateReportAsync(CancellationToken cancellationToken)
    {
        await _workspace.WaitForLatestAsync(cancellationToken);
        var result = _workspace.Result ?? throw new UserError("There is no report, because no scan has succeeded.");
        var path = Path.Join(_reportFolder.Value.Path, "report.html");
        return await LargeStackThread.Start(() =>
        {
            OutputFile.Write(path, stream =>
            {
                using var writer = new StreamWriter(stream, leaveOpen: true) { NewLine = "\n" };
                HtmlReport.Write(writer, result.Assessment, new(CommandLine.Version));
            });
            return path;
        });
    }
}
