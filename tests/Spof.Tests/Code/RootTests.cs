using Spof.Code.Tests.Harness;

namespace Spof.Code.Tests;

/// <summary>Tests which files of the enclosing repository apply to a scanned folder.</summary>
public sealed class RootTests
{
    private const string Plain =
        """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>""";

    private const string Props = """
        <Project>
          <PropertyGroup><AssemblyName>Acme.$(MSBuildProjectName)</AssemblyName></PropertyGroup>
          <ItemGroup><Compile Include="$(MSBuildThisFileDirectory)shared/Shared.cs" /></ItemGroup>
        </Project>
        """;

    private static Repository CreateRepository() =>
        new Repository()
            .AddFile("Directory.Build.props", Props)
            .AddFile("shared/Shared.cs", "class Shared;")
            .AddFile("src/A/A.csproj", Plain)
            .AddFile("src/B/B.csproj", Plain);

    [Fact]
    public async Task Build_files_above_the_scanned_folder_apply_up_to_the_root()
    {
        using var repository = CreateRepository();
        var project = Assert.Single((await repository.ReadAsync(folder: "src/A")).Projects);
        Assert.Equal(("Acme.A", "A.csproj", 1), (project.AssemblyName, project.Path, project.Load.Files));
    }

    [Fact]
    public async Task Build_files_above_a_project_file_apply_up_to_the_root()
    {
        using var repository = CreateRepository();
        var project = Assert.Single((await repository.ReadAsync("A.csproj", folder: "src/A")).Projects);
        Assert.Equal(("Acme.A", "A.csproj"), (project.AssemblyName, project.Path));
    }

    [Fact]
    public async Task Build_files_above_the_root_do_not_apply()
    {
        using var repository = CreateRepository();
        var model = await new CodeReader().ReadAsync(
            new CodeReaderOptions { RootPath = repository["src"], FolderPath = repository["src/A"] },
            null,
            CancellationToken.None
        );
        Assert.Equal("A", Assert.Single(model.Projects).AssemblyName);
    }

    [Fact]
    public async Task A_referenced_project_beside_the_scanned_folder_is_read()
    {
        using var repository = CreateRepository()
            .AddFile(
                "src/A/A.csproj",
                """<Project Sdk="Microsoft.NET.Sdk"><ItemGroup><ProjectReference Include="../B/B.csproj" /></ItemGroup></Project>"""
            );
        var model = await repository.ReadAsync(folder: "src/A");
        Assert.Equal(["../B/B.csproj", "A.csproj"], model.Projects.Select(p => p.Path));
        Assert.Equal(["../B/B.csproj"], model.Projects[1].References);
    }

    [Fact]
    public async Task Locations_outside_the_scanned_folder_are_relative_to_it()
    {
        using var repository = CreateRepository().AddFile("Directory.Build.props", "<Project>");
        Assert.Equal("../../Directory.Build.props", Assert.Single((await repository.ReadAsync(folder: "src/A")).Gaps).At.Path);
    }

    [Theory]
    [InlineData("A/**")]
    [InlineData("A/")]
    [InlineData("./A/")]
    [InlineData("A.csproj")]
    public async Task Exclusions_are_relative_to_the_scanned_folder(string pattern)
    {
        using var repository = CreateRepository();
        Assert.Equal(
            ["Acme.B"],
            (await repository.ReadAsync(folder: "src", exclude: [pattern])).Projects.Select(p => p.AssemblyName)
        );
    }
}
