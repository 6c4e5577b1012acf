using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>What a proxy answers itself beside the routes that it forwards.</summary>
public sealed class OwnEndpointTests
{
    private static readonly CodeDependency Database = Given.Calls("http://pg") with { Technology = Technology.PostgreSql };

    private readonly WorkloadDeclaration _gateway = Given.Workload("gw", 2, containers: Given.Container("gw", "acme/gw:1"));
    private readonly WorkloadDeclaration _tracking = Given.Workload("tracking");
    private readonly WorkloadDeclaration _database = Given.Workload("pg", containers: Given.Container("pg", "postgres:17"));
    private readonly WorkloadDeclaration _caller = Given.Workload(
        "caller",
        containers: Given.Container("caller", "acme/caller:1", ("GW_URL", "http://gw"))
    );

    private static CodeProject Gateway(params CodeDependency[] needs) =>
        Given.Project("Gw", ProjectKind.Web, needs) with
        {
            OwnEndpoint = Given.At("app.MapGet(\"/quote\", …)", "Program.cs", 7, EvidenceLayer.Code),
        };

    private TargetDeclaration Public(ExposureKind kind = ExposureKind.LoadBalancer)
    {
        WorkloadDeclaration[] workloads = [_gateway, _tracking, _database, _caller];
        NameDeclaration[] names = [.. workloads.Select(w => Given.Service(w.Name, w))];
        var route = new RouteDeclaration
        {
            Id = _gateway.Id + "#/track",
            ViaWorkloadId = _gateway.Id,
            Path = "/track",
            Backends = [new BackendDeclaration(new EndpointAddress("tracking"), "shop", false, Given.At())],
            At = Given.At("route track"),
        };
        var exposed = kind == ExposureKind.PublishedPort ? route.Id : names[0].Id;
        return Given.Cluster(workloads, names) with
        {
            Routes = [route],
            Exposures = [new ExposureDeclaration(exposed, kind, exposed, 80, Given.At())],
        };
    }

    private static string[] Needs(DeploymentTarget target, string name)
    {
        var open = new Queue<string>([Assert.Single(target.EntryPoints, e => e.Name == name).ComponentId]);
        var reached = new HashSet<string>();
        while (open.TryDequeue(out var id))
        {
            foreach (var next in target.From(id).SelectMany(d => d.Targets).Where(reached.Add))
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
    public void Endpoints_in_the_code_of_a_gateway_are_an_entry_point_beside_its_routes(ExposureKind kind)
    {
        var target = Given.Link(Public(kind), Gateway(Database));

        Assert.Equal(["gw", "gw /track"], target.EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal));
        Assert.Contains(target.From("code:Gw"), d => d.Targets.Contains(_database.Id));
        Assert.Equal(["gw", "pg", "tracking"], Needs(target, "gw /track"));
    }

    [Fact]
    public void A_gateway_that_only_forwards_has_its_routes_alone() =>
        Assert.Equal(
            ["gw /track"],
            Given.Link(Public(), Gateway(Database) with { OwnEndpoint = null }).EntryPoints.Select(e => e.Name)
        );

    [Theory]
    [InlineData(ExposureKind.LoadBalancer)]
    [InlineData(ExposureKind.PublishedPort)]
    public void What_only_its_own_endpoints_need_does_not_stop_what_it_forwards(ExposureKind kind)
    {
        var target = Given.Link(Public(kind), Gateway(Database with { IsOfOwnEndpoints = true }));

        Assert.Equal(["gw", "tracking"], Needs(target, "gw /track"));
        Assert.Equal(["gw", "pg"], Needs(target, "gw own endpoints"));
        Assert.Equal(["code:Gw#own endpoints"], Assert.Single(target.From(_caller.Id), d => d.Strength == Strength.Hard).Targets);
    }

    [Fact]
    public void What_the_start_needs_too_is_still_needed_to_start()
    {
        var target = Given.Link(
            Public(),
            Gateway(Database with { IsOfOwnEndpoints = true, Phase = Phase.Startup | Phase.Request })
        );

        Assert.Equal(Phase.Startup, Assert.Single(target.From("code:Gw")).Phase);
        Assert.Equal(
            Phase.Request,
            Assert.Single(target.From("code:Gw#own endpoints"), d => d.Targets.Contains(_database.Id)).Phase
        );
    }

    [Theory]
    [InlineData(80, true)]
    [InlineData(9000, false)]
    public void Static_files_of_a_proxy_are_an_entry_point_beside_its_routes_on_their_port(int port, bool isEntryPoint)
    {
        var target = Given.Link(Public() with { OwnAnswers = [new OwnAnswerDeclaration(_gateway.Id, port)] });

        Assert.Equal(
            isEntryPoint ? ["gw", "gw /track"] : ["gw /track"],
            target.EntryPoints.Select(e => e.Name).Order(StringComparer.Ordinal)
        );
    }
}
