using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests.Availability;

/// <summary>Compares estimates with published availabilities that were calculated by hand from the same figures.</summary>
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
    public void A_development_web_application_has_the_published_availability()
    {
        var system = CreateSharedServices();
        AddRegion(system, "", OneRegion);
        system.AddDependency("web", "App Service");
        Assert.Equal(99.616, EstimatePercent(system), 0.0005);
    }

    [Fact]
    public void A_web_application_behind_private_links_has_the_published_availability()
    {
        var system = CreateSharedServices();
        AddRegion(system, "", [.. OneRegion, .. Network]);
        system.AddDependency("web", "App Service");
        Assert.Equal(99.546, EstimatePercent(system), 0.0005);
    }

    [Fact]
    public void Two_regions_share_the_front_door_and_the_directory()
    {
        var system = CreateSharedServices();
        AddRegion(system, " 1", [.. OneRegion, .. Network]);
        AddRegion(system, " 2", [.. OneRegion, .. Network]);
        system.AddAlternatives(1, "web", "App Service 1", "App Service 2");

        // The published 99.9779 % counts the two shared services once per region.
        Assert.Equal(99.9781, EstimatePercent(system), 0.00005);
        var whole = 1 - (EstimatePercent(system, "Front Door", "Entra ID") / 100);
        Assert.Equal(1 - 0.995658, Math.Sqrt(whole), 0.0000005);
    }

    [Theory]
    [InlineData(1, 0.99)]
    [InlineData(2, 0.99)]
    [InlineData(5, 0.9)]
    public void A_shared_component_limits_the_benefit_of_redundancy(int instances, double each)
    {
        // M. Brooker: A = D (1 - (1 - a)^N).
        const double Shared = 0.999;
        var system = new SystemBuilder()
            .AddComponent(CreateRoute("web"))
            .AddComponent(
                WithAvailability(CreateComponent("service") with { Instances = Count.FromExact(instances) }, 100 * each)
            )
            .AddComponent(WithAvailability(CreateComponent("shared"), 100 * Shared))
            .AddDependency("web", "service")
            .AddDependency("web", "shared")
            .AddEntryPoint("web");
        Assert.Equal(100 * Shared * (1 - Math.Pow(1 - each, instances)), EstimatePercent(system), 1e-9);
    }

    [Theory]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    [InlineData(1000, 990)]
    public void The_availability_of_k_of_n_instances_is_computed_correctly(int instances, int required)
    {
        const double Each = 0.995;
        var system = new SystemBuilder()
            .AddComponent(
                WithAvailability(
                    CreateComponent("quorum") with
                    {
                        Instances = Count.FromExact(instances),
                        Required = Count.FromExact(required),
                    },
                    100 * Each
                )
            )
            .AddEntryPoint("quorum");
        double up = 0,
            ways = 1;
        for (var down = 0; down <= instances - required; down++)
        {
            up += ways * Math.Pow(Each, instances - down) * Math.Pow(1 - Each, down);
            ways *= (instances - down) / (down + 1.0);
        }

        Assert.Equal(100 * up, EstimatePercent(system), 1e-9);
    }

    internal static Component WithAvailability(Component component, double percent, bool isOfOneInstance = true) =>
        component with
        {
            Availability = new StatedAvailability(percent, false, isOfOneInstance, null, new SourcePosition("spof.yml", 3)),
        };

    internal static Component CreateRoute(string id) => CreateComponent(id) with { Kind = ComponentKind.Route, CanFail = false };

    private static SystemBuilder CreateSharedServices() =>
        new SystemBuilder()
            .AddComponent(CreateRoute("web"))
            .AddComponent(WithAvailability(CreateComponent("Front Door"), 99.99))
            .AddComponent(WithAvailability(CreateComponent("Entra ID"), 99.99))
            .AddDependency("web", "Front Door")
            .AddDependency("web", "Entra ID")
            .AddEntryPoint("web");

    private static void AddRegion(SystemBuilder system, string name, (string Name, double Percent)[] parts)
    {
        foreach (var part in parts)
        {
            system.AddComponent(WithAvailability(CreateComponent(part.Name + name), part.Percent));
            if (part.Name != OneRegion[0].Name)
            {
                system.AddDependency(OneRegion[0].Name + name, part.Name + name);
            }
        }
    }

    private static double EstimatePercent(SystemBuilder system, params string[] perfect)
    {
        var target = system.Build().Targets[0];
        target = target with
        {
            Components = [.. target.Components.Select(c => perfect.Contains(c.Id) ? WithAvailability(c, 100) : c)],
        };
        var index = new TargetIndex(target);
        var answers = AvailabilityAnalysis.Estimate(index, AvailabilityDefaults.Default).EntryPoints;
        Assert.Equal(
            answers.ToDictionary(e => (e.EntryPointId, e.Mode), e => e.Percent!.Value),
            new AvailabilityEstimateCache(
                index,
                AvailabilityDefaults.Default,
                TestContext.Current.CancellationToken
            ).BaselinePercentages
        );
        return answers[0].Percent!.Value;
    }
}
