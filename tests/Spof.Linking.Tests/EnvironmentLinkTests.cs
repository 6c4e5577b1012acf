using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class EnvironmentLinkTests
{
    private static readonly WorkloadDeclaration Orders = Given.Workload("orders");

    /// <summary>C# in which nobody understood a call, so that it may read any variable.</summary>
    private static readonly CodeProject Front = Given.Project("Front") with { Load = new LoadQuality { Candidates = 1 } };

    private static DeploymentTarget Link(Setting variable, string image = "acme/orders:1", params CodeProject[] projects)
    {
        var orders = Orders with { Containers = [Given.Container("orders", image)] };
        var front = Given.Workload(
            "front",
            containers: Given.Container("front", "acme/front:1") with
            {
                Environment = [variable],
            }
        );
        return Given.Link(Given.Cluster([front, orders], [Given.Service("orders", orders)]), projects);
    }

    private static Strength StrengthOf(DeploymentTarget target) =>
        Assert.Single(target.Dependencies, d => d.Targets.Contains(Orders.Id)).Strength;

    [Theory]
    [InlineData("ORDERS_URL", "http://orders/api", Strength.Hard)]
    [InlineData("OrdersUrlHC", "http://orders/api", Strength.Soft)]
    [InlineData("ORDERS_URL", "http://orders/hc", Strength.Soft)]
    [InlineData("HealthChecksUI__HealthChecks__0__Uri", "http://orders/status", Strength.Soft)]
    [InlineData("HealthRecords__Url", "http://orders/records", Strength.Hard)]
    public void Who_only_asks_for_the_health_of_another_goes_on_without_it(string key, string value, Strength expected) =>
        Assert.Equal(expected, StrengthOf(Link(Given.Setting(key, value), projects: Front)));

    [Theory]
    [InlineData("acme/orders:1", "http://orders", "http://stock", Strength.Unknown)]
    [InlineData("acme/orders:1", "http://orders", "http://orders/records", Strength.Hard)]
    [InlineData("postgres:17", "orders", "http://stock", Strength.Hard)]
    [InlineData("acme/database:1", "postgres://orders:5432/main", "http://stock", Strength.Hard)]
    [InlineData("acme/database:1", "orders:6379", "http://stock", Strength.Hard)]
    public void Which_of_several_services_a_program_in_another_language_goes_on_without_is_not_known(
        string image,
        string value,
        string other,
        Strength expected
    )
    {
        var orders = Orders with { Containers = [Given.Container("orders", image)] };
        var stock = Given.Workload("stock");
        var front = Given.Workload(
            "front",
            containers: Given.Container("front", "acme/front:1", ("ORDERS_HOST", value), ("OTHER_URL", other))
        );

        var target = Given.Link(
            Given.Cluster([front, orders, stock], [Given.Service("orders", orders), Given.Service("stock", stock)])
        );

        var edges = target.Dependencies.Where(d => d.Targets.Contains(Orders.Id)).ToArray();
        Assert.All(edges, e => Assert.Equal(expected, e.Strength));
        Assert.All(edges, e =>
            Assert.Equal(
                expected == Strength.Unknown,
                e.Unknowns.Any(u => u.Reason.Contains("the code of 'front' was not read", StringComparison.Ordinal))
            )
        );
        Assert.Equal(expected == Strength.Unknown ? 1 : 0, target.Coverage.Values - target.Coverage.ValuesKnown);
    }

    [Fact]
    public void What_a_proxy_is_told_to_forward_to_is_needed()
    {
        var orders = Orders with { Containers = [Given.Container("orders", "acme/orders:1")] };
        var proxy = Given.Workload("proxy", containers: Given.Container("proxy", "nginx:1.28", ("BACKEND_URL", "http://orders")));

        Assert.Equal(Strength.Hard, StrengthOf(Given.Link(Given.Cluster([proxy, orders], [Given.Service("orders", orders)]))));
    }

    [Theory]
    [InlineData("datalust/seq:2024", Strength.Soft)]
    [InlineData("otel/opentelemetry-collector-contrib:0.100.0", Strength.Soft)]
    [InlineData("acme/seqs:1", Strength.Hard)]
    public void What_takes_logs_and_traces_stops_no_sender(string image, Strength expected) =>
        Assert.Equal(expected, StrengthOf(Link(Given.Setting("Sink__ServerUrl", "http://orders:5341"), image, Front)));

    [Theory]
    [InlineData(true, 2, Strength.Unknown)]
    [InlineData(true, 1, Strength.Hard)]
    [InlineData(false, 2, Strength.Hard)]
    public void A_list_of_values_that_several_workloads_take_over_does_not_show_which_of_them_reads_one(
        bool isFromList,
        int takers,
        Strength expected
    )
    {
        var orders = Orders with { Containers = [Given.Container("orders", "acme/orders:1")] };
        var variable = Given.Setting("ORDERS_URL", "http://orders") with { IsFromList = isFromList };
        var fronts = Enumerable
            .Range(1, takers)
            .Select(i =>
                Given.Workload(
                    $"front{i}",
                    containers: Given.Container("front", "acme/front:1") with
                    {
                        Environment = [variable],
                    }
                )
            );

        var target = Given.Link(Given.Cluster([.. fronts, orders], [Given.Service("orders", orders)]), Front);

        var edges = target.Dependencies.Where(d => d.Targets.Contains(orders.Id)).ToArray();
        Assert.Equal(takers, edges.Length);
        Assert.All(edges, e => Assert.Equal(expected, e.Strength));
        Assert.All(edges, e =>
            Assert.Equal(
                expected == Strength.Unknown,
                e.Unknowns.Any(u =>
                    u.Reason.StartsWith("2 workloads import the list that contains 'ORDERS_URL'", StringComparison.Ordinal)
                )
            )
        );
    }

    [Theory]
    [InlineData(0, 0, false, Strength.Unknown)]
    [InlineData(1, 0, false, Strength.Hard)] // a call that nobody understood may use it
    [InlineData(0, 1, false, Strength.Hard)] // so may a package
    [InlineData(0, 0, true, Strength.Hard)] // and it may be the address that was not found
    public void Code_that_was_understood_and_uses_no_such_value_leaves_the_need_open(
        int unknownCalls,
        int packagesMissing,
        bool lacksAddress,
        Strength expected
    )
    {
        var orders = Orders with { Containers = [Given.Container("orders", "acme/orders:1")] };
        var front = Given.Workload(
            "front",
            containers: Given.Container("front", "acme/front:1", ("ORDERS_URL", "http://orders"))
        );
        var project = Given.Project("Front", ProjectKind.Web, lacksAddress ? [Given.Reads("Elsewhere")] : []);
        project = project with
        {
            Load = project.Load with
            {
                Candidates = unknownCalls,
                PackagesMissing = [.. Enumerable.Repeat("Acme.Gone", packagesMissing)],
            },
        };

        var target = Given.Link(Given.Cluster([front, orders], [Given.Service("orders", orders)]), project);

        Assert.Equal(expected, StrengthOf(target));
    }

    [Theory]
    [InlineData("IdentityUrl", true)]
    [InlineData("ConnectionStrings__Main", true)]
    [InlineData("OrdersUrlHC", false)]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT", false)]
    [InlineData("RedirectUri", false)]
    [InlineData("BrokerUser", false)]
    public void An_address_whose_value_is_not_known_is_listed_and_lowers_the_coverage(string key, bool isListed)
    {
        var target = Link(SettingFactory.Missing(key, "variable 'X' has no default", [Given.At(key)]));

        Assert.Equal(isListed ? [(key, "variable 'X' has no default")] : [], target.Unlinked.Select(u => (u.Text, u.Reason)));
        Assert.Equal(isListed ? 1 : 0, target.Coverage.Endpoints - target.Coverage.EndpointsResolved);
    }

    [Fact]
    public void What_a_manifest_leaves_open_reaches_the_target()
    {
        var open = new Unknown("k8s:shop/Service/db", "no workload carries the labels", new SourcePosition("db.yaml", 1));

        var target = Given.Link(Given.Cluster([Orders]) with { Unknowns = [open] });

        Assert.Equal([open], target.Unknowns);
        Assert.Equal(1, target.Coverage.Values - target.Coverage.ValuesKnown);
    }
}
