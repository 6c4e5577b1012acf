using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Hosts that nothing declares, with and without manifests.</summary>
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
    public void Without_manifests_a_host_that_is_called_like_a_project_is_that_project(string url, string project)
    {
        var orders = Given.Project(
            project.StartsWith("Shop.", StringComparison.Ordinal) ? "Shop.Orders" : "Orders",
            dependencies: Given.Calls(url)
        );
        var target = LinkCode(orders, Given.Project(project));

        var edge = Assert.Single(target.From(orders.Id));
        Assert.Equal(["code:" + project], edge.Targets);
        Assert.Equal((Strength.Hard, Confidence.Medium), (edge.Strength, Confidences.WeakestHop(edge.Evidence)));
        Assert.Empty(target.Unlinked);
        Assert.Equal([orders.Id], target.EntryPoints.Select(e => e.ComponentId));
        Assert.Contains(target.Components, c => c.Id == "code:" + project && c.Aliases.Contains("host:" + new Uri(url).Host));
    }

    [Fact]
    public void Without_manifests_any_other_host_is_a_component_of_its_own()
    {
        var reads = Given.Reads("ConnectionStrings:Orders", Technology.PostgreSql);
        var file = new ConfigurationFile(
            "src/Orders/appsettings.json",
            null,
            [Given.Setting("ConnectionStrings:Orders", "Host=orders-db;Database=orders", "appsettings.json")]
        );
        var target = LinkCode(Given.Project("Orders", dependencies: reads) with { Configuration = [file] });

        var db = target.Component("host:orders-db");
        Assert.Equal(
            ("orders-db", ComponentKind.Database, "PostgreSQL", true),
            (db.Name, db.Kind, db.Technology, db.Instances.IsUnknown)
        );
        Assert.Equal(["host:orders-db"], Assert.Single(target.From("code:Orders")).Targets);
        Assert.Equal((0, 1), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Theory]
    [InlineData("http://localhost:5000")]
    [InlineData("http://127.0.0.1:5000")]
    [InlineData("http://api.example.com")]
    [InlineData("http://your-server")]
    public void The_machine_itself_and_a_placeholder_are_none(string url)
    {
        var target = LinkCode(Given.Project("Orders", dependencies: Given.Calls(url)), Given.Project("localhost"));

        Assert.Empty(target.Dependencies);
        Assert.Single(target.Unlinked);
    }

    [Fact]
    public void A_store_is_not_the_project_that_is_called_like_it()
    {
        var target = LinkCode(
            Given.Project("Orders", dependencies: Given.Calls("http://catalog") with { Technology = Technology.PostgreSql }),
            Given.Project("Catalog")
        );

        Assert.Equal(["host:catalog"], Assert.Single(target.From("code:Orders")).Targets);
    }

    [Fact]
    public void Beside_manifests_a_name_that_nothing_declares_means_the_project_with_all_that_it_needs()
    {
        var orders = Given.Workload("orders");
        var db = Given.Workload("catalog-db", containers: Given.Container("db", "postgres:17"));
        var target = Given.Link(
            Given.Cluster([orders, db], [Given.Service("catalog-db", db)]),
            Given.Project("Orders", dependencies: [Given.Calls("http://catalog"), Given.Calls("http://basket")]),
            Given.Project("Catalog", dependencies: Given.Calls("http://catalog-db") with { Technology = Technology.PostgreSql })
        );

        Assert.Equal(["code:Catalog"], Assert.Single(target.From("code:Orders")).Targets);
        Assert.True(target.Component("code:Catalog").Instances.IsUnknown);
        Assert.Equal([db.Id], Assert.Single(target.From("code:Catalog")).Targets);
        Assert.Equal(["basket"], target.Unlinked.Where(u => !u.IsProject).Select(u => u.Text));
    }

    [Fact]
    public void A_name_that_nothing_declares_means_what_runs_the_project_under_another_name_unless_two_do()
    {
        CodeProject[] projects = [Given.Project("Orders", dependencies: Given.Calls("http://catalog")), Given.Project("Catalog")];
        WorkloadDeclaration Running(string name) => Given.Workload(name, containers: Given.Container(name, "acme/catalog:1"));

        Assert.Equal(
            ["code:Catalog"],
            Assert
                .Single(Given.Link(Given.Cluster([Given.Workload("orders"), Running("goods")]), projects).From("code:Orders"))
                .Targets
        );
        Assert.Equal(
            ["catalog"],
            Given
                .Link(Given.Cluster([Given.Workload("orders"), Running("goods"), Running("wares")]), projects)
                .Unlinked.Select(u => u.Text)
        );
    }

    [Fact]
    public void The_backend_of_a_route_is_declared_or_missing()
    {
        var route = new RouteDeclaration
        {
            Id = "k8s:shop/Ingress/shop#/",
            IsPublic = true,
            Backends = [new BackendDeclaration(new EndpointAddress("catalog"), "shop", false, Given.At("catalog"))],
            At = Given.At("shop"),
        };
        var target = Given.Link(
            Given.Cluster([Given.Workload("orders")]) with
            {
                Routes = [route],
            },
            Given.Project("Orders"),
            Given.Project("Catalog")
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
    public void Where_most_calls_were_not_understood_nobody_knows_what_the_code_calls(int unknown, int calls, bool isOpen)
    {
        var project = Given.Project("Orders") with
        {
            Load = new LoadQuality { Candidates = calls, Bound = calls - unknown },
        };
        var target = Given.Link(Given.Cluster([Given.Workload("orders")]), project);

        Assert.Equal(isOpen ? [$"{unknown} of {calls} calls"] : [], target.Unlinked.Select(u => u.Text));
        Assert.Equal((0, unknown), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Theory]
    [InlineData("catalog", "Db")]
    [InlineData("catalog-db", "Service")]
    public void What_the_user_says_that_a_component_needs_answers_its_open_calls_to_such_a_thing(string to, string left)
    {
        var settings = new SpofSettings
        {
            Links = [new LinkSetting("code:Orders", to, Strength.Hard, null, new SourcePosition("spof.yml", 1))],
        };
        var cluster = Given.Cluster([
            Given.Workload("orders"),
            Given.Workload("catalog"),
            Given.Workload("catalog-db", containers: Given.Container("db", "postgres:17")),
        ]);

        var target = Given.Link(
            settings,
            cluster,
            Given.Project("Orders", dependencies: [Given.Reads("Service"), Given.Reads("Db", Technology.PostgreSql)])
        );

        Assert.Equal([left], target.Unlinked.Select(u => u.Text));
        Assert.Equal((1, 2), (target.Coverage.EndpointsResolved, target.Coverage.Endpoints));
    }

    [Fact]
    public void A_call_that_no_request_fails_without_is_listed_as_soft()
    {
        CodeDependency[] calls =
        [
            Given.Reads("Hard"),
            Given.Reads("Soft", strength: Strength.Soft),
            Given.Reads("Start") with
            {
                Phase = Phase.Startup,
            },
            Given.Reads("Db", Technology.PostgreSql),
        ];
        var target = Given.Link(Given.Cluster([Given.Workload("orders")]), Given.Project("Orders", dependencies: calls));

        Assert.Equal(
            [
                ("Db", false, ComponentKind.Database),
                ("Hard", false, ComponentKind.Workload),
                ("Soft", true, ComponentKind.Workload),
                ("Start", true, ComponentKind.Workload),
            ],
            target.Unlinked.Select(u => (u.Text, u.IsSoft, u.Kind!.Value))
        );
    }
}
