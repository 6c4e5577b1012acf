using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>The same question about the same files has the same answer, and is answered without reading them again; a changed one is not.</summary>
public sealed class KeptScreenTests
{
    /// <summary>A busy machine would show progress, which is no part of the answer.</summary>
    private static readonly string[] Silent = ["--nologo", "-v", "normal"];

    private static TemporaryFolder Repository() =>
        new TemporaryFolder()
            .With("shop/.git/HEAD", "ref: refs/heads/main")
            .With("shop/deploy/app.yaml", Shop.Manifest)
            .With(
                "shop/Web/Web.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup></Project>"""
            )
            .With("shop/Web/Program.cs", "WebApplication.Create().Run();");

    /// <summary>With packages of its own: a restore beside the test would be a change of the input.</summary>
    private static Dictionary<string, string> Cache(TemporaryFolder folder) =>
        new() { [CacheLocation.Variable] = folder["cache"], ["NUGET_PACKAGES"] = folder["packages"] };

    private static async Task<string> ScanAsync(TemporaryFolder folder, params string[] options)
    {
        var (code, output, error) = await SpofProcess.RunAsync(["scan", folder["shop"], .. Silent, .. options], Cache(folder));
        return $"{code}\n{output}\n{error}";
    }

    [Fact]
    public async Task The_second_scan_of_the_same_files_answers_without_reading_code()
    {
        using var folder = Repository();
        var first = await ScanAsync(folder);

        var (code, output, error) = await ToolWithoutRoslyn.RunAsync(["scan", folder["shop"], .. Silent], Cache(folder));

        Assert.Equal(first, $"{code}\n{output}\n{error}");
        Assert.Contains("orders-db", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("deploy/app.yaml", "replicas: 1", "replicas: 3")]
    [InlineData("infra/main.tf", "", "resource \"aws_db_instance\" \"orders\" {}")]
    [InlineData("spof.yml", "", "gate: { failOn: none }")]
    [InlineData(
        "Web/Program.cs",
        "WebApplication",
        "new System.Net.Http.HttpClient().GetStringAsync(\"https://api.stripe.com/v1\").Wait(); WebApplication"
    )]
    [InlineData(
        "bin/more.yaml",
        "",
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: late }\nspec: { template: { spec: { containers: [{ name: a, image: late }] } } }"
    )]
    public async Task Whatever_file_changes_the_answer_is_that_of_a_new_scan(string file, string old, string changed)
    {
        using var folder = Repository();
        var before = await ScanAsync(folder);
        var path = folder["shop/" + file];
        folder.With(
            "shop/" + file,
            old.Length == 0 ? changed : File.ReadAllText(path).Replace(old, changed, StringComparison.Ordinal)
        );

        var after = await ScanAsync(folder);

        Assert.NotEqual(before, after);
        Assert.Equal(await ScanAsync(folder, "--no-cache"), after);
    }

    [Fact]
    public async Task Another_question_about_the_same_files_has_its_own_answer()
    {
        using var folder = Repository();
        await ScanAsync(folder);

        Assert.StartsWith("0\n", await ScanAsync(folder, "--fail-on", "none"), StringComparison.Ordinal);
    }
}
