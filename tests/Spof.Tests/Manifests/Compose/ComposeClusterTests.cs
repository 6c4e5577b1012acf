using Spof.Model;

namespace Spof.Manifests.Tests.Compose;

public class ComposeClusterTests
{
    [Fact]
    public void Members_that_reference_each_other_form_one_quorum()
    {
        var scan = ComposeScan.Read(
            """
            services:
              zoo1: { image: zookeeper:3.9, environment: &zoo { ZOO_SERVERS: "server.1=zoo1:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181" } }
              zoo2: { image: zookeeper:3.9, environment: *zoo }
              zoo3: { image: zookeeper:3.9, environment: *zoo }
              app: { image: app, environment: *zoo }
            """
        );

        var replication = scan.GetService("zoo2").Replication!;
        Assert.Equal((ReplicationStyle.Quorum, FailoverKind.Automatic), (replication.Style, replication.Failover.Kind));
        Assert.Equal(["compose:shop/zoo1", "compose:shop/zoo2", "compose:shop/zoo3"], replication.Members);
        Assert.Equal("ZOO_SERVERS", replication.Evidence[0].Text);
        Assert.Null(scan.GetService("app").Replication);
    }

    [Fact]
    public void Members_are_read_from_a_flag_or_a_variable()
    {
        var scan = ComposeScan.Read(
            """
            services:
              etcd-a: { image: etcd, command: etcd --name a --initial-cluster a=http://etcd-a:2380,b=http://etcd-b:2380 }
              etcd-b: { image: etcd, command: ["sh", "-c", "etcd --name b --initial-cluster=a=http://etcd-a:2380,b=http://etcd-b:2380"] }
            """
        );

        Assert.NotEmpty(scan.Target.Workloads);
        Assert.All(scan.Target.Workloads, w =>
            Assert.Equal(["compose:shop/etcd-a", "compose:shop/etcd-b"], w.Replication!.Members)
        );
    }

    [Theory]
    [InlineData("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@k1:9093,2@k2:9093", ReplicationStyle.Quorum, FailoverKind.Automatic)]
    [InlineData("CASSANDRA_SEEDS", "k1", ReplicationStyle.MultiPrimary, FailoverKind.ActiveActive)]
    [InlineData("MARIADB_GALERA_CLUSTER_ADDRESS", "gcomm://k1,k2", ReplicationStyle.Quorum, FailoverKind.ActiveActive)]
    [InlineData("discovery.seed_hosts", "k1,k2", ReplicationStyle.Quorum, FailoverKind.Automatic)]
    [InlineData("RABBITMQ_CLUSTER_NODE_NAME", "rabbit@k1", ReplicationStyle.Quorum, FailoverKind.Automatic)]
    [InlineData("REPMGR_PARTNER_NODES", "k1:5432,k2", ReplicationStyle.PrimaryReplica, FailoverKind.Automatic)]
    [InlineData("MONGODB_REPLICA_SET_NAME", "rs0", ReplicationStyle.Quorum, FailoverKind.Automatic, "acme/mongo")]
    public void Every_known_clustering_configuration_is_read(
        string variable,
        string value,
        ReplicationStyle style,
        FailoverKind failover,
        string image = "store"
    )
    {
        var scan = ComposeScan.Read(
            $"services:\n  k1: {{ image: {image}, environment: {{ {variable}: '{value}' }} }}\n  k2: {{ image: {image}, environment: {{ {variable}: '{value}' }} }}\n"
        );

        Assert.NotEmpty(scan.Target.Workloads);
        Assert.All(scan.Target.Workloads, w =>
            Assert.Equal((style, failover, 2), (w.Replication!.Style, w.Replication.Failover.Kind, w.Replication.Members.Length))
        );
    }

    [Fact]
    public void A_single_member_is_not_a_cluster()
    {
        var scan = ComposeScan.Read(
            "services:\n  etcd: { image: etcd, environment: { ETCD_INITIAL_CLUSTER: 'etcd=http://etcd:2380' } }\n  mongo: { image: mongo, command: mongod --replSet rs0 }\n"
        );

        Assert.NotEmpty(scan.Target.Workloads);
        Assert.All(scan.Target.Workloads, w => Assert.Null(w.Replication));
    }

