using SpofAnalyzers.Failures;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF5011: Reports a consumer or route that acknowledges its work although the remote write that does it has failed.</summary>
internal sealed class LostWorkRule() : FailureRule(Rule, LastingOutcome.WorkIsLost)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.LostWork,
        DiagnosticSeverity.Warning,
        "Work is acknowledged and lost",
        "'{0}' {1}.\nWhile that server is down, {2} are lost.\n{3}.",
        "A sender does not repeat a message or request that has been acknowledged."
    );

    protected override RuleFinding Describe(TracedFailure failure, FactContext context, CancellationToken cancellationToken)
    {
        var call = $"'{failure.RemoteMethod}'";
        var (problem, work, action, detail) = failure.Acknowledgment switch
        {
            Acknowledgment.BeforeWork => (
                $"acknowledges each message before {call} has succeeded",
                "messages",
                "Acknowledge after that call",
                "Turn off automatic acknowledgment, and hand a failed message back to the broker."
            ),
            Acknowledgment.AfterFailure => (
                $"acknowledges a message although {call} has failed",
                "messages",
                "Hand a failed message back to the broker",
                "Retry it after a delay, and move it to a dead-letter queue if it keeps failing."
            ),
            _ => (
                $"answers with success although {call} has failed",
                "requests",
                "Answer with an error status",
                "The caller can then repeat the request."
            ),
        };
        return CreateFinding(failure.Location, $"{action}. {detail}", failure.Owner, problem, work, action);
    }
}
