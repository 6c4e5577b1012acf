using SpofAnalyzers.Failures;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF5009: Reports a remote call whose exception ends the process. The dependency of some background work then becomes a
/// dependency of every request that the process serves.
/// </summary>
internal sealed class WorkerStopsHostRule() : FailureRule(Rule, LastingOutcome.ProcessEnds)
{
    private const string CallbackFix = "Catch the exception in the callback and log it. No caller can catch it.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.WorkerStopsHost,
        DiagnosticSeverity.Warning,
        "Failed remote call in background work ends the process",
        "One {0} of '{1}' in '{2}' {3}.\n{5} with it.\nCatch the exception {4}.",
        "An exception that leaves a background service, an async void method, a thread or a timer callback ends the process."
    );

    private static readonly string[] WebHostTypeNames = ["WebApplication", "IApplicationBuilder", "WebHost"];

    protected override RuleFinding? Describe(TracedFailure failure, FactContext context, CancellationToken cancellationToken)
    {
        var servesRequests = ServesRequests(context, cancellationToken);

        // A process that runs nothing else can safely exit and restart.
        if (!servesRequests && !CallSearch.FindMentions("AddHostedService", context, cancellationToken).Skip(1).Any())
        {
            return null;
        }

        var loss = servesRequests ? "All routes of the instance go down" : "All work of the process stops";
        var effect =
            failure.End.Kind == FailureEndKind.Crashes
                ? $"leaves {failure.End.Place} and ends the process"
                : $"{(failure.IsInLoop ? "leaves the loop and " : "")}stops the host";
        var (fix, place) = failure.IsInLoop ? (GetLoopFix(failure), "inside the loop") : (CallbackFix, "there");
        return CreateFinding(failure.Location, fix, failure.Cause, failure.RemoteMethod, failure.Owner, effect, place, loss)
            .WithProperty(FindingKeys.EndsProcess, failure.End.Failure.IsPresumed ? "presumed" : failure.Cause)
            .WithCaveat(
                "the call is in no service loop, so it may run only at the start",
                failure is { IsInLoop: false, End.Kind: FailureEndKind.StopsHost }
            );
    }

    /// <summary>Returns true if the process may serve requests.</summary>
    private static bool ServesRequests(FactContext context, CancellationToken cancellationToken) =>
        context.Options.IsServerLibrary
        || context
            .Sources.ReferencingCompilations.Concat(context.Sources.AnalyzedCompilations)
            .SelectMany(c => c.SyntaxTrees)
            .Any(t => WebHostTypeNames.Any(n => IdentifierSearch.FindIdentifiers(n, t, cancellationToken).Any()));
}
