namespace Spof.Tool.Tests.Commands;

/// <summary>Verifies that no command reports success when there is nothing to analyze.</summary>
public sealed class NothingToAnalyzeTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(
        null,
        null,
        3,
        "spof: Nothing to analyze: no C# project and no manifest was found.",
        "Nothing to analyze: no C# project and no manifest was found."
    )]
    [InlineData(
        "terragrunt.stack.hcl",
        "",
        4,
        "gate: inconclusive: no deployment file was read",
        "Nothing to analyze: no input could be read. Run 'spof doctor' to list the problems (1)."
    )]
    public async Task No_command_reports_a_result_when_nothing_was_found(
        string? file,
        string? text,
        int scanned,
        string said,
        string message
    )
    {
        if (file is not null)
        {
            _folder.WithFile(file, text!);
        }

        var (code, _, error) = await ShopFixture.RunAsync("scan", _folder.Root);
        Assert.Equal((scanned, said + "\n"), (code, error));
        Assert.Equal((3, "", $"spof: {message}\n"), await ShopFixture.RunAsync("advise", "--path", _folder.Root));
        Assert.Equal(
            (3, "", $"spof: {message}\n"),
            await ShopFixture.RunAsync("fail", "web", "--expect", "survive", "--path", _folder.Root)
        );
        Assert.Equal(0, (await ShopFixture.RunAsync("doctor", "--path", _folder.Root)).Code);
    }

    [Fact]
    public async Task Code_without_a_manifest_can_be_scanned_and_shows_no_workloads()
    {
        _folder.WithFile(
            "Web.csproj",
            """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
        );
        Assert.Equal(0, (await ShopFixture.RunAsync("scan", _folder.Root)).Code);
        Assert.Equal(
            (3, "", "spof: Nothing to analyze: no manifest describes the services and their replicas.\n"),
            await ShopFixture.RunAsync("advise", "--path", _folder.Root)
        );
    }
}
