namespace SpofAnalyzers.Rules;

/// <summary>SPOF2012: Reports a topic, stream or keyspace that keeps its data on only one node of a cluster.</summary>
internal sealed class Spof2012() : OperationRule(Rule)
{
    private const string Stream = "NATS.Client.JetStream.Models.StreamConfig";
    private const string Fix = "Use three replicas.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF2012",
        DiagnosticSeverity.Warning,
        "Topic, stream or keyspace has a single replica",
        "'{0}' gives the {1} a single replica. If its node is lost, the data is lost. Use three replicas.",
        "A topic, stream or keyspace with one replica depends on a single node, regardless of the size of the cluster."
    );

    public override IReadOnlyList<string> Assignments => ["ReplicationFactor", "NumReplicas"];

    public override IReadOnlyList<string> Creations => ["StreamConfig"];

    public override IReadOnlyList<string> Calls => ["CreateSimpleStrategyReplicationProperty"];

    public override IReadOnlyList<string> Assemblies => ["Confluent.Kafka", "NATS.Client.JetStream", "Cassandra"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation switch
        {
            ISimpleAssignmentOperation { Target: IPropertyReferenceOperation target, Value: var value }
                when IsOne(value) && Kept(target, context) is { } kept => Report(value, target.Property.Name, kept)
                ?.With("server", (kept == "topic" ? Server.Kafka : Server.Nats).Name)
                .With("destination", NameOf(MadeBy(target), context, cancellationToken)),

            // A JetStream stream has one replica by default. That is not an explicit choice, so the finding is informational.
            IObjectCreationOperation creation
                when context.Is(creation.Type, Stream)
                    && !CallSearch.Mentions(context, cancellationToken, "NumReplicas")
                    && Report(creation, "NumReplicas", "stream") is { } finding => finding
                .With("server", Server.Nats.Name)
                .With("destination", NameOf(creation, context, cancellationToken)) with
            {
                Severity = DiagnosticSeverity.Info,
            },
            IInvocationOperation
            {
                TargetMethod: { Name: var name, ContainingType: { Name: "ReplicationStrategies" } type },
                Arguments: [{ Value: var value }]
            } when type.IsInNamespace("Cassandra") && IsOne(value) => Report(value, name, "keyspace"),
            _ => null,
        };

    private RuleFinding? Report(IOperation value, string setting, string kept) =>
        DevelopmentOnly.Covers(value) || ThisMachine.IsNamedAround(value)
            ? null
            : Finding(value.Syntax.GetLocation(), Fix, setting, kept);

    private static IOperation? MadeBy(IPropertyReferenceOperation target) =>
        target.Instance is IInstanceReferenceOperation ? target.Parent?.Parent?.Parent : target.Instance;

    private static string? NameOf(IOperation? creation, FactContext context, CancellationToken cancellationToken) =>
        creation is { } made
        && ObjectSettings.SettingsOfObject(made) is var settings
        && (settings["Name"] ?? (settings.Origin as IObjectCreationOperation)?.Arguments.Argument("name")) is { } name
            ? ValueFlow.GetText(name, context, cancellationToken)
            : null;

    private static bool IsOne(IOperation value) => value.Core().ConstantValue is { HasValue: true, Value: (short)1 or 1 or 1L };

    private static string? Kept(IPropertyReferenceOperation target, FactContext context)
    {
        if (context.Is(target.Property.ContainingType, "Confluent.Kafka.Admin.TopicSpecification"))
        {
            return AssignsReplicas(target) ? null : "topic";
        }

        return context.Is(target.Property.ContainingType, Stream) ? "stream" : null;
    }

    /// <summary>Returns true if the code uses <c>ReplicasAssignments</c>, which overrides the replication factor.</summary>
    private static bool AssignsReplicas(IOperation target) =>
        target.Root().Descendants().Any(o => o is IPropertyReferenceOperation { Property.Name: "ReplicasAssignments" });
}
