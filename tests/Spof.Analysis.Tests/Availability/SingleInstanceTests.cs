using System.Globalization;
using System.Text;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Availability;

/// <summary>How long a single instance is away depends on what its platform does when its process ends and when its host is lost.</summary>
public sealed class SingleInstanceTests
{
    private const double Restart = 12 * 30 / 60.0;
    private const double ByHand = 12 * 60;
    private const double HostsAYear = 0.56;

    [Theory]
    [InlineData(SelfRepair.OnExitOrUnhealthy, Relocation.Elsewhere, Restart + (HostsAYear * 380 / 60))]
    [InlineData(SelfRepair.OnExit, Relocation.WithVolume, Restart + (HostsAYear * 740 / 60))]
    [InlineData(SelfRepair.OnExitOrUnhealthy, Relocation.OnceHostIsGone, Restart + (HostsAYear * 60))]
    [InlineData(SelfRepair.OnExit, Relocation.None, Restart + (HostsAYear * 240))]
    [InlineData(SelfRepair.None, Relocation.None, ByHand + (HostsAYear * 240))]
    public void It_is_down_for_each_lost_process_and_each_lost_host(SelfRepair repair, Relocation relocation, double minutes) =>
        Assert.Equal(minutes, Down(new SystemBuilder().Component(Service(repair, relocation)).Entry("web")), 0.5);

    [Fact]
    public void A_host_that_others_share_is_told_apart_and_counts_once()
    {
        var placed = In(DomainKind.Host, ("vm", 1));
        var system = new SystemBuilder()
            .Domain(DomainKind.Host, "vm")
            .Component(Service(SelfRepair.OnExit, Relocation.None) with { Placements = [placed] });
        Assert.Equal(Restart + (HostsAYear * 240), Down(system.Entry("web")), 0.5);
        Assert.Equal(
            (2 * Restart) + (HostsAYear * 240),
            Down(
                system
                    .Component(
                        Service(SelfRepair.OnExit, Relocation.None) with
                        {
                            Id = "api",
                            Name = "api",
                            Placements = [placed],
                        }
                    )
                    .Needs("web", "api")
            ),
            0.5
        );
    }

    [Fact]
    public void Two_instances_on_one_host_are_away_until_they_run_elsewhere()
    {
        var both = Service(SelfRepair.OnExitOrUnhealthy, Relocation.Elsewhere) with
        {
            Instances = Count.Exactly(2),
            Placements = [Together(DomainKind.Host, 2, 2)],
        };
        Assert.Equal(HostsAYear * 380 / 60, Down(new SystemBuilder().Component(both).Entry("web")), 0.05);
    }

    [Fact]
    public void What_a_platform_does_is_read_favourably_where_it_is_not_known_and_unfavourably_at_the_lower_end()
    {
        var (known, unknown) = (
            Estimate(SelfRepair.OnExitOrUnhealthy, Relocation.Elsewhere),
            Estimate(SelfRepair.Unknown, Relocation.Unknown)
        );
        Assert.Equal(known.Percent, unknown.Percent);
        Assert.Equal(Estimate(SelfRepair.None, Relocation.None).LowestPercent, unknown.LowestPercent);
        Assert.True(unknown.LowestPercent < known.LowestPercent);

        static EntryPointAvailability Estimate(SelfRepair repair, Relocation relocation) =>
            Of(new SystemBuilder().Component(Service(repair, relocation)).Entry("web"));
    }

    [Fact]
    public void Only_figures_of_the_user_make_an_estimate_exact()
    {
        var stated = new SystemBuilder().Component(PublishedAnswerTests.Stated(Made("web"), 99.9)).Entry("web");
        Assert.True(Of(stated).IsStated);
        Assert.False(Of(stated.ThirdParty("pay.example.com").Needs("web", "host:pay.example.com")).IsStated);
    }

    [Fact]
    public void The_page_shows_the_minutes_of_each_kind()
    {
        var text = new StringBuilder();
        foreach (
            var (name, repair, relocation) in new[]
            {
                ("Kubernetes, Deployment", SelfRepair.OnExitOrUnhealthy, Relocation.Elsewhere),
                ("the same with a volume of one host", SelfRepair.OnExitOrUnhealthy, Relocation.WithVolume),
                ("Kubernetes, StatefulSet", SelfRepair.OnExitOrUnhealthy, Relocation.OnceHostIsGone),
                ("Compose, restart: always", SelfRepair.OnExit, Relocation.None),
                ("Compose without restart", SelfRepair.None, Relocation.None),
            }
        )
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"{name, -36}{Down(new SystemBuilder().Component(Service(repair, relocation)).Entry("web")), 7:0.0} minutes a year\n"
            );
        }

        var page = File.ReadAllText(Path.Combine(WorkedExampleTests.RepositoryRoot(), "docs", "analysis.md"))
            .ReplaceLineEndings("\n");
        Assert.Contains("```text\n" + text + "```\n", page, StringComparison.Ordinal);
    }

    private static Component Service(SelfRepair repair, Relocation relocation) =>
        Made("web") with
        {
            Repair = repair,
            Relocation = relocation,
        };

    private static EntryPointAvailability Of(SystemBuilder system) => system.Analyse().Targets[0].Availability!.EntryPoints[0];

    private static double Down(SystemBuilder system) => EntryPointAvailability.MinutesPerYear(Of(system).Percent!.Value);
}