    [Fact]
    public void Two_services_of_the_same_store_are_not_a_cluster_without_evidence()
    {
        var scan = ComposeScan.Read("services:\n  db1: { image: postgres }\n  db2: { image: postgres }\n");

        Assert.NotEmpty(scan.Target.Workloads);
        Assert.All(scan.Target.Workloads, w => Assert.Null(w.Replication));
    }

    [Fact]
    public void Redis_failover_is_manual_without_sentinels_and_automatic_with_them()
    {
        const string Redis = """
            services:
              redis: { image: redis:7 }
              replica: { image: redis:7, command: redis-server --replicaof redis 6379 }
              app: { image: app, environment: { REDIS_MASTER_HOST: redis } }
            """;

        var manual = ComposeScan.Read(Redis);
        Assert.Equal(
            (ReplicationStyle.PrimaryReplica, FailoverKind.Manual),
            (manual.GetService("redis").Replication!.Style, manual.GetService("redis").Replication!.Failover.Kind)
        );
        Assert.Equal(["compose:shop/redis", "compose:shop/replica"], manual.GetService("replica").Replication!.Members);
        Assert.Null(manual.GetService("app").Replication);

        var watched = ComposeScan.Read(Redis + "\n  sentinel: { image: redis:7, command: redis-sentinel /etc/sentinel.conf }\n");
        Assert.Equal(FailoverKind.Automatic, watched.GetService("redis").Replication!.Failover.Kind);
        Assert.Equal(["compose:shop/sentinel"], watched.GetService("redis").Replication!.CoordinatorHosts);
        Assert.Null(watched.GetService("sentinel").Replication);

        var other = ComposeScan.Read(
            Redis + "\n  sentinel: { image: redis-sentinel, environment: { REDIS_MASTER_HOST: redis.elsewhere } }\n"
        );
        Assert.Equal(FailoverKind.Manual, other.GetService("redis").Replication!.Failover.Kind);
    }

    [Fact]
    public void A_scaled_service_with_a_scope_is_a_cluster_of_its_own_instances()
    {
        var replication = ComposeScan
            .Read(
                "services:\n  pg: { image: patroni, scale: 3, environment: { PATRONI_SCOPE: main, PATRONI_ETCD_HOSTS: 'etcd.local:2379' } }\n"
            )
            .GetService("pg")
            .Replication!;

        Assert.Equal(["compose:shop/pg"], replication.Members);
        Assert.Equal(["etcd.local"], replication.CoordinatorHosts);
    }

    [Theory]
    [InlineData("main", "5000: pg")]
    [InlineData("other", "")]
    public void A_proxy_without_a_configuration_routes_to_the_Patroni_members_of_its_scope(string scope, string expected)
    {
        var scan = ComposeScan.Read(
            $$"""
            services:
              pg: { image: patroni, scale: 3, environment: { PATRONI_SCOPE: main, PATRONI_NAME: pg, PATRONI_ETCD_HOSTS: 'etcd:2379' } }
              proxy: { image: haproxy, ports: ['5000:5000'], environment: { PATRONI_SCOPE: {{scope}} } }
            """
        );

        Assert.Equal(
            expected,
            string.Concat(scan.Target.Routes.Select(route => $"{route.ListenPort}: {route.Backends.Single().Address.Host}"))
        );
    }

    [Theory]
    [InlineData("synchronous_mode: true", "synchronous_mode_strict: true", true)]
    [InlineData("synchronous_mode: quorum", "synchronous_mode_strict: 'on'", true)]
    [InlineData("synchronous_mode: true", "# synchronous_mode_strict: true", false)]
    [InlineData("synchronous_mode: false", "synchronous_mode_strict: true", false)]
    public void Patroni_requires_a_standby_only_in_strict_synchronous_mode(string mode, string strict, bool isRequired)
    {
        var scan = ComposeScan.Read(
            $"""
            services:
              pg:
                image: ghcr.io/zalando/spilo-17
                scale: 2
                environment:
                  SCOPE: main
                  SPILO_CONFIGURATION: |
                    bootstrap:
                      dcs:
                        {mode}
                        {strict}
            """
        );

        Assert.Equal(isRequired, scan.GetService("pg").Replication!.SynchronousStandbys == 1);
    }
}
