using System.Text.Json.Nodes;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.LanguageServer;

public sealed class ProtocolTests : IDisposable
{
    private const string App = "deploy/app.yaml";
    private const string Risks = ".spof/risks.yml";
    private const string SingleWeb = "'web' runs 1 instance";
    private const int WebReplicasLine = 5;

    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task The_rules_of_an_edited_file_are_shown_before_the_findings_that_need_the_call_graph()
    {
        const string Source = "desk/Program.cs";
        const string Route =
            """app.MapGet("/", () => new HttpClient { Timeout = Timeout.InfiniteTimeSpan }.GetStringAsync("https://api.stripe.com"));""";
        using var folder = new SmallSystem()
            .AddProgram("desk", "", "// route")
            .Deploy("desk", 2)
            .WriteTo(new TemporaryFolder(), "");
        await using var editor = await TestEditor.StartAsync(folder[""]);
        await editor.OpenAsync(Source);

        await editor.TypeAsync(Source, File.ReadAllText(folder[Source]).Replace("// route", Route));
        await editor.WaitForDiagnosticsAsync(Source);

        Assert.NotEmpty(editor.GetDiagnostics(Source));
        Assert.DoesNotContain(editor.GetDiagnostics(Source), diagnostic => (string?)diagnostic["code"] == "SPOF7001");
        await editor.WaitForScanAsync();
        Assert.Contains(editor.GetDiagnostics(Source), diagnostic => (string?)diagnostic["code"] == "SPOF7001");
    }

    [Theory]
    [InlineData("SPOF1001", """app.MapGet("/a", () => new HttpClient().GetStringAsync("https://orders.corp.internal"));""")]
    [InlineData("SPOF2001", """app.MapGet("/a", () => new Npgsql.NpgsqlConnection("Host=10.1.2.3").OpenAsync());""")]
    [InlineData("SPOF3001", """app.MapGet("/a", () => new HttpClient().GetStringAsync("https://api.stripe.com"));""")]
    [InlineData(
        "SPOF4001",
        """List<string> all = []; app.MapPost("/a", new Action<string>(s => all.Add(s))); app.MapGet("/a", new Func<object>(() => all));"""
    )]
    public async Task The_first_diagnostics_after_an_edit_include_a_main_rule(string rule, string route)
    {
        const string Source = "desk/Program.cs";
        using var folder = new SmallSystem()
            .AddProgram("desk", "", """app.MapGet("/", () => 1); // route""", "", "Npgsql")
            .Deploy("desk", 2)
            .WriteTo(new TemporaryFolder(), "");
        await using var editor = await TestEditor.StartAsync(folder[""]);
        await editor.OpenAsync(Source);

        await editor.TypeAsync(Source, File.ReadAllText(folder[Source]).Replace("// route", route));
        await editor.WaitForDiagnosticsAsync(Source);

        Assert.Single(editor.GetDiagnostics(Source), diagnostic => (string?)diagnostic["code"] == rule);
    }

