using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class CapacityTests
{
    private static ContainerDeclaration CreateContainer(string name, decimal? request, decimal? limit = null) =>
        TestModels.CreateContainer(name, "acme/" + name + ":1") with
        {
            Resources = new InstanceResources
            {
                CpuRequest = request,
                CpuLimit = limit,
                Evidence = [TestModels.CreateEvidence($"requests.cpu: {request}")],
            },
        };

    private static ScalingDeclaration CreateScaling(decimal? utilisation, decimal? cores = null, string? container = null) =>
        new()
        {
            TargetUtilization = utilisation,
            TargetCores = cores,
            Container = container,
            At = TestModels.CreateEvidence("averageUtilization: 60", "hpa.yaml", 9),
        };

    private static Component Link(ScalingDeclaration? scaling, params ContainerDeclaration[] containers)
    {
        var workload = TestModels.CreateWorkload("web", 3, containers: containers) with { Scaling = scaling };
        return TestModels.Link(TestModels.CreateCluster([workload])).GetComponent(workload.Id);
    }

    [Fact]
    public void The_load_of_an_instance_is_the_target_share_of_all_its_container_requests()
    {
        var component = Link(CreateScaling(0.6m), CreateContainer("web", 0.5m, 1), CreateContainer("proxy", 0.1m, 0.2m));

        var capacity = component.Capacity!;
        Assert.Equal(
            (LoadSource.Autoscaler, 0.36m, 0.6m, 1.2m),
            (capacity.Source, capacity.Load, capacity.Assured, capacity.Most)
        );
        Assert.Equal((0.6m, 1.2m), (component.Resources!.CpuRequest, component.Resources.CpuLimit));
        Assert.Contains(capacity.Evidence, e => e.At.Path == "hpa.yaml");
    }

    [Fact]
    public void Only_the_host_limits_an_instance_unless_each_container_has_a_limit() =>
        Assert.Null(Link(CreateScaling(0.6m), CreateContainer("web", 0.5m, 1), CreateContainer("proxy", 0.1m)).Capacity!.Most);

    [Fact]
    public void An_autoscaler_can_measure_a_single_container() =>
        Assert.Equal(
            (0.4m, 0.5m),
            Link(
                CreateScaling(null, cores: 0.4m, container: "web"),
                CreateContainer("web", 0.5m),
                CreateContainer("proxy", null)
            ).Capacity
                is { } c
                ? (c.Load, c.Assured)
                : default
        );

    [Fact]
    public void An_autoscaler_that_cannot_measure_is_an_unknown_load_with_the_reason()
    {
        var component = Link(CreateScaling(0.6m), CreateContainer("web", 0.5m), CreateContainer("proxy", null));

        Assert.Null(component.Capacity);
        Assert.Contains(
            "container 'proxy' has no CPU request",
            component.Unknowns.Single(u => u.What == "load").Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Resource_requests_alone_do_not_determine_the_load()
    {
        var component = Link(null, CreateContainer("web", 0.5m, 1));

        Assert.Null(component.Capacity);
        Assert.DoesNotContain(component.Unknowns, u => u.What == "load");
    }

    [Fact]
    public void A_declared_load_takes_precedence_over_the_autoscaler()
    {
        var workload = TestModels.CreateWorkload("web", 3, containers: CreateContainer("web", null)) with
        {
            Scaling = CreateScaling(0.6m),
        };
        var stated = new Capacity
        {
            Source = LoadSource.Declared,
            Unit = "rps",
            Load = 100,
            Assured = 60,
            Most = 60,
        };
        var settings = new SpofSettings
        {
            Nodes =
            [
                new NodeSetting
                {
                    NodePattern = "web",
                    Capacity = stated,
                    At = new SourcePosition("spof.yml", 4),
                },
            ],
        };

        var component = TestModels.Link(settings, TestModels.CreateCluster([workload])).GetComponent(workload.Id);
        Assert.Same(stated, component.Capacity);
        Assert.DoesNotContain(component.Unknowns, u => u.What == "load");
    }
}
