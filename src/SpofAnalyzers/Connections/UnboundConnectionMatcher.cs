namespace SpofAnalyzers.Connections;

/// <summary>
/// Recognizes connections by name in calls that do not bind because a package, a type or nearby code is missing. The facts have a
/// location and an address, but no analyzed phase, which requires bound code.
/// </summary>
internal sealed class UnboundConnectionMatcher(
    UnboundNameMatcher matcher,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private const string RabbitMqConfiguratorTypeName = "IRabbitMqBusFactoryConfigurator";

    private readonly UnboundClientAddressResolver _clientAddresses = new(matcher, context, cancellationToken);

    /// <summary>Returns the connection, or null if the names, using directives and arguments do not indicate one.</summary>
    public ConnectionFact? TryCreateFact(SyntaxNode node)
    {
        if (matcher.GetOperation(node) is not { } operation || MatchConnection(node) is not var (api, address))
        {
            return null;
        }

        var contextType = FindDbContextName(operation, node);
        var setup = new ClientSetupCalls(api, node, contextType, context.Options.Models, cancellationToken);
        var explicitOptions = FailoverOptionReader.ReadFromUnboundCall(node).ToList();

        // The arguments of an unbound EnableRetryOnFailure call are not read.
        var limits = ConnectionLimits.GetDefaults(api.Server, setup.Options.Except(explicitOptions));
        return new ConnectionFact
        {
            Server = api.Server,
            Library = api.Library,
            Models = context.Options.Models,
            Name = contextType ?? ConnectionNames.GetDisplayName(operation, api.Server, address),
            IsContext = contextType is not null,
            Address = address,
            Location = operation.GetNameLocation(),
            Limits = limits with { LibraryDefaults = SdkDefaults.Find(api.Library, context, cancellationToken) },
            Options = [.. setup.Options, .. explicitOptions],
            ConfigurationSections = setup.GetConfigurationSections(address),
            IsDevelopmentOnly = DevelopmentOnlyCode.IsDevelopmentOnly(operation),
            IsMatchedByName = true,
        };
    }

    /// <summary>
    /// Returns true for code of a modeled library that creates no connection: a client whose settings hold the address, or a call
    /// on a client that is created elsewhere.
    /// </summary>
    public bool IsRecognized(SyntaxNode node)
    {
        var models = context.Options.Models;
        if (node is not BaseObjectCreationExpressionSyntax creation)
        {
            return models.Libraries.Any(l =>
                l.RemoteCalls is { } calls
                && calls.MethodNames.Contains(SyntaxNameIndex.GetSimpleName((InvocationExpressionSyntax)node))
                && matcher.IsLibraryReferenced(l.Packages, l.Namespaces, node)
            );
        }

        if (MatchConstructor(creation) is { HasPlainAddress: true })
        {
            return true;
        }

        if (SyntaxNameIndex.GetCreatedTypeSyntax(creation) is not { } type || SyntaxNameIndex.GetSimpleName(type) is not { } name)
        {
            return false;
        }

        return models
            .ConnectingMethods.SelectMany(models.GetMethodModels)
            .Where(api => api.ReceiverTypeNames.Contains(name))
            .Any(api => matcher.IsLibraryReferenced(api.Library.Packages, api.Library.Namespaces, node));
    }

    private (ClientApi Api, AddressFact Address)? MatchConnection(SyntaxNode node)
    {
        if (node is InvocationExpressionSyntax call)
        {
            return MatchCall(call);
        }

        if (node is not BaseObjectCreationExpressionSyntax creation || MatchConstructor(creation) is not { } api)
        {
            return null;
        }

        return ResolveCreationAddress(creation, api) is { } address ? (api, address) : null;
    }

    private ClientApi? MatchConstructor(BaseObjectCreationExpressionSyntax creation)
    {
        if (SyntaxNameIndex.GetCreatedTypeSyntax(creation) is not { } type || SyntaxNameIndex.GetSimpleName(type) is not { } name)
        {
            return null;
        }

        foreach (var api in context.Options.Models.GetConstructorModels(name))
        {
            if (api.CreatesConnection && matcher.IsTypeInNamespaces(type, api.Owners))
            {
                return api;
            }
        }

        return null;
    }

    private AddressFact? ResolveCreationAddress(BaseObjectCreationExpressionSyntax creation, ClientApi api)
    {
        if (api.HasPlainAddress)
        {
            return KeepIfRemote(_clientAddresses.ResolveFromCreation(creation, api), api);
        }

        if (api.Address.Form == AddressKind.RabbitMqFactory)
        {
            return SyntacticAssignments.FindAssignedValue(creation, "Uri", "HostName") is { } host
                ? Resolve(host)
                : AddressFact.CreateUnknown("no host is set on the connection factory here", creation.GetLocation());
        }

        var text =
            UnboundNameMatcher.FindNamedOrFirstArgument(creation.ArgumentList, "connectionString") is { } argument
            && matcher.MayBeStringOrUri(argument)
                ? argument
                : SyntacticAssignments.FindAssignedValue(creation, "ConnectionString");
        return text is null ? null : Resolve(text);
    }

    private AddressFact? KeepIfRemote(AddressFact? address, ClientApi api) =>
        ClientConnections.IsLocalFileAccess(api, address, context) ? null : address;

    private (ClientApi Api, AddressFact Address)? MatchCall(InvocationExpressionSyntax call)
    {
        foreach (var api in context.Options.Models.GetMethodModels(SyntaxNameIndex.GetSimpleName(call) ?? ""))
        {
            if (
                api.CreatesConnection
                && call.ArgumentList.Arguments.Count >= api.MinArgumentCount
                && IsCallToApi(call, api)
                && ResolveCallAddress(call, api) is { } address
            )
            {
                return (api, address);
            }
        }

        return null;
    }

    private bool IsCallToApi(InvocationExpressionSyntax call, ClientApi api)
    {
        var receiverTypeName = api.ReceiverTypeNames[0];
        if (api.Form == ApiMemberKind.StaticMethod)
        {
            if (UnboundNameMatcher.GetReceiverExpression(call) is not { } type)
            {
                return false;
            }

            var typeName = (type as MemberAccessExpressionSyntax)?.Name ?? type;
            if (typeName.ToString() != receiverTypeName)
            {
                return false;
            }

            // The owner of a static method is the full name of its type, "{namespace}.{type name}".
            var namespaceName = api.Owners[0].Substring(0, api.Owners[0].Length - receiverTypeName.Length - 1);
            return matcher.IsTypeInNamespaces(type, [namespaceName]);
        }

        return matcher.MayCallMethod(call, api.ReceiverTypeNames, api.Matches)
            && matcher.IsLibraryReferenced(api.Library.Packages, api.Library.Namespaces, call)
            && (receiverTypeName != RabbitMqConfiguratorTypeName || IsRabbitMqTransportCall(call));
    }

    /// <summary>
    /// Returns true if the receiver type or an enclosing call selects RabbitMQ. All MassTransit transports have a <c>Host</c>
    /// method.
    /// </summary>
    private bool IsRabbitMqTransportCall(InvocationExpressionSyntax call) =>
        UnboundNameMatcher.GetReceiverExpression(call) is { } receiver
        && (
            matcher.GetExpressionType(receiver)?.Name == RabbitMqConfiguratorTypeName
            || call.Ancestors()
                .OfType<InvocationExpressionSyntax>()
                .Any(c => SyntaxNameIndex.GetSimpleName(c) is "UsingRabbitMq" or "CreateUsingRabbitMq")
        );

    private AddressFact? ResolveCallAddress(InvocationExpressionSyntax call, ClientApi api)
    {
        if (api.HasPlainAddress)
        {
            return KeepIfRemote(_clientAddresses.ResolveFromCall(call, api), api);
        }

        var parameterName = api.TakesConnectionOrServiceName ? api.Address.Parameters[0] : "connectionString";
        var first = UnboundNameMatcher.FindNamedOrFirstArgument(call.ArgumentList, parameterName);
        if (first is null || !matcher.MayBeStringOrUri(first))
        {
            return api.Server == Server.Redis ? ResolveRedisConfiguration(call) : null;
        }

        if (api.TakesConnectionOrServiceName)
        {
            return ResolveKeyedConnectionName(call, api) ?? ResolveConnectionName(first, api);
        }

        var address = Resolve(UnwrapParseCall(first));
        return CanBeConnectionString(address, api) ? address : null;
    }

    private AddressFact? ResolveRedisConfiguration(InvocationExpressionSyntax call)
    {
        var configuration = SyntacticAssignments.FindAssignedValue(call.ArgumentList, "Configuration");
        return configuration is null ? null : Resolve(configuration);
    }

    private AddressFact? ResolveKeyedConnectionName(InvocationExpressionSyntax call, ClientApi api)
    {
        if (!api.Name.StartsWith("AddKeyed", StringComparison.Ordinal))
        {
            return null;
        }

        // Some keyed overloads take the service key before the connection name.
        if (
            call.ArgumentList.Arguments is not [_, { NameColon: null } second, ..]
            || !matcher.MayBeStringOrUri(second.Expression)
        )
        {
            return null;
        }

        return ResolveConnectionName(second.Expression, api);
    }

    private static ExpressionSyntax UnwrapParseCall(ExpressionSyntax expression)
    {
        if (
            expression is InvocationExpressionSyntax { ArgumentList.Arguments: [var parsed, ..] } call
            && SyntaxNameIndex.GetSimpleName(call) == "Parse"
        )
        {
            return parsed.Expression;
        }

        return expression;
    }

    /// <summary>Returns false for a constant that is a connection name, which selects a different overload.</summary>
    private static bool CanBeConnectionString(AddressFact address, ClientApi api) =>
        !api.Server.IsRelational
        || address is not { Source: AddressSource.Literal or AddressSource.ServiceDiscovery, Text: { } text }
        || text.IndexOf('=') >= 0
        || text.Contains("://");

    private AddressFact? ResolveConnectionName(ExpressionSyntax name, ClientApi api)
    {
        if (matcher.GetOperation(name) is not { } operation)
        {
            return null;
        }

        if (ValueFlow.GetConstantText(operation, context, cancellationToken) is not { Length: > 0 } text)
        {
            return null;
        }

        var isPlainName = text.IndexOfAny(['=', ':', ' ']) < 0;
        return isPlainName ? ConnectionExtractor.CreateAddressFromName(api, text, name.GetLocation()) : null;
    }

    private AddressFact Resolve(ExpressionSyntax value) =>
        UnboundAddressResolver.Resolve(value, matcher, context, cancellationToken);

    /// <summary>
    /// Returns the name of the configured <c>DbContext</c> from its symbol or from an enclosing <c>AddDbContext&lt;T&gt;</c>
    /// call.
    /// </summary>
    private string? FindDbContextName(IOperation operation, SyntaxNode node) =>
        ConnectionNames.FindDbContextType(operation, context)?.Name
        ?? node.AncestorsAndSelf()
            .OfType<InvocationExpressionSyntax>()
            .Select(c =>
                c.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && name.Identifier.ValueText.Contains("DbContext")
                    ? SyntaxNameIndex.GetSimpleName(name.TypeArgumentList.Arguments.Last())
                    : null
            )
            .FirstOrDefault(n => n is not null);
}
