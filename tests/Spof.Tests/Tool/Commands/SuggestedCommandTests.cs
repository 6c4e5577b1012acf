using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Commands;

/// <summary>Verifies that a command suggested in a report runs unchanged.</summary>
public sealed partial class SuggestedCommandTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task The_explain_hint_includes_the_scanned_path()
    {
        var (_, text, _) = await _shop.ScanAsync("-v", "normal");
        var hint = GetExplainHintRegex().Match(text).Value;
        Assert.EndsWith(" --path " + _shop.Folder, hint, StringComparison.Ordinal);
        Assert.Equal(0, (await ShopFixture.RunAsync(hint.Split(' ')[1..])).Code);
    }

    [Fact]
    public async Task The_summary_asks_for_a_missing_fact_until_it_is_stated()
    {
        const string Request = "'spof init', and state where Billing runs";
        _shop.Write("src/Billing.csproj", """<Project Sdk="Microsoft.NET.Sdk.Web" />""");
        _shop.Write("src/Program.cs", "WebApplication.CreateBuilder(args).Build().Run();");
        Assert.Contains(Request, (await _shop.ScanAsync()).Out, StringComparison.Ordinal);

        _shop.Write("spof.yml", "programs: [{ project: Billing, runsIn: web }]");
        Assert.DoesNotContain(Request, (await _shop.ScanAsync()).Out, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_explain_hint_uses_the_result_file_if_there_is_one()
    {
        var (_, text, _) = await _shop.ScanAsync("-v", "normal", "-o", _shop.GetPath("spof.json"));
        var hint = GetExplainHintRegex().Match(text).Value;
        Assert.EndsWith(" --from " + _shop.GetPath("spof.json"), hint, StringComparison.Ordinal);
        Assert.Equal(0, (await ShopFixture.RunAsync(hint.Split(' ')[1..])).Code);
    }

    [Fact]
    public async Task A_hint_repeats_the_options_that_affect_the_result()
    {
        _shop.Write("other.yml", "version: 1");
        var (_, text, _) = await _shop.ScanAsync(
            "-v",
            "normal",
            "--config",
            _shop.GetPath("other.yml"),
            "--environment",
            "Staging"
        );
        Assert.Contains(
            $"--config {_shop.GetPath("other.yml")} --environment Staging",
            GetExplainHintRegex().Match(text).Value,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_path_with_a_space_is_quoted()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows uses other quoting rules.");
        _shop.Write("my shop/app.yaml", ShopFixture.Manifest);
        var (_, text, _) = await ShopFixture.RunAsync("scan", _shop.GetPath("my shop"), "-v", "normal");
        Assert.EndsWith(
            $" --path '{_shop.GetPath("my shop")}'",
            GetExplainHintRegex().Match(text).Value,
            StringComparison.Ordinal
        );
    }

    [GeneratedRegex("spof explain .*")]
    private static partial Regex GetExplainHintRegex();
}
