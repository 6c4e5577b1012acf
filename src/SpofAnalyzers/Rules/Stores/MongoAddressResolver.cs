namespace SpofAnalyzers.Rules;

/// <summary>Finds the connection string of a MongoDB client in a string, <c>MongoUrl</c> or <c>MongoClientSettings</c>.</summary>
internal static class MongoAddressResolver
{
    /// <summary>Returns the address of an argument, or null if it is unknown or the settings override its servers.</summary>
    public static AddressFact? ResolveArgument(IOperation argument, FactContext context, CancellationToken cancellationToken)
    {
        if (argument.UnwrapConversionsAndAwaits().Type?.SpecialType == SpecialType.System_String)
        {
            // A service name counts as a literal address, because a direct connection binds to one server behind it.
            var address = ValueFlow.ResolveAddress(argument, context, cancellationToken);
            return address is { Source: AddressSource.ServiceDiscovery, Text: not null }
                ? address with
                {
                    Source = AddressSource.Literal,
                }
                : address;
        }

        var settings = ObjectPropertyValues.FromExpression(argument);
        var overridesServers =
            settings["Server"] is not null
            || settings["Servers"] is not null
            || settings["ReplicaSetName"] is not null
            || settings["DirectConnection"] is not null;
        return overridesServers ? null : ResolveSettingsOrigin(settings.Origin, context, cancellationToken);
    }

    /// <summary>Returns the address that a settings object connects to, regardless of its other settings, or null.</summary>
    public static AddressFact? ResolveSettings(IOperation settings, FactContext context, CancellationToken cancellationToken)
    {
        var objectSettings = ObjectPropertyValues.FromExpression(settings);
        return objectSettings["Server"]?.UnwrapConversionsAndAwaits() is IObjectCreationOperation { Arguments: [var host, ..] }
            ? ValueFlow.ResolveAddress(host.Value, context, cancellationToken)
            : ResolveSettingsOrigin(objectSettings.Origin, context, cancellationToken);
    }

    private static AddressFact? ResolveSettingsOrigin(
        IOperation? origin,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        origin switch
        {
            IInvocationOperation
            {
                TargetMethod:
                {
                    Name: "Create" or "FromConnectionString" or "FromUrl",
                    ContainingType.Name: "MongoUrl" or "MongoClientSettings"
                },
                Arguments: [var source, ..]
            } => ResolveArgument(source.Value, context, cancellationToken),
            IObjectCreationOperation { Type.Name: "MongoUrl" or "MongoUrlBuilder", Arguments: [var source, ..] } =>
                ResolveArgument(source.Value, context, cancellationToken),
            _ => null,
        };
}
