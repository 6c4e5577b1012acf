using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class EntryPointTests
{
    private static RouteDeclaration CreateRoute(
        string id,
        string? via,
        string backend,
        string? path = null,
        bool isPublic = false,
        int? port = null
    ) =>
        new()
        {
            Id = id,
            ProxyWorkloadId = via,
            Path = path,
            IsPublic = isPublic,
            ListenPort = port,
            Backends =
            [
                new BackendDeclaration(
                    new EndpointAddress(backend),
                    "shop",
                    false,
                    TestModels.CreateEvidence("backend " + backend)
                ),
            ],
            At = TestModels.CreateEvidence(path ?? id),
        };

    [Fact]
    public void Each_location_behind_a_public_proxy_is_a_separate_entry_point()
    {
        var edge = TestModels.CreateWorkload("edge", containers: TestModels.CreateContainer("edge", "nginx:1"));
        var orders = TestModels.CreateWorkload("orders");
        var catalogue = TestModels.CreateWorkload("catalogue");
        var service = TestModels.CreateService("edge", edge);
        var target = TestModels.Link(
            TestModels.CreateCluster(
                [edge, orders, catalogue],
                [service, TestModels.CreateService("orders", orders), TestModels.CreateService("catalogue", catalogue)]
            ) with
            {
                Routes =
                [
                    CreateRoute(edge.Id + "#/orders", edge.Id, "orders", "/orders"),
                    CreateRoute(edge.Id + "#/catalogue", edge.Id, "catalogue", "/catalogue"),
                ],
                Exposures =
                [
                    new ExposureDeclaration(
                        service.Id,
                        ExposureKind.LoadBalancer,
                        service.Id,
                        80,
                        TestModels.CreateEvidence("type: LoadBalancer")
                    ),
                ],
            }
        );

        Assert.Equal(["k8s:shop/Service/edge#/catalogue", "k8s:shop/Service/edge#/orders"], target.EntryPoints.Select(e => e.Id));
        var route = target.GetComponent(target.EntryPoints[1].ComponentId);
        Assert.False(route.CanFail);
        Assert.Equal(
            [
                [edge.Id],
                [orders.Id],
            ],
            target
                .GetDependenciesFrom(route.Id)
                .Select(d => d.Targets.ToArray())
                .Order(Comparer<string[]>.Create((a, b) => string.CompareOrdinal(a[0], b[0])))
        );
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public void A_weighted_route_requires_every_backend_and_a_failover_route_requires_one(bool isSplit, int needed)
    {
        var orders = TestModels.CreateWorkload("orders");
        var next = TestModels.CreateWorkload("next");
        var at = TestModels.CreateEvidence("backend");
        var route = CreateRoute("k8s:shop/HTTPRoute/shop#/", null, "orders", "/", isPublic: true) with
        {
            IsSplit = isSplit,
            Backends =
            [
                new BackendDeclaration(new EndpointAddress("orders"), "shop", false, at),
                new BackendDeclaration(new EndpointAddress("next"), "shop", false, at),
            ],
        };
        var target = TestModels.Link(
            TestModels.CreateCluster(
                [orders, next],
                [TestModels.CreateService("orders", orders), TestModels.CreateService("next", next)]
            ) with
            {
                Routes = [route],
            }
        );

        var behind = Assert.Single(target.GetDependenciesFrom(route.Id));
        Assert.Equal((2, needed), (behind.Targets.Length, behind.Needed));
    }

    [Fact]
    public void A_proxy_whose_routes_were_not_read_has_unknown_backends()
    {
        var edge = TestModels.CreateWorkload("edge", containers: TestModels.CreateContainer("edge", "haproxy:3"));
        var target = TestModels.Link(
            TestModels.CreateCluster([edge]) with
            {
                Unknowns =
                [
                    new UnknownFact("routes", "not in the scanned files", new SourcePosition("edge.yaml", 1))
                    {
                        UnresolvedCallerId = edge.Id,
                    },
                ],
            }
        );

        Assert.Equal((edge.Id, "edge's configuration"), Assert.Single(target.Unlinked) is var u ? (u.From, u.Text) : default);
    }

    [Theory]
    [InlineData(ExposureKind.LoadBalancer, ExposureKind.NodePort, 2)]
    [InlineData(ExposureKind.NodePort, ExposureKind.NodePort, 1)]
    [InlineData(ExposureKind.LoadBalancer, ExposureKind.LoadBalancer, 1)]
    public void A_node_port_of_a_service_behind_a_load_balancer_is_treated_as_a_debugging_port(
        ExposureKind front,
        ExposureKind desk,
        int tier
    )
    {
        var inner = TestModels.CreateWorkload("desk");
        var outer = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("DESK_URL", "http://desk"))
        );
        var (first, second) = (TestModels.CreateService("front", outer), TestModels.CreateService("desk", inner));
        var target = TestModels.Link(
            TestModels.CreateCluster([outer, inner], [first, second]) with
            {
                Exposures =
                [
                    new ExposureDeclaration(first.Id, front, first.Id, 80, TestModels.CreateEvidence()),
                    new ExposureDeclaration(second.Id, desk, second.Id, 81, TestModels.CreateEvidence()),
                ],
            }
        );

        Assert.Equal([("desk", tier), ("front", 1)], target.EntryPoints.Select(e => (e.Name, e.Tier)).Order());
    }

    [Theory]
    [InlineData("elasticsearch:7", "elasticsearch:7", false)]
    [InlineData("elasticsearch:7", "kibana:7", true)]
    public void A_public_Service_in_front_of_several_stores_is_not_an_entry_point(string one, string two, bool isEntryPoint)
    {
        var web = TestModels.CreateWorkload("web");
        var data = TestModels.CreateWorkload("data", containers: TestModels.CreateContainer("data", one));
        var other = TestModels.CreateWorkload("other", containers: TestModels.CreateContainer("other", two));
        HostNameDeclaration[] services = [TestModels.CreateService("web", web), TestModels.CreateService("search", data, other)];
        var target = TestModels.Link(
            TestModels.CreateCluster([web, data, other], services) with
            {
                Exposures =
                [
                    .. services.Select(s => new ExposureDeclaration(
                        s.Id,
                        ExposureKind.LoadBalancer,
                        s.Id,
                        80,
                        TestModels.CreateEvidence("type: LoadBalancer")
                    )),
                ],
            }
        );

        Assert.Equal(isEntryPoint, target.EntryPoints.Any(e => e.Id == "k8s:shop/Service/search"));
        Assert.Contains(target.EntryPoints, e => e.Id == "k8s:shop/Service/web");
    }

    [Fact]
    public void The_public_port_of_a_declared_ingress_controller_is_not_an_additional_entry_point()
    {
        var controller = TestModels.CreateWorkload(
            "controller",
            2,
            containers: TestModels.CreateContainer("c", "acme/ingress-nginx/controller:1")
        );
        var orders = TestModels.CreateWorkload("orders");
        var door = TestModels.CreateService("controller", controller);
        var route = CreateRoute("k8s:shop/Ingress/shop#/orders", controller.Id, "orders", "/orders", isPublic: true);
        var target = TestModels.Link(
            TestModels.CreateCluster([controller, orders], [door, TestModels.CreateService("orders", orders)]) with
            {
                Routes = [route],
                Exposures =
                [
                    new ExposureDeclaration(route.Id, ExposureKind.Ingress, route.Id, null, TestModels.CreateEvidence()),
                    new ExposureDeclaration(door.Id, ExposureKind.LoadBalancer, door.Id, 443, TestModels.CreateEvidence()),
                ],
            }
        );

        Assert.Equal([route.Id], target.EntryPoints.Select(e => e.Id));
    }

    private static TargetDeclaration CreateTargetWithPublishedPorts(WorkloadDeclaration workload, params int[] ports) =>
        TestModels.CreateCluster([workload]) with
        {
            Kind = TargetKind.Compose,
            Exposures =
            [
                .. ports.Select(p => new ExposureDeclaration(
                    $"{workload.Id}#:{p}",
                    ExposureKind.PublishedPort,
                    workload.Id,
                    p,
                    TestModels.CreateEvidence($"ports: {p}", line: p)
                )),
            ],
        };

    [Fact]
    public void Two_ports_of_one_workload_are_one_entry_point_with_both_as_evidence()
    {
        var front = TestModels.CreateWorkload("front");

        var entry = Assert.Single(TestModels.Link(CreateTargetWithPublishedPorts(front, 8080, 443)).EntryPoints);

        Assert.Equal(front.Id + "#:8080", entry.Id);
        Assert.Equal([8080, 443], entry.Evidence.Select(e => e.At.Line));
    }

    [Fact]
    public void A_port_named_in_the_settings_stays_a_separate_entry_point()
    {
        var front = TestModels.CreateWorkload("front");
        var settings = new SpofSettings
        {
            EntryPoints = [new EntryPointSetting("checkout", front.Id, ":443", 0, null, null, new SourcePosition("spof.yml", 3))],
        };

        var target = TestModels.Link(settings, CreateTargetWithPublishedPorts(front, 80, 443));

        Assert.Equal([("checkout", 0), ("front", 1)], target.EntryPoints.Select(e => (e.Name, e.Tier)));
    }

    [Fact]
    public void A_published_port_that_a_proxy_serves_itself_does_not_duplicate_its_routes()
    {
        var edge = TestModels.CreateWorkload("edge", containers: TestModels.CreateContainer("edge", "envoyproxy/envoy:v1.30"));
        var orders = TestModels.CreateWorkload("orders");
        var route = CreateRoute(edge.Id + "#/orders", edge.Id, "orders", "/orders", port: 80);
        var target = TestModels.Link(
            TestModels.CreateCluster([edge, orders], [TestModels.CreateService("orders", orders)]) with
            {
                Routes = [route],
                Exposures =
                [
                    new ExposureDeclaration(route.Id, ExposureKind.PublishedPort, route.Id, 5200, TestModels.CreateEvidence()),
                    new ExposureDeclaration(
                        edge.Id + "#:15200",
                        ExposureKind.PublishedPort,
                        edge.Id,
                        15200,
                        TestModels.CreateEvidence()
                    ),
                ],
            }
        );

        Assert.Equal(
            [(edge.Id + "#/orders", route.Id), (edge.Id + "#:15200", edge.Id)],
            target.EntryPoints.Select(e => (e.Id, e.ComponentId))
        );
    }

    [Theory]
    [InlineData("datalust/seq:2024", 3)]
    [InlineData("dpage/pgadmin4:8", 3)]
    [InlineData("acme/sequences:1", 1)]
    [InlineData("nginx:1", 1)]
    public void Operations_tools_are_on_the_lowest_tier(string image, int tier) =>
        Assert.Equal(
            tier,
            Assert
                .Single(
                    TestModels
                        .Link(
                            CreateTargetWithPublishedPorts(
                                TestModels.CreateWorkload("it", containers: TestModels.CreateContainer("it", image)),
                                80
                            )
                        )
                        .EntryPoints
                )
                .Tier
        );

    [Fact]
    public void A_store_is_never_an_entry_point_even_when_its_port_is_public()
    {
        var db = TestModels.CreateWorkload("db", containers: TestModels.CreateContainer("db", "postgres:17"));
        var service = TestModels.CreateService("db", db);
        var front = TestModels.CreateWorkload("front");
        var door = TestModels.CreateService("front", front);
        var target = TestModels.Link(
            TestModels.CreateCluster([db, front], [service, door]) with
            {
                Exposures =
                [
                    new ExposureDeclaration(service.Id, ExposureKind.NodePort, service.Id, 30000, TestModels.CreateEvidence()),
                    new ExposureDeclaration(door.Id, ExposureKind.NodePort, door.Id, 30001, TestModels.CreateEvidence()),
                ],
            }
        );

        Assert.Equal([door.Id], target.EntryPoints.Select(e => e.Id));
    }

    [Fact]
    public void A_consumer_that_is_not_publicly_reachable_is_a_tier_2_entry_point()
    {
        var front = TestModels.CreateWorkload("front");
        var door = TestModels.CreateService("front", front);
        var notifier = TestModels.CreateWorkload("notifier", 2);
        var target = TestModels.Link(
            TestModels.CreateCluster([front, notifier], [door]) with
            {
                Exposures =
                [
                    new ExposureDeclaration(door.Id, ExposureKind.LoadBalancer, door.Id, 80, TestModels.CreateEvidence()),
                ],
            },
            TestModels.CreateProject("Notifier", ProjectKind.Worker)
        );

        var consumer = Assert.Single(target.EntryPoints, e => e.Kind == EntryPointKind.Consumer);
        Assert.Equal(("code:Notifier", 2), (consumer.Id, consumer.Tier));
    }

    [Fact]
    public void Without_public_endpoints_the_graph_roots_are_inferred_entry_points()
    {
        var orders = TestModels.CreateWorkload("orders");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://orders"))
        );
        var target = TestModels.Link(TestModels.CreateCluster([front, orders], [TestModels.CreateService("orders", orders)]));

        var root = Assert.Single(target.EntryPoints);
        Assert.Equal((front.Id, EntryPointKind.Root), (root.Id, root.Kind));
        Assert.Equal(PremiseBasis.Guessed, root.Evidence[^1].Basis);
    }

    [Fact]
    public void A_call_cycle_without_outside_callers_has_one_entry_point_for_services_that_fail_together()
    {
        var orders = TestModels.CreateWorkload(
            "orders",
            containers: TestModels.CreateContainer("orders", "acme/orders:1", ("STOCK_URL", "http://stock"))
        );
        var stock = TestModels.CreateWorkload(
            "stock",
            containers: TestModels.CreateContainer(
                "stock",
                "acme/stock:1",
                ("ORDERS_URL", "http://orders"),
                ("DB_URL", "http://db")
            )
        );
        var db = TestModels.CreateWorkload("db");
        HostNameDeclaration[] names =
        [
            TestModels.CreateService("orders", orders),
            TestModels.CreateService("stock", stock),
            TestModels.CreateService("db", db),
        ];
        var target = TestModels.Link(Calling(DependencyStrength.Hard), TestModels.CreateCluster([orders, stock, db], names));

        Assert.Equal([(orders.Id, EntryPointKind.Root)], target.EntryPoints.Select(e => (e.Id, e.Kind)));
        Assert.Empty(target.Unreached);
        Assert.Equal(
            [orders.Id, stock.Id],
            TestModels
                .Link(Calling(DependencyStrength.Soft), TestModels.CreateCluster([orders, stock, db], names))
                .EntryPoints.Select(e => e.Id)
        );

        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://orders"))
        );
        Assert.Equal(
            [front.Id],
            TestModels.Link(TestModels.CreateCluster([orders, stock, db, front], names)).EntryPoints.Select(e => e.Id)
        );

        SpofSettings Calling(DependencyStrength first) =>
            new()
            {
                Links =
                [
                    new LinkSetting(orders.Id, stock.Id, first, null, new SourcePosition("spof.yml", 2)),
                    new LinkSetting(stock.Id, orders.Id, DependencyStrength.Hard, null, new SourcePosition("spof.yml", 3)),
                ],
            };
    }

    [Fact]
    public void In_a_cycle_through_a_name_with_two_workloads_the_name_represents_both()
    {
        var orders = TestModels.CreateWorkload(
            "orders",
            containers: TestModels.CreateContainer("orders", "acme/orders:1", ("STOCK_URL", "http://stock"))
        );
        WorkloadDeclaration[] stock =
        [
            .. new[] { "blue", "green" }.Select(n =>
                TestModels.CreateWorkload(
                    n,
                    containers: TestModels.CreateContainer(n, "acme/stock:1", ("ORDERS_URL", "http://orders"))
                )
            ),
        ];
        var name = TestModels.CreateService("stock", stock);
        var target = TestModels.Link(
            TestModels.CreateCluster([orders, .. stock], [TestModels.CreateService("orders", orders), name])
        );

        Assert.Equal([orders.Id, name.Id], target.EntryPoints.Select(e => e.Id));
    }

    [Fact]
    public void A_consumer_that_no_manifest_deploys_is_an_entry_point()
    {
        var system = Linker.Link(
            new CodeModel { Projects = [TestModels.CreateProject("Notifier", ProjectKind.Worker)] },
            new ManifestModel(),
            new LinkOptions { SystemName = "shop" }
        );

        var entry = Assert.Single(system.Targets[0].EntryPoints);
        Assert.Equal(("code:Notifier", EntryPointKind.Consumer), (entry.Id, entry.Kind));
    }

    [Fact]
    public void A_component_that_no_entry_point_depends_on_is_listed_and_counts_as_unknown()
    {
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://orders"))
        );
        var orders = TestModels.CreateWorkload("orders");
        var lost = TestModels.CreateWorkload(
            "lost",
            containers: TestModels.CreateContainer("lost", "acme/lost:1", ("LOST_DB", "http://lost-db"))
        );
        var store = TestModels.CreateWorkload("lost-db", containers: TestModels.CreateContainer("lost-db", "postgres:17"));
        var door = TestModels.CreateService("front", front);
        HostNameDeclaration[] names =
        [
            door,
            TestModels.CreateService("orders", orders),
            TestModels.CreateService("lost-db", store),
        ];
        WorkloadDeclaration[] aside =
        [
            TestModels.CreateWorkload("migrate", kind: "Job") with
            {
                Role = WorkloadRole.Job,
            },
            TestModels.CreateWorkload("off", replicas: 0),
            TestModels.CreateWorkload("jaeger", containers: TestModels.CreateContainer("jaeger", "jaegertracing/all-in-one:1")),
            TestModels.CreateWorkload("pgadmin", containers: TestModels.CreateContainer("pgadmin", "dpage/pgadmin4:8")),
        ];
        var cluster = TestModels.CreateCluster([front, orders, lost, store, .. aside], names) with
        {
            Exposures = [new ExposureDeclaration(door.Id, ExposureKind.LoadBalancer, door.Id, 80, TestModels.CreateEvidence())],
        };
        var target = TestModels.Link(cluster);

        Assert.Equal([lost.Id, store.Id], target.Unreached);
        var soft = new SpofSettings
        {
            Links = [new LinkSetting(orders.Id, lost.Id, DependencyStrength.Soft, null, new SourcePosition("spof.yml", 2))],
        };
        var linked = TestModels.Link(soft, cluster);
        Assert.Empty(linked.Unreached);
        Assert.Equal(
            2,
            target.Coverage.Values - target.Coverage.ValuesKnown - (linked.Coverage.Values - linked.Coverage.ValuesKnown)
        );
    }

    [Fact]
    public void A_per_node_agent_is_a_root_only_if_there_is_no_other_root()
    {
        var agent = TestModels.CreateWorkload("logs", kind: "DaemonSet");
        var front = TestModels.CreateWorkload("front");

        Assert.Equal(
            [front.Id],
            TestModels.Link(TestModels.CreateCluster([agent, front])).EntryPoints.Select(e => e.ComponentId)
        );
        Assert.Equal([agent.Id], TestModels.Link(TestModels.CreateCluster([agent])).EntryPoints.Select(e => e.ComponentId));
    }

    [Fact]
    public void A_name_that_resolves_to_stores_does_not_hide_other_stores()
    {
        WorkloadDeclaration[] stores =
        [
            .. new[] { "pg1", "pg2", "other" }.Select(n =>
                TestModels.CreateWorkload(n, containers: TestModels.CreateContainer(n, "postgres:17"))
            ),
        ];
        var both = TestModels.CreateService("workers", stores[0], stores[1]);
        var front = TestModels.CreateWorkload("front");

        Assert.Equal(
            [stores[2].Id, both.Id],
            TestModels.Link(TestModels.CreateCluster(stores, [both])).EntryPoints.Select(e => e.Id).Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            [front.Id],
            TestModels.Link(TestModels.CreateCluster([.. stores, front], [both])).EntryPoints.Select(e => e.Id)
        );

        // The program that uses the stores runs outside the scanned files. Stores alone are not entry points.
        Assert.Empty(
            TestModels.Link(TestModels.CreateCluster(stores, [both]), TestModels.CreateProject("Elsewhere")).EntryPoints
        );
    }

    [Fact]
    public void A_proxy_in_front_of_all_members_resolves_to_the_cluster_and_an_inferred_backend_stays_inferred()
    {
        string[] ids = ["k8s:shop/Deployment/pg1", "k8s:shop/Deployment/pg2"];
        var replication = new ReplicationDeclaration
        {
            Style = ReplicationStyle.PrimaryReplica,
            Failover = Failover.Automatic,
            ClusterName = "demo",
            Members = [.. ids],
            Evidence = [TestModels.CreateEvidence("PATRONI_SCOPE")],
        };
        WorkloadDeclaration[] members =
        [
            TestModels.CreateWorkload("pg1") with
            {
                Replication = replication,
            },
            TestModels.CreateWorkload("pg2") with
            {
                Replication = replication,
            },
        ];
        var proxy = TestModels.CreateWorkload("lb", containers: TestModels.CreateContainer("lb", "haproxy:3"));
        var inferred = TestModels.CreateEvidence("PATRONI_SCOPE").MarkAsGuess();
        var route = CreateRoute(proxy.Id + "#:5000", proxy.Id, "pg1", port: 5000) with
        {
            Backends = [.. members.Select(m => new BackendDeclaration(new EndpointAddress(m.Name), "shop", false, inferred))],
        };
        var target = TestModels.Link(
            TestModels.CreateCluster([.. members, proxy], members.Select(m => TestModels.CreateService(m.Name, m))) with
            {
                Routes = [route],
            }
        );

        var edge = Assert.Single(target.GetDependenciesFrom(route.Id), d => !d.Targets.Contains(proxy.Id));
        Assert.Equal(["k8s/cluster/demo"], edge.Targets);
        Assert.All(edge.Evidence, e => Assert.Equal(PremiseBasis.Guessed, e.Basis));
    }

    [Fact]
    public void The_settings_define_entry_points_and_their_tiers()
    {
        var edge = TestModels.CreateWorkload("edge", containers: TestModels.CreateContainer("edge", "nginx:1"));
        var orders = TestModels.CreateWorkload("orders");
        var service = TestModels.CreateService("edge", edge);
        var settings = new SpofSettings
        {
            EntryPoints =
            [
                new EntryPointSetting("checkout", service.Id, "/orders*", 0, "team-a", 99.9, new SourcePosition("spof.yml", 3)),
            ],
        };
        var target = TestModels.Link(
            settings,
            TestModels.CreateCluster([edge, orders], [service, TestModels.CreateService("orders", orders)]) with
            {
                Routes = [CreateRoute(edge.Id + "#/orders", edge.Id, "orders", "/orders")],
                Exposures =
                [
                    new ExposureDeclaration(service.Id, ExposureKind.LoadBalancer, service.Id, 80, TestModels.CreateEvidence()),
                ],
            }
        );

        var entry = Assert.Single(target.EntryPoints);
        Assert.Equal(("checkout", 0, "team-a", 99.9), (entry.Name, entry.Tier, entry.Owner, entry.Target));
    }

    [Fact]
    public void Only_the_requested_environment_is_analyzed()
    {
        var cluster = TestModels.CreateCluster([TestModels.CreateWorkload("a")]);
        var other = cluster with { Id = "k8s:dev", OtherEnvironment = "dev" };
        var system = Linker.Link(
            new CodeModel(),
            new ManifestModel { Targets = [cluster, other] },
            new LinkOptions { SystemName = "shop" }
        );

        Assert.Equal(
            [("k8s", TargetRole.Analyzed), ("k8s:dev", TargetRole.Development)],
            system.Targets.Select(t => (t.Id, t.Role))
        );
    }

    [Theory]
    [InlineData(ComponentKind.Workload, null, "k8s", TargetRole.Analyzed, TargetRole.Development)]
    [InlineData(ComponentKind.Workload, "compose:shop", "compose:shop", TargetRole.Development, TargetRole.Analyzed)]
    public void By_default_a_cluster_is_analyzed_and_Compose_is_a_development_target(
        ComponentKind kind,
        string? judged,
        string first,
        TargetRole clusterRole,
        TargetRole composeRole
    )
    {
        var compose = new TargetDeclaration
        {
            Id = "compose:shop",
            Kind = TargetKind.Compose,
            Name = "shop",
            Workloads = [TestModels.CreateWorkload("a")],
        };
        var system = Linker.Link(
            new CodeModel(),
            new ManifestModel { Targets = [compose, TestModels.CreateCluster([TestModels.CreateWorkload("a")])] },
            new LinkOptions { SystemName = "shop", AnalyzedTarget = judged }
        );

        Assert.Equal(first, system.Targets[0].Id);
        Assert.Equal(clusterRole, system.Targets.Single(t => t.Id == "k8s").Role);
        Assert.Equal(composeRole, system.Targets.Single(t => t.Id == "compose:shop").Role);
        Assert.Equal(kind, system.Targets[0].Components[0].Kind);
    }
}
