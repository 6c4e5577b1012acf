using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class CapacityTests
{
    private static ContainerDeclaration Container(string name, decimal? request, decimal? limit = null) =>
        Given.Container(name, "acme/" + name + ":1") with
        {
            Resources = new InstanceResources
            {
                CpuRequest = request,
                CpuLimit = limit,
                Evidence = [Given.At($"requests.cpu: {request}")],
            },
        };

    private static ScalingDeclaration At(decimal? utilisation, decimal? cores = null, string? container = null) =>
        new()
        {
            Utilisation = utilisation,
            Cores = cores,
            Container = container,
            At = Given.At("averageUtilization: 60", "hpa.yaml", 9),
        };

    private static Component Link(ScalingDeclaration? scaling, params ContainerDeclaration[] containers)
    {
        var workload = Given.Workload("web", 3, containers: containers) with { Scaling = scaling };
        return Given.Link(Given.Cluster([workload])).Component(workload.Id);
    }

    [Fact]
    public void An_instance_carries_the_target_share_of_what_all_its_containers_request()
    {
        var component = Link(At(0.6m), Container("web", 0.5m, 1), Container("proxy", 0.1m, 0.2m));

        var capacity = component.Capacity!;
        Assert.Equal(
            (LoadSource.Autoscaler, 0.36m, 0.6m, 1.2m),
            (capacity.Source, capacity.Load, capacity.Assured, capacity.Most)
        );
        Assert.Equal((0.6m, 1.2m), (component.Resources!.CpuRequest, component.Resources.CpuLimit));
        Assert.Contains(capacity.Evidence, e => e.At.Path == "hpa.yaml");
    }

    [Fact]
    public void Without_a_limit_for_each_container_nothing_but_the_host_bounds_an_instance() =>
        Assert.Null(Link(At(0.6m), Container("web", 0.5m, 1), Container("proxy", 0.1m)).Capacity!.Most);

    [Fact]
    public void One_container_may_be_measured_alone() =>
        Assert.Equal(
            (0.4m, 0.5m),
            Link(At(null, cores: 0.4m, container: "web"), Container("web", 0.5m), Container("proxy", null)).Capacity is { } c
                ? (c.Load, c.Assured)
                : default
        );

    [Fact]
    public void An_autoscaler_that_cannot_measure_is_an_unknown_load_with_the_reason()
    {
        var component = Link(At(0.6m), Container("web", 0.5m), Container("proxy", null));

        Assert.Null(component.Capacity);
        Assert.Contains(
            "container 'proxy' has no CPU request",
            component.Unknowns.Single(u => u.What == "load").Reason,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Requests_alone_say_nothing_about_load()
    {
        var component = Link(null, Container("web", 0.5m, 1));

        Assert.Null(component.Capacity);
        Assert.DoesNotContain(component.Unknowns, u => u.What == "load");
    }

    [Fact]
    public void What_the_user_states_counts_before_the_autoscaler()
    {
        var workload = Given.Workload("web", 3, containers: Container("web", null)) with { Scaling = At(0.6m) };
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
                    Match = "web",
                    Capacity = stated,
                    At = new SourcePosition("spof.yml", 4),
                },
            ],
        };

        var component = Given.Link(settings, Given.Cluster([workload])).Component(workload.Id);
        Assert.Same(stated, component.Capacity);
        Assert.DoesNotContain(component.Unknowns, u => u.What == "load");
    }
}
