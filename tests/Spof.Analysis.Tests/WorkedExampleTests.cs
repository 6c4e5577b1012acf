using System.Globalization;
using System.Text;
using Spof.Analysis.Tests.Availability;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

/// <summary>Recomputes the worked example of <c>docs/analysis.md</c> and compares it with what the page says.</summary>
public sealed class WorkedExampleTests
{
    [Fact]
    public void The_page_shows_what_the_analysis_answers()
    {
        var page = File.ReadAllText(Path.Combine(RepositoryRoot(), "docs", "analysis.md")).ReplaceLineEndings("\n");
        Assert.Contains("```text\n" + Answers() + "```\n", page);
    }

    [Fact]
    public void The_page_shows_the_availability_of_its_example()
    {
        var system = new SystemBuilder()
            .Component(PublishedAnswerTests.Stated(Made("shop") with { Instances = Count.Exactly(2) }, 99.5))
            .Component(PublishedAnswerTests.Stated(Made("orders-db"), 99.95))
            .Component(PublishedAnswerTests.Stated(Made("host:pay.example.com") with { Kind = ComponentKind.ThirdParty }, 99.9))
            .Needs("shop", "orders-db")
            .Needs("shop", "host:pay.example.com", access: Access.Write)
            .Entry("shop");
        var text = new StringBuilder();
        foreach (var estimate in system.Analyse().Targets[0].Availability!.EntryPoints)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"{estimate.Mode.ToString().ToLowerInvariant(), -7} {estimate.Percent} %    {EntryPointAvailability.MinutesPerYear(estimate.Percent!.Value):0} minutes a year\n"
            );
            foreach (var share in estimate.Shares)
            {
                text.Append(
                    CultureInfo.InvariantCulture,
                    $"        {share.NodeId, -23} {share.MinutesPerYear, -9} criticality {share.Criticality, -10} RAW {share.RiskAchievementWorth}\n"
                );
            }
        }

        var page = File.ReadAllText(Path.Combine(RepositoryRoot(), "docs", "analysis.md")).ReplaceLineEndings("\n");
        Assert.Contains("```text\n" + text + "```\n", page, StringComparison.Ordinal);
    }

    private static string Answers()
    {
        var system = Shop();
        var text = new StringBuilder();
        foreach (var mode in Enum.GetValues<Mode>())
        {
            foreach (var cut in system.Cuts(mode))
            {
                text.Append($"{mode.ToString().ToLowerInvariant(), -6} {cut}\n");
            }
        }

        foreach (var finding in system.Analyse().Findings)
        {
            text.Append(
                $"{finding.Rank.ToString("F1", System.Globalization.CultureInfo.InvariantCulture), 5}  {finding.RuleId} {finding.Level.ToString().ToLowerInvariant(), -7} {finding.Message.Split(" Not known")[0]}\n"
            );
        }

        return text.ToString();
    }

    private static SystemBuilder Shop() =>
        new SystemBuilder()
            .Domain(DomainKind.Zone, "a")
            .Domain(DomainKind.Zone, "b")
            .Component("shop", 3)
            .Component("orders", 2, placements: Together(DomainKind.Host, 1, null))
            .Component(
                "orders-db",
                2,
                1,
                ComponentKind.Database,
                ReplicationStyle.PrimaryReplica,
                FailoverKind.Manual,
                In(DomainKind.Zone, ("a", 1), ("b", 1))
            )
            .Component(
                "etcd",
                3,
                2,
                ComponentKind.Coordination,
                ReplicationStyle.Quorum,
                placements: In(DomainKind.Zone, ("a", 2), ("b", 1))
            )
            .Component("cache", kind: ComponentKind.Cache)
            .Component("vault", kind: ComponentKind.SecretStore)
            .ThirdParty("pay.example.com")
            .ThirdParty("bank.example.com")
            .Needs("shop", "orders")
            .Needs("shop", "cache", Strength.Soft)
            .Needs("orders", "orders-db")
            .Needs("orders", "etcd")
            .Needs("orders", "vault", phase: Phase.Startup)
            .Depends(
                new Dependency
                {
                    From = "orders",
                    Targets = ["host:pay.example.com", "host:bank.example.com"],
                    Strength = Strength.Hard,
                    Access = Access.Write,
                }
            )
            .Entry("shop", 0);

    internal static string RepositoryRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "SpofAnalyzers.sln")))
        {
            folder = folder.Parent;
        }

        return folder?.FullName ?? throw new InvalidOperationException("The tests do not run inside the repository.");
    }
}
