using System.Text;
using Spof.Code.Caching;
using Spof.Code.Tests.Harness;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Code.Tests;

/// <summary>Tests that a cached result is reused only while none of its inputs has changed.</summary>
public sealed class CacheTests
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
        </Project>
        """;

    private const string NoDependencies = """{ "dependencies": [], "usageHash": "" }""";

    private static string CreateProgram(string host) =>
        $$"""
            using System.Net.Http;

            var http = new HttpClient();
            var app = WebApplication.CreateBuilder(args).Build();
            app.MapGet("/", () => http.GetStringAsync("https://{{host}}/v1"));
            app.Run();
            """;

    private static Repository CreateShop() =>
        new Repository()
            .AddFile("Shop/Shop.csproj", Project)
            .AddFile("Shop/Program.cs", CreateProgram("api.stripe.com"))
            .AddFile("Shop/appsettings.json", """{ "Orders": { "Host": "orders", "Mode": "fast" } }""");

    private static string GetCacheFolder(Repository repository) => Path.Combine(repository.Root, "..", "cache");

    private static string[] GetCacheEntries(Repository repository, string step = nameof(ProjectDependencies)) =>
        Directory.GetFiles(GetCacheFolder(repository), $"*.{step}.json");

    private static string Serialize(CodeModel model) => Encoding.UTF8.GetString(CodeModelJson.ToBytes(model));

    private static Task<CodeModel> ReadAsync(Repository repository) => repository.ReadAsync(cache: GetCacheFolder(repository));

    /// <summary>Adds a marker to the cached result, so that a test can detect whether it was used.</summary>
    private static void MarkCachedResult(Repository repository)
    {
        var entry = Assert.Single(GetCacheEntries(repository));
        using var kept = new StreamReader(CacheEntry.Open(entry, GetKey(entry))!);
        CacheEntry.Write(
            entry,
            GetKey(entry),
            Encoding.UTF8.GetBytes(kept.ReadToEnd().Replace("api.stripe.com", "marked.example", StringComparison.Ordinal))
        );
    }

    private static string GetKey(string entry) => Path.GetFileNameWithoutExtension(entry);

    private static string GetHost(CodeModel model) => model.Projects[0].Dependencies[0].Address.Endpoints[0].Host;

    [Fact]
    public async Task A_named_pipe_in_place_of_a_cache_entry_is_a_miss()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows has no pipes in the file system.");
        using var repository = CreateShop();
        await ReadAsync(repository);
        var entry = Assert.Single(GetCacheEntries(repository));
        File.Delete(entry);
        System.Diagnostics.Process.Start("mkfifo", [entry]).WaitForExit();

        Assert.Equal("api.stripe.com", GetHost(await ReadAsync(repository)));
    }

    [Fact]
    public async Task An_empty_release_folder_does_not_hide_generated_sources()
    {
        using var repository = CreateShop()
            .AddFile("Shop/Program.cs", "await new System.Net.Http.HttpClient().GetAsync(Api.Url);")
            .AddFile("Shop/obj/Debug/net11.0/Api.cs", """class Api { public const string Url = "https://api.stripe.com"; }""");
        Directory.CreateDirectory(repository["Shop/obj/Release/net11.0"]);

        Assert.Equal("api.stripe.com", GetHost(await ReadAsync(repository)));
    }

    [Theory]
    [InlineData("Tests/ShopTests.cs", true)]
    [InlineData("Shop/Translations/de.json", true)]
    [InlineData("deploy/shop.yaml", true)]
    [InlineData("Tests/Linked.cs", false)]
    [InlineData("Shop/build.xml", true)]
    [InlineData("Shop/appsettings.json", false)]
    public async Task Only_an_edit_of_compiled_code_or_its_settings_invalidates_the_cache(string path, bool isHit)
    {
        const string Items = """<Import Project="build.xml" /><ItemGroup><Compile Include="../Tests/Linked.cs" /></ItemGroup>""";
        using var repository = CreateShop()
            .AddFile("Shop/Shop.csproj", Project.Replace("</Project>", Items + "</Project>", StringComparison.Ordinal))
            .AddFile("Shop/build.xml", "<Project />")
            .AddFile("Shop/Translations/de.json", "{}")
            .AddFile("deploy/shop.yaml", "{}")
            .AddFile("Tests/Tests.csproj", """<Project Sdk="MSTest.Sdk/3.8.0" />""")
            .AddFile("Tests/ShopTests.cs", "class ShopTests;")
            .AddFile("Tests/Linked.cs", "class Linked;");
        await ReadAsync(repository);
        MarkCachedResult(repository);

        File.AppendAllText(repository[path], "\n");

        Assert.Equal(isHit, GetHost(await ReadAsync(repository)) == "marked.example");
    }

    [Fact]
    public async Task An_edit_of_the_settings_of_a_host_changes_the_findings_in_its_library()
    {
        const string Library = """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup>
                <FrameworkReference Include="Microsoft.AspNetCore.App" />
                <PackageReference Include="Npgsql" Version="9.0.0" />
              </ItemGroup>
            </Project>
            """;
        const string Orders = """
            public class Orders(Microsoft.Extensions.Configuration.IConfiguration configuration)
            {
                public void Open() => new Npgsql.NpgsqlConnection(configuration["Orders"]).Open();
            }
            """;
        const string Reference = """<ItemGroup><ProjectReference Include="../Data/Data.csproj" /></ItemGroup></Project>""";
        using var repository = CreateShop()
            .AddFile("Shop/Shop.csproj", Project.Replace("</Project>", Reference, StringComparison.Ordinal))
            .AddFile("Shop/appsettings.json", """{ "Orders": "Host=10.20.4.17" }""")
            .AddFile("Data/Data.csproj", Library)
            .AddFile("Data/Orders.cs", Orders);
        Assert.Contains("single database host '10.20.4.17'", Serialize(await ReadAsync(repository)), StringComparison.Ordinal);

        repository.AddFile(
            "Shop/appsettings.json",
            """{ "Orders": "Host=10.20.4.17,10.20.4.18;Target Session Attributes=primary" }"""
        );

        Assert.DoesNotContain(
            "single database host '10.20.4.17'",
            Serialize(await ReadAsync(repository)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_result_for_an_earlier_version_is_found_again()
    {
        using var repository = CreateShop();
        await ReadAsync(repository);
        MarkCachedResult(repository);
        await ReadAsync(repository.AddFile("Shop/Program.cs", CreateProgram("api.github.com")));

        var model = await ReadAsync(repository.AddFile("Shop/Program.cs", CreateProgram("api.stripe.com")));

        Assert.Equal("marked.example", GetHost(model));
    }

    [Fact]
    public async Task A_second_scan_of_the_same_inputs_returns_an_equal_cached_result()
    {
        using var repository = CreateShop();

        var first = await ReadAsync(repository);
        var second = await ReadAsync(repository);
        MarkCachedResult(repository);
        var third = await ReadAsync(repository);

        Assert.Equal(Serialize(first), Serialize(second));
        Assert.Equal("marked.example", GetHost(third));
    }

    [Theory]
    [InlineData("Shop/Program.cs", "\"/\"", "\"/shop\"", 1)]
    [InlineData(
        "Rates/Rates.cs",
        "=> Http.GetStringAsync(\"https://api.frankfurter.app/latest\")",
        "=> Task.FromResult(\"1\")",
        1
    )]
    [InlineData("Desk/Desk.csproj", "</TargetFramework>", "</TargetFramework><DefineConstants>AUDIT</DefineConstants>", 1)]
    [InlineData("Shop/appsettings.json", "fast", "slow", 0)]
    public async Task A_change_reanalyzes_only_the_affected_programs_and_matches_a_fresh_scan(
        string file,
        string old,
        string now,
        int walked
    )
    {
        using var repository = CreateShop()
            .AddFile("Rates/Rates.csproj", Project.Replace("Sdk.Web", "Sdk", StringComparison.Ordinal))
            .AddFile(
                "Rates/Rates.cs",
                """
                using System.Net.Http;
                using System.Threading.Tasks;

                public static class Rates
                {
                    private static readonly HttpClient Http = new();
                    public static Task<string> NowAsync() => Http.GetStringAsync("https://api.frankfurter.app/latest");
                }
                """
            )
            .AddFile(
                "Desk/Desk.csproj",
                Project.Replace(
                    "</Project>",
                    """<ItemGroup><ProjectReference Include="../Rates/Rates.csproj" /></ItemGroup></Project>""",
                    StringComparison.Ordinal
                )
            )
            .AddFile(
                "Desk/Program.cs",
                """
                var app = WebApplication.CreateBuilder(args).Build();
                app.MapGet("/rates", () => Rates.NowAsync());
                #if AUDIT
                app.MapGet("/audit", () => Rates.NowAsync());
                #endif
                app.Run();
                """
            );
        var before = await ReadAsync(repository);
        Assert.Equal(2, GetCacheEntries(repository, nameof(ProgramAnalysisResult)).Length);

        var after = await ReadAsync(
            repository.AddFile(file, File.ReadAllText(repository[file]).Replace(old, now, StringComparison.Ordinal))
        );

        Assert.Equal(2 + walked, GetCacheEntries(repository, nameof(ProgramAnalysisResult)).Length);
        Assert.Equal(Serialize(await repository.ReadAsync()), Serialize(after));
        Assert.Equal(walked == 0, Serialize(before) == Serialize(after));
    }

    [Fact]
    public async Task Configuration_values_are_read_again_and_not_cached()
    {
        using var repository = CreateShop();

        await ReadAsync(repository);
        var second = await ReadAsync(repository);

        var cached = string.Concat(Directory.GetFiles(GetCacheFolder(repository)).Select(File.ReadAllText));
        Assert.Contains("api.stripe.com", cached, StringComparison.Ordinal);
        Assert.DoesNotContain("fast", cached, StringComparison.Ordinal);
        Assert.Equal("fast", second.Projects[0].Configuration[0].Settings.Single(s => s.Key == "Orders:Mode").NonSecretValue);
    }

    [Theory]
    [InlineData("Shop/Another.cs", "class Another;", false)]
    [InlineData("Shop/Page.razor", "<p/>", false)]
    [InlineData("Shop/appsettings.Production.json", "{}", false)]
    [InlineData(".editorconfig", "root = true", false)]
    [InlineData("spof.catalog.json", "{}", false)]
    [InlineData("Shop/README.md", "", true)]
    [InlineData("Shop/wwwroot/site.js", "", true)]
    [InlineData("Other/Other.csproj", Project, true)]
    public async Task An_added_file_invalidates_only_the_projects_that_use_it(string path, string content, bool isHit)
    {
        using var repository = CreateShop();
        await ReadAsync(repository);
        MarkCachedResult(repository);

        var model = await ReadAsync(repository.AddFile(path, content));

        Assert.Equal(isHit, Serialize(model).Contains("marked.example", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("<Version>2.0.0</Version>", true)]
    [InlineData("<NoWarn>SPOF3001</NoWarn>", false)]
    [InlineData("<DefineConstants>AUDIT</DefineConstants>", false)]
    [InlineData("<ImplicitUsings>enable</ImplicitUsings>", false)]
    [InlineData("<AssemblyName>Store</AssemblyName>", false)]
    public async Task A_build_property_invalidates_the_cache_only_if_it_affects_the_analysis(string property, bool isHit)
    {
        using var repository = CreateShop();
        await ReadAsync(repository);
        MarkCachedResult(repository);

        repository.AddFile("Directory.Build.props", $"<Project><PropertyGroup>{property}</PropertyGroup></Project>");

        Assert.Equal(isHit, GetHost(await ReadAsync(repository)) == "marked.example");
    }

    [Theory]
    [InlineData("1.0.0", false, true)]
    [InlineData("1.1.0", false, false)]
    [InlineData("1.0.0", true, false)]
    public async Task A_package_invalidates_the_cache_by_its_version_or_assemblies(string version, bool isInstalled, bool isHit)
    {
        const string Items = """<Project><ItemGroup><PackageReference Include="Acme" Version="1.0.0" /></ItemGroup></Project>""";
        using var repository = CreateShop().AddFile("Directory.Build.props", Items);
        await ReadAsync(repository);
        MarkCachedResult(repository);

        repository.AddFile("Directory.Build.props", Items.Replace("1.0.0", version, StringComparison.Ordinal));
        repository.AddPackage(isInstalled ? "Acme" : "Unrelated", version, "public class Client;");

        Assert.Equal(isHit, GetHost(await ReadAsync(repository)) == "marked.example");
    }

    [Theory]
    [InlineData(nameof(ProjectFactSummary))]
    [InlineData(nameof(ProjectDependencies))]
    [InlineData(nameof(ProjectRuleResult))]
    [InlineData(nameof(ProgramAnalysisResult))]
    public async Task A_step_whose_entry_is_missing_gives_the_same_result_again(string step)
    {
        using var repository = CreateShop();
        var first = await ReadAsync(repository);
        File.Delete(Assert.Single(GetCacheEntries(repository, step)));

        Assert.Equal(Serialize(first), Serialize(await ReadAsync(repository)));
        Assert.Single(GetCacheEntries(repository, step));
    }

    [Fact]
    public async Task Cleanup_deletes_only_old_entries_that_no_scan_uses()
    {
        using var repository = CreateShop();
        await ReadAsync(repository);
        var unused = Assert.Single(GetCacheEntries(repository, nameof(ProjectRuleResult)));
        var used = Assert.Single(GetCacheEntries(repository, nameof(ProgramAnalysisResult)));
        var foreign = repository.AddFile("../cache/notes.json", "{}")["../cache/notes.json"];
        Array.ForEach([unused, used, foreign], path => File.SetLastWriteTimeUtc(path, DateTime.UtcNow.AddDays(-31)));

        await ReadAsync(repository.AddFile("Shop/appsettings.json", "{}"));

        Assert.False(File.Exists(unused));
        Assert.True(File.Exists(used));
        Assert.True(File.Exists(foreign));
    }

    [Fact]
    public async Task A_renamed_scan_folder_gets_its_own_editorconfig_section()
    {
        using var repository = CreateShop().AddFile(".editorconfig", "[Shop/**.cs]\ndotnet_analyzer_diagnostic.severity = none");
        var before = await repository.ReadAsync(folder: "Shop", cache: GetCacheFolder(repository));
        Directory.Move(repository["Shop"], repository["Store"]);

        var after = await repository.ReadAsync(folder: "Store", cache: GetCacheFolder(repository));

        Assert.Empty(before.Findings);
        Assert.NotEmpty(after.Findings);
    }

    [Theory]
    [InlineData("")]
    [InlineData("builder.Services.AddHttpClient(Hook);")]
    public async Task A_secret_in_a_client_name_reaches_neither_the_model_nor_the_cache(string registration)
    {
        var program = $"""
            using Microsoft.AspNetCore.Builder;
            using Microsoft.Extensions.DependencyInjection;
            const string Hook = "https://user:Zq9sec4@hook.acme.com/x";
            var builder = WebApplication.CreateBuilder(args);
            {registration}
            var app = builder.Build();
            app.MapGet("/", (System.Net.Http.IHttpClientFactory clients) => clients.CreateClient(Hook).GetStringAsync(Hook));
            app.Run();
            """;
        using var repository = CreateShop().AddFile("Shop/Program.cs", program);

        var model = await ReadAsync(repository);

        var written = Serialize(model) + string.Concat(Directory.GetFiles(GetCacheFolder(repository)).Select(File.ReadAllText));
        Assert.NotEmpty(model.Projects[0].Entries.Single(entry => entry.Name == "GET /").Needs);
        Assert.DoesNotContain("Zq9sec4", written, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\"/")]
    [InlineData("\"/a")]
    public async Task A_shortened_line_with_surrogate_pairs_is_the_same_after_a_hit(string start)
    {
        var route = start + string.Concat(Enumerable.Repeat("\U0001F600", 50));
        var program = CreateProgram("api.stripe.com").Replace("\"/", route, StringComparison.Ordinal);
        using var repository = CreateShop().AddFile("Shop/Program.cs", program);

        var cold = await ReadAsync(repository);

        Assert.Equal(Serialize(cold), Serialize(await ReadAsync(repository)));
    }

    /// <summary>The ways in which a cache file can differ from what a scan wrote.</summary>
    public static TheoryData<string> Damages =>
        ["cut", "empty", "{}", "no code", "changed", "of other inputs", "readable by all"];

    [Theory]
    [MemberData(nameof(Damages))]
    public async Task A_corrupt_cache_entry_is_recomputed_and_replaced(string damage)
    {
        using var repository = CreateShop();
        var first = await ReadAsync(repository);
        var entry = Assert.Single(GetCacheEntries(repository));
        var kept = File.ReadAllBytes(entry);
        switch (damage)
        {
            case "cut":
                File.WriteAllBytes(entry, kept[..(kept.Length / 2)]);
                break;
            case "empty":
                File.WriteAllBytes(entry, []);
                break;
            case "{}":
                File.WriteAllText(entry, "{}");
                break;
            case "no code":
                File.WriteAllText(entry, NoDependencies);
                break;
            case "changed":
                File.WriteAllBytes(entry, [.. kept[..^30], (byte)' ', .. kept[^29..]]);
                break;
            case "of other inputs":
                CacheEntry.Write(entry, "another key", Encoding.UTF8.GetBytes(NoDependencies));
                break;
            default:
                MarkCachedResult(repository);
                if (OperatingSystem.IsWindows())
                {
                    Assert.Skip("File modes exist only on Unix.");
                }
                else
                {
                    File.SetUnixFileMode(entry, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.OtherRead);
                }

                break;
        }

        var second = await ReadAsync(repository);

        Assert.Equal(Serialize(first), Serialize(second));
        Assert.Equal(kept, File.ReadAllBytes(Assert.Single(GetCacheEntries(repository))));
    }

    [Fact]
    public async Task A_cache_that_cannot_be_written_does_not_fail_the_scan()
    {
        using var repository = CreateShop();
        File.WriteAllText(GetCacheFolder(repository), "a file where the folder should be");

        var model = await ReadAsync(repository);

        Assert.Equal("api.stripe.com", GetHost(model));
    }

    [Fact]
    public async Task A_subfolder_of_the_root_has_its_own_reusable_cache_entries()
    {
        using var repository = CreateShop()
            .AddFile("Lib/Lib.csproj", Project)
            .AddFile("Lib/appsettings.json", """{ "Lib": { "Mode": "slow" } }""")
            .AddFile(
                "Shop/Shop.csproj",
                Project.Replace(
                    "</Project>",
                    "<ItemGroup><ProjectReference Include=\"../Lib/Lib.csproj\" /></ItemGroup></Project>",
                    StringComparison.Ordinal
                )
            );
        Task<CodeModel> ReadFolderAsync() => repository.ReadAsync(folder: repository["Shop"], cache: GetCacheFolder(repository));

        var first = await ReadFolderAsync();
        var second = await ReadFolderAsync();
        MarkCachedResult(repository);
        var third = await ReadFolderAsync();
        await ReadAsync(repository);

        Assert.Equal(["../Lib/Lib.csproj", "Shop.csproj"], first.Projects.Select(p => p.Path));
        Assert.Equal(Serialize(first), Serialize(second));
        Assert.Equal("slow", second.Projects[0].Configuration[0].Settings[0].NonSecretValue);
        Assert.Equal("marked.example", third.Projects[1].Dependencies[0].Address.Endpoints[0].Host);
        Assert.Equal(2, GetCacheEntries(repository).Length);
    }

    [Fact]
    public async Task An_unreadable_file_breaks_neither_the_scan_nor_the_cache()
    {
        using var repository = CreateShop();
        SymbolicLinks.CreateToFile(repository["Shop/Gone.cs"], repository["Shop/NoSuchFile.txt"]);

        var first = await ReadAsync(repository);
        await ReadAsync(repository);

        Assert.Contains(first.Gaps, g => g.At.Path == "Shop/Gone.cs");
        Assert.Single(GetCacheEntries(repository));
    }

    [Fact]
    public async Task Two_concurrent_scans_give_the_same_result()
    {
        using var repository = CreateShop();

        var models = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => ReadAsync(repository))));

        Assert.Single(models.Select(Serialize).Distinct());
        Assert.Single(GetCacheEntries(repository));
    }

    [Theory]
    [InlineData("api.stripe.com", true)]
    [InlineData("api.twilio.com", false)]
    public async Task A_replaced_compilation_is_released_before_the_next_analysis(string nextHost, bool isKept)
    {
        using var repository = CreateShop();
        var options = new CodeReaderOptions { RootPath = repository.Root, Compilations = new() };
        var first = await CompileAsync(options);
        repository.AddFile("Shop/Program.cs", CreateProgram(nextHost));
        var liveness = new LivenessProbe(first);

        await new CodeReader().ReadAsync(options, liveness, TestContext.Current.CancellationToken);

        Assert.Equal(isKept, liveness.WasAliveAtFirstReport);
    }

    private static async Task<WeakReference> CompileAsync(CodeReaderOptions options)
    {
        var run = new CodeAnalysisRun(new(options.RootPath), options, progress: null, TestContext.Current.CancellationToken);
        await run.AnalyzeFileAsync("Shop/Program.cs", hadFactFindings: false);
        return new(run.LoadedProjects.Values.Single().Compilation);
    }

    private sealed class LivenessProbe(WeakReference target) : IProgress<CodeProgress>
    {
        public bool? WasAliveAtFirstReport { get; private set; }

        public void Report(CodeProgress value)
        {
            GC.Collect();
            WasAliveAtFirstReport ??= target.IsAlive;
        }
    }
}
