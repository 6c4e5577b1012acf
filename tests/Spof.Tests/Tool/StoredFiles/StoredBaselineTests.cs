using System.Text;
using System.Text.Json.Nodes;
using Spof.Model.Json;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.StoredFiles;

/// <summary>The baselines of earlier releases open, and a check for which one lacks the facts is named.</summary>
public sealed class StoredBaselineTests : IDisposable
{
    private const string Version1 = "aabffe00";
    private const string Version2 = "403dc527";
    private const string BaselineFile = ".spof/baseline.json";

    private readonly TemporaryFolder _shop = Fixture.CreateShop().WithFile("spof.yml", $"gate: {{ baseline: {BaselineFile} }}");

    public static TheoryData<string> Baselines => new(Fixture.Find("*.baseline.json"));

    [Theory]
    [MemberData(nameof(Baselines))]
    public void A_baseline_keeps_every_value(string name)
    {
        using var rewritten = new MemoryStream();
        BaselineJson.Write(rewritten, BaselineJson.Read(File.ReadAllBytes(Fixture.GetPath(name)))!);

        var lost = JsonValues.FindLost(Fixture.ReadText(name), Encoding.UTF8.GetString(rewritten.ToArray()));

        Assert.All(lost, value => Assert.Contains(".baselineVersion =", value, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(Version1)]
    [InlineData(Version2)]
    public async Task Only_a_new_finding_fails_the_gate(string release)
    {
        UseBaseline(release);
        Assert.Equal(1, (await RunAsync("scan", "--ignore-baseline")).Code);
        Assert.Equal(0, (await RunAsync("scan")).Code);

        EditManifest("replicas: 2", "replicas: 1");

        Assert.Equal(1, (await RunAsync("scan")).Code);
    }

    [Theory]
    [InlineData(Version1, true, 4)]
    [InlineData(Version2, false, 0)]
    public async Task Skipped_checks_are_stated_and_make_a_strict_scan_inconclusive(string release, bool isOld, int strictCode)
    {
        UseBaseline(release);

        var (_, screen, gate) = await RunAsync("scan");
        var (_, markdown, _) = await RunAsync("scan", "--format", "md");

        Assert.Equal(isOld, screen.Contains("too old to check for outages", StringComparison.Ordinal));
        Assert.Equal(isOld, markdown.Contains("too old to check for outages", StringComparison.Ordinal));
        Assert.Equal(isOld, (screen + gate).Contains("too old for some checks", StringComparison.Ordinal));
        Assert.Equal(strictCode, (await RunAsync("scan", "--strict")).Code);
    }

    [Theory]
    [InlineData(Version1, true)]
    [InlineData(Version2, false)]
    public async Task An_unread_file_is_either_a_skipped_check_or_an_edit(string release, bool isSkipped)
    {
        UseBaseline(release);
        Assert.DoesNotContain("edits of unread files", await FindSkippedChecksAsync());

        _shop.WithFile("infra/main.tf", "module \"db\" {\n  source = \"git::https://example.com/db\"\n}\n");

        Assert.Equal(isSkipped, (await FindSkippedChecksAsync()).Contains("edits of unread files"));
        var (_, text, _) = await RunAsync("diff", _shop[BaselineFile]);
        Assert.Equal(!isSkipped, text.Contains("The change edits a part of infra/main.tf", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Facts_that_version_1_lacks_do_not_count_as_a_change()
    {
        _shop.WithFile("spof.json", Fixture.ReadText($"{Version2}/FragileShop.json.gz"));
        var baseline = Fixture.GetPath($"{Version1}/FragileShop.baseline.json");

        var (_, json, _) = await RunAsync("diff", baseline, _shop["spof.json"], "--format", "json");

        var difference = JsonNode.Parse(json)!;
        var ruleIds = difference["findings"]!.AsArray().Select(change => (string)change!["ruleId"]!).ToList();
        Assert.Contains("SPOF2003", ruleIds);
        Assert.DoesNotContain(ruleIds, id => id is "SPOF7060" or "SPOF7070" or "SPOF7071" or "SPOF7072");
        Assert.Contains("lost retries", difference["skippedChecks"]!.AsArray().GetValues<string>());
    }

    [Theory]
    [InlineData(Version1)]
    [InlineData(Version2)]
    public async Task The_state_of_a_component_covers_the_finding_of_its_store(string release)
    {
        var baseline = Fixture.GetPath($"{release}/FragileShop.baseline.json");

        var (_, json, _) = await ShopFixture.RunAsync([
            "diff",
            baseline,
            "--format",
            "json",
            "--path",
            Checkout.GetSamplePath("FragileShop"),
        ]);

        var ruleIds = JsonNode.Parse(json)!["findings"]!.AsArray().Select(change => (string)change!["ruleId"]!);
        Assert.DoesNotContain(ruleIds, id => id is "SPOF4001" or "SPOF7060");
    }

    [Theory]
    [InlineData("rule: SPOF7060, node: storefront", true)]
    [InlineData("finding: FINGERPRINT", true)]
    [InlineData("rule: SPOF7060, node: orders", false)]
    public async Task An_acceptance_of_the_state_of_a_component_covers_its_store(string selector, bool isAccepted)
    {
        var stored = BaselineJson.Read(File.ReadAllBytes(Fixture.GetPath($"{Version2}/FragileShop.baseline.json")))!;
        selector = selector.Replace("FINGERPRINT", stored.Findings.First(finding => finding.RuleId == "SPOF7060").Fingerprint);
        var until = DateTime.UtcNow.AddDays(60).ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
        using var sample = new SampleCopy("FragileShop");
        Directory.CreateDirectory(Path.Combine(sample.Folder, ".spof"));
        File.WriteAllText(
            Path.Combine(sample.Folder, ".spof/risks.yml"),
            $"- {{ {selector}, owner: shop, reason: planned for the spring, until: {until} }}\n"
        );

        var (_, json, _) = await ShopFixture.RunAsync(["scan", sample.Folder, "--format", "json"]);

        var store = JsonNode.Parse(json)!["findings"]!.AsArray().Single(finding => (string)finding!["ruleId"]! == "SPOF4001");
        Assert.Equal(isAccepted, store!["acceptance"] is not null);
    }

    [Fact]
    public async Task Pruning_keeps_the_facts_unknown_and_creating_records_them()
    {
        UseBaseline(Version1);
        EditManifest("replicas: 1", "replicas: 2");

        Assert.Contains("1 removed", (await RunAsync("baseline", "prune")).Out, StringComparison.Ordinal);
        Assert.Equal(["outages", "new unknowns", "lost redundancy", "lost retries"], await FindSkippedChecksAsync());

        await RunAsync("baseline", "create");
        Assert.Empty(await FindSkippedChecksAsync());
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task A_baseline_with_a_byte_order_mark_applies(string encoding)
    {
        UseBaseline(Version2);
        var text = Fixture.ReadText($"{Version2}/shop.baseline.json");
        await File.WriteAllTextAsync(
            _shop[BaselineFile],
            text,
            Encoding.GetEncoding(encoding),
            TestContext.Current.CancellationToken
        );

        Assert.Equal(0, (await RunAsync("scan")).Code);
    }

    [Theory]
    [InlineData("""{ "baselineVersion": 99, "findings": 1 }""", "baseline version 99")]
    [InlineData("""{ "baselineVersion": 1, "entryPoints": [], "broken": [] }""", "findings")]
    public async Task A_later_or_damaged_baseline_is_rejected_with_the_reason(string text, string reason)
    {
        _shop.WithFile(BaselineFile, text);

        var (code, _, error) = await RunAsync("scan");

        Assert.Equal(2, code);
        Assert.Contains(reason, error, StringComparison.Ordinal);
    }

    public void Dispose() => _shop.Dispose();

    private void UseBaseline(string release) => _shop.WithFile(BaselineFile, Fixture.ReadText($"{release}/shop.baseline.json"));

    private void EditManifest(string before, string after) =>
        _shop.WithFile(
            "deploy/app.yaml",
            File.ReadAllText(_shop["deploy/app.yaml"]).Replace(before, after, StringComparison.Ordinal)
        );

    private Task<(int Code, string Out, string Error)> RunAsync(params string[] arguments) =>
        ShopFixture.RunAsync([.. arguments, "--path", _shop.Root]);

    private async Task<string[]> FindSkippedChecksAsync()
    {
        var (_, json, _) = await RunAsync("diff", _shop[BaselineFile], "--format", "json");
        return [.. JsonNode.Parse(json)!["skippedChecks"]!.AsArray().GetValues<string>()];
    }
}
