using System.Text.Json.Nodes;

namespace Spof.Tool.Tests.Commands;

public sealed class AdviseTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private Task<(int Code, string Out, string Error)> RunAsync(params string[] args) =>
        ShopFixture.RunAsync([.. args, "--path", _shop.Folder]);

    [Fact]
    public async Task Each_change_shows_what_it_resolves_its_cost_and_how_to_try_it()
    {
        var (code, text, _) = await RunAsync("advise");
        Assert.Equal(0, code);
        Assert.Contains(
            "orders-db: Add a persistent volume, then add a standby with automatic failover.\n       protects  web\n       resolves  orders-db\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("costs     3\n", text, StringComparison.Ordinal);
        Assert.All(text.Split('\n').Where(line => !line.Contains("spof fail", StringComparison.Ordinal)), line =>
            Assert.True(line.Length <= 100, line)
        );
        Assert.Contains(
            $"spof fail orders-db --with-fix standby:orders-db --path {_shop.Folder}",
            text.ReplaceLineEndings(" ").Replace("                 ", "", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task No_entry_point_is_down_after_the_change_is_applied()
    {
        Assert.Contains("  down  web\n", (await RunAsync("fail", "orders-db")).Out, StringComparison.Ordinal);
        Assert.Contains(
            "no service is affected",
            (await RunAsync("fail", "orders-db", "--with-fix", "standby:orders-db")).Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task An_unknown_change_lists_the_available_changes()
    {
        var (code, _, error) = await RunAsync("fail", "orders-db", "--with-fix", "standby:orders");
        Assert.Equal(2, code);
        Assert.Contains("'standby:orders'. Fixes for the failed components: standby:orders-db", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_budget_is_enforced_with_the_configured_prices()
    {
        _shop.Write("prices.yml", "unit: EUR a month\ninstance: 40\nnodes:\n  orders-db: 310\n");
        var (_, text, _) = await RunAsync("advise", "--budget", "100", "--prices", Path.Combine(_shop.Folder, "prices.yml"));
        Assert.Contains("Costs are in EUR a month.", text, StringComparison.Ordinal);
        Assert.Contains(
            "With a budget of 100: 1 change.\n       apply     replica:web\n",
            text.ReplaceLineEndings("\n"),
            StringComparison.Ordinal
        );
        Assert.Contains("costs     310", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--budget", "-1")]
    [InlineData("--top", "0")]
    public async Task A_number_out_of_range_is_an_invalid_option(string option, string value) =>
        Assert.Equal(2, (await RunAsync("advise", option, value)).Code);

    [Theory]
    [InlineData(39)]
    [InlineData(40, "replica:web")]
    public async Task The_JSON_plan_has_the_changes_that_fit_the_budget(int budget, params string[] chosen)
    {
        _shop.Write("prices.yml", "unit: EUR\ninstance: 40\nnodes:\n  orders-db: 310\n");

        var (_, json, _) = await RunAsync(
            "advise",
            "--budget",
            $"{budget}",
            "--prices",
            _shop.GetPath("prices.yml"),
            "--format",
            "json"
        );

        var plan = JsonNode.Parse(json)!["targets"]![0]!["plan"]!;
        Assert.Equal(budget, (decimal)plan["budget"]!);
        Assert.Equal(chosen, plan["chosen"]!.AsArray().GetValues<string>());
    }

    [Theory]
    [InlineData("store: much", "'store' must be a number from 0 to 1000000000")]
    [InlineData("nodes: { orders-db: much }", "'orders-db' must be a number from 0 to 1000000000")]
    [InlineData("nodes: [orders-db]", "'nodes' must be a mapping")]
    public async Task An_invalid_price_is_reported_with_its_key_and_line(string price, string message)
    {
        _shop.Write("prices.yml", $"unit: EUR\n{price}\n");
        var (code, _, error) = await RunAsync("advise", "--prices", Path.Combine(_shop.Folder, "prices.yml"));
        Assert.Equal(2, code);
        Assert.Contains("prices.yml:2: " + message, error, StringComparison.Ordinal);
    }
}
