using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3004: Reports a client with two handlers that retry. The inner handler retries every attempt of the outer one, so the
/// number of requests multiplies while the dependency is already failing.
/// </summary>
internal sealed class StackedResilienceHandlersRule() : OperationRule(Rule)
{
    private const string FixText =
        "Keep only one handler that retries. If the inner handler has its own limits, keep it, and call 'RemoveAllResilienceHandlers' first to remove the default.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.StackedResilienceHandlers,
        DiagnosticSeverity.Warning,
        "Resilience handlers are stacked",
        "Client '{1}' nests '{0}' in {3}'{2}'.\nAn outage multiplies load and delay{4}.\nKeep only one handler.",
        "Resilience handlers from one chain, from separate registrations and from the client defaults are all applied. Their retries multiply the load during an outage."
    );

    public override RuleTraits Traits { get; } = new(Use: RequiredUse.Call);

    public override IReadOnlyList<string> TriggerAssemblies => ResilienceCalls.AssemblyNames;

    public override IReadOnlyList<string> CalledMethodNames => ResilienceCalls.MethodNames;

    public override bool AppliesTo(FactContext context) => ResilienceCalls.ShouldAnalyzeProject(context);

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !ResilienceCalls.IsResilienceExtensionCall(call, context))
        {
            return null;
        }

        var clients = HttpFacts.GetAllClients(context, cancellationToken);
        foreach (var client in clients.GetClientsWithHandler(call))
        {
            var inner = client.Handlers.First(h => h.Call.Syntax == call.Syntax);
            if (!RetryHandlerClassifier.RetriesTransientFailures(inner, context, cancellationToken))
            {
                continue;
            }

            var outerHandlers = client
                .Defaults.Handlers.Where(h => !BranchAnalysis.IsConditional(h.SetupCall.Syntax))
                .Concat(GetOuterHandlers(client.Handlers, inner));
            var outer = outerHandlers.LastOrDefault(h =>
                RetryHandlerClassifier.RetriesTransientFailures(h, context, cancellationToken)
            );
            if (outer is not null)
            {
                return CreateStackedHandlersFinding(client.Name, inner, outer, client.Defaults.Handlers.Contains(outer));
            }

            if (
                client.Defaults.ExternalSetupCall is { } externalDefaultsCall
                && ResilienceNames.IsServiceDefaults(externalDefaultsCall.TargetMethod.Name)
            )
            {
                return CreateFinding(
                    call.GetNameLocation(),
                    FixText,
                    inner.MethodName,
                    client.Name,
                    externalDefaultsCall.TargetMethod.Name,
                    "the handler usually added by ",
                    ""
                ) with
                {
                    Caveat = "the source of the client defaults was not read",
                    AdditionalLocations = ImmutableArray.Create(externalDefaultsCall.GetNameLocation()),
                };
            }
        }

        var defaults = clients.GetDefaults(cancellationToken).Handlers;
        if (
            defaults.FirstOrDefault(h => h.Call.Syntax == call.Syntax) is not { } innerDefault
            || !RetryHandlerClassifier.RetriesTransientFailures(innerDefault, context, cancellationToken)
        )
        {
            return null;
        }

        var outerDefault = GetOuterHandlers(defaults, innerDefault)
            .LastOrDefault(h => RetryHandlerClassifier.RetriesTransientFailures(h, context, cancellationToken));
        return outerDefault is null
            ? null
            : CreateStackedHandlersFinding("(all)", innerDefault, outerDefault, isOuterDefault: false);
    }

    private RuleFinding CreateStackedHandlersFinding(string clientName, HandlerStep inner, HandlerStep outer, bool isOuterDefault)
    {
        var requestCountText =
            inner.MaxAttempts is { } innerAttempts && outer.MaxAttempts is { } outerAttempts
                ? $" (up to {innerAttempts * outerAttempts} requests instead of {outerAttempts})"
                : "";
        return CreateFinding(
                inner.Call.GetNameLocation(),
                FixText,
                inner.MethodName,
                clientName,
                outer.MethodName,
                isOuterDefault ? "the default " : "",
                requestCountText
            )
            .WithAdditionalLocations(outer.Call.GetNameLocation())
            .WithProperty(FindingKeys.DependencyKind, "http")
            .WithClient(clientName);
    }

    /// <summary>Returns the handlers that are certain to wrap the specified handler.</summary>
    public static IEnumerable<HandlerStep> GetOuterHandlers(IReadOnlyList<HandlerStep> handlers, HandlerStep inner) =>
        handlers.TakeWhile(h => h != inner).Where(h => h.AlwaysWraps(inner));
}
