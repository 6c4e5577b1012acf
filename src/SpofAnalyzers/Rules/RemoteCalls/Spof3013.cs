using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3013: the process asks something remote before it is ready and does not survive a failure of it. While that is away, no instance can be
/// replaced, restarted or added, which is when they are needed.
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

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation is IInvocationOperation call
        && RemoteWork.Needed(call, context) is { } remote
        && CodePhase.GetPhase(call, context, cancellationToken) == UsePhase.Startup
        && IsFatal(call, context, cancellationToken)
        && !DevelopmentOnly.Covers(call)
            ? Finding(call.NameLocation(), Fix, call.TargetMethod.Name, remote)
                .With("dependencyKind", remote == "the remote service" ? "http" : "connection")
            : null;

    /// <summary>True when its failure leaves the method, and the methods that lead here, uncaught and untried.</summary>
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
