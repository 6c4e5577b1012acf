using Spof.Analysis.Tests.Oracle;
using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class JointLossTests
{
    private static JointLoss Row(SystemBuilder system, JointCause cause, string id) =>
        system.Analyse().Targets[0].JointLosses.Single(l => l.Cause == cause && l.NodeId == id);

    private static Component Using(string id, int instances, params string[] images) =>
        Made(id) with
        {
            Instances = Count.Exactly(instances),
            SharedParts =
            [
                .. images.Select(i => new SharedPart(
                    SharedPartKind.Image,
                    "image:" + i,
                    i,
                    new Evidence(EvidenceLayer.Manifest, new SourcePosition("a.yaml", 1), i)
                )),
            ],
        };

    [Fact]
    public void A_zone_takes_what_runs_only_there_and_spares_what_is_spread()
    {
        var system = new SystemBuilder()
            .Domain(DomainKind.Zone, "a")
            .Domain(DomainKind.Zone, "b")
            .Component("one", 2, placements: In(DomainKind.Zone, ("a", 2)))
            .Component("two", 2, placements: In(DomainKind.Zone, ("a", 1), ("b", 1)))
            .Entry("one")
            .Entry("two");
        var zone = Row(system, JointCause.Zone, "domain:zone/a");
        Assert.Equal(["one"], zone.TakesDown);
        Assert.Equal(["entry:one"], zone.Stops);
        Assert.Empty(Row(system, JointCause.Zone, "domain:zone/b").Stops);
    }

    [Fact]
    public void A_provider_takes_all_that_runs_with_it_and_changes_no_estimate()
    {
        var system = new SystemBuilder()
            .Domain(DomainKind.Provider, "azure")
            .Domain(DomainKind.Provider, "aws")
            .Component("web", 2, placements: In(DomainKind.Provider, ("azure", 2)))
            .Component("spare", 2, placements: In(DomainKind.Provider, ("azure", 1), ("aws", 1)))
            .Entry("web")
            .Entry("spare");
        Assert.Equal(["entry:web"], Row(system, JointCause.Provider, "domain:provider/azure").Stops);
        Assert.Empty(system.Analyse().Findings.Where(f => f.Class == FailureClass.Provider));
    }

    [Fact]
    public void A_bad_image_takes_every_instance_of_all_that_run_it()
    {
        var system = new SystemBuilder()
            .Component(Using("one", 5, "base:1"))
            .Component(Using("two", 5, "base:1"))
            .Component(Using("three", 5, "other:1"))
            .Entry("one")
            .Entry("two")
            .Entry("three");
        var image = Row(system, JointCause.BadDeployment, "image:base:1");
        Assert.Equal(["one", "two"], image.TakesDown);
        Assert.Equal(["entry:one", "entry:two"], image.Stops);
    }

    [Fact]
    public void Replicas_do_not_save_the_data_of_a_store_but_a_cache_has_none_to_lose()
    {
        var system = new SystemBuilder()
            .Component("web")
            .Component("db", 3, 2, ComponentKind.Database, ReplicationStyle.Quorum)
            .Component("cache", kind: ComponentKind.Cache)
            .Needs("web", "db")
            .Needs("web", "cache")
            .Entry("web");
        Assert.Equal(["entry:web"], Row(system, JointCause.DataLoss, "db").Stops);
        Assert.DoesNotContain(system.Analyse().Targets[0].JointLosses, l => l.NodeId == "cache");
    }

    [Fact]
    public void What_is_needed_softly_degrades_and_what_only_writers_need_stops_only_writes()
    {
        var system = new SystemBuilder()
            .Component("web")
            .ThirdParty("mail.example.com")
            .ThirdParty("pay.example.com")
            .Needs("web", "host:mail.example.com", Strength.Soft)
            .Needs("web", "host:pay.example.com", access: Access.Write)
            .Entry("web");
        var mail = Row(system, JointCause.ThirdParty, "host:mail.example.com");
        Assert.Equal((0, 1), (mail.Stops.Length, mail.Degrades.Length));
        Assert.True(Row(system, JointCause.ThirdParty, "host:pay.example.com").OnlyWrites);
    }

    [Fact]
    public void The_table_says_what_trying_the_loss_says()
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
                    .Analyse(
                        system,
                        new AnalysisOptions
                        {
                            MaxOrder = 1,
                            Availability = false,
                            Advice = false,
                        },
                        TestContext.Current.CancellationToken
                    )
                    .Targets[0]
                    .JointLosses.Where(l =>
                        l.Cause is JointCause.Host or JointCause.Zone or JointCause.Region or JointCause.ThirdParty
                    )
            )
            {
                var tried = WhatIf.Lose(system, target.Id, [loss.NodeId]);
                Assert.Equal(tried.Stops.Order(), loss.Stops.Order());
            }
        }
    }
}
