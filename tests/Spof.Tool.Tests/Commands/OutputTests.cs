namespace Spof.Tool.Tests.Commands;

public sealed class OutputTests : IDisposable
{
    private readonly Shop _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task A_link_stays_a_link_and_the_file_behind_it_is_replaced()
    {
        var (real, link) = (_shop.Path("out/real.json"), _shop.Path("link.json"));
        _shop.Write("out/real.json", "old");
        File.CreateSymbolicLink(link, real);
        await _shop.ScanAsync("-o", link);

        Assert.NotNull(new FileInfo(link).LinkTarget);
        Assert.StartsWith(
            "{",
            await File.ReadAllTextAsync(real, TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        Assert.Equal([real], Directory.GetFiles(_shop.Path("out")));
    }

    [Fact]
    public async Task A_link_to_a_file_that_is_not_there_yet_makes_it()
    {
        File.CreateSymbolicLink(_shop.Path("link.json"), _shop.Path("new.json"));
        await _shop.ScanAsync("-o", _shop.Path("link.json"));
        Assert.True(File.Exists(_shop.Path("new.json")));
        Assert.NotNull(new FileInfo(_shop.Path("link.json")).LinkTarget);
    }

    [Theory]
    [InlineData("shop.opsa.xml", "")]
    [InlineData("shop.xml", "opsa=")]
    public async Task The_system_as_a_fault_tree_can_be_solved_by_itself(string file, string format)
    {
        _shop.Write("spof.yml", "nodes:\n  - { match: web, availability: 99.5 }\n  - { match: orders-db, availability: 99.5 }\n");
        await _shop.ScanAsync("-o", format + _shop.Path(file));
        var (code, text, error) = await Shop.RunAsync("faulttree", _shop.Path(file), "--top", "web-read");

        // Two instances of 99.5 %, each of which stops it.
        Assert.Equal((0, ""), (code, error));
        Assert.Contains("order 1                      2\n", text.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.Contains("Probability of the top event  0.009975", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_device_is_written_to_and_stays_a_device()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Devices are files on Linux.");
        var (code, _, error) = await _shop.ScanAsync("-o", "json=/dev/null");
        Assert.Equal(1, code);
        Assert.Contains("gate:", error, StringComparison.Ordinal);
        Assert.Equal(0, new FileInfo("/dev/null").Length);
        Assert.Empty(Directory.GetFiles("/dev", "*.partial"));
    }

    [Theory]
    [InlineData("json=", "has no file name")]
    [InlineData("", "has no file name")]
    [InlineData("json=.", "is a folder")]
    [InlineData("/no/such/folder/out.json", "The folder of '/no/such/folder/out.json' does not exist")]
    public async Task An_output_that_names_no_file_is_a_failure_before_the_scan(string output, string message)
    {
        var (code, text, error) = await _shop.ScanAsync("-o", output);
        Assert.Equal((2, ""), (code, text));
        Assert.StartsWith("spof: ", error, StringComparison.Ordinal);
        Assert.Contains(message, error, StringComparison.Ordinal);
        Assert.DoesNotContain("internal error", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_a_file_format_on_stdout_the_text_for_people_goes_to_stderr()
    {
        var (_, json, error) = await _shop.ScanAsync("-o", "json=-");
        using var parsed = System.Text.Json.JsonDocument.Parse(json);
        Assert.Contains("  web  service  requires orders-db\n", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("json=-", "sarif=-")]
    [InlineData("json=-", "--format=sarif")]
    public async Task Two_outputs_on_stdout_are_refused(string first, string second)
    {
        string[] args = second.StartsWith('-') ? ["-o", first, second] : ["-o", first, "-o", second];
        var (code, text, error) = await _shop.ScanAsync(args);
        Assert.Equal((2, ""), (code, text));
        Assert.Contains("Only one output can go to stdout", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_output_without_a_place_is_a_failure_before_the_scan()
    {
        _shop.Write("blocked", "");
        var (code, text, _) = await _shop.ScanAsync("-o", _shop.Path("blocked/out.json"));
        Assert.Equal((2, ""), (code, text));
    }

    [Fact]
    public async Task An_output_that_cannot_be_written_costs_no_other()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The device that is always full is one of Linux.");
        var (code, text, error) = await _shop.ScanAsync("-o", "json=/dev/full", "-o", _shop.Path("shop.sarif"));

        Assert.Equal(2, code);
        Assert.Contains("  web  service  requires orders-db\n", text, StringComparison.Ordinal);
        Assert.True(File.Exists(_shop.Path("shop.sarif")));
        Assert.Contains("spof: No space left", error, StringComparison.Ordinal);
    }

    private static TemporaryFolder TwoTargets() =>
        new TemporaryFolder()
            .With("blog/compose.yml", "services: { web: { image: ghost, ports: [ '81:81' ] } }")
            .With("shop/compose.yml", "services: { web: { image: nginx, ports: [ '80:80' ] } }");

    [Fact]
    public async Task Of_several_judged_targets_each_gets_a_fault_tree_of_its_own()
    {
        using var folder = TwoTargets();
        var (code, _, error) = await Shop.RunAsync("scan", folder.Root, "-o", folder["all.opsa.xml"], "-o", folder["all.json"]);

        Assert.Equal((1, false), (code, error.Contains("spof: ", StringComparison.Ordinal)));
        var written = Directory.GetFiles(folder.Root).Select(Path.GetFileName).Order(StringComparer.Ordinal);
        Assert.Equal(["all.compose-blog.opsa.xml", "all.compose-shop.opsa.xml", "all.json"], written);
        Assert.Equal(0, (await Shop.RunAsync("faulttree", folder["all.compose-blog.opsa.xml"], "--top", "web-read")).Code);
    }

    [Fact]
    public async Task Two_fault_trees_on_stdout_are_refused_and_the_other_outputs_are_written()
    {
        using var folder = TwoTargets();
        var (code, _, error) = await Shop.RunAsync("scan", folder.Root, "-o", "opsa=-", "-o", folder["all.json"]);

        Assert.Equal(2, code);
        Assert.Contains("Select one with --target", error, StringComparison.Ordinal);
        Assert.True(File.Exists(folder["all.json"]));
    }
}
