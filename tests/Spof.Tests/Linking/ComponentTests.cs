using Spof.Model;

namespace Spof.Linking.Tests;

public sealed class ComponentTests
{
    private static Component CreateComponent(WorkloadDeclaration workload) => ComponentFactory.Create(workload.Id, workload, []);

    [Theory]
    [InlineData("postgres:17", ComponentKind.Database)]
    [InlineData("docker.io/bitnami/postgresql:16", ComponentKind.Database)]
    [InlineData("mcr.microsoft.com/mssql/server:2022-latest", ComponentKind.Database)]
    [InlineData("redis:7-alpine", ComponentKind.Cache)]
    [InlineData("rabbitmq:3-management", ComponentKind.Broker)]
    [InlineData("oliver006/redis_exporter", ComponentKind.Workload)]
    [InlineData("acme/postgrest:1", ComponentKind.Workload)]
    [InlineData("acme/shop-redis:1", ComponentKind.Cache)]
    [InlineData("confluentinc/cp-kafka:7.8", ComponentKind.Broker)]
    [InlineData("bitnami/postgresql-repmgr:16", ComponentKind.Database)]
    [InlineData("mcr.microsoft.com/mssql-tools:1", ComponentKind.Workload)]
    [InlineData("ingress-nginx/nginx-ingress-controller:1", ComponentKind.Gateway)]
    [InlineData("acme/my-redis-client:1", ComponentKind.Workload)]
    [InlineData("acme/kafka-consumer:1", ComponentKind.Workload)]
    [InlineData("acme/postgres-backup-local:1", ComponentKind.Workload)]
    [InlineData("acme/wait-for-mysql:1", ComponentKind.Workload)]
    [InlineData("pgvector/pgvector:pg17", ComponentKind.Database)]
    [InlineData("nginx:1.27", ComponentKind.Gateway)]
    public void The_kind_comes_from_the_last_word_of_the_image_that_is_not_an_edition(string image, ComponentKind kind) =>
        Assert.Equal(
            kind,
            CreateComponent(TestModels.CreateWorkload("x", containers: TestModels.CreateContainer("x", image))).Kind
        );

    [Theory]
    [InlineData("acme/store:1", 5432, ComponentKind.Database)]
    [InlineData("acme/store:1", 8080, ComponentKind.Workload)]
    [InlineData("redis:7", 5432, ComponentKind.Cache)]
    public void The_port_determines_the_kind_only_of_an_unknown_image(string image, int port, ComponentKind kind)
    {
        var container = TestModels.CreateContainer("x", image) with { Ports = [port] };

        Assert.Equal(kind, CreateComponent(TestModels.CreateWorkload("x", containers: container)).Kind);
    }

    [Theory]
    [InlineData(VolumeKind.Claim, true)]
    [InlineData(VolumeKind.Host, true)]
    [InlineData(VolumeKind.Ephemeral, false)]
    [InlineData(VolumeKind.Configuration, false)]
    public void Only_an_external_volume_outlives_the_instance(VolumeKind kind, bool isLasting)
    {
        var workload = TestModels.CreateWorkload("x", containers: TestModels.CreateContainer("x", "postgres:17"));
        Assert.False(CreateComponent(workload).HasPersistentVolume);
        Assert.Equal(
            isLasting,
            CreateComponent(
                workload with
                {
                    Volumes = [new VolumeDeclaration("data", kind, TestModels.CreateEvidence("data"))],
                }
            ).HasPersistentVolume
        );
        Assert.Null(CreateComponent(workload with { Containers = [] }).HasPersistentVolume);
    }

    [Theory]
    [InlineData("patroni", "haproxy", ComponentKind.LoadBalancer, "HAProxy")]
    [InlineData("patroni", "/usr/local/bin/etcd", ComponentKind.Coordination, "etcd")]
    [InlineData("acme/base:1", "redis-server", ComponentKind.Cache, "Redis")]
    [InlineData("mariadb:11", "mysqld", ComponentKind.Database, "MariaDB")]
    [InlineData("patroni", "/entrypoint.sh", ComponentKind.Database, "PostgreSQL (Patroni)")]
    [InlineData("postgres:17", "etcdctl", ComponentKind.Database, "PostgreSQL")]
    public void The_command_determines_the_kind_and_the_image_determines_the_product(
        string image,
        string command,
        ComponentKind kind,
        string technology
    )
    {
        var component = CreateComponent(
            TestModels.CreateWorkload(
                "x",
                containers: TestModels.CreateContainer("x", image) with
                {
                    Arguments = [command, "--verbose"],
                }
            )
        );

        Assert.Equal((kind, technology), (component.Kind, component.Technology));
    }

