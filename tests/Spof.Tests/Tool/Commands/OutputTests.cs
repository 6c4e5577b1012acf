namespace Spof.Tool.Tests.Commands;

public sealed class OutputTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task Writing_to_a_symbolic_link_keeps_the_link_and_replaces_its_target()
    {
        var (real, link) = (_shop.GetPath("out/real.json"), _shop.GetPath("link.json"));
        _shop.Write("out/real.json", "old");
        SymbolicLinks.CreateToFile(link, real);
        await _shop.ScanAsync("-o", link);

        Assert.NotNull(new FileInfo(link).LinkTarget);
        Assert.StartsWith(
            "{",
            await File.ReadAllTextAsync(real, TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        Assert.Equal([real], Directory.GetFiles(_shop.GetPath("out")));
    }

    [Fact]
    public async Task Writing_to_a_dangling_symbolic_link_creates_its_target()
    {
        SymbolicLinks.CreateToFile(_shop.GetPath("link.json"), _shop.GetPath("new.json"));
        await _shop.ScanAsync("-o", _shop.GetPath("link.json"));
        Assert.True(File.Exists(_shop.GetPath("new.json")));
        Assert.NotNull(new FileInfo(_shop.GetPath("link.json")).LinkTarget);
    }

    [Theory]
    [InlineData("shop.opsa.xml", "")]
    [InlineData("shop.xml", "opsa=")]
    public async Task The_exported_fault_tree_has_a_gate_for_the_entry_point(string file, string format)
    {
        await _shop.ScanAsync("-o", format + _shop.GetPath(file));
        var tree = System.Xml.Linq.XDocument.Load(_shop.GetPath(file));

        Assert.Contains("web-read", tree.Descendants("define-gate").Select(gate => gate.Attribute("name")?.Value));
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
    public async Task The_text_report_goes_to_stderr_when_a_file_format_uses_stdout()
    {
        var (_, json, error) = await _shop.ScanAsync("-o", "json=-");
        using var parsed = System.Text.Json.JsonDocument.Parse(json);
        Assert.Contains("✖ 'web' runs 1 instance.", error, StringComparison.Ordinal);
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
    public async Task An_output_without_a_valid_location_is_a_failure_before_the_scan()
    {
        _shop.Write("blocked", "");
        var (code, text, _) = await _shop.ScanAsync("-o", _shop.GetPath("blocked/out.json"));
        Assert.Equal((2, ""), (code, text));
    }

    [Fact]
    public async Task An_output_that_cannot_be_written_does_not_affect_the_other_outputs()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux has /dev/full.");
        var (code, text, error) = await _shop.ScanAsync("-o", "json=/dev/full", "-o", _shop.GetPath("shop.sarif"));

        Assert.Equal(2, code);
        Assert.Contains("✖ 'web' runs 1 instance.", text, StringComparison.Ordinal);
        Assert.True(File.Exists(_shop.GetPath("shop.sarif")));
        Assert.Contains("spof: No space left", error, StringComparison.Ordinal);
    }

    private static TemporaryFolder CreateFolderWithTwoTargets() =>
        new TemporaryFolder()
            .WithFile("blog/compose.yml", "services: { web: { image: ghost, ports: [ '81:81' ] } }")
            .WithFile("shop/compose.yml", "services: { web: { image: nginx, ports: [ '80:80' ] } }");

    [Fact]
    public async Task Each_analyzed_target_gets_its_own_fault_tree()
    {
        using var folder = CreateFolderWithTwoTargets();
        var (code, _, error) = await ShopFixture.RunAsync(
            "scan",
            folder.Root,
            "-o",
            folder["all.opsa.xml"],
            "-o",
            folder["all.json"]
        );

        Assert.Equal((1, false), (code, error.Contains("spof: ", StringComparison.Ordinal)));
        var written = Directory.GetFiles(folder.Root).Select(Path.GetFileName).Order(StringComparer.Ordinal);
        Assert.Equal(["all.compose-blog.opsa.xml", "all.compose-shop.opsa.xml", "all.json"], written);
    }

    [Fact]
    public async Task Two_fault_trees_on_stdout_are_refused_and_the_other_outputs_are_written()
    {
        using var folder = CreateFolderWithTwoTargets();
        var (code, _, error) = await ShopFixture.RunAsync("scan", folder.Root, "-o", "opsa=-", "-o", folder["all.json"]);

        Assert.Equal(2, code);
        Assert.Contains("Select one with --target", error, StringComparison.Ordinal);
        Assert.True(File.Exists(folder["all.json"]));
    }
}
