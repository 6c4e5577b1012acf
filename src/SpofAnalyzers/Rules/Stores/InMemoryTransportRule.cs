namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2017: Reports a message transport that keeps messages in process memory or in local files. They are lost with the
/// instance, and no other instance can process them.
/// </summary>
internal sealed class InMemoryTransportRule() : OperationRule(Rule)
{
    private const string FixText =
        "Use a broker or database transport in production. Keep this transport for development and tests.";

    /// <summary>
    /// The MassTransit methods that add a broker transport or a rider (such as Kafka). If the project calls one, the in-memory bus
    /// is assumed to carry only messages within the process, and is not reported.
    /// </summary>
    private static readonly string[] BrokerTransportMethodNames =
    [
        "UsingRabbitMq",
        "UsingAzureServiceBus",
        "UsingAmazonSqs",
        "UsingActiveMq",
        "UsingPostgres",
        "UsingSqlServer",
        "UsingGrpc",
        "UsingKafka",
        "UsingEventHub",
        "AddRider",
        "CreateUsingRabbitMq",
        "CreateUsingAzureServiceBus",
        "CreateUsingAmazonSqs",
    ];

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.InMemoryTransport,
        DiagnosticSeverity.Warning,
        "In-memory or learning transport in production code",
        "'{0}' keeps messages {1}. They are lost with this instance, and other replicas cannot process them. Use a broker or database transport in production.",
        "A message transport that is intended for development is used in production."
    );

    public override IReadOnlyList<string> CalledMethodNames =>
        [
            "UsingInMemory",
            "CreateUsingInMemory",
            "UseInMemoryStorage",
            "UseInMemoryMessageQueue",
            "UseTransport",
            "UsePersistence",
        ];

    public override IReadOnlyList<string> TriggerAssemblies => ["MassTransit", "NServiceBus.Core", "DotNetCore.CAP"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || FindDevelopmentTransportName(call) is not { } transport
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
            || RegistrationConditions.IsConditional(call.Syntax)
        )
        {
            return null;
        }

        // The names differ only for the learning transport of NServiceBus, which is reported even if a broker is also used.
        if (
            transport == call.TargetMethod.Name
            && BrokerTransportMethodNames.Any(n => CallSearch.FindCallsByName(n, context, cancellationToken).Any())
        )
        {
            return null;
        }

        var storage = transport.StartsWith("Learning", StringComparison.Ordinal) ? "in local files" : "in memory";
        return CreateFinding(call.GetNameLocation(), FixText, transport, storage);
    }

    /// <summary>Returns the name of the in-memory or learning transport that the call selects, or null for other calls.</summary>
    private static string? FindDevelopmentTransportName(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (method.Name is "UsingInMemory" or "CreateUsingInMemory")
        {
            return method.ContainingType.IsInNamespace("MassTransit") ? method.Name : null;
        }

        if (method.Name is "UseInMemoryStorage" or "UseInMemoryMessageQueue")
        {
            return method.Parameters is [{ Type.Name: "CapOptions" }, ..] ? method.Name : null;
        }

        if (!method.ContainingType.IsInNamespace("NServiceBus"))
        {
            return null;
        }

        var argumentTypes = call.Arguments.Select(a => a.Value.UnwrapConversionsAndAwaits().Type).OfType<ITypeSymbol>();
        var learningType = method
            .TypeArguments.Concat(argumentTypes)
            .FirstOrDefault(t => t is { Name: "LearningTransport" or "LearningPersistence" } && t.IsInNamespace("NServiceBus"));
        return learningType?.Name;
    }
}
