using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4002: Reports accepted work that exists only in memory, either queued for a hosted service or running in a task that is
/// not awaited. If the process stops, the work is silently lost.
/// </summary>
internal sealed class Spof4002() : OperationRule(Rule)
{
    private const string FixText =
        "Write the work to an outbox table or a broker before accepting it. Let the worker read it from there.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF4002",
        DiagnosticSeverity.Warning,
        "Accepted work is queued only in memory",
        "'{0}' {1}. Accepted work is lost when the process stops. Write it to an outbox table or a broker first.",
        "Accepted work that waits in an in-process channel, queue or task is lost when the process stops. Write it to an outbox table or a broker first."
    );

    public override IReadOnlyList<string> CalledMethodNames =>
        ["Enqueue", "TryWrite", "WriteAsync", "Add", "TryAdd", "Push", "Run"];

    public override bool MayApplyToNode(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node switch
        {
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Run", Expression: var receiver }
            } => receiver
                is IdentifierNameSyntax { Identifier.ValueText: "Task" }
                    or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Task" },
            _ => HostedServiceMentions.Get(context, cancellationToken).MayHaveHostedService,
        };

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation { TargetMethod: { ContainingType: { } type } method } call)
        {
            return null;
        }

        if (call.Instance is { } instance)
        {
            if (!ContainerOperations.IsContainerOrChannelEnd(instance.Type))
            {
                return null;
            }

            return AnalyzeMemberQueue(call, context, cancellationToken)
                ?? AnalyzeInjectedChannel(call, context, cancellationToken)
                ?? AnalyzeDelegateQueue(call, context, cancellationToken);
        }

        if (
            method.Name != "Run"
            || !context.IsType(type, "System.Threading.Tasks.Task")
            || FireAndForgetTaskAnalysis.FindCapturedDomainType(call, context) is not { } item
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
        )
        {
            return null;
        }

        return CreateQueuedWorkFinding(
            call,
            "Task.Run",
            $"processes {item.Name} after the response is sent",
            IsCriticalDataName(item.Name),
            additionalLocations: []
        );
    }

    /// <summary>Reports an insertion into a member that a hosted service drains.</summary>
    private RuleFinding? AnalyzeMemberQueue(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (WorkChannelAnalysis.GetContainerReference(call.Instance!) is not IMemberReferenceOperation { Member: { } member })
        {
            return null;
        }

        var owner = member.ContainingType;
        if (!owner.Locations.Any(l => l.IsInSource) || !MayHoldPendingWork(call.Instance!.Type!, owner))
        {
            return null;
        }

        var facts = StateFactExtractor.ExtractFromType(owner, StateIndex.GetOrCreate(context), cancellationToken);
        if (facts.FirstOrDefault(f => IsFirstInsertion(f, member, call)) is not { } fact)
        {
            return null;
        }

        if (
            ContainerOperations.UsesDroppingChannel(owner, cancellationToken)
            || WorkChannelAnalysis.IsPersistedBeforeEnqueue(call, context, cancellationToken)
        )
        {
            return null;
        }

        var isCritical =
            fact.Tier == StateTier.A && IsCriticalDataName(fact.ElementDescription) && IsCriticalDataName(owner.Name);
        return CreateQueuedWorkFinding(
            call,
            owner.Name + "." + member.Name,
            $"queues {fact.ElementDescription} in memory",
            isCritical,
            [fact.Location, fact.RemovalLocation]
        );
    }

    /// <summary>Reports a write to an injected channel that a hosted service reads.</summary>
    private RuleFinding? AnalyzeInjectedChannel(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            WorkChannelAnalysis.FindInjectedChannel(call, context, cancellationToken) is not { } channel
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
            || WorkChannelAnalysis.IsPersistedBeforeEnqueue(call, context, cancellationToken)
        )
        {
            return null;
        }

        return CreateQueuedWorkFinding(
            call,
            $"Channel<{channel.Item.Name}>",
            $"queues {channel.Item.Name} in memory",
            IsCriticalDataName(channel.Item.Name),
            [channel.Creation.GetNameLocation(), channel.Reading.GetNameLocation()]
        );
    }

    /// <summary>Reports an insertion into a queue of delegates.</summary>
    private RuleFinding? AnalyzeDelegateQueue(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            DelegateQueueAnalysis.FindQueuedWork(call, context, cancellationToken) is not var (queue, item, locations)
            || DevelopmentOnlyCode.IsDevelopmentOnly(call)
        )
        {
            return null;
        }

        return CreateQueuedWorkFinding(
            call,
            queue.ContainingType.Name + "." + queue.Name,
            $"queues {item.Name} in memory",
            IsCriticalDataName(item.Name) && IsCriticalDataName(queue.ContainingType.Name),
            locations.Cast<Location?>()
        );
    }

    private RuleFinding CreateQueuedWorkFinding(
        IInvocationOperation call,
        string subject,
        string description,
        bool isCritical,
        IEnumerable<Location?> additionalLocations
    ) =>
        CreateFinding(call.GetNameLocation(), FixText, subject, description) with
        {
            Severity = isCritical ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            AdditionalLocations = additionalLocations.OfType<Location>().ToImmutableArray(),
            Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "inProcessState"),
        };

    /// <summary>
    /// Returns true if the container is a queue or a channel, or belongs to a hosted service. This cheap check runs before the
    /// state analysis.
    /// </summary>
    private static bool MayHoldPendingWork(ITypeSymbol container, INamedTypeSymbol owner) =>
        StateContainer.FromType(container) is not { Shape: not StateShape.Queue } || CodePhase.IsHostedService(owner);

    /// <summary>Returns true if the call is the first insertion into the drained member, so that it is reported once.</summary>
    private static bool IsFirstInsertion(StateFact fact, ISymbol member, IOperation call) =>
        fact is { IsDrainedByHostedService: true, IsMessagingPersistence: false, InsertionLocation: { } insertion }
        && SymbolEqualityComparer.Default.Equals(fact.Member.OriginalDefinition, member.OriginalDefinition)
        && insertion.SourceTree == call.Syntax.SyntaxTree
        && insertion.SourceSpan.IntersectsWith(call.Syntax.Span);

    private static bool IsCriticalDataName(string name) => !ExpendableData.IsExpendableName(name);
}
