using Spof.Libraries;

namespace Spof.Linking;

/// <summary>Knows what a component is from its command, its client library or its port; <see cref="ProductImages"/> knows images.</summary>
internal static class ComponentKinds
{
    /// <summary>True for what logs, traces and metrics are sent to: its loss stops no sender.</summary>
    public static bool TakesTelemetry(Component component) =>
        component.Kind == ComponentKind.Workload && TakesTelemetry(component.Technology);

    /// <summary>True for what a cloud has around its programs and stores: networks, nodes, disks, and gateways as such.</summary>
    public static bool IsInfrastructure(Component component) =>
        component
            is { Cloud: not null, Kind: ComponentKind.Node or ComponentKind.Network or ComponentKind.Volume }
                or { Cloud.IsManaged: true, Kind: not ComponentKind.Workload }
        && !component.Kind.IsStore();

    /// <summary>True for tools of those who run the system; its users do not miss them.</summary>
    public static bool IsForOperators(Component component) =>
        component.Kind == ComponentKind.Workload && IsForOperators(component.Technology);

    /// <summary>The same by the technology of a workload.</summary>
    public static bool IsForOperators(string? technology) =>
        TakesTelemetry(technology)
        || technology
            is ProductImages.AdminInterface
                or ProductImages.Dashboard
                or ProductImages.MetricsExporter
                or ProductImages.TestMailServer;

    /// <summary>
    /// Kind and technology of the server that a command line starts; null for scripts, flags and everything else. An image that holds
    /// several servers (that of Patroni: PostgreSQL, etcd and HAProxy) is told apart by its command alone.
    /// </summary>
    public static (ComponentKind Kind, string Technology)? OfCommand(ImmutableArray<string> arguments)
    {
        if (arguments.IsEmpty)
        {
            return null;
        }

        var program = arguments[0].AsSpan(arguments[0].LastIndexOf('/') + 1);
        foreach (var (name, kind, technology) in Programs)
        {
            if (program.Equals(name, StringComparison.Ordinal))
            {
                return (kind, technology);
            }
        }

        return null;
    }

    /// <summary>Kind and product of what a client library talks to; null for protocols that anything may answer.</summary>
    public static (ComponentKind Kind, string Technology)? OfClient(string technology) =>
        Server.Named(technology) is { Product: { } product } server ? (KindOf(server.Kind), product) : null;

    /// <summary>True for clients that ask the first member they reach for all others, so that one address leads to the cluster.</summary>
    public static bool FindsOtherMembers(string? technology) =>
        technology is not null && Server.Named(technology)?.FindsOtherMembers == true;

    /// <summary>What a caller takes the other end for: a store, or a service; null where nothing says what it speaks.</summary>
    public static ComponentKind? Meant(string? technology) =>
        technology is null ? null : OfClient(technology)?.Kind ?? ComponentKind.Workload;

    private static ComponentKind KindOf(ServerKind kind) =>
        kind switch
        {
            ServerKind.Database => ComponentKind.Database,
            ServerKind.Cache => ComponentKind.Cache,
            ServerKind.Broker => ComponentKind.Broker,
            ServerKind.SearchEngine => ComponentKind.SearchEngine,
            ServerKind.ObjectStore => ComponentKind.ObjectStore,
            _ => ComponentKind.Workload,
        };

    public static (ComponentKind Kind, string Technology)? OfPort(int port) =>
        port switch
        {
            5432 => (ComponentKind.Database, "PostgreSQL"),
            3306 => (ComponentKind.Database, "MySQL"),
            1433 => (ComponentKind.Database, "SQL Server"),
            1521 => (ComponentKind.Database, "Oracle"),
            27017 => (ComponentKind.Database, "MongoDB"),
            9042 => (ComponentKind.Database, "Cassandra"),
            6379 => (ComponentKind.Cache, "Redis"),
            11211 => (ComponentKind.Cache, "memcached"),
            5672 => (ComponentKind.Broker, "RabbitMQ"),
            9092 => (ComponentKind.Broker, "Kafka"),
            2379 => (ComponentKind.Coordination, "etcd"),
            _ => null,
        };

    private static readonly (string Program, ComponentKind Kind, string Technology)[] Programs =
    [
        ("haproxy", ComponentKind.LoadBalancer, "HAProxy"),
        ("pgbouncer", ComponentKind.LoadBalancer, "PgBouncer"),
        ("pgpool", ComponentKind.LoadBalancer, "Pgpool-II"),
        ("nginx", ComponentKind.Gateway, "nginx"),
        ("envoy", ComponentKind.Gateway, "Envoy"),
        ("traefik", ComponentKind.Gateway, "Traefik"),
        ("postgres", ComponentKind.Database, "PostgreSQL"),
        ("mysqld", ComponentKind.Database, "MySQL"),
        ("mariadbd", ComponentKind.Database, "MariaDB"),
        ("mongod", ComponentKind.Database, "MongoDB"),
        ("redis-server", ComponentKind.Cache, "Redis"),
        ("valkey-server", ComponentKind.Cache, "Valkey"),
        ("memcached", ComponentKind.Cache, "memcached"),
        ("rabbitmq-server", ComponentKind.Broker, "RabbitMQ"),
        ("nats-server", ComponentKind.Broker, "NATS"),
        ("etcd", ComponentKind.Coordination, "etcd"),
        ("consul", ComponentKind.Coordination, "Consul"),
    ];

    private static bool TakesTelemetry(string? technology) =>
        technology
            is ProductImages.LogServer
                or ProductImages.TraceServer
                or ProductImages.MetricsServer
                or ProductImages.TelemetryCollector;
}