    [Theory]
    [InlineData("10.0.0.1", "10.0.0.2", "fixed IP address")]
    [InlineData("a.corp.internal", "b.corp.internal", "hard-coded host")]
    public async Task Deleting_a_finding_keeps_the_one_that_moves_to_its_line(string deleted, string kept, string message)
    {
        const string Source = "desk/Program.cs";
        var first = $"""app.MapGet("/a", () => new System.Net.Sockets.TcpClient("{deleted}", 80).Connected);""" + "\n";
        var second = $"""app.MapGet("/b", () => new System.Net.Sockets.TcpClient("{kept}", 80).Connected);""";
        using var folder = new SmallSystem()
            .AddProgram("desk", "", first + second)
            .Deploy("desk", 2)
            .WriteTo(new TemporaryFolder(), "");
        await using var editor = await TestEditor.StartAsync(folder[""]);
        await editor.OpenAsync(Source);

        await editor.TypeAsync(Source, File.ReadAllText(folder[Source]).Replace(first, ""));
        await editor.WaitForDiagnosticsAsync(Source);

        var diagnostic = Assert.Single(editor.GetDiagnostics(Source, message));
        Assert.Contains(kept, $"{diagnostic["message"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unsaved_replica_count_in_a_values_file_gets_a_diagnostic_that_names_the_routes()
    {
        const string Values = "values.yaml";
        var chart = Checkout.GetSamplePath("FragileShopChart");
        var lines = await File.ReadAllLinesAsync(Path.Combine(chart, Values), TestContext.Current.CancellationToken);
        var index = Array.IndexOf(lines, "  orders:") + 1;
        Assert.Equal("    replicas: 3", lines[index]);
        await using var editor = await TestEditor.StartAsync(chart);
        await editor.OpenAsync(Values);
        var errorsBefore = (int)editor.Status["errors"]!;
        Assert.Empty(editor.GetDiagnostics(Values, "'orders' runs"));

        lines[index] = "    replicas: 1";
        await editor.EditAsync(Values, string.Join('\n', lines));

        var diagnostic = Assert.Single(editor.GetDiagnostics(Values, "'orders' runs 1 instance"));
        Assert.Equal(
            $$$"""{"start":{"line":{{{index}}},"character":4},"end":{"line":{{{index}}},"character":15}}""",
            diagnostic["range"]!.ToJsonString()
        );
        Assert.Contains("edge: /, /orders", $"{diagnostic["message"]}", StringComparison.Ordinal);
        Assert.Equal(("SPOF7001", 1), ((string?)diagnostic["code"], (int)diagnostic["severity"]!));
        Assert.EndsWith("/SPOF7001.md", $"{diagnostic["codeDescription"]!["href"]}", StringComparison.Ordinal);
        Assert.Contains(diagnostic["relatedInformation"]!.AsArray(), step =>
            (string?)step!["location"]!["uri"] == editor.GetUri("templates/services.yaml")
        );
        Assert.Equal(("ready", errorsBefore + 1), ((string?)editor.Status["state"], (int)editor.Status["errors"]!));

        // Closing the document discards the edit.
        await editor.NotifyAsync("textDocument/didClose", new { textDocument = new { uri = editor.GetUri(Values) } });
        await editor.WaitForScanAsync();
        Assert.Empty(editor.GetDiagnostics(Values, "'orders' runs"));
    }

    [Theory]
    [InlineData(App, "replicas: [1")]
    [InlineData("spof.yml", "entryPoints: [")]
    public async Task A_half_typed_file_keeps_the_findings_until_it_is_valid(string file, string text)
    {
        _shop.Write("spof.yml", "");
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        await editor.OpenAsync(file);
        await editor.EditAsync(file, file == App ? ShopFixture.Manifest.Replace("replicas: 1", text) : text);

        Assert.Equal("failed", (string?)editor.Status["state"]);
        Assert.StartsWith(file + ":", $"{editor.Status["message"]}", StringComparison.Ordinal);
        Assert.Single(editor.GetDiagnostics(App, SingleWeb));
        Assert.Contains(editor.GetDiagnostics(file), diagnostic => diagnostic["code"] is null);

        await editor.EditAsync(file, file == App ? ShopFixture.Manifest : "");
        Assert.Equal("ready", (string?)editor.Status["state"]);
        Assert.DoesNotContain(editor.GetDiagnostics(file), diagnostic => diagnostic["code"] is null);
    }

    [Fact]
    public async Task A_deleted_file_loses_its_diagnostics_and_an_empty_folder_is_not_an_all_clear()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        Assert.NotEmpty(editor.GetDiagnostics(App));

        File.Delete(_shop.GetPath(App));
        await ReportChangeAsync(editor, App, type: 3);

        Assert.Empty(editor.GetDiagnostics(App));
        Assert.StartsWith("Nothing to analyze", $"{editor.Status["message"]}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_server_watches_the_files_if_the_editor_cannot()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder, capabilities: "{}");
        var actions = (await editor.RequestAtAsync("textDocument/codeAction", App, WebReplicasLine))!.AsArray();
        Assert.DoesNotContain(actions, action => $"{action!["title"]}".StartsWith("Accept", StringComparison.Ordinal));

        _shop.Write("deploy/app.log", ShopFixture.CreateManifestWithWebReplicas(3));
        File.Move(_shop.GetPath("deploy/app.log"), _shop.GetPath(App), overwrite: true);
        await editor.WaitForScanAsync();

        Assert.Empty(editor.GetDiagnostics(App, SingleWeb));
    }

    [Fact]
    public async Task The_code_action_accepts_a_risk_once_the_owner_and_the_reason_are_filled_in()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        Assert.Empty((await editor.RequestAtAsync("textDocument/codeAction", App, line: 1))!.AsArray());
        var action = (await editor.RequestAtAsync("textDocument/codeAction", App, WebReplicasLine))!.AsArray()[^1]!;
        var changes = action["edit"]!["documentChanges"]!;
        var entry = $"{changes[1]!["edits"]![0]!["newText"]}";
        var cursor = action["command"]!["arguments"]![0]!["range"]!["start"]!;
        Assert.Equal("Accept the risk of 'web' (SPOF7001) until 2030-04-01", (string?)action["title"]);
        Assert.Equal(("create", editor.GetUri(Risks)), ((string?)changes[0]!["kind"], (string?)changes[0]!["uri"]));
        Assert.Equal("  owner: '", entry.Split('\n')[(int)cursor["line"]!][..(int)cursor["character"]!]);

        _shop.Write(Risks, entry);
        await ReportChangeAsync(editor, Risks, type: 1);
        Assert.Single(editor.GetDiagnostics(App, SingleWeb));
        Assert.Single(editor.GetDiagnostics(Risks, "'owner' is missing"));

        await editor.OpenAsync(Risks);
        await editor.EditAsync(Risks, entry.Replace("owner: ''", "owner: shop").Replace("reason: ''", "reason: moves in May"));
        Assert.Empty(editor.GetDiagnostics(App, SingleWeb));
        Assert.Empty(editor.GetDiagnostics(Risks));
    }

    [Fact]
    public async Task A_quick_fix_edits_the_unsaved_text()
    {
        const string Template = """
            resource "aws_db_instance" "orders" {
              engine   = "postgres"
              multi_az = false
            }
            """;
        _shop.Write("main.tf", Template);
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        await editor.OpenAsync("main.tf");
        await editor.EditAsync("main.tf", "# A new first line\n" + Template);

        var action = (await editor.RequestAtAsync("textDocument/codeAction", "main.tf", 4))![0]!;

        var edit = action["edit"]!["changes"]![editor.GetUri("main.tf")]![0]!;
        Assert.StartsWith("Fix 'orders': ", (string?)action["title"], StringComparison.Ordinal);
        Assert.Equal((3, 13), ((int)edit["range"]!["start"]!["line"]!, (int)edit["range"]!["start"]!["character"]!));
    }

    [Fact]
    public async Task A_hover_on_a_declaration_or_a_name_shows_the_blast_radius()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        var lines = ShopFixture.Manifest.Split('\n');
        var addressIndex = Array.FindIndex(lines, line => line.Contains("postgres://", StringComparison.Ordinal));

        var onReplicas = await editor.RequestAtAsync("textDocument/hover", App, WebReplicasLine);
        var onName = await editor.RequestAtAsync("textDocument/hover", App, addressIndex + 1, lines[addressIndex].IndexOf("-db"));

        Assert.StartsWith("**web** (1 instance)", $"{onReplicas!["contents"]!["value"]}", StringComparison.Ordinal);
        Assert.Matches(@"(?s)^\*\*orders\\?-db\*\*.*- \*\*web\*\*, (may be )?down", $"{onName!["contents"]!["value"]}");
        Assert.Null(await editor.RequestAtAsync("textDocument/hover", App, line: 7));
        Assert.Null(await editor.RequestAtAsync("textDocument/hover", "../outside.yaml"));
    }

