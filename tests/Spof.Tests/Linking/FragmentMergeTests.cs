using Spof.Model;
using static Spof.Linking.Tests.TestModels;

namespace Spof.Linking.Tests;

/// <summary>Tests the dependencies between repositories.</summary>
public sealed class FragmentMergeTests
{
    [Theory]
    [InlineData("a:9092", "a b c")]
    [InlineData("a:9092,b:9092", "a b c")]
    [InlineData("a:9092,other:9092", "a other")]
    public void Bootstrap_servers_stand_for_their_cluster_if_all_belong_to_it(string servers, string expected)
    {
        WorkloadDeclaration[] members = [CreateBroker("a"), CreateBroker("b"), CreateBroker("c")];
        var replication = new ReplicationDeclaration
        {
            Style = ReplicationStyle.Quorum,
            Members = [.. members.Select(m => m.Id)],
        };
        var brokers = CreateFragment(
            "brokers",
            [.. members.Select(m => m with { Replication = replication }), CreateBroker("other")]
        );
        var client = CreateContainer("orders", "acme/orders:1", ("Kafka__BootstrapServers", servers));
        var project = CreateProject("Orders", dependencies: CreateConfiguredDependency("Kafka:BootstrapServers", "kafka"));
        var orders = CreateFragment("orders", [CreateWorkload("orders", containers: client)], project);

        var target = FragmentMerge.Merge([brokers, orders], new()).Targets[0];

        var call = Assert.Single(target.GetDependenciesFrom(target.Components.Single(c => !c.Projects.IsEmpty).Id));
        var reached = call.Targets.SelectMany(id => target.GetDependenciesFrom(id).SelectMany(d => d.Targets).DefaultIfEmpty(id));
        Assert.Equal(expected, string.Join(' ', reached.Select(id => target.GetComponent(id).Name.Split('/')[^1])));
    }

    private static WorkloadDeclaration CreateBroker(string name) =>
        CreateWorkload(name, containers: CreateContainer(name, "apache/kafka:4.0.0"));

    private static RepositoryFragment CreateFragment(string name, WorkloadDeclaration[] workloads, params CodeProject[] projects)
    {
        var cluster = CreateCluster(workloads, workloads.Select(w => CreateService(w.Name, w)));
        var header = new FragmentHeader(name, Key: "", Tool: "") { FragmentVersion = FragmentHeader.CurrentFormatVersion };
        return Linker
            .LinkAsFragment(new() { Projects = [.. projects] }, new() { Targets = [cluster] }, new() { SystemName = name })
            .ToFragment(header, findings: [], findingsWithAcceptances: [], SpofSettings.Default, catalog: [], _ => null);
    }
}
