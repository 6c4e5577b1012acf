namespace Spof.Tool.Tests.Commands;

public sealed class VerbosityTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task The_first_screen_is_the_default_output()
    {
        var (_, text, _) = await _shop.ScanAsync();
        Assert.Equal(text, (await _shop.ScanAsync("-v", "minimal")).Out);
        Assert.Contains("✖ 'web' runs 1 instance.", text, StringComparison.Ordinal);
        Assert.DoesNotContain("accept  ", text, StringComparison.Ordinal);
        Assert.Contains("accept  ", (await _shop.ScanAsync("-v", "normal")).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Diagnostic_adds_files_and_links_on_stdout_and_times_on_stderr()
    {
        var (_, detailed, quietError) = await _shop.ScanAsync("-v", "detailed");
        var (_, diagnostic, error) = await _shop.ScanAsync("-v", "diag");
        Assert.StartsWith(detailed, diagnostic, StringComparison.Ordinal);
        Assert.Contains("read        deploy/app.yaml (", diagnostic, StringComparison.Ordinal);
        var words = string.Join(' ', diagnostic.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        Assert.Contains(
            "link k8s: k8s:shop/Deployment/web → k8s:shop/StatefulSet/orders-db (hard, read and write, request) config deploy/app.yaml:",
            words,
            StringComparison.Ordinal
        );
        Assert.Contains("time: ", error, StringComparison.Ordinal);
        Assert.Matches(@"phase: +\d+\.\d\d s  reading manifests", error);
        Assert.Matches(@"phase: +\d+\.\d\d s  analyzing the system", error);
        Assert.DoesNotContain("time: ", quietError, StringComparison.Ordinal);
        Assert.DoesNotContain("phase: ", quietError + diagnostic, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_verbosity_option_without_a_value_means_diagnostic() =>
        Assert.Contains("time: ", (await _shop.ScanAsync("-v")).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("-q")]
    [InlineData("--quiet")]
    [InlineData("-vq")]
    public async Task Quiet_prints_nothing_when_there_is_nothing_to_act_on(string quiet)
    {
        _shop.Write("spof.yml", "rules: { \"SPOF*\": { level: none } }");
        Assert.Equal((0, "", ""), await _shop.ScanAsync(quiet));
    }
}
