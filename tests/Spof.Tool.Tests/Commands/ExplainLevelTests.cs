using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Commands;

/// <summary><c>spof explain</c> of a finding says why it has its level.</summary>
public sealed partial class ExplainLevelTests : IDisposable
{
    private readonly Shop _shop = new();

    public void Dispose() => _shop.Dispose();

    [Theory]
    [InlineData("", "Severity    error: it certainly takes down an entry point of tier 1\n")]
    [InlineData(
        "entryPoints: [{ name: web, match: { node: web }, tier: 2 }]",
        "Severity    warning: not an error, because the entry point has tier 2\n"
    )]
    [InlineData("rules: { \"SPOF70*\": { level: note } }", "Severity    note: set for SPOF70* under 'rules' in spof.yml\n")]
    public async Task The_level_comes_with_its_reason(string settings, string line)
    {
        _shop.Write("spof.yml", settings);
        var fingerprint = Fingerprint()
            .Match((await _shop.ScanAsync("-v", "detailed", "-o", _shop.Path("spof.json"))).Out)
            .Groups[1]
            .Value;
        var (_, text, _) = await Shop.RunAsync("explain", fingerprint, "--path", _shop.Folder);
        Assert.Contains(line, text, StringComparison.Ordinal);
        Assert.Equal(text, (await Shop.RunAsync("explain", fingerprint, "--from", _shop.Path("spof.json"))).Out);
    }

    [GeneratedRegex("spof explain ([0-9a-f]{8})")]
    private static partial Regex Fingerprint();
}
