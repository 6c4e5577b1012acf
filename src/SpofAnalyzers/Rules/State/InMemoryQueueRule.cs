using SpofAnalyzers.State;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF4002: Reports accepted work that waits in an in-memory queue. If the process stops, it is silently lost.</summary>
internal sealed class InMemoryQueueRule() : InProcessStateRule(Rule)
{
    public const string FixText =
        "Write the work to an outbox table or a broker before accepting it. Let the worker read it from there.";

    public static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.InMemoryQueue,
        DiagnosticSeverity.Info,
        "Accepted work is queued only in memory",
        "'{0}' {1}.\nAccepted work is lost when the process stops.\nWrite it to an outbox table or a broker first.",
        "Accepted work that waits in an in-process channel, queue or task is lost when the process stops. Write it to an outbox table or a broker first."
    );

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.Execution, "state in memory", "use a shared store");

    protected override RuleFinding? AnalyzeState(StateFact fact, FactContext context, CancellationToken cancellationToken) =>
        fact is { IsPendingWork: true, IsAlternative: false }
            ? CreateStateFinding(fact, FixText, $"queues work of {fact.Writer} in memory for {fact.Reader}")
                .WithProperty(FindingKeys.WorksOnEachInstance, "true")
            : null;
}
