namespace SpofAnalyzers.Connections;

/// <summary>Finds RabbitMQ.Client connections: one per connection factory, with the hosts that it connects to.</summary>
internal static class RabbitMqConnections
{
    public static ConnectionCreation CreateConnection(
        IObjectCreationOperation creation,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var settings = ObjectPropertyValues.FromExpression(creation);
        var options = new List<string>();
        if (settings.HasConstantValue("AutomaticRecoveryEnabled", false))
        {
            options.Add("automaticRecovery=false");
        }

        var connect = settings.Calls.FirstOrDefault(c => c.TargetMethod.Name is "CreateConnection" or "CreateConnectionAsync");
        var address = ResolveHostList(connect, options, context, cancellationToken)
            ?? ResolveFactoryHost(settings, creation, context, cancellationToken);
        return new(api, address, options, creation);
    }

    private static AddressFact ResolveFactoryHost(
        ObjectPropertyValues settings,
        IOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var value = settings["Uri"] ?? settings["HostName"] ?? settings["Endpoint"];
        return value is null
            ? AddressFact.CreateUnknown("no host is set on the connection factory here", creation.Syntax.GetLocation())
            : ValueFlow.ResolveAddress(value, context, cancellationToken);
    }

    /// <summary>
    /// Resolves the hosts passed to <c>CreateConnection</c>: a list of names or endpoints, or
    /// <c>AmqpTcpEndpoint.ParseMultiple(text)</c>. Returns null if none are passed.
    /// </summary>
    private static AddressFact? ResolveHostList(
        IInvocationOperation? connect,
        List<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var list = connect
            ?.Arguments.FirstOrDefault(a => a.Parameter?.Name is "hostnames" or "endpoints" or "endpointResolver")
            ?.Value;
        if (list is null)
        {
            return null;
        }

        options.Add(ClientOptions.HostList);
        return ValueFlow.ResolveAddress(list, context, cancellationToken);
    }
}
