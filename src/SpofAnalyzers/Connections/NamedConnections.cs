namespace SpofAnalyzers.Connections;

/// <summary>
/// Recognizes connections by name in calls that do not bind because a package, a type or nearby code is missing. The facts have a
/// location and an address, but no analyzed phase, which requires bound code.
/// </summary>
internal sealed class NamedConnections(
    NameMatch match,
    ConnectionUses uses,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private const string RabbitTransport = "IRabbitMqBusFactoryConfigurator";

    private readonly NamedClients _clients = new(match, context, cancellationToken);

    /// <summary>Returns the connection, or null if the names, using directives and arguments do not indicate one.</summary>
    public ConnectionFact? ConnectionFromName(SyntaxNode node)
    {
        if (match.Operation(node) is not { } operation || Made(node) is not var (api, address))
        {
            return null;
        }

        var contextType = ContextOf(operation, node);
        var setup = new ClientSetup(api, node, contextType, context.Options.Models, cancellationToken);
        var hasDefaults = api is { IsNamed: true, Library.Defaults: { } defaults } && defaults.HoldIn(context, cancellationToken);
        var limits = hasDefaults ? ConnectionLimits.None with { Defaults = api.Library.Defaults } : ConnectionLimits.None;
        var fact = new ConnectionFact
        {
            Server = api.Server,
            Library = api.Library,
            Models = context.Options.Models,
            Name = contextType ?? ConnectionNames.NameOfConnection(operation, api.Server, address),
            Address = address,
            Location = operation.NameLocation(),
            Phase = api.Library.IsNeededAtStart ? UsePhase.Request | UsePhase.Startup : UsePhase.Request,
            FailsStart = api.Library.IsNeededAtStart,
            Limits = limits,
            Options = [.. setup.Options, .. ConnectionSettings.Written(node)],
            Sections = setup.SectionsFor(address),
            FailsCaller = IsCallerFailedByOutage(api),
            IsDevelopmentOnly = DevelopmentOnly.Covers(operation),
            IsMatchedByName = true,
        };
        return contextType is null ? uses.Complete(fact, node) : fact;
    }

    /// <summary>
    /// Returns true for known library code that creates no connection: a client whose settings hold the address, or a call on a
    /// client that is created elsewhere.
    /// </summary>
    public bool Means(SyntaxNode node)
    {
        var models = context.Options.Models;
        if (node is not BaseObjectCreationExpressionSyntax creation)
        {
            return models.Libraries.Any(l =>
                l.Calls is { } calls
                && calls.Names.Contains(TreeNames.NameOf((InvocationExpressionSyntax)node))
                && match.Names(l.Packages, l.Namespaces, node)
            );
        }

        if (Constructor(creation) is { IsCarried: true })
        {
            return true;
        }

        return TreeNames.TypeOf(creation) is { } type
            && TreeNames.NameOf(type) is { } name
            && models
                .ConnectingMethods.SelectMany(models.MethodsNamed)
                .Any(a => a.Receivers.Contains(name) && match.Names(a.Library.Packages, a.Library.Namespaces, node));
    }

    private bool? IsCallerFailedByOutage(ClientApi api)
    {
        if (api.Library.IsSpared)
        {
            return false;
        }

        return api.Library.Calls is { } calls && api.IsCarried
            ? ConnectionFailure.ToleratesLoss(calls, context, cancellationToken)
            : null;
    }

    private (ClientApi Api, AddressFact Address)? Made(SyntaxNode node) =>
        node switch
        {
            BaseObjectCreationExpressionSyntax creation when Constructor(creation) is { } api => Created(creation, api)
                is { } address
                ? (api, address)
                : null,
            InvocationExpressionSyntax call => Called(call),
            _ => null,
        };

    private ClientApi? Constructor(BaseObjectCreationExpressionSyntax creation)
    {
        if (TreeNames.TypeOf(creation) is not { } type || TreeNames.NameOf(type) is not { } name)
        {
            return null;
        }

        foreach (var api in context.Options.Models.ConstructorsOf(name))
        {
            if (api.IsConnection && match.IsType(type, api.Owners))
            {
                return api;
            }
        }

        return null;
    }

    private AddressFact? Created(BaseObjectCreationExpressionSyntax creation, ClientApi api)
    {
        if (api.IsCarried)
        {
            return _clients.Created(creation, api);
        }

        if (api.Address.Form == AddressKind.RabbitMqFactory)
        {
            return NamedSettings.Assigned(creation, "Uri", "HostName") is { } host
                ? Resolve(host)
                : AddressFact.Unknown("no host is set on the connection factory here", creation.GetLocation());
        }

        var text =
            NameMatch.Argument(creation.ArgumentList, "connectionString") is { } argument && match.MayBeText(argument)
                ? argument
                : NamedSettings.Assigned(creation, "ConnectionString");
        return text is null ? null : Resolve(text);
    }

    private (ClientApi Api, AddressFact Address)? Called(InvocationExpressionSyntax call)
    {
        foreach (var api in context.Options.Models.MethodsNamed(TreeNames.NameOf(call) ?? ""))
        {
            if (api.IsConnection && IsMeant(call, api) && Address(call, api) is { } address)
            {
                return (api, address);
            }
        }

        return null;
    }

    private bool IsMeant(InvocationExpressionSyntax call, ClientApi api)
    {
        var receiver = api.Receivers[0];
        if (api.Form == ApiForm.Static)
        {
            return NameMatch.Receiver(call) is { } type
                && ((type as MemberAccessExpressionSyntax)?.Name ?? type).ToString() == receiver
                && match.IsType(type, [api.Owners[0].Substring(0, api.Owners[0].Length - receiver.Length - 1)]);
        }

        return match.MayCall(call, api.Receivers, api.Means)
            && match.Names(api.Library.Packages, api.Library.Namespaces, call)
            && (receiver != RabbitTransport || ConfiguresRabbit(call));
    }

    /// <summary>
    /// Returns true if the receiver type or an enclosing call selects RabbitMQ. All MassTransit transports have a <c>Host</c>
    /// method.
    /// </summary>
    private bool ConfiguresRabbit(InvocationExpressionSyntax call) =>
        NameMatch.Receiver(call) is { } receiver
        && (
            match.TypeOf(receiver)?.Name == RabbitTransport
            || call.Ancestors()
                .OfType<InvocationExpressionSyntax>()
                .Any(c => TreeNames.NameOf(c) is "UsingRabbitMq" or "CreateUsingRabbitMq")
        );

    private AddressFact? Address(InvocationExpressionSyntax call, ClientApi api)
    {
        if (api.IsCarried)
        {
            return _clients.Called(call, api);
        }

        var first = NameMatch.Argument(call.ArgumentList, api.IsNamed ? api.Address.Parameters[0] : "connectionString");
        if (first is null || !match.MayBeText(first))
        {
            return api.Server == Server.Redis && NamedSettings.Assigned(call.ArgumentList, "Configuration") is { } configuration
                ? Resolve(configuration)
                : null;
        }

        if (api.IsNamed)
        {
            // Some keyed overloads take the service key before the connection name.
            var second =
                api.Name.StartsWith("AddKeyed", StringComparison.Ordinal)
                && call.ArgumentList.Arguments is [_, { NameColon: null } given, ..]
                && match.MayBeText(given.Expression)
                    ? ConnectionName(given.Expression, api)
                    : null;
            return second ?? ConnectionName(first, api);
        }

        var address =
            first is InvocationExpressionSyntax { ArgumentList.Arguments: [var parsed, ..] } parse
            && TreeNames.NameOf(parse) == "Parse"
                ? Resolve(parsed.Expression)
                : Resolve(first);
        return IsConnectionText(address, api) ? address : null;
    }

    /// <summary>Returns false for a constant that is a connection name, which selects a different overload.</summary>
    private static bool IsConnectionText(AddressFact address, ClientApi api) =>
        !api.Server.IsRelational
        || address is not { Source: AddressSource.Literal or AddressSource.ServiceDiscovery, Text: { } text }
        || text.IndexOf('=') >= 0
        || text.Contains("://");

    private AddressFact? ConnectionName(ExpressionSyntax name, ClientApi api) =>
        match.Operation(name) is { } operation
        && ValueFlow.GetText(operation, context, cancellationToken) is { Length: > 0 } text
        && text.IndexOfAny(['=', ':', ' ']) < 0
            ? ConnectionFacts.AddressOfName(api, text, name.GetLocation())
            : null;

    private AddressFact Resolve(ExpressionSyntax value) => NamedAddress.AddressFromName(value, match, context, cancellationToken);

    /// <summary>
    /// Returns the name of the configured <c>DbContext</c> from its symbol or from an enclosing <c>AddDbContext&lt;T&gt;</c>
    /// call.
    /// </summary>
    private string? ContextOf(IOperation operation, SyntaxNode node) =>
        ConnectionNames.ContextType(operation, context)?.Name
        ?? node.AncestorsAndSelf()
            .OfType<InvocationExpressionSyntax>()
            .Select(c =>
                c.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && name.Identifier.ValueText.Contains("DbContext")
                    ? TreeNames.NameOf(name.TypeArgumentList.Arguments.Last())
                    : null
            )
            .FirstOrDefault(n => n is not null);
}
