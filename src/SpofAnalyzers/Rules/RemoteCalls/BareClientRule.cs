using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>
/// The base class of the rules that report an HTTP or gRPC client without resilience. Each derived rule covers one kind of
/// destination.
/// </summary>
internal abstract class BareClientRule(DiagnosticDescriptor descriptor) : FactRule(descriptor)
{
    private const int StandardTotalTimeoutSeconds = 30;

    public override bool AppliesTo(FactContext context) =>
        context.Options.ApplicationKind is ApplicationKind.Server or ApplicationKind.Client;

    /// <summary>
    /// Reports the clients that are marked for rule analysis. Other clients still appear in the system model, which takes their
    /// confidence into account.
    /// </summary>
    public override IEnumerable<RuleFinding> JudgeFacts(CompilationFacts facts, FactContext context) =>
        JudgeClients(facts.Clients.Where(c => c.IsJudged), context, CancellationToken.None);

    public override IEnumerable<RuleFinding> JudgeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => JudgeClients(HttpFacts.IntroducedBy(operation, context, cancellationToken), context, cancellationToken);

    /// <summary>Returns the finding for a call whose failure propagates, or null if the rule does not cover its target.</summary>
    protected abstract RuleFinding? JudgeCall(
        ClientFact client,
        CallSite call,
        FactContext context,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Creates a finding. The message arguments are the client name, the destination, the consequence, an optional scope
    /// qualifier and the recommended action.
    /// </summary>
    protected RuleFinding About(ClientFact client, CallSite call, string destination, string fix, FactContext context)
    {
        var consequence =
            call.Passes.Count > 0 ? $"The catch around {call.Method} misses {call.Failure.Name}" : "An outage fails the call";
        var scopeQualifier = IsOpen(client, context) ? " in this project" : "";
        var dependencyKind = client.IsGrpc ? "grpc" : "http";
        var readsOnly = client.Calls.All(c => !c.IsUnsafe) ? "true" : "false";
        var hasLongTimeout = HasLongTimeout(client) ? "true" : "false";
        var finding = Finding(client.Location, fix, client.Name, destination, consequence, scopeQualifier, DescribeAction(client))
            .AlsoAt(client.Registration is { } registration ? [registration, call.Location] : [call.Location])
            .With("dependencyKind", dependencyKind)
            .With("clientName", client.Name)
            .With("configKey", call.AddressWith(client).Key)
            .With("readsOnly", readsOnly)
            .With("hasLongTimeout", hasLongTimeout);
        return IsOpen(client, context) ? finding.AsInfo() : finding;
    }

    /// <summary>Returns true if the code may allow a call more time than the standard handler does.</summary>
    private static bool HasLongTimeout(ClientFact client) =>
        client.TimeoutsSet.Count > 0 && client.TimeoutSeconds is not (> 0 and <= StandardTotalTimeoutSeconds);

    private static string DescribeAction(ClientFact client) =>
        client.IsGrpc
            ? "Add a RetryPolicy to the channel's ServiceConfig"
            : "Add AddStandardResilienceHandler (package Microsoft.Extensions.Http.Resilience)";

    /// <summary>Returns true if an application that references this library may add resilience to the client.</summary>
    private static bool IsOpen(ClientFact client, FactContext context) => client.TakesDefaults && context.Options.IsLayer;

    private IEnumerable<RuleFinding> JudgeClients(
        IEnumerable<ClientFact> clients,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        clients
            .Where(c =>
                AppliesTo(context) && !c.IsDevelopmentOnly && c.Use != ClientUse.Nowhere && !c.Resilience.IsPresentOrUnknown
            )
            .Where(c => !c.TakesDefaults || !HaveUsersDefaults(context, cancellationToken))
            .SelectMany(client =>
                client
                    .Calls.Where(c =>
                        c is { IsPiped: false, IsAlternative: false, Outcome: CallOutcome.Propagates or CallOutcome.Rethrows }
                    )
                    .Select(c => JudgeCall(client, c, context, cancellationToken))
                    .OfType<RuleFinding>()
                    .OrderByDescending(f => f.Severity)
                    .Take(1)
            );

    /// <summary>Returns true if a project that references this library may add resilience to all factory clients.</summary>
    private static bool HaveUsersDefaults(FactContext context, CancellationToken cancellationToken) =>
        context.Sources.Users.Count > 0
        && context
            .Sources.Others.SelectMany(c => c.SyntaxTrees)
            .SelectMany(t => NameMentions.MentionsOfName("ConfigureHttpClientDefaults", t, cancellationToken))
            .Any(name =>
                TreeNames.InvocationOf(name)?.ArgumentList.Arguments is not [{ Expression: LambdaExpressionSyntax setup }]
                || setup
                    .Body.DescendantNodesAndSelf(n => n is not ArgumentListSyntax)
                    .OfType<InvocationExpressionSyntax>()
                    .Any(c => !ResilienceNames.IsNeutralSetup(TreeNames.NameOf(c)))
            );
}
