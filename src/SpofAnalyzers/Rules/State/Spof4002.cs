using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4002: a request is answered with "accepted", and what was accepted waits in the memory of the process for a hosted service, or is
/// worked on by a task that nobody waits for. A stop in between loses it, and nobody is told.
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

        return call.Instance is { } instance
            ? ContainerOperations.IsReceiver(instance.Type)
                ? Queue(call, context, cancellationToken)
                    ?? Channel(call, context, cancellationToken)
                    ?? Functions(call, context, cancellationToken)
                : null
            : method.Name == "Run"
            && context.Is(type, "System.Threading.Tasks.Task")
            && Spof4002Tasks.Item(call, context) is { } item
            && !DevelopmentOnly.Covers(call)
                ? FindingAt(call, "Task.Run", $"processes {item.Name} after the response is sent", IsCritical(item.Name), [])
                : null;
    }

    /// <summary>A field that a hosted service empties, at the place that fills it.</summary>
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

    /// <summary>A channel that the container hands to the code that fills it and to the hosted service that empties it.</summary>
    private RuleFinding? Channel(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        Spof4002Channels.Shared(call, context, cancellationToken) is { } shared
        && !DevelopmentOnly.Covers(call)
        && !Spof4002Channels.ArePersistedBefore(call, context, cancellationToken)
            ? FindingAt(
                call,
                $"Channel<{shared.Item.Name}>",
                $"queues {shared.Item.Name} in memory",
                IsCritical(shared.Item.Name),
                [shared.Creation.NameLocation(), shared.Reading.NameLocation()]
            )
            : null;

    /// <summary>A queue of functions, at the place that fills it.</summary>
    private RuleFinding? Functions(IInvocationOperation call, FactContext context, CancellationToken cancellationToken) =>
        Spof4002Functions.Find(call, context, cancellationToken) is var (queue, item, places) && !DevelopmentOnly.Covers(call)
            ? FindingAt(
                call,
                queue.ContainingType.Name + "." + queue.Name,
                $"queues {item.Name} in memory",
                IsCritical(item.Name) && IsCritical(queue.ContainingType.Name),
                places.Cast<Location?>()
            )
            : null;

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

    /// <summary>A queue or channel; of other containers only those in which a hosted service collects. Decides before anything costly is asked.</summary>
    private static bool MayWait(ITypeSymbol container, INamedTypeSymbol owner) =>
        StateContainer.ContainerOfType(container) is not { Shape: not StateShape.Queue } || CodePhase.IsHosted(owner);

    /// <summary>One finding for a member, at its first insertion.</summary>
    private static bool IsThis(StateFact fact, ISymbol member, IOperation call) =>
        fact is { IsDrainedByHostedService: true, IsMessagingPersistence: false, Insertion: { } insertion }
        && SymbolEqualityComparer.Default.Equals(fact.Member.OriginalDefinition, member.OriginalDefinition)
        && insertion.SourceTree == call.Syntax.SyntaxTree
        && insertion.SourceSpan.IntersectsWith(call.Syntax.Span);

    private static bool IsCritical(string name) => !ExpendableData.IsNamedBy(name);
}
