using System.CommandLine;
using System.Globalization;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Spof.Tool.Commands;
using Spof.Tool.LanguageServer;

namespace Spof.Tool.Tests.LanguageServer;

/// <summary>Runs <c>spof lsp</c> in this process and talks to it. It frames the messages itself, to test the wire format.</summary>
internal sealed class TestEditor : IAsyncDisposable
{
    private const string AllCapabilities = """
        {
          "workspace": { "didChangeWatchedFiles": { "dynamicRegistration": true }, "workspaceEdit": { "resourceOperations": ["create"] } },
          "window": { "showDocument": { "support": true } }
        }
        """;

    private readonly string _folder;
    private readonly Stream _toServer;
    private readonly Stream _fromServer;
    private readonly Dictionary<string, JsonArray> _diagnosticsByUri = [];

    // Ends a test whose message never arrives.
    private readonly CancellationTokenSource _timeout = new(TimeSpan.FromMinutes(5));
    private int _lastId;

    public TestEditor(string folder)
    {
        var (input, output) = (new Pipe(), new Pipe());
        (_folder, _toServer, _fromServer) = (folder, input.Writer.AsStream(), output.Reader.AsStream());
        var command = LspCommand.Create(() => input.Reader.AsStream(), () => output.Writer.AsStream());
        var configuration = new InvocationConfiguration { ProcessTerminationTimeout = null };
        ExitCode = command.Parse(["--stdio", "--now", "2030-01-01"]).InvokeAsync(configuration, _timeout.Token);
    }

    public Task<int> ExitCode { get; }

    /// <summary>The parameters of the last <c>spof/status</c>.</summary>
    public JsonNode Status { get; private set; } = new JsonObject();

    /// <summary>The last request that the server sent.</summary>
    public JsonNode? LastServerRequest { get; private set; }

    /// <summary>Starts a server and waits for its first scan.</summary>
    public static async Task<TestEditor> StartAsync(string folder, string capabilities = AllCapabilities)
    {
        var editor = new TestEditor(folder);
        await editor.RequestAsync("initialize", new { rootUri = editor.GetUri(""), capabilities = JsonNode.Parse(capabilities) });
        await editor.NotifyAsync("initialized", new { });
        await editor.WaitForScanAsync();
        return editor;
    }

    public string GetUri(string file) => DocumentUri.FromPath(Path.GetFullPath(Path.Combine(_folder, file)));

    /// <summary>Returns the diagnostics of a file whose message contains a text.</summary>
    public JsonNode[] GetDiagnostics(string file, string text = "") =>
        [
            .. (_diagnosticsByUri.GetValueOrDefault(GetUri(file)) ?? [])
                .OfType<JsonNode>()
                .Where(d => $"{d["message"]}".Contains(text)),
        ];

    public Task OpenAsync(string file)
    {
        var text = File.ReadAllText(Path.Combine(_folder, file));
        return NotifyAsync(
            "textDocument/didOpen",
            new
            {
                textDocument = new
                {
                    uri = GetUri(file),
                    version = 1,
                    text,
                },
            }
        );
    }

    public Task TypeAsync(string file, string text) =>
        NotifyAsync(
            "textDocument/didChange",
            new { textDocument = new { uri = GetUri(file) }, contentChanges = new[] { new { text } } }
        );

    /// <summary>Replaces the text of a document without saving it, and waits for the scan.</summary>
    public async Task EditAsync(string file, string text)
    {
        await TypeAsync(file, text);
        await WaitForScanAsync();
    }

    /// <summary>Returns the result of a request about a position. The line is one-based.</summary>
    public async Task<JsonNode?> RequestAtAsync(string method, string file, int line = 1, int character = 0)
    {
        var position = new { line = line - 1, character };
        var range = new { start = position, end = position };
        var response = await RequestAsync(
            method,
            new
            {
                textDocument = new { uri = GetUri(file) },
                position,
                range,
            }
        );
        Assert.Null(response["error"]);
        return response["result"];
    }

    /// <summary>Returns the whole response, with its result or error.</summary>
    public async Task<JsonNode> RequestAsync(string method, object? parameters = null)
    {
        var id = ++_lastId;
        await SendAsync(new JsonObject { ["id"] = id, ["method"] = method }, parameters);
        return await ReadUntilAsync(message => message["method"] is null && (int?)message["id"] == id);
    }

    public Task NotifyAsync(string method, object? parameters = null) => SendAsync(new() { ["method"] = method }, parameters);

    public Task WaitForScanAsync() =>
        ReadUntilAsync(message => (string?)message["method"] == "spof/status" && (string?)Status["state"] != "scanning");

    public Task WaitForDiagnosticsAsync(string file) =>
        ReadUntilAsync(message => (string?)message["params"]?["uri"] == GetUri(file));

    public async ValueTask DisposeAsync()
    {
        await _toServer.DisposeAsync();
        await ExitCode;
        await _fromServer.DisposeAsync();
        _timeout.Dispose();
    }

    private async Task SendAsync(JsonObject message, object? parameters = null)
    {
        message["jsonrpc"] = "2.0";
        if (parameters is not null)
        {
            message["params"] = JsonSerializer.SerializeToNode(parameters);
        }

        // The serializer escapes all characters outside ASCII, so the length is also the number of bytes.
        var json = message.ToJsonString();
        await _toServer.WriteAsync(Encoding.ASCII.GetBytes($"Content-Length: {json.Length}\r\n\r\n{json}"), _timeout.Token);
    }

    private async Task<JsonNode> ReadUntilAsync(Func<JsonNode, bool> isWanted)
    {
        while (true)
        {
            var message = await ReadAsync();
            switch ((string?)message["method"])
            {
                case "textDocument/publishDiagnostics":
                    _diagnosticsByUri[$"{message["params"]!["uri"]}"] = message["params"]!["diagnostics"]!.AsArray();
                    break;
                case "spof/status":
                    Status = message["params"]!;
                    break;
                case not null when message["id"] is { } id:
                    LastServerRequest = message;
                    await SendAsync(new() { ["id"] = id.DeepClone(), ["result"] = null });
                    break;
            }

            if (isWanted(message))
            {
                return message;
            }
        }
    }

    private async Task<JsonNode> ReadAsync()
    {
        var (header, character) = ("", new byte[1]);
        while (!header.EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            await _fromServer.ReadExactlyAsync(character, _timeout.Token);
            header += (char)character[0];
        }

        var content = new byte[int.Parse(header["Content-Length:".Length..], CultureInfo.InvariantCulture)];
        await _fromServer.ReadExactlyAsync(content, _timeout.Token);
        return JsonNode.Parse(content)!;
    }
}
