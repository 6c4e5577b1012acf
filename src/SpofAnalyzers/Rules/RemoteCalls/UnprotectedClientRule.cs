using System.Globalization;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Rules;

/// <summary>SPOF3001: Reports an HTTP or gRPC client without retries or a fallback.</summary>
/// <remarks>
/// <see cref="HttpFacts"/> supplies each client with its handlers and calls. <see cref="FindUnprotectedCall"/> decides, and
/// <see cref="AnalyzeCall"/> writes the message. What a scan adds is in <c>Spof.Analysis.Uses.FindingUse</c>.
/// </remarks>
internal sealed class UnprotectedClientRule() : FactRule(Rule)
{
    private const string UnknownService = "a remote service";

    private const string ThirdPartyFixText =
        "Add a retry handler and a fallback. Retry a POST only if it was not sent. The fallback can be a second provider, a degraded response or, for a write, a queue.";

    private const string HttpFixText =
        "Add a retry handler that repeats a POST only if it was not sent. Keep the timeout of the client.";

    private const string PolicyFixText =
        "Add a retry strategy to the client's policies, for the requests that are safe to repeat.";

    private const string GrpcFixText =
        "Add a 'RetryPolicy' or a 'HedgingPolicy' to the channel's 'ServiceConfig', and give each call a deadline. Retry only methods that are safe to repeat.";

    private static readonly DiagnosticDescriptor Rule = CreateDescriptor(
        RuleIds.UnprotectedClient,
        DiagnosticSeverity.Warning,
        "HTTP client has no retries or fallback",
        "'{0}' calls {1} without retries or a fallback{2}.\nAn outage fails the call.\n{3}.",
        "Services restart and third parties have outages. Without retries or a fallback, each one fails the calls of your service."
    );

    private static readonly DiagnosticDescriptor MissedExceptionRule = CreateDescriptor(
        RuleIds.UnprotectedClient,
        DiagnosticSeverity.Warning,
        Rule.Title.ToString(CultureInfo.InvariantCulture),
        "The catch around '{0}' misses {1}.\nIts fallback never runs, so an outage of {2} fails the call.\nCatch that exception too.",
        Rule.Description.ToString(CultureInfo.InvariantCulture)
    );

    public override RuleTraits Traits { get; } = new(RuleSubject.Client, RequiredUse.FailingCall, "no retries", "add retries");

    /// <summary>
    /// Analyzes only the clients that have <see cref="ClientFact.IsAnalyzedByRules"/> set. The other clients get no diagnostic, but
    /// the <c>spof</c> tool still includes them in its model of the system, together with how certain their detection is.
    /// </summary>
    public override IEnumerable<RuleFinding> AnalyzeFacts(
        CompilationFacts facts,
        FactContext context,
        CancellationToken cancellationToken
    ) => AnalyzeClients(facts.Clients.Where(c => c.IsAnalyzedByRules), context, cancellationToken);

    public override IEnumerable<RuleFinding> AnalyzeFile(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    ) => AnalyzeClients(HttpFacts.GetClientsCreatedIn(tree, context, cancellationToken), context, cancellationToken);

    public override bool MayApplyToOperation(IOperation operation, FactContext context) =>
        HttpFacts.MayCreateClient(operation, context);

    public override IEnumerable<RuleFinding> AnalyzeOperation(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    ) => AnalyzeClients(HttpFacts.GetClientsCreatedBy(operation, context, cancellationToken), context, cancellationToken);

    private IEnumerable<RuleFinding> AnalyzeClients(
        IEnumerable<ClientFact> clients,
        FactContext context,
        CancellationToken cancellationToken
    ) => clients.Select(client => AnalyzeClient(client, context, cancellationToken)).OfType<RuleFinding>();

    private RuleFinding? AnalyzeClient(ClientFact client, FactContext context, CancellationToken cancellationToken)
    {
        var optionalHandlers = FindOptionalHandlers(client, context, cancellationToken);
        if (optionalHandlers is not null)
        {
            client = client with { Resilience = ResilienceFact.None };
        }

        var call = FindUnprotectedCall(client, context, cancellationToken);
        if (call is null || RepeatsEarlierClient(client, call, context, cancellationToken))
        {
            return null;
        }

        return AnalyzeCall(client, call, context, cancellationToken)?.WithProtection(optionalHandlers);
    }