    [Fact]
    public async Task Unsaved_code_and_projects_change_the_code_lenses_and_the_code_findings()
    {
        const string Project =
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>""";
        const string Analyzers =
            """<ItemGroup><PackageReference Include="SpofAnalyzers" Version="1.0.0" PrivateAssets="all" /></ItemGroup>""";
        const string Program = """
            var app = WebApplication.CreateBuilder(args).Build();
            app.MapGet("/rates", () => "1.0");
            app.Run();
            """;
        _shop.Write("web/web.csproj", Project);
        _shop.Write("web/Program.cs", Program);
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        Assert.DoesNotContain("rates.example.org", await GetLensTitleAsync(), StringComparison.Ordinal);
        Assert.Contains(editor.GetDiagnostics("web/Program.cs"), IsCodeRule);

        await editor.EditAsync("web/web.csproj", Project.Replace("</Project>", Analyzers + "</Project>"));
        Assert.DoesNotContain(editor.GetDiagnostics("web/Program.cs"), IsCodeRule);

        await editor.TypeAsync(
            "web/Program.cs",
            Program.Replace("\"1.0\"", """new HttpClient().GetStringAsync("https://rates.example.org")""")
        );
        Assert.Matches("^GET /rates: requires .*rates.example.org", await GetLensTitleAsync());

        static bool IsCodeRule(JsonNode diagnostic) => (string?)diagnostic["code"] == "SPOF5001";

        async Task<string> GetLensTitleAsync()
        {
            var lens = Assert.Single((await editor.RequestAtAsync("textDocument/codeLens", "web/Program.cs"))!.AsArray())!;
            Assert.Equal(1, (int)lens["range"]!["start"]!["line"]!);
            return $"{lens["command"]!["title"]}";
        }
    }

    [Fact]
    public async Task The_report_waits_for_the_last_edit_and_is_outside_the_workspace_until_shutdown()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        await editor.TypeAsync(App, ShopFixture.Manifest.Replace("orders-db", "first-db"));
        await editor.TypeAsync(App, ShopFixture.Manifest.Replace("orders-db", "second-db"));

        var path = $"{(await editor.RequestAsync("workspace/executeCommand", new { command = "spof.createReport" }))["result"]}";

        Assert.DoesNotContain(_shop.Folder, path, StringComparison.Ordinal);
        Assert.StartsWith("<!doctype html>", File.ReadLines(path).First(), StringComparison.Ordinal);
        Assert.Single(editor.GetDiagnostics(App, "'second-db' runs 1 instance"));
        await editor.RequestAsync("shutdown");
        await editor.NotifyAsync("exit");
        Assert.Equal(0, await editor.ExitCode);
        Assert.False(File.Exists(path));
    }

    [Fact]
    public async Task The_command_of_an_acceptance_moves_the_cursor_to_the_new_entry()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        var command = (await editor.RequestAtAsync("textDocument/codeAction", App, WebReplicasLine))!.AsArray()[^1]!["command"]!;

        await editor.RequestAsync("workspace/executeCommand", command);

        Assert.Equal("window/showDocument", (string?)editor.LastServerRequest!["method"]);
        var shown = editor.LastServerRequest["params"]!;
        Assert.Equal((editor.GetUri(Risks), true), ((string?)shown["uri"], (bool)shown["takeFocus"]!));
        Assert.Equal($"{command["arguments"]![0]!["range"]}", $"{shown["selection"]}");
    }

    [Fact]
    public async Task A_workspace_folder_takes_precedence_over_the_root_URI()
    {
        using var other = new TemporaryFolder();
        await using var editor = new TestEditor(_shop.Folder);

        await editor.RequestAsync(
            "initialize",
            new
            {
                rootUri = editor.GetUri(other.Root),
                workspaceFolders = new[] { new { uri = editor.GetUri(""), name = "shop" } },
                capabilities = new { },
            }
        );
        await editor.NotifyAsync("initialized", new { });
        await editor.WaitForScanAsync();

        Assert.Single(editor.GetDiagnostics(App, SingleWeb));
    }

    [Fact]
    public async Task A_closed_file_that_changes_on_disk_is_scanned_again()
    {
        await using var editor = await TestEditor.StartAsync(_shop.Folder);
        Assert.Single(editor.GetDiagnostics(App, SingleWeb));

        _shop.Write(App, ShopFixture.CreateManifestWithWebReplicas(3));
        await ReportChangeAsync(editor, App, type: 2);

        Assert.Empty(editor.GetDiagnostics(App, SingleWeb));
    }

    [Fact]
    public async Task Invalid_requests_get_errors_and_do_not_end_the_server()
    {
        await using var editor = new TestEditor(_shop.Folder);
        Assert.Equal(-32002, await GetErrorCodeAsync("textDocument/hover", new { }));
        await editor.RequestAsync("initialize", new { rootUri = editor.GetUri(""), capabilities = new { } });

        Assert.Equal(-32601, await GetErrorCodeAsync("textDocument/rename", new { }));
        Assert.NotEqual(0, await GetErrorCodeAsync("textDocument/hover", new { position = 3 }));
        Assert.Equal(-32803, await GetErrorCodeAsync("workspace/executeCommand", new { command = "spof.createReport" }));
        await editor.NotifyAsync("exit");
        Assert.Equal(1, await editor.ExitCode);

        async Task<int> GetErrorCodeAsync(string method, object parameters) =>
            (int)(await editor.RequestAsync(method, parameters))["error"]!["code"]!;
    }

    private static async Task ReportChangeAsync(TestEditor editor, string file, int type)
    {
        await editor.NotifyAsync(
            "workspace/didChangeWatchedFiles",
            new { changes = new[] { new { uri = editor.GetUri(file), type } } }
        );
        await editor.WaitForScanAsync();
    }
}
