using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3013: Reports a remote call during startup whose failure stops the process. While the dependency is unavailable, no
/// instance can be restarted, replaced or added.
/// </summary>
internal sealed class Spof3013() : OperationRule(Rule)
{
    private const string Fix =
        "Move the call to a background service that retries. Report the service as not ready until the call succeeds. Alternatively, catch the exception and start without the result.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3013",
        DiagnosticSeverity.Info,
        "Startup fails when a remote dependency is down",
        "'{0}' runs at startup without error handling. No instance can start while {1} is unavailable. Move the call to a background service that retries.",
        "A startup dependency is required for every restart, so its outage also prevents the service from recovering.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> Calls => [.. HttpMethods.Names];

    public override IEnumerable<string> GetModeledCalls(LibraryModels models) => models.ConnectCalls.Select(calls => calls.Key);

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || RemoteWork.Needed(call, context) is not { } dependency
            || CodePhase.GetPhase(call, context, cancellationToken) != UsePhase.Startup
            || !IsFatal(call, context, cancellationToken)
            || DevelopmentOnly.Covers(call)
        )
        {
            return null;
        }

        return Finding(call.NameLocation(), Fix, call.TargetMethod.Name, dependency)
            .With("dependencyKind", dependency == "the remote service" ? "http" : "connection");
    }

    /// <summary>
    /// Returns true if a failure of the call is neither caught nor retried along at least one chain of callers.
    /// </summary>
    private static bool IsFatal(IOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var callers = new FlowSearch<IOperation>([call], site =>
            IsUnhandled(site) ? Callers.Get(context).FindAllCallers(site, cancellationToken) ?? [] : []
        );
        return callers.GetEnds().Any(IsUnhandled);

        bool IsUnhandled(IOperation site) =>
            CallProtection.ProtectionOfCall(site, context, cancellationToken)
                is { Outcome: CallOutcome.Propagates or CallOutcome.Rethrows, IsPiped: false };
    }
}
