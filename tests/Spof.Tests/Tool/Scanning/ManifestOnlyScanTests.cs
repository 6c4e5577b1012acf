using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Verifies that the compiler is not loaded for a repository without C#.</summary>
[EndToEnd]
public sealed class ManifestOnlyScanTests
{
    private static readonly Dictionary<string, string> NoCache = new() { [CacheLocation.EnvironmentVariableName] = "off" };

    [Fact]
    public async Task Manifests_without_a_project_are_scanned_without_Roslyn()
    {
        using var folder = new TemporaryFolder().WithFile("app.yaml", ShopFixture.Manifest);

        var (code, output, error) = await ToolWithoutRoslyn.RunAsync(["scan", folder.Root], NoCache);

        Assert.True(code == 1, error);
        Assert.Contains("orders-db", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scan_with_a_project_fails_without_Roslyn()
    {
        using var folder = new TemporaryFolder()
            .WithFile("app.yaml", ShopFixture.Manifest)
            .WithFile(
                "Web/Web.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
            )
            .WithFile("Web/Program.cs", "WebApplication.Create().Run();");

        var (_, output, error) = await ToolWithoutRoslyn.RunAsync(["scan", folder.Root], NoCache);

        Assert.Contains("Microsoft.CodeAnalysis", output + error, StringComparison.Ordinal);
    }
}
