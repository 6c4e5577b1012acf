using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Commands;

/// <summary>Verifies that <c>spof explain</c> gives the reason for the severity of a finding.</summary>
public sealed partial class ExplainLevelTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Theory]
    [InlineData("", "Severity    error: one failure takes down an entry point; 'web' is critical for users (tier 1)\n")]
    [InlineData(
        "entryPoints: [{ name: web, match: { node: web }, tier: 2 }]",
        "Severity    warning: one failure takes down an entry point; 'web' is not critical for users (tier 2)\n"
    )]
    [InlineData(
        "rules: { \"SPOF70*\": { level: note } }",
        "Severity    note: one failure takes down an entry point; 'web' is critical for users (tier 1); set\n            for SPOF70*"
    )]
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

    [GeneratedRegex(@"(?s)'web' runs 1 instance.*?spof explain ([0-9a-f]{8})")]
    private static partial Regex GetFingerprintRegex();
}
