using System.Globalization;
using System.Text.Json.Nodes;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>A stored entry about a third party still covers the clients that its finding used to contain.</summary>
public sealed class StoredPartTests : IDisposable
{
    private const string BaselineFile = ".spof/baseline.json";

    private const string SecondClient = """
        builder.Services.AddHttpClient("refunds", c => c.BaseAddress = new Uri(builder.Configuration["Payments"]!));
        var app = builder.Build();
        app.MapPost("/refunds", (IHttpClientFactory clients) => clients.CreateClient("refunds").PostAsync("/v1/refunds", null));
        """;

    private readonly TemporaryFolder _rates = new TemporaryFolder()
        .WithFile("Rates.csproj", Fixture.ReadText("rates/Rates.csproj.txt"))
        .WithFile("Program.cs", Fixture.ReadText("rates/Program.cs.txt"))
        .WithFile("appsettings.json", Fixture.ReadText("rates/appsettings.json.txt"));

    [Fact]
    public async Task A_baseline_of_version_3_covers_the_client_also_after_pruning()
    {
        UseStoredBaseline();
        Assert.Equal([true], await ReadClientsAsync(client => client["isInBaseline"] is not null));

        await ShopFixture.RunAsync("baseline", "prune", "--path", _rates.Root);

        Assert.Equal([true], await ReadClientsAsync(client => client["isInBaseline"] is not null));
    }

    [Fact]
    public async Task A_new_baseline_does_not_cover_a_later_client_of_the_same_third_party()
    {
        UseStoredBaseline();
        await ShopFixture.RunAsync("baseline", "create", "--path", _rates.Root);

        var program = Fixture.ReadText("rates/Program.cs.txt");
        _rates.WithFile("Program.cs", program.Replace("var app = builder.Build();", SecondClient, StringComparison.Ordinal));

        Assert.Equal([false, true], await ReadClientsAsync(client => client["isInBaseline"] is not null));
    }

    [Theory]
    [InlineData("SPOF7001", "api.stripe.com", true)]
    [InlineData("SPOF3001", "api.stripe.com", true)]
    [InlineData("SPOF7001", "Rates", false)]
    public async Task An_acceptance_of_a_third_party_covers_its_client(string rule, string node, bool isAccepted)
    {
        var until = DateTime.UtcNow.AddDays(60).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        _rates.WithFile(".spof/risks.yml", $"- {{ rule: {rule}, node: {node}, owner: shop, reason: planned, until: {until} }}\n");

        Assert.Equal([isAccepted], await ReadClientsAsync(client => client["acceptance"] is not null));
    }

    [Fact]
    public async Task A_third_party_is_accepted_by_its_name_together_with_its_client()
    {
        await ShopFixture.RunAsync(
            "risk",
            "accept",
            "api.stripe.com",
            "--path",
            _rates.Root,
            "--owner",
            "shop",
            "--reason",
            "planned",
            "--until",
            DateTime.UtcNow.AddDays(60).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
        );

        Assert.Equal([true], await ReadClientsAsync(client => client["acceptance"] is not null));
    }

    [Fact]
    public async Task A_result_of_version_1_1_still_shows_the_client()
    {
        var file = _rates.WithFile("spof.json", Fixture.ReadText("af013b10/FragileShop.json.gz"))["spof.json"];

        var (_, screen, _) = await ShopFixture.RunAsync("scan", "--from", file);

        Assert.Matches(@"Also: [^✖!]*SPOF3001\)", screen);
    }

    public void Dispose() => _rates.Dispose();

    private void UseStoredBaseline() =>
        _rates
            .WithFile("spof.yml", $"gate: {{ baseline: {BaselineFile} }}")
            .WithFile(BaselineFile, Fixture.ReadText("af013b10/rates.baseline.json"));

    private async Task<IEnumerable<bool>> ReadClientsAsync(Func<JsonNode, bool> read)
    {
        var (_, json, _) = await ShopFixture.RunAsync("scan", _rates.Root, "--format", "json");
        return JsonNode.Parse(json)!["findings"]!
            .AsArray()
            .Where(finding => $"{finding!["ruleId"]} {finding["nodeId"]}" == "SPOF3001 host:api.stripe.com")
            .Select(finding => read(finding!))
            .Order();
    }
}
