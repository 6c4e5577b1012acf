using System.Text;
using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Verifies that escapes, declared encodings and letter case in a project lead to the intended files.</summary>
public sealed class ProjectPathTests
{
    private const string App = "App/App.csproj";

    private static string CreateProject(string content = "") => $"""<Project Sdk="Microsoft.NET.Sdk">{content}</Project>""";

    private static string CreateReference(string path) => $"""<ItemGroup><ProjectReference Include="{path}" /></ItemGroup>""";

    [Theory]
    [InlineData("Data (v2)", @"..\Data %28v2%29\Data.csproj")]
    [InlineData("Data (v2)", "../Data %28v2%29/*.csproj")]
    [InlineData("a;b", "../a%3bb/Data.csproj")]
    [InlineData("$(X)", "../%24(X)/Data.csproj")]
    [InlineData("@(X)", "../%40(X)/Data.csproj")]
    [InlineData("a%20b", "../a%2520b/Data.csproj")]
    [InlineData("100%", "../100%/Data.csproj")]
    [InlineData("Café", "../Caf%E9/Data.csproj")]
    [InlineData("a;b", "../$(Folder)/Data.csproj")]
    [InlineData("a;c", "../$(Folder.Replace('b', 'c'))/Data.csproj")]
    [InlineData("b", "$([MSBuild]::Unescape('%3B../b/Data.csproj'))")]
    [InlineData("a;b", "../$([MSBuild]::Escape('a;b'))/Data.csproj")]
    public void An_escaped_project_reference_is_followed(string folder, string include)
    {
        using var repository = new Repository()
            .AddFile($"{folder}/Data.csproj", CreateProject())
            .AddFile(App, CreateProject("<PropertyGroup><Folder>a%3Bb</Folder></PropertyGroup>" + CreateReference(include)));

        var project = repository.ReadProject(App);

        Assert.Empty(project.Gaps);
        Assert.Equal([repository[$"{folder}/Data.csproj"]], project.ProjectReferences);
    }

    [Fact]
    public void Escapes_apply_to_imports_conditions_and_properties_but_not_to_the_folder_of_the_project()
    {
        using var repository = new Repository()
            .AddFile(
                "a%20b/(x).props",
                "<Project><PropertyGroup><AssemblyName>Shop%2EWeb</AssemblyName></PropertyGroup></Project>"
            )
            .AddFile(
                "a%20b/App.csproj",
                CreateProject(
                    """<Import Project="$(MSBuildThisFileDirectory)%28x%29.props" Condition="Exists('%28x%29.props') and '%41' == 'A'" />"""
                )
            );

        Assert.Equal("Shop.Web", repository.ReadProject("a%20b/App.csproj").AssemblyName);
    }

    [Theory]
    [InlineData("Old %281%29.cs", 1)]
    [InlineData("old (1).cs", 1)]
    [InlineData("* %281%29.cs", 1)]
    [InlineData("%2A.cs", 2)]
    [InlineData("%00.cs", 2)]
    public void A_removal_matches_escaped_names_and_an_escaped_asterisk_is_no_wildcard(string remove, int sourceCount)
    {
        using var repository = new Repository()
            .AddFile("App/Old (1).cs", "")
            .AddFile("App/New.cs", "")
            .AddFile(App, CreateProject($"""<ItemGroup><Compile Remove="{remove}" /></ItemGroup>"""));

        Assert.Equal(sourceCount, repository.ReadProject(App).Sources.Length);
    }

    [Fact]
    public void A_project_is_read_in_the_encoding_that_it_declares()
    {
        using var repository = new Repository().AddFile(App, "");
        var project = CreateProject("<PropertyGroup><AssemblyName>Café\u0080</AssemblyName></PropertyGroup>");
        File.WriteAllBytes(
            repository[App],
            Encoding.Latin1.GetBytes("""<?xml version="1.0" encoding="Windows-1252"?>""" + project)
        );

        Assert.Equal("Café€", repository.ReadProject(App).AssemblyName);
    }

    [Fact]
    public void Paths_in_another_case_are_followed()
    {
        using var repository = new Repository()
            .AddFile(
                "Directory.build.props",
                "<Project><PropertyGroup><RootNamespace>Shop</RootNamespace></PropertyGroup></Project>"
            )
            .AddFile("Common.props", "<Project><PropertyGroup><AssemblyName>Web</AssemblyName></PropertyGroup></Project>")
            .AddFile("Data/Data.csproj", CreateProject())
            .AddFile("Shared/Clock.cs", "")
            .AddFile(
                App,
                CreateProject(
                    """
                    <Import Project="../common.props" Condition="Exists('../COMMON.props')" />
                    <ItemGroup><Compile Include="../shared/*.cs" /></ItemGroup>
                    """ + CreateReference("../data/data.csproj")
                )
            );

        var project = repository.ReadProject(App);

        Assert.Equal(("Shop", "Web"), (project.RootNamespace, project.AssemblyName));
        Assert.Equal([repository["Data/Data.csproj"]], project.ProjectReferences, StringComparer.OrdinalIgnoreCase);
        Assert.Equal([repository["Shared/Clock.cs"]], project.Sources, StringComparer.OrdinalIgnoreCase);
        Assert.All(project.Gaps, gap => Assert.Equal(GapKind.Note, gap.Kind));
    }

    [Fact]
    public async Task A_project_that_a_solution_lists_in_another_case_is_read_once()
    {
        using var repository = new Repository()
            .AddFile("Shop.slnx", """<Solution><Project Path="app/app.csproj" /></Solution>""")
            .AddFile(App, CreateProject());

        var model = await repository.ReadAsync();

        Assert.Single(model.Projects);
        Assert.DoesNotContain(model.Gaps, gap => gap.IsError);
    }
}
