using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class TrafficTests
{
    private static readonly WorkloadDeclaration Orders = TestModels.CreateWorkload("orders");

    private static TrafficDeclaration CreateAllowedTraffic(WorkloadDeclaration from, WorkloadDeclaration to) =>
        new(from.Id, to.Id, TestModels.CreateEvidence($"NetworkPolicy p lets {from.Name} call {to.Name}", "policy.yaml", 8));

    [Fact]
    public void Allowed_traffic_alone_is_an_inferred_edge_of_unknown_strength()
    {
        var web = TestModels.CreateWorkload("web");
        var target = TestModels.Link(
            TestModels.CreateCluster([web, Orders]) with
            {
                AllowedTraffic = [CreateAllowedTraffic(web, Orders)],
            }
        );

        var edge = Assert.Single(target.GetDependenciesFrom(web.Id));
        Assert.Equal((DependencyStrength.Unknown, PremiseBasis.Guessed), (edge.Strength, Assert.Single(edge.Evidence).Basis));
        Assert.Equal(
            "NetworkPolicy p lets web call orders, which does not prove a dependency",
            Assert.Single(edge.Unknowns).Reason
        );
    }

    [Fact]
    public void Allowed_traffic_does_not_change_an_edge_that_has_other_evidence()
    {
        var web = TestModels.CreateWorkload(
            "web",
            containers: TestModels.CreateContainer("web", "acme/web:1", ("ORDERS_URL", "http://orders"))
        );
        var target = TestModels.Link(
            TestModels.CreateCluster([web, Orders], [TestModels.CreateService("orders", Orders)]) with
            {
                AllowedTraffic = [CreateAllowedTraffic(web, Orders)],
            }
        );

        Assert.Equal(["ORDERS_URL"], Assert.Single(target.GetDependenciesFrom(web.Id)).Evidence.Select(e => e.Text));
    }

    [Fact]
    public void Traffic_in_the_opposite_direction_is_a_separate_edge()
    {
        var web = TestModels.CreateWorkload(
            "web",
            containers: TestModels.CreateContainer("web", "acme/web:1", ("ORDERS_URL", "http://orders"))
        );
        var target = TestModels.Link(
            TestModels.CreateCluster([web, Orders], [TestModels.CreateService("orders", Orders)]) with
            {
                AllowedTraffic = [CreateAllowedTraffic(Orders, web)],
            }
        );

        Assert.Equal(DependencyStrength.Unknown, Assert.Single(target.GetDependenciesFrom(Orders.Id)).Strength);
    }

    [Fact]
    public void One_of_several_workloads_behind_a_name_is_not_required_individually()
    {
        var web = TestModels.CreateWorkload(
            "web",
            containers: TestModels.CreateContainer("web", "acme/web:1", ("ORDERS_URL", "http://orders"))
        );
        var other = TestModels.CreateWorkload("orders-green");
        var target = TestModels.Link(
            TestModels.CreateCluster([web, Orders, other], [TestModels.CreateService("orders", Orders, other)]) with
            {
                AllowedTraffic = [CreateAllowedTraffic(web, Orders), CreateAllowedTraffic(web, other)],
            }
        );

        Assert.Equal(["k8s:shop/Service/orders"], Assert.Single(target.GetDependenciesFrom(web.Id)).Targets);
    }

    [Fact]
    public void A_proxy_does_not_fail_with_the_backend_that_it_forwards_to()
    {
        var edge = TestModels.CreateWorkload("edge", containers: TestModels.CreateContainer("edge", "nginx:1"));
        var route = new RouteDeclaration
        {
            Id = edge.Id + "#/orders",
            ProxyWorkloadId = edge.Id,
            Path = "/orders",
            Backends =
            [
                new BackendDeclaration(new EndpointAddress("orders"), "shop", false, TestModels.CreateEvidence("proxy_pass")),
            ],
            At = TestModels.CreateEvidence("location /orders"),
        };
        var target = TestModels.Link(
            TestModels.CreateCluster([edge, Orders], [TestModels.CreateService("orders", Orders)]) with
            {
                Routes = [route],
                AllowedTraffic = [CreateAllowedTraffic(edge, Orders)],
            }
        );

        Assert.Empty(target.GetDependenciesFrom(edge.Id));
    }

    [Fact]
    public void Traffic_of_a_workload_that_does_not_run_is_ignored()
    {
        var target = TestModels.Link(
            TestModels.CreateCluster([Orders]) with
            {
                AllowedTraffic = [CreateAllowedTraffic(TestModels.CreateWorkload("web"), Orders)],
            }
        );

        Assert.Empty(target.Dependencies);
    }
}
