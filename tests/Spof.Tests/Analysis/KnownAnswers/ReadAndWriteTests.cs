using Spof.Model;

namespace Spof.Analysis.Tests.KnownAnswers;

public sealed class ReadAndWriteTests
{
    [Fact]
    public void Reads_and_writes_follow_the_dependencies_that_they_use()
    {
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("search")
            .AddComponent("queue")
            .AddDependency("web", "search", access: AccessModes.Read)
            .AddDependency("web", "queue", access: AccessModes.Write)
            .AddEntryPoint("web");
        Assert.Equal(["search"], system.GetCutSets());
        Assert.Equal(["queue"], system.GetCutSets(OperationMode.Write));
    }

    [Fact]
    public void Without_failover_writes_require_the_primary_and_reads_require_any_replica()
    {
        var system = CreateSystemWithStore(FailoverKind.None, 2);
        Assert.Equal(["db(primary)"], system.GetCutSets(OperationMode.Write));
        Assert.Equal(["db(primary) + db"], system.GetCutSets());
    }

    [Fact]
    public void With_one_synchronous_standby_writes_require_both_copies_and_reads_require_either()
    {
        var store = SystemBuilder.CreateComponent("db") with
        {
            Instances = Count.FromExact(2),
            RequiredToWrite = Count.FromExact(2),
            Kind = ComponentKind.Database,
            Replication = ReplicationStyle.PrimaryReplica,
            Failover = Failover.Automatic,
        };
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(store)
            .AddDependency("web", "db")
            .AddEntryPoint("web");

        Assert.Equal(["db"], system.GetCutSets(OperationMode.Write));
        Assert.Equal(["db x2"], system.GetCutSets());
    }

    [Fact]
    public void Manual_failover_is_not_redundancy_for_writes() =>
        Assert.Equal(["db(primary)"], CreateSystemWithStore(FailoverKind.Manual, 3).GetCutSets(OperationMode.Write));

    [Theory]
    [InlineData(FailoverKind.Automatic)]
    [InlineData(FailoverKind.ActiveActive)]
    public void With_automatic_failover_the_standby_counts_in_both_modes(FailoverKind failover)
    {
        Assert.Equal(["db x2"], CreateSystemWithStore(failover, 2).GetCutSets());
        Assert.Equal(["db x2"], CreateSystemWithStore(failover, 2).GetCutSets(OperationMode.Write));
    }

    [Fact]
    public void Unknown_failover_makes_the_primary_a_possible_single_point_of_failure()
    {
        var system = CreateSystemWithStore(FailoverKind.Unknown, 2);
        Assert.Equal(["db(primary)?", "db(primary) + db"], system.GetCutSets(OperationMode.Write));
        Assert.Equal(["db(primary) + db"], system.GetCutSets());
        var cut = system.Analyze().Targets[0].EntryPoints.Single(e => e.Mode == OperationMode.Write).CutSets[0];
        Assert.Equal("failover of 'db'", Assert.Single(cut.Unknowns).What);
    }

    [Fact]
    public void A_single_copy_has_no_separate_primary()
    {
        Assert.Equal(["db"], CreateSystemWithStore(FailoverKind.None, 1).GetCutSets());
        Assert.Equal(["db"], CreateSystemWithStore(FailoverKind.None, 1).GetCutSets(OperationMode.Write));
    }

    [Fact]
    public void Reads_over_the_writer_address_need_the_primary() =>
        Assert.Equal(["db(primary)"], CreateSystemWithStore(FailoverKind.None, 2, AccessModes.Write).GetCutSets());

    [Fact]
    public void The_reader_address_is_served_by_any_replica_regardless_of_the_access_mode() =>
        Assert.Equal(
            ["db(primary) + db"],
            CreateSystemWithStore(FailoverKind.None, 2, AccessModes.Read).GetCutSets(OperationMode.Write)
        );

    [Fact]
    public void Startup_requires_the_primary_if_it_writes()
    {
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db", 2, style: ReplicationStyle.PrimaryReplica, failover: FailoverKind.Manual)
            .AddDependency("web", "db", phase: UsagePhases.Startup)
            .AddEntryPoint("web");
        Assert.Equal(["db(primary)"], system.GetCutSets(OperationMode.Start));
    }

    [Fact]
    public void Startup_reads_from_any_replica()
    {
        var system = new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent("db", 2, style: ReplicationStyle.PrimaryReplica, failover: FailoverKind.Manual)
            .AddDependency("web", "db", access: AccessModes.Read, phase: UsagePhases.Startup)
            .AddEntryPoint("web");
        Assert.Equal(["db(primary) + db"], system.GetCutSets(OperationMode.Start));
    }

    [Fact]
    public void The_coordinator_of_a_failover_is_a_dependency_like_any_other() =>
        Assert.Equal(
            ["etcd x2", "patroni x2"],
            new SystemBuilder()
                .AddComponent("patroni", 2, style: ReplicationStyle.PrimaryReplica, failover: FailoverKind.Automatic)
                .AddComponent("etcd", 3, 2, style: ReplicationStyle.Quorum)
                .AddDependency("patroni", "etcd")
                .AddEntryPoint("patroni")
                .GetCutSets(OperationMode.Write)
        );

    private static SystemBuilder CreateSystemWithStore(
        FailoverKind failover,
        int instances,
        AccessModes reaches = AccessModes.Both
    ) =>
        new SystemBuilder()
            .AddComponent("web", 3)
            .AddComponent(
                "db",
                instances,
                kind: ComponentKind.Database,
                style: ReplicationStyle.PrimaryReplica,
                failover: failover
            )
            .AddDependency("web", "db", reaches: reaches)
            .AddEntryPoint("web");
}