    [Theory]
    [InlineData("mongodb", "acme/shop-mongodb", ComponentKind.Database)]
    [InlineData("mongodb-importer", "acme/shop-mongodb-importer", ComponentKind.Workload)]
    [InlineData("mongodb", "acme/shop", ComponentKind.Workload)]
    public void A_locally_built_image_is_a_product_only_if_image_and_workload_have_the_product_name(
        string name,
        string image,
        ComponentKind kind
    )
    {
        var build = new BuildDeclaration("mongo", "mongo/Dockerfile", null, [], TestModels.CreateEvidence("build: mongo"), null);

        Assert.Equal(
            kind,
            CreateComponent(
                TestModels.CreateWorkload(name, containers: TestModels.CreateContainer(name, image) with { Build = build })
            ).Kind
        );
        Assert.Equal(
            ComponentKind.Workload,
            CreateComponent(
                TestModels.CreateWorkload(
                    name,
                    containers: TestModels.CreateContainer(name, image) with
                    {
                        Build = build with { EntryAssembly = "Shop" },
                    }
                )
            ).Kind
        );
    }

    [Theory]
    [InlineData("registry.acme.io/shop/redis-gateway:1", "RedisGateway", true)]
    [InlineData("shop-nats", "Shop.Nats", true)]
    [InlineData("acme/vault:2", "Vault", true)]
    [InlineData("redis:7", "Redis", false)]
    [InlineData("bitnami/kafka:4", "Kafka", false)]
    public void A_project_is_linked_to_the_image_of_the_same_name_unless_it_is_a_vendor_image(
        string image,
        string project,
        bool runs
    )
    {
        var target = TestModels.Link(
            TestModels.CreateCluster([TestModels.CreateWorkload("x", containers: TestModels.CreateContainer("x", image))]),
            TestModels.CreateProject(project)
        );

        Assert.Equal(runs ? ["code:" + project] : [], Assert.Single(target.Components, c => c.Name == "x").Projects);
    }

