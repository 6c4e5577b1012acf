using System.Text.Json.Nodes;
using static Spof.EndToEnd.Tests.Packaging.LayeredSolution;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>A real build reports the findings of libraries with the facts of their hosts.</summary>
[EndToEnd]
public sealed class LayeredBuildTests(PackedPackage package) : PackageTestBase(package)
{
    [LongFact]
    public async Task A_host_without_a_solution_reports_its_libraries_and_follows_edits_in_each_project()
    {
        using var solution = new LayeredSolution(Package);
        Assert.Equal([StateWarning, ClientWarning, AddressWarning], await solution.GetWarningsAsync("Web"));

        var compiled = File.GetLastWriteTimeUtc(solution["Web/obj/Debug/net11.0/Web.dll"]);
        solution.Replace("Infrastructure/Code.cs", "AddSingleton", "AddScoped");
        Assert.Equal([ClientWarning, AddressWarning], await solution.GetWarningsAsync("Web"));
        Assert.Equal(compiled, File.GetLastWriteTimeUtc(solution["Web/obj/Debug/net11.0/Web.dll"]));

        solution.ProtectClients("Web");
        Assert.Equal([AddressWarning], await solution.GetWarningsAsync("Web"));
    }

    [LongFact]
    public async Task A_library_that_is_built_alone_has_the_same_warnings_before_and_after_a_build_of_its_host()
    {
        using var solution = new LayeredSolution(Package);
        Assert.Equal([AddressWarning], await solution.GetWarningsAsync("Infrastructure"));

        await solution.GetWarningsAsync("Web");
        solution.Replace("Infrastructure/Code.cs", "harborbank", "riverbank");
        Assert.Equal([AddressWarning], await solution.GetWarningsAsync("Infrastructure"));
    }

    [Fact]
    public async Task A_parallel_build_with_two_hosts_reports_once_and_names_the_unprotected_host()
    {
        using var solution = new LayeredSolution(Package, "<UseArtifactsOutput>true</UseArtifactsOutput>");
        solution.AddHost("Portal");
        solution.ProtectClients("Web");
        solution.WriteSolutionFile();

        var build = await solution.BuildAsync("-m:2");

        Assert.Equal([StateWarning, ClientWarning, AddressWarning], GetDiagnostics(build));
        Assert.Matches(@"SPOF3001: .* Affects 'Portal'\.", build.Output);
        Assert.Matches(@"SPOF1001: .*(Web|Portal)\.csproj", build.Output);
    }

    [LongFact]
    public async Task A_client_has_one_warning_although_two_hosts_give_it_different_addresses()
    {
        using var solution = new LayeredSolution(Package);
        solution.AddHost("Portal");
        solution.Replace("Infrastructure/Code.cs", "\"https://rates.harborbank.net/\"", """configuration["Url"]""");
        solution.Write("Web/appsettings.json", """{ "Url": "https://rates.harborbank.net/" }""");
        solution.Write("Portal/appsettings.json", """{ "Url": "https://rates.riverbank.net/" }""");
        solution.WriteSolutionFile();

        Assert.Equal([StateWarning, ClientWarning], await solution.GetWarningsAsync("-m:2"));
        Assert.Equal([StateWarning, ClientWarning], await solution.GetWarningsAsync("-graph", "-p:Configuration=Release"));

        // Each host fails, so that none is up to date afterward. Only the main process of MSBuild knows this switch.
        string[] strict = ["-p:Configuration=Debug", "-warnAsError:SPOF3001", "-m:1"];
        solution.Replace("Core/Code.cs", "public class Rates", "public sealed class Rates");
        await solution.BuildAsync(strict);
        Assert.NotEqual(0, (await solution.BuildAsync(["Web", .. strict])).ExitCode);
        Assert.NotEqual(0, (await solution.BuildAsync(["Portal", .. strict])).ExitCode);
    }

    [LongFact]
    public async Task A_host_reads_the_generated_code_of_a_library_with_each_kind_of_debug_information()
    {
        foreach (var debugType in new[] { "portable", "embedded", "none" })
        {
            using var solution = new LayeredSolution(
                Package,
                $"""
                <DebugType>{debugType}</DebugType>
                <EmbedAllSources>{debugType != "none"}</EmbedAllSources>
                <PathMap>$(MSBuildProjectDirectory)=/_/</PathMap>
                <ErrorLog>obj/log.sarif,version=2.1</ErrorLog>
                """
            );
            solution.Replace("Defaults/Defaults.csproj", "Microsoft.NET.Sdk", "Microsoft.NET.Sdk.Razor");
            solution.SetProperty("Defaults", "RootNamespace", "Pages");
            solution.Write("Defaults/Page.razor", "@code { void Run() => Defaults.AddDefaults(null); }");
            Assert.Equal([StateWarning, AddressWarning], await solution.GetWarningsAsync("Web"));

            File.Delete(solution["Defaults/Page.razor"]);
            solution.Replace("Defaults/Code.cs", "public static class", " public static class");
            Assert.Equal([StateWarning, ClientWarning, AddressWarning], await solution.GetWarningsAsync("Web"));
            var results = JsonNode.Parse(solution.Read("Web/obj/log.sarif"))!["runs"]![0]!["results"]!.AsArray();
            Assert.Single(results, result => (string?)result!["ruleId"] == "SPOF1001");
        }
    }

