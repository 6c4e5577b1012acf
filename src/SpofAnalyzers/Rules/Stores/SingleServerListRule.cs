using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Finds a client that accepts several servers but is configured with one. If that server fails, the client cannot
/// fail over, even though the others may be up. If the list only serves to discover the cluster, as with seed nodes, the failure
/// affects only clients that start or reconnect.
/// </summary>
internal sealed class SingleServerListRule : SingleEndpointRule
{
    public const string FixText = "List the other cluster members, or use a load-balanced name.";

    public const string Advice = "List the other members or use a load-balanced name";

    /// <summary>The properties and constructor parameters that accept a server list, as an array or as a string.</summary>
    private static readonly (string Type, string Member, ConnectionProvider Provider)[] ServerListMembers =
    [
        ("NATS.Client.Core.NatsOpts", "Url", ConnectionProvider.Nats),
        ("NATS.Client.Options", "Url", ConnectionProvider.Nats),
        ("NATS.Client.Options", "Servers", ConnectionProvider.Nats),
        ("Steeltoe.Discovery.Eureka.EurekaClientOptions", "EurekaServerServiceUrls", ConnectionProvider.Unknown),
        ("Steeltoe.Discovery.Eureka.Configuration.EurekaClientOptions", "EurekaServerServiceUrls", ConnectionProvider.Unknown),
        ("Akka.Cluster.Hosting.ClusterOptions", "SeedNodes", ConnectionProvider.Unknown),
        ("dotnet_etcd.EtcdClient", "connectionString", ConnectionProvider.Unknown),
        ("org.apache.zookeeper.ZooKeeper", "connectstring", ConnectionProvider.Unknown),
        (LdapIdentifierTypeName, "servers", ConnectionProvider.Unknown),
    ];

    private const string LdapIdentifierTypeName = "System.DirectoryServices.Protocols.LdapDirectoryIdentifier";

    public override IReadOnlyList<string> TriggerAssemblies =>
        [
            "NATS.Client.Core",
            "NATS.Client",
            "Steeltoe.Discovery.Eureka",
            "Akka.Cluster.Hosting",
            "dotnet-etcd",
            "ZooKeeperNetEx",
            "System.DirectoryServices.Protocols",
        ];

    public override IReadOnlyList<string> CreatedTypeNames => ["EtcdClient", "ZooKeeper", "LdapDirectoryIdentifier"];

    public override IReadOnlyList<string> AssignedMemberNames => ["Url", "Servers", "EurekaServerServiceUrls", "SeedNodes"];

    protected override string DependencyKind => "cluster";

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        foreach (var (type, member, provider) in ServerListMembers)
        {
            var serverList = operation switch
            {
                IObjectCreationOperation creation when context.IsType(creation.Type, type) => creation.Arguments.FindArgument(
                    member
                ),
                ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Property: var property } } assignment
                    when property.Name == member && context.IsType(property.ContainingType, type) => assignment.Value,
                _ => null,
            };
            if (serverList is null)
            {
                continue;
            }

            if (
                SingleEndpointList.Read(serverList, provider, context, cancellationToken) is not { } endpoint
                || (type == LdapIdentifierTypeName && IsDirectoryDomainName(endpoint.Host))
                || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            )
            {
                return null;
            }

            return CreateSingleEndpointFinding(endpoint, type.Substring(type.LastIndexOf('.') + 1));
        }

        return null;
    }

    /// <summary>
    /// Returns true if the host looks like a directory domain, such as <c>contoso.com</c> or <c>corp.local</c>. A domain name
    /// resolves to all of its domain controllers.
    /// </summary>
    internal static bool IsDirectoryDomainName(string host) =>
        host.Count(c => c == '.') == 1 && HostClassifier.ParseIpAddress(host) is null;

    private RuleFinding CreateSingleEndpointFinding(SingleEndpointList endpoint, string clientTypeName) =>
        CreateFinding(endpoint.ValueLocation, FixText, $"'{clientTypeName}'", endpoint.Host, Advice) with
        {
            Caveat = LoadBalancerCaveat,
            AdditionalLocations = endpoint.ConfigurationLocations,
            Properties = ImmutableDictionary<string, string?>
                .Empty.Add(FindingKeys.Host, endpoint.Host)
                .Add(FindingKeys.ConfigurationKey, endpoint.Key),
        };
}
