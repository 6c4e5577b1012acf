using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3013: Reports a remote call during startup whose failure stops the process. While the dependency is unavailable, no
/// instance can be restarted, replaced or added.
/// </summary>
internal sealed class Spof3013() : OperationRule(Rule)
{
    private const string FixText =
        "Move the call to a background service that retries. Report the service as not ready until the call succeeds. Alternatively, catch the exception and start without the result.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        "SPOF3013",
        DiagnosticSeverity.Info,
        "Startup fails when a remote dependency is down",
        "'{0}' runs at startup without error handling. No instance can start while {1} is unavailable. Move the call to a background service that retries.",
        "A startup dependency is required for every restart, so its outage also prevents the service from recovering.",
        isEnabledByDefault: false
    );

    public override IReadOnlyList<string> CalledMethodNames => [.. HttpClientMethods.RequestMethodNames];

    public override IEnumerable<string> GetModeledCalls(LibraryModels models) => models.ConnectCalls.Select(calls => calls.Key);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation call
            || UnhandledRemoteCallFinder.DescribeRemoteDependency(call, context) is not { } dependency
        )
        {
            return null;
        }

        if (CodePhase.GetPhase(call, context, cancellationToken) != UsePhase.Startup)
        {
            return null;
        }

        if (!IsFailureUnhandledByCallers(call, context, cancellationToken) || DevelopmentOnlyCode.IsDevelopmentOnly(call))
        {
            return null;
        }

        return CreateFinding(call.GetNameLocation(), FixText, call.TargetMethod.Name, dependency)
            .WithProperty("dependencyKind", dependency == "the remote service" ? "http" : "connection");
    }

    /// <summary>
    /// Returns true if a failure of the call is neither caught nor retried along at least one chain of callers.
    /// </summary>
    private static bool IsFailureUnhandledByCallers(IOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var callers = new FlowSearch<IOperation>([call], site =>
            IsUnhandled(site) ? Callers.Get(context).FindAllCallers(site, cancellationToken) ?? [] : []
        );
        return callers.GetLeaves().Any(IsUnhandled);

        bool IsUnhandled(IOperation site) =>
            CallProtection.Analyze(site, context, cancellationToken)
                is { Outcome: CallOutcome.Propagates or CallOutcome.Rethrows, HasRetryOrPipeline: false };
    }
}
