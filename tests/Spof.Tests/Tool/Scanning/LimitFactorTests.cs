using Spof.Model.Json;
using Spof.Tool.Scanning;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Tests the resource limits of a scan through the command line.</summary>
public sealed class LimitFactorTests
{
    private static readonly string[] Small = ["--limit-factor", "0.01"];

    [Theory]
    [InlineData("0.01", 4)]
    [InlineData("1", 1)]
    [InlineData("none", 1)]
    public async Task A_truncated_scan_reports_its_other_results_and_is_inconclusive(string factor, int expected)
    {
        using var shop = CreateShopWithLoop();

        var (code, output, error) = await shop.ScanAsync("--limit-factor", factor);

        Assert.Equal(expected, code);
        Assert.Contains("orders-db", output, StringComparison.Ordinal);
        Assert.Equal(expected == 4, error.Contains("chart/templates/loop.yaml exceeds a limit", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_truncated_scan_passes_only_if_its_baseline_is_truncated_in_the_same_file()
    {
        using var shop = CreateShopWithLoop();
        shop.Write("spof.yml", "gate: { coverage: 0 }");
        string[] options = ["--baseline", shop.GetPath(".spof/baseline.json"), .. Small];
        await shop.RunOnFolderAsync("baseline", "create");
        Assert.Equal(4, (await shop.ScanAsync(options)).Code);

        await shop.RunOnFolderAsync(["baseline", "create", .. Small]);

        Assert.Matches("passed .*as before, .* exceeds a limit", (await shop.ScanAsync(options)).Error);
    }

    [Fact]
    public async Task A_truncated_fragment_makes_the_merge_inconclusive()
    {
        using var shop = CreateShopWithLoop();
        var fragment = shop.GetPath("shop.spof.gz");
        await shop.RunOnFolderAsync(["fragment", "-o", fragment, "--name", "shop", .. Small]);

        var (code, _, error) = await ShopFixture.RunAsync("merge", fragment);

        Assert.Equal(4, code);
        Assert.Contains("exceeds a limit", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_unpacked_size_of_a_fragment_is_limited_relative_to_its_file_size()
    {
        using var shop = new ShopFixture();
        var fragment = shop.GetPath("shop.spof.gz");
        await shop.RunOnFolderAsync("fragment", "-o", fragment, "--name", "shop");

        var refused = Assert.Throws<InvalidDataException>(() =>
            FragmentFile.Read(new MemoryStream(File.ReadAllBytes(fragment)), 2)
        );

        Assert.Contains("more than 2 times its size", refused.Message, StringComparison.Ordinal);
        Assert.Equal(1, (await ShopFixture.RunAsync("merge", fragment)).Code);
        Assert.InRange((await ShopFixture.RunAsync(["merge", fragment, .. Small])).Code, 3, 4);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("NaN")]
    [InlineData("many")]
    public async Task The_factor_must_be_a_positive_number(string factor)
    {
        using var shop = new ShopFixture();

        var (code, _, error) = await shop.ScanAsync("--limit-factor", factor);

        Assert.Equal(2, code);
        Assert.Contains("--limit-factor must be", error, StringComparison.Ordinal);
    }

    [Fact]
    [EndToEnd]
    public async Task The_tool_exits_with_a_message_when_its_process_exceeds_a_limit()
    {
        // The memory limit is below that of an empty process. The project keeps the scan busy for more than one sample.
        using var shop = new ShopFixture();
        shop.Write("Web/Web.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        shop.Write("Web/Program.cs", "WebApplication.Create().Run();");

        var (code, output, error) = await SpofProcess.RunAsync(["scan", shop.Folder, "--no-cache", "--limit-factor", "0.001"]);

        Assert.Equal((2, ""), (code, output));
        Assert.Matches(@"spof: The scan exceeded its limit of .+ while \w+ing .*--limit-factor", error);
    }

    private static ShopFixture CreateShopWithLoop()
    {
        var shop = new ShopFixture();
        shop.Write("chart/Chart.yaml", "name: loop");
        shop.Write("chart/templates/loop.yaml", "{{ range 200000 }}{{ end }}");
        return shop;
    }
}
