using System.Text.Json.Nodes;
using Spof.Model;
using Spof.Tool.Proving;
using Spof.Tool.Risks;
using Spof.Tool.Settings;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>The settings, accepted risks and observations of earlier releases keep their effect.</summary>
public sealed class StoredSettingsTests
{
    private const string Today = "2027-01-05";

    [Fact]
    public async Task Written_risks_and_observations_still_apply()
    {
        using var shop = Fixture
            .CreateShop()
            .WithFile("spof.yml", Fixture.ReadText("403dc527/init.spof.yml"))
            .WithFile(".spof/risks.yml", Fixture.ReadText("403dc527/risks.yml"))
            .WithFile(".spof/observed.json", Fixture.ReadText("403dc527/observed.json"));

        var (_, json, _) = await ShopFixture.RunAsync("scan", shop.Root, "--now", Today, "--format", "json");

        var values = JsonValues.List(JsonNode.Parse(json)).ToList();
        Assert.DoesNotContain(values, value => value.StartsWith(".remarks", StringComparison.Ordinal));
        Assert.Contains(values, value => value.EndsWith(".acceptance.owner = team-blog", StringComparison.Ordinal));
        Assert.Contains(values, value => value.EndsWith("GET /price fails without rates.acme.io.", StringComparison.Ordinal));
    }

    [Fact]
    public void The_documented_settings_open()
    {
        var settings = SettingsReader.Read("spof.yml", Fixture.ReadText("403dc527/documented.spof.yml"));

        Assert.Equal(("shop", FindingLevel.Error, 80), (settings.SystemName, settings.FailOnSeverity, settings.MinimumCoverage));
        Assert.Equal((4, 3, 2), (settings.Nodes.Length, settings.Links.Length, settings.Premises.Length));
        Assert.Equal(TimeSpan.FromHours(4), settings.Nodes[0].RepairTime);
    }

    [Fact]
    public void The_documented_risks_open()
    {
        var risks = RisksReader.Read("risks.yml", Fixture.ReadText("403dc527/documented.risks.yml"), new(2027, 1, 5));

        Assert.Empty(risks.Remarks);
        Assert.Equal(["7f3a19c2", "orders-db"], risks.Entries.Select(entry => entry.FingerprintPrefix ?? entry.Node));
    }

    [Fact]
    public void The_written_proof_settings_open()
    {
        var settings = ProofSettingsReader.Read(Fixture.ReadText("403dc527/prove.yml"));

        Assert.Equal(new("*", 200, "application/json", "{}"), Assert.Single(settings.Stubs["rates.acme.io"]));
    }

    [Fact]
    public void The_documented_proof_settings_open()
    {
        // The example reads environment variables that the test process lacks.
        var text = Fixture.ReadText("403dc527/documented.prove.yml").Replace("${", "$ {", StringComparison.Ordinal);

        var settings = ProofSettingsReader.Read(text);

        Assert.Equal(15432, settings.Servers["orders-db"]!.Port);
        Assert.True(settings.IsTurnedOff("search"));
        Assert.True(settings.AllowsWrites);
        Assert.NotNull(settings.SignIn);
    }
}
