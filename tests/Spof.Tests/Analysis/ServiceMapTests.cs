using Spof.Model;
using static Spof.Analysis.Tests.SystemBuilder;

namespace Spof.Analysis.Tests;

public sealed class ServiceMapTests
{
    [Fact]
    public void The_role_of_a_service_follows_from_its_callers()
    {
        var system = new SystemBuilder()
            .AddComponent("stock")
            .AddComponent("mailer")
            .AddComponent("api")
            .AddComponent("web")
            .AddDependency("web", "api")
            .AddDependency("api", "stock")
            .AddEntryPoint("mailer", kind: EntryPointKind.Consumer)
            .AddEntryPoint("api")
            .AddEntryPoint("web");

        Assert.Equal(
            [
                ("web", ServiceRole.Frontend),
                ("api", ServiceRole.Backend),
                ("mailer", ServiceRole.Worker),
                ("stock", ServiceRole.Internal),
            ],
            CreateMap(system).Services.Select(s => (s.Name, s.Role))
        );
    }

    [Fact]
    public void Stores_external_hosts_and_unused_workloads_are_not_services()
    {
        var system = new SystemBuilder()
            .AddComponent("web")
            .AddComponent("db", kind: ComponentKind.Database)
            .AddComponent("host:legacy.example.com")
            .AddComponent("unused")
            .AddComponent(CreateComponent("own-code") with { Projects = ["code:Own"] })
            .AddDependency("web", "db")
            .AddDependency("web", "host:legacy.example.com")
            .AddEntryPoint("web");

        Assert.Equal(["web", "own-code"], CreateMap(system).Services.Select(s => s.Name));
    }

    [Fact]
    public void An_operations_tool_is_listed_last() =>
        Assert.Equal(
            ["mailer", "dashboard"],
            CreateMap(
                new SystemBuilder()
                    .AddComponent("dashboard")
                    .AddComponent("mailer")
                    .AddEntryPoint("dashboard", 3)
                    .AddEntryPoint("mailer", kind: EntryPointKind.Consumer)
            )
                .Services.Select(s => s.Name)
        );

    [Fact]
    public void A_gateway_is_one_service_whose_routes_name_their_backends()
    {
        var map = CreateMap(CreateSystemBehindGateway(catalogRoutes: 2));

        var gateway = map.FindByComponentId("catalog-route-1")!;
        Assert.Equal(("edge", ServiceRole.Gateway), (gateway.Name, gateway.Role));
        Assert.Equal(["catalog", "catalog", "orders"], gateway.Routes.Select(r => r.Backend));
        Assert.Equal(["catalog", "orders", "edge"], map.Services.Select(s => s.Name));
        Assert.Equal("some routes of edge", map.Describe(["entry:orders-route"]));
        Assert.Equal("edge", map.Describe(["entry:orders-route", "entry:catalog-route-0", "entry:catalog-route-1"]));
    }

    [Fact]
    public void An_ingress_route_belongs_to_its_backend_and_not_to_the_controller()
    {
        var map = CreateMap(
            new SystemBuilder()
                .AddComponent("web")
                .AddComponent("nginx", kind: ComponentKind.Gateway)
                .AddComponent("shop-ingress", kind: ComponentKind.Route)
                .AddDependency("shop-ingress", "nginx")
                .AddDependency("shop-ingress", "web")
                .AddEntryPoint("shop-ingress")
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
        Assert.Equal(expected, Assert.Single(CreateMap(CreateSystemWithRoutes()).GetImpact(down)).Describe());

    private static ServiceMap CreateMap(SystemBuilder system) => new(system.Build().Targets[0]);

    private static SystemBuilder CreateSystemBehindGateway(int catalogRoutes)
    {
        var system = new SystemBuilder()
            .AddComponent("edge", kind: ComponentKind.Gateway)
            .AddComponent("catalog")
            .AddComponent("orders");
        for (var i = 0; i < catalogRoutes; i++)
        {
            AddRoute($"catalog-route-{i}", "catalog");
        }

        AddRoute("orders-route", "orders");
        return system;

        void AddRoute(string id, string backend) =>
            system
                .AddComponent(CreateComponent(id) with { Kind = ComponentKind.Route, ServedBy = "edge" })
                .AddDependency(id, "edge")
                .AddDependency(id, backend)
                .AddEntryPoint(id);
    }

    private static SystemBuilder CreateSystemWithRoutes() =>
        new SystemBuilder()
            .AddComponent(CreateComponent("web") with { Projects = ["code:Web"] })
            .AddComponent(CreateEntryComponent("web#cart", EntryKind.Route, "GET /cart", "POST /cart"))
            .AddComponent(CreateEntryComponent("web#home", EntryKind.Route, "GET /"))
            .AddComponent(CreateEntryComponent("web#cleanup", EntryKind.Job, "Cleanup"));

    private static Component CreateEntryComponent(string id, EntryKind kind, params string[] names) =>
        CreateComponent(id) with
        {
            Kind = ComponentKind.Route,
            PartOf = "web",
            Routes = [.. names.Select(name => new ProgramRoute(kind, name))],
        };
}