    /// <summary>Returns the call to report for a client, or null. A call to a third party is preferred.</summary>
    private static ClientCallSite? FindUnprotectedCall(
        ClientFact client,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (
            client.IsDevelopmentOnly
            || MayRetry(client, context, cancellationToken)
            || IsUnused(client, context, cancellationToken)
        )
        {
            return null;
        }

        var calls = client.WithAnalyzedCalls(cancellationToken).Calls;

        // If callers retry some methods of a typed client, its unused methods say nothing about them.
        var isProtectedByCallers = client.Kind == ClientKind.Typed && calls.Any(call => call.IsInResiliencePipeline);
        return calls
            .Where(call => !IsProtected(client, call))
            .Where(call => !isProtectedByCallers || !IsInUnusedMethod(call, context, cancellationToken))
            .OrderBy(call => ThirdPartyDestination.FindForCall(client, call, context, cancellationToken) is null)
            .FirstOrDefault(call => !IsOnlyForMonitoring(call, context, cancellationToken));
    }

    /// <summary>Returns true if a handler of the client retries, hedges or falls back, or if its effect is unknown.</summary>
    private static bool MayRetry(ClientFact client, FactContext context, CancellationToken cancellationToken) =>
        client.Resilience is { IsPresentOrUnknown: true, MakesOneAttempt: false }
        || (client.IsUsingFactoryDefaults && MayReferencingProjectAddDefaultResilience(context, cancellationToken));

    private static bool IsProtected(ClientFact client, ClientCallSite call)
    {
        var mayBeHandled = call.Outcome is not (CallOutcome.Propagates or CallOutcome.Rethrows);

        // A pipeline without retries is the right choice for requests that are not safe to repeat.
        var mustNotRetry = client.Resilience.IsPresentOrUnknown && call.IsUnsafeHttpMethod;
        return call.IsInResiliencePipeline || call.IsFallback || mayBeHandled || mustNotRetry;
    }

    /// <summary>Returns the handlers that protect a client, if startup code may skip all of them.</summary>
    private static OptionalProtection? FindOptionalHandlers(
        ClientFact client,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var handlers = client.Resilience.Locations.Except(client.Resilience.OneAttemptLocations).Select(FindCall).ToList();
        var registrations = client.Registrations.DefaultIfEmpty(client.Location).Select(FindCall).OfType<SyntaxNode>();

        // A branch around base.SendAsync runs for each request, not at startup.
        return handlers.Exists(call => call is null || call.GetFirstToken().Parent is BaseExpressionSyntax)
            ? null
            : OptionalProtection.Find(registrations, handlers!, context, cancellationToken);

        SyntaxNode? FindCall(Location location) =>
            location
                .SourceTree?.GetRoot(cancellationToken)
                .FindNode(location.SourceSpan)
                .FirstAncestorOrSelf<InvocationExpressionSyntax>();
    }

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

    /// <summary>Returns true if an application that references this library may add resilience to the client.</summary>
    private static bool MayBeProtectedByReferencingApp(
        ClientFact client,
        FactContext context,
        CancellationToken cancellationToken
    ) => client.IsUsingFactoryDefaults && LibraryUsage.IsHostUnknown(client.Location, context, cancellationToken);

    /// <summary>Returns true for a typed client that no project of the program refers to.</summary>
    private static bool IsUnused(ClientFact client, FactContext context, CancellationToken cancellationToken)
    {
        if (
            client is not { Use: ClientUse.UnusedInThisCompilation, Kind: ClientKind.Typed, IsGrpc: false }
            || !context.Sources.HasAllCallers
        )
        {
            return client.Use == ClientUse.Unused;
        }

        var otherTrees = context.Sources.OtherCompilations.SelectMany(compilation => compilation.SyntaxTrees);

        // A package can use a client through an interface of its own.
        var isDeclaredInSource = client.TypeNames.All(name =>
            context.Sources.AllCompilations.Any(c => c.ContainsSymbolsWithName(name, SymbolFilter.Type, cancellationToken))
        );
        return isDeclaredInSource && !ClientTypeReferences.IsAnyReferenced(client.TypeNames, otherTrees, cancellationToken);
    }

