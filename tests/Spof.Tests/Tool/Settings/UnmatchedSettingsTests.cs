using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Settings;

/// <summary>
/// Verifies that a setting that matches nothing is reported, because the result is then not what the user intended.
/// </summary>
public sealed class UnmatchedSettingsTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    [Fact]
    public async Task An_unmatched_setting_is_listed_with_its_line_and_a_suggestion()
    {
        _shop.Write("spof.yml", "nodes:\n  - { match: \"k8s:shop/Deployment/orders-db\", replicas: 2 }\n");
        var (code, text, _) = await _shop.ScanInFullAsync();
        Assert.Equal(1, code);
        Assert.Contains(
            "WARN   spof.yml:2  'nodes' match 'k8s:shop/Deployment/orders-db' matches nothing; did you mean 'k8s:shop/StatefulSet/orders-db'?\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains(" 0 inputs not read", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("nodes: [{ match: orders-db, replicas: 1 }]", true)]
    [InlineData("nodes: [{ match: orders-db, replicas: 2 }]", false)]
    [InlineData("links: [{ from: orders-db, to: web, strength: none }]", true)]
    [InlineData("links: [{ from: web, to: orders-db, strength: none }]", false)]
    public async Task A_setting_that_changes_nothing_is_listed_with_its_line(string setting, bool isListed)
    {
        _shop.Write("spof.yml", setting);

        var (_, text, _) = await _shop.ScanInFullAsync();

        Assert.Equal(isListed, text.Split('\n').Any(line => line.Contains("spof.yml:1 ") && line.Contains("has no effect")));
    }

    [Fact]
    public async Task An_unmatched_setting_does_not_pass_in_strict_mode()
    {
        _shop.Write("spof.yml", "rules: { \"SPOF*\": { level: none } }\nnodes: [{ match: nowhere, replicas: 2 }]");
        Assert.Equal(0, (await _shop.ScanInFullAsync()).Code);
        Assert.Equal(4, (await _shop.ScanInFullAsync("--strict")).Code);
    }

    [Fact]
    public async Task An_unqualified_name_matches_a_node()
    {
        _shop.Write("spof.yml", "nodes: [{ match: orders-db, replicas: 3, failover: automatic }, { match: web, replicas: 2 }]");
        var (code, text, _) = await _shop.ScanInFullAsync();
        Assert.Contains("  web  service  no single point of failure\n", text, StringComparison.Ordinal);
        Assert.DoesNotContain("matches nothing", text, StringComparison.Ordinal);
        Assert.Equal(0, code);
    }

    [Fact]
    public async Task An_ambiguous_name_is_an_error_that_lists_the_matching_nodes()
    {
        _shop.Write(
            "deploy/other.yaml",
            ShopFixture.Manifest.Replace("namespace: shop", "namespace: blog", StringComparison.Ordinal)
        );
        _shop.Write("spof.yml", "nodes:\n  - { match: orders-db, replicas: 3 }");
        var (code, text, error) = await _shop.ScanInFullAsync();
        Assert.Equal((2, ""), (code, text));
        Assert.Contains(
            "spof: spof.yml:2: 'orders-db' matches several components of k8s: k8s:blog/StatefulSet/orders-db, k8s:shop/StatefulSet/orders-db",
            error,
            StringComparison.Ordinal
        );
    }
}