    [LongFact]
    public async Task A_host_with_two_frameworks_prevents_a_warning_that_tests_and_tools_do_not_cause()
    {
        using var solution = new LayeredSolution(Package);
        solution.Replace(
            "Web/Web.csproj",
            "<TargetFramework>net11.0</TargetFramework>",
            "<TargetFrameworks>net11.0;net11.0-windows</TargetFrameworks>"
        );
        solution.ProtectClients("Web");
        solution.AddHost("Checks");
        solution.SetProperty("Checks", "IsTestProject", "true");
        solution.AddProject(
            "Import",
            "Microsoft.NET.Sdk",
            "Setup.AddInfrastructure(null, null); System.Console.Write(typeof(Rates));",
            FormatReference("Infrastructure")
        );
        solution.SetProperty("Import", "OutputType", "Exe");
        solution.WriteSolutionFile();

        var build = await solution.BuildAsync();

        Assert.Equal([StateWarning, AddressWarning], GetDiagnostics(build));
        Assert.Matches(@"SPOF1001: .*Web\.csproj", build.Output);
    }

    [LongFact]
    public async Task The_project_that_has_the_file_selects_the_severity()
    {
        using var solution = new LayeredSolution(Package);
        solution.SetProperty("Core", "TreatWarningsAsErrors", "true");
        solution.SetProperty("Infrastructure", "NoWarn", "$(NoWarn);SPOF1001");
        solution.SetProperty("Web", "NoWarn", "$(NoWarn);SPOF3001;SPOF4001");

        DotNetResult[] builds = [await solution.BuildAsync("Web"), await solution.BuildAsync("Web")];

        Assert.All(builds, build => Assert.Equal(["Core/Code.cs:3 error SPOF4001", ClientWarning], GetDiagnostics(build)));
        Assert.All(builds, build => Assert.NotEqual(0, build.ExitCode));
    }

    [LongFact]
    public async Task A_library_that_is_built_alone_raises_only_the_notes_that_no_host_can_prevent()
    {
        using var solution = new LayeredSolution(Package, "<SpofAnalysisMode>strict-errors</SpofAnalysisMode>");
        solution.Write("Infrastructure/Types.cs", solution.Read("Core/Code.cs"));
        solution.Write("Core/Code.cs", "");
        solution.Replace("Infrastructure/Code.cs", "rates.harborbank.net", "api.stripe.com");
        var alone = GetDiagnostics(await solution.BuildAsync("Infrastructure"));
        Assert.Contains(AddressWarning.Replace("warning", "error"), alone);
        Assert.DoesNotContain(alone, diagnostic => diagnostic.EndsWith("SPOF3001", StringComparison.Ordinal));

        solution.SetProperty("Infrastructure", "SpofIsHost", "true");
        Assert.Contains(ClientWarning.Replace("warning", "error"), GetDiagnostics(await solution.BuildAsync("Infrastructure")));
    }

    [LongFact]
    public async Task The_severity_of_a_host_does_not_apply_to_its_libraries()
    {
        using var solution = new LayeredSolution(Package);
        solution.SetProperty("Web", "WarningsAsErrors", "SPOF4001");
        solution.SetProperty("Infrastructure", "WarningsAsErrors", "SPOF3001");

        Assert.Equal(
            [StateWarning, ClientWarning.Replace("warning", "error"), AddressWarning],
            GetDiagnostics(await solution.BuildAsync("Web"))
        );
    }

