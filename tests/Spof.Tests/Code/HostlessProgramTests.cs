using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests that the Web SDK alone does not make a project a web program.</summary>
public sealed class HostlessProgramTests
{
    private const string Properties =
        "<PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>";

    [Theory]
    [InlineData("Console.WriteLine(File.ReadAllText(args[0]));", ProjectKind.Console)]
    [InlineData("WebApplication.Create(args).Run();", ProjectKind.Web)]
    [InlineData("Server.Serve(args);", ProjectKind.Web)]
    [InlineData("Acme.Service.Launch<Startup>(args); class Startup;", ProjectKind.Web)]
    public async Task A_web_project_without_a_host_is_a_console_program(string program, ProjectKind expected)
    {
        using var repository = new Repository()
            .AddFile(
                "App/App.csproj",
                $"""<Project Sdk="Microsoft.NET.Sdk.Web">{Properties}<ItemGroup><ProjectReference Include="../Lib/Lib.csproj" /></ItemGroup></Project>"""
            )
            .AddFile("App/Program.cs", program)
            .AddFile(
                "Lib/Lib.csproj",
                $"""<Project Sdk="Microsoft.NET.Sdk.Web">{Properties}<PropertyGroup><OutputType>Library</OutputType></PropertyGroup></Project>"""
            )
            .AddFile(
                "Lib/Server.cs",
                "public class Server { public static void Serve(string[] a) => WebApplication.Create(a).Run(); }"
            );
        var model = await repository.ReadAsync();
        Assert.Equal(expected, model.Projects.Single(project => project.AssemblyName == "App").Kind);
    }
}
