using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// The base class of the rules that report an HTTP or gRPC client without resilience. Each derived rule covers one kind of
/// destination.
/// </summary>
internal abstract class UnprotectedClientRule(DiagnosticDescriptor descriptor) : FactRule(descriptor)
{
    private const int StandardTotalTimeoutSeconds = 30;

    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Client;

    /// <summary>
    /// Analyzes only the clients that have <see cref="ClientFact.IsAnalyzedByRules"/> set. The other clients get no diagnostic, but
    /// the <c>spof</c> tool still includes them in its model of the system, together with how certain their detection is.
    /// </summary>
    public override IEnumerable<RuleFinding> AnalyzeFacts(CompilationFacts facts, FactContext context) =>
        AnalyzeClients(facts.Clients.Where(c => c.IsAnalyzedByRules), context, CancellationToken.None);

    public override IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => AnalyzeClients(HttpFacts.GetClientsCreatedBy(operation, context, cancellationToken), context, cancellationToken);

    /// <summary>
    /// Returns the finding for a call whose failure reaches its caller, or null if another rule covers the call's destination.
    /// </summary>
    protected abstract RuleFinding? AnalyzeCall(
        ClientFact client,
        ClientCallSite call,
        FactContext context,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Creates a finding. The message arguments are the client name, the destination, the consequence, an optional scope
    /// qualifier and the recommended action.
    /// </summary>
    protected RuleFinding CreateClientFinding(
        ClientFact client,
        ClientCallSite call,
        string destination,
        string fix,
        FactContext context
    )
    {
        var consequence =
            call.BypassedTryStatements.Count > 0
                ? $"The catch around {call.Method} misses {call.Failure.FirstExceptionName}"
                : "An outage fails the call";
        var scopeQualifier = MayBeProtectedByReferencingApp(client, context) ? " in this project" : "";
        var dependencyKind = client.IsGrpc ? "grpc" : "http";
        var readsOnly = client.Calls.All(c => !c.IsUnsafeHttpMethod) ? "true" : "false";
        var hasLongTimeout = HasLongTimeout(client) ? "true" : "false";
        var finding = CreateFinding(
                client.Location,
                fix,
                client.Name,
                destination,
                consequence,
                scopeQualifier,
                DescribeRecommendedAction(client)
            )
            .WithAdditionalLocations(
                client.ExternalRegistration is { } registration ? [registration, call.Location] : [call.Location]
            )
            .WithProperty("dependencyKind", dependencyKind)
            .WithProperty("clientName", client.Name)
            .WithProperty("configKey", call.GetEffectiveAddress(client).Key)
            .WithProperty("readsOnly", readsOnly)
            .WithProperty("hasLongTimeout", hasLongTimeout);
        return MayBeProtectedByReferencingApp(client, context) ? finding.WithInfoSeverity() : finding;
    }

    /// <summary>Returns true if the code may allow a call more time than the standard handler does.</summary>
    private static bool HasLongTimeout(ClientFact client) =>
        client.TimeoutAssignments.Count > 0 && client.TimeoutSeconds is not (> 0 and <= StandardTotalTimeoutSeconds);

    private static string DescribeRecommendedAction(ClientFact client) =>
        client.IsGrpc
            ? "Add a RetryPolicy to the channel's ServiceConfig"
            : "Add AddStandardResilienceHandler (package Microsoft.Extensions.Http.Resilience)";

    /// <summary>Returns true if an application that references this library may add resilience to the client.</summary>
    private static bool MayBeProtectedByReferencingApp(ClientFact client, FactContext context) =>
        client.IsUsingFactoryDefaults && context.Options.IsServerLibrary;

    private IEnumerable<RuleFinding> AnalyzeClients(
        IEnumerable<ClientFact> clients,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var client in clients)
        {
            if (!AppliesTo(context) || client.IsDevelopmentOnly || client.Use == ClientUse.Unused)
            {
                continue;
            }

            if (client.Resilience.IsPresentOrUnknown)
            {
                continue;
            }

            if (client.IsUsingFactoryDefaults && MayReferencingProjectAddDefaultResilience(context, cancellationToken))
            {
                continue;
            }

            var findings = client
                .Calls.Where(IsUnprotectedCall)
                .Select(call => AnalyzeCall(client, call, context, cancellationToken))
                .OfType<RuleFinding>();
            if (findings.OrderByDescending(f => f.Severity).FirstOrDefault() is { } mostSevere)
            {
                yield return mostSevere;
            }
        }
    }

    private static bool IsUnprotectedCall(ClientCallSite call) =>
        call is { IsInResiliencePipeline: false, IsFallback: false, Outcome: CallOutcome.Propagates or CallOutcome.Rethrows };

    /// <summary>Returns true if a project that references this library may add resilience to all factory clients.</summary>
    private static bool MayReferencingProjectAddDefaultResilience(FactContext context, CancellationToken cancellationToken)
    {
        if (context.Sources.ReferencingCompilations.Count == 0)
        {
            return false;
        }

        return context
            .Sources.OtherCompilations.SelectMany(c => c.SyntaxTrees)
            .SelectMany(t => IdentifierSearch.FindIdentifiers("ConfigureHttpClientDefaults", t, cancellationToken))
            .Any(name => MayAddResilience(SyntaxNameIndex.GetInvocation(name)));
    }

    private static bool MayAddResilience(InvocationExpressionSyntax? configureDefaults)
    {
        if (configureDefaults?.ArgumentList.Arguments is not [{ Expression: LambdaExpressionSyntax setup }])
        {
            return true;
        }

        var setupCalls = setup.Body.DescendantNodesAndSelf(n => n is not ArgumentListSyntax).OfType<InvocationExpressionSyntax>();
        return setupCalls.Any(c => !ResilienceNames.IsNeutralSetup(SyntaxNameIndex.GetSimpleName(c)));
    }
}
