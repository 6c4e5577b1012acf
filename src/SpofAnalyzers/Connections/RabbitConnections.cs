namespace SpofAnalyzers.Connections;

/// <summary>Finds RabbitMQ.Client connections: one per connection factory, with the hosts that it connects to.</summary>
internal static class RabbitConnections
{
    public static MadeConnection Made(
        IObjectCreationOperation creation,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var settings = ObjectSettings.SettingsOfObject(creation);
        var options = new List<string>();
        if (settings.IsConstant("AutomaticRecoveryEnabled", false))
        {
            options.Add("automaticRecovery=false");
        }

        var connect = settings.Calls.FirstOrDefault(c => c.TargetMethod.Name is "CreateConnection" or "CreateConnectionAsync");
        var address = Hosts(connect, options, context, cancellationToken) ?? Host(settings, creation, context, cancellationToken);
        return new(api, address, options, creation);
    }

    private static AddressFact Host(
        ObjectSettings settings,
        IOperation creation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var value = settings["Uri"] ?? settings["HostName"] ?? settings["Endpoint"];
        return value is null
            ? AddressFact.Unknown("no host is set on the connection factory here", creation.Syntax.GetLocation())
            : ValueFlow.ResolveAddress(value, context, cancellationToken);
    }

    /// <summary>
    /// Resolves the hosts passed to <c>CreateConnection</c>: a list of names or endpoints, or
    /// <c>AmqpTcpEndpoint.ParseMultiple(text)</c>. Returns null if none are passed.
    /// </summary>
    private static AddressFact? Hosts(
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
