using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class EnvironmentLinkTests
{
    private static readonly WorkloadDeclaration Orders = TestModels.CreateWorkload("orders");

    /// <summary>A C# project with an unresolved call, so it might read any variable.</summary>
    private static readonly CodeProject Front = TestModels.CreateProject("Front") with
    {
        Load = new LoadQuality { Candidates = 1 },
    };

    private static DeploymentTarget LinkWithVariable(
        Setting variable,
        string image = "acme/orders:1",
        params CodeProject[] projects
    )
    {
        var orders = Orders with { Containers = [TestModels.CreateContainer("orders", image)] };
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1") with
            {
                Environment = [variable],
            }
        );
        return TestModels.Link(TestModels.CreateCluster([front, orders], [TestModels.CreateService("orders", orders)]), projects);
    }

    private static DependencyStrength GetStrength(DeploymentTarget target) =>
        Assert.Single(target.Dependencies, d => d.Targets.Contains(Orders.Id)).Strength;

    [Theory]
    [InlineData("ORDERS_URL", "http://orders/api", DependencyStrength.Unknown)]
    [InlineData("OrdersUrlHC", "http://orders/api", DependencyStrength.Soft)]
    [InlineData("ORDERS_URL", "http://orders/hc", DependencyStrength.Soft)]
    [InlineData("HealthChecksUI__HealthChecks__0__Uri", "http://orders/status", DependencyStrength.Soft)]
    [InlineData("HealthRecords__Url", "http://orders/records", DependencyStrength.Unknown)]
    public void A_health_check_of_another_service_is_a_soft_dependency(string key, string value, DependencyStrength expected) =>
        Assert.Equal(expected, GetStrength(LinkWithVariable(TestModels.CreateSetting(key, value), projects: Front)));

    [Theory]
    [InlineData("acme/orders:1", "ORDERS_URL", "http://orders", DependencyStrength.Hard, true)]
    [InlineData("acme/orders:1", "ORDERS_CALLBACK_URL", "http://orders", DependencyStrength.Unknown, true)]
    [InlineData("acme/orders:1", "PUBLIC_URL", "http://orders", DependencyStrength.Unknown, true)]
    [InlineData("acme/orders:1", "OTEL_ENDPOINT", "http://orders", DependencyStrength.Soft, false)]
    [InlineData("postgres:17", "ORDERS_HOST", "orders", DependencyStrength.Hard, false)]
    [InlineData("acme/database:1", "ORDERS_HOST", "postgres://orders:5432/main", DependencyStrength.Hard, false)]
    [InlineData("acme/database:1", "ORDERS_HOST", "orders:6379", DependencyStrength.Hard, false)]
    public void A_program_in_another_language_likely_requires_the_hosts_that_it_is_given(
        string image,
        string key,
        string value,
        DependencyStrength expected,
        bool isUncertain
    )
    {
        var orders = Orders with { Containers = [TestModels.CreateContainer("orders", image)] };
        var stock = TestModels.CreateWorkload("stock", containers: TestModels.CreateContainer("stock", "redis:7"));
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", (key, value), ("STOCK_HOST", "stock"))
        );

        var target = TestModels.Link(
            TestModels.CreateCluster(
                [front, orders, stock],
                [TestModels.CreateService("orders", orders), TestModels.CreateService("stock", stock)]
            )
        );

        var edge = Assert.Single(target.Dependencies, d => d.Targets.Contains(Orders.Id));
        Assert.Equal(expected, edge.Strength);
        Assert.Equal(isUncertain, !edge.Unknowns.IsEmpty);
        Assert.Equal(isUncertain ? 1 : 0, target.Coverage.Values - target.Coverage.ValuesKnown);
    }

    [Fact]
    public void A_configured_proxy_backend_is_a_hard_dependency()
    {
        var orders = Orders with { Containers = [TestModels.CreateContainer("orders", "acme/orders:1")] };
        var proxy = TestModels.CreateWorkload(
            "proxy",
            containers: TestModels.CreateContainer("proxy", "nginx:1.28", ("BACKEND_URL", "http://orders"))
        );

        Assert.Equal(
            DependencyStrength.Hard,
            GetStrength(TestModels.Link(TestModels.CreateCluster([proxy, orders], [TestModels.CreateService("orders", orders)])))
        );
    }

    [Theory]
    [InlineData("datalust/seq:2024", DependencyStrength.Soft)]
    [InlineData("otel/opentelemetry-collector-contrib:0.100.0", DependencyStrength.Soft)]
    [InlineData("acme/seqs:1", DependencyStrength.Unknown)]
    public void A_log_or_trace_collector_is_not_a_hard_dependency(string image, DependencyStrength expected) =>
        Assert.Equal(
            expected,
            GetStrength(LinkWithVariable(TestModels.CreateSetting("Sink__ServerUrl", "http://orders:5341"), image, Front))
        );

    [Theory]
    [InlineData(true, 2, DependencyStrength.Unknown)]
    [InlineData(true, 1, DependencyStrength.Hard)]
    [InlineData(false, 2, DependencyStrength.Hard)]
    public void Variables_shared_by_several_workloads_do_not_prove_which_workload_reads_them(
        bool isFromList,
        int takers,
        DependencyStrength expected
    )
    {
        var orders = Orders with { Containers = [TestModels.CreateContainer("orders", "acme/orders:1")] };
        var variable = TestModels.CreateSetting("ORDERS_URL", "http://orders") with { IsBulkImported = isFromList };
        var fronts = Enumerable
            .Range(1, takers)
            .Select(i =>
                TestModels.CreateWorkload(
                    $"front{i}",
                    containers: TestModels.CreateContainer("front", "acme/front:1") with
                    {
                        Environment = [variable],
                    }
                )
            );

        var target = TestModels.Link(TestModels.CreateCluster([.. fronts, orders], [TestModels.CreateService("orders", orders)]));

        var edges = target.Dependencies.Where(d => d.Targets.Contains(orders.Id)).ToArray();
        Assert.Equal(takers, edges.Length);
        Assert.All(edges, e => Assert.Equal(expected, e.Strength));
        Assert.All(edges, e =>
            Assert.Equal(
                expected == DependencyStrength.Unknown,
                e.Unknowns.Any(u =>
                    u.Reason.StartsWith("2 workloads import the list that contains 'ORDERS_URL'", StringComparison.Ordinal)
                )
            )
        );
    }

    [Theory]
    [InlineData(0, 0, false)]
    [InlineData(1, 0, false)]
    [InlineData(0, 1, false)]
    [InlineData(0, 0, true)]
    public void A_variable_that_the_analyzed_code_does_not_use_has_unknown_strength(
        int unknownCalls,
        int packagesMissing,
        bool lacksAddress
    )
    {
        var orders = Orders with { Containers = [TestModels.CreateContainer("orders", "acme/orders:1")] };
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://orders"))
        );
        var project = TestModels.CreateProject(
            "Front",
            ProjectKind.Web,
            lacksAddress ? [TestModels.CreateConfiguredDependency("Elsewhere")] : []
        );
        project = project with
        {
            Load = project.Load with
            {
                Candidates = unknownCalls,
                PackagesMissing = [.. Enumerable.Repeat("Acme.Gone", packagesMissing)],
            },
        };

        var target = TestModels.Link(
            TestModels.CreateCluster([front, orders], [TestModels.CreateService("orders", orders)]),
            project
        );

        Assert.Equal(DependencyStrength.Unknown, GetStrength(target));
    }

    [Theory]
    [InlineData("IdentityUrl", true)]
    [InlineData("ConnectionStrings__Main", true)]
    [InlineData("OrdersUrlHC", false)]
    [InlineData("OTEL_EXPORTER_OTLP_ENDPOINT", false)]
    [InlineData("RedirectUri", false)]
    [InlineData("BrokerUser", false)]
    public void An_address_with_an_unknown_value_is_listed_and_lowers_coverage(string key, bool isListed)
    {
        var target = LinkWithVariable(
            SettingFactory.CreateUnknown(key, "variable 'X' has no default", [TestModels.CreateEvidence(key)])
        );

        Assert.Equal(isListed ? [(key, "variable 'X' has no default")] : [], target.Unlinked.Select(u => (u.Text, u.Reason)));
        Assert.Equal(isListed ? 1 : 0, target.Coverage.Endpoints - target.Coverage.EndpointsResolved);
    }

    [Fact]
    public void Unknowns_of_a_manifest_are_copied_to_the_target()
    {
        var open = new UnknownFact("k8s:shop/Service/db", "no workload carries the labels", new SourcePosition("db.yaml", 1));

        var target = TestModels.Link(TestModels.CreateCluster([Orders]) with { Unknowns = [open] });

        Assert.Equal([open], target.Unknowns);
        Assert.Equal(1, target.Coverage.Values - target.Coverage.ValuesKnown);
    }
}
