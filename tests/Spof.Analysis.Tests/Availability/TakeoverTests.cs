using Spof.Analysis.Availability;
using Spof.Analysis.Graphs;
using Spof.Model;

namespace Spof.Analysis.Tests.Availability;

public sealed class TakeoverTests
{
    [Fact]
    public void A_takeover_that_fails_is_noticed_by_writers_alone()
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
        var store = SystemBuilder.Made("db") with
        {
            Kind = ComponentKind.Database,
            Instances = Count.Exactly(2),
            Replication = replication,
            Failover = failover,
        };
        var target = new SystemBuilder().Component("web", 3).Component(store).Needs("web", "db").Entry("web").Build().Targets[0];
        var answers = AvailabilityAnalysis.Estimate(new TargetIndex(target), AvailabilityFigures.Default).EntryPoints;
        return (answers.Single(a => a.Mode == Mode.Read).Percent, answers.Single(a => a.Mode == Mode.Write).Percent);
    }
}
