using SpofAnalyzers.Tasks;

namespace SpofAnalyzers.Tests.Applications;

public sealed class BuildCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("spof-command-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("dotnet.dll build -c Release -tl:off", "Web Worker")]
    [InlineData("dotnet.dll publish .", "Web Worker")]
    [InlineData("MSBuild.exe All.sln /t:Clean;Build", "Web Worker")]
    [InlineData("dotnet.dll build Part.slnf", "Web")]
    [InlineData("dotnet.dll build -t:Core", "")]
    [InlineData("dotnet.dll build --target Core", "")]
    [InlineData("dotnet.dll build @options.rsp", "")]
    [InlineData("dotnet.dll build build.proj", "")]
    [InlineData("dotnet.dll test All.sln", "")]
    [InlineData("dotnet.dll pack", "")]
    [InlineData("MSBuild.dll /nodemode:8", "")]
    [InlineData("devenv.exe All.sln", "")]
    public void A_project_counts_as_compiled_only_if_the_command_line_shows_it(string command, string expected)
    {
        File.WriteAllText(Path.Combine(_folder, "All.sln"), "");
        File.WriteAllText(Path.Combine(_folder, "build.proj"), "");
        File.WriteAllText(Path.Combine(_folder, "Part.slnf"), """{ "solution": { "projects": ["src\\Web.csproj"] } }""");

        var compiled = BuildCommand.SelectCompiledProjects(["src/Web.csproj", "src/Worker.csproj"], command.Split(' '), _folder);

        Assert.Equal(expected, string.Join(' ', compiled.Select(Path.GetFileNameWithoutExtension)));
    }
}
