using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class ServiceMapTests
{
    [Fact]
    public void The_role_of_a_service_follows_from_its_callers()
    {
        var system = new SystemBuilder()
            .Component("stock")
            .Component("mailer")
            .Component("api")
            .Component("web")
            .Needs("web", "api")
            .Needs("api", "stock")
            .Entry("mailer", kind: EntryPointKind.Consumer)
            .Entry("api")
            .Entry("web");

        Assert.Equal(
            [
                ("web", ServiceRole.Frontend),
                ("api", ServiceRole.Backend),
                ("mailer", ServiceRole.Worker),
                ("stock", ServiceRole.Internal),
            ],
            Map(system).Services.Select(s => (s.Name, s.Role))
        );
    }

    [Fact]
    public void Stores_external_hosts_and_unused_workloads_are_not_services()
    {
        var system = new SystemBuilder()
            .Component("web")
            .Component("db", kind: ComponentKind.Database)
            .Component("host:legacy.example.com")
            .Component("unused")
            .Component(Made("own-code") with { Projects = ["code:Own"] })
            .Needs("web", "db")
            .Needs("web", "host:legacy.example.com")
            .Entry("web");

        Assert.Equal(["web", "own-code"], Map(system).Services.Select(s => s.Name));
    }

    [Fact]
    public void An_operations_tool_is_listed_last() =>
        Assert.Equal(
            ["mailer", "dashboard"],
            Map(
                new SystemBuilder()
                    .Component("dashboard")
                    .Component("mailer")
                    .Entry("dashboard", 3)
                    .Entry("mailer", kind: EntryPointKind.Consumer)
            )
                .Services.Select(s => s.Name)
        );

    [Fact]
    public void A_gateway_is_one_service_whose_routes_name_their_backends()
    {
        var map = Map(BehindGateway(catalogRoutes: 2));

        var gateway = map.Find("catalog-route-1")!;
        Assert.Equal(("edge", ServiceRole.Gateway), (gateway.Name, gateway.Role));
        Assert.Equal(["catalog", "catalog", "orders"], gateway.Routes.Select(r => r.Backend));
        Assert.Equal(["catalog", "orders", "edge"], map.Services.Select(s => s.Name));
        Assert.Equal("some routes of edge", map.Describe(["entry:orders-route"]));
        Assert.Equal("edge", map.Describe(["entry:orders-route", "entry:catalog-route-0", "entry:catalog-route-1"]));
    }

    [Fact]
    public void An_ingress_route_belongs_to_its_backend_and_not_to_the_controller()
    {
        var map = Map(
            new SystemBuilder()
                .Component("web")
                .Component("nginx", kind: ComponentKind.Gateway)
                .Component("shop-ingress", kind: ComponentKind.Route)
                .Needs("shop-ingress", "nginx")
                .Needs("shop-ingress", "web")
                .Entry("shop-ingress")
        );

        var service = Assert.Single(map.Services);
        Assert.Equal(("web", ServiceRole.Frontend), (service.Name, service.Role));
        Assert.Equal("web", Assert.Single(map.GetImpact(["shop-ingress"])).Describe());
    }

    [Theory]
    [InlineData(new[] { "web#cart" }, "2 routes of web")]
    [InlineData(new[] { "web#cleanup" }, "1 job of web")]
    [InlineData(new[] { "web#cart", "web#home", "web#cleanup" }, "web")]
    public void A_service_is_affected_as_a_whole_only_if_all_its_routes_and_jobs_are(string[] down, string expected) =>
        Assert.Equal(expected, Assert.Single(Map(WithRoutes()).GetImpact(down)).Describe());

    [Fact]
    public void A_partly_affected_service_counts_half()
    {
        var map = Map(WithRoutes());

        Assert.Equal(0, map.GetShare([]));
        Assert.Equal(0.5, map.GetShare(map.GetImpact(["web#cart"])));
        Assert.Equal(1, map.GetShare(map.GetImpact(["web#cart", "web#home", "web#cleanup"])));
    }

    [Fact]
    public void The_share_is_weighted_by_tier()
    {
        var map = Map(new SystemBuilder().Component("shop").Component("admin").Entry("shop", 0).Entry("admin", 3));

        Assert.Equal(0.8, map.GetShare(map.GetImpact(["shop"])), precision: 9);
        Assert.Equal(0.2, map.GetShare(map.GetImpact(["admin"])), precision: 9);
    }

    [Fact]
    public void The_share_counts_services_and_not_the_routes_that_lead_to_them()
    {
        var map = Map(BehindGateway(catalogRoutes: 25));

        var catalog = map.GetShare(map.GetImpact(Enumerable.Range(0, 25).Select(i => $"catalog-route-{i}")));
        var orders = map.GetShare(map.GetImpact(["orders-route"]));

        Assert.InRange(orders, 0.1, 0.5);
        Assert.Equal(orders, catalog);
    }

    private static ServiceMap Map(SystemBuilder system) => new(system.Build().Targets[0]);

    private static SystemBuilder BehindGateway(int catalogRoutes)
    {
        var system = new SystemBuilder().Component("edge", kind: ComponentKind.Gateway).Component("catalog").Component("orders");
        for (var i = 0; i < catalogRoutes; i++)
        {
            AddRoute($"catalog-route-{i}", "catalog");
        }

        AddRoute("orders-route", "orders");
        return system;

        void AddRoute(string id, string backend) =>
            system
                .Component(Made(id) with { Kind = ComponentKind.Route, ServedBy = "edge" })
                .Needs(id, "edge")
                .Needs(id, backend)
                .Entry(id);
    }

    private static SystemBuilder WithRoutes() =>
        new SystemBuilder()
            .Component(Made("web") with { Projects = ["code:Web"] })
            .Component(CreatePart("web#cart", EntryKind.Route, "GET /cart", "POST /cart"))
            .Component(CreatePart("web#home", EntryKind.Route, "GET /"))
            .Component(CreatePart("web#cleanup", EntryKind.Job, "Cleanup"));

    private static Component CreatePart(string id, EntryKind kind, params string[] names) =>
        Made(id) with
        {
            Kind = ComponentKind.Route,
            PartOf = "web",
            Routes = [.. names.Select(name => new ProgramRoute(kind, name))],
        };
}
