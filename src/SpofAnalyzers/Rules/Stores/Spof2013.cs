using SpofAnalyzers.Connections;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2013: Reports a client that is configured with one broker of a cluster. It cannot connect while that broker is
/// unavailable, even though the others also hold the queues and topics. SPOF1005 covers NATS.
/// </summary>
internal sealed class Spof2013() : OneEndpointRule(Rule)
{
    private const string Fix = "List the other brokers, or use a load-balanced name. The additional brokers must exist first.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2013",
        DiagnosticSeverity.Info,
        "Message broker client has a single broker",
        "{0} lists only the broker '{1}'. While it is down, the client cannot connect. {2}.",
        "A client that is configured with one broker depends on it to connect, even if the cluster has other brokers."
    );

    public override IReadOnlyList<string> Assemblies =>
        ["RabbitMQ.Client", "MassTransit.RabbitMqTransport", "Confluent.Kafka", "MQTTnet"];

    public override IReadOnlyList<string> Creations => ["ConnectionFactory"];

    public override IReadOnlyList<string> Calls => ["Host", "WithTcpServer", "WithConnectionUri"];

    public override IReadOnlyList<string> Assignments => ["BootstrapServers"];

    protected override string DependencyKind => "broker";

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        FindSingleBroker(operation, context, cancellationToken)?.WarnIfInSettings();

    private RuleFinding? FindSingleBroker(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            IObjectCreationOperation creation => OfRabbit(
                creation,
                "The RabbitMQ client",
                "Pass a list of hosts to CreateConnectionAsync",
                context,
                cancellationToken
            ),
            IInvocationOperation { TargetMethod.Name: "Host" } call => NamesNodes(call, context, cancellationToken)
                ? null
                : OfRabbit(call, "The bus", "List the nodes with UseCluster", context, cancellationToken),
            IInvocationOperation call when IsMqtt(call.TargetMethod.ContainingType) => OfMqtt(call, context, cancellationToken),
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target } assignment
                when context.Is(target.Property.ContainingType, "Confluent.Kafka.ClientConfig") => Knows(
                assignment,
                Read(assignment.Value, ConnectionProvider.Kafka, context, cancellationToken),
                Fix,
                "The Kafka client",
                "List more bootstrap servers"
            ),
            _ => null,
        };

    private RuleFinding? OfRabbit(
        IOperation operation,
        string client,
        string remedy,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            ConnectionFacts.From(operation, context, cancellationToken) is not { } fact
            || fact.Server != Server.RabbitMq
            || fact.Options.Contains(ClientOptions.HostList)
            || ConnectionValues.IsIgnored(fact.Address.Key, context)
            || (operation is IObjectCreationOperation && BrokerLists.ListsInCompilation(context, cancellationToken).AreUsed)
        )
        {
            return null;
        }

        foreach (var (text, source) in ConnectionValues.KnownConnectionStrings(fact.Address, context))
        {
            if (
                EndpointParser.Parse(text, ConnectionProvider.RabbitMq).Endpoints is [var broker]
                && ConnectionValues.IsMember(broker.Host, context)
            )
            {
                var places = source is null ? ImmutableArray<Location>.Empty : ImmutableArray.Create(source.Location);
                return Knows(
                    operation,
                    new OneOfList(broker, fact.Address.Location, places, fact.Address.Key),
                    Fix,
                    client,
                    remedy
                );
            }
        }

        return null;
    }

    /// <summary>Returns true if the host configuration delegate calls <c>UseCluster</c>, or if its body is unavailable.</summary>
    private static bool NamesNodes(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Arguments.Any(a =>
            a.ArgumentKind != ArgumentKind.DefaultValue
            && a.Parameter?.Type.TypeKind == TypeKind.Delegate
            && SourceBodies
                .BodiesInCompilation(context)
                .OfDelegate(a.Value, cancellationToken)
                ?.Descendants()
                .OfType<IInvocationOperation>()
                .Any(c => c.TargetMethod.Name == "UseCluster") != false
        );

    private static bool IsMqtt(INamedTypeSymbol type) => type.Name == "MqttClientOptionsBuilder" && type.IsInNamespace("MQTTnet");

    private RuleFinding? OfMqtt(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Arguments is [{ Value: var server, Parameter.Type: { } type }, ..]
        && (type.SpecialType == SpecialType.System_String || type.Name == "Uri")
            ? Knows(
                call,
                Read(server, ConnectionProvider.Unknown, context, cancellationToken),
                Fix,
                "The MQTT client",
                "Try another broker in the reconnect loop"
            )
            : null;
}
