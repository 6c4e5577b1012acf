using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>C# files whose directives take the place of a project file.</summary>
public sealed class FileBasedAppTests
{
    private const string Library = """
        <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>
        """;

    [Fact]
    public async Task Directives_define_the_project()
    {
        using var repository = new Repository()
            .AddFile("lib/Lib.csproj", Library)
            .AddFile(
                "parts/Prices.cs",
                """static class Prices { public static Task<string> GetAsync() => new HttpClient().GetStringAsync("https://api.stripe.com/v1"); }"""
            )
            .AddFile("neighbor.cs", "this is not compiled")
            .AddFile(
                "shop.cs",
                """
                #!/usr/bin/env dotnet
                /* The shop.
                   It sells things. */
                #:sdk Microsoft.NET.Sdk.Web
                #:package Npgsql@10.0.3
                #:property AssemblyName=Shop
                #:project lib
                #:include parts/*.cs
                var app = WebApplication.Create(args);
                app.MapGet("/", () => Prices.GetAsync());
                app.Run();
                """
            );

        var model = await repository.ReadAsync();

        Assert.Equal(["lib/Lib.csproj", "shop.cs"], model.Projects.Select(p => p.Path));
        var shop = model.Projects[1];
        Assert.Equal(("Shop", ProjectKind.Web, 2), (shop.AssemblyName, shop.Kind, shop.Load.Files));
        Assert.Equal(["Npgsql"], shop.Packages);
        Assert.Equal(["lib/Lib.csproj"], shop.References);
        Assert.Equal("api.stripe.com", Assert.Single(shop.Dependencies).Address.Endpoints[0].Host);
        Assert.DoesNotContain(model.Gaps, g => g.IsError);
    }

    [Theory]
    [InlineData("tool.cs", "Console.WriteLine();")]
    [InlineData("tool.cs", "var text = @\"\n#:sdk Microsoft.NET.Sdk.Web\n\";")]
    [InlineData("lib/scripts/tool.cs", "#:package Npgsql@10.0.3")]
    public async Task Other_files_are_not_apps(string path, string text)
    {
        using var repository = new Repository().AddFile("lib/Lib.csproj", Library).AddFile(path, text);
        Assert.Equal("lib/Lib.csproj", Assert.Single((await repository.ReadAsync()).Projects).Path);
    }

    [Theory]
    [InlineData("#:ref other.cs", "Directive '#:ref' is invalid or not supported")]
    [InlineData("#:property Name", "Directive '#:property' is invalid or not supported")]
    [InlineData("#:sdk Acme.Sdk@1.0.0", "SDK 'Acme.Sdk' is not a .NET SDK")]
    public async Task A_directive_that_is_not_understood_is_a_gap_on_its_line(string directive, string reason)
    {
        using var repository = new Repository().AddFile("tool.cs", $"// A tool.\n\n{directive}\nreturn 0;");
        Assert.Contains((await repository.ReadAsync()).Gaps, g =>
            g.At.Line == 3 && g.Reason.StartsWith(reason, StringComparison.Ordinal)
        );
    }
}
