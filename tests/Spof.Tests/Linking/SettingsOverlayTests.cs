using System.Collections.Immutable;
using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class SettingsOverlayTests
{
    private static readonly SourcePosition At = new("spof.yml", 5);

    [Fact]
    public void Configured_replicas_and_failover_resolve_unknown_values()
    {
        var db = TestModels.CreateWorkload("db", 3, containers: TestModels.CreateContainer("db", "postgres:17"));
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = db.Id,
                    Replicas = 2,
                    Failover = FailoverKind.Automatic,
                    At = At,
                },
            ],
        };

        var component = TestModels.Link(settings, TestModels.CreateCluster([db])).GetComponent(db.Id);
        Assert.Equal(Count.FromExact(2), component.Instances);
        Assert.Equal((FailoverKind.Automatic, ReplicationStyle.PrimaryReplica), (component.Failover.Kind, component.Replication));
        Assert.DoesNotContain(component.Unknowns, u => u.What == "replication");
        Assert.Contains(component.Evidence, e => e.At == At);
    }

    [Theory]
    [InlineData(1, 99.95, 99.9, 99.95, false, true)]
    [InlineData(3, null, 99.9, 99.9, true, false)]
    public void A_configured_availability_overrides_an_SLA_and_applies_per_instance_where_instances_exist(
        int replicas,
        double? availability,
        double? sla,
        double percent,
        bool isSla,
        bool isOfOne
    )
    {
        var db = TestModels.CreateWorkload("db", replicas);
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = db.Id,
                    Availability = availability,
                    Sla = sla,
                    RepairTime = TimeSpan.FromHours(4),
                    At = At,
                },
            ],
        };
        Assert.Equal(
            new StatedAvailability(percent, isSla, isOfOne, 240, At),
            TestModels.Link(settings, TestModels.CreateCluster([db])).GetComponent(db.Id).Availability
        );
    }

    [Fact]
    public void A_link_can_be_made_soft_removed_or_added()
    {
        var cache = TestModels.CreateWorkload("cache", containers: TestModels.CreateContainer("cache", "redis:7"));
        var db = TestModels.CreateWorkload("db", containers: TestModels.CreateContainer("db", "postgres:17"));
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("CACHE", "redis://cache"))
        );
        var cluster = TestModels.CreateCluster([cache, db, front], [TestModels.CreateService("cache", cache)]);

        DeploymentTarget With(string to, DependencyStrength? strength) =>
            TestModels.Link(new SpofSettings { Links = [new LinkSetting(front.Id, to, strength, null, At)] }, cluster);

        Assert.Equal(
            DependencyStrength.Soft,
            Assert.Single(With("k8s:shop/Service/cache", DependencyStrength.Soft).GetDependenciesFrom(front.Id)).Strength
        );
        Assert.Empty(With(cache.Id, null).GetDependenciesFrom(front.Id));
        Assert.Contains(With(db.Id, DependencyStrength.Hard).GetDependenciesFrom(front.Id), d => d.Targets.Contains(db.Id));
    }

    [Theory]
    [InlineData("host:new.example.org", ComponentKind.ThirdParty)]
    [InlineData("host:db.corp.internal", ComponentKind.Workload)]
    public void A_link_to_an_external_host_that_the_scan_did_not_find_adds_the_host(string host, ComponentKind kind)
    {
        var front = TestModels.CreateWorkload("front");
        var target = TestModels.Link(
            new SpofSettings { Links = [new LinkSetting("front", host, DependencyStrength.Hard, null, At)] },
            TestModels.CreateCluster([front])
        );

        Assert.Equal([host], Assert.Single(target.GetDependenciesFrom(front.Id)).Targets);
        Assert.Equal((kind, At), (target.GetComponent(host).Kind, target.GetComponent(host).Evidence[0].At));
    }

    [Fact]
    public void A_link_that_removes_an_edge_or_has_no_caller_adds_no_host()
    {
        var front = TestModels.CreateWorkload("front");
        LinkSetting[] links =
        [
            new("front", "host:new.example.org", null, null, At),
            new("nobody", "host:new.example.org", DependencyStrength.Hard, null, At),
        ];
        Assert.All(links, link =>
            Assert.Equal(
                [front.Id],
                TestModels
                    .Link(new SpofSettings { Links = [link] }, TestModels.CreateCluster([front]))
                    .Components.Select(c => c.Id)
            )
        );
    }

    [Fact]
    public void A_setting_for_an_ignored_node_or_a_domain_gets_an_explanatory_remark()
    {
        var front = TestModels.CreateWorkload("front");
        var cache = TestModels.CreateWorkload("cache");
        var ignoring = new SourcePosition("spof.yml", 2);
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = "cache",
                    IsIgnored = true,
                    At = ignoring,
                },
                new NodeSetting
                {
                    NodePattern = "front",
                    Domains = ImmutableSortedDictionary<FailureDomainKind, ImmutableArray<string>>.Empty.Add(
                        FailureDomainKind.Zone,
                        ["eu-1a"]
                    ),
                    At = At,
                },
                new NodeSetting
                {
                    NodePattern = "eu-1a",
                    Replicas = 2,
                    At = At,
                },
            ],
            Links = [new LinkSetting("front", "cache", DependencyStrength.Soft, null, At)],
        };

        Assert.Equal(
            [
                "'links' to 'cache' matches only a component that 'ignore' excludes (spof.yml:2)",
                "'nodes' match 'eu-1a' is a failure domain; name a component here, and use 'domains' to place it",
            ],
            GetRemarks(settings, TestModels.CreateCluster([front, cache])).Select(r => r.Text).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void A_link_to_several_alternatives_of_one_edge_is_applied_once()
    {
        var (a, b) = (
            TestModels.CreateWorkload("cache-a", containers: TestModels.CreateContainer("c", "redis:7")),
            TestModels.CreateWorkload("cache-b", containers: TestModels.CreateContainer("c", "redis:7"))
        );
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("CACHE", "redis://cache-a,cache-b"))
        );
        var cluster = TestModels.CreateCluster(
            [a, b, front],
            [TestModels.CreateService("cache-a", a), TestModels.CreateService("cache-b", b)]
        );
        var settings = new SpofSettings
        {
            Links = [new LinkSetting(front.Id, "k8s:shop/Deployment/cache-*", DependencyStrength.Soft, null, At)],
        };

        var edge = Assert.Single(TestModels.Link(settings, cluster).GetDependenciesFrom(front.Id));
        Assert.Equal((2, DependencyStrength.Soft), (edge.Targets.Length, edge.Strength));
        Assert.Single(edge.Evidence, e => e.At == At);
    }

    [Fact]
    public void An_ignored_node_is_removed_with_its_edges()
    {
        var cache = TestModels.CreateWorkload("cache", containers: TestModels.CreateContainer("cache", "redis:7"));
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("CACHE", "redis://cache"))
        );
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = "k8s:shop/*/cache",
                    IsIgnored = true,
                    At = At,
                },
            ],
        };
        var target = TestModels.Link(
            settings,
            TestModels.CreateCluster([cache, front], [TestModels.CreateService("cache", cache)])
        );

        Assert.Equal([front.Id], target.Components.Select(c => c.Id));
        Assert.Empty(target.Dependencies);
    }

    [Fact]
    public void An_ignored_public_node_is_not_an_entry_point()
    {
        var edge = TestModels.CreateWorkload("edge");
        var front = TestModels.CreateWorkload("front");
        var (service, door) = (TestModels.CreateService("edge", edge), TestModels.CreateService("front", front));
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = edge.Id,
                    IsIgnored = true,
                    At = At,
                },
            ],
        };
        var target = TestModels.Link(
            settings,
            TestModels.CreateCluster([edge, front], [service, door]) with
            {
                Exposures =
                [
                    new ExposureDeclaration(service.Id, ExposureKind.LoadBalancer, service.Id, 80, TestModels.CreateEvidence()),
                    new ExposureDeclaration(door.Id, ExposureKind.LoadBalancer, door.Id, 80, TestModels.CreateEvidence()),
                ],
            }
        );

        Assert.Equal([door.Id], target.EntryPoints.Select(e => e.Id));
    }

    [Fact]
    public void Instances_are_distributed_over_the_configured_zones()
    {
        var db = TestModels.CreateWorkload("db", 3, containers: TestModels.CreateContainer("db", "postgres:17"));
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = db.Id,
                    Domains = new Dictionary<FailureDomainKind, System.Collections.Immutable.ImmutableArray<string>>
                    {
                        [FailureDomainKind.Zone] = ["a", "b"],
                    }.ToSorted(),
                    At = At,
                },
            ],
        };

        var placement = TestModels
            .Link(settings, TestModels.CreateCluster([db]))
            .GetComponent(db.Id)
            .Placements.Single(p => p.Kind == FailureDomainKind.Zone);
        Assert.Equal([new DomainShare("domain:zone/a", 2), new DomainShare("domain:zone/b", 1)], placement.Shares);
    }

    [Theory]
    [InlineData(FallbackKind.Cache, DependencyStrength.Soft)]
    [InlineData(FallbackKind.Queue, DependencyStrength.Soft)]
    [InlineData(FallbackKind.Alternate, DependencyStrength.Soft)]
    [InlineData(FallbackKind.None, DependencyStrength.Hard)]
    public void A_configured_fallback_determines_the_strength_of_the_dependency(
        FallbackKind fallback,
        DependencyStrength strength
    )
    {
        var project = TestModels.CreateProject(
            "Front",
            ProjectKind.Web,
            TestModels.CreateUrlDependency("https://api.stripe.com/v1")
        );
        var front = TestModels.CreateWorkload("front", containers: TestModels.CreateContainer("front", "acme/front:1"));
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = "api.stripe.com",
                    Fallback = fallback,
                    At = At,
                },
            ],
        };
        var system = Linker.Link(
            new CodeModel { Projects = [project] },
            new ManifestModel { Targets = [TestModels.CreateCluster([front])] },
            new LinkOptions { SystemName = "shop", Settings = settings }
        );

        var edge = Assert.Single(system.Targets[0].Dependencies, d => d.Targets.Contains("host:api.stripe.com"));
        Assert.Equal(strength, edge.Strength);
        Assert.Contains(edge.Evidence, e => e.At == At);
        Assert.Equal(fallback != FallbackKind.None, !system.Targets[0].Programs.Single().DeniedDependencies.IsEmpty);
    }

    [Fact]
    public void A_fallback_for_one_of_two_alternatives_leaves_the_edge_unchanged()
    {
        var (a, b) = (
            TestModels.CreateWorkload("cache-a", containers: TestModels.CreateContainer("c", "redis:7")),
            TestModels.CreateWorkload("cache-b", containers: TestModels.CreateContainer("c", "redis:7"))
        );
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("CACHE", "redis://cache-a,cache-b"))
        );
        var cluster = TestModels.CreateCluster(
            [a, b, front],
            [TestModels.CreateService("cache-a", a), TestModels.CreateService("cache-b", b)]
        );
        DeploymentTarget With(params string[] names) =>
            TestModels.Link(
                new SpofSettings
                {
                    Nodes =
                    [
                        .. names.Select(n => new NodeSetting
                        {
                            NodePattern = n,
                            Fallback = FallbackKind.Cache,
                            At = At,
                        }),
                    ],
                },
                cluster
            );

        var edge = Assert.Single(With("cache-a").GetDependenciesFrom(front.Id));
        Assert.Equal((2, DependencyStrength.Hard), (edge.Targets.Length, edge.Strength));
        Assert.Equal(DependencyStrength.Soft, Assert.Single(With("cache-a", "cache-b").GetDependenciesFrom(front.Id)).Strength);
    }

    [Theory]
    [InlineData("db", null)]
    [InlineData("StatefulSet/db", null)]
    [InlineData("k8s:shop/*/db", null)]
    [InlineData("bd", "'nodes' match 'bd' matches nothing")]
    [InlineData(
        "k8s:shop/Deployment/db",
        "'nodes' match 'k8s:shop/Deployment/db' matches nothing; did you mean 'k8s:shop/StatefulSet/db'?"
    )]
    [InlineData("k8s:blog/*", "'nodes' match 'k8s:blog/*' matches nothing")]
    public void A_node_is_matched_by_id_name_suffix_or_pattern_and_no_match_adds_a_remark(string match, string? reason)
    {
        var db = TestModels.CreateWorkload(
            "db",
            kind: "StatefulSet",
            containers: TestModels.CreateContainer("db", "postgres:17")
        );
        var remark = GetRemarks(
                new SpofSettings
                {
                    Nodes =
                    [
                        new NodeSetting
                        {
                            NodePattern = match,
                            Sla = 99.9,
                            At = At,
                        },
                    ],
                },
                TestModels.CreateCluster([db])
            )
            .SingleOrDefault();
        Assert.Equal(reason, remark?.Text);
        Assert.True(remark is null || (remark.IsError && remark.At == At));
    }

    [Fact]
    public void Both_ends_of_a_link_and_the_path_of_an_entry_point_must_exist()
    {
        var (front, db) = (
            TestModels.CreateWorkload("front"),
            TestModels.CreateWorkload("db", containers: TestModels.CreateContainer("db", "postgres:17"))
        );
        var service = TestModels.CreateService("front", front);
        var settings = new SpofSettings
        {
            Links = [new LinkSetting("front", "dbb", DependencyStrength.Soft, null, At)],
            EntryPoints =
            [
                new EntryPointSetting("shop", service.Id, "/cart", null, null, null, At),
                new EntryPointSetting("admin", "k8s:shop/Ingress/admin", null, null, null, null, At),
            ],
        };
        var cluster = TestModels.CreateCluster([front, db], [service]) with
        {
            Exposures =
            [
                new ExposureDeclaration(service.Id, ExposureKind.LoadBalancer, service.Id, 80, TestModels.CreateEvidence()),
            ],
        };

        Assert.Equal(
            [
                "'entryPoints' admin: 'k8s:shop/Ingress/admin' matches nothing",
                "'entryPoints' shop: 'k8s:shop/Service/front' has no path '/cart'",
                "'links' to 'dbb' matches nothing; did you mean 'k8s:shop/Deployment/db'?",
            ],
            GetRemarks(settings, cluster).Select(r => r.Text).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void An_entry_point_is_found_by_the_name_that_its_service_and_its_workload_share()
    {
        var (front, service, target) = CreateExposedWorkload("shop");
        var settings = new SpofSettings { EntryPoints = [new EntryPointSetting("home", "front", null, 0, null, null, At)] };
        var entry = Assert.Single(TestModels.Link(settings, target).EntryPoints);
        Assert.Equal(("home", service.Id, front.Id, 0), (entry.Name, entry.Id, entry.ComponentId, entry.Tier));
    }

    [Fact]
    public void An_ambiguous_name_is_an_error_that_lists_the_matching_nodes()
    {
        var (a, b) = (TestModels.CreateWorkload("db", scope: "blog"), TestModels.CreateWorkload("db", scope: "shop"));
        var problem = Assert.Throws<SettingsException>(() =>
            TestModels.Link(
                new SpofSettings
                {
                    Nodes =
                    [
                        new NodeSetting
                        {
                            NodePattern = "db",
                            Replicas = 2,
                            At = At,
                        },
                    ],
                },
                TestModels.CreateCluster([a, b])
            )
        );
        Assert.Equal(
            $"spof.yml:5: 'db' matches several components of k8s: {a.Id}, {b.Id}; specify one by its id",
            problem.Message
        );
        Assert.Throws<SettingsException>(() =>
            TestModels.Link(
                new SpofSettings { EntryPoints = [new EntryPointSetting("home", "db", null, 0, null, null, At)] },
                TestModels.CreateCluster([a, b])
            )
        );
    }

    [Fact]
    public void Entry_points_with_the_same_name_in_two_namespaces_are_distinguished()
    {
        var (_, _, shop) = CreateExposedWorkload("shop");
        var (_, _, blog) = CreateExposedWorkload("blog");
        var both = shop with
        {
            Workloads = [.. shop.Workloads, .. blog.Workloads],
            Names = [.. shop.Names, .. blog.Names],
            Exposures = [.. shop.Exposures, .. blog.Exposures],
        };
        Assert.Equal(
            ["blog/front", "shop/front"],
            TestModels.Link(both).EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal)
        );
        Assert.Equal(["front"], TestModels.Link(shop).EntryPoints.Select(e => e.Name));
    }

    private static (WorkloadDeclaration Front, HostNameDeclaration Service, TargetDeclaration Target) CreateExposedWorkload(
        string scope
    )
    {
        var front = TestModels.CreateWorkload("front", scope: scope);
        var service = TestModels.CreateService("front", front);
        return (
            front,
            service,
            TestModels.CreateCluster([front], [service]) with
            {
                Exposures =
                [
                    new ExposureDeclaration(service.Id, ExposureKind.LoadBalancer, service.Id, 80, TestModels.CreateEvidence()),
                ],
            }
        );
    }

    private static IEnumerable<SettingRemark> GetRemarks(SpofSettings settings, TargetDeclaration target) =>
        Linker
            .Link(
                new CodeModel(),
                new ManifestModel { Targets = [target] },
                new LinkOptions { SystemName = "shop", Settings = settings }
            )
            .Remarks;

    [Theory]
    [InlineData("k8s:shop/*", "k8s:shop/Deployment/a", true)]
    [InlineData("*/a", "k8s:shop/Deployment/a", true)]
    [InlineData("k8s:*/a", "k8s:shop/Deployment/ab", false)]
    [InlineData("k8s:shop/Deployment/a", "k8s:shop/Deployment/a", true)]
    [InlineData("a*a", "a", false)]
    public void A_wildcard_matches_any_sequence_of_characters(string pattern, string id, bool matches) =>
        Assert.Equal(matches, IdPattern.Matches(pattern, id));
}

internal static class SortedExtensions
{
    public static System.Collections.Immutable.ImmutableSortedDictionary<
        FailureDomainKind,
        System.Collections.Immutable.ImmutableArray<string>
    > ToSorted(this Dictionary<FailureDomainKind, System.Collections.Immutable.ImmutableArray<string>> map) =>
        System.Collections.Immutable.ImmutableSortedDictionary.CreateRange(map);
}
