using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using Spof.Files;
using Spof.Tool.Scanning;
using StreamJsonRpc;

namespace Spof.Tool.LanguageServer;

/// <summary>Implements the lifecycle of the Language Server Protocol, and passes other messages to a session.</summary>
internal sealed class LspServer : IDisposable
{
    private readonly JsonRpc _connection;
    private readonly WorkspaceResolver _resolveWorkspace;
    private readonly TaskCompletionSource _exited = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private EditorSession? _session;
    private bool _isShutDown;

    /// <summary>Initializes a server that reads from <paramref name="input"/> and writes to <paramref name="output"/>.</summary>
    public LspServer(Stream input, Stream output, WorkspaceResolver resolveWorkspace)
    {
        _resolveWorkspace = resolveWorkspace;
        _connection = new JsonRpc(new HeaderDelimitedMessageHandler(output, input, CreateFormatter()))
        {
            CancelLocallyInvokedMethodsWhenConnectionIsClosed = true,
        };
        AddMethod("initialize", (InitializeParams p) => ServerErrors.RespondAsync(() => Task.FromResult(Initialize(p))));
        AddMethod("initialized", (JsonElement _) => Session.StartAsync());
        AddMethod("textDocument/didOpen", (DidOpenParams p) => Session.Open(p));
        AddMethod("textDocument/didChange", (DidChangeParams p) => Session.Edit(p));
        AddMethod("textDocument/didClose", (TextDocumentParams p) => Session.Close(p));
        AddMethod(EditorClient.WatchedFilesMethod, (DidChangeWatchedFilesParams p) => Session.HandleDiskChanges(p));
        AddMethod("textDocument/hover", (HoverParams p) => ServerErrors.RespondAsync(() => Session.GetHoverAsync(p)));
        AddMethod("textDocument/codeLens", (TextDocumentParams p, CancellationToken token) =>
            ServerErrors.RespondAsync(() => Session.GetCodeLensesAsync(p, token))
        );
        AddMethod("textDocument/codeAction", (CodeActionParams p, CancellationToken token) =>
            ServerErrors.RespondAsync(() => Session.GetCodeActionsAsync(p, token))
        );
        AddMethod("workspace/executeCommand", (ExecuteCommandParams p, CancellationToken token) =>
            ServerErrors.RespondAsync(() => Session.ExecuteAsync(p, token))
        );
        AddMethod("shutdown", ShutDown);
        AddMethod("exit", Exit);
    }

    /// <summary>Selects what to scan.</summary>
    /// <param name="workspaceFolder">The full path of the editor's first folder; null if it has none.</param>
    /// <returns>The root, and a function that reads the settings for each scan.</returns>
    public delegate (ScanRoot Root, Func<ScanRequest> CreateRequest) WorkspaceResolver(string? workspaceFolder);

    private EditorSession Session => _session ?? throw ServerErrors.CreateNotInitialized();

    /// <summary>Serves the editor until it sends <c>exit</c> or closes the connection.</summary>
    /// <returns>The exit code that the protocol specifies: 0 after <c>shutdown</c>, and otherwise 1.</returns>
    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        // The connection starts the handlers one at a time and in the order of the messages, so edits cannot overtake each other.
        _connection.StartListening();
        await Task.WhenAny(_connection.Completion, _exited.Task).Unwrap().WaitAsync(cancellationToken);
        return _isShutDown ? 0 : 1;
    }

    public void Dispose()
    {
        _connection.Dispose();
        _session?.Dispose();
    }

    [UnconditionalSuppressMessage("Trimming", "IL2026", Justification = "All message types are in ProtocolJson.")]
    [UnconditionalSuppressMessage("AOT", "IL3050", Justification = "All message types are in ProtocolJson.")]
    private static SystemTextJsonFormatter CreateFormatter() =>
        new()
        {
            JsonSerializerOptions =
            {
                TypeInfoResolver = ProtocolJson.Default,
                PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
                DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
            },
        };

    private void AddMethod(string name, Delegate handler) =>
        _connection.AddLocalRpcMethod(
            handler.Method,
            handler.Target,
            new JsonRpcMethodAttribute(name) { UseSingleObjectParameterDeserialization = true }
        );

    private InitializeResult Initialize(InitializeParams parameters)
    {
        if (_session is not null || _isShutDown)
        {
            throw new UserError("The server is already initialized.");
        }

        var folderUri = parameters.WorkspaceFolders?.FirstOrDefault()?.Uri ?? parameters.RootUri;
        var (root, createRequest) = _resolveWorkspace(folderUri is null ? null : DocumentUri.ToPath(folderUri));
        _session = new EditorSession(root, createRequest, new EditorClient(_connection, parameters.Capabilities));
        return new InitializeResult(EditorSession.Capabilities, new ServerInfo("spof", CommandLine.Version));
    }

    private void ShutDown()
    {
        _isShutDown = true;
        Interlocked.Exchange(ref _session, null)?.Dispose();
    }

    private void Exit() => _exited.TrySetResult();
}