    [LongFact]
    public async Task A_graph_build_reports_a_finding_that_depends_on_the_host_only_if_the_host_confirms_it()
    {
        using var solution = new LayeredSolution(Package);
        solution.Write(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = error");
        solution.Write("Infrastructure/Types.cs", solution.Read("Core/Code.cs"));
        solution.Write("Core/Code.cs", "");
        solution.ProtectClients("Web");
        Assert.DoesNotContain(ClientWarning, await solution.GetWarningsAsync("Web", "-graph"));

        solution.Replace("Web/Code.cs", "builder.Services.AddDefaults();", "");
        var build = await solution.BuildAsync("Web", "-graph", "-p:Configuration=Release");

        Assert.Contains(ClientWarning.Replace("warning", "error"), GetDiagnostics(build));
    }

    [LongFact]
    public async Task A_library_does_not_wait_for_a_host_that_the_command_omits()
    {
        using var solution = new LayeredSolution(Package);
        solution.WriteSolutionFile();
        solution.Write(
            "eng/filters/Part.slnf",
            """{ "solution": { "path": "../../All.slnx", "projects": ["Infrastructure/Infrastructure.csproj"] } }"""
        );
        Assert.Equal([AddressWarning], await solution.GetWarningsAsync("-t:Infrastructure"));

        solution.Replace("Infrastructure/Code.cs", "harborbank", "riverbank");
        Assert.Equal([AddressWarning], await solution.GetWarningsAsync("eng/filters/Part.slnf", "-m:2"));
    }

    [LongFact]
    public async Task A_host_that_removes_the_analyzers_says_that_its_libraries_are_not_checked()
    {
        using var solution = new LayeredSolution(Package);
        const string Target =
            """<Target Name="Skip" AfterTargets="ResolveReferences"><ItemGroup><Analyzer Remove="@(Analyzer)" /></ItemGroup></Target>""";
        solution.Replace("Web/Web.csproj", "</Project>", Target + "</Project>");

        Assert.Matches("warning .*does not check the libraries of 'Web'", (await solution.BuildAsync("Web")).Output);
    }

    [LongFact]
    public async Task A_host_names_the_libraries_that_lack_the_package()
    {
        using var solution = new LayeredSolution(Package, "<TreatWarningsAsErrors>true</TreatWarningsAsErrors>");
        solution.Replace(
            "Directory.Build.props",
            "PrivateAssets=",
            "Condition=\"'$(MSBuildProjectName)' == 'Web'\" PrivateAssets="
        );

        var build = await solution.BuildAsync("Web");

        Assert.True(build.ExitCode == 0, build.Output);
        Assert.Matches("warning SPOFBUILD001: .* 'Core', 'Defaults', 'Infrastructure', which 'Web' references", build.Output);

        solution.Write(
            "Directory.Build.targets",
            "<Project><PropertyGroup><NoWarn>$(NoWarn) SPOFBUILD001</NoWarn></PropertyGroup></Project>"
        );
        Assert.Empty(await solution.GetWarningsAsync("Web"));
    }

    [LongFact]
    public async Task A_host_names_a_library_without_the_package_that_another_library_hides()
    {
        using var solution = new LayeredSolution(Package);
        solution.AddProject("Hidden", "Microsoft.NET.Sdk", "class Hidden;", """<PackageReference Remove="SpofAnalyzers" />""");
        solution.Replace(
            "Core/Core.csproj",
            "<ItemGroup>",
            """<ItemGroup><ProjectReference Include="../Hidden/Hidden.csproj" PrivateAssets="all" />"""
        );

        Assert.Matches("SPOFBUILD001: .* check 'Hidden', which 'Web'", (await solution.BuildAsync("Web")).Output);
    }

    [LongFact]
    public async Task A_project_without_the_package_can_call_the_setup_of_a_library()
    {
        using var solution = new LayeredSolution(Package);
        const string Code =
            "public static class Glue { public static void Add(Rates rates) => Setup.AddInfrastructure(null, null); }";
        solution.AddProject(
            "Glue",
            "Microsoft.NET.Sdk",
            Code,
            FormatReference("Infrastructure") + """<PackageReference Remove="SpofAnalyzers" />"""
        );
        solution.AddProject("Web", "Microsoft.NET.Sdk.Web", "Glue.Add(null);", FormatReference("Glue"));

        Assert.Contains(ClientWarning, await solution.GetWarningsAsync("Web"));
    }

    [LongFact]
    public async Task A_build_changes_no_output_copies_no_secret_and_repairs_damaged_files()
    {
        using var solution = new LayeredSolution(Package);
        await solution.GetWarningsAsync("Web");
        var assemblies = ReadAssemblies();
        var timestamps = GetTimestamps();
        var ownFiles = FindFiles("spof.*").Concat(FindFiles("*.host")).ToList();
        Assert.NotEmpty(ownFiles);
        Assert.All(ownFiles, path => Assert.Matches(@"[\\/]obj[\\/]", path));
        Assert.All(ownFiles, path => Assert.DoesNotMatch(Secret, File.ReadAllText(path)));

        Assert.Empty(await solution.GetWarningsAsync("Web"));
        Assert.Equal(timestamps, GetTimestamps());

        ownFiles.ForEach(path => File.WriteAllText(path, "damaged"));
        var hostOnly = await solution.BuildAsync("Web", "-p:BuildProjectReferences=false", "-warnAsError");
        Assert.True(hostOnly.ExitCode == 0, hostOnly.Output);
        Assert.Matches("cannot check all libraries of 'Web', because .*Infrastructure", hostOnly.Output);
        Assert.Equal([StateWarning, ClientWarning, AddressWarning], await solution.GetWarningsAsync("Web"));

        solution.Replace("Directory.Build.props", "PrivateAssets=\"all\"", "Condition=\"false\"");
        Assert.Empty(await solution.GetWarningsAsync("Web", "-t:Rebuild"));
        Assert.Equal(assemblies, ReadAssemblies());

        string[] FindFiles(string pattern) =>
            [.. Directory.GetFiles(solution.Root, pattern, SearchOption.AllDirectories).Order(StringComparer.Ordinal)];
        DateTime[] GetTimestamps() => [.. FindFiles("*.dll").Concat(FindFiles("spof.*")).Select(File.GetLastWriteTimeUtc)];
        byte[][] ReadAssemblies() => [.. FindFiles("Web.dll").Concat(FindFiles("Infrastructure.dll")).Select(File.ReadAllBytes)];
    }
}