    [Fact]
    public void Several_store_instances_are_redundant_only_with_evidence_of_replication()
    {
        var component = CreateComponent(
            TestModels.CreateWorkload("db", 3, containers: TestModels.CreateContainer("db", "acme/postgres:17"))
        );
        Assert.Equal(ReplicationStyle.Unknown, component.Replication);
        Assert.Equal(FailoverKind.Unknown, component.Failover.Kind);
        Assert.Contains(component.Unknowns, u => u.What == "replication");
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [InlineData(5, 3)]
    public void A_quorum_needs_a_majority(int members, int needed)
    {
        var workload = TestModels.CreateWorkload("etcd", members) with
        {
            Replication = new ReplicationDeclaration { Style = ReplicationStyle.Quorum, Failover = Failover.Automatic },
        };
        Assert.Equal(Count.FromExact(needed), CreateComponent(workload).Required);
    }

    [Fact]
    public void Members_that_are_separate_services_are_grouped_into_one_cluster()
    {
        var ids = Enumerable.Range(1, 3).Select(i => $"k8s:shop/Deployment/etcd{i}").ToArray();
        var replication = new ReplicationDeclaration
        {
            Style = ReplicationStyle.Quorum,
            Failover = Failover.Automatic,
            Members = [.. ids],
            Evidence = [TestModels.CreateEvidence("ETCD_INITIAL_CLUSTER")],
        };
        var members = Enumerable
            .Range(1, 3)
            .Select(i => TestModels.CreateWorkload($"etcd{i}") with { Replication = replication })
            .ToArray();
        var user = TestModels.CreateWorkload(
            "app",
            containers: TestModels.CreateContainer(
                "app",
                "acme/app:1",
                ("ETCD", "http://etcd1:2379,http://etcd2:2379,http://etcd3:2379")
            )
        );
        var target = TestModels.Link(
            TestModels.CreateCluster([.. members, user], members.Select(m => TestModels.CreateService(m.Name, m)))
        );

        var cluster = Assert.Single(Assert.Single(target.GetDependenciesFrom(user.Id)).Targets);
        Assert.False(target.GetComponent(cluster).CanFail);
        var quorum = Assert.Single(target.GetDependenciesFrom(cluster));
        Assert.Equal((3, 2), (quorum.Targets.Length, quorum.Needed));
    }

    [Fact]
    public void Two_clusters_with_the_same_name_are_two_components()
    {
        WorkloadDeclaration[] workloads = [.. Members("etcd1", "etcd2"), .. Members("pg1", "pg2")];
        var target = TestModels.Link(TestModels.CreateCluster(workloads));

        Assert.Equal(["k8s/cluster/prod", "k8s/cluster/prod~2"], target.Components.Where(c => !c.CanFail).Select(c => c.Id));
        Assert.Equal([workloads[2].Id, workloads[3].Id], Assert.Single(target.GetDependenciesFrom("k8s/cluster/prod~2")).Targets);

        static WorkloadDeclaration[] Members(params string[] names)
        {
            var workloads = names.Select(n => TestModels.CreateWorkload(n)).ToArray();
            var replication = new ReplicationDeclaration
            {
                Style = ReplicationStyle.Quorum,
                ClusterName = "prod",
                Members = [.. workloads.Select(w => w.Id)],
            };
            return [.. workloads.Select(w => w with { Replication = replication })];
        }
    }

    [Theory]
    [InlineData("baskets-0.baskets:6379", TechnologyIds.Redis, "k8s:shop/StatefulSet/baskets#baskets-0")]
    [InlineData("baskets-0.baskets:6379,baskets-1.baskets:6379", TechnologyIds.Redis, "k8s:shop/StatefulSet/baskets")]
    [InlineData("baskets:6379", TechnologyIds.Redis, "k8s:shop/StatefulSet/baskets")]
    [InlineData("baskets-0.baskets:9092", "kafka", "k8s:shop/StatefulSet/baskets")]
    public void A_caller_that_addresses_one_pod_requires_it_unless_the_client_discovers_the_others(
        string address,
        string technology,
        string target
    )
    {
        var baskets = TestModels.CreateWorkload(
            "baskets",
            3,
            kind: "StatefulSet",
            containers: TestModels.CreateContainer("baskets", "acme/store:1")
        );
        var shop = TestModels.CreateWorkload(
            "shop",
            containers: TestModels.CreateContainer("shop", "acme/shop:1", ("Baskets", address))
        );
        var linked = TestModels.Link(
            TestModels.CreateCluster([baskets, shop], [TestModels.CreateService("baskets", baskets)]),
            TestModels.CreateProject("Shop", dependencies: TestModels.CreateConfiguredDependency("Baskets", technology))
        );

        Assert.Equal(
            target,
            Assert.Single(Assert.Single(linked.GetDependenciesFrom("code:Shop"), d => d.Phase != UsagePhases.Startup).Targets)
        );
    }

    [Fact]
    public void The_pod_name_of_a_single_instance_resolves_to_its_workload_and_peers_are_not_dependencies()
    {
        var single = TestModels.CreateWorkload(
            "db",
            kind: "StatefulSet",
            containers: TestModels.CreateContainer("db", "acme/store:1")
        );
        var etcd = TestModels.CreateWorkload(
            "etcd",
            3,
            kind: "StatefulSet",
            containers: TestModels.CreateContainer(
                "etcd",
                "etcd",
                ("PEERS", "http://etcd-0.etcd:2380,http://etcd-1.etcd:2380"),
                ("DB_HOST", "db-0.db")
            )
        );
        var linked = TestModels.Link(
            TestModels.CreateCluster(
                [single, etcd],
                [TestModels.CreateService("db", single), TestModels.CreateService("etcd", etcd)]
            )
        );

        Assert.Equal([single.Id], Assert.Single(linked.GetDependenciesFrom(etcd.Id)).Targets);
    }

    [Theory]
    [InlineData("es1", "es2", "es")]
    [InlineData("pg-primary", "pg-replica", "pg")]
    [InlineData("redis", "redis-replica", "cluster of redis")]
    [InlineData("a", "b", "cluster of a")]
    public void An_unnamed_cluster_gets_a_distinct_name_derived_from_its_members(string first, string second, string name)
    {
        var members = new[] { first, second }.Select(n => TestModels.CreateWorkload(n)).ToArray();
        var replication = new ReplicationDeclaration
        {
            Style = ReplicationStyle.Quorum,
            Members = [.. members.Select(w => w.Id)],
        };

        Assert.Equal(
            name,
            Assert
                .Single(
                    TestModels
                        .Link(TestModels.CreateCluster(members.Select(m => m with { Replication = replication })))
                        .Components,
                    c => !c.CanFail
                )
                .Name
        );
    }

    [Fact]
    public void A_cluster_requires_its_coordinator_for_writes_regardless_of_the_variable_name()
    {
        var replication = new ReplicationDeclaration
        {
            Style = ReplicationStyle.PrimaryReplica,
            Failover = Failover.Automatic,
            ClusterName = "demo",
            CoordinatorHosts = ["etcd"],
            Members = ["k8s:shop/Deployment/pg1", "k8s:shop/Deployment/pg2"],
            Evidence = [TestModels.CreateEvidence("PATRONI_SCOPE")],
        };
        WorkloadDeclaration[] members = [Member("pg1"), Member("pg2")];
        var etcd = TestModels.CreateWorkload("etcd");
        var target = TestModels.Link(
            TestModels.CreateCluster(
                [.. members, etcd],
                [.. members.Append(etcd).Select(m => TestModels.CreateService(m.Name, m))]
            )
        );

        Assert.All(members, m => Assert.Empty(target.GetDependenciesFrom(m.Id)));
        Assert.Equal(AccessModes.Write, Assert.Single(target.Dependencies, d => d.Targets.Contains(etcd.Id)).Access);

        WorkloadDeclaration Member(string name) =>
            TestModels.CreateWorkload(
                name,
                containers: TestModels.CreateContainer(name, "patroni", ("PATRONI_ETCD3_HOSTS", "etcd:2379"))
            ) with
            {
                Replication = replication,
            };
    }

    [Fact]
    public void The_client_library_identifies_an_unrecognized_image()
    {
        var store = TestModels.CreateWorkload("store", containers: TestModels.CreateContainer("store", "acme/base:1"));
        var orders = TestModels.CreateWorkload(
            "orders",
            containers: TestModels.CreateContainer("orders", "acme/orders:1", ("Cache", "store:6380"))
        );
        var target = TestModels.Link(
            TestModels.CreateCluster([store, orders], [TestModels.CreateService("store", store)]),
            TestModels.CreateProject("Orders", dependencies: TestModels.CreateConfiguredDependency("Cache", TechnologyIds.Redis))
        );

        Assert.Equal(
            (ComponentKind.Cache, "Redis"),
            (target.GetComponent(store.Id).Kind, target.GetComponent(store.Id).Technology)
        );
    }

    [Theory]
    [InlineData(2, 1, 2)]
    [InlineData(3, 1, 2)]
    [InlineData(2, 5, 2)]
    [InlineData(3, 0, null)]
    [InlineData(1, 1, null)]
    public void A_write_requires_the_primary_and_its_synchronous_standbys(int instances, int standbys, int? needed)
    {
        var workload = TestModels.CreateWorkload("db", instances, kind: "Cluster") with
        {
            Kind = ComponentKind.Database,
            Replication = new ReplicationDeclaration
            {
                Style = ReplicationStyle.PrimaryReplica,
                Failover = Failover.Automatic,
                SynchronousStandbys = standbys,
            },
        };

        var component = CreateComponent(workload);

        Assert.Equal(needed, component.RequiredToWrite?.Min);
        Assert.Equal(Count.FromExact(1), component.Required);
    }
}
