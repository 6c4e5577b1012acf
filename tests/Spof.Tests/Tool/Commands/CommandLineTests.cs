using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

public sealed class CommandLineTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("spof-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Running_without_a_command_shows_the_getting_started_commands()
    {
        var (code, text, _) = await ShopFixture.RunAsync();
        Assert.Equal(0, code);
        Assert.Contains("Find and understand:\n  scan ", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scan", "--fail-onn", "error")]
    [InlineData("scan", "--fail-on", "sometimes")]
    [InlineData("skan")]
    public async Task A_mistyped_option_or_command_is_a_failure(params string[] args)
    {
        var (code, _, error) = await ShopFixture.RunAsync(args);
        Assert.Equal(2, code);
        Assert.StartsWith("spof: ", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'--exacct' is not an option of 'spof scan'. Did you mean '--exact'?", "scan", "--exacct")]
    [InlineData("'--expet' is not an option of 'spof fail'. Did you mean '--expect'?", "fail", "db", "--expet")]
    [InlineData("'skan' is not a command. Did you mean 'scan'?", "skan")]
    [InlineData("'/' is not a command. To scan it, run: spof scan /", "/")]
    public async Task An_unknown_name_is_reported_with_suggestions(string message, params string[] args) =>
        Assert.StartsWith($"spof: {message}\n", (await ShopFixture.RunAsync(args)).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("scan")]
    [InlineData("fail")]
    [InlineData("advise")]
    [InlineData("explain")]
    [InlineData("routes")]
    [InlineData("doctor")]
    [InlineData("graph")]
    [InlineData("diff")]
    [InlineData("watch")]
    [InlineData("baseline")]
    [InlineData("risk")]
    [InlineData("init")]
    [InlineData("config")]
    [InlineData("completions")]
    [InlineData("lsp")]
    [InlineData("mcp")]
    [InlineData("rules")]
    public async Task Help_fits_a_hundred_columns_and_has_examples_and_exit_codes(string command)
    {
        var (code, text, _) = await ShopFixture.RunAsync(command, "--help");
        Assert.Equal(0, code);
        Assert.All(text.Split('\n'), line => Assert.True(line.TrimEnd().Length <= 100, line));
        Assert.Contains(
            $"  spof {command} ",
            text[text.IndexOf("Examples:", StringComparison.Ordinal)..],
            StringComparison.Ordinal
        );
        Assert.Contains("\n  130  ", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("fail", "--from")]
    [InlineData("merge", "--bundle")]
    public async Task Help_lists_the_own_options_of_a_command_first(string command, string option)
    {
        var (_, output, _) = await ShopFixture.RunAsync([command, "--help"]);

        Assert.Matches($@"(?s)\n  {option} .*\n  --format ", output);
    }

    [Fact]
    public async Task The_help_of_a_subcommand_has_only_its_own_arguments()
    {
        var (_, output, _) = await ShopFixture.RunAsync(["prove", "init", "--help"]);

        Assert.Contains(" prove init [<path>] [options]", output, StringComparison.Ordinal);
        Assert.Single(output.Split('\n'), line => line.StartsWith("  <", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_help_of_a_subcommand_has_only_its_own_examples()
    {
        var (_, output, _) = await ShopFixture.RunAsync(["prove", "init", "--help"]);

        Assert.Matches(@"\nExamples:\s+spof prove init .*\s+Exit codes:", output);
    }

    [Fact]
    public async Task The_list_of_subcommands_shows_only_required_arguments()
    {
        var (_, output, _) = await ShopFixture.RunAsync(["risk", "--help"]);

        Assert.Contains("\n  accept <finding>  ", output, StringComparison.Ordinal);
        Assert.DoesNotContain("<path>", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_help_lists_every_command_once_on_one_screen()
    {
        var (code, text, _) = await ShopFixture.RunAsync("--help");

        var lines = text.TrimEnd().Split('\n');
        var listed = lines
            .Where(line => line.StartsWith("  ", StringComparison.Ordinal))
            .SelectMany(line => line.Split("  ", StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .Where(cell => char.IsLower(cell[0]))
            .SelectMany(cell => cell.Split(", "));
        Assert.Equal(0, code);
        Assert.Equal(
            CommandLine.CreateRootCommand(TextWriter.Null, TextWriter.Null).Subcommands.Select(c => c.Name).Order(),
            listed.Order()
        );
        Assert.InRange(lines.Length, 1, 24);
        Assert.All(lines, line => Assert.True(line.Length <= 100, line));
    }

    [Fact]
    public async Task A_missing_path_is_a_failure()
    {
        var (code, _, error) = await ShopFixture.RunAsync("scan", Path.Combine(_folder, "gone"));
        Assert.Equal(2, code);
        Assert.Contains("does not exist", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_empty_folder_has_nothing_to_analyze()
    {
        var (code, _, error) = await ShopFixture.RunAsync("scan", _folder);
        Assert.Equal(3, code);
        Assert.Contains("Nothing to analyze", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_named_configuration_file_must_exist()
    {
        var (code, _, error) = await ShopFixture.RunAsync("scan", _folder, "--config", Path.Combine(_folder, "none.yml"));
        Assert.Equal(2, code);
        Assert.Contains("none.yml", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cancelled_scan_exits_with_130_and_writes_nothing()
    {
        using var cancelled = new CancellationTokenSource();
        await cancelled.CancelAsync();
        using var output = new StringWriter();
        using var error = new StringWriter();
        var file = Path.Combine(_folder, "out.json");
        var code = await CommandLine.RunAsync(
            ["scan", Checkout.GetSamplePath("FragileShop"), "-o", file],
            output,
            error,
            cancelled.Token
        );
        Assert.Equal(130, code);
        Assert.False(File.Exists(file));
        Assert.Equal("", output.ToString());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_internal_error_prints_one_line_and_exits_with_2_with_a_stack_trace_only_on_request(bool diagnostic)
    {
        using var output = new FaultyWriter();
        using var error = new StringWriter();
        string[] args = ["explain", "SPOF7001"];
        var code = await CommandLine.RunAsync(
            diagnostic ? [.. args, "-v", "diagnostic"] : args,
            output,
            error,
            TestContext.Current.CancellationToken
        );

        Assert.Equal(2, code);
        Assert.StartsWith(
            "spof: internal error (InvalidOperationException in CommandLineTests.Write). Please report it with the stack trace from -v diagnostic.",
            error.ToString(),
            StringComparison.Ordinal
        );
        Assert.Equal(diagnostic, error.ToString().Contains("   at ", StringComparison.Ordinal));
    }

    private sealed class FaultyWriter : StringWriter
    {
        public override void Write(string? value) => throw new InvalidOperationException("the pen broke\n");
    }

    [Fact]
    public async Task A_rule_is_explained_from_its_page()
    {
        var (code, text, _) = await ShopFixture.RunAsync("explain", "spof7001");
        Assert.Equal(0, code);
        Assert.StartsWith("SPOF7001: ", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SPOF9876", "Run 'spof rules'")]
    public async Task An_argument_that_cannot_be_explained_is_reported(string id, string message)
    {
        var (code, _, error) = await ShopFixture.RunAsync("explain", id);
        Assert.Equal(2, code);
        Assert.Contains(message, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("out.sarif")]
    [InlineData("out.json")]
    [InlineData("text=out.md")]
    public async Task Every_requested_file_is_written_even_if_there_is_nothing_to_report(string output)
    {
        await File.WriteAllTextAsync(
            Path.Combine(_folder, "app.yaml"),
            "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: x }\n",
            TestContext.Current.CancellationToken
        );
        var equals = output.IndexOf('=', StringComparison.Ordinal);
        var path = Path.Combine(_folder, output[(equals + 1)..]);
        await ShopFixture.RunAsync("scan", _folder, "-o", output[..(equals + 1)] + path);
        Assert.True(File.Exists(path));
        Assert.Empty(Directory.GetFiles(_folder, "*.partial"));
    }

    [Fact]
    public async Task An_output_of_unknown_format_is_refused_before_the_scan()
    {
        var (code, _, error) = await ShopFixture.RunAsync("scan", _folder, "-o", "report.docx");
        Assert.Equal(2, code);
        Assert.Contains(".docx", error, StringComparison.Ordinal);
    }

    private async Task WriteAsync(string path, string text)
    {
        var full = Path.Combine(_folder, path);
        Directory.CreateDirectory(Path.GetDirectoryName(full)!);
        await File.WriteAllTextAsync(full, text, TestContext.Current.CancellationToken);
    }

    private async Task<JsonElement> ScanAsync(params string[] args) =>
        JsonDocument.Parse((await ShopFixture.RunAsync([.. new[] { "scan", "--format", "json" }, .. args])).Out).RootElement;

    [Theory]
    [InlineData(true, false, "Acme.Api")]
    [InlineData(false, true, "Acme.Api")]
    [InlineData(false, false, "Api")]
    public async Task Build_files_above_the_scanned_project_count_up_to_the_repository_or_the_named_root(
        bool isRepository,
        bool isNamed,
        string assembly
    )
    {
        if (isRepository)
        {
            Directory.CreateDirectory(Path.Combine(_folder, ".git"));
        }

        await WriteAsync(
            "Directory.Build.props",
            "<Project><PropertyGroup><AssemblyName>Acme.$(MSBuildProjectName)</AssemblyName></PropertyGroup></Project>"
        );
        await WriteAsync("src/Api/Api.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        foreach (var target in new[] { "src/Api", "src/Api/Api.csproj" })
        {
            string[] root = isNamed ? ["--root", _folder] : [];
            var project = (await ScanAsync([Path.Combine(_folder, target), .. root])).GetProperty("projects")[0];
            Assert.Equal(assembly, project.GetProperty("assemblyName").GetString());
            Assert.Equal("Api.csproj", project.GetProperty("path").GetString());
        }
    }

    [Fact]
    public async Task The_system_is_named_after_the_solution_and_not_after_sibling_files()
    {
        await WriteAsync("Shop.slnx", """<Solution><Project Path="Api/Api.csproj" /></Solution>""");
        await WriteAsync("A.slnLaunch", "[]");
        await WriteAsync("A.sln.DotSettings", "<x/>");
        await WriteAsync("Api/Api.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        Assert.Equal("Shop", (await ScanAsync(_folder)).GetProperty("system").GetString());
    }

    [Fact]
    public async Task The_system_is_named_after_the_folder_if_all_solutions_are_in_subfolders()
    {
        await WriteAsync("one/One.slnx", """<Solution><Project Path="Api/Api.csproj" /></Solution>""");
        await WriteAsync("one/Api/Api.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        Assert.Equal(Path.GetFileName(_folder), (await ScanAsync(_folder)).GetProperty("system").GetString());
    }
}