    /// <summary>Returns true for a call in a method that no code mentions and no framework can find.</summary>
    private static bool IsInUnusedMethod(ClientCallSite call, FactContext context, CancellationToken cancellationToken) =>
        context.Sources.HasAllCallers
        && CallTimeouts.GetInvocation(call, context, cancellationToken) is { } invocation
        && invocation.GetEnclosingMember() is IMethodSymbol { MethodKind: MethodKind.Ordinary } method
        && CodeTriggers.Find(invocation) is null
        && !CodeTriggers.MayBeDispatched(method)
        && !CallSearch.FindMentions(method.Name, context, cancellationToken).Any()
        && !LibraryUsage.IsFoundByConvention(method.ContainingType, context)
        && !LibraryUsage.HasCallersWithoutSource(method.ContainingAssembly.Name, context.Compilation);

    /// <summary>Returns true if only health checks and log sinks make the call. They are expected to fail with its server.</summary>
    private static bool IsOnlyForMonitoring(ClientCallSite call, FactContext context, CancellationToken cancellationToken) =>
        CallTimeouts.GetInvocation(call, context, cancellationToken) is { } invocation
        && CodeTriggers.FindAll(invocation, context, cancellationToken).Distinct().Take(2).ToList() is [CodeTrigger.Monitoring];

    /// <summary>Returns true if the class has already created an unprotected client for the same third party, or for none.</summary>
    private static bool RepeatsEarlierClient(
        ClientFact client,
        ClientCallSite call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var destination = ThirdPartyDestination.FindForCall(client, call, context, cancellationToken);
        var earlierClients = HttpFacts
            .GetAllClients(context, cancellationToken)
            .All.TakeWhile(other => other.Location != client.Location);
        return earlierClients.Any(other =>
            (other.Kind, other.Name, other.Location.SourceTree) == (client.Kind, client.Name, client.Location.SourceTree)
            && FindUnprotectedCall(other, context, cancellationToken) is { } otherCall
            && ThirdPartyDestination.FindForCall(other, otherCall, context, cancellationToken) == destination
        );
    }

    /// <summary>Returns the finding for a call whose failure reaches its caller, or null if its destination is exempt.</summary>
    private RuleFinding? AnalyzeCall(
        ClientFact client,
        ClientCallSite call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var mayBeProtected = MayBeProtectedByReferencingApp(client, context, cancellationToken);
        var action = DescribeRecommendedAction(client);
        if (ThirdPartyDestination.FindForCall(client, call, context, cancellationToken) is { } thirdParty)
        {
            var name = thirdParty.Host is { } host ? $"'{host}'" : thirdParty.Description;
            return CreateClientFinding(client, call, name, action + " and a fallback", ThirdPartyFixText, mayBeProtected)
                .WithProperty(FindingKeys.CallsThirdParty, "true")
                .WithProperty(FindingKeys.Host, thirdParty.Host)
                .WithProperty(FindingKeys.VendorCategory, thirdParty.Category);
        }

        var fix = client switch
        {
            { IsGrpc: true } => GrpcFixText,
            { Resilience.IsPresentOrUnknown: true } => PolicyFixText,
            _ => HttpFixText,
        };
        return call.IsFailurePropagated && DescribeService(call.GetEffectiveAddress(client), context) is { } service
            ? CreateClientFinding(client, call, service, action, fix, mayBeProtected)
                .WithProperty(FindingKeys.ServiceDescription, service == UnknownService ? null : service)
            : null;
    }

