using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3013: the process asks something remote before it is ready and does not survive a failure of it. While that is away, no instance can be
/// replaced, restarted or added, which is when they are needed.
/// </summary>
internal sealed class Spof3013() : OperationRule(Rule)
{
    private const int MaxCallers = 3;
    private const string Fix =
        "Ask after start, in a background service that tries again, and report not ready until then; or catch the failure and start without.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3013",
        DiagnosticSeverity.Info,
        "Startup fails when a remote dependency is down",
        "'{0}' runs while the host starts and nothing catches its failure: as long as {1} is away, no instance of this service can start",
        "What start-up needs, every restart needs. A dependency of start-up stops the repair of the service, not only its requests.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> Calls => [.. RemoteWork.Opening.Select(o => o.Key), .. HttpMethods.Names];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation is IInvocationOperation call
        && RemoteWork.Needed(call, context) is { } remote
        && CodePhase.PhaseOfOperation(call, context, cancellationToken) == UsePhase.Startup
        && IsFatal(call, MaxCallers, context, cancellationToken)
        && !DevelopmentOnly.Covers(call)
            ? Finding(call.NameLocation(), Fix, call.TargetMethod.Name, remote)
                .With("dependencyKind", remote == "the other service" ? "http" : "connection")
            : null;

    /// <summary>True when its failure leaves the method, and the methods that lead here, uncaught and untried.</summary>
    private static bool IsFatal(IInvocationOperation call, int hops, FactContext context, CancellationToken cancellationToken)
    {
        var protection = CallProtection.ProtectionOfCall(call, context, cancellationToken);
        if (protection.Outcome is not (CallOutcome.Propagates or CallOutcome.Rethrows) || protection.IsPiped)
        {
            return false;
        }

        return hops == 0
            || SourceBodies.BodiesInCompilation(context).EnclosingMethod(call, cancellationToken) is not { } method
            || MethodCalls.CallsInCompilation(context).Single(method, cancellationToken) is not { } caller
            || IsFatal(caller, hops - 1, context, cancellationToken);
    }
}
