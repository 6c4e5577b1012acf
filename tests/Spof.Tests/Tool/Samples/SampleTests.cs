using Spof.Model;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Tests.Samples;

public sealed class SampleTests
{
    [Theory]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    public async Task A_sample_produces_exactly_its_expected_findings(string sample)
    {
        var file = Path.Combine(Checkout.GetSamplePath(sample), "expected.json");
        var found = ExpectedFinding.Write(await Scanned.ScanSampleAsync(sample));

        // After changing a result, set the variable for one run and review the diff against the manifests.
        if (Environment.GetEnvironmentVariable("SPOF_UPDATE") == "1")
        {
            await File.WriteAllTextAsync(file, found, TestContext.Current.CancellationToken);
        }

        Assert.Equal(await File.ReadAllTextAsync(file, TestContext.Current.CancellationToken), found);
    }

    [Fact]
    public async Task FragileShop_has_exactly_its_intended_single_points_of_failure()
    {
        var points = (await Scanned.ScanSampleAsync("FragileShop"))
            .Findings.Where(f => f is { RuleId: "SPOF7001", TargetRole: TargetRole.Analyzed, Verdict: OutageCertainty.Certain })
            .Select(f => (f.NodeName, Modes: string.Join(' ', f.Modes)))
            .Order();
        Assert.Equal(
            [
                ("api.stripe.com", "Read Write"),
                ("edge", "Read Write"),
                ("inventory", "Read Write"),
                ("orders-db", "Read Write"),
                ("session-cache", "Start"),
            ],
            points
        );
    }

    [Fact]
    public async Task The_routes_of_a_service_are_counted_on_one_line()
    {
        var (_, screen, _) = await Commands.ShopFixture.RunAsync("scan", Checkout.GetSamplePath("ResilientShop"), "-v", "normal");

        Assert.Matches(@"\nServes users: storefront \(6 routes\)", screen);
        Assert.DoesNotContain("/carts", screen, StringComparison.Ordinal);
    }

    /// <summary>The storefront calls only <c>GET /orders</c>, which depends on the database but not on the inventory.</summary>
    [Theory]
    [InlineData("orders-db", true)]
    [InlineData("inventory", false)]
    public async Task A_caller_with_uniform_routes_is_affected_only_by_the_route_it_calls(string lost, bool isMissed)
    {
        var (_, answer, _) = await Commands.ShopFixture.RunAsync("fail", lost, "--path", Checkout.GetSamplePath("FragileShop"));

        Assert.Equal(
            isMissed,
            answer
                .Split('\n')
                .Any(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is ["degraded", "storefront", ..])
        );
    }

    [Fact]
    public async Task ResilientShop_has_no_instance_third_party_host_or_zone_single_point_of_failure()
    {
        var findings = (await Scanned.ScanSampleAsync("ResilientShop")).Findings.Where(f => f.TargetRole == TargetRole.Analyzed);
        Assert.All(findings, f => Assert.Equal(FailureClass.Region, f.Class));
    }

    [Fact]
    public async Task The_evidence_chain_of_every_code_dependency_runs_from_code_to_manifest()
    {
        var orders = (await Scanned.ScanSampleAsync("FragileShop")).Findings.Single(f =>
            f is { RuleId: "SPOF7001", NodeName: "orders-db", TargetRole: TargetRole.Analyzed }
        );
        Assert.Equal(
            [EvidenceLayer.Code, EvidenceLayer.Config, EvidenceLayer.Manifest],
            orders.Chain.Select(e => e.Layer).Distinct()
        );
        Assert.All(orders.Chain, e =>
            Assert.True(File.Exists(Path.Combine(Checkout.GetSamplePath("FragileShop"), e.At.Path)), e.At.Path)
        );
    }

    [Fact]
    [EndToEnd]
    public async Task The_SDK_and_the_project_file_reader_produce_the_same_findings()
    {
        var folder = Checkout.GetSamplePath("FragileShop");
        var request = new ScanRequest
        {
            Folder = folder,
            Root = folder,
            Settings = SettingsFile.Load(null, folder, folder),
            ShouldEvaluateWithSdk = true,
        };

        var exact = await ScanPipeline.RunAsync(request, null, TestContext.Current.CancellationToken);

        Assert.All(exact.System.Projects, p => Assert.Equal("exact", p.Load.Loader));
        Assert.Equal(ExpectedFinding.Write(await Scanned.ScanSampleAsync("FragileShop")), ExpectedFinding.Write(exact));
    }

    [Theory]
    [InlineData("FragileShop")]
    [InlineData("ResilientShop")]
    public async Task Everything_in_a_sample_is_read_and_linked(string sample)
    {
        var system = (await Scanned.ScanSampleAsync(sample)).System;
        Assert.Empty(system.Gaps);
        var judged = system.Targets.Single(t => t.Role == TargetRole.Analyzed);
        Assert.Empty(judged.Unlinked);
        Assert.Empty(judged.Unreached);
        Assert.All(system.Projects, p => Assert.Empty(p.Load.PackagesMissing));
    }
}
