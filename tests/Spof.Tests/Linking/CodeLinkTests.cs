using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class CodeLinkTests
{
    private static readonly WorkloadDeclaration Db = TestModels.CreateWorkload(
        "orders-db",
        kind: "StatefulSet",
        containers: TestModels.CreateContainer("db", "postgres:17")
    );

    private static WorkloadDeclaration CreateOrdersWorkload(params (string, string)[] environment) =>
        TestModels.CreateWorkload("orders", 2, containers: TestModels.CreateContainer("orders", "acme/orders:1", environment));

    private static DeploymentTarget LinkOrders(WorkloadDeclaration orders, CodeProject project) =>
        TestModels.Link(TestModels.CreateCluster([Db, orders], [TestModels.CreateService("orders-db", Db)]), project);

    [Fact]
    public void A_configuration_key_is_followed_through_the_environment_variable_of_the_container()
    {
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", TechnologyIds.PostgreSql)
        );
        var target = LinkOrders(
            CreateOrdersWorkload(("ConnectionStrings__Orders", "Host=orders-db;Database=orders;Username=u;Password=p")),
            project
        );

        var edge = Assert.Single(target.GetDependenciesFrom("code:Orders"));
        Assert.Equal([Db.Id], edge.Targets);
        Assert.Equal([EvidenceLayer.Code, EvidenceLayer.Config, EvidenceLayer.Manifest], edge.Evidence.Select(e => e.Layer));
        Assert.Equal(PremiseBasis.Read, edge.Evidence.GetBasis());
    }

    [Theory]
    [InlineData(
        "ConnectionStrings__Orders",
        "Host=orders-db;Database=orders;Username=u;Password=p",
        "Legacy__Orders",
        "Host=old-db"
    )]
    [InlineData("Legacy__Orders", "Host=orders-db;Database=orders;Username=u;Password=p", "Other", "1")]
    public void The_first_of_two_keys_that_is_set_is_used(string key, string value, string otherKey, string otherValue)
    {
        var reads = TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", TechnologyIds.PostgreSql);
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: reads with
            {
                Address = reads.Address with { Otherwise = TestModels.CreateConfiguredDependency("Legacy:Orders").Address },
            }
        );
        var target = LinkOrders(CreateOrdersWorkload((key, value), (otherKey, otherValue)), project);

        Assert.Equal(
            [Db.Id],
            Assert.Single(target.GetDependenciesFrom("code:Orders"), d => !d.CodeDependencyIds.IsEmpty).Targets
        );
    }

    /// <summary>
    /// Some clients try the next host only if the first refuses the connection, so a powered-off host can still block them.
    /// </summary>
    [Theory]
    [InlineData(TechnologyIds.PostgreSql, "Host=db-a,db-b;Username=u", "db-a Unknown, db-a|db-b Hard")]
    [InlineData("mySql", "Server=db-a,db-b;Uid=u;Load Balance=FailOver", "db-a Unknown, db-a|db-b Hard")]
    [InlineData("mySql", "Server=db-a,db-b;Uid=u", "db-a Unknown, db-a|db-b Hard, db-b Unknown")]
    [InlineData("mySql", "Server=db-a;Uid=u", "db-a Hard")]
    public void The_redundancy_of_a_host_list_depends_on_its_client(string technology, string text, string expected)
    {
        WorkloadDeclaration[] hosts =
        [
            .. new[] { "db-a", "db-b" }.Select(n =>
                TestModels.CreateWorkload(n, kind: "StatefulSet", containers: TestModels.CreateContainer("db", "acme/db:1"))
            ),
        ];
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", technology)
        );
        var target = TestModels.Link(
            TestModels.CreateCluster(
                [.. hosts, CreateOrdersWorkload(("ConnectionStrings__Orders", text))],
                [.. hosts.Select(h => TestModels.CreateService(h.Name, h))]
            ),
            project
        );

        Assert.Equal(
            expected,
            string.Join(
                ", ",
                target
                    .GetDependenciesFrom("code:Orders")
                    .Select(d => string.Join('|', d.Targets.Select(t => t.Split('/')[^1])) + " " + d.Strength)
            )
        );
    }

    [Theory]
    [InlineData(TechnologyIds.PostgreSql, "Host=orders-db;Username=u", 30d, false)]
    [InlineData(TechnologyIds.PostgreSql, "Host=orders-db;Username=u;Command Timeout=0", null, true)]
    [InlineData("nats", "nats://orders-db:4222", null, true)]
    public void The_default_command_timeout_of_the_client_applies_if_none_is_configured(
        string technology,
        string text,
        double? seconds,
        bool isUnlimited
    )
    {
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", technology)
        );
        var client = Assert
            .Single(
                LinkOrders(CreateOrdersWorkload(("ConnectionStrings__Orders", text)), project).GetDependenciesFrom("code:Orders")
            )
            .Client!;

        Assert.Equal((seconds, isUnlimited), (client.TimeoutSeconds, client.IsUnlimited));
    }

    [Fact]
    public void A_dependency_matched_only_by_name_is_linked_as_a_guess()
    {
        var reads = TestModels.CreateConfiguredDependency(
            "ConnectionStrings:Orders",
            TechnologyIds.PostgreSql,
            DependencyStrength.Unknown
        );
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: reads with
            {
                Evidence = [reads.Evidence[0].MarkAsGuess()],
            }
        );
        var target = LinkOrders(
            CreateOrdersWorkload(("ConnectionStrings__Orders", "Host=orders-db;Database=orders;Username=u;Password=p")),
            project
        );

        var edge = Assert.Single(target.GetDependenciesFrom("code:Orders"));
        Assert.Equal((DependencyStrength.Hard, PremiseBasis.Guessed), (edge.Strength, edge.Evidence.GetBasis()));
        Assert.Equal((1, 1), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Fact]
    public void The_only_workload_of_a_project_takes_its_name_and_keeps_the_manifest_name_as_an_alias()
    {
        var target = LinkOrders(CreateOrdersWorkload(), TestModels.CreateProject("Orders"));

        Assert.Contains("k8s:shop/Deployment/orders", target.GetComponent("code:Orders").Aliases);
    }

    [Fact]
    public void Two_workloads_that_run_the_same_project_keep_their_own_names()
    {
        var batch = TestModels.CreateWorkload("orders-batch", containers: TestModels.CreateContainer("orders", "acme/orders:1"));
        var target = TestModels.Link(
            TestModels.CreateCluster([CreateOrdersWorkload(), batch]),
            TestModels.CreateProject("Orders")
        );

        Assert.Equal(["k8s:shop/Deployment/orders", "k8s:shop/Deployment/orders-batch"], target.Components.Select(c => c.Id));
    }

    [Fact]
    public void A_variable_for_a_target_that_the_code_already_calls_adds_no_dependency()
    {
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateUrlDependency("http://orders-db", strength: DependencyStrength.Soft)
        );
        var target = LinkOrders(CreateOrdersWorkload(("Other__Url", "http://orders-db:5432")), project);

        Assert.Equal(DependencyStrength.Soft, Assert.Single(target.GetDependenciesFrom("code:Orders")).Strength);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("Staging", true)]
    public void The_environment_of_the_container_chooses_the_overlay(string? environment, bool isAssumed)
    {
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateConfiguredDependency("Db:Host", TechnologyIds.PostgreSql)
        ) with
        {
            Configuration =
            [
                new ConfigurationFile(
                    "src/Orders/appsettings.Production.json",
                    "Production",
                    [TestModels.CreateSetting("Db:Host", "orders-db")]
                ),
                new ConfigurationFile("src/Orders/appsettings.json", null, [TestModels.CreateSetting("Db:Host", "localhost")]),
            ],
        };
        var target = LinkOrders(
            environment is null ? CreateOrdersWorkload() : CreateOrdersWorkload(("ASPNETCORE_ENVIRONMENT", environment)),
            project
        );

        var evidence = Assert.Single(target.GetDependenciesFrom("code:Orders")).Evidence;
        Assert.Equal(isAssumed, evidence.Any(e => e.Text.Contains("is assumed", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_key_that_is_never_set_is_listed_with_its_name()
    {
        var target = LinkOrders(
            CreateOrdersWorkload(),
            TestModels.CreateProject("Orders", dependencies: TestModels.CreateConfiguredDependency("Services:Inventory"))
        );

        var server = Assert.Single(target.Components, c => c.IsUndeclared);
        Assert.Contains("'Services:Inventory'", Assert.Single(server.Unknowns).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void Code_in_a_referenced_library_belongs_to_the_service_that_runs_it()
    {
        var library = TestModels.CreateProject(
            "Shop.Data",
            ProjectKind.Library,
            TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", TechnologyIds.PostgreSql)
        );
        var service = TestModels.CreateProject("Orders") with { References = [library.Path] };
        var orders = CreateOrdersWorkload(("ConnectionStrings__Orders", "Host=orders-db"));
        var target = TestModels.Link(
            TestModels.CreateCluster([Db, orders], [TestModels.CreateService("orders-db", Db)]),
            service,
            library
        );

        Assert.Equal([Db.Id], Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets);
    }

    [Fact]
    public void Several_hosts_of_one_address_are_alternatives()
    {
        var second = TestModels.CreateWorkload(
            "orders-db2",
            kind: "StatefulSet",
            containers: TestModels.CreateContainer("db", "postgres:17")
        );
        var orders = CreateOrdersWorkload(("ConnectionStrings__Orders", "Host=orders-db,orders-db2;Database=orders"));
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", TechnologyIds.PostgreSql)
        );
        var target = TestModels.Link(
            TestModels.CreateCluster(
                [Db, second, orders],
                [TestModels.CreateService("orders-db", Db), TestModels.CreateService("orders-db2", second)]
            ),
            project
        );

        var edge = Assert.Single(target.GetDependenciesFrom("code:Orders"), d => d.Access == AccessModes.Both);
        Assert.Equal((2, 1), (edge.Targets.Length, edge.Needed));
    }

    [Fact]
    public void A_fallback_in_code_makes_the_dependency_soft()
    {
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateUrlDependency("https://api.stripe.com", strength: DependencyStrength.Soft)
        );
        var target = LinkOrders(CreateOrdersWorkload(), project);

        Assert.Equal(DependencyStrength.Soft, Assert.Single(target.GetDependenciesFrom("code:Orders")).Strength);
    }

    [Fact]
    public void A_service_discovery_name_is_a_platform_name_unless_configuration_lists_endpoints()
    {
        var basket = TestModels.CreateWorkload("basket");
        var other = TestModels.CreateWorkload("other");
        var project = TestModels.CreateProject(
            "Orders",
            dependencies: TestModels.CreateUrlDependency("http://basket", AddressOrigin.ServiceDiscovery)
        );
        var names = new[] { TestModels.CreateService("basket", basket), TestModels.CreateService("other", other) };

        var plain = TestModels.Link(TestModels.CreateCluster([basket, other, CreateOrdersWorkload()], names), project);
        Assert.Equal([basket.Id], Assert.Single(plain.GetDependenciesFrom("code:Orders")).Targets);

        var configured = TestModels.Link(
            TestModels.CreateCluster(
                [basket, other, CreateOrdersWorkload(("services__basket__http__0", "http://other:8080"))],
                names
            ),
            project
        );
        Assert.Equal([other.Id], Assert.Single(configured.GetDependenciesFrom("code:Orders")).Targets);
    }

    [Theory]
    [InlineData("acme/orders:1", "Orders", PremiseBasis.Read)]
    [InlineData("reg.acme.io:5000/acme/orders.api@sha256:00", "Orders.Api", PremiseBasis.Read)]
    [InlineData("acme/orders-service:1", "Orders.Api", PremiseBasis.Guessed)]
    public void An_image_matches_the_project_of_the_same_name_and_a_similar_name_is_only_inferred(
        string image,
        string assembly,
        PremiseBasis expected
    )
    {
        var workload = TestModels.CreateWorkload("x", containers: TestModels.CreateContainer("x", image));
        var matcher = new ProjectMatcher(
            [TestModels.CreateProject(assembly), TestModels.CreateProject("Basket")],
            ManifestModel.Empty,
            []
        );

        var match = matcher.Match(workload, workload.Containers[0]);
        Assert.Equal(assembly, match!.Project.AssemblyName);
        Assert.Equal(expected, match.Evidence[^1].Basis);
    }

    [Fact]
    public void The_assembly_that_a_Dockerfile_starts_selects_the_project_regardless_of_the_image_name()
    {
        var build = new BuildDeclaration(
            "src",
            "src/Basket/Dockerfile",
            "Orders",
            [],
            TestModels.CreateEvidence("build"),
            TestModels.CreateEvidence("ENTRYPOINT [\"dotnet\", \"Orders.dll\"]")
        );
        var workload = TestModels.CreateWorkload(
            "x",
            containers: TestModels.CreateContainer("x", "acme/basket:1") with
            {
                Build = build,
            }
        );
        var matcher = new ProjectMatcher(
            [TestModels.CreateProject("Orders"), TestModels.CreateProject("Basket")],
            ManifestModel.Empty,
            []
        );

        Assert.Equal("Orders", matcher.Match(workload, workload.Containers[0])!.Project.AssemblyName);
    }

    [Fact]
    public void An_image_that_Compose_builds_names_the_project_in_the_cluster_too()
    {
        var build = new BuildDeclaration(".", "src/Orders/Dockerfile", "Orders", [], TestModels.CreateEvidence("build"), null);
        var compose = new TargetDeclaration
        {
            Id = "compose:shop",
            Kind = TargetKind.Compose,
            Name = "shop",
            Workloads =
            [
                TestModels.CreateWorkload(
                    "svc1",
                    containers: TestModels.CreateContainer("svc1", "acme/checkout") with
                    {
                        Build = build,
                    }
                ),
            ],
        };
        var workload = TestModels.CreateWorkload(
            "checkout",
            containers: TestModels.CreateContainer("checkout", "acme/checkout:2.0")
        );
        var matcher = new ProjectMatcher(
            [TestModels.CreateProject("Orders")],
            new() { Targets = [compose, TestModels.CreateCluster([workload])] },
            []
        );

        Assert.Equal("Orders", matcher.Match(workload, workload.Containers[0])!.Project.AssemblyName);
    }

    [Fact]
    public void A_library_or_test_project_is_never_what_runs_in_a_container()
    {
        var workload = TestModels.CreateWorkload("orders");
        var matcher = new ProjectMatcher(
            [TestModels.CreateProject("Orders", ProjectKind.Library), TestModels.CreateProject("Orders", ProjectKind.Test)],
            ManifestModel.Empty,
            []
        );

        Assert.Null(matcher.Match(workload, workload.Containers[0]));
    }

    [Fact]
    public void An_input_that_both_readers_could_not_read_is_reported_once()
    {
        var link = new Gap(
            new SourcePosition("out", 1),
            "The folder is a link to a path outside the scanned root; not followed."
        );
        var system = Linker.Link(
            new CodeModel { Gaps = [link] },
            new ManifestModel { Gaps = [link] },
            new LinkOptions { SystemName = "shop" }
        );

        Assert.Equal([link], system.Gaps);
    }

    [Fact]
    public void Without_manifests_the_projects_themselves_are_the_system()
    {
        var system = Linker.Link(
            new CodeModel
            {
                Projects =
                [
                    TestModels.CreateProject("Orders", dependencies: TestModels.CreateUrlDependency("https://api.stripe.com")),
                ],
            },
            ManifestModel.Empty,
            new LinkOptions { SystemName = "shop" }
        );

        var target = Assert.Single(system.Targets);
        Assert.Equal(TargetKind.Code, target.Kind);
        Assert.True(target.GetComponent("code:Orders").Instances.IsUnknown);
        Assert.Equal(["host:api.stripe.com"], Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets);
        Assert.Equal("code:Orders", Assert.Single(target.EntryPoints).Id);
    }

    [Theory]
    [InlineData("https://pay.acme.io", DependencyStrength.Hard, true)]
    [InlineData("https://pay.acme.io", DependencyStrength.Soft, false)]
    [InlineData("https://10.1.2.3", DependencyStrength.Hard, false)]
    public void Only_a_required_call_to_a_host_name_requires_the_cluster_DNS(
        string url,
        DependencyStrength strength,
        bool isRequired
    )
    {
        var dns = TestModels.CreateWorkload("coredns", scope: "kube-system");
        var orders = CreateOrdersWorkload() with
        {
            PlatformDependencies = [new(PlatformMechanism.ClusterDns, dns.At) { ServerId = dns.Id }],
        };
        var project = TestModels.CreateProject("Orders", dependencies: TestModels.CreateUrlDependency(url, strength: strength));

        var edges = TestModels.Link(TestModels.CreateCluster([dns, orders]), project).GetDependenciesFrom("code:Orders");

        Assert.Single(edges, d => !d.Targets.Contains(dns.Id));
        Assert.Equal(
            isRequired ? [DependencyStrength.Hard] : [],
            edges.Where(d => d.Targets.Contains(dns.Id)).Select(d => d.Strength)
        );
    }
}
