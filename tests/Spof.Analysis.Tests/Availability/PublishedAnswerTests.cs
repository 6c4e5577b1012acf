using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Availability;

/// <summary>Availabilities that others have worked out by hand, from the same figures.</summary>
public sealed class PublishedAnswerTests
{
    private static readonly (string Name, double Percent)[] OneRegion =
    [
        ("App Service", 99.95),
        ("Redis", 99.9),
        ("SQL", 99.995),
        ("Storage", 99.9),
        ("Key Vault", 99.99),
        ("App Configuration", 99.9),
    ];

    private static readonly (string Name, double Percent)[] Network =
    [
        ("Private DNS", 100),
        .. Enumerable.Range(1, 7).Select(i => ($"Private Link {i}", 99.99)),
    ];

    [Fact]
    public void A_web_application_in_a_development_environment()
    {
        var system = Shared();
        Region(system, "", OneRegion);
        system.Needs("web", "App Service");
        Assert.Equal(99.616, Percent(system), 0.0005);
    }

    [Fact]
    public void The_same_behind_private_links()
    {
        var system = Shared();
        Region(system, "", [.. OneRegion, .. Network]);
        system.Needs("web", "App Service");
        Assert.Equal(99.546, Percent(system), 0.0005);
    }

    [Fact]
    public void Two_regions_share_the_front_door_and_the_directory()
    {
        var system = Shared();
        Region(system, " 1", [.. OneRegion, .. Network]);
        Region(system, " 2", [.. OneRegion, .. Network]);
        system.NeedsOf(1, "web", "App Service 1", "App Service 2");

        // The published 99.9779 % counts the two shared services once per region.
        Assert.Equal(99.9781, Percent(system), 0.00005);
        var whole = 1 - (Percent(system, "Front Door", "Entra ID") / 100);
        Assert.Equal(1 - 0.995658, Math.Sqrt(whole), 0.0000005);
    }

    [Theory]
    [InlineData(1, 0.99)]
    [InlineData(2, 0.99)]
    [InlineData(5, 0.9)]
    public void A_shared_component_caps_what_redundancy_wins(int instances, double each)
    {
        // M. Brooker: A = D (1 - (1 - a)^N).
        const double Shared = 0.999;
        var system = new SystemBuilder()
            .Component(Route("web"))
            .Component(Stated(Made("service") with { Instances = Count.Exactly(instances) }, 100 * each))
            .Component(Stated(Made("shared"), 100 * Shared))
            .Needs("web", "service")
            .Needs("web", "shared")
            .Entry("web");
        Assert.Equal(100 * Shared * (1 - Math.Pow(1 - each, instances)), Percent(system), 1e-9);
    }

    [Theory]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    [InlineData(1000, 990)]
    public void So_many_of_n_instances_are_needed(int instances, int required)
    {
        const double Each = 0.995;
        var system = new SystemBuilder()
            .Component(
                Stated(
                    Made("quorum") with
                    {
                        Instances = Count.Exactly(instances),
                        Required = Count.Exactly(required),
                    },
                    100 * Each
                )
            )
            .Entry("quorum");
        double up = 0,
            ways = 1;
        for (var down = 0; down <= instances - required; down++)
        {
            up += ways * Math.Pow(Each, instances - down) * Math.Pow(1 - Each, down);
            ways *= (instances - down) / (down + 1.0);
        }

        Assert.Equal(100 * up, Percent(system), 1e-9);
    }

    internal static Component Stated(Component component, double percent, bool isOfOneInstance = true) =>
        component with
        {
            Availability = new StatedAvailability(percent, false, isOfOneInstance, null, new SourcePosition("spof.yml", 3)),
        };

    internal static Component Route(string id) => Made(id) with { Kind = ComponentKind.Route, CanFail = false };

    private static SystemBuilder Shared() =>
        new SystemBuilder()
            .Component(Route("web"))
            .Component(Stated(Made("Front Door"), 99.99))
            .Component(Stated(Made("Entra ID"), 99.99))
            .Needs("web", "Front Door")
            .Needs("web", "Entra ID")
            .Entry("web");

    private static void Region(SystemBuilder system, string name, (string Name, double Percent)[] parts)
    {
        foreach (var part in parts)
        {
            system.Component(Stated(Made(part.Name + name), part.Percent));
            if (part.Name != OneRegion[0].Name)
            {
                system.Needs(OneRegion[0].Name + name, part.Name + name);
            }
        }
    }

    private static double Percent(SystemBuilder system, params string[] perfect)
    {
        var target = system.Build().Targets[0];
        target = target with { Components = [.. target.Components.Select(c => perfect.Contains(c.Id) ? Stated(c, 100) : c)] };
        var index = new TargetIndex(target);
        var answers = AvailabilityAnalysis.Estimate(index, AvailabilityFigures.Default).EntryPoints;
        Assert.Equal(
            answers.ToDictionary(e => (e.EntryPointId, e.Mode), e => e.Percent!.Value),
            new KeptEstimates(index, AvailabilityFigures.Default, TestContext.Current.CancellationToken).Today
        );
        return answers[0].Percent!.Value;
    }
}
