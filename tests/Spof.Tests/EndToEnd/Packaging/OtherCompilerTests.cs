using static Spof.EndToEnd.Tests.Packaging.LayeredSolution;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Runs the package in a compiler that <c>eng/windows</c> supplies.</summary>
[EndToEnd]
public sealed class OtherCompilerTests(PackedPackage package) : PackageTestBase(package)
{
    /// <summary>The source generators of the current SDK require its own compiler.</summary>
    private const string OnlyOwnAnalyzers = """
        <Project>
          <Target Name="RemoveOtherAnalyzers" BeforeTargets="CoreCompile">
            <ItemGroup><Analyzer Remove="@(Analyzer)" Condition="'%(Analyzer.NuGetPackageId)' != 'SpofAnalyzers'" /></ItemGroup>
          </Target>
        </Project>
        """;

    [OptInFact("SPOF_TEST_COMPILER")]
    public async Task A_layered_solution_has_the_same_warnings_as_with_the_current_SDK()
    {
        var compiler = Environment.GetEnvironmentVariable("SPOF_TEST_COMPILER");
        var properties = $"""
            <CscToolPath>{Path.GetDirectoryName(compiler)}</CscToolPath>
            <CscToolExe>{Path.GetFileName(compiler)}</CscToolExe>
            <UseSharedCompilation>false</UseSharedCompilation>
            <LangVersion>12</LangVersion>
            """;
        using var solution = new LayeredSolution(Package, properties);
        solution.Write("Directory.Build.targets", OnlyOwnAnalyzers);

        var build = await solution.BuildAsync("Web", "-v:n", "-clp:NoSummary");
        Assert.Contains($"{compiler} /noconfig", build.Output, StringComparison.Ordinal);

        Assert.Equal([StateWarning, ClientWarning, AddressWarning], GetDiagnostics(build));

        solution.ProtectClients("Web");
        Assert.Equal([StateWarning, AddressWarning], await solution.GetWarningsAsync("Web"));
    }
}
