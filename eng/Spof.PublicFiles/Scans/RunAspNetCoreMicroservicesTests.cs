using Spof.Model;

namespace Spof.PublicFiles.Scans;

/// <summary>
/// Scans one Compose file with its override and a YARP gateway. The expected results were checked against the files line by line.
/// </summary>
public sealed class RunAspNetCoreMicroservicesTests
{
    private const string Id = "compose:src/";

    private static async Task<(DeploymentTarget Target, Finding[] Findings)> ScanAsync()
    {
        var assessment = await Corpus.ScanAsync("run-aspnetcore-microservices");
        return (Assert.Single(assessment.System.Targets), [.. assessment.Findings]);
    }

    [Fact]
    public async Task Every_service_is_one_component_of_the_right_kind()
    {
        var (target, _) = await ScanAsync();

        Assert.Equal(
            [
                ("basket.api", ComponentKind.Workload, null),
                ("basketdb", ComponentKind.Database, "PostgreSQL"),
                ("catalog.api", ComponentKind.Workload, null),
                ("catalogdb", ComponentKind.Database, "PostgreSQL"),
                ("discount.grpc", ComponentKind.Workload, null),
                ("distributedcache", ComponentKind.Cache, "Redis"),
                ("messagebroker", ComponentKind.Broker, "RabbitMQ"),
                ("orderdb", ComponentKind.Database, "SQL Server"),
                ("ordering.api", ComponentKind.Workload, null),
                ("shopping.web", ComponentKind.Workload, null),
                ("yarpapigateway", ComponentKind.Workload, null),
            ],
            target.Components.Where(c => c.CanFail).Select(c => (c.Name, c.Kind, c.Technology))
        );
        Assert.All(target.Components.Where(c => c.CanFail), c => Assert.Equal(Count.FromExact(1), c.Instances));
    }

    [Fact]
    public async Task Hard_edges_come_exactly_from_the_values_and_routes_that_name_a_service()
    {
        var (target, _) = await ScanAsync();

        Assert.Equal(
            [
                "basket.api basketdb",
                "basket.api discount.grpc",
                "basket.api distributedcache",
                "basket.api messagebroker",
                "catalog.api catalogdb",
                "ordering.api messagebroker",
                "ordering.api orderdb",
                "shopping.web yarpapigateway",
                "yarpapigateway#/basket-service/{**catch-all} basket.api",
                "yarpapigateway#/basket-service/{**catch-all} yarpapigateway",
                "yarpapigateway#/catalog-service/{**catch-all} catalog.api",
                "yarpapigateway#/catalog-service/{**catch-all} yarpapigateway",
                "yarpapigateway#/ordering-service/{**catch-all} ordering.api",
                "yarpapigateway#/ordering-service/{**catch-all} yarpapigateway",
            ],
            target
                .Dependencies.Where(d => d.Strength == DependencyStrength.Hard)
                .Select(d => $"{d.From[Id.Length..]} {Assert.Single(d.Targets)[Id.Length..]}")
                .Order(StringComparer.Ordinal)
        );
        Assert.Equal(
            3,
            target.Dependencies.Count(d =>
                d is { From: Id + "shopping.web", Strength: DependencyStrength.Unknown, Phase: not UsagePhases.Startup }
            )
        );
        Assert.Equal(11, target.Dependencies.Count(d => d.Phase == UsagePhases.Startup));
        Assert.Empty(target.Unlinked);
    }

    [Fact]
    public async Task The_broker_is_resolved_by_the_host_name_of_its_container()
    {
        var (target, _) = await ScanAsync();

        var edge = Assert.Single(target.Dependencies, d =>
            d.From == Id + "ordering.api" && d.Targets.Contains(Id + "messagebroker") && d.Phase != UsagePhases.Startup
        );
        Assert.Equal("src/docker-compose.override.yml:111", edge.Evidence[0].At.Path + ":" + edge.Evidence[0].At.Line);
    }

    [Fact]
    public async Task A_service_with_two_ports_is_one_entry_point_and_the_gateway_has_one_per_route()
    {
        var (target, _) = await ScanAsync();

        Assert.Equal(
            [
                "basket.api",
                "catalog.api",
                "discount.grpc",
                "ordering.api",
                "shopping.web",
                "yarpapigateway /basket-service/{**catch-all}",
                "yarpapigateway /catalog-service/{**catch-all}",
                "yarpapigateway /ordering-service/{**catch-all}",
            ],
            target.EntryPoints.Select(e => e.Name)
        );
    }

    [Fact]
    public async Task The_host_is_one_finding_that_lists_every_container_and_the_stores_first()
    {
        var (target, findings) = await ScanAsync();

        var host = Assert.Single(findings, f => f.Level > FindingLevel.Note);
        Assert.Equal(target.Components.Where(c => c.CanFail).Select(c => c.Id), host.Nodes.Order(StringComparer.Ordinal));
        Assert.Equal(
            ["basketdb", "catalogdb", "distributedcache", "messagebroker", "orderdb"],
            findings.Where(f => host.Nodes[..5].Contains(f.NodeId)).Select(f => f.NodeName).Order(StringComparer.Ordinal)
        );
        var discount = Assert.Single(findings, f => f.NodeName == "discount.grpc");
        Assert.Equal(
            ["src/docker-compose.override.yml:99", "src/docker-compose.yml:31"],
            discount.Chain.Select(e => e.At.Path + ":" + e.At.Line)
        );
        Assert.Equal(
            [Id + "basket.api#:6001", Id + "discount.grpc#:6002", Id + "yarpapigateway#/basket-service/{**catch-all}"],
            discount.Stops
        );
    }
}
