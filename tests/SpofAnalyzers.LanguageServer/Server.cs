using System.Text.Json.Nodes;

namespace SpofAnalyzers.LanguageServer;

/// <summary>Handles editor requests for one project: opening documents, diagnostics, and code actions.</summary>
internal sealed class Server(MessageStream messages)
{
    private OpenProject? _project;

    /// <returns>The exit code, which is 0 after an orderly shutdown.</returns>
    public async Task<int> RunAsync()
    {
        var isShutDown = false;
        while (await messages.ReadAsync() is { } message)
        {
            var method = (string?)message["method"];
            if (method == "exit")
            {
                break;
            }

            isShutDown |= method == "shutdown";
            JsonNode? result = null;
            JsonObject? error = null;
            try
            {
                result = await HandleRequestAsync(method, message["params"]);
            }
            catch (Exception problem)
            {
                // An exception in an analyzer or a fix must be sent to the editor instead of ending the server.
                error = new JsonObject { ["code"] = -32603, ["message"] = problem.ToString() };
            }

            if (message["id"] is { } id)
            {
                var answer = new JsonObject { ["jsonrpc"] = "2.0", ["id"] = id.DeepClone() };
                answer[error is null ? "result" : "error"] = error ?? result;
                await messages.WriteAsync(answer);
            }
        }

        _project?.Dispose();
        return isShutDown ? 0 : 1;
    }

    private async Task<JsonNode?> HandleRequestAsync(string? method, JsonNode? parameters)
    {
        switch (method)
        {
            case "initialize":
                _project = await OpenProject.LoadAsync(new Uri((string)parameters!["rootUri"]!).LocalPath);
                return new JsonObject
                {
                    ["capabilities"] = new JsonObject
                    {
                        ["textDocumentSync"] = 1,
                        ["codeActionProvider"] = true,
                        ["diagnosticProvider"] = new JsonObject
                        {
                            ["interFileDependencies"] = true,
                            ["workspaceDiagnostics"] = false,
                        },
                    },
                };
            case "textDocument/didOpen":
                _project!.Open(GetDocumentPath(parameters), (string)parameters!["textDocument"]!["text"]!);
                return null;
            case "textDocument/diagnostic":
                return new JsonObject
                {
                    ["kind"] = "full",
                    ["items"] = await _project!.GetDiagnosticsAsync(GetDocumentPath(parameters)),
                };
            case "textDocument/codeAction":
                return await _project!.GetCodeActionsAsync(GetDocumentPath(parameters), parameters!["range"]!);
            default:
                return null;
        }
    }

    private static string GetDocumentPath(JsonNode? parameters) =>
        new Uri((string)parameters!["textDocument"]!["uri"]!).LocalPath;
}
