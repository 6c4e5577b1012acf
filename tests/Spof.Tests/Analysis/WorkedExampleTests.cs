using System.Globalization;
using System.Text;
using Spof.Analysis.Tests.Availability;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

/// <summary>Recomputes the worked example of <c>docs/analysis.md</c> and compares it with the documented results.</summary>
public sealed class WorkedExampleTests
{
    [Fact]
    public void The_documented_example_matches_the_analysis()
    {
        var page = File.ReadAllText(Checkout.GetPath("docs", "analysis.md")).ReplaceLineEndings("\n");
        var block = "```text\n" + FormatResults() + "```\n";
        Assert.True(page.Contains(block, StringComparison.Ordinal), "The page must contain:\n" + block);
    }

    [Fact]
    public void The_documented_availability_matches_the_analysis()
    {
        var system = new SystemBuilder()
            .AddComponent(
                PublishedAnswerTests.WithAvailability(CreateComponent("shop") with { Instances = Count.FromExact(2) }, 99.5)
            )
            .AddComponent(PublishedAnswerTests.WithAvailability(CreateComponent("orders-db"), 99.95))
            .AddComponent(
                PublishedAnswerTests.WithAvailability(
                    CreateComponent("host:pay.example.com") with
                    {
                        Kind = ComponentKind.ThirdParty,
                    },
                    99.9
                )
            )
            .AddDependency("shop", "orders-db")
            .AddDependency("shop", "host:pay.example.com", access: AccessModes.Write)
            .AddEntryPoint("shop");
        var text = new StringBuilder();
        foreach (var estimate in system.Analyze().Targets[0].Availability!.EntryPoints)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"{estimate.Mode.ToString().ToLowerInvariant(), -7} {estimate.Percent} %    {EntryPointAvailability.GetDowntimeMinutesPerYear(estimate.Percent!.Value):0} minutes a year\n"
            );
            foreach (var share in estimate.Shares)
            {
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"        {share.NodeId, -23} {share.MinutesPerYear, -9} criticality {share.Criticality, -10} RAW {share.RiskAchievementWorth}\n"
                );
            }
        }

        var page = File.ReadAllText(Checkout.GetPath("docs", "analysis.md")).ReplaceLineEndings("\n");
        Assert.Contains("```text\n" + text + "```\n", page, StringComparison.Ordinal);
    }

    private static string FormatResults()
    {
        var system = CreateShop();
        var text = new StringBuilder();
        foreach (var mode in Enum.GetValues<OperationMode>())
        {
            foreach (var cut in system.GetCutSets(mode))
            {
                text.Append($"{mode.ToString().ToLowerInvariant(), -6} {cut}\n");
            }
        }

        foreach (var finding in system.Analyze().Findings)
        {
            text.Append(
                $"{finding.Rank.ToString("F1", System.Globalization.CultureInfo.InvariantCulture), 5}  {finding.RuleId} {finding.Level.ToString().ToLowerInvariant(), -7} {finding.Message.Split(" Not known")[0]}\n"
            );
        }

        return text.ToString();
    }

    private static SystemBuilder CreateShop() =>
        new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddDomain(FailureDomainKind.Zone, "b")
            .AddComponent("shop", 3)
            .AddComponent("orders", 2, placements: CreateUnnamedPlacement(FailureDomainKind.Host, 1, null))
            .AddComponent(
                "orders-db",
                2,
                1,
                ComponentKind.Database,
                ReplicationStyle.PrimaryReplica,
                FailoverKind.Manual,
                CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1))
            )
            .AddComponent(
                "etcd",
                3,
                2,
                ComponentKind.Coordination,
                ReplicationStyle.Quorum,
                placements: CreatePlacement(FailureDomainKind.Zone, ("a", 2), ("b", 1))
            )
            .AddComponent("cache", kind: ComponentKind.Cache)
            .AddComponent("vault", kind: ComponentKind.SecretStore)
            .AddThirdParty("pay.example.com")
            .AddThirdParty("bank.example.com")
            .AddDependency("shop", "orders")
            .AddDependency("shop", "cache", DependencyStrength.Soft)
            .AddDependency("orders", "orders-db")
            .AddDependency("orders", "etcd")
            .AddDependency("orders", "vault", phase: UsagePhases.Startup)
            .AddDependencyRecord(
                new Dependency
                {
                    From = "orders",
                    Targets = ["host:pay.example.com", "host:bank.example.com"],
                    Strength = DependencyStrength.Hard,
                    Access = AccessModes.Write,
                }
            )
            .AddEntryPoint("shop", 0);
}
