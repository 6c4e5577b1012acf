namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF2015: Reports a RabbitMQ queue that is not durable or not replicated. A classic queue is stored on one node, and a
/// non-durable one does not survive a restart of that node. For a durable queue the finding is informational, because the
/// broker's default queue type may replicate it.
/// </summary>
internal sealed class NonDurableQueueRule() : OperationRule(Rule)
{
    private const string FixText =
        "Declare a durable quorum queue. Set the argument 'x-queue-type' to 'quorum'. The type of an existing queue cannot be changed in place.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.NonDurableQueue,
        DiagnosticSeverity.Warning,
        "Work queue is not durable or not replicated",
        "Queue '{0}' is {1}.\nIts messages are {2}.\nDeclare a durable quorum queue.",
        "A work queue that is stored on one broker node becomes unavailable or loses its messages when that node fails."
    );

    public override IReadOnlyList<string> CalledMethodNames => ["QueueDeclare", "QueueDeclareAsync"];

    public override IReadOnlyList<string> TriggerAssemblies => ["RabbitMQ.Client"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !call.TargetMethod.ContainingType.IsInNamespace("RabbitMQ"))
        {
            return null;
        }

        if (FindQueueName(call, context, cancellationToken) is not { Length: > 0 } queue)
        {
            return null;
        }

        var mayBeTemporary =
            GetConstantBoolArgument(call, "exclusive") != false || GetConstantBoolArgument(call, "autoDelete") != false;
        if (mayBeTemporary || GetConstantBoolArgument(call, "passive") == true)
        {
            return null;
        }

        var isExplicitlyClassic = SelectsClassicQueueType(call);
        var (problem, consequence) = GetConstantBoolArgument(call, "durable") switch
        {
            false => ("not durable", "lost when the broker node restarts"),
            true when isExplicitlyClassic || HasNoQueueTypeArgument(call, cancellationToken) => (
                "a classic queue on one node",
                "unavailable while that node is down, and lost with its disk"
            ),
            _ => default,
        };

        if (problem is null || DevelopmentOnlyCode.IsDevelopmentOnly(call))
        {
            return null;
        }

        // The broker's default queue type applies only to durable queues.
        var isTransient = GetConstantBoolArgument(call, "durable") == false;
        var finding = CreateFinding(call.GetNameLocation(), FixText, queue, problem, consequence!)
            .WithProperty(FindingKeys.DependencyKind, "queue")
            .WithProperty(FindingKeys.Destination, queue)
            .WithProperty("server", Server.RabbitMq.Name)
            .WithProperty(FindingKeys.QueueType, isExplicitlyClassic || isTransient ? "classic" : null)
            .WithProperty(FindingKeys.HasDefaultQueueType, isExplicitlyClassic || isTransient ? null : "true");
        return isTransient ? finding : finding.WithCaveat("the messages survive a restart of the broker");
    }

    private static bool SelectsClassicQueueType(IInvocationOperation call)
    {
        if (call.Arguments.FindArgument("arguments")?.UnwrapConversionsAndAwaits() is not { } arguments)
        {
            return false;
        }

        var argumentsValue = arguments is ILocalReferenceOperation local ? LocalWrites.GetSingleValue(local) : arguments;
        return argumentsValue.Descendants().Any(o => o.ConstantValue.Value is "classic");
    }

    /// <summary>
    /// Returns the name of the queue if it is a constant. For a non-durable queue whose name is read from configuration, returns
    /// the configuration key instead. Otherwise, returns null.
    /// </summary>
    private static string? FindQueueName(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.Arguments.FindArgument("queue") switch
        {
            { ConstantValue.Value: string name } => name,
            { } value when GetConstantBoolArgument(call, "durable") == false => ValueFlow
                .ResolveAddress(value, context, cancellationToken)
                .Key,
            _ => null,
        };

    /// <summary>Returns the constant or default value of a Boolean argument, or null if it is unknown.</summary>
    private static bool? GetConstantBoolArgument(IInvocationOperation call, string parameterName) =>
        call.Arguments.FirstOrDefault(a => a.Parameter?.Name == parameterName)?.Value.ConstantValue
            is { HasValue: true, Value: bool flag }
            ? flag
            : null;

    /// <summary>
    /// Returns true if the queue's arguments are absent or created in place, and select no queue type. A mention of
    /// <c>XQueueType</c> in the file or of "x-queue-type" in the method is assumed to belong to these arguments.
    /// </summary>
    private static bool HasNoQueueTypeArgument(IInvocationOperation call, CancellationToken cancellationToken)
    {
        var arguments = call.Arguments.FindArgument("arguments")?.UnwrapConversionsAndAwaits();
        var argumentsValue = arguments is ILocalReferenceOperation local
            ? LocalWrites.GetSingleValue(local)?.UnwrapConversionsAndAwaits()
            : arguments;
        var areArgumentsKnown =
            arguments is null
            || arguments.ConstantValue is { HasValue: true, Value: null }
            || argumentsValue is IObjectCreationOperation;
        if (!areArgumentsKnown)
        {
            return false;
        }

        var mentionsQueueType =
            IdentifierSearch.FindIdentifiers("XQueueType", call.Syntax.SyntaxTree, cancellationToken).Any()
            || call.GetRootOperation().Descendants().Any(o => o.ConstantValue is { HasValue: true, Value: "x-queue-type" });
        return !mentionsQueueType;
    }
}
