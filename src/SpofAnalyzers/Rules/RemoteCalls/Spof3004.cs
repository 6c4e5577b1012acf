using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3004: two handlers of one client both send failed requests again, so the inner one repeats every attempt of the outer one. An outage is
/// met with the product of the two, at the moment when the other side can bear it least.
/// </summary>
internal sealed class Spof3004() : OperationRule(Rule)
{
    private const string Fix =
        "Keep only one handler that retries. Remove the inner handler, or call 'RemoveAllResilienceHandlers' first to remove the default.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3004",
        DiagnosticSeverity.Warning,
        "Resilience handlers are stacked",
        "Client '{1}' nests '{0}' in {3}'{2}'. Retries multiply{4}. Keep only one handler.",
        "Resilience handlers from one chain, from separate registrations and from the client defaults are all applied. Their retries multiply the load during an outage."
    );

    public override IReadOnlyList<string> Assemblies => ResilienceCalls.Assemblies;

    public override IReadOnlyList<string> Calls => ResilienceCalls.Names;

    public override bool AppliesTo(FactContext context) => ResilienceCalls.AppliesTo(context);

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call || !ResilienceCalls.Is(call, context))
        {
            return null;
        }

        var clients = HttpFacts.OfCompilation(context, cancellationToken);
        foreach (var client in clients.HandledBy(call))
        {
            var inner = client.Handlers.First(h => h.Call.Syntax == call.Syntax);
            if (!RetryLayers.RepeatsFailures(inner, context, cancellationToken))
            {
                continue;
            }

            var before = client
                .Defaults.Handlers.Where(h => !Branches.IsConditional(h.Entry.Syntax))
                .Concat(Before(client.Handlers, inner));
            if (before.LastOrDefault(h => RetryLayers.RepeatsFailures(h, context, cancellationToken)) is { } outer)
            {
                return Stacked(client.Name, inner, outer, client.Defaults.Handlers.Contains(outer));
            }

            if (client.Defaults.Foreign is { } foreign && ResilienceNames.IsServiceDefaults(foreign.TargetMethod.Name))
            {
                return Finding(
                    call.NameLocation(),
                    Fix,
                    inner.Method,
                    client.Name,
                    foreign.TargetMethod.Name,
                    "the handler usually added by ",
                    ""
                ) with
                {
                    Severity = DiagnosticSeverity.Info,
                    AdditionalLocations = ImmutableArray.Create(foreign.NameLocation()),
                };
            }
        }

        var defaults = clients.Defaults(cancellationToken).Handlers;
        return
            defaults.FirstOrDefault(h => h.Call.Syntax == call.Syntax) is { } own
            && RetryLayers.RepeatsFailures(own, context, cancellationToken)
            && Before(defaults, own).LastOrDefault(h => RetryLayers.RepeatsFailures(h, context, cancellationToken)) is { } first
            ? Stacked("(all)", own, first, false)
            : null;
    }

    private RuleFinding Stacked(string client, HandlerStep inner, HandlerStep outer, bool isDefault)
    {
        var product = inner.Attempts is { } a && outer.Attempts is { } b ? $" (up to {a * b} requests instead of {b})" : "";
        return Finding(
                inner.Call.NameLocation(),
                Fix,
                inner.Method,
                client,
                outer.Method,
                isDefault ? "the default " : "",
                product
            )
            .AlsoAt(outer.Call.NameLocation())
            .With("dependencyKind", "http")
            .With("clientName", client);
    }

    /// <summary>Handlers that are sure to be outside of one.</summary>
    public static IEnumerable<HandlerStep> Before(IReadOnlyList<HandlerStep> handlers, HandlerStep inner) =>
        handlers.TakeWhile(h => h != inner).Where(h => h.IsAround(inner));
}
