using System.Runtime.Versioning;
using Spof.Tool.Tests;
using static Spof.EndToEnd.Tests.Ecosystem.EcosystemFolder;

namespace Spof.EndToEnd.Tests.Ecosystem;

[UnsupportedOSPlatform("windows")]
[EndToEnd]
public sealed class EcosystemTests : IDisposable
{
    private readonly EcosystemFolder _folder = new();

    [Fact]
    public async Task The_real_tool_scans_the_pinned_commit()
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.AddRatings("acme/shop,SPOF7001,app.yaml:5,web,act,one replica");

        var (code, report, error) = await _folder.RunAsync(Path.Join(AppContext.BaseDirectory, "spof"), "--screens", "--fixes");

        Assert.True(code == 0, error + report);
        Assert.Contains("| SPOF7001 | 1 | 0 | 2 | 1 | 0 | 0 | 1 | 1.00 |", report);
        Assert.Contains("shop: 2 risks", report);
        Assert.Contains("Of 2 errors and warnings, 1 get an edit (0.50), and 0 a safe one (0.00).", report);
    }

    [Theory]
    [InlineData("s/\"name\": *\"web\"/\"name\": \"k8s:web\"/g", "'k8s:web' is a call site or an ID")]
    [InlineData("s/\"ruleId\": *\"SPOF7001\"/\"ruleId\": \"SPOF7009\"/g", "no block describes SPOF7009")]
    public async Task A_result_that_breaks_a_law_of_the_first_screen_fails_the_check(string edit, string violation)
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.WriteBuild("new", $"'{Path.Join(AppContext.BaseDirectory, "spof")}' \"$@\" | sed '{edit}'");

        var (code, report, error) = await _folder.RunAsync("new");

        Assert.Contains(violation, report + error);
        Assert.Equal(1, code);
    }

    [Theory]
    [InlineData("unknown", 0, "1 of 1 trials follow the law. Trials with a false all-clear: 0.")]
    [InlineData("none", 1, "0 of 1 trials follow the law. Trials with a false all-clear: 1.")]
    public async Task A_hidden_setting_may_make_a_dependency_unknown_but_not_absent(string answer, int exitCode, string summary)
    {
        const string Settings = """{ "Url": "https://stock" }""";
        using var system = new TemporaryFolder().WithFile("appsettings.json", Settings);
        await _folder.AddRepositoryAsync("shop");
        _folder.WriteBuild(
            "new",
            $$"""
            project='{ "kind": "test", "entries": [{ "kind": "route" }] }'
            if [ "$1" = scan ]; then echo "{ \"findings\": [], \"projects\": [$project] }" > "$9"; fi
            echo program,entry,dependency,answer,way
            if grep -q stock appsettings.json; then echo web,/,Http:Url,hard,a.cs:1; else echo web,/,-,{{answer}},; fi
            """
        );

        var (code, report, error) = await _folder.RunAsync("new", "--law", "hiding", "--folders", system.Root);

        Assert.Contains(summary, report + error);
        Assert.Equal((exitCode, Settings), (code, File.ReadAllText(system["appsettings.json"])));
    }

    [Fact]
    public async Task Warnings_and_first_screens_are_compared_with_the_base_build()
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.WriteBuild(
            "old",
            PrintResult(
                "before",
                "warning SPOF1 same 1",
                "warning SPOF2 raised 2",
                "error SPOF2 moved 3",
                "error SPOF3 lowered 4"
            )
        );
        _folder.WriteBuild(
            "new",
            PrintResult(
                "after",
                "warning SPOF1 same 1",
                "error SPOF2 raised 2",
                "error SPOF2 moved 7",
                "note SPOF3 lowered 4",
                "error SPOF4 lowered 4"
            )
        );

        var (_, report, _) = await _folder.RunAsync("new", "--base", "old");

        Assert.Contains("--- |\n| SPOF2 | 0 | 0 | 2 |\n| SPOF3 | 0 | 1 | 0 |\n| SPOF4 | 1 | 0 | 0 |\n\n", report);
        Assert.Contains("- error SPOF2 a.cs:3 moved [unrated]: It fails.\n+ error SPOF2 a.cs:7 moved", report);
        Assert.Contains("- before\n+ after\n", report);
    }

    [Fact]
    public async Task Only_the_restored_copy_is_scanned_with_packages()
    {
        await _folder.AddRestorableRepositoryAsync("shop");
        var restored = PrintResult("restored", "error SPOF1 client 1");
        _folder.WriteBuild("new", $"if [ -d \"$NUGET_PACKAGES/acme.client\" ]; then {restored}; else {PrintResult("plain")}; fi");

        var (code, report, error) = await _folder.RunAsync("new", "--restore");

        Assert.True(code == 0, error + report);
        Assert.Contains("+ error SPOF1 a.cs:1 client", report);
    }

    [Fact]
    public async Task Precision_counts_only_warnings_with_a_rating_of_their_own()
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.WriteBuild("new", PrintResult("", "error SPOF1 a 1", "error SPOF1 b 2", "error SPOF1 c 3", "note SPOF1 d 4"));
        _folder.AddRatings(
            "acme/shop,SPOF1,a.cs:1,a,act,true",
            "acme/shop,SPOF1,a.cs:2,b,false,wrong",
            "acme/other,SPOF1,a.cs:3,c,act,another repository",
            "acme/shop,SPOF1,a.cs:4,d,act,now a note"
        );

        var (_, report, _) = await _folder.RunAsync("new");

        Assert.Contains("| SPOF1 | 1 | 1 | 3 | 1 | 0 | 1 | 1 | 0.50 |", report);
        Assert.Contains("Rules without a finding (1 of 2): SPOF9", report);
        Assert.Contains("Unrated warnings (1)\n\n````csv\nacme/shop,SPOF1,a.cs:3,c,?", report);
        Assert.Contains("as a warning (1)\n\n````csv\nacme/shop,SPOF1,a.cs:4,d\n", report);
    }

    [Theory]
    [InlineData("echo broken >&2; exit 134", "exit code 134: broken")]
    [InlineData("echo no result >&2; exit 1", "exit code 1: no result")]
    [InlineData("sleep 60", "timed out")]
    [InlineData("echo '{'; exit 0", "unreadable result")]
    public async Task A_failed_scan_is_a_row_and_does_not_count_as_removed_warnings(string commands, string failure)
    {
        await _folder.AddRepositoryAsync("bad");
        await _folder.AddRepositoryAsync("good");
        var result = PrintResult("", "error SPOF1 a 1");
        _folder.WriteBuild("old", result);
        _folder.WriteBuild("new", $"if [ $repository = bad ]; then {commands}; fi; {result}");

        var (code, report, _) = await _folder.RunAsync("new", "--base", "old", "--timeout", "3");

        Assert.Equal(1, code);
        Assert.Contains($"| acme/bad | new | {failure}", report);
        Assert.Contains("1 of 2 pairs of scans could be compared.\n\n- Warnings: 0 added, 0 removed, 0 changed", report);
    }

    [Fact]
    public async Task Only_a_build_whose_content_changed_scans_again()
    {
        await _folder.AddRepositoryAsync("shop", isQuick: true);
        await _folder.AddRepositoryAsync("large");
        _folder.WriteBuild("old", PrintResult("first"));
        _folder.WriteBuild("new", PrintResult("second"));
        await _folder.RunAsync("new", "--base", "old", "--quick");

        _folder.WriteBuild("new", PrintResult("third"));
        await _folder.RunAsync("new", "--base", "old", "--quick");

        Assert.Equal(["old shop", "new shop", "new shop"], _folder.Scans);
    }

    [Fact]
    public async Task A_build_that_changes_during_the_check_has_no_result()
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.WriteBuild("new", $"echo >> \"$0\"; {PrintResult("")}");

        Assert.Contains("changed during the check", (await _folder.RunAsync("new")).Out);
    }

    [Fact]
    public async Task An_interrupted_run_resumes_with_the_interrupted_scan()
    {
        await _folder.AddRepositoryAsync("first");
        await _folder.AddRepositoryAsync("second");
        _folder.WriteBuild("new", $"if [ $repository = second ] && mkdir once; then kill $PPID; sleep 60; fi; {PrintResult("")}");

        Assert.Equal(130, (await _folder.RunAsync("new")).Code);
        Assert.Equal(0, (await _folder.RunAsync("new")).Code);
        Assert.Equal(["new first", "new second", "new second"], _folder.Scans);
    }

    [Fact]
    public async Task A_missing_clone_is_always_retried_and_a_crash_only_on_request()
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.WriteBuild("new", $"if mkdir once; then exit 134; fi; {PrintResult("")}");

        Assert.Contains("has no clone of acme/shop", (await _folder.RunAsync("new", "--repos", ".")).Out);
        Assert.Contains("exit code 134", (await _folder.RunAsync("new")).Out);
        Assert.Contains("exit code 134", (await _folder.RunAsync("new")).Out);
        Assert.Equal(0, (await _folder.RunAsync("new", "--retry")).Code);
    }

    [Fact]
    public async Task An_invalid_rating_is_reported_with_its_line()
    {
        await _folder.AddRepositoryAsync("shop");
        _folder.AddRatings("acme/shop,SPOF1,a.cs:1,a,?,not reviewed");

        var (code, _, error) = await _folder.RunAsync("new");

        Assert.Equal(2, code);
        Assert.Contains("ratings.csv:2: the rating '?'", error);
    }

    [Fact]
    public async Task The_committed_list_and_ratings_are_valid()
    {
        var data = Checkout.GetPath("eng", "checks", "ecosystem");
        _folder.WriteBuild("new", "");

        var (code, report, error) = await _folder.RunAsync([
            "new",
            "--repos=.",
            $"--list={data}/repositories.csv",
            $"--ratings={data}/ratings.csv",
            "--only=eShop",
        ]);

        Assert.True(code == 1, error);
        Assert.Contains("has no clone of dotnet/eShop", report);
    }

    public void Dispose() => _folder.Dispose();
}
