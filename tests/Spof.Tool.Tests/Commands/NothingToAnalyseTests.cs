namespace Spof.Tool.Tests.Commands;

/// <summary>Where nothing was found, no command answers as if all were well.</summary>
public sealed class NothingToAnalyseTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(
        null,
        null,
        3,
        "spof: nothing to analyse: no C# project and no manifest was found",
        "nothing to analyse: no C# project and no manifest was found"
    )]
    [InlineData(
        "terragrunt.hcl",
        "",
        4,
        "gate: not judged: nothing that deploys the system was read",
        "nothing to analyse: nothing of what was found could be read (spof doctor lists it: 1)"
    )]
    public async Task No_command_answers(string? file, string? text, int scanned, string said, string message)
    {
        if (file is not null)
        {
            _folder.With(file, text!);
        }

        var (code, _, error) = await Shop.RunAsync("scan", _folder.Root);
        Assert.Equal((scanned, said + "\n"), (code, error));
        Assert.Equal((3, "", $"spof: {message}\n"), await Shop.RunAsync("advise", "--path", _folder.Root));
        Assert.Equal(
            (3, "", $"spof: {message}\n"),
            await Shop.RunAsync("fail", "web", "--expect", "survive", "--path", _folder.Root)
        );
        Assert.Equal(0, (await Shop.RunAsync("doctor", "--path", _folder.Root)).Code);
    }

    [Fact]
    public async Task Code_without_a_manifest_can_be_scanned_and_shows_nothing_that_runs()
    {
        _folder.With(
            "Web.csproj",
            """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup></Project>"""
        );
        Assert.Equal(0, (await Shop.RunAsync("scan", _folder.Root)).Code);
        Assert.Equal(
            (3, "", "spof: nothing to analyse: no manifest was found that shows what runs, and how often\n"),
            await Shop.RunAsync("advise", "--path", _folder.Root)
        );
    }
}
