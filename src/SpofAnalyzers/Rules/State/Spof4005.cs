namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4005: Reports SignalR without a backplane. A hub reaches only the clients that are connected to its own process, so the
/// service cannot scale beyond one replica without losing messages.
/// </summary>
internal sealed class Spof4005() : OperationRule(Rule)
{
    private const string HubFix =
        "Add a backplane. After 'AddSignalR', call 'AddStackExchangeRedis' (package Microsoft.AspNetCore.SignalR.StackExchangeRedis) or 'AddAzureSignalR' (package Microsoft.Azure.SignalR).";
    private const string CircuitFix =
        "Enable sticky sessions in the load balancer, or call 'AddAzureSignalR' (package Microsoft.Azure.SignalR). Store important state outside the circuit.";

    private static readonly DiagnosticDescriptor Rule = Describe(
        "SPOF4005",
        DiagnosticSeverity.Warning,
        "SignalR has no backplane",
        "'{0}' {1}.",
        "Each SignalR connection belongs to one process. Messages reach clients on other replicas only through a backplane, and a Blazor Server circuit ends with its replica."
    );

    /// <summary>The SignalR builder methods that configure protocols or options and do not add a backplane.</summary>
    private static readonly HashSet<string> Harmless = new(StringComparer.Ordinal)
    {
        "AddJsonProtocol",
        "AddMessagePackProtocol",
        "AddNewtonsoftJsonProtocol",
        "AddHubOptions",
        "AddBlazorHubOptions",
        "AddCircuitOptions",
        "AddSignalRCore",
    };

    public override IReadOnlyList<string> Calls => ["AddSignalR", "AddServerSideBlazor", "AddInteractiveServerComponents"];

    public override RuleFinding? JudgeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod: { ContainingType.Name: var type } method } call
            || type
                is not (
                    "SignalRDependencyInjectionExtensions"
                    or "ComponentServiceCollectionExtensions"
                    or "ServerRazorComponentsBuilderExtensions"
                )
            || DevelopmentOnly.Covers(operation)
            || HasBackplane(context, cancellationToken)
        )
        {
            return null;
        }

        var isHub = method.Name == "AddSignalR";
        if (isHub && HubsAnswerCallersOnly(context, cancellationToken))
        {
            return null;
        }

        var fix = isHub ? HubFix : CircuitFix;
        var problem = isHub
            ? "has no backplane. Clients on other replicas miss messages. Add AddStackExchangeRedis (package Microsoft.AspNetCore.SignalR.StackExchangeRedis)"
            : "keeps each user's circuit in one replica's memory. The circuit is lost with that replica. Use sticky sessions and store important state elsewhere";
        var finding = Finding(call.NameLocation(), fix, method.Name, problem).With("dependencyKind", "inProcessState");
        return isHub ? finding.WithSeveralInstances("clients miss messages") : finding.AsInfo();
    }

    private static bool HasBackplane(FactContext context, CancellationToken cancellationToken) =>
        CallSearch.Mentions(
            context,
            cancellationToken,
            "AddStackExchangeRedis",
            "AddAzureSignalR",
            "AddNamedAzureSignalR",
            "HubLifetimeManager"
        )
        || HostSetup
            .SetupInCompilation(context)
            .Methods(cancellationToken)
            .Any(m =>
                ((m.Extended() ?? m.Parameters.FirstOrDefault())?.Type.Name ?? m.ContainingType.Name)
                    is "ISignalRServerBuilder"
                        or "ISignalRBuilder"
                && !Harmless.Contains(m.Name)
            )
        || HostSetup
            .SetupInCompilation(context)
            .MayConfigureElsewhere(
                ["SignalR.StackExchangeRedis", "Azure.SignalR", "SignalR.Redis", "SignalR.Orleans", "SignalR.SqlServer"],
                ["AddStackExchangeRedis", "AddAzureSignalR", "HubLifetimeManager"],
                cancellationToken
            )
        || context.Compilation.SyntaxTrees.Any(t => HasUnknownExtension(t, context, cancellationToken));

    /// <summary>Returns true if the file calls an unresolved method on the SignalR builder, such as an older backplane.</summary>
    private static bool HasUnknownExtension(SyntaxTree tree, FactContext context, CancellationToken cancellationToken)
    {
        var names = TreeNames.NamesInFile(tree, cancellationToken);
        return (
                names.Calls("AddSignalR").Count > 0
                || TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention("ISignalRServerBuilder")
            )
            && names
                .CallNames.Where(n => n.StartsWith("Add", StringComparison.Ordinal) && !Harmless.Contains(n))
                .SelectMany(names.Calls)
                .Any(c =>
                    NameMatch.Receiver(c) is { } on
                    && context.Model(tree).GetTypeInfo(on, cancellationToken).Type?.Name == "ISignalRServerBuilder"
                    && UnboundCalls.IsUnbound(c, context.Model(tree), cancellationToken)
                );
    }

    /// <summary>
    /// Returns true if the declared hubs send only to the caller and no code sends from outside a hub, so that no message has to
    /// reach another replica.
    /// </summary>
    private static bool HubsAnswerCallersOnly(FactContext context, CancellationToken cancellationToken)
    {
        var hasHub = false;
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            if (
                NameMentions.MentionsOfName("IHubContext", tree, cancellationToken).Any()
                || NameMentions.MentionsOfName("Clients", tree, cancellationToken).Any(IsWide)
            )
            {
                return false;
            }

            hasHub |= NameMentions
                .MentionsOfName("Hub", tree, cancellationToken)
                .Any(m => m.Parent is BaseTypeSyntax or QualifiedNameSyntax { Parent: BaseTypeSyntax });
        }

        return hasHub;
    }

    /// <summary>
    /// Returns true for any use of <c>Clients</c> other than <c>Clients.Caller</c>, such as <c>Clients.All</c>.
    /// </summary>
    private static bool IsWide(SimpleNameSyntax clients) =>
        TreeNames.Qualified(clients).Parent is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Caller" };
}
