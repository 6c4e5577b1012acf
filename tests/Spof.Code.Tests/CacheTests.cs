using System.Text;
using Spof.Code.Caching;
using Spof.Code.Tests.Harness;
using Spof.Model;
using Spof.Model.Json;

namespace Spof.Code.Tests;

/// <summary>A result is used again as long as nothing that it was read from has changed, and never after.</summary>
public sealed class CacheTests
{
    private const string Project = """
        <Project Sdk="Microsoft.NET.Sdk.Web">
          <PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup>
        </Project>
        """;

    private static string Program(string host) =>
        $$"""
            using System.Net.Http;

            var http = new HttpClient();
            var app = WebApplication.CreateBuilder(args).Build();
            app.MapGet("/", () => http.GetStringAsync("https://{{host}}/v1"));
            app.Run();
            """;

    private static Repository Shop() =>
        new Repository()
            .With("Shop/Shop.csproj", Project)
            .With("Shop/Program.cs", Program("api.stripe.com"))
            .With("Shop/appsettings.json", """{ "Orders": { "Host": "orders", "Mode": "fast" } }""");

    private static string CacheOf(Repository repository) => Path.Combine(repository.Root, "..", "cache");

    private static string[] Entries(Repository repository) =>
        Directory.Exists(CacheOf(repository)) ? Directory.GetFiles(CacheOf(repository)) : [];

    private static string Json(CodeModel model) => Encoding.UTF8.GetString(CodeModelJson.ToBytes(model));

    private static Task<CodeModel> ReadAsync(Repository repository) => repository.ReadAsync(cache: CacheOf(repository));

    /// <summary>Puts a mark into the kept result, so that a test sees whether it was used.</summary>
    private static void Mark(Repository repository)
    {
        var entry = Assert.Single(Entries(repository));
        using var kept = new StreamReader(CacheEntry.Open(entry, KeyOf(entry))!);
        CacheEntry.Write(
            entry,
            KeyOf(entry),
            Encoding.UTF8.GetBytes(kept.ReadToEnd().Replace("api.stripe.com", "marked.example", StringComparison.Ordinal))
        );
    }

    private static string KeyOf(string entry) => Path.GetFileNameWithoutExtension(entry);

    private static string HostOf(CodeModel model) => model.Projects[0].Dependencies[0].Address.Endpoints[0].Host;

