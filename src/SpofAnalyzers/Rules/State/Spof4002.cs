using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4002: Reports accepted work that exists only in memory, either queued for a hosted service or running in a task that is
/// not awaited. If the process stops, the work is silently lost.
/// </summary>
internal sealed class Spof4002() : OperationRule(Rule)
{
    private const string Fix =
        "Write the work to an outbox table or a broker before accepting it. Let the worker read it from there.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4002",
        DiagnosticSeverity.Warning,
        "Accepted work is queued only in memory",
        "'{0}' {1}. Accepted work is lost when the process stops. Write it to an outbox table or a broker first.",
        "Accepted work that waits in an in-process channel, queue or task is lost when the process stops. Write it to an outbox table or a broker first."
    );

    public override IReadOnlyList<string> Calls => ["Enqueue", "TryWrite", "WriteAsync", "Add", "TryAdd", "Push", "Run"];

    public override bool MayConcern(SyntaxNode node, FactContext context, CancellationToken cancellationToken) =>
        node switch
        {
            InvocationExpressionSyntax
            {
                Expression: MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Run", Expression: var receiver }
            } => receiver
                is IdentifierNameSyntax { Identifier.ValueText: "Task" }
                    or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Task" },
            _ => HostedServiceNames.NamesInCompilation(context, cancellationToken).AreWritten,
        };

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation { TargetMethod: { ContainingType: { } type } method } call)
        {
            return null;
        }

        if (call.Instance is { } instance)
        {
            if (!ContainerOperations.IsReceiver(instance.Type))
            {
                return null;
            }

            return Queue(call, context, cancellationToken)
                ?? Channel(call, context, cancellationToken)
                ?? Functions(call, context, cancellationToken);
        }

        if (
            method.Name != "Run"
            || !context.Is(type, "System.Threading.Tasks.Task")
            || Spof4002Tasks.Item(call, context) is not { } item
            || DevelopmentOnly.Covers(call)
        )
        {
            return null;
        }

        return FindingAt(call, "Task.Run", $"processes {item.Name} after the response is sent", IsCritical(item.Name), []);
    }

    /// <summary>Reports an insertion into a member that a hosted service drains.</summary>
    private RuleFinding? Queue(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            Spof4002Channels.Held(call.Instance!)
                is not IMemberReferenceOperation { Member: { ContainingType: var owner } member }
            || !owner.Locations.Any(l => l.IsInSource)
            || !MayWait(call.Instance!.Type!, owner)
            || StateFacts
                .OfType(owner, StateIndex.StateInCompilation(context), cancellationToken)
                .FirstOrDefault(f => IsThis(f, member, call))
                is not { } fact
            || ContainerOperations.DropsItems(owner, cancellationToken)
            || Spof4002Channels.ArePersistedBefore(call, context, cancellationToken)
        )
        {
            return null;
        }

        return FindingAt(
            call,
            owner.Name + "." + member.Name,
            $"queues {fact.Element} in memory",
            fact.Tier == StateTier.A && IsCritical(fact.Element) && IsCritical(owner.Name),
            [fact.Location, fact.Removal]
        );
    }

    /// <summary>Reports a write to an injected channel that a hosted service reads.</summary>
    private RuleFinding? Channel(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            Spof4002Channels.Shared(call, context, cancellationToken) is not { } channel
            || DevelopmentOnly.Covers(call)
            || Spof4002Channels.ArePersistedBefore(call, context, cancellationToken)
        )
        {
            return null;
        }

        return FindingAt(
            call,
            $"Channel<{channel.Item.Name}>",
            $"queues {channel.Item.Name} in memory",
            IsCritical(channel.Item.Name),
            [channel.Creation.NameLocation(), channel.Reading.NameLocation()]
        );
    }

    /// <summary>Reports an insertion into a queue of delegates.</summary>
    private RuleFinding? Functions(IInvocationOperation call, FactContext context, CancellationToken cancellationToken)
    {
        if (
            Spof4002Functions.Find(call, context, cancellationToken) is not var (queue, item, locations)
            || DevelopmentOnly.Covers(call)
        )
        {
            return null;
        }

        return FindingAt(
            call,
            queue.ContainingType.Name + "." + queue.Name,
            $"queues {item.Name} in memory",
            IsCritical(item.Name) && IsCritical(queue.ContainingType.Name),
            locations.Cast<Location?>()
        );
    }

    private RuleFinding FindingAt(
        IInvocationOperation call,
        string what,
        string how,
        bool isCritical,
        IEnumerable<Location?> additional
    ) =>
        Finding(call.NameLocation(), Fix, what, how) with
        {
            Severity = isCritical ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info,
            AdditionalLocations = additional.OfType<Location>().ToImmutableArray(),
            Properties = ImmutableDictionary<string, string?>.Empty.Add("dependencyKind", "inProcessState"),
        };

    /// <summary>
    /// Returns true if the container is a queue or a channel, or belongs to a hosted service. This cheap check runs before the
    /// state analysis.
    /// </summary>
    private static bool MayWait(ITypeSymbol container, INamedTypeSymbol owner) =>
        StateContainer.ContainerOfType(container) is not { Shape: not StateShape.Queue } || CodePhase.IsHosted(owner);

    /// <summary>Returns true if the call is the first insertion into the drained member, so that it is reported once.</summary>
    private static bool IsThis(StateFact fact, ISymbol member, IOperation call) =>
        fact is { IsDrainedByHostedService: true, IsMessagingPersistence: false, Insertion: { } insertion }
        && SymbolEqualityComparer.Default.Equals(fact.Member.OriginalDefinition, member.OriginalDefinition)
        && insertion.SourceTree == call.Syntax.SyntaxTree
        && insertion.SourceSpan.IntersectsWith(call.Syntax.Span);

    private static bool IsCritical(string name) => !ExpendableData.IsNamedBy(name);
}
