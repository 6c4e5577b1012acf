using Spof.Model;

namespace Spof.Linking.Tests;

/// <summary>Who calls one route of another program needs what that route needs, and not the rest.</summary>
public sealed class CalledRouteTests
{
    private static readonly CodeDependency Stock = Given.Calls("http://stock-db");
    private static readonly CodeDependency Prices = Given.Calls("http://prices-db");
    private static readonly CodeDependency Back = Given.Calls("http://back");

    [Theory]
    [InlineData("GET /stock/{id}", "stock-db")]
    [InlineData("GET /STOCK/7", "stock-db")]
    [InlineData("GET /prices", "prices-db")]
    [InlineData("POST /prices", "prices-db stock-db")]
    [InlineData("GET /unheard/of", "prices-db stock-db")]
    [InlineData("GET /{id}", "prices-db stock-db")]
    [InlineData(null, "prices-db stock-db")]
    public void The_ends_of_the_paths_are_compared(string? called, string needed)
    {
        var target = Link(called);

        var needs = Reached(target, target.EntryPoints.Single(e => e.Routes.Contains("GET /page")).ComponentId);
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

    private static DeploymentTarget Link(string? called)
    {
        var page = new EntryNeed(Back.Id, NeedLevel.Hard, Access.Both, null, [Given.At()]) { Route = called };
        var front = Given.Project("Front", dependencies: Back) with { Entries = [Route("GET /page", page), Route("GET /name")] };
        var back = Given.Project("Back", dependencies: [Stock, Prices]) with
        {
            Entries = [Route("GET /api/stock/{id}", Need(Stock)), Route("GET /api/prices", Need(Prices))],
        };
        WorkloadDeclaration[] workloads =
        [
            Given.Workload("front"),
            Given.Workload("back"),
            Given.Workload("stock-db"),
            Given.Workload("prices-db"),
        ];
        var declaration = Given.Cluster(workloads, workloads.Select(w => Given.Service(w.Name, w)));
        return Given.Link(declaration with { Routes = [] }, front, back);
    }

    private static ProgramEntry Route(string name, params EntryNeed[] needs) => new(EntryKind.Route, name, [.. needs], null, []);

    private static EntryNeed Need(CodeDependency dependency) =>
        new(dependency.Id, NeedLevel.Hard, Access.Both, null, [Given.At()]);

    private static HashSet<string> Reached(DeploymentTarget target, string from)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal) { from };
        while (target.Dependencies.Where(d => reached.Contains(d.From)).SelectMany(d => d.Targets).Count(reached.Add) > 0) { }

        return reached;
    }
}