    [Fact]
    public async Task The_second_reading_of_the_same_inputs_comes_from_the_cache_and_is_equal()
    {
        using var repository = Shop();

        var first = await ReadAsync(repository);
        var second = await ReadAsync(repository);
        Mark(repository);
        var third = await ReadAsync(repository);

        Assert.Equal(Json(first), Json(second));
        Assert.Equal("marked.example", HostOf(third));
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
    public async Task A_change_walks_only_the_programs_that_it_is_part_of_and_gives_what_a_first_reading_would(
        string file,
        string old,
        string now,
        int walked
    )
    {
        using var repository = Shop()
            .With("Rates/Rates.csproj", Project.Replace("Sdk.Web", "Sdk", StringComparison.Ordinal))
            .With(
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
            .With(
                "Desk/Desk.csproj",
                Project.Replace(
                    "</Project>",
                    """<ItemGroup><ProjectReference Include="../Rates/Rates.csproj" /></ItemGroup></Project>""",
                    StringComparison.Ordinal
                )
            )
            .With(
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
        var kept = Directory.GetFiles(Path.Join(CacheOf(repository), ProgramWorkCache.Folder));
        var yesterday = DateTime.UtcNow.Date.AddDays(-1);
        Array.ForEach(kept, entry => File.SetLastWriteTimeUtc(entry, yesterday));

        var after = await ReadAsync(
            repository.With(file, File.ReadAllText(repository[file]).Replace(old, now, StringComparison.Ordinal))
        );

        Assert.Equal((2, walked), (kept.Length, kept.Count(entry => File.GetLastWriteTimeUtc(entry) != yesterday)));
        Assert.Equal(Json(await repository.ReadAsync()), Json(after));
        Assert.Equal(walked == 0, Json(before) == Json(after));
    }

    [Fact]
    public async Task Values_of_configuration_are_not_kept_but_read_again()
    {
        using var repository = Shop();

        await ReadAsync(repository);
        var second = await ReadAsync(repository);

        Assert.DoesNotContain("fast", File.ReadAllText(Assert.Single(Entries(repository))), StringComparison.Ordinal);
        Assert.Equal("fast", second.Projects[0].Configuration[0].Settings.Single(s => s.Key == "Orders:Mode").Plain);
    }

    [Theory]
    [InlineData("Shop/Program.cs", "// changed")]
    [InlineData("Shop/Another.cs", "class Another;")]
    [InlineData("Directory.Build.props", "<Project />")]
    [InlineData(".editorconfig", "root = true")]
    [InlineData("Shop/appsettings.Production.json", "{}")]
    [InlineData("Shop/obj/project.assets.json", "{}")]
    [InlineData(".build/common.props", "<Project />")]
    [InlineData("Shop.slnx", "<Solution />")]
    [InlineData("Shop/Page.razor", "<p/>")]
    public async Task A_file_that_is_changed_or_added_makes_the_result_old(string path, string content)
    {
        using var repository = Shop();
        await ReadAsync(repository);
        Mark(repository);
        repository.With(path, content);

        var model = await ReadAsync(repository);

        Assert.DoesNotContain("marked.example", Json(model), StringComparison.Ordinal);
        Assert.Equal(2, Entries(repository).Length);
    }

    [Fact]
    public async Task A_file_that_is_removed_or_renamed_and_a_package_that_is_restored_make_the_result_old()
    {
        using var repository = Shop().With("Shop/Extra.cs", "class Extra;");
        await ReadAsync(repository);

        File.Move(repository["Shop/Extra.cs"], repository["Shop/Other.cs"]);
        await ReadAsync(repository);
        File.Delete(repository["Shop/Other.cs"]);
        await ReadAsync(repository);
        repository.WithPackage("Acme.Clients", "1.0.0", "public class Client;");
        await ReadAsync(repository);

        Assert.Equal(4, Entries(repository).Length);
    }

    /// <summary>Ways in which a file of the cache is not what a scan wrote, each with what it must not be taken for.</summary>
    public static TheoryData<string> Damages =>
        ["cut", "empty", "{}", "no code", "changed", "of other inputs", "readable by all"];

    [Theory]
    [MemberData(nameof(Damages))]
    public async Task An_entry_that_is_not_as_it_was_written_is_read_anew_and_replaced(string damage)
    {
        using var repository = Shop();
        var first = await ReadAsync(repository);
        var entry = Assert.Single(Entries(repository));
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
                File.WriteAllText(entry, Json(first with { Projects = [] }));
                break;
            case "changed":
                File.WriteAllBytes(entry, [.. kept[..^30], (byte)' ', .. kept[^29..]]);
                break;
            case "of other inputs":
                CacheEntry.Write(entry, "another key", Encoding.UTF8.GetBytes(Json(first with { Projects = [] })));
                break;
            default:
                Mark(repository);
                if (OperatingSystem.IsWindows())
                {
                    Assert.Skip("Modes are those of Unix.");
                }
                else
                {
                    File.SetUnixFileMode(entry, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.OtherRead);
                }

                break;
        }

        var second = await ReadAsync(repository);

        Assert.Equal(Json(first), Json(second));
        Assert.Equal(kept, File.ReadAllBytes(Assert.Single(Entries(repository))));
    }

    [Fact]
    public async Task A_cache_that_cannot_be_written_does_no_harm()
    {
        using var repository = Shop();
        File.WriteAllText(CacheOf(repository), "a file where the folder should be");

        var model = await ReadAsync(repository);

        Assert.Equal("api.stripe.com", HostOf(model));
    }

    [Fact]
    public async Task Other_options_give_another_entry_and_an_exact_reading_none()
    {
        using var repository = Shop();

        await repository.ReadAsync(exclude: ["**/samples/**"], cache: CacheOf(repository));
        await repository.ReadAsync(target: "Shop/Shop.csproj", cache: CacheOf(repository));
        Assert.Equal(2, Entries(repository).Length);

        await repository.ReadAsync(isExact: true, cache: CacheOf(repository));
        Assert.Equal(2, Entries(repository).Length);
    }

    [Fact]
    public async Task A_folder_below_the_root_has_entries_of_its_own_that_are_used_again()
    {
        using var repository = Shop()
            .With("Lib/Lib.csproj", Project)
            .With("Lib/appsettings.json", """{ "Lib": { "Mode": "slow" } }""")
            .With(
                "Shop/Shop.csproj",
                Project.Replace(
                    "</Project>",
                    "<ItemGroup><ProjectReference Include=\"../Lib/Lib.csproj\" /></ItemGroup></Project>",
                    StringComparison.Ordinal
                )
            );
        Task<CodeModel> ReadFolderAsync() => repository.ReadAsync(folder: repository["Shop"], cache: CacheOf(repository));

        var first = await ReadFolderAsync();
        var second = await ReadFolderAsync();
        Mark(repository);
        var third = await ReadFolderAsync();
        await ReadAsync(repository);

        Assert.Equal(["../Lib/Lib.csproj", "Shop.csproj"], first.Projects.Select(p => p.Path));
        Assert.Equal(Json(first), Json(second));
        Assert.Equal("slow", second.Projects[0].Configuration[0].Settings[0].Plain);
        Assert.Equal("marked.example", third.Projects[1].Dependencies[0].Address.Endpoints[0].Host);
        Assert.Equal(2, Entries(repository).Length);
    }

    [Theory]
    [InlineData("Directory.Build.props", "<Project><PropertyGroup><Nullable>enable</Nullable></PropertyGroup></Project>")]
    [InlineData("Directory.Packages.props", "<Project />")]
    [InlineData("global.json", "{}")]
    [InlineData("nuget.config", "<configuration />")]
    [InlineData(".editorconfig", "root = true")]
    [InlineData("Neighbour/Linked.cs", "class Linked;")]
    public async Task What_changes_above_or_beside_a_folder_below_the_root_makes_its_result_old(string path, string content)
    {
        using var repository = Shop();
        await repository.ReadAsync(folder: repository["Shop"], cache: CacheOf(repository));
        repository.With(path, content);

        await repository.ReadAsync(folder: repository["Shop"], cache: CacheOf(repository));

        Assert.Equal(2, Entries(repository).Length);
    }

    [Fact]
    public async Task A_cache_that_the_user_puts_into_the_tree_is_no_input()
    {
        using var repository = Shop();
        var cache = repository["artifacts/cache"];

        await repository.ReadAsync(cache: cache);
        await repository.ReadAsync(cache: cache);

        Assert.Single(Directory.GetFiles(cache));
    }

    [Fact]
    public async Task Where_a_link_leads_that_leaves_the_root_does_not_count_but_its_target_name_does()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Links need rights there.");
        using var repository = Shop().WithOutside("a.json", "{}").WithOutside("b.json", "{}");
        var link = repository["Shop/linked.json"];
        File.CreateSymbolicLink(link, Path.Combine(repository.Outside, "a.json"));
        await ReadAsync(repository);
        repository.WithOutside("a.json", """{ "changed": true }""");
        await ReadAsync(repository);
        Assert.Single(Entries(repository));

        File.Delete(link);
        File.CreateSymbolicLink(link, Path.Combine(repository.Outside, "b.json"));
        await ReadAsync(repository);
        Assert.Equal(2, Entries(repository).Length);
    }

    [Fact]
    public async Task A_file_that_cannot_be_opened_costs_neither_the_scan_nor_the_cache()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Links need rights there.");
        using var repository = Shop();
        File.CreateSymbolicLink(repository["Shop/Gone.cs"], repository["Shop/NoSuchFile.txt"]);

        var first = await ReadAsync(repository);
        await ReadAsync(repository);

        Assert.Contains(first.Gaps, g => g.At.Path == "Shop/Gone.cs");
        Assert.Single(Entries(repository));
    }

    [Fact]
    public async Task Two_readings_at_once_give_the_same()
    {
        using var repository = Shop();

        var models = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => ReadAsync(repository))));

        Assert.Single(models.Select(Json).Distinct());
        Assert.Single(Entries(repository));
    }
}
