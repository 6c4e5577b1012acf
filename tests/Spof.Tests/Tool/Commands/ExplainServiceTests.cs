using System.Text.RegularExpressions;

namespace Spof.Tool.Tests.Commands;

/// <summary>Tests <c>spof explain</c> with the name of a component.</summary>
public sealed partial class ExplainServiceTests
{
    private static readonly string Sample = Checkout.GetPath("samples", "FragileShop");

    [Fact]
    public async Task A_service_shows_its_own_finding_in_full_and_lists_those_of_its_dependencies()
    {
        var (_, text, _) = await ShopFixture.RunAsync("explain", "edge", Sample);

        Assert.Equal(["k8s:shop/Deployment/edge"], GetComponentLineRegex().Matches(text).Select(match => match.Groups[1].Value));
        Assert.Contains("Other findings that affect edge\n", text, StringComparison.Ordinal);
        Assert.Contains("  error    SPOF7001  orders-db\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_database_lists_the_findings_about_its_clients()
    {
        var (_, text, _) = await ShopFixture.RunAsync("explain", "orders-db", Sample);

        Assert.Matches(GetComponentLineRegex(), text);
        Assert.Matches("(?s)Other findings that affect orders-db.*SPOF2003", text);
    }

    [GeneratedRegex(@"^Component +(\S+)", RegexOptions.Multiline)]
    private static partial Regex GetComponentLineRegex();
}
