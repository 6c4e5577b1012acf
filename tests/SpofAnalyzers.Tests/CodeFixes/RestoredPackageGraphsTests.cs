using Microsoft.CodeAnalysis;
using SpofAnalyzers.CodeFixes;

namespace SpofAnalyzers.Tests.CodeFixes;

/// <summary>Tests how a code fix reads the packages of a project in an editor or in <c>dotnet format</c>.</summary>
public sealed class RestoredPackageGraphsTests : IDisposable
{
    private const string Assets = """
        {
          "targets": { "net8.0": { "Platform/1.0.0": { "dependencies": { "Polly.Core": "[8.3.0, 8.4.0)" } }, "Polly.Core/8.3.0": {} } },
          "project": {
            "restore": { "centralPackageVersionsManagementEnabled": true, "CentralPackageTransitivePinningEnabled": true },
            "frameworks": {
              "net8.0": {
                "dependencies": { "Platform": { "version": "[1.0.0, )" } },
                "centralPackageVersions": { "Platform": "0.9.0", "Polly.Extensions": "8.3.0" }
              }
            }
          }
        }
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    [Theory]
    [InlineData("Web/obj")]
    [InlineData("artifacts/obj/Web")]
    public void The_graph_comes_from_the_assets_file_above_the_output(string intermediate)
    {
        Write($"{intermediate}/project.assets.json", Assets);
        Write("Web/packages.lock.json", "{}");

        var graph = Read(intermediate);

        Assert.Equal(
            ["Platform 1.0.0", "Polly.Extensions 8.3.0"],
            graph.Pinned.Select(use => $"{use.Id} {use.Range.LowestText}")
        );
        Assert.Equal("8.3.0", Assert.Single(graph.Find("polly.core")).Range.Text);
        Assert.True(Assert.Single(graph.Indirect).Range.EndsBefore("8.4.0"));
        Assert.Equal(("packages.lock.json", null), (graph.LockFile, graph.Unread));
    }

    [Theory]
    [InlineData("Web/obj/other.json", Assets)]
    [InlineData("Web/obj/project.assets.json", "{ \"targets\":")]
    public void Without_a_readable_assets_file_the_graph_is_unknown(string path, string text)
    {
        Write(path, text);

        Assert.Equal("Web", Read("Web/obj").Unread);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private void Write(string path, string text)
    {
        var file = new FileInfo(Path.Join(_folder.FullName, path));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
    }

    private PackageGraph Read(string intermediate)
    {
        var path = Path.Join(_folder.FullName, "Web", "Web.csproj");
        var info = ProjectInfo.Create(ProjectId.CreateNewId(), default, "Web", "Web", LanguageNames.CSharp, path);
        var output = info.CompilationOutputInfo.WithAssemblyPath(Path.Join(_folder.FullName, intermediate, "Debug", "Web.dll"));
        using var workspace = new AdhocWorkspace();
        var project = workspace.AddProject(info.WithCompilationOutputInfo(output));
        return Assert.Single(new RestoredPackageGraphs(project.Solution).GetAffected(project));
    }
}
