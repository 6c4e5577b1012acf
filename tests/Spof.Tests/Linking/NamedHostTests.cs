using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests undeclared hosts, with and without manifests.</summary>
public sealed class NamedHostTests
{
    private static DeploymentTarget LinkCode(params CodeProject[] projects) =>
        Linker
            .Link(
                new CodeModel { Projects = [.. projects] },
                ManifestModel.Empty,
                new LinkOptions { SystemName = "shop", Settings = SpofSettings.Default }
            )
            .Targets[0];

    [Theory]
    [InlineData("http://catalog:8080", "Catalog")]
    [InlineData("http://catalog-api", "Catalog.Api")]
    [InlineData("http://catalog", "Shop.Catalog")]
    [InlineData("http://catalog.shop.svc.cluster.local", "Catalog")]
    public void Without_manifests_a_host_resolves_to_the_project_of_the_same_name(string url, string project)
    {
        var orders = TestModels.CreateProject(
            project.StartsWith("Shop.", StringComparison.Ordinal) ? "Shop.Orders" : "Orders",
            dependencies: TestModels.CreateUrlDependency(url)
        );
        var target = LinkCode(orders, TestModels.CreateProject(project));

        var edge = Assert.Single(target.GetDependenciesFrom(orders.Id));
        Assert.Equal(["code:" + project], edge.Targets);
        Assert.Equal((DependencyStrength.Hard, PremiseBasis.Guessed), (edge.Strength, edge.Evidence.GetBasis()));
        Assert.Empty(target.Unlinked);
        Assert.Equal([orders.Id], target.EntryPoints.Select(e => e.ComponentId));
        Assert.Contains(target.Components, c => c.Id == "code:" + project && c.Aliases.Contains("host:" + new Uri(url).Host));
    }

