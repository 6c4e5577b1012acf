namespace SpofAnalyzers.Rules;

/// <summary>
/// SPOF4005: Reports SignalR without a backplane. A hub reaches only the clients that are connected to its own process, so the
/// service cannot scale beyond one replica without losing messages.
/// </summary>
internal sealed class MissingBackplaneRule() : OperationRule(Rule)
{
    private const string HubFixText =
        "Add a backplane. After 'AddSignalR', call 'AddStackExchangeRedis' (package Microsoft.AspNetCore.SignalR.StackExchangeRedis) or 'AddAzureSignalR' (package Microsoft.Azure.SignalR).";
    private const string BlazorCircuitFixText =
        "Enable sticky sessions in the load balancer, or call 'AddAzureSignalR' (package Microsoft.Azure.SignalR). Store important state outside the circuit.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.MissingBackplane,
        DiagnosticSeverity.Info,
        "SignalR has no backplane",
        "'{0}' {1}.",
        "Each SignalR connection belongs to one process. Messages reach clients on other replicas only through a backplane, and a Blazor Server circuit ends with its replica."
    );

    /// <summary>The SignalR builder methods that configure protocols or options and do not add a backplane.</summary>
    private static readonly HashSet<string> NonBackplaneMethodNames = new(StringComparer.Ordinal)
    {
        "AddJsonProtocol",
        "AddMessagePackProtocol",
        "AddNewtonsoftJsonProtocol",
        "AddHubOptions",
        "AddBlazorHubOptions",
        "AddCircuitOptions",
        "AddSignalRCore",
    };

    public override RuleTraits Traits { get; } =
        new(RuleSubject.State, RequiredUse.Execution, "no backplane", "add a backplane") { Content = "the SignalR messages" };

    public override IReadOnlyList<string> CalledMethodNames =>
        ["AddSignalR", "AddServerSideBlazor", "AddInteractiveServerComponents"];

    public override RuleFinding? AnalyzeOperation(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (
            operation is not IInvocationOperation { TargetMethod: { ContainingType.Name: var type } method } call
            || type
                is not (
                    "SignalRDependencyInjectionExtensions"
                    or "ComponentServiceCollectionExtensions"
                    or "ServerRazorComponentsBuilderExtensions"
                )
            || DevelopmentOnlyCode.IsDevelopmentOnly(operation)
            || MayHaveBackplane(context, cancellationToken)
        )
        {
            return null;
        }

        var isHub = method.Name == "AddSignalR";
        if (isHub && AreHubMessagesSentToCallerOnly(context, cancellationToken))
        {
            return null;
        }

        var fix = isHub ? HubFixText : BlazorCircuitFixText;
        var problem = isHub
            ? "has no backplane.\nClients on other replicas miss messages.\nAdd AddStackExchangeRedis (package Microsoft.AspNetCore.SignalR.StackExchangeRedis)"
            : "keeps each user's circuit in one replica's memory.\nThe circuit is lost with that replica.\nUse sticky sessions and store important state elsewhere";
        var finding = CreateFinding(call.GetNameLocation(), fix, method.Name, problem)
            .WithProperty(FindingKeys.DependencyKind, "inProcessState");
        return isHub
            ? finding.WithMultiReplicaImpact("clients miss messages").WithProperty(FindingKeys.HoldsConnections, "true")
            : finding
                .WithCaveat("a user can reload the page on another replica")
                .WithProperty(FindingKeys.WorksOnEachInstance, "true");
    }

    private static bool MayHaveBackplane(FactContext context, CancellationToken cancellationToken)
    {
        var models = context.Options.Models;
        var mentionsBackplane =
            context.Trees.Any(tree =>
                models.FindStoreReplacements(VolatileStoreKind.Backplane, SyntaxNameIndex.Get(tree, cancellationToken)).Any()
            ) || CallSearch.ContainsAnyIdentifier(context, cancellationToken, "HubLifetimeManager");
        if (mentionsBackplane)
        {
            return true;
        }

        var setupMethods = HostSetupMethods.Get(context);
        if (setupMethods.GetMethods(cancellationToken).Any(MayAddBackplane))
        {
            return true;
        }

        var backplanes = models.GetVolatileStores(VolatileStoreKind.Backplane).ToList();
        var mayBeConfiguredElsewhere = setupMethods.MayConfigureElsewhere(
            [.. backplanes.SelectMany(store => store.Library.Packages)],
            [.. backplanes.SelectMany(store => store.ReplacedBy).SelectMany(pattern => pattern.Names), "HubLifetimeManager"],
            cancellationToken
        );
        return mayBeConfiguredElsewhere || context.Trees.Any(t => HasUnresolvedBuilderExtension(t, context, cancellationToken));
    }

    private static bool MayAddBackplane(IMethodSymbol method)
    {
        var receiver = method.GetReceiverParameter() ?? method.Parameters.FirstOrDefault();
        var receiverTypeName = receiver?.Type.Name ?? method.ContainingType.Name;
        return receiverTypeName is "ISignalRServerBuilder" or "ISignalRBuilder" && !NonBackplaneMethodNames.Contains(method.Name);
    }

    /// <summary>Returns true if the file calls an unresolved method on the SignalR builder, such as an older backplane.</summary>
    private static bool HasUnresolvedBuilderExtension(SyntaxTree tree, FactContext context, CancellationToken cancellationToken)
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        var mayUseBuilder =
            names.GetCalls("AddSignalR").Count > 0
            || FileWordFilter.Get(tree, cancellationToken).MayMention("ISignalRServerBuilder");
        if (!mayUseBuilder)
        {
            return false;
        }

        var candidateNames = names.FindCallNames("Add*").Except(NonBackplaneMethodNames);
        foreach (var call in candidateNames.SelectMany(names.GetCalls))
        {
            if (UnboundNameMatcher.GetReceiverExpression(call) is not { } receiver)
            {
                continue;
            }

            var model = context.GetSemanticModel(tree);
            var receiverType = model.GetTypeInfo(receiver, cancellationToken).Type;
            if (receiverType?.Name == "ISignalRServerBuilder" && UnboundCalls.IsUnbound(call, model, cancellationToken))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns true if the declared hubs send only to the caller and no code sends from outside a hub, so that no message has to
    /// reach another replica.
    /// </summary>
    private static bool AreHubMessagesSentToCallerOnly(FactContext context, CancellationToken cancellationToken)
    {
        var hasHub = false;
        foreach (var tree in context.Trees)
        {
            var maySendToOtherClients =
                IdentifierSearch.FindIdentifiers("IHubContext", tree, cancellationToken).Any()
                || IdentifierSearch.FindIdentifiers("Clients", tree, cancellationToken).Any(MayTargetOtherClients);
            if (maySendToOtherClients && !RelaysRedisChannel(tree, cancellationToken))
            {
                return false;
            }

            hasHub |= IdentifierSearch
                .FindIdentifiers("Hub", tree, cancellationToken)
                .Any(m => m.Parent is BaseTypeSyntax or QualifiedNameSyntax { Parent: BaseTypeSyntax });
        }

        return hasHub;
    }

    /// <summary>Returns true if a file sends only from subscriptions to Redis, which delivers each message to every replica.</summary>
    private static bool RelaysRedisChannel(SyntaxTree tree, CancellationToken cancellationToken)
    {
        var sends = IdentifierSearch.FindIdentifiers("Clients", tree, cancellationToken).ToList();
        return SyntaxNameIndex.Get(tree, cancellationToken).GetCalls("GetSubscriber").Count > 0
            && sends.Count > 0
            && sends.TrueForAll(send =>
                send.Ancestors()
                    .OfType<InvocationExpressionSyntax>()
                    .Any(call => SyntaxNameIndex.GetSimpleName(call) is "OnMessage" or "Subscribe" or "SubscribeAsync")
            );
    }

    /// <summary>
    /// Returns true for any use of <c>Clients</c> other than <c>Clients.Caller</c>, such as <c>Clients.All</c>.
    /// </summary>
    private static bool MayTargetOtherClients(SimpleNameSyntax clients) =>
        SyntaxNameIndex.GetMemberAccessOrSelf(clients).Parent
            is not MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Caller" };
}
