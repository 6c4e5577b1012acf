namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2011: Reports a search, graph or wide-column client that is configured with one node. When that node is down, the client
/// fails or cannot start, even though the rest of the cluster is up.
/// </summary>
internal sealed class Spof2011() : OneEndpointRule(Rule)
{
    private const string Fix = "List several nodes, or use a load-balanced name. The additional nodes must exist first.";

    private const string Pool = "List more nodes in a StaticNodePool or StaticConnectionPool";

    private const string Hosts = "List more hosts";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2011",
        DiagnosticSeverity.Info,
        "Search, graph or wide-column client has a single node",
        "{0} lists only the node '{1}'. While it is down, the client cannot reach the cluster. {2}.",
        "A client that is configured with one node depends on that node to reach the cluster."
    );

    /// <summary>The pool, settings and client types of search libraries. A plain address creates a single-node pool.</summary>
    private static readonly string[] SearchClients =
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

    public override IReadOnlyList<string> Assemblies =>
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

    public override IReadOnlyList<string> Creations { get; } = [.. SearchClients.Select(NameOf).Distinct(StringComparer.Ordinal)];

    public override IReadOnlyList<string> Calls =>
        ["Driver", "AddContactPoint", "AddContactPoints", "ConnectAsync", "WithConnectionString"];

    public override IReadOnlyList<string> Assignments => ["ConnectionString"];

    protected override string DependencyKind => "database";

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IObjectCreationOperation creation when Array.Exists(SearchClients, c => context.Is(creation.Type, c)) => OfSearch(
                creation,
                context,
                cancellationToken
            ),
            IInvocationOperation call when context.Is(call.TargetMethod.ContainingType, "Neo4j.Driver.GraphDatabase") => OfGraph(
                call,
                context,
                cancellationToken
            ),
            IInvocationOperation call when context.Is(call.TargetMethod.ContainingType, "Cassandra.Builder") => OfContactPoint(
                call,
                context,
                cancellationToken
            ),
            IInvocationOperation call
                when context.Is(call.TargetMethod.ContainingType, "Couchbase.Cluster")
                    || context.Is(call.TargetMethod.ContainingType, CouchbaseOptions) => OfCouchbase(
                call,
                call.Arguments.Argument("connectionString"),
                context,
                cancellationToken
            ),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when context.Is(target.Property.ContainingType, CouchbaseOptions) => OfCouchbase(
                assignment,
                assignment.Value,
                context,
                cancellationToken
            ),
            _ => null,
        };

    private const string CouchbaseOptions = "Couchbase.ClusterOptions";

    private RuleFinding? OfSearch(IObjectCreationOperation creation, FactContext context, CancellationToken cancellationToken)
    {
        var nodes = creation
            .Arguments.FirstOrDefault(a => a.ArgumentKind != ArgumentKind.DefaultValue && IsAddress(a.Parameter?.Type))
            ?.Value;
        return nodes is null
            ? null
            : Knows(
                creation,
                Read(nodes, ConnectionProvider.Unknown, context, cancellationToken),
                Fix,
                creation.Type!.Name,
                Pool
            );
    }

    private static bool IsAddress(ITypeSymbol? type) =>
        type switch
        {
            INamedTypeSymbol { TypeArguments: [{ Name: "Uri" }] } => true,
            IArrayTypeSymbol { ElementType.Name: "Uri" } => true,
            _ => type?.Name == "Uri",
        };

    /// <summary>Reports a <c>bolt://</c> address, which stays with one server. <c>neo4j://</c> discovers the others.</summary>
    private RuleFinding? OfGraph(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Arguments.Argument("uri") is { } uri
        && Read(uri, ConnectionProvider.Unknown, context, cancellationToken) is { Endpoint.Scheme: { } scheme } one
        && scheme.StartsWith("bolt", StringComparison.Ordinal)
            ? Knows(call, one, Fix, "The Neo4j driver", "Use 'neo4j://' instead of 'bolt://' to discover the other members")
            : null;

    /// <summary>Reports a single Cassandra contact point, unless the enclosing member adds another one.</summary>
    private RuleFinding? OfContactPoint(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            !call.TargetMethod.Name.StartsWith("AddContactPoint", StringComparison.Ordinal)
            || call.Arguments is not [{ Value: var points }]
            || Read(points, ConnectionProvider.Unknown, context, cancellationToken) is not { } one
        )
        {
            return null;
        }

        var isOnly = !call.Root()
            .Descendants()
            .OfType<IInvocationOperation>()
            .Any(c => c != call && c.TargetMethod.Name is "AddContactPoint" or "AddContactPoints");
        return isOnly ? Knows(call, one, Fix, "The Cassandra cluster", "Add more contact points") : null;
    }

    /// <summary>
    /// Reports a single Couchbase node. A host name without a port is skipped unless it is numbered, because it may be a DNS
    /// record that lists all nodes.
    /// </summary>
    private RuleFinding? OfCouchbase(
        IOperation operation,
        IOperation? text,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (text is null || Read(text, ConnectionProvider.Unknown, context, cancellationToken) is not { } node)
        {
            return null;
        }

        var isSingleMachine =
            node.Endpoint.Port is not null
            || HostClassifier.ParseAddress(node.Host) is not null
            || HostClassifier.IsNumbered(node.Host);
        return isSingleMachine ? Knows(operation, node, Fix, "The Couchbase cluster", Hosts) : null;
    }

    private static string NameOf(string metadataName) => metadataName.Substring(metadataName.LastIndexOf('.') + 1);
}
