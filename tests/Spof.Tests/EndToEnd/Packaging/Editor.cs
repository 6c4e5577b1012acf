using System.Diagnostics;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Drives a language server that loads the projects and the package through MSBuild.</summary>
internal sealed class Editor : IAsyncDisposable
{
    private readonly Process _server;
    private readonly Task<string> _errors;
    private int _id;

    private Editor(Process server)
    {
        _server = server;
        _errors = server.StandardError.ReadToEndAsync();
    }

    /// <summary>Opens the solution or project in a folder.</summary>
    public static async Task<Editor> OpenAsync(string folder, string packages)
    {
        var server = Checkout.GetPath(
            "tests",
            "SpofAnalyzers.LanguageServer",
            "bin",
            Checkout.Configuration,
            "net11.0",
            "SpofAnalyzers.LanguageServer.dll"
        );
        var editor = new Editor(Process.Start(DotNet.CreateStartInfo(folder, packages, server))!);
        await editor.SendRequestAsync("initialize", new JsonObject { ["rootUri"] = new Uri(folder).AbsoluteUri });
        return editor;
    }

    /// <summary>Replaces the text of a file without saving it.</summary>
    public Task TypeAsync(string path, string text)
    {
        var parameters = CreateParameters(path);
        parameters["textDocument"]!["text"] = text;
        return SendNotificationAsync("textDocument/didOpen", parameters);
    }

    public async Task<JsonNode[]> GetSquigglesAsync(string path, string rule)
    {
        var report = await SendRequestAsync("textDocument/diagnostic", CreateParameters(path));
        return [.. report!["items"]!.AsArray().OfType<JsonNode>().Where(d => (string?)d["code"] == rule)];
    }

    public async Task<JsonNode[]> GetFixesAsync(string path, JsonNode squiggle)
    {
        var parameters = CreateParameters(path);
        parameters["range"] = squiggle["range"]!.DeepClone();
        var actions = await SendRequestAsync("textDocument/codeAction", parameters);
        return
        [
            .. actions!
                .AsArray()
                .OfType<JsonNode>()
                .Where(a => (string?)a["diagnostics"]![0]!["code"] == (string?)squiggle["code"]),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        using var server = _server;
        await SendRequestAsync("shutdown", null);
        await SendNotificationAsync("exit", null);
        await server.WaitForExitAsync();
        Assert.True(server.ExitCode == 0, await _errors);
    }

    public static JsonArray GetEdits(JsonNode fix, string path) => fix["edit"]!["changes"]![new Uri(path).AbsoluteUri]!.AsArray();

    public static string Apply(string text, JsonArray edits) =>
        edits
            .Select(e =>
                (
                    Start: GetOffset(text, e!["range"]!["start"]!),
                    End: GetOffset(text, e["range"]!["end"]!),
                    New: (string)e["newText"]!
                )
            )
            .OrderByDescending(e => e.Start)
            .Aggregate(text, (t, e) => t[..e.Start] + e.New + t[e.End..]);

    public static string GetTextInRange(string text, JsonNode range) =>
        text[GetOffset(text, range["start"]!)..GetOffset(text, range["end"]!)];

    private static int GetOffset(string text, JsonNode position)
    {
        var at = 0;
        for (var line = (int)position["line"]!; line > 0; line--)
        {
            at = text.IndexOf('\n', at) + 1;
        }

        return at + (int)position["character"]!;
    }

    private static JsonObject CreateParameters(string path) =>
        new() { ["textDocument"] = new JsonObject { ["uri"] = new Uri(path).AbsoluteUri } };

    private async Task<JsonNode?> SendRequestAsync(string method, JsonNode? parameters)
    {
        var id = ++_id;
        await SendAsync(
            new JsonObject
            {
                ["jsonrpc"] = "2.0",
                ["id"] = id,
                ["method"] = method,
                ["params"] = parameters,
            }
        );
        var answer = await ReadAsync();
        Assert.Equal(id, (int)answer["id"]!);
        Assert.True(answer["error"] is null, answer["error"]?.ToString());
        return answer["result"];
    }

    private Task SendNotificationAsync(string method, JsonNode? parameters) =>
        SendAsync(
            new JsonObject
            {
                ["jsonrpc"] = "2.0",
                ["method"] = method,
                ["params"] = parameters,
            }
        );

    private async Task SendAsync(JsonObject message)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(message);
        var stream = _server.StandardInput.BaseStream;
        await stream.WriteAsync(
            Encoding.ASCII.GetBytes(string.Create(CultureInfo.InvariantCulture, $"Content-Length: {body.Length}\r\n\r\n"))
        );
        await stream.WriteAsync(body);
        await stream.FlushAsync();
    }

    private async Task<JsonObject> ReadAsync()
    {
        var stream = _server.StandardOutput.BaseStream;
        var header = new StringBuilder();
        var one = new byte[1];
        while (!header.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            Assert.Equal(1, await stream.ReadAsync(one));
            header.Append((char)one[0]);
        }

        var body = new byte[int.Parse(header.ToString()["Content-Length:".Length..], CultureInfo.InvariantCulture)];
        await stream.ReadExactlyAsync(body);
        return JsonNode.Parse(body)!.AsObject();
    }
}
