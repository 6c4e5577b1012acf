using System.Globalization;
using System.Text;
using Spof.Analysis.Tests.Availability;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

/// <summary>Tests the cut sets, findings and availability of a whole system.</summary>
public sealed class WorkedExampleTests
{
    [Fact]
    public void The_example_has_the_expected_results()
    {
        const string Expected = """
            read   host of orders?
            read   domain:zone/a
            read   etcd x2
            read   orders x2
            read   orders-db(primary) + orders-db
            write  orders-db(primary)
            write  host of orders?
            write  domain:zone/a
            write  domain:zone/b?
            write  etcd x2
            write  orders x2
            write  host:bank.example.com + host:pay.example.com
            start  vault
            100.0  SPOF7006 error   'orders-db' has a standby, but needs a manual failover. If the primary fails, shop and orders cannot write. Enable automatic failover.
            100.0  SPOF7004 warning 'etcd' depends on zone 'a'. If that zone fails, shop and orders are down. Spread the instances over zones.
             95.5  SPOF7001 warning 'vault' runs 1 instance. If it fails, shop and orders cannot restart. Let services start without it, and connect on first use.
             20.0  SPOF7003 note    No rule keeps the instances of 'orders' from sharing a host. If that host fails, shop may be down. Spread the instances over hosts.

            """;
        Assert.Equal(Expected, FormatResults());
    }

    [Fact]
    public void The_example_has_the_expected_availability()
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

        const string Expected = """
            read    99.94750125 %    276 minutes a year
                    orders-db               262.793   criticality 0.95238    RAW 1904.81
                    shop                    13.1334   criticality 0.0475964  RAW 1904.81
            write   99.847553749 %    801 minutes a year
                    host:pay.example.com    525.324   criticality 0.655625   RAW 655.969
                    orders-db               262.531   criticality 0.327648   RAW 655.969
                    shop                    13.1203   criticality 0.0163746  RAW 655.969

            """;
        Assert.Equal(Expected, text.ToString());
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
