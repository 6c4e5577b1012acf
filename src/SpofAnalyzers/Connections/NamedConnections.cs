namespace SpofAnalyzers.Connections;

/// <summary>
/// Connections of calls that are not bound to a symbol, because their package, a type around them or code beside them is missing. The fact says
/// where and with what, not when it is needed, which only bound code shows.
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

    /// <summary>Null when names, imports and arguments do not show a connection.</summary>
    public ConnectionFact? ConnectionFromName(SyntaxNode node)
    {
        if (match.Operation(node) is not { } operation || Made(node) is not var (api, address))
        {
            return null;
        }

        var contextType = ContextOf(operation, node);
        var setup = new ClientSetup(api, node, contextType, context.Options.Models, cancellationToken);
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
            Limits =
                api is { IsNamed: true, Library.Defaults: { } defaults } && defaults.HoldIn(context, cancellationToken)
                    ? ConnectionLimits.None with
                    {
                        Defaults = defaults,
                    }
                    : ConnectionLimits.None,
            Options = [.. setup.Options, .. ConnectionSettings.Written(node)],
            Sections = setup.SectionsFor(address),
            FailsCaller =
                api.Library.IsSpared ? false
                : api.Library.Calls is { } calls && api.IsCarried
                    ? ConnectionFailure.ToleratesLoss(calls, context, cancellationToken)
                : null,
            IsDevelopmentOnly = DevelopmentOnly.Covers(operation),
            IsMatchedByName = true,
        };
        return contextType is null ? uses.Complete(fact, node) : fact;
    }

    /// <summary>True for what is understood and makes no connection: a client whose settings have the address, and a call on one that is made elsewhere.</summary>
    public bool Means(SyntaxNode node) =>
        node is BaseObjectCreationExpressionSyntax creation
            ? Constructor(creation) is { IsCarried: true }
                || (
                    TreeNames.TypeOf(creation) is { } type
                    && TreeNames.NameOf(type) is { } name
                    && context
                        .Options.Models.ConnectingMethods.SelectMany(context.Options.Models.MethodsNamed)
                        .Any(a => a.Receivers.Contains(name) && match.Names(a.Library.Packages, a.Library.Namespaces, node))
                )
            : context.Options.Models.Libraries.Any(l =>
                l.Calls is { } calls
                && calls.Names.Contains(TreeNames.NameOf((InvocationExpressionSyntax)node))
                && match.Names(l.Packages, l.Namespaces, node)
            );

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

    /// <summary>MassTransit calls the host of every transport <c>Host</c>: the lambda, or the parameter, says which one it is.</summary>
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
            // Some take the key of the service before the name.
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

    /// <summary>Two members of one name, of which one takes a connection string and one the name of one, are told apart by a constant.</summary>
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

    /// <summary>The DbContext that is configured: bound, or as <c>AddDbContext&lt;T&gt;</c> around the call is written.</summary>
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
