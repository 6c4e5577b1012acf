using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>A repository without C# does not pay for the compiler.</summary>
public sealed class ManifestsAloneTests
{
    private static readonly Dictionary<string, string> NoCache = new() { [CacheLocation.Variable] = "off" };

    [Fact]
    public async Task Manifests_without_a_project_are_scanned_without_Roslyn()
    {
        using var folder = new TemporaryFolder().With("app.yaml", Shop.Manifest);

        var (code, output, error) = await ToolWithoutRoslyn.RunAsync(["scan", folder.Root], NoCache);

        Assert.True(code == 1, error);
        Assert.Contains("orders-db", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_a_project_the_same_tool_misses_it()
    {
        using var folder = new TemporaryFolder()
            .With("app.yaml", Shop.Manifest)
            .With(
                "Web/Web.csproj",
                """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup></Project>"""
            )
            .With("Web/Program.cs", "WebApplication.Create().Run();");

        var (_, output, error) = await ToolWithoutRoslyn.RunAsync(["scan", folder.Root], NoCache);

        Assert.Contains("Microsoft.CodeAnalysis", output + error, StringComparison.Ordinal);
    }
}