    /// <summary>Describes the called service. Returns null for this machine, a telemetry provider or an allowed host.</summary>
    private static string? DescribeService(AddressFact address, FactContext context)
    {
        var configuredValues = address.Key is { } setting ? context.Configuration.GetValues(setting) : [];
        var endpoint = configuredValues
            .Select(s => s.Value)
            .Append(address.Text?.TrimEnd(':') ?? "")
            .SelectMany(t => UriEndpointParser.Parse(t)?.Endpoints ?? [])
            .FirstOrDefault();
        var configuredService = address.Key is { } key ? $"the service at '{key}'" : null;
        if (endpoint is not { Host: var host })
        {
            return configuredService ?? UnknownService;
        }

        return HostClassifier.Classify(host, context.Options.Hosts) switch
        {
            { Category: KnownHosts.TelemetryCategory } => null,
            _ when HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host) => null,
            { Class: HostClass.Loopback or HostClass.Documentation } => configuredService,
            { Class: HostClass.Placeholder } => configuredService ?? UnknownService,
            _ when configuredService is not null && HostClassifier.IsDevelopmentHost(host) => configuredService,
            _ => $"'{host}'",
        };
    }

    private static string DescribeRecommendedAction(ClientFact client) =>
        client switch
        {
            { IsGrpc: true } => "Add a RetryPolicy to the channel's ServiceConfig",
            { Resilience.IsPresentOrUnknown: true } => "Add retries to its policies",
            _ => "Add a retry handler",
        };

    private RuleFinding CreateClientFinding(
        ClientFact client,
        ClientCallSite call,
        string destination,
        string action,
        string fix,
        bool mayBeProtected
    )
    {
        var scopeQualifier = mayBeProtected ? " in this project" : "";
        var dependencyKind = client.IsGrpc ? "grpc" : "http";
        var readsOnly = client.Calls.All(c => !c.IsUnsafeHttpMethod) ? "true" : "false";
        var destinations =
            destination != UnknownService && CallsSeveralAddresses(client) ? $"{destination} and others" : destination;

        var finding = CreateFinding(client.Location, fix, GetDisplayName(client), destinations, scopeQualifier, action)
            .WithAdditionalLocations(
                client.ExternalRegistration is { } registration ? [registration, call.Location] : [call.Location]
            )
            .WithProperty(FindingKeys.DependencyKind, dependencyKind)
            .WithClient(client.Name, client.Id)
            .WithProperty(FindingKeys.ClientClass, GetImplementationName(client))
            .WithProperty(FindingKeys.ConfigurationKey, call.GetEffectiveAddress(client).Key)
            .WithProperty(FindingKeys.IsRegisteredByLibrary, client.ExternalRegistration is null ? null : "true")
            .WithProperty(FindingKeys.OnlyReads, readsOnly);
        return call.BypassedTryStatements is [var statement, ..]
            ? DescribeMissedException(finding, call, destination, statement)
            : finding.WithHostCaveat("the program that uses this library may add resilience", mayBeProtected);
    }

    /// <summary>A finding covers all calls of its client, so its message must not suggest that they go to one host.</summary>
    private static bool CallsSeveralAddresses(ClientFact client) =>
        client
            .Calls.Select(call => call.GetEffectiveAddress(client))
            .Select(address => address.Key ?? ClientAddresses.GetConstantHost(address))
            .OfType<string>()
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .Count() > 1;

    /// <summary>The code has a fallback, so the problem is its handler and not the lack of retries.</summary>
    private static RuleFinding DescribeMissedException(
        RuleFinding finding,
        ClientCallSite call,
        string destination,
        EnclosingTryStatement statement
    ) =>
        finding.WithProperty(FindingKeys.MissedException, call.Failure.Exceptions[0]) with
        {
            Rule = MissedExceptionRule,
            Arguments = ImmutableArray.Create(call.Method, call.Failure.FirstExceptionName, destination),
            Fix = $"Also catch '{call.Failure.FirstExceptionName}'. The client wraps each failure in it.",
            AdditionalLocations = finding.AdditionalLocations.Add(
                Location.Create(statement.Tree, new(statement.Start, "try".Length))
            ),
        };

    /// <summary>Returns the name of the client or, if an expression computes it, that of the file that creates it.</summary>
    private static string GetDisplayName(ClientFact client) =>
        NameTokenizer.IsExpression(client.Name)
            ? Path.GetFileNameWithoutExtension(client.Location.SourceTree?.FilePath ?? "")
            : client.Name;

    private static string? GetImplementationName(ClientFact client) =>
        client.TypeNames.ToArray() is [var contract, var implementation] && contract == client.Name ? implementation : null;
}
