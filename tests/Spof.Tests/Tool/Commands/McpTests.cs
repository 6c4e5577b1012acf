using System.Diagnostics;
using System.Text.Json;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Spof.Tool.Tests.Commands;

[EndToEnd]
public sealed class McpTests : IDisposable
{
    private static readonly string Executable = Path.Join(
        AppContext.BaseDirectory,
        OperatingSystem.IsWindows() ? "spof.exe" : "spof"
    );

    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task An_SDK_client_can_query_outages_the_effect_of_a_change_and_fixes()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        _shop.Write("secret.txt", "hunter2");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        await using var client = await McpClient.CreateAsync(
            new StdioClientTransport(
                new()
                {
                    Command = Executable,
                    Arguments = ["mcp", _shop.Folder],
                    ShutdownTimeout = TimeSpan.FromSeconds(1),
                }
            )
        );

        Assert.All(await client.ListToolsAsync(), tool => Assert.True(tool.ProtocolTool.Annotations!.ReadOnlyHint));
        Assert.Contains(
            "  down  web\n",
            await AskAsync("spof_what_if", "nodes", new[] { "orders-db" }),
            StringComparison.Ordinal
        );
        Assert.Contains("nothing new", await AskAsync("spof_changes"), StringComparison.Ordinal);
        _shop.Write("deploy/app.yaml", ShopFixture.Manifest);
        Assert.Contains("new       web", await AskAsync("spof_changes"), StringComparison.Ordinal);
        Assert.Contains("'web' runs 1 instance.", await AskAsync("spof_explain", "id", "web"), StringComparison.Ordinal);
        Assert.StartsWith("LR\n", await AskAsync("spof_graph", "cursor", "flowchart ".Length), StringComparison.Ordinal);
        Assert.StartsWith(
            "error: spof: No component is named 'ordrs-db'; did you mean",
            await AskAsync("spof_what_if", "nodes", new[] { "ordrs-db" }),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "error: A value must not",
            await AskAsync("spof_explain", "id", "@" + _shop.GetPath("secret.txt")),
            StringComparison.Ordinal
        );

        async Task<string> AskAsync(string tool, string? name = null, object? value = null)
        {
            var result = await client.CallToolAsync(
                tool,
                name is null ? null : new Dictionary<string, object?> { [name] = value }
            );
            return (result.IsError == true ? "error: " : "") + ((TextContentBlock)result.Content.Single()).Text;
        }
    }

    [Fact]
    public async Task Each_tool_returns_the_JSON_of_its_command_as_structured_content()
    {
        await ExternalPrograms.CommitAsync(_shop.Folder);
        await using var client = await McpClient.CreateAsync(
            new StdioClientTransport(
                new()
                {
                    Command = Executable,
                    Arguments = ["mcp", "--path", _shop.Folder],
                    ShutdownTimeout = TimeSpan.FromSeconds(1),
                }
            )
        );
        (string Tool, Dictionary<string, object?> Input, string[] Command)[] calls =
        [
            ("spof_what_if", new() { ["nodes"] = new[] { "orders-db" } }, ["fail", "orders-db"]),
            ("spof_changes", [], ["diff", "HEAD"]),
            ("spof_explain", new() { ["id"] = "web" }, ["explain", "web"]),
            ("spof_explain", new() { ["id"] = "SPOF7001" }, ["explain", "SPOF7001"]),
            ("spof_fixes", [], ["advise"]),
            ("spof_graph", new() { ["format"] = "dot" }, ["graph"]),
        ];
        foreach (var (tool, input, command) in calls)
        {
            var content = (await client.CallToolAsync(tool, input)).StructuredContent!.Value;
            Assert.True(JsonElement.DeepEquals(await RunAsJsonAsync(command), content), tool);
        }

        var whatIf = await client.CallToolAsync(calls[0].Tool, calls[0].Input);
        Assert.Equal((await _shop.RunOnFolderAsync(calls[0].Command)).Out, ((TextContentBlock)whatIf.Content.Single()).Text);

        var expected = (await RunAsJsonAsync("scan")).GetProperty("findings")[0];
        var findings = (await client.CallToolAsync("spof_findings")).StructuredContent!.Value;
        Assert.True(JsonElement.DeepEquals(expected, findings.GetProperty("findings")[0]));
        Assert.False(findings.TryGetProperty("targets", out _));

        var summary = (await client.CallToolAsync("spof_summary")).StructuredContent!.Value.GetProperty("findings")[0];
        Assert.Equal(expected.GetProperty("message").GetString(), summary.GetProperty("message").GetString());
        Assert.Equal("web", summary.GetProperty("services").EnumerateArray().Single().GetProperty("name").GetString());
        Assert.False(summary.TryGetProperty("chain", out _));

        // A tool must not reach another folder through the path argument of its command.
        var escape = await client.CallToolAsync(
            "spof_what_if",
            new Dictionary<string, object?> { ["nodes"] = new[] { "web", _shop.GetPath("deploy") } }
        );
        Assert.Equal((true, null), (escape.IsError, escape.StructuredContent));

        async Task<JsonElement> RunAsJsonAsync(params string[] command) =>
            JsonElement.Parse((await _shop.RunOnFolderAsync([.. command, "--format", "json"])).Out);
    }

    [Fact]
    public async Task Stdout_has_only_protocol_messages_for_a_broken_project_and_the_server_exits_when_stdin_closes()
    {
        _shop.Write("Broken.csproj", "<Project");
        using var server = Process.Start(
            new ProcessStartInfo(Executable, ["mcp", _shop.Folder])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;

        await AskAsync(
            """{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}"""
        );
        var answer = await AskAsync("""{"jsonrpc":"2.0","id":2,"method":"tools/call","params":{"name":"spof_summary"}}""");
        server.StandardInput.Close();

        Assert.Contains(
            "Broken.csproj",
            answer.GetProperty("content")[0].GetProperty("text").GetString(),
            StringComparison.Ordinal
        );
        Assert.Equal((0, "", ""), await SpofProcess.WaitForExitAsync(server));

        async Task<JsonElement> AskAsync(string request)
        {
            await server.StandardInput.WriteLineAsync(request);
            return JsonElement
                .Parse((await server.StandardOutput.ReadLineAsync(TestContext.Current.CancellationToken))!)
                .GetProperty("result");
        }
    }
}
