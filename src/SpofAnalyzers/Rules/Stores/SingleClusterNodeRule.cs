namespace SpofAnalyzers.Rules;

/// <summary>
/// Finds a search, graph or wide-column client that is configured with one node. When that node is down, the client
/// fails or cannot start, even though the rest of the cluster is up.
/// </summary>
internal sealed class SingleClusterNodeRule : SingleEndpointRule
{
    private const string FixText = "List several nodes, or use a load-balanced name. The additional nodes must exist first.";

    private const string UseNodePoolAdvice = "List more nodes in a StaticNodePool or StaticConnectionPool";

    private const string ListMoreHostsAdvice = "List more hosts";

    private const string CouchbaseOptionsTypeName = "Couchbase.ClusterOptions";

    /// <summary>The pool, settings and client types of search libraries. A plain address creates a single-node pool.</summary>
    private static readonly string[] SearchClientTypeNames =
    [
        "Elastic.Transport.SingleNodePool",
        "Elastic.Transport.StaticNodePool",
        "Elastic.Transport.TransportConfiguration",
        "Elastic.Clients.Elasticsearch.ElasticsearchClient",
        "Elastic.Clients.Elasticsearch.ElasticsearchClientSettings",
        "Elasticsearch.Net.SingleNodeConnectionPool",
        "Elasticsearch.Net.StaticConnectionPool",
        "Elasticsearch.Net.ConnectionConfiguration",
        "Nest.ElasticClient",
        "Nest.ConnectionSettings",
        "OpenSearch.Net.SingleNodeConnectionPool",
        "OpenSearch.Net.StaticConnectionPool",
        "OpenSearch.Net.ConnectionConfiguration",
        "OpenSearch.Client.OpenSearchClient",
        "OpenSearch.Client.ConnectionSettings",
    ];

    public override IReadOnlyList<string> TriggerAssemblies =>
        [
            "Elastic.Transport",
            "Elastic.Clients.Elasticsearch",
            "Elasticsearch.Net",
            "Nest",
            "OpenSearch.Net",
            "OpenSearch.Client",
            "Neo4j.Driver",
            "Cassandra",
            "Couchbase.NetClient",
        ];

    public override IReadOnlyList<string> CreatedTypeNames { get; } =
    [.. SearchClientTypeNames.Select(GetSimpleTypeName).Distinct(StringComparer.Ordinal)];

    public override IReadOnlyList<string> CalledMethodNames =>
        ["Driver", "AddContactPoint", "AddContactPoints", "ConnectAsync", "WithConnectionString"];

    public override IReadOnlyList<string> AssignedMemberNames => ["ConnectionString"];

    protected override string DependencyKind => "database";

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => AnalyzeClient(operation, context, cancellationToken)?.WithCaveat(LoadBalancerCaveat);

    private RuleFinding? AnalyzeClient(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IObjectCreationOperation creation when Array.Exists(SearchClientTypeNames, c => context.IsType(creation.Type, c)) =>
                AnalyzeSearchClientCreation(creation, context, cancellationToken),
            IInvocationOperation call when context.IsType(call.TargetMethod.ContainingType, "Neo4j.Driver.GraphDatabase") =>
                AnalyzeNeo4jDriver(call, context, cancellationToken),
            IInvocationOperation call when context.IsType(call.TargetMethod.ContainingType, "Cassandra.Builder") =>
                AnalyzeCassandraContactPoint(call, context, cancellationToken),
            IInvocationOperation call
                when context.IsType(call.TargetMethod.ContainingType, "Couchbase.Cluster")
                    || context.IsType(call.TargetMethod.ContainingType, CouchbaseOptionsTypeName) => AnalyzeCouchbaseConnection(
                call,
                call.Arguments.FindArgument("connectionString"),
                context,
                cancellationToken
            ),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when context.IsType(target.Property.ContainingType, CouchbaseOptionsTypeName) => AnalyzeCouchbaseConnection(
                assignment,
                assignment.Value,
                context,
                cancellationToken
            ),
            _ => null,
        };

    private RuleFinding? AnalyzeSearchClientCreation(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var nodes = creation
            .Arguments.FirstOrDefault(a => a.ArgumentKind != ArgumentKind.DefaultValue && IsUriOrUriCollection(a.Parameter?.Type))
            ?.Value;
        return nodes is null
            ? null
            : CreateSingleEndpointFinding(
                creation,
                ReadSingleClusterMember(nodes, ConnectionProvider.Unknown, context, cancellationToken),
                FixText,
                creation.Type!.Name,
                UseNodePoolAdvice
            );
    }

    private static bool IsUriOrUriCollection(ITypeSymbol? type) =>
        type switch
        {
            INamedTypeSymbol { TypeArguments: [{ Name: "Uri" }] } => true,
            IArrayTypeSymbol { ElementType.Name: "Uri" } => true,
            _ => type?.Name == "Uri",
        };

    /// <summary>Reports a <c>bolt://</c> address, which stays with one server. <c>neo4j://</c> discovers the others.</summary>
    private RuleFinding? AnalyzeNeo4jDriver(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (call.Arguments.FindArgument("uri") is not { } uri)
        {
            return null;
        }

        var endpoint = ReadSingleClusterMember(uri, ConnectionProvider.Unknown, context, cancellationToken);
        if (endpoint is not { Endpoint.Scheme: { } scheme } || !scheme.StartsWith("bolt", StringComparison.Ordinal))
        {
            return null;
        }

        return CreateSingleEndpointFinding(
            call,
            endpoint,
            FixText,
            "The Neo4j driver",
            "Use 'neo4j://' instead of 'bolt://' to discover the other members"
        );
    }

    /// <summary>Reports a single Cassandra contact point, unless the enclosing member adds another one.</summary>
    private RuleFinding? AnalyzeCassandraContactPoint(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !call.TargetMethod.Name.StartsWith("AddContactPoint", StringComparison.Ordinal)
            || call.Arguments is not [{ Value: var points }]
            || ReadSingleClusterMember(points, ConnectionProvider.Unknown, context, cancellationToken) is not { } endpoint
        )
        {
            return null;
        }

        var isOnlyContactPoint = !call.GetRootOperation()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(c => c != call && c.TargetMethod.Name is "AddContactPoint" or "AddContactPoints");
        return isOnlyContactPoint
            ? CreateSingleEndpointFinding(call, endpoint, FixText, "The Cassandra cluster", "Add more contact points")
            : null;
    }

    /// <summary>
    /// Reports a single Couchbase node. A host name without a port is skipped unless it is numbered, because it may be a DNS
    /// record that lists all nodes.
    /// </summary>
    private RuleFinding? AnalyzeCouchbaseConnection(
        IOperation operation,
        IOperation? connectionString,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            connectionString is null
            || ReadSingleClusterMember(connectionString, ConnectionProvider.Unknown, context, cancellationToken) is not { } node
        )
        {
            return null;
        }

        var isSingleMachine =
            node.Endpoint.Port is not null
            || HostClassifier.ParseIpAddress(node.Host) is not null
            || HostClassifier.HasInstanceNumber(node.Host);
        return isSingleMachine
            ? CreateSingleEndpointFinding(operation, node, FixText, "The Couchbase cluster", ListMoreHostsAdvice)
            : null;
    }

    private static string GetSimpleTypeName(string metadataName) => metadataName.Substring(metadataName.LastIndexOf('.') + 1);
}
