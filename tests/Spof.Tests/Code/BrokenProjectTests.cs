using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>
/// Tests common defects of real repositories. Each defect must be reported with its location and must not affect other projects.
/// The readable part of the broken project must still be read.
/// </summary>
public sealed class BrokenProjectTests
{
    private const string Payments = """
        using System.Net.Http;
        using System.Threading.Tasks;

        public static class Payments
        {
            private static readonly HttpClient Http = new();

            public static Task<string> GetAsync() => Http.GetStringAsync("https://HOST/v1/charges");
        }
        """;

    private const string Healthy = "api.stripe.com";
    private const string Unhealthy = "api.twilio.com";

    private static string CreateClient(string host) => Payments.Replace("HOST", host, StringComparison.Ordinal);

    private static string CreateProject(
        string body = "",
        string sdk = "Microsoft.NET.Sdk",
        string frameworks = "<TargetFramework>net11.0</TargetFramework>"
    ) => $"<Project Sdk=\"{sdk}\">\n<PropertyGroup>{frameworks}<OutputType>Exe</OutputType></PropertyGroup>\n{body}\n</Project>";

    /// <summary>Creates a healthy project and a second project for the test to break.</summary>
    private static Repository CreateWithHealthyProject(string project, string folder = "Unhealthy") =>
        new Repository()
            .AddFile("Healthy/Healthy.csproj", CreateProject())
            .AddFile("Healthy/Program.cs", "System.Console.WriteLine(Payments.GetAsync());")
            .AddFile("Healthy/Payments.cs", CreateClient(Healthy))
            .AddFile($"{folder}/Unhealthy.csproj", project)
            .AddFile($"{folder}/Program.cs", "System.Console.WriteLine(Payments.GetAsync());")
            .AddFile($"{folder}/Payments.cs", CreateClient(Unhealthy));

    private static string[] GetHosts(CodeModel model, string project) =>
        [
            .. model
                .Projects.Where(p => p.AssemblyName == project)
                .SelectMany(p => p.Dependencies)
                .SelectMany(d => d.Address.Endpoints)
                .Select(e => e.Host)
                .Distinct(),
        ];

    private static void AssertHasFacts(CodeModel model, params string[] unhealthy)
    {
        Assert.Equal([Healthy], GetHosts(model, "Healthy"));
        Assert.Equal(unhealthy, GetHosts(model, "Unhealthy"));
        Assert.DoesNotContain(model.Gaps, g => g.At.Path.StartsWith("Healthy/", StringComparison.Ordinal));
    }

