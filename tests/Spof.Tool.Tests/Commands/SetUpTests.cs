using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

/// <summary><c>init</c>, <c>config</c>, variables and completions.</summary>
public sealed class SetUpTests : IDisposable
{
    private readonly Shop _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task After_init_the_gate_is_green_and_goes_red_for_what_gets_worse()
    {
        _shop.Write("deploy/app.yaml", Shop.WithWeb(2));
        Assert.Equal(1, (await _shop.ScanAsync("--fail-on", "warning")).Code);

        Assert.Equal(0, (await Shop.RunAsync("init", _shop.Folder)).Code);

        Assert.Equal(0, (await _shop.ScanAsync("--strict", "--fail-on", "warning")).Code);
        _shop.Write("deploy/app.yaml", Shop.Manifest);
        Assert.Equal(1, (await _shop.ScanAsync()).Code);
    }

    [Fact]
    public async Task What_init_leaves_in_comments_holds_once_it_is_said()
    {
        await Shop.RunAsync("init", _shop.Folder);
        var written = await File.ReadAllTextAsync(_shop.Path("spof.yml"));
        _shop.Write(
            "spof.yml",
            written
                .Replace("# entryPoints", "entryPoints", StringComparison.Ordinal)
                .Replace("#   - { name: 'web'", "  - { name: 'till'", StringComparison.Ordinal)
        );
        Assert.Equal(0, (await _shop.ScanAsync("--strict")).Code);
        var (_, text, _) = await _shop.AskAsync("fail", "orders-db");
        Assert.Contains("Entry points of spof.yml that fail: till\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Init_keeps_what_is_there_and_writes_for_the_pipeline_that_it_finds()
    {
        _shop.Write("spof.yml", "system: mine\n");
        _shop.Write(".gitlab-ci.yml", "");
        _shop.Write("AGENTS.md", "Ours.\n");
        _shop.Write(
            ".config/dotnet-tools.json",
            """{ "version": 1, "isRoot": true, "tools": { "dotnet-ef": { "version": "10.0.0", "commands": ["dotnet-ef"] } } }"""
        );

        await Shop.RunAsync("init", _shop.Folder, "--agents");
        var (_, again, _) = await Shop.RunAsync("init", _shop.Folder, "--agents");

        Assert.Equal(
            "system: mine\ngate:\n  baseline: .spof/baseline.json\n",
            await File.ReadAllTextAsync(_shop.Path("spof.yml"))
        );
        Assert.StartsWith(
            "Ours.\n\n## Single points",
            await File.ReadAllTextAsync(_shop.Path("AGENTS.md")),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ["dotnet-ef", "spofanalyzers.tool"],
            JsonElement
                .Parse(await File.ReadAllTextAsync(_shop.Path(".config/dotnet-tools.json")))
                .GetProperty("tools")
                .EnumerateObject()
                .Select(t => t.Name)
        );
        Assert.True(File.Exists(_shop.Path(".gitlab/spof.yml")));
        Assert.DoesNotContain("wrote", again, StringComparison.Ordinal);
        Assert.Equal(0, (await _shop.ScanAsync()).Code);
    }

    [Fact]
    public async Task Init_says_which_files_it_did_not_write_and_why()
    {
        _shop.Write("spof.yml", "rules: { \"SPOF*\": { level: note } }\n");

        var (_, text, _) = await Shop.RunAsync("init", _shop.Folder);

        Assert.Matches(@"kept +\S*spof\.yml +It already exists\. Use --force", text);
        Assert.Matches(@"skipped +\S*baseline\.json +There are no errors or warnings", text);
        Assert.Matches(@"wrote +\S*dotnet-tools\.json", text);
        Assert.Matches(@"skipped +CI pipeline +No CI system was found\. Use --ci", text);
        Assert.Matches(@"skipped +\S*AGENTS\.md +Use --agents", text);
        Assert.False(Path.Exists(_shop.Path(".spof")) || Path.Exists(_shop.Path("AGENTS.md")));
        Assert.Matches(@"wrote +\S*workflows.spof\.yml", (await Shop.RunAsync("init", _shop.Folder, "--ci", "github")).Out);
    }

    [Fact]
    public async Task An_option_wins_over_a_variable_and_that_over_the_file_and_each_is_named()
    {
        _shop.Write("spof.yml", "gate:\n  failOn: warning\n  coverage: 80\ninputs: { environment: Staging }\n");
        var variables = new Dictionary<string, string>
        {
            ["SPOF_FAIL_ON"] = "note",
            ["SPOF_ENVIRONMENT"] = "Test",
            ["SPOF_NO_CACHE"] = "1",
        };

        var (_, text, error) = await SpofProcess.RunAsync(
            ["config", "show", _shop.Folder, "--origin", "--environment", "Live", "--set", "password=hunter2"],
            variables
        );

        Assert.True(error.Length == 0, error);
        Assert.Matches(@"gate\.failOn: note +SPOF_FAIL_ON", text);
        Assert.Matches(@"inputs\.environment: Live +command line", text);
        Assert.Matches(@"gate\.coverage: 80 +.*spof\.yml:3", text);
        Assert.Matches(@"gate\.budget: false +default", text);
        Assert.DoesNotContain("hunter2", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_schema_is_that_of_the_repository() =>
        Assert.Equal(
            (await File.ReadAllTextAsync(Path.Join(Repository.Root, "schema", "spof.schema.json"))).ReplaceLineEndings("\n"),
            (await Shop.RunAsync("config", "schema")).Out
        );

    [Fact]
    public async Task Bash_completes_commands_options_and_their_values()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Its bash may be that of another system.");
        const string Ask =
            """ask() { COMP_LINE=$1; COMP_POINT=${#1}; read -ra COMP_WORDS <<<"$1"; COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _spof; echo "${COMPREPLY[*]}"; }""";
        var script =
            $"{(await Shop.RunAsync("completions", "bash")).Out}{Ask}; ask 'spof risk ac'; ask 'spof scan --fail'; ask 'spof scan --fail-on w'";

        var (_, text, _) = await Programs.RunAsync(
            _shop.Folder,
            ["bash", "-c", script],
            ("PATH", $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}")
        );

        Assert.Equal("accept\n--fail-on\nwarning\n", text);
    }
}
