using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests the endpoints that a proxy serves itself, in addition to the routes that it forwards.</summary>
public sealed class OwnEndpointTests
{
    private static readonly CodeDependency Database = TestModels.CreateUrlDependency("http://pg") with
    {
        Technology = TechnologyIds.PostgreSql,
    };

    private readonly WorkloadDeclaration _gateway = TestModels.CreateWorkload(
        "gw",
        2,
        containers: TestModels.CreateContainer("gw", "acme/gw:1")
    );
    private readonly WorkloadDeclaration _tracking = TestModels.CreateWorkload("tracking");
    private readonly WorkloadDeclaration _database = TestModels.CreateWorkload(
        "pg",
        containers: TestModels.CreateContainer("pg", "postgres:17")
    );
    private readonly WorkloadDeclaration _caller = TestModels.CreateWorkload(
        "caller",
        containers: TestModels.CreateContainer("caller", "acme/caller:1", ("GW_URL", "http://gw"))
    );

    private static CodeProject CreateGateway(params CodeDependency[] needs) =>
        TestModels.CreateProject("Gw", ProjectKind.Web, needs) with
        {
            OwnEndpoint = TestModels.CreateEvidence("app.MapGet(\"/quote\", …)", "Program.cs", 7, EvidenceLayer.Code),
        };

    private TargetDeclaration CreatePublicTarget(ExposureKind kind = ExposureKind.LoadBalancer)
    {
        WorkloadDeclaration[] workloads = [_gateway, _tracking, _database, _caller];
        HostNameDeclaration[] names = [.. workloads.Select(w => TestModels.CreateService(w.Name, w))];
        var route = new RouteDeclaration
        {
            Id = _gateway.Id + "#/track",
            ProxyWorkloadId = _gateway.Id,
            Path = "/track",
            Backends = [new BackendDeclaration(new EndpointAddress("tracking"), "shop", false, TestModels.CreateEvidence())],
            At = TestModels.CreateEvidence("route track"),
        };
        var exposed = kind == ExposureKind.PublishedPort ? route.Id : names[0].Id;
        return TestModels.CreateCluster(workloads, names) with
        {
            Routes = [route],
            Exposures = [new ExposureDeclaration(exposed, kind, exposed, 80, TestModels.CreateEvidence())],
        };
    }

    private static string[] GetDependencyNames(DeploymentTarget target, string name)
    {
        var open = new Queue<string>([Assert.Single(target.EntryPoints, e => e.Name == name).ComponentId]);
        var reached = new HashSet<string>();
        while (open.TryDequeue(out var id))
        {
            foreach (var next in target.GetDependenciesFrom(id).SelectMany(d => d.Targets).Where(reached.Add))
            {
                open.Enqueue(next);
            }
        }

        return
        [
            .. target
                .Components.Where(c => c.CanFail && reached.Contains(c.Id))
                .Select(c => c.Name)
                .Order(StringComparer.Ordinal),
        ];
    }

    [Theory]
    [InlineData(ExposureKind.LoadBalancer)]
    [InlineData(ExposureKind.PublishedPort)]
    public void The_endpoints_of_a_gateway_are_an_entry_point_in_addition_to_its_routes(ExposureKind kind)
    {
        var target = TestModels.Link(CreatePublicTarget(kind), CreateGateway(Database));

        Assert.Equal(["gw", "gw /track"], target.EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal));
        Assert.Contains(target.GetDependenciesFrom("code:Gw"), d => d.Targets.Contains(_database.Id));
        Assert.Equal(["gw", "pg", "tracking"], GetDependencyNames(target, "gw /track"));
    }

    [Fact]
    public void A_gateway_that_only_forwards_has_only_its_routes_as_entry_points() =>
        Assert.Equal(
            ["gw /track"],
            TestModels
                .Link(CreatePublicTarget(), CreateGateway(Database) with { OwnEndpoint = null })
                .EntryPoints.Select(e => e.Name)
        );

    [Theory]
    [InlineData(ExposureKind.LoadBalancer)]
    [InlineData(ExposureKind.PublishedPort)]
    public void Forwarded_routes_do_not_require_the_dependencies_of_the_gateway_endpoints(ExposureKind kind)
    {
        var target = TestModels.Link(CreatePublicTarget(kind), CreateGateway(Database with { IsOfOwnEndpoints = true }));

        Assert.Equal(["gw", "tracking"], GetDependencyNames(target, "gw /track"));
        Assert.Equal(["gw", "pg"], GetDependencyNames(target, "gw own endpoints"));
        Assert.Equal(
            ["code:Gw#own endpoints"],
            Assert.Single(target.GetDependenciesFrom(_caller.Id), d => d.Strength == DependencyStrength.Hard).Targets
        );
    }

    [Fact]
    public void An_endpoint_dependency_that_startup_also_uses_stays_a_startup_dependency()
    {
        var target = TestModels.Link(
            CreatePublicTarget(),
            CreateGateway(Database with { IsOfOwnEndpoints = true, Phase = UsagePhases.Startup | UsagePhases.Request })
        );

        Assert.Equal(UsagePhases.Startup, Assert.Single(target.GetDependenciesFrom("code:Gw")).Phase);
        Assert.Equal(
            UsagePhases.Request,
            Assert.Single(target.GetDependenciesFrom("code:Gw#own endpoints"), d => d.Targets.Contains(_database.Id)).Phase
        );
    }

    [Theory]
    [InlineData(80, true)]
    [InlineData(9000, false)]
    public void The_static_files_of_a_proxy_are_an_additional_entry_point_on_their_port(int port, bool isEntryPoint)
    {
        var target = TestModels.Link(
            CreatePublicTarget() with
            {
                DirectResponses = [new DirectResponseDeclaration(_gateway.Id, port)],
            }
        );

        Assert.Equal(
            isEntryPoint ? ["gw", "gw /track"] : ["gw /track"],
            target.EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal)
        );
    }
}