    private static Gap GetGapAt(CodeModel model, string place, string reason) =>
        Assert.Single(model.Gaps, g => g.At.ToString() == place && g.Reason.Contains(reason, StringComparison.Ordinal));

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task A_package_that_was_never_restored_is_reported(bool isExact)
    {
        using var repository = CreateWithHealthyProject(
            CreateProject("""<ItemGroup><PackageReference Include="Acme.Gone" Version="1.0.0" /></ItemGroup>""")
        );

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, Unhealthy);
        Assert.Equal(
            GapKind.Unread,
            GetGapAt(
                model,
                "Unhealthy/Unhealthy.csproj:1",
                "Packages not found, so calls into them can only be matched by name: Acme.Gone."
            ).Kind
        );
        Assert.Equal(["Acme.Gone"], model.Projects.Single(p => p.AssemblyName == "Unhealthy").Load.PackagesMissing);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task A_missing_project_SDK_is_reported(bool isExact)
    {
        using var repository = CreateWithHealthyProject(CreateProject(sdk: "Acme.Build.Sdk/1.2.3"));

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, Unhealthy);
        Assert.Equal(
            GapKind.Unread,
            GetGapAt(model, "Unhealthy/Unhealthy.csproj:1", "SDK 'Acme.Build.Sdk' is not a .NET SDK").Kind
        );
        Assert.Equal(
            isExact,
            model.Gaps.Any(g =>
                g.At.ToString() == "Unhealthy/Unhealthy.csproj:1"
                && g.Reason.StartsWith("--exact:", StringComparison.Ordinal)
                && g.IsError
            )
        );
    }

    [Theory]
    [InlineData("Microsoft.NET.Sdk.Razor")]
    [InlineData("Microsoft.NET.Sdk.BlazorWebAssembly")]
    [InlineData("Microsoft.NET.Sdk.WindowsDesktop")]
    [InlineData("microsoft.net.sdk.web")]
    [InlineData("Microsoft.NET.Sdk;Aspire.AppHost.Sdk/9.1.0")]
    [InlineData("MSTest.Sdk/3.8.0")]
    public async Task Known_SDKs_are_not_a_gap(string sdk)
    {
        using var repository = CreateWithHealthyProject(CreateProject(sdk: sdk));
        Assert.DoesNotContain((await repository.ReadAsync()).Gaps, g => g.Reason.Contains("SDK", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_global_json_that_requires_a_newer_SDK_does_not_prevent_reading_from_source()
    {
        using var repository = CreateWithHealthyProject(CreateProject())
            .AddFile("global.json", """{ "sdk": { "version": "99.0.100", "rollForward": "disable" } }""");

        var model = await repository.ReadAsync();

        AssertHasFacts(model, Unhealthy);
        Assert.Empty(model.Gaps);
    }

    [Fact]
    [EndToEnd]
    public async Task An_exact_scan_reports_a_missing_SDK_once_and_reads_from_source()
    {
        using var repository = CreateWithHealthyProject(CreateProject())
            .AddFile("global.json", """{ "sdk": { "version": "99.0.100", "rollForward": "disable" } }""");

        var model = await repository.ReadAsync(isExact: true);

        Assert.Equal([Healthy], GetHosts(model, "Healthy"));
        Assert.Equal([Unhealthy], GetHosts(model, "Unhealthy"));
        Assert.All(model.Projects, p => Assert.Equal("source", p.Load.Loader));
        var gap = Assert.Single(model.Gaps);
        Assert.Equal(("global.json", GapKind.Error), (gap.At.Path, gap.Kind));
        Assert.Equal("--exact: the required .NET SDK is not installed; all projects are read from source.", gap.Reason);
    }

    [Theory]
    [EndToEnd]
    [InlineData(
        """<PropertyGroup><DefineConstants>$([System.Int32]::Parse('one'))</DefineConstants></PropertyGroup>""",
        "Property 'DefineConstants' uses '[System.Int32]::Parse('one')'"
    )]
    [InlineData("""<Import Project="gone.props" />""", "Imported file 'gone.props' does not exist.")]
    [InlineData(
        """<ItemGroup Condition="'a' === 'b'"><Compile Include="x.cs" /></ItemGroup>""",
        "Condition of 'Compile' cannot be evaluated"
    )]
    public async Task A_project_that_MSBuild_rejects_is_read_as_far_as_possible(string body, string reason)
    {
        using var repository = CreateWithHealthyProject(CreateProject(body));

        var source = await repository.ReadAsync();
        var exact = await repository.ReadAsync(isExact: true);

        AssertHasFacts(source, Unhealthy);
        GetGapAt(source, "Unhealthy/Unhealthy.csproj:3", reason);
        AssertHasFacts(exact, Unhealthy);
        GetGapAt(exact, "Unhealthy/Unhealthy.csproj:3", reason);
        Assert.True(GetGapAt(exact, "Unhealthy/Unhealthy.csproj:1", "--exact: the SDK cannot evaluate the project (MSB").IsError);
        Assert.Equal(["exact", "source"], exact.Projects.Select(p => p.Load.Loader));
    }

    [Theory]
    [InlineData(
        "Shop.slnx",
        """<Solution><Project Path="Healthy/Healthy.csproj" /><Project Path="Unhealthy/Unhealthy.csproj" /><Project Path="V/V.vbproj" /><Project Path="F/F.fsproj" /><Project Path="Gone/Gone.csproj" /></Solution>"""
    )]
    [InlineData(
        "Shop.sln",
        """
            Microsoft Visual Studio Solution File, Format Version 12.00
            Project("{9A19103F-16F7-4668-BE54-9A1E7A4F7556}") = "Healthy", "Healthy\Healthy.csproj", "{00000000-0000-0000-0000-000000000001}"
            EndProject
            Project("{9A19103F-16F7-4668-BE54-9A1E7A4F7556}") = "Unhealthy", "Unhealthy\Unhealthy.csproj", "{00000000-0000-0000-0000-000000000002}"
            EndProject
            Project("{F184B08F-C81C-45F6-A57F-5ABD9991F28F}") = "V", "V\V.vbproj", "{00000000-0000-0000-0000-000000000003}"
            EndProject
            Project("{F2A71F9B-5D33-465A-A702-920D77279786}") = "F", "F\F.fsproj", "{00000000-0000-0000-0000-000000000004}"
            EndProject
            Project("{9A19103F-16F7-4668-BE54-9A1E7A4F7556}") = "Gone", "Gone\Gone.csproj", "{00000000-0000-0000-0000-000000000005}"
            EndProject
            Global
            EndGlobal
            """
    )]
    public async Task An_unreadable_project_is_reported_for_every_solution_format(string name, string text)
    {
        using var repository = CreateWithHealthyProject(CreateProject())
            .AddFile(name, text)
            .AddFile("V/V.vbproj", CreateProject())
            .AddFile("F/F.fsproj", CreateProject())
            .AddFile(
                "Shop.slnf",
                $$"""{ "solution": { "path": "{{name}}", "projects": [ "Healthy\\Healthy.csproj", "V\\V.vbproj" ] } }"""
            );

        var whole = await repository.ReadAsync(target: name);
        var part = await repository.ReadAsync(target: "Shop.slnf");

        AssertHasFacts(whole, Unhealthy);
        GetGapAt(whole, "V/V.vbproj:1", "Visual Basic project; not read.");
        GetGapAt(whole, "F/F.fsproj:1", "F# project; not read.");
        Assert.True(GetGapAt(whole, name + ":1", "Project 'Gone/Gone.csproj' does not exist.").IsError);
        Assert.Equal(["Healthy"], part.Projects.Select(p => p.AssemblyName));
        GetGapAt(part, "V/V.vbproj:1", "Visual Basic project; not read.");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task Circular_references_are_broken_and_all_projects_are_read(bool isExact)
    {
        using var repository = CreateWithHealthyProject(
                CreateProject("""<ItemGroup><ProjectReference Include="../Other/Other.csproj" /></ItemGroup>""")
            )
            .AddFile(
                "Other/Other.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                  <ItemGroup><ProjectReference Include="../Unhealthy/Unhealthy.csproj" /></ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Other/Other.cs",
                CreateClient("api.sendgrid.com").Replace("class Payments", "class Other", StringComparison.Ordinal)
            );

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, Unhealthy);
        Assert.Equal(["api.sendgrid.com"], GetHosts(model, "Other"));
        Assert.True(
            Assert.Single(model.Gaps, g => g.Reason.EndsWith("is circular and is ignored.", StringComparison.Ordinal)).IsError
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task A_generated_file_of_a_megabyte_is_compiled_and_yields_no_facts(bool isExact)
    {
        var body = string.Concat(
            Enumerable
                .Range(0, 12_000)
                .Select(i =>
                    $"    public static readonly string Name{i:00000} = \"a text that a tool has written, number {i:00000}\";\n"
                )
        );
        using var repository = CreateWithHealthyProject(CreateProject())
            .AddFile("Unhealthy/Names.g.cs", "public static class Names\n{\n" + body + "}\n")
            .AddFile("Unhealthy/Program.cs", "System.Console.WriteLine(Payments.GetAsync() + Names.Name11999);");
        Assert.True(new FileInfo(repository["Unhealthy/Names.g.cs"]).Length > 1024 * 1024);

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, Unhealthy);
        Assert.Empty(model.Gaps);
        Assert.NotNull(repository.Compile("Unhealthy/Unhealthy.csproj").GetTypeByMetadataName("Names"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task An_unreadable_source_file_is_reported(bool isExact)
    {
        using var repository = CreateWithHealthyProject(CreateProject());
        SymbolicLinks.CreateToFile(repository["Unhealthy/Circle.cs"], repository["Unhealthy/Circle.cs"]);
        SymbolicLinks.CreateToFile(repository["Unhealthy/Away.cs"], Path.Combine(repository.Outside, "Away.cs"));

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, Unhealthy);
        Assert.True(GetGapAt(model, "Unhealthy/Circle.cs:1", "File cannot be read").IsError);
        Assert.Contains(model.Gaps, g =>
            g.At.Path is "Unhealthy/Away.cs" or "Unhealthy/Unhealthy.csproj"
                && g.Reason.Contains("Away.cs", StringComparison.Ordinal)
            || g.Reason.Contains("outside the scanned root", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_source_file_without_read_permission_is_reported()
    {
        Assert.SkipWhen(Environment.IsPrivilegedProcess, "Run it as a user who is not root.");
        using var repository = CreateWithHealthyProject(CreateProject()).AddFile("Unhealthy/Secret.cs", "class Secret;");
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("File modes exist only on Unix.");
            return;
        }

        File.SetUnixFileMode(repository["Unhealthy/Secret.cs"], UnixFileMode.None);

        var model = await repository.ReadAsync();

        AssertHasFacts(model, Unhealthy);
        Assert.True(GetGapAt(model, "Unhealthy/Secret.cs:1", "access is denied").IsError);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task A_file_shared_by_several_projects_is_reported_once_and_each_project_gets_its_dependencies(bool isExact)
    {
        using var repository = CreateWithHealthyProject(
                CreateProject("""<ItemGroup><Compile Include="../Shared/*.cs" /></ItemGroup>""", "Microsoft.NET.Sdk.Web")
            )
            .AddFile(
                "Other/Other.csproj",
                CreateProject(
                    """<ItemGroup><Compile Include="../Shared/Mail.cs" Link="Mail.cs" /></ItemGroup>""",
                    "Microsoft.NET.Sdk.Web"
                )
            )
            .AddFile("Other/Program.cs", "System.Console.WriteLine(Mail.GetAsync());")
            .AddFile("Unhealthy/Program.cs", "System.Console.WriteLine(Mail.GetAsync() + Payments.GetAsync().Result);")
            .AddFile(
                "Shared/Mail.cs",
                CreateClient("api.sendgrid.com").Replace("class Payments", "class Mail", StringComparison.Ordinal)
            );

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, "api.sendgrid.com", Unhealthy);
        Assert.Equal(["api.sendgrid.com"], GetHosts(model, "Other"));
        var finding = Assert.Single(model.Findings, f => f.RuleId == "SPOF3001" && f.Evidence[0].At.Path == "Shared/Mail.cs");
        Assert.Equal(("code:Other", "code:Other code:Unhealthy"), (finding.ProjectId, finding.Properties["projects"]));
        Assert.False(
            Assert
                .Single(model.Findings, f => f.RuleId == "SPOF3001" && f.Evidence[0].At.Path == "Unhealthy/Payments.cs")
                .Properties.ContainsKey("projects")
        );
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task A_shared_project_belongs_to_every_project_that_imports_it(bool isExact)
    {
        const string import = """<Import Project="..\Shared\Shared.projitems" Label="Shared" />""";
        using var repository = CreateWithHealthyProject(CreateProject(import, "Microsoft.NET.Sdk.Web"))
            .AddFile("Other/Other.csproj", CreateProject(import, "Microsoft.NET.Sdk.Web"))
            .AddFile("Other/Program.cs", "System.Console.WriteLine(Mail.GetAsync());")
            .AddFile("Unhealthy/Program.cs", "System.Console.WriteLine(Mail.GetAsync() + Payments.GetAsync().Result);")
            .AddFile(
                "Shared/Shared.shproj",
                """<Project ToolsVersion="14.0"><Import Project="Shared.projitems" Label="Shared" /></Project>"""
            )
            .AddFile(
                "Shared/Shared.projitems",
                """<Project><ItemGroup><Compile Include="$(MSBuildThisFileDirectory)Mail.cs" /></ItemGroup></Project>"""
            )
            .AddFile(
                "Shared/Mail.cs",
                CreateClient("api.sendgrid.com").Replace("class Payments", "class Mail", StringComparison.Ordinal)
            )
            .AddFile(
                "Shop.slnx",
                """<Solution><Project Path="Healthy/Healthy.csproj" /><Project Path="Unhealthy/Unhealthy.csproj" /><Project Path="Other/Other.csproj" /><Project Path="Shared/Shared.shproj" /></Solution>"""
            );

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, "api.sendgrid.com", Unhealthy);
        Assert.Equal(["api.sendgrid.com"], GetHosts(model, "Other"));
        Assert.Single(model.Findings, f => f.RuleId == "SPOF3001" && f.Evidence[0].At.Path == "Shared/Mail.cs");
        Assert.Empty(model.Gaps);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true, Traits = [EndToEndAttribute.Name, EndToEndAttribute.Value])]
    public async Task A_multi_target_project_is_read_once_and_code_for_other_frameworks_is_reported(bool isExact)
    {
        using var repository = CreateWithHealthyProject(
                CreateProject(
                    """<ItemGroup Condition="'$(TargetFramework)' == 'netstandard2.0'"><Compile Include="../Extra/*.cs" /></ItemGroup>""",
                    frameworks: "<TargetFrameworks>netstandard2.0;net11.0</TargetFrameworks>"
                )
            )
            .AddFile("Extra/Extra.cs", "class Extra;")
            .AddFile(
                "Unhealthy/Old.cs",
                """
                public class Old
                {
                #if NET11_0
                    public int A;
                #endif
                #if NETSTANDARD
                    public int B;
                #endif
                #if DEBUG
                    public int C;
                #endif
                }
                """
            );

        var model = await repository.ReadAsync(isExact: isExact);

        AssertHasFacts(model, Unhealthy);
        Assert.Equal(
            [
                "Unhealthy/Unhealthy.csproj:1 Analyzed for net11.0; code only for netstandard2.0 is not read: Unhealthy/Old.cs:7.",
                "Unhealthy/Unhealthy.csproj:1 Analyzed for net11.0; files only for netstandard2.0 are not read: Extra/Extra.cs.",
            ],
            model.Gaps.Select(g => $"{g.At} {g.Reason}")
        );
        Assert.All(model.Gaps, g => Assert.Equal(GapKind.Note, g.Kind));
    }

    [Fact]
    public async Task All_defects_in_one_repository_do_not_affect_the_healthy_project()
    {
        using var repository = CreateWithHealthyProject(
                CreateProject(
                    """<Import Project="gone.props" /><ItemGroup><PackageReference Include="Acme.Gone" Version="1.0.0" /><ProjectReference Include="../Other/Other.csproj" /></ItemGroup>""",
                    "Acme.Build.Sdk/1.0"
                )
            )
            .AddFile(
                "Other/Other.csproj",
                CreateProject(
                    """<ItemGroup><ProjectReference Include="../Unhealthy/Unhealthy.csproj" /></ItemGroup>""",
                    frameworks: "<TargetFrameworks>net48;net11.0</TargetFrameworks>"
                )
            )
            .AddFile("Broken/Broken.csproj", "<Project><PropertyGroup>")
            .AddFile("Unhealthy/Bad.cs", "class Bad {{{")
            .AddFile("global.json", """{ "sdk": { "version": "99.0.100" } }""")
            .AddFile("V/V.vbproj", CreateProject())
            .AddFile("F/F.fsproj", CreateProject())
            .AddFile("Shop.slnx", "<Solution><Project Path=\"Healthy/Healthy.csproj\" /></Solution>")
            .AddFile("Broken.sln", "no solution");
        await File.WriteAllBytesAsync(
            repository["Unhealthy/Binary.cs"],
            [0, 1, 2, 0, 0, 0, 0, 255, 0],
            TestContext.Current.CancellationToken
        );

        var model = await repository.ReadAsync();

        AssertHasFacts(model, Unhealthy);
        Assert.Equal(
            [
                "Broken.sln",
                "Broken/Broken.csproj",
                "F/F.fsproj",
                "Other/Other.csproj",
                "Unhealthy/Bad.cs",
                "Unhealthy/Binary.cs",
                "Unhealthy/Unhealthy.csproj",
                "V/V.vbproj",
            ],
            model.Gaps.Select(g => g.At.Path).Distinct()
        );
    }
}
