using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class HostNameTests
{
    [Theory]
    [InlineData("http://orders")]
    [InlineData("http://orders.shop")]
    [InlineData("http://orders.shop.svc")]
    [InlineData("http://orders.shop.svc.cluster.local")]
    [InlineData("http://ORDERS:8080/api")]
    public void Every_form_of_cluster_DNS_name_resolves_to_the_workload_behind_the_Service(string value)
    {
        var orders = TestModels.CreateWorkload("orders");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", value))
        );
        var target = TestModels.Link(TestModels.CreateCluster([orders, front], [TestModels.CreateService("orders", orders)]));

        var edge = Assert.Single(target.GetDependenciesFrom(front.Id));
        Assert.Equal([orders.Id], edge.Targets);
        Assert.Equal(DependencyStrength.Hard, edge.Strength);
        Assert.Contains(edge.Evidence, e => e.IsGuess);
    }

    [Theory]
    [InlineData("default", "default", "orders.ab12-prod.svc.cluster.local", true)]
    [InlineData("default", "default", "orders.ab12-prod", true)]
    [InlineData("default", "default", "orders.io", false)]
    [InlineData("shop", "default", "orders", true)]
    [InlineData("default", "shop", "orders", true)]
    [InlineData("shop", "shop", "orders.other.svc", false)]
    public void Objects_without_a_namespace_are_in_the_namespace_of_their_installation(
        string callerScope,
        string scope,
        string host,
        bool isLinked
    )
    {
        var orders = TestModels.CreateWorkload("orders", scope: scope);
        var front = TestModels.CreateWorkload(
            "front",
            scope: callerScope,
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://" + host))
        );
        var target = TestModels.Link(TestModels.CreateCluster([orders, front], [TestModels.CreateService("orders", orders)]));

        Assert.Equal(isLinked, target.GetDependenciesFrom(front.Id).Any(d => d.Targets.Contains(orders.Id)));
    }

    [Theory]
    [InlineData("zipkin.tracing.svc.cluster.local", 1, 0)]
    [InlineData("zipkin.other.svc.cluster.local", 0, 1)]
    [InlineData("zipkin", 0, 0)]
    public void A_full_cluster_name_is_a_host_under_any_key_and_a_trace_collector_is_not_required(
        string value,
        int edges,
        int unlinked
    )
    {
        var zipkin = TestModels.CreateWorkload("zipkin", scope: "tracing");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ZIPKIN", value))
        );
        var target = TestModels.Link(TestModels.CreateCluster([zipkin, front], [TestModels.CreateService("zipkin", zipkin)]));

        Assert.Equal(
            edges,
            target
                .GetDependenciesFrom(front.Id)
                .Count(d => d.Strength == DependencyStrength.Soft && d.Targets.SequenceEqual([zipkin.Id]))
        );
        Assert.Equal((edges, unlinked), (target.Dependencies.Length, target.Unlinked.Length));
    }

    [Theory]
    [InlineData("postgres://db.acme.io:5432/orders", ComponentKind.Database)]
    [InlineData("https://api.stripe.com/v1", null)]
    public void An_external_host_keeps_the_store_kind_that_its_clients_imply(string address, ComponentKind? store)
    {
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("BACKEND", address))
        );
        var host = TestModels.Link(TestModels.CreateCluster([front])).GetComponent("host:" + new Uri(address).Host);
        Assert.Equal((ComponentKind.ThirdParty, store), (host.Kind, host.BackingStore));
    }

    [Fact]
    public void A_name_without_workloads_is_an_unknown_of_its_target_and_lowers_coverage()
    {
        var unknown = new UnknownFact(
            "k8s:shop/Service/orders",
            "no workload carries the labels",
            new SourcePosition("orders.yaml", 3)
        );
        var target = TestModels.Link(
            TestModels.CreateCluster([TestModels.CreateWorkload("front")]) with
            {
                Unknowns = [unknown],
            }
        );

        Assert.Equal([unknown], target.Unknowns);
        Assert.Equal((1, 2), (target.Coverage.ValuesKnown, target.Coverage.Values));
    }

    [Fact]
    public void A_short_name_is_looked_up_in_the_callers_own_namespace()
    {
        var mine = TestModels.CreateWorkload("cache");
        var theirs = TestModels.CreateWorkload("cache", scope: "other");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("CACHE_HOST", "cache"))
        );
        var target = TestModels.Link(
            TestModels.CreateCluster(
                [mine, theirs, front],
                [TestModels.CreateService("cache", mine), TestModels.CreateService("cache", theirs)]
            )
        );

        Assert.Equal([mine.Id], Assert.Single(target.GetDependenciesFrom(front.Id)).Targets);
    }

    [Fact]
    public void A_StatefulSet_pod_name_resolves_to_the_StatefulSet()
    {
        var db = TestModels.CreateWorkload("db", kind: "StatefulSet");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer(
                "front",
                "acme/front:1",
                ("DB_URL", "postgres://db-0.db.shop.svc.cluster.local/orders")
            )
        );
        var target = TestModels.Link(TestModels.CreateCluster([db, front], [TestModels.CreateService("db", db)]));

        Assert.Equal([db.Id], Assert.Single(target.GetDependenciesFrom(front.Id)).Targets);
    }

    [Fact]
    public void A_second_Deployment_adds_redundancy_only_if_the_Service_selects_it()
    {
        var blue = TestModels.CreateWorkload("orders-blue");
        var green = TestModels.CreateWorkload("orders-green");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://orders"))
        );

        var one = TestModels.Link(TestModels.CreateCluster([blue, green, front], [TestModels.CreateService("orders", blue)]));
        Assert.Equal([blue.Id], Assert.Single(one.GetDependenciesFrom(front.Id)).Targets);

        var both = TestModels.Link(
            TestModels.CreateCluster([blue, green, front], [TestModels.CreateService("orders", blue, green)])
        );
        var shared = Assert.Single(Assert.Single(both.GetDependenciesFrom(front.Id)).Targets);
        Assert.False(both.GetComponent(shared).CanFail);
        var anyOf = Assert.Single(both.GetDependenciesFrom(shared));
        Assert.Equal((2, 1), (anyOf.Targets.Length, anyOf.Needed));
    }

    [Fact]
    public void An_ExternalName_resolves_to_the_external_host()
    {
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("PAY_URL", "http://pay"))
        );
        var pay = TestModels.CreateService("pay") with { ExternalAddress = new EndpointAddress("api.stripe.com") };
        var target = TestModels.Link(TestModels.CreateCluster([front], [pay]));

        Assert.Equal(["host:api.stripe.com"], Assert.Single(target.GetDependenciesFrom(front.Id)).Targets);
        Assert.Equal(ComponentKind.ThirdParty, target.GetComponent("host:api.stripe.com").Kind);
    }

    [Theory]
    [InlineData("stock.shop.svc.cluster.local")]
    [InlineData("stock")]
    [InlineData("second")]
    public void An_ExternalName_is_resolved_again_in_the_cluster(string external)
    {
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("STOCK_URL", "http://first"))
        );
        var stock = TestModels.CreateWorkload("stock");
        HostNameDeclaration[] names =
        [
            TestModels.CreateService("first") with
            {
                ExternalAddress = new EndpointAddress(external),
            },
            TestModels.CreateService("second") with
            {
                ExternalAddress = new EndpointAddress("stock.shop.svc"),
            },
            TestModels.CreateService("stock", stock),
        ];
        var target = TestModels.Link(TestModels.CreateCluster([front, stock], names));

        Assert.Equal([stock.Id], Assert.Single(target.GetDependenciesFrom(front.Id)).Targets);
        Assert.Contains("k8s:shop/Service/first", target.GetComponent(stock.Id).Aliases);
    }

    [Fact]
    public void Cyclic_ExternalNames_stay_unresolved()
    {
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("STOCK_URL", "http://first"))
        );
        HostNameDeclaration[] names =
        [
            TestModels.CreateService("first") with
            {
                ExternalAddress = new EndpointAddress("second.shop.svc.cluster.local"),
            },
            TestModels.CreateService("second") with
            {
                ExternalAddress = new EndpointAddress("first.shop.svc.cluster.local"),
            },
        ];
        var target = TestModels.Link(TestModels.CreateCluster([front], names));

        Assert.Empty(target.Dependencies);
        Assert.Equal("first", Assert.Single(target.Unlinked).Text);
    }

    [Fact]
    public void An_unresolved_name_is_listed_with_similar_names()
    {
        var orders = TestModels.CreateWorkload("orders");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("ORDERS_URL", "http://order"))
        );
        var target = TestModels.Link(TestModels.CreateCluster([orders, front], [TestModels.CreateService("orders", orders)]));

        var missing = Assert.Single(target.Unlinked);
        Assert.Equal("order", missing.Text);
        Assert.Equal([orders.Id], missing.Candidates);
        Assert.Equal(new Coverage(0, 1, 2, 2), target.Coverage);
    }

    [Fact]
    public void The_public_names_of_the_system_in_variables_do_not_prove_a_dependency()
    {
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", ("SITE_LINK", "https://www.acme-shop.com"))
        );
        var target = TestModels.Link(TestModels.CreateCluster([front]));

        Assert.All(target.GetDependenciesFrom(front.Id), d => Assert.Equal(DependencyStrength.Unknown, d.Strength));
    }

    [Theory]
    [InlineData("POSTGRES_DB", false)]
    [InlineData("QUEUE_HOST", true)]
    public void A_single_word_is_a_host_only_if_the_key_indicates_a_host(string key, bool isHost)
    {
        var orders = TestModels.CreateWorkload("orders");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer("front", "acme/front:1", (key, "orders"))
        );
        var target = TestModels.Link(TestModels.CreateCluster([orders, front], [TestModels.CreateService("orders", orders)]));

        Assert.Equal(isHost ? 1 : 0, target.GetDependenciesFrom(front.Id).Length);
    }

    [Fact]
    public void Telemetry_is_never_a_hard_dependency()
    {
        var collector = TestModels.CreateWorkload("otel-collector");
        var front = TestModels.CreateWorkload(
            "front",
            containers: TestModels.CreateContainer(
                "front",
                "acme/front:1",
                ("OTEL_EXPORTER_OTLP_ENDPOINT", "http://otel-collector:4317")
            )
        );
        var target = TestModels.Link(
            TestModels.CreateCluster([collector, front], [TestModels.CreateService("otel-collector", collector)])
        );

        Assert.DoesNotContain(target.GetDependenciesFrom(front.Id), d => d.Strength == DependencyStrength.Hard);
    }
}