    [Fact]
    public void Without_manifests_any_other_host_is_a_separate_component()
    {
        var reads = TestModels.CreateConfiguredDependency("ConnectionStrings:Orders", TechnologyIds.PostgreSql);
        var file = new ConfigurationFile(
            "src/Orders/appsettings.json",
            null,
            [TestModels.CreateSetting("ConnectionStrings:Orders", "Host=orders-db;Database=orders", "appsettings.json")]
        );
        var target = LinkCode(TestModels.CreateProject("Orders", dependencies: reads) with { Configuration = [file] });

        var db = target.GetComponent("host:orders-db");
        Assert.Equal(
            ("orders-db", ComponentKind.Database, "PostgreSQL", true),
            (db.Name, db.Kind, db.Technology, db.Instances.IsUnknown)
        );
        Assert.Equal(["host:orders-db"], Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets);
        Assert.Equal((0, 1), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Theory]
    [InlineData("http://localhost:5000")]
    [InlineData("http://127.0.0.1:5000")]
    [InlineData("http://api.example.com")]
    [InlineData("http://your-server")]
    public void Localhost_and_placeholders_are_not_components(string url)
    {
        var target = LinkCode(
            TestModels.CreateProject("Orders", dependencies: TestModels.CreateUrlDependency(url)),
            TestModels.CreateProject("localhost")
        );

        Assert.Empty(target.Dependencies);
        Assert.Single(target.Unlinked);
    }

    [Fact]
    public void A_store_does_not_resolve_to_a_project_of_the_same_name()
    {
        var target = LinkCode(
            TestModels.CreateProject(
                "Orders",
                dependencies: TestModels.CreateUrlDependency("http://catalog") with
                {
                    Technology = TechnologyIds.PostgreSql,
                }
            ),
            TestModels.CreateProject("Catalog")
        );

        Assert.Equal(["host:catalog"], Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets);
    }

    [Fact]
    public void With_manifests_an_undeclared_name_resolves_to_the_project_and_its_dependencies()
    {
        var orders = TestModels.CreateWorkload("orders");
        var db = TestModels.CreateWorkload("catalog-db", containers: TestModels.CreateContainer("db", "postgres:17"));
        var target = TestModels.Link(
            TestModels.CreateCluster([orders, db], [TestModels.CreateService("catalog-db", db)]),
            TestModels.CreateProject(
                "Orders",
                dependencies: [TestModels.CreateUrlDependency("http://catalog"), TestModels.CreateUrlDependency("http://basket")]
            ),
            TestModels.CreateProject(
                "Catalog",
                dependencies: TestModels.CreateUrlDependency("http://catalog-db") with
                {
                    Technology = TechnologyIds.PostgreSql,
                }
            )
        );

        Assert.Equal(["code:Catalog"], Assert.Single(target.GetDependenciesFrom("code:Orders")).Targets);
        Assert.True(target.GetComponent("code:Catalog").Instances.IsUnknown);
        Assert.Equal([db.Id], Assert.Single(target.GetDependenciesFrom("code:Catalog")).Targets);
        Assert.Equal(["basket"], target.Unlinked.Where(u => !u.IsProject).Select(u => u.Text));
    }

    [Fact]
    public void An_undeclared_name_resolves_to_the_workload_that_runs_the_project_unless_two_do()
    {
        CodeProject[] projects =
        [
            TestModels.CreateProject("Orders", dependencies: TestModels.CreateUrlDependency("http://catalog")),
            TestModels.CreateProject("Catalog"),
        ];
        WorkloadDeclaration Running(string name) =>
            TestModels.CreateWorkload(name, containers: TestModels.CreateContainer(name, "acme/catalog:1"));

        Assert.Equal(
            ["code:Catalog"],
            Assert
                .Single(
                    TestModels
                        .Link(TestModels.CreateCluster([TestModels.CreateWorkload("orders"), Running("goods")]), projects)
                        .GetDependenciesFrom("code:Orders")
                )
                .Targets
        );
        Assert.Equal(
            ["catalog"],
            TestModels
                .Link(
                    TestModels.CreateCluster([TestModels.CreateWorkload("orders"), Running("goods"), Running("wares")]),
                    projects
                )
                .Unlinked.Select(u => u.Text)
        );
    }

    [Fact]
    public void The_backend_of_a_route_is_either_declared_or_missing()
    {
        var route = new RouteDeclaration
        {
            Id = "k8s:shop/Ingress/shop#/",
            IsPublic = true,
            Backends =
            [
                new BackendDeclaration(new EndpointAddress("catalog"), "shop", false, TestModels.CreateEvidence("catalog")),
            ],
            At = TestModels.CreateEvidence("shop"),
        };
        var target = TestModels.Link(
            TestModels.CreateCluster([TestModels.CreateWorkload("orders")]) with
            {
                Routes = [route],
            },
            TestModels.CreateProject("Orders"),
            TestModels.CreateProject("Catalog")
        );

        Assert.Equal(
            (route.Id, "catalog"),
            Assert.Single(target.Unlinked.Where(u => !u.IsProject).Select(u => (u.From, u.Text)))
        );
    }

    [Theory]
    [InlineData(1, 4, false)]
    [InlineData(2, 4, false)]
    [InlineData(3, 4, true)]
    [InlineData(1, 1, true)]
    public void The_dependencies_of_a_project_are_unknown_if_most_calls_are_unresolved(int unknown, int calls, bool isOpen)
    {
        var project = TestModels.CreateProject("Orders") with
        {
            Load = new LoadQuality { Candidates = calls, Bound = calls - unknown },
        };
        var target = TestModels.Link(TestModels.CreateCluster([TestModels.CreateWorkload("orders")]), project);

        Assert.Equal(isOpen ? [$"target of {unknown} of {calls} calls"] : [], target.Unlinked.Select(u => u.Text));
        Assert.Equal((0, unknown), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Theory]
    [InlineData("catalog", "Db")]
    [InlineData("catalog-db", "Service")]
    public void A_configured_dependency_resolves_the_unresolved_calls_of_the_same_kind(string to, string left)
    {
        var settings = new SpofSettings
        {
            Links = [new LinkSetting("code:Orders", to, DependencyStrength.Hard, null, new SourcePosition("spof.yml", 1))],
        };
        var cluster = TestModels.CreateCluster([
            TestModels.CreateWorkload("orders"),
            TestModels.CreateWorkload("catalog"),
            TestModels.CreateWorkload("catalog-db", containers: TestModels.CreateContainer("db", "postgres:17")),
            TestModels.CreateWorkload("audit-db", 5, containers: TestModels.CreateContainer("db", "postgres:17")),
        ]);

        var target = TestModels.Link(
            settings,
            cluster,
            TestModels.CreateProject(
                "Orders",
                dependencies:
                [
                    TestModels.CreateConfiguredDependency("Service"),
                    TestModels.CreateConfiguredDependency("Db", TechnologyIds.PostgreSql),
                ]
            )
        );

        Assert.Equal([left], target.Unlinked.Select(u => u.Text));
        Assert.Equal((1, 2), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Fact]
    public void A_call_that_no_request_requires_is_listed_as_soft()
    {
        CodeDependency[] calls =
        [
            TestModels.CreateConfiguredDependency("Hard"),
            TestModels.CreateConfiguredDependency("Soft", strength: DependencyStrength.Soft),
            TestModels.CreateConfiguredDependency("Start") with
            {
                Phase = UsagePhases.Startup,
            },
        ];
        var target = TestModels.Link(
            TestModels.CreateCluster([TestModels.CreateWorkload("orders"), TestModels.CreateWorkload("catalog")]),
            TestModels.CreateProject("Orders", dependencies: calls)
        );

        Assert.Equal(
            [
                ("Hard", false, ComponentKind.Workload),
                ("Soft", true, ComponentKind.Workload),
                ("Start", true, ComponentKind.Workload),
            ],
            target.Unlinked.Select(u => (u.Text, u.IsSoft, u.Kind!.Value))
        );
    }
}
