using SpofAnalyzers.Clients;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF3008: Reports retries of unsafe requests to a payment provider. A retry cannot distinguish a lost request from a lost
/// response, so it may charge twice unless the request has an idempotency key.
/// </summary>
internal sealed class Spof3008() : OperationRule(Rule)
{
    private const string Fix =
        "Call 'options.Retry.DisableForUnsafeHttpMethods()', or send the same 'Idempotency-Key' header with every attempt.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF3008",
        DiagnosticSeverity.Info,
        "Unsafe requests to a payment provider are retried",
        "'{0}' retries {1} to {2} without an idempotency key. A lost response can cause a duplicate payment. Call DisableForUnsafeHttpMethods or send a key.",
        "The standard resilience handler also retries POST requests, so a payment can be made twice."
    );

    public override IReadOnlyList<string> Assemblies => ResilienceCalls.Assemblies;

    public override IReadOnlyList<string> Calls =>
        [.. ResilienceCalls.Names, "AddHttpClient", "AddRefitClient", "AddRefitGeneratedClient"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation is not IInvocationOperation call)
        {
            return null;
        }

        if (ResilienceCalls.Is(call, context))
        {
            foreach (var client in HttpFacts.OfCompilation(context, cancellationToken).HandledBy(call))
            {
                var clientHandler = client.Handlers.First(h => h.Call.Syntax == call.Syntax);
                if (FindingForHandler(client, clientHandler, call.NameLocation(), context, cancellationToken) is { } finding)
                {
                    return finding;
                }
            }

            return null;
        }

        foreach (var client in HttpFacts.IntroducedBy(operation, context, cancellationToken).Where(c => !c.IsDevelopmentOnly))
        {
            foreach (var handler in client.Defaults.Handlers)
            {
                if (FindingForHandler(client, handler, client.Location, context, cancellationToken) is { } finding)
                {
                    return finding;
                }
            }
        }

        return null;
    }

    private RuleFinding? FindingForHandler(
        ClientFact client,
        HandlerStep handler,
        Location at,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            handler.Adds.HasRetry != true
            || handler.Adds.Retries == 0
            || !RetryLayers.RepeatsFailures(handler, context, cancellationToken)
            || RetryLayers.ChoosesMethods(handler.Call, context, cancellationToken)
        )
        {
            return null;
        }

        foreach (var call in client.Calls)
        {
            // Send and SendAsync can also send safe requests, so only the methods named after an unsafe HTTP method count.
            if (
                call is { IsUnsafe: true, Method: not ("SendAsync" or "Send") }
                && Spof3001Destination.DestinationOfCall(client, call, context) is { Category: "payments" } destination
                && !SpeaksOfIdempotency(client, handler, cancellationToken)
            )
            {
                return Finding(at, Fix, client.Name, call.Method, destination.Description)
                    .AlsoAt(call.Location, handler.Call.NameLocation())
                    .With("dependencyKind", "http")
                    .With("clientName", client.Name)
                    .With("host", destination.Host)
                    .With("category", destination.Category);
            }
        }

        return null;
    }

    /// <summary>Returns true if a file that configures, calls or handles the client mentions idempotency.</summary>
    private static bool SpeaksOfIdempotency(ClientFact client, HandlerStep handler, CancellationToken cancellationToken) =>
        client
            .Calls.Select(c => c.Location.SourceTree)
            .Concat([client.Location.SourceTree, handler.Call.Syntax.SyntaxTree])
            .Concat(
                client
                    .Handlers.SelectMany(h => h.Call.TargetMethod.TypeArguments)
                    .SelectMany(t => t.DeclaringSyntaxReferences)
                    .Select(r => r.SyntaxTree)
            )
            .OfType<SyntaxTree>()
            .Distinct()
            .Any(tree =>
                tree.GetText(cancellationToken).ToString().IndexOf("idempoten", StringComparison.OrdinalIgnoreCase) >= 0
            );
}
