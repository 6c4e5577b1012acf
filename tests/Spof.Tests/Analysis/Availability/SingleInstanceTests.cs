using System.Globalization;
using System.Text;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Availability;

/// <summary>
/// Tests the downtime of a single instance, which depends on how its platform handles a process exit and a host failure.
/// </summary>
public sealed class SingleInstanceTests
{
    private const double Restart = 12 * 30 / 60.0;
    private const double ByHand = 12 * 60;
    private const double HostsAYear = 0.56;

    [Theory]
    [InlineData(SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.Elsewhere, Restart + (HostsAYear * 380 / 60))]
    [InlineData(SelfHealingPolicy.OnExit, RelocationPolicy.WithVolume, Restart + (HostsAYear * 740 / 60))]
    [InlineData(SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.AfterHostRemoval, Restart + (HostsAYear * 60))]
    [InlineData(SelfHealingPolicy.OnExit, RelocationPolicy.None, Restart + (HostsAYear * 240))]
    [InlineData(SelfHealingPolicy.None, RelocationPolicy.None, ByHand + (HostsAYear * 240))]
    public void Downtime_includes_each_process_failure_and_each_host_failure(
        SelfHealingPolicy repair,
        RelocationPolicy relocation,
        double minutes
    ) =>
        Assert.Equal(
            minutes,
            EstimateDowntimeMinutes(new SystemBuilder().AddComponent(CreateService(repair, relocation)).AddEntryPoint("web")),
            0.5
        );

    [Fact]
    public void A_shared_host_is_a_separate_event_that_counts_once()
    {
        var placed = CreatePlacement(FailureDomainKind.Host, ("vm", 1));
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Host, "vm")
            .AddComponent(CreateService(SelfHealingPolicy.OnExit, RelocationPolicy.None) with { Placements = [placed] });
        Assert.Equal(Restart + (HostsAYear * 240), EstimateDowntimeMinutes(system.AddEntryPoint("web")), 0.5);
        Assert.Equal(
            (2 * Restart) + (HostsAYear * 240),
            EstimateDowntimeMinutes(
                system
                    .AddComponent(
                        CreateService(SelfHealingPolicy.OnExit, RelocationPolicy.None) with
                        {
                            Id = "api",
                            Name = "api",
                            Placements = [placed],
                        }
                    )
                    .AddDependency("web", "api")
            ),
            0.5
        );
    }

    [Fact]
    public void Two_instances_on_a_failed_host_are_down_until_they_are_rescheduled()
    {
        var both = CreateService(SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.Elsewhere) with
        {
            Instances = Count.FromExact(2),
            Placements = [CreateUnnamedPlacement(FailureDomainKind.Host, 2, 2)],
        };
        Assert.Equal(
            HostsAYear * 380 / 60,
            EstimateDowntimeMinutes(new SystemBuilder().AddComponent(both).AddEntryPoint("web")),
            0.05
        );
    }

    [Fact]
    public void Unknown_platform_recovery_is_optimistic_in_the_estimate_and_pessimistic_in_the_lower_bound()
    {
        var (known, unknown) = (
            Estimate(SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.Elsewhere),
            Estimate(SelfHealingPolicy.Unknown, RelocationPolicy.Unknown)
        );
        Assert.Equal(known.Percent, unknown.Percent);
        Assert.Equal(Estimate(SelfHealingPolicy.None, RelocationPolicy.None).LowestPercent, unknown.LowestPercent);
        Assert.True(unknown.LowestPercent < known.LowestPercent);

        static EntryPointAvailability Estimate(SelfHealingPolicy repair, RelocationPolicy relocation) =>
            EstimateAvailability(new SystemBuilder().AddComponent(CreateService(repair, relocation)).AddEntryPoint("web"));
    }

    [Fact]
    public void A_declared_availability_already_includes_the_failures_of_its_zone()
    {
        const double MinutesPerYearAtThreeNines = 526;
        var web = PublishedAnswerTests.WithAvailability(CreateComponent("web"), 99.9);
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddComponent(web with { Placements = [CreatePlacement(FailureDomainKind.Zone, ("a", 1))] });

        Assert.Equal(MinutesPerYearAtThreeNines, EstimateDowntimeMinutes(system.AddEntryPoint("web")), 1.0);
    }

    [Fact]
    public void An_estimate_is_exact_only_if_the_user_declared_all_figures()
    {
        var stated = new SystemBuilder()
            .AddComponent(PublishedAnswerTests.WithAvailability(CreateComponent("web"), 99.9))
            .AddEntryPoint("web");
        Assert.True(EstimateAvailability(stated).IsStated);
        Assert.False(
            EstimateAvailability(stated.AddThirdParty("pay.example.com").AddDependency("web", "host:pay.example.com")).IsStated
        );
    }

    [Fact]
    public void The_documentation_shows_the_downtime_of_each_recovery_kind()
    {
        var text = new StringBuilder();
        foreach (
            var (name, repair, relocation) in new[]
            {
                ("Kubernetes, Deployment", SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.Elsewhere),
                ("The same with a volume of one host", SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.WithVolume),
                ("Kubernetes, StatefulSet", SelfHealingPolicy.OnExitOrUnhealthy, RelocationPolicy.AfterHostRemoval),
                ("Compose, restart: always", SelfHealingPolicy.OnExit, RelocationPolicy.None),
                ("Compose without restart", SelfHealingPolicy.None, RelocationPolicy.None),
            }
        )
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"| {name} | {EstimateDowntimeMinutes(new SystemBuilder().AddComponent(CreateService(repair, relocation)).AddEntryPoint("web")):0.0} |\n"
            );
        }

        var page = File.ReadAllText(Checkout.GetPath("docs", "analysis.md")).ReplaceLineEndings("\n");
        Assert.Contains(text.ToString(), page, StringComparison.Ordinal);
    }

    private static Component CreateService(SelfHealingPolicy repair, RelocationPolicy relocation) =>
        CreateComponent("web") with
        {
            Repair = repair,
            Relocation = relocation,
        };

    private static EntryPointAvailability EstimateAvailability(SystemBuilder system) =>
        system.Analyze().Targets[0].Availability!.EntryPoints[0];

    private static double EstimateDowntimeMinutes(SystemBuilder system) =>
        EntryPointAvailability.GetDowntimeMinutesPerYear(EstimateAvailability(system).Percent!.Value);
}
