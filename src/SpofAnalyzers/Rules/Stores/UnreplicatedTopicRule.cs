namespace SpofAnalyzers.Rules;

/// <summary>SPOF2012: Reports a topic, stream or keyspace that keeps its data on only one node of a cluster.</summary>
internal sealed class UnreplicatedTopicRule() : OperationRule(Rule)
{
    private const string StreamConfigTypeName = "NATS.Client.JetStream.Models.StreamConfig";
    private const string FixText = "Use three replicas.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.UnreplicatedTopic,
        DiagnosticSeverity.Warning,
        "Topic, stream or keyspace has a single replica",
        "'{0}' gives the {1} a single replica.\nIf its node is lost, the data is lost.\nUse three replicas.",
        "A topic, stream or keyspace with one replica depends on a single node, regardless of the size of the cluster."
    );

    public override IReadOnlyList<string> AssignedMemberNames => ["ReplicationFactor", "NumReplicas"];

    public override IReadOnlyList<string> CreatedTypeNames => ["StreamConfig"];

    public override IReadOnlyList<string> CalledMethodNames => ["CreateSimpleStrategyReplicationProperty"];

    public override IReadOnlyList<string> TriggerAssemblies => ["Confluent.Kafka", "NATS.Client.JetStream", "Cassandra"];

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        operation switch
        {
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value } =>
                AnalyzeReplicaCountAssignment(target, value, context, cancellationToken),
            IObjectCreationOperation creation => AnalyzeStreamWithDefaultReplicas(creation, context, cancellationToken),
            IInvocationOperation call => AnalyzeCassandraReplication(call),
            _ => null,
        };

    private RuleFinding? AnalyzeReplicaCountAssignment(
        IPropertyReferenceOperation target,
        IOperation value,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (!IsConstantOne(value) || GetResourceKind(target, context) is not { } resourceKind)
        {
            return null;
        }

        if (CreateSingleReplicaFinding(value, target.Property.Name, resourceKind) is not { } finding)
        {
            return null;
        }

        var server = resourceKind == "topic" ? Server.Kafka : Server.Nats;
        var resourceName = GetResourceName(GetConfiguredObject(target), context, cancellationToken);
        return finding.WithProperty("server", server.Name).WithProperty(FindingKeys.Destination, resourceName);
    }

    /// <summary>
    /// Reports a JetStream stream that keeps the default of one replica. That is not an explicit choice, so the finding is
    /// informational.
    /// </summary>
    private RuleFinding? AnalyzeStreamWithDefaultReplicas(
        IObjectCreationOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            !context.IsType(creation.Type, StreamConfigTypeName)
            || CallSearch.ContainsAnyIdentifier(context, cancellationToken, "NumReplicas")
        )
        {
            return null;
        }

        if (CreateSingleReplicaFinding(creation, "NumReplicas", "stream") is not { } finding)
        {
            return null;
        }

        var streamName = GetResourceName(creation, context, cancellationToken);
        finding = finding.WithProperty("server", Server.Nats.Name).WithProperty(FindingKeys.Destination, streamName);
        return finding with { Caveat = "the server may not be a cluster" };
    }

    private RuleFinding? AnalyzeCassandraReplication(IInvocationOperation call)
    {
        if (
            call
            is not {
                TargetMethod.ContainingType: { Name: "ReplicationStrategies" } type,
                Arguments: [{ Value: var replicationFactor }]
            }
        )
        {
            return null;
        }

        var hasSingleReplica = type.IsInNamespace("Cassandra") && IsConstantOne(replicationFactor);
        return hasSingleReplica ? CreateSingleReplicaFinding(replicationFactor, call.TargetMethod.Name, "keyspace") : null;
    }

    private RuleFinding? CreateSingleReplicaFinding(IOperation value, string setting, string resourceKind) =>
        DevelopmentOnlyCode.IsDevelopmentOnly(value) || LocalhostDetector.IsLocalhostInEnclosingMember(value)
            ? null
            : CreateFinding(value.Syntax.GetLocation(), FixText, setting, resourceKind);

    /// <summary>Returns the object whose property is assigned. In an object initializer, this is the <c>new</c> expression.</summary>
    private static IOperation? GetConfiguredObject(IPropertyReferenceOperation target) =>
        target.Instance is IInstanceReferenceOperation ? target.Parent?.Parent?.Parent : target.Instance;

    private static string? GetResourceName(IOperation? creation, FactContext context, CancellationToken cancellationToken)
    {
        if (creation is null)
        {
            return null;
        }

        var settings = ObjectPropertyValues.FromExpression(creation);
        var name = settings["Name"] ?? (settings.Origin as IObjectCreationOperation)?.Arguments.FindArgument("name");
        return name is null ? null : ValueFlow.GetConstantText(name, context, cancellationToken);
    }

    private static bool IsConstantOne(IOperation value) =>
        value.UnwrapConversionsAndAwaits().ConstantValue is { HasValue: true, Value: (short)1 or 1 or 1L };

    private static string? GetResourceKind(IPropertyReferenceOperation target, FactContext context)
    {
        if (context.IsType(target.Property.ContainingType, "Confluent.Kafka.Admin.TopicSpecification"))
        {
            return AssignsReplicas(target) ? null : "topic";
        }

        return context.IsType(target.Property.ContainingType, StreamConfigTypeName) ? "stream" : null;
    }

    /// <summary>Returns true if the code uses <c>ReplicasAssignments</c>, which overrides the replication factor.</summary>
    private static bool AssignsReplicas(IOperation target) =>
        target
            .GetRootOperation()
            .Descendants()
            .Any(o => o is IPropertyReferenceOperation { Property.Name: "ReplicasAssignments" });
}
