namespace SpofAnalyzers.Connections;

/// <summary>Finds StackExchange.Redis connections: multiplexers, distributed and output caches, SignalR backplanes.</summary>
internal static class RedisConnections
{
    public static ConnectionCreation? FindConnection(
        IInvocationOperation call,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (api.Name == "ConnectGroupAsync")
        {
            return new(api, ResolveFromConnectionGroup(call, context, cancellationToken), [ClientOptions.HostList], call);
        }

        var options = new List<string>();
        AddressFact? address = null;
        foreach (var argument in call.Arguments)
        {
            if (argument.Parameter is null || argument.ArgumentKind == ArgumentKind.DefaultValue)
            {
                continue;
            }

            if (argument.Parameter.Type.SpecialType == SpecialType.System_String)
            {
                address ??= ValueFlow.ResolveAddress(argument.Value, context, cancellationToken);
            }
            else if (argument.Value.Type?.Name == "ConfigurationOptions")
            {
                address ??= ResolveFromConfigurationOptions(argument.Value, options, context, cancellationToken);
            }
            else if (ObjectPropertyValues.GetLambda(argument.Value) is { } lambda)
            {
                address = ResolveFromLambda(lambda, options, context, cancellationToken) ?? address;
            }
        }

        return address is null ? null : new(api, address, options, call);
    }

    /// <summary>
    /// Resolves <c>o => o.Configuration = text</c> and <c>o => o.ConfigurationOptions = options</c>. Returns null if the lambda
    /// only extends settings made elsewhere, or uses a multiplexer, which is recorded as a connection where it is created.
    /// </summary>
    private static AddressFact? ResolveFromLambda(
        IAnonymousFunctionOperation lambda,
        List<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var type = lambda.Symbol.Parameters.LastOrDefault()?.Type.Name ?? "";
        var settings = ObjectPropertyValues.FromParameter(lambda, type);
        AddFailoverOptions(settings, options);
        if (settings["ConfigurationOptions"] is { } configured)
        {
            return ResolveFromConfigurationOptions(configured, options, context, cancellationToken);
        }

        if (settings["Configuration"] is { } text)
        {
            return text.Type?.Name == "ConfigurationOptions"
                ? ResolveFromConfigurationOptions(text, options, context, cancellationToken)
                : ValueFlow.ResolveAddress(text, context, cancellationToken);
        }

        return ResolveFromEndPoints(settings, options, context, cancellationToken);
    }

    /// <summary>
    /// Resolves the addresses of a connection group. Tested with StackExchange.Redis 3.4.35: a group fails over to its next
    /// member after a few seconds, and that member has the data only if Redis replicates it.
    /// </summary>
    private static AddressFact ResolveFromConnectionGroup(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var members = call.GetRootOperation()
            .Descendants()
            .OfType<IObjectCreationOperation>()
            .Where(c => c.Type?.Name == "ConnectionGroupMember")
            .Select(c => ValueFlow.ResolveAddress(c.Arguments[0].Value, context, cancellationToken))
            .ToList();
        if (members.Count == 0 || !members.TrueForAll(m => m is { Source: AddressSource.Literal, Text: not null }))
        {
            return AddressFact.CreateUnknown("each member of the group has its own address", call.Syntax.GetLocation());
        }

        return members[0] with
        {
            Text = string.Join(",", members.Select(m => m.Text)),
        };
    }

    /// <summary>Resolves a <c>ConfigurationOptions</c> that is parsed from a string or has endpoints added to it.</summary>
    private static AddressFact ResolveFromConfigurationOptions(
        IOperation value,
        List<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var settings = ObjectPropertyValues.FromExpression(value);
        AddFailoverOptions(settings, options);
        if (
            settings.Origin is IInvocationOperation
            {
                TargetMethod: { Name: "Parse", ContainingType.Name: "ConfigurationOptions" },
                Arguments: [var text, ..]
            }
        )
        {
            return ValueFlow.ResolveAddress(text.Value, context, cancellationToken);
        }

        return ResolveFromEndPoints(settings, options, context, cancellationToken)
            ?? AddressFact.CreateUnknown("the endpoints are set elsewhere", value.Syntax.GetLocation());
    }

    private static AddressFact? ResolveFromEndPoints(
        ObjectPropertyValues settings,
        List<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var addCalls = settings
            .Calls.Where(c =>
                c.TargetMethod.Name == "Add"
                && c.Arguments.Length > 0
                && c.TargetMethod.ContainingType.Name is "EndPointCollection"
            )
            .ToList();
        if (addCalls.Count == 0)
        {
            return null;
        }

        if (addCalls.Count > 1)
        {
            options.Add(ClientOptions.HostList);
        }

        var addresses = addCalls.Select(a => ValueFlow.ResolveAddress(a.Arguments[0].Value, context, cancellationToken)).ToList();
        if (addresses.All(f => f is { Source: AddressSource.Literal, Text: not null }))
        {
            var endpoints = addresses.Select((f, i) => f.Text + FormatPortSuffix(addCalls[i]));
            return addresses[0] with { Text = string.Join(",", endpoints) };
        }

        return addresses.FirstOrDefault(f => f.Key is not null) ?? addresses[0];
    }

    private static string FormatPortSuffix(IInvocationOperation add) =>
        add.Arguments.Length > 1 && add.Arguments[1].Value.ConstantValue is { HasValue: true, Value: int port } ? ":" + port : "";

    private static void AddFailoverOptions(ObjectPropertyValues settings, List<string> options)
    {
        if (settings["AbortOnConnectFail"] is { } abort && !settings.HasConstantValue("AbortOnConnectFail", true))
        {
            options.Add(abort.ConstantValue.HasValue ? ClientOptions.ConnectsLater : ClientOptions.MayConnectLater);
        }

        if (settings["ServiceName"] is { } name)
        {
            options.Add(
                name.ConstantValue is { HasValue: true, Value: string service } ? "serviceName=" + service : "serviceName"
            );
        }
    }
}
