using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Finds a client that is configured with one broker of a cluster. It cannot connect while that broker is
/// unavailable, even though the others also hold the queues and topics.
/// </summary>
internal sealed class SingleBrokerRule : SingleEndpointRule
{
    private const string FixText =
        "List the other brokers, or use a load-balanced name. The additional brokers must exist first.";

    public override IReadOnlyList<string> TriggerAssemblies =>
        ["RabbitMQ.Client", "MassTransit.RabbitMqTransport", "Confluent.Kafka", "MQTTnet"];

    public override IReadOnlyList<string> CreatedTypeNames => ["ConnectionFactory"];

    public override IReadOnlyList<string> CalledMethodNames => ["Host", "WithTcpServer", "WithConnectionUri"];

    public override IReadOnlyList<string> AssignedMemberNames => ["BootstrapServers"];

    protected override string DependencyKind => "broker";

    public override RuleFinding? AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => AddCaveatIfHardCoded(AnalyzeBrokerClient(operation, context, cancellationToken));

    private RuleFinding? AnalyzeBrokerClient(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IObjectCreationOperation creation => AnalyzeRabbitMqConnection(
                creation,
                "The RabbitMQ client",
                "Pass a list of hosts to CreateConnectionAsync",
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod.Name: "Host" } call => MayConfigureClusterNodes(call, context, cancellationToken)
                ? null
                : AnalyzeRabbitMqConnection(call, "The bus", "List the nodes with UseCluster", context, cancellationToken),
            IInvocationOperation call when IsMqttOptionsBuilder(call.TargetMethod.ContainingType) => AnalyzeMqttServer(
                call,
                context,
                cancellationToken
            ),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when context.IsType(target.Property.ContainingType, "Confluent.Kafka.ClientConfig") =>
                CreateSingleEndpointFinding(
                    assignment,
                    ReadSingleClusterMember(assignment.Value, ConnectionProvider.Kafka, context, cancellationToken),
                    FixText,
                    "The Kafka client",
                    "List more bootstrap servers"
                ),
            _ => null,
        };

    private RuleFinding? AnalyzeRabbitMqConnection(
        IOperation operation,
        string clientName,
        string remedy,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            ConnectionExtractor.TryCreateFact(operation, context, cancellationToken) is not { } fact
            || fact.Server != Server.RabbitMq
        )
        {
            return null;
        }

        if (fact.Options.Contains(ClientOptions.HostList) || ConnectionValues.IsIgnored(fact.Address.Key, context))
        {
            return null;
        }

        if (operation is IObjectCreationOperation && RabbitMqHostLists.GetOrCreate(context, cancellationToken).IsAnyUsed)
        {
            return null;
        }

        foreach (var (text, source) in ConnectionValues.GetKnownConnectionStrings(fact.Address, context))
        {
            if (
                EndpointParser.Parse(text, ConnectionProvider.RabbitMq).Endpoints is [var broker]
                && ConnectionValues.IsClusterMember(broker.Host, context)
            )
            {
                var settingLocations = source is null ? ImmutableArray<Location>.Empty : ImmutableArray.Create(source.Location);
                return CreateSingleEndpointFinding(
                    operation,
                    new SingleEndpointList(broker, fact.Address.Location, settingLocations, fact.Address.Key),
                    FixText,
                    clientName,
                    remedy
                );
            }
        }

        return null;
    }

    /// <summary>Returns true if the host configuration delegate calls <c>UseCluster</c>, or if its body is unavailable.</summary>
    private static bool MayConfigureClusterNodes(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var delegateArguments = call.Arguments.Where(a =>
            a.ArgumentKind != ArgumentKind.DefaultValue && a.Parameter?.Type.TypeKind == TypeKind.Delegate
        );
        var delegateBodies = delegateArguments.Select(a =>
            SourceOperations.Get(context).GetDelegateBody(a.Value, cancellationToken)
        );
        return delegateBodies.Any(body => body is null || CallsUseCluster(body));
    }

    private static bool CallsUseCluster(IOperation body) =>
        body.Descendants().OfType<IInvocationOperation>().Any(c => c.TargetMethod.Name == "UseCluster");

    private static bool IsMqttOptionsBuilder(INamedTypeSymbol type) =>
        type.Name == "MqttClientOptionsBuilder" && type.IsInNamespace("MQTTnet");

    private RuleFinding? AnalyzeMqttServer(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (call.Arguments is not [{ Value: var server, Parameter.Type: { } type }, ..])
        {
            return null;
        }

        if (type.SpecialType != SpecialType.System_String && type.Name != "Uri")
        {
            return null;
        }

        var endpoint = ReadSingleClusterMember(server, ConnectionProvider.Unknown, context, cancellationToken);
        return CreateSingleEndpointFinding(
            call,
            endpoint,
            FixText,
            "The MQTT client",
            "Try another broker in the reconnect loop"
        );
    }
}
