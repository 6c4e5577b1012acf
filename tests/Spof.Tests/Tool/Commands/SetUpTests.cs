using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

/// <summary>Tests <c>init</c>, <c>config</c>, environment variables and shell completions.</summary>
public sealed class SetUpTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task After_init_the_gate_passes_and_then_fails_on_a_regression()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        Assert.Equal(1, (await _shop.ScanAsync("--fail-on", "warning")).Code);

        Assert.Equal(0, (await ShopFixture.RunAsync("init", _shop.Folder)).Code);

        Assert.Equal(0, (await _shop.ScanAsync("--strict", "--fail-on", "warning")).Code);
        _shop.Write("deploy/app.yaml", ShopFixture.Manifest);
        Assert.Equal(1, (await _shop.ScanAsync()).Code);
    }

    [Fact]
    public async Task Init_keeps_existing_files_and_generates_files_for_the_detected_pipeline()
    {
        _shop.Write("spof.yml", "system: mine\n");
        _shop.Write(".gitlab-ci.yml", "");
        _shop.Write("AGENTS.md", "Ours.\n");
        _shop.Write("global.json", """{ "sdk": { "version": "11.0.100" } }""");
        _shop.Write(
            ".config/dotnet-tools.json",
            """{ "version": 1, "isRoot": true, "tools": { "dotnet-ef": { "version": "10.0.0", "commands": ["dotnet-ef"] } } }"""
        );

        await ShopFixture.RunAsync("init", _shop.Folder, "--agents");
        var (_, again, _) = await ShopFixture.RunAsync("init", _shop.Folder, "--agents");

        Assert.Equal(
            "system: mine\ngate:\n  baseline: .spof/baseline.json\n",
            await File.ReadAllTextAsync(_shop.GetPath("spof.yml"))
        );
        Assert.StartsWith(
            "Ours.\n\n## Single points",
            await File.ReadAllTextAsync(_shop.GetPath("AGENTS.md")),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ["dotnet-ef", "spofanalyzers.tool"],
            JsonElement
                .Parse(await File.ReadAllTextAsync(_shop.GetPath(".config/dotnet-tools.json")))
                .GetProperty("tools")
                .EnumerateObject()
                .Select(t => t.Name)
        );
        Assert.True(File.Exists(_shop.GetPath(".gitlab/spof.yml")));
        Assert.DoesNotContain("wrote", again, StringComparison.Ordinal);
        Assert.Equal(0, (await _shop.ScanAsync()).Code);
    }

    [Theory]
    [InlineData("global.json", """{ /* pinned */ "sdk": { "version": "8.0.408" } }""")]
    [InlineData(".config/dotnet-tools.json", """{ "version": 1, "isRoot": true, "tools": {} }""")]
    public async Task Init_leaves_the_tool_manifest_alone_if_an_older_SDK_may_restore_it(string file, string content)
    {
        _shop.Write(file, content);

        var (_, text, _) = await ShopFixture.RunAsync("init", _shop.Folder, "--agents");

        Assert.Matches(@"skipped +\S*dotnet-tools\.json +An entry for spof breaks", text);
        Assert.Contains("`spof scan", await File.ReadAllTextAsync(_shop.GetPath("AGENTS.md")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Init_says_which_files_it_did_not_write_and_why()
    {
        _shop.Write("spof.yml", "rules: { \"SPOF*\": { level: note } }\n");

        var (_, text, _) = await ShopFixture.RunAsync("init", _shop.Folder);

        Assert.Matches(@"kept +\S*spof\.yml +It already exists\. Use --force", text);
        Assert.Matches(@"skipped +\S*baseline\.json +There are no errors, warnings or gaps", text);
        Assert.Matches(@"wrote +\S*dotnet-tools\.json", text);
        Assert.Matches(@"skipped +CI pipeline +No CI system was found\. Use --ci", text);
        Assert.Matches(@"skipped +\S*AGENTS\.md +Use --agents", text);
        Assert.False(Path.Exists(_shop.GetPath(".spof")) || Path.Exists(_shop.GetPath("AGENTS.md")));
        Assert.Matches(
            @"wrote +\S*workflows.spof\.yml",
            (await ShopFixture.RunAsync("init", _shop.Folder, "--ci", "github")).Out
        );
    }

    [Fact]
    [EndToEnd]
    public async Task An_option_overrides_a_variable_which_overrides_the_file_and_each_source_is_shown()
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
    public async Task The_printed_schema_matches_the_checked_in_schema() =>
        Assert.Equal(
            (await File.ReadAllTextAsync(Checkout.GetPath("schema", "spof.schema.json"))).ReplaceLineEndings("\n"),
            (await ShopFixture.RunAsync("config", "schema")).Out
        );

    [Fact]
    public async Task Bash_completes_commands_options_and_their_values()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "On Windows, bash may belong to WSL.");
        const string Ask =
            """ask() { COMP_LINE=$1; COMP_POINT=${#1}; read -ra COMP_WORDS <<<"$1"; COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _spof; echo "${COMPREPLY[*]}"; }""";
        var script =
            $"{(await ShopFixture.RunAsync("completions", "bash")).Out}{Ask}; ask 'spof risk ac'; ask 'spof scan --fail'; ask 'spof scan --fail-on w'";

        var (_, text, _) = await ExternalPrograms.RunAsync(
            _shop.Folder,
            ["bash", "-c", script],
            ("PATH", $"{AppContext.BaseDirectory}:{Environment.GetEnvironmentVariable("PATH")}")
        );

        Assert.Equal("accept\n--fail-on\nwarning\n", text);
    }
}
