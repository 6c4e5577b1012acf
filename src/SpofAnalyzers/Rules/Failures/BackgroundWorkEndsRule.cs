using SpofAnalyzers.Failures;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF5010: Reports a service loop that ends at the first failed remote call, while its process keeps running.</summary>
internal sealed class BackgroundWorkEndsRule() : FailureRule(Rule, LastingOutcome.WorkEnds)
{
    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.BackgroundWorkEnds,
        DiagnosticSeverity.Warning,
        "Failed remote call ends background work",
        "The loop in '{0}' ends at the first {1} of '{2}'.\nThe process looks healthy, but the work stops until a restart.\nCatch the exception inside the loop.",
        "A loop that an exception has left does not run again, and no probe notices it."
    );

    protected override RuleFinding Describe(TracedFailure failure, FactContext context, CancellationToken cancellationToken) =>
        CreateFinding(failure.Location, GetLoopFix(failure), failure.Owner, failure.Cause, failure.RemoteMethod);
}
