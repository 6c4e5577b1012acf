using System.Diagnostics;
using Spof.Code.References;
using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>
/// Tests exact scans, which use the user's SDK: the additional information, the absence of side effects, and SDK failures.
/// </summary>
[EndToEnd]
public sealed class ExactTests
{
    private const string Client = """
        using System.Net.Http;
        using System.Threading.Tasks;

        public class Payments
        {
            private static readonly HttpClient Http = new();

            public Task<string> GetAsync() => Http.GetStringAsync("https://api.stripe.com/v1/charges");
        }
        """;

    private const string Program = "System.Console.WriteLine(new Payments().GetAsync());";

    private static string CreateProject(string body, string frameworks = "<TargetFramework>net11.0</TargetFramework>") =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><OutputType>Exe</OutputType>{frameworks}<EnableDefaultCompileItems>false</EnableDefaultCompileItems></PropertyGroup>
              <ItemGroup><Compile Include="Program.cs" /></ItemGroup>
              {body}
            </Project>
            """;

    private static Repository CreateRepository(string project) =>
        new Repository()
            .AddFile("App/App.csproj", project)
            .AddFile("App/Program.cs", Program)
            .AddFile("App/extra/Payments.cs", Client);

    private static string[] GetHosts(CodeModel model) =>
        [.. model.Projects.SelectMany(p => p.Dependencies).SelectMany(d => d.Address.Endpoints).Select(e => e.Host).Distinct()];

    [Fact]
    public async Task Sources_that_a_target_adds_are_found_only_with_the_SDK()
    {
        using var repository = CreateRepository(
            CreateProject(
                """
                <Target Name="AddSources" BeforeTargets="CoreCompile"><ItemGroup><Compile Include="extra/*.cs" /></ItemGroup></Target>
                """
            )
        );

        var source = await repository.ReadAsync();
        var exact = await repository.ReadAsync(isExact: true);

        Assert.Equal("source", source.Projects[0].Load.Loader);
        Assert.Empty(GetHosts(source));
        Assert.Equal("exact", exact.Projects[0].Load.Loader);
        Assert.Equal(["api.stripe.com"], GetHosts(exact));
        Assert.Equal("App/extra/Payments.cs", exact.Projects[0].Dependencies[0].Evidence[0].At.Path);
        Assert.Empty(exact.Gaps);
    }

    [Fact]
    public async Task Projects_for_several_frameworks_are_read_for_the_most_capable_one()
    {
        using var repository = CreateRepository(
            CreateProject(
                """<ItemGroup Condition="$([MSBuild]::GetTargetFrameworkVersion('$(TargetFramework)')) == '11.0'"><Compile Include="extra/*.cs" /></ItemGroup>""",
                "<TargetFrameworks>netstandard2.0;net11.0</TargetFrameworks>"
            )
        );

        var exact = await repository.ReadAsync(isExact: true);

        Assert.Equal("exact", exact.Projects[0].Load.Loader);
        Assert.Equal(["api.stripe.com"], GetHosts(exact));
    }

    [Fact]
    public async Task A_project_that_the_SDK_cannot_evaluate_is_reported_and_read_from_source_without_affecting_others()
    {
        using var repository = CreateRepository(CreateProject("""<ItemGroup><Compile Include="extra/*.cs" /></ItemGroup>"""))
            .AddFile(
                "Broken/Broken.csproj",
                """
                <Project Sdk="No.Such.Sdk/1.0">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                </Project>
                """
            )
            .AddFile("Broken/Payments.cs", Client);

        var exact = await repository.ReadAsync(isExact: true);

        Assert.Equal([("App", "exact"), ("Broken", "source")], exact.Projects.Select(p => (p.AssemblyName, p.Load.Loader)));
        Assert.Null(exact.Projects[0].Load.LoaderReason);
        Assert.StartsWith("the SDK cannot evaluate the project", exact.Projects[1].Load.LoaderReason, StringComparison.Ordinal);
        var gap = Assert.Single(exact.Gaps, g =>
            g.At.Path == "Broken/Broken.csproj" && g.Reason.StartsWith("--exact:", StringComparison.Ordinal)
        );
        Assert.True(gap.IsError);
        Assert.Contains("read from source", gap.Reason, StringComparison.Ordinal);
        Assert.All(exact.Projects, p => Assert.NotEmpty(p.Dependencies));
    }

    [Fact]
    public async Task A_referenced_project_is_read_from_source_even_if_it_was_never_built()
    {
        using var repository = CreateRepository(
                CreateProject("""<ItemGroup><ProjectReference Include="../Library/Library.csproj" /></ItemGroup>""")
            )
            .AddFile("App/Program.cs", "System.Console.WriteLine(new Payments().GetAsync());")
            .AddFile(
                "Library/Library.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                </Project>
                """
            )
            .AddFile("Library/Payments.cs", Client);

        var exact = await repository.ReadAsync(isExact: true);

        Assert.Equal(["Library/Library.csproj"], exact.Projects.Single(p => p.AssemblyName == "App").References);
        Assert.Equal(["api.stripe.com"], GetHosts(exact));
        Assert.All(exact.Projects, p => Assert.Equal("exact", p.Load.Loader));
    }

    [Fact]
    public async Task Nothing_in_the_repository_is_written_and_reading_from_source_runs_no_target()
    {
        using var repository = CreateRepository(
            CreateProject(
                """
                <ItemGroup><Compile Include="extra/*.cs" /></ItemGroup>
                <Target Name="Mark" BeforeTargets="CoreCompile"><WriteLinesToFile File="$(MSBuildProjectDirectory)/../../ran.txt" Lines="ran" /></Target>
                """
            )
        );
        var before = TakeSnapshot(repository.Root);
        var mark = Path.Combine(repository.Root, "..", "ran.txt");

        await repository.ReadAsync();
        Assert.False(File.Exists(mark));
        await repository.ReadAsync(isExact: true);

        Assert.True(File.Exists(mark));
        Assert.Equal(before, TakeSnapshot(repository.Root));
    }

    [Fact]
    public async Task Paths_with_MSBuild_special_characters_are_evaluated()
    {
        using var repository = new Repository()
            .AddFile("a (b) 'c' & d;e/App.csproj", CreateProject("""<ItemGroup><Compile Include="extra/*.cs" /></ItemGroup>"""))
            .AddFile("a (b) 'c' & d;e/Program.cs", Program)
            .AddFile("a (b) 'c' & d;e/extra/Payments.cs", Client);

        var source = await repository.ReadAsync();
        var exact = await repository.ReadAsync(isExact: true);

        Assert.Equal(GetHosts(source), GetHosts(exact));
    }

    [Fact]
    public async Task A_build_log_specifies_what_was_compiled()
    {
        using var repository = CreateRepository(
            CreateProject(
                """
                <Target Name="AddSources" BeforeTargets="CoreCompile"><ItemGroup><Compile Include="extra/*.cs" /></ItemGroup></Target>
                """
            )
        );
        var log = Path.Combine(repository.Root, "..", "build.binlog");
        using (
            var build = Process.Start(
                SdkLocation.GetDotnetHostPath(),
                ["build", repository["App/App.csproj"], $"-bl:{log}", "-v:q", "-nodeReuse:false", "-p:UseSharedCompilation=false"]
            )
        )
        {
            await build.WaitForExitAsync(TestContext.Current.CancellationToken);
            Assert.Equal(0, build.ExitCode);
        }

        var read = await repository.ReadAsync(binaryLog: log);

        Assert.Equal("binlog", read.Projects[0].Load.Loader);
        Assert.Equal(["api.stripe.com"], GetHosts(read));
        Assert.Empty(read.Gaps);
    }

    [Theory]
    [InlineData("no log at all", "the file is not a readable binary log")]
    [InlineData("", "the file is not a readable binary log")]
    public async Task A_file_that_is_not_a_build_log_is_an_error(string content, string message)
    {
        using var repository = CreateRepository(CreateProject("")).AddFile("build.binlog", content);

        var error = await Assert.ThrowsAsync<InvalidDataException>(() =>
            repository.ReadAsync(binaryLog: repository["build.binlog"])
        );

        Assert.Equal(message, error.Message);
    }

    private static string[] TakeSnapshot(string folder) =>
        [
            .. Directory
                .EnumerateFileSystemEntries(folder, "*", SearchOption.AllDirectories)
                .Order(StringComparer.Ordinal)
                .Select(p => $"{p} {File.GetLastWriteTimeUtc(p):O}"),
        ];
}
