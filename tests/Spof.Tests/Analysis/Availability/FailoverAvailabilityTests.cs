using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Availability;

public sealed class FailoverAvailabilityTests
{
    [Fact]
    public void An_unsuccessful_automatic_failover_affects_only_writes()
    {
        var (read, write) = Estimate(ReplicationStyle.PrimaryReplica, Failover.Automatic);
        Assert.True(write < read);
    }

    [Fact]
    public void Without_a_primary_writing_is_as_available_as_reading()
    {
        var (read, write) = Estimate(ReplicationStyle.MultiPrimary, Failover.ActiveActive);
        Assert.Equal(read, write);
    }

    private static (double? Read, double? Write) Estimate(ReplicationStyle replication, Failover failover)
    {
        var store = SystemBuilder.CreateComponent("db") with
        {
            Kind = ComponentKind.Database,
            Instances = Count.FromExact(2),
            Replication = replication,
            Failover = failover,
        };
        var target = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(store)
            .AddDependency("web", "db")
            .AddEntryPoint("web")
            .Build()
            .Targets[0];
        var answers = AvailabilityAnalysis.Estimate(new TargetIndex(target), AvailabilityDefaults.Default).EntryPoints;
        return (
            answers.Single(a => a.Mode == OperationMode.Read).Percent,
            answers.Single(a => a.Mode == OperationMode.Write).Percent
        );
    }
}
