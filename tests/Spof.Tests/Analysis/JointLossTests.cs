using Spof.Analysis.Tests.Oracle;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class JointLossTests
{
    private static CommonCauseFailure GetJointFailure(SystemBuilder system, CommonFailureCause cause, string id) =>
        system.Analyze().Targets[0].CommonCauseFailures.Single(l => l.Cause == cause && l.NodeId == id);

    private static Component CreateComponentWithImages(string id, int instances, params string[] images) =>
        CreateComponent(id) with
        {
            Instances = Count.FromExact(instances),
            SharedResources =
            [
                .. images.Select(i => new SharedWorkloadResource(
                    SharedResourceKind.Image,
                    "image:" + i,
                    i,
                    new Evidence(EvidenceLayer.Manifest, new SourcePosition("a.yaml", 1), i)
                )),
            ],
        };

    [Fact]
    public void A_zone_failure_takes_down_only_components_that_are_not_spread()
    {
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Zone, "a")
            .AddDomain(FailureDomainKind.Zone, "b")
            .AddComponent("one", 2, placements: CreatePlacement(FailureDomainKind.Zone, ("a", 2)))
            .AddComponent("two", 2, placements: CreatePlacement(FailureDomainKind.Zone, ("a", 1), ("b", 1)))
            .AddEntryPoint("one")
            .AddEntryPoint("two");
        var zone = GetJointFailure(system, CommonFailureCause.Zone, "domain:zone/a");
        Assert.Equal(["one"], zone.TakesDown);
        Assert.Equal(["entry:one"], zone.Stops);
        Assert.Empty(GetJointFailure(system, CommonFailureCause.Zone, "domain:zone/b").Stops);
    }

    [Fact]
    public void A_provider_failure_takes_down_all_its_components_and_changes_no_estimate()
    {
        var system = new SystemBuilder()
            .AddDomain(FailureDomainKind.Provider, "azure")
            .AddDomain(FailureDomainKind.Provider, "aws")
            .AddComponent("web", 2, placements: CreatePlacement(FailureDomainKind.Provider, ("azure", 2)))
            .AddComponent("spare", 2, placements: CreatePlacement(FailureDomainKind.Provider, ("azure", 1), ("aws", 1)))
            .AddEntryPoint("web")
            .AddEntryPoint("spare");
        Assert.Equal(["entry:web"], GetJointFailure(system, CommonFailureCause.Provider, "domain:provider/azure").Stops);
        Assert.Empty(system.Analyze().Findings.Where(f => f.Class == FailureClass.Provider));
    }

    [Fact]
    public void A_bad_image_takes_down_every_instance_that_runs_it()
    {
        var system = new SystemBuilder()
            .AddComponent(CreateComponentWithImages("one", 5, "base:1"))
            .AddComponent(CreateComponentWithImages("two", 5, "base:1"))
            .AddComponent(CreateComponentWithImages("three", 5, "other:1"))
            .AddEntryPoint("one")
            .AddEntryPoint("two")
            .AddEntryPoint("three");
        var image = GetJointFailure(system, CommonFailureCause.BadDeployment, "image:base:1");
        Assert.Equal(["one", "two"], image.TakesDown);
        Assert.Equal(["entry:one", "entry:two"], image.Stops);
    }

    [Fact]
    public void Data_loss_affects_a_replicated_store_but_not_a_cache()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("db", 3, 2, ComponentKind.Database, ReplicationStyle.Quorum)
            .AddComponent("cache", kind: ComponentKind.Cache)
            .AddDependency("web", "db")
            .AddDependency("web", "cache")
            .AddEntryPoint("web");
        Assert.Equal(["entry:web"], GetJointFailure(system, CommonFailureCause.DataLoss, "db").Stops);
        Assert.DoesNotContain(system.Analyze().Targets[0].CommonCauseFailures, l => l.NodeId == "cache");
    }

    [Fact]
    public void A_soft_dependency_degrades_and_a_write_dependency_fails_only_writes()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddThirdParty("mail.example.com")
            .AddThirdParty("pay.example.com")
            .AddDependency("web", "host:mail.example.com", DependencyStrength.Soft)
            .AddDependency("web", "host:pay.example.com", access: AccessModes.Write)
            .AddEntryPoint("web");
        var mail = GetJointFailure(system, CommonFailureCause.ThirdParty, "host:mail.example.com");
        Assert.Equal((0, 1), (mail.Stops.Length, mail.Degrades.Length));
        Assert.True(GetJointFailure(system, CommonFailureCause.ThirdParty, "host:pay.example.com").OnlyWrites);
    }

    [Fact]
    public void The_table_matches_a_simulation_of_each_failure()
    {
        for (var seed = 0; seed < 300; seed++)
        {
            var target = RandomSystems.Create(seed);
            var system = new SystemModel
            {
                Name = "random",
                Environment = "Production",
                Targets = [target],
            };
            foreach (
                var loss in SystemAnalyzer
                    .Analyze(
                        system,
                        new AnalysisOptions
                        {
                            MaxOrder = 1,
                            ShouldEstimateAvailability = false,
                            ShouldRecommendFixes = false,
                        },
                        TestContext.Current.CancellationToken
                    )
                    .Targets[0]
                    .CommonCauseFailures.Where(l =>
                        l.Cause
                            is CommonFailureCause.Host
                                or CommonFailureCause.Zone
                                or CommonFailureCause.Region
                                or CommonFailureCause.ThirdParty
                    )
            )
            {
                var tried = FailureSimulator.SimulateFailure(system, target.Id, [loss.NodeId]);
                Assert.Equal(tried.DownEntryPointIds.Order(), loss.Stops.Order());
            }
        }
    }
}
