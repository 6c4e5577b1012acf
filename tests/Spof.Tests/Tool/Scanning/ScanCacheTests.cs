using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Verifies where a scan keeps its cache, and that the cache never hides a change.</summary>
[Collection(nameof(ProcessState))]
public sealed class ScanCacheTests
{
    /// <summary>A busy machine would print progress, which is not part of the result.</summary>
    private static readonly string[] Silent = ["--nologo", "-v", "normal"];

    private static TemporaryFolder CreateRepository() =>
        new TemporaryFolder()
            .WithFile("shop/.git/HEAD", "ref: refs/heads/main")
            .WithFile("shop/deploy/app.yaml", ShopFixture.Manifest)
            .WithFile(
                "shop/Web/Web.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
            )
            .WithFile("shop/Web/Program.cs", "WebApplication.Create().Run();");

    /// <summary>Uses a separate package folder, because a concurrent restore would change the input.</summary>
    private static Dictionary<string, string> CreateCacheEnvironment(TemporaryFolder folder) =>
        new() { [CacheLocation.EnvironmentVariableName] = folder["cache"], ["NUGET_PACKAGES"] = folder["packages"] };

    private static async Task<string> ScanAsync(TemporaryFolder folder, params string[] options)
    {
        var (code, output, error) = await ProcessState.RunSpofAsync(
            ["scan", folder["shop"], .. Silent, .. options],
            CreateCacheEnvironment(folder)
        );
        return $"{code}\n{output}\n{error}";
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
    public async Task Any_file_change_gives_the_result_of_a_fresh_scan(string file, string old, string changed)
    {
        using var folder = CreateRepository();
        var before = await ScanAsync(folder);
        var path = folder["shop/" + file];
        folder.WithFile(
            "shop/" + file,
            old.Length == 0 ? changed : File.ReadAllText(path).Replace(old, changed, StringComparison.Ordinal)
        );

        var after = await ScanAsync(folder);

        Assert.NotEqual(before, after);
        Assert.Equal(await ScanAsync(folder, "--no-cache"), after);
    }

    [Fact]
    public async Task The_default_cache_is_in_the_XDG_cache_folder()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Other systems have their own cache folders.");
        using var folder = CreateRepository();

        await ProcessState.RunSpofAsync(
            ["scan", folder["shop"]],
            new() { [CacheLocation.EnvironmentVariableName] = "", ["XDG_CACHE_HOME"] = folder["xdg"] }
        );

        Assert.NotEmpty(Directory.GetFileSystemEntries(folder["xdg/spof"]));
    }
}
