using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3004: Reports a client with two handlers that retry. The inner handler retries every attempt of the outer one, so the
/// number of requests multiplies while the dependency is already failing.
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
        if (
            defaults.FirstOrDefault(h => h.Call.Syntax == call.Syntax) is not { } innerDefault
            || !RetryLayers.RepeatsFailures(innerDefault, context, cancellationToken)
        )
        {
            return null;
        }

        var outerDefault = Before(defaults, innerDefault)
            .LastOrDefault(h => RetryLayers.RepeatsFailures(h, context, cancellationToken));
        return outerDefault is null ? null : Stacked("(all)", innerDefault, outerDefault, false);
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

    /// <summary>Returns the handlers that are certain to wrap the specified handler.</summary>
    public static IEnumerable<HandlerStep> Before(IReadOnlyList<HandlerStep> handlers, HandlerStep inner) =>
        handlers.TakeWhile(h => h != inner).Where(h => h.IsAround(inner));
}
