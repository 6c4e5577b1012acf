using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Commands;

/// <summary>Verifies that <c>spof explain</c> gives the reason for the severity of a finding.</summary>
public sealed partial class ExplainLevelTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Theory]
    [InlineData("", "Severity    error: it certainly takes down an entry point of tier 1\n")]
    [InlineData(
        "entryPoints: [{ name: web, match: { node: web }, tier: 2 }]",
        "Severity    warning: not an error, because the entry point has tier 2\n"
    )]
    [InlineData("rules: { \"SPOF70*\": { level: note } }", "Severity    note: set for SPOF70* under 'rules' in spof.yml\n")]
    public async Task The_severity_is_shown_with_its_reason(string settings, string line)
    {
        _shop.Write("spof.yml", settings);
        var fingerprint = GetFingerprintRegex()
            .Match((await _shop.ScanAsync("-v", "detailed", "-o", _shop.GetPath("spof.json"))).Out)
            .Groups[1]
            .Value;
        var (_, text, _) = await ShopFixture.RunAsync("explain", fingerprint, "--path", _shop.Folder);
        Assert.Contains(line, text, StringComparison.Ordinal);
        Assert.Equal(text, (await ShopFixture.RunAsync("explain", fingerprint, "--from", _shop.GetPath("spof.json"))).Out);
    }

    [GeneratedRegex("spof explain ([0-9a-f]{8})")]
    private static partial Regex GetFingerprintRegex();
}
