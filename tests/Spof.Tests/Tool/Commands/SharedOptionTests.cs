using System.CommandLine;
using System.Text.Json;
using Spof.Tool.Commands;

namespace Spof.Tool.Tests.Commands;

/// <summary>Every command that reads a repository takes its path, <c>--format json</c> and <c>--color</c> in the same way.</summary>
[Collection(nameof(ProcessState))]
public sealed class SharedOptionTests : IDisposable
{
    /// <summary>
    /// The commands that read no repository, or a list of repositories. A new command must be added here or support the shared
    /// options.
    /// </summary>
    private static readonly string[] WithoutRepository =
    [
        "rules",
        "config schema",
        "completions",
        "merge",
        "fleet scan",
        "fleet status",
    ];

    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    public static TheoryData<string> RepositoryCommands => [.. ListRepositoryCommands()];

    /// <summary>The servers and the watcher do not exit, and have their own tests.</summary>
    public static TheoryData<string> ExitingCommands => [.. ListRepositoryCommands().Except(["lsp", "mcp", "watch"])];

    [Theory]
    [MemberData(nameof(RepositoryCommands))]
    public async Task A_missing_path_is_reported_as_an_argument_and_as_an_option(string command)
    {
        var missing = _shop.GetPath("missing");
        foreach (var path in new string[][] { [missing], ["--path", missing] })
        {
            var (code, _, error) = await ShopFixture.RunAsync([.. BuildArguments(command), .. path]);
            Assert.Equal(2, code);
            Assert.Contains($"'{missing}' does not exist", error, StringComparison.Ordinal);
        }
    }

    [Theory]
    [MemberData(nameof(RepositoryCommands))]
    public async Task Two_paths_are_an_error(string command)
    {
        var (code, _, error) = await ShopFixture.RunAsync([
            .. BuildArguments(command),
            _shop.Folder,
            "--path",
            _shop.GetPath("deploy"),
        ]);
        Assert.Equal(2, code);
        Assert.Contains(
            $"The path is given twice: '{_shop.Folder}' and '{_shop.GetPath("deploy")}'.",
            error,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [MemberData(nameof(ExitingCommands))]
    public async Task The_JSON_output_is_one_document_without_color(string command)
    {
        if (command == "prove init")
        {
            _shop.Write("Web.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
            _shop.Write("Program.cs", "WebApplication.Create(args).Run();");
        }

        await PrepareAsync(command);
        var (code, text, error) = await ShopFixture.RunAsync([
            .. BuildArguments(command),
            _shop.Folder,
            "--format",
            "json",
            "--color",
            "always",
        ]);
        Assert.True(code is 0 or 1, error);
        Assert.Matches(@"^1\.\d+$", JsonElement.Parse(text).GetProperty("schemaVersion").GetString());
        Assert.DoesNotContain('\e', text);
    }

    [Theory]
    [InlineData("fail", "orders-db")]
    [InlineData("fail", "orders-db", "web=1")]
    [InlineData("fail", "StatefulSet/orders-db")]
    [InlineData("explain", "orders-db")]
    [InlineData("doctor")]
    public async Task Both_ways_to_give_the_path_have_the_same_output(params string[] args)
    {
        var byArgument = await ShopFixture.RunAsync([.. args, _shop.Folder]);
        Assert.Equal(0, byArgument.Code);
        Assert.Equal(await _shop.RunOnFolderAsync(args), byArgument);
    }

    [Fact]
    public async Task A_plain_word_is_a_component_even_if_a_folder_has_that_name()
    {
        _shop.Write("web/notes.txt", "");
        var (code, text, _) = await RunInFolderAsync(_shop.Folder, "fail", "orders-db", "web", "--format", "json");
        Assert.Equal(0, code);
        var failed = JsonElement.Parse(text).GetProperty("targets")[0].GetProperty("failed").EnumerateArray();
        Assert.Equal(["orders-db", "web"], failed.Select(node => node.GetProperty("name").GetString()).Order());
    }

    [Theory]
    [InlineData("./deploy")]
    [InlineData("deploy/")]
    [InlineData(".")]
    public async Task A_relative_path_follows_the_components(string path) =>
        Assert.Equal(1, (await RunInFolderAsync(_shop.Folder, "fail", "orders-db", path, "--expect", "survive")).Code);

    [Fact]
    public async Task An_unknown_component_that_is_a_folder_gets_a_hint()
    {
        var (code, _, error) = await RunInFolderAsync(_shop.Folder, "fail", "orders-db", "deploy");
        Assert.Equal(2, code);
        Assert.Contains("To scan the folder 'deploy', write ./deploy.", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_path_alone_names_no_component() =>
        Assert.StartsWith(
            "spof: No component is named. ",
            (await ShopFixture.RunAsync("fail", _shop.Folder)).Error,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task The_path_variable_is_a_default_that_an_argument_overrides()
    {
        var variables = new Dictionary<string, string> { ["SPOF_PATH"] = _shop.GetPath("missing") };
        Assert.Equal(2, (await ProcessState.RunSpofAsync(["doctor"], variables)).Code);
        Assert.Equal(0, (await ProcessState.RunSpofAsync(["doctor", _shop.Folder], variables)).Code);
    }

    [Fact]
    public async Task The_JSON_of_fail_has_the_state_of_each_entry_point()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        Assert.Equal("down", await GetStateAsync("orders-db"));
        Assert.Equal("up", await GetStateAsync("web=1"));

        async Task<string?> GetStateAsync(string component)
        {
            var answer = JsonElement.Parse((await _shop.RunOnFolderAsync("fail", component, "--format", "json")).Out);
            return answer.GetProperty("targets")[0].GetProperty("entryPoints")[0].GetProperty("state").GetString();
        }
    }

    private static Task<(int Code, string Out, string Error)> RunInFolderAsync(string folder, params string[] args) =>
        ProcessState.RunSpofAsync(args, workingDirectory: folder);

    private static IEnumerable<string> ListRepositoryCommands() =>
        ListLeaves(CommandLine.CreateRootCommand(TextWriter.Null, TextWriter.Null))
            .Select(command => CommandLineTypos.GetFullCommandName(command)["spof ".Length..])
            .Except(WithoutRepository);

    private static IEnumerable<Command> ListLeaves(Command command) =>
        command.Subcommands.Count == 0 ? [command] : command.Subcommands.SelectMany(ListLeaves);

    private string[] BuildArguments(string command) =>
        command switch
        {
            "fail" or "explain" => [command, "orders-db"],
            "diff" => [command, "HEAD"],
            "fragment" => [command, "-o", _shop.GetPath("shop.spof.gz")],
            "risk accept" => ["risk", "accept", "orders-db", "--owner", "shop", "--reason", "planned", "--until", "30d"],
            "risk renew" => ["risk", "renew", "orders-db", "--until", "60d"],
            _ => command.Split(' '),
        };

    private async Task PrepareAsync(string command)
    {
        switch (command)
        {
            case "diff":
                await ExternalPrograms.CommitAsync(_shop.Folder);
                break;
            case "baseline prune":
                await _shop.RunOnFolderAsync("baseline", "create");
                break;
            case "risk renew" or "risk list":
                await _shop.RunOnFolderAsync(BuildArguments("risk accept"));
                break;
            case "routes":
                _shop.Write(
                    "src/Web.csproj",
                    """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
                );
                _shop.Write("src/Program.cs", """var app = WebApplication.Create(args); app.MapGet("/", () => 1); app.Run();""");
                break;
        }
    }
}
