using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Tests that a caller of one route of another program requires only the dependencies of that route.</summary>
public sealed class CalledRouteTests
{
    private static readonly CodeDependency Stock = TestModels.CreateUrlDependency("http://stock-db");
    private static readonly CodeDependency Prices = TestModels.CreateUrlDependency("http://prices-db");
    private static readonly CodeDependency Back = TestModels.CreateUrlDependency("http://back");

    [Theory]
    [InlineData("GET /stock/{id}", "stock-db")]
    [InlineData("GET /STOCK/7", "stock-db")]
    [InlineData("GET /prices", "prices-db")]
    [InlineData("POST /prices", "prices-db stock-db")]
    [InlineData("GET /unheard/of", "prices-db stock-db")]
    [InlineData("GET /{id}", "prices-db stock-db")]
    [InlineData(null, "prices-db stock-db")]
    public void Routes_are_matched_by_path_suffix(string? called, string needed)
    {
        var target = Link(called);

        var needs = FindReachable(target, target.EntryPoints.Single(e => e.Routes.Contains("GET /page")).ComponentId);
        Assert.Equal(
            needed,
            string.Join(
                ' ',
                needs
                    .Where(n => n.EndsWith("-db", StringComparison.Ordinal))
                    .Select(n => n.Split('/')[^1])
                    .Order(StringComparer.Ordinal)
            )
        );
    }

    [Theory]
    [InlineData(1, "")]
    [InlineData(2, "stock-db")]
    public void A_caller_of_an_unknown_route_requires_only_what_most_routes_require(int stockRoutes, string required)
    {
        var target = Link(called: null, stockRoutes);
        var page = target.EntryPoints.Single(e => e.Routes.Contains("GET /page")).ComponentId;
        var hardOnly = target with { Dependencies = target.Dependencies.RemoveAll(d => d.Strength != DependencyStrength.Hard) };

        var reached = FindReachable(hardOnly, page);

        Assert.Contains("code:Back", reached);
        Assert.Equal(required, string.Concat(reached.Where(id => id.EndsWith("-db")).Select(id => id.Split('/')[^1])));
    }

    private static DeploymentTarget Link(string? called, int stockRoutes = 1)
    {
        var page = new ProgramEntryDependency(
            Back.Id,
            DependencyStrength.Hard,
            AccessModes.Both,
            null,
            [TestModels.CreateEvidence()]
        )
        {
            Route = called,
        };
        var front = TestModels.CreateProject("Front", dependencies: Back) with
        {
            Entries = [CreateRoute("GET /page", page), CreateRoute("GET /name")],
        };
        var back = TestModels.CreateProject("Back", dependencies: [Stock, Prices]) with
        {
            Entries =
            [
                CreateRoute("GET /api/stock/{id}", CreateEntryDependency(Stock)),
                .. Enumerable
                    .Range(1, stockRoutes - 1)
                    .Select(n => CreateRoute($"GET /api/shelf{n}", CreateEntryDependency(Stock))),
                CreateRoute("GET /api/prices", CreateEntryDependency(Prices)),
            ],
        };
        WorkloadDeclaration[] workloads =
        [
            TestModels.CreateWorkload("front"),
            TestModels.CreateWorkload("back"),
            TestModels.CreateWorkload("stock-db"),
            TestModels.CreateWorkload("prices-db"),
        ];
        var declaration = TestModels.CreateCluster(workloads, workloads.Select(w => TestModels.CreateService(w.Name, w)));
        return TestModels.Link(declaration with { Routes = [] }, front, back);
    }

    private static ProgramEntry CreateRoute(string name, params ProgramEntryDependency[] needs) =>
        new(EntryKind.Route, name, [.. needs], null, []);

    private static ProgramEntryDependency CreateEntryDependency(CodeDependency dependency) =>
        new(dependency.Id, DependencyStrength.Hard, AccessModes.Both, null, [TestModels.CreateEvidence()]);

    private static HashSet<string> FindReachable(DeploymentTarget target, string from)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal) { from };
        while (target.Dependencies.Where(d => reached.Contains(d.From)).SelectMany(d => d.Targets).Count(reached.Add) > 0) { }

        return reached;
    }
}
