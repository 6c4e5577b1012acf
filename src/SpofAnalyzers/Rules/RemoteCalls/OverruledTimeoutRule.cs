using System.Globalization;
using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Reports SPOF3003 for an <c>HttpClient.Timeout</c> that is longer than a standard handler allows a whole call to take.</summary>
internal sealed class OverruledTimeoutRule() : OperationRule(IneffectiveResilienceRule.Rule)
{
    private const double DefaultAttemptSeconds = 10;
    private const double DefaultTotalSeconds = 30;
    private const string FixText =
        "Raise 'AttemptTimeout', 'TotalRequestTimeout' and 'CircuitBreaker.SamplingDuration' in the options of the handler. To replace a default handler, call 'RemoveAllResilienceHandlers' first.";

    public override IReadOnlyList<string> TriggerAssemblies => ResilienceCalls.AssemblyNames;

    public override IReadOnlyList<string> AssignedMemberNames => ["Timeout"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation
                is not ISimpleAssignmentOperation
                {
                    Target: IPropertyReferenceOperation { Property.ContainingType.Name: "HttpClient" }
                } assignment
            || assignment.Value.GetConstantSeconds() is not { } seconds
            || double.IsInfinity(seconds)
            || CompilationIdentifiers.Get(context).Contains("HttpStandardResilienceOptions", cancellationToken)
        )
        {
            return null;
        }

        // A timeout above the limits that the client sets for its own handler is a deliberate backstop.
        var findings =
            from client in HttpFacts.GetAllClients(context, cancellationToken).All
            where !client.IsDevelopmentOnly && client.TimeoutAssignments.Contains(operation.Syntax)
            from handler in client.Defaults.Handlers.Concat(client.Handlers)
            let limits = handler.AddedResilience
            where handler.MethodName == ResilienceCalls.StandardHandlerMethodName
            let options = handler.Call.Arguments.FindArgument("configure")
            let timeouts = options?.FindPropertyAssignments("Timeout").ToList() ?? []
            let raisesOnlyTotal = timeouts.Count == 1
                && limits is { TimeoutSeconds: DefaultAttemptSeconds, TotalTimeoutSeconds: > DefaultTotalSeconds }
            where raisesOnlyTotal ? seconds > DefaultTotalSeconds : limits.TotalTimeoutSeconds < seconds
            where raisesOnlyTotal || timeouts.Count == 0 || !client.Handlers.Contains(handler)
            where limits.TimeoutSeconds is not null && !ReadsConfiguration(options)
            select CreateFinding(
                    operation.Syntax.GetLocation(),
                    FixText,
                    $"The timeout of {Format(seconds)} s",
                    $"the resilience handler cancels each attempt after {Format(limits.TimeoutSeconds)} s",
                    "Raise its AttemptTimeout and TotalRequestTimeout"
                )
                .WithAdditionalLocations(handler.Call.GetNameLocation());
        return findings.FirstOrDefault();
    }

    /// <summary>Returns true if the options come from configuration.</summary>
    private static bool ReadsConfiguration(IOperation? options) =>
        options.Descendants().Any(value => value is IInvocationOperation { TargetMethod.Name: "Bind" });

    private static string? Format(double? seconds) => seconds?.ToString(CultureInfo.InvariantCulture);
}
