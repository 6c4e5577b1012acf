namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds the connections of the clients in <see cref="LibraryModels"/>. Decides whether the client or its settings object
/// represents the connection, and resolves the address.
/// </summary>
internal static class ClientConnections
{
    /// <summary>
    /// Returns the connection that the operation creates. Returns null if the address is set on a settings object, because the
    /// connection is then recorded where that object is created.
    /// </summary>
    public static ConnectionCreation? FindConnection(
        IOperation operation,
        ImmutableArray<IArgumentOperation> arguments,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        bool IsExplicitArgument(IArgumentOperation a) =>
            a.ArgumentKind != ArgumentKind.DefaultValue
            && !IsExtensionReceiver(operation, a)
            && a.Value.ConstantValue is not { HasValue: true, Value: null };
        var explicitArguments = arguments.Where(IsExplicitArgument).ToList();
        var address = new ClientAddressResolver(api, context, cancellationToken).ResolveClientAddress(
            operation,
            explicitArguments
        );
        if (IsLocalFileAccess(api, address, context))
        {
            return null;
        }

        if (address is not null)
        {
            return new(api, address, [], operation);
        }

        if (api.Server.AwsEndpointPrefix is not null)
        {
            var location = operation.Syntax.GetLocation();
            var awsAddress = explicitArguments.Exists(IsUntraceableAwsSettings)
                ? AwsServiceEndpoints.CreateAddressForExternalOptions(location)
                : AwsServiceEndpoints.CreateAddressWithUnknownRegion(api, location);
            return new(api, awsAddress, [], operation);
        }

        // A settings object without an address is not a connection: the code that receives or fills it has the address.
        // Any other client counts as a connection.
        if (IsAddressSetElsewhere(api, explicitArguments, context, cancellationToken))
        {
            return null;
        }

        return new(api, CreateUnspecifiedAddress(api, operation.Syntax.GetLocation()), [], operation);
    }

    /// <summary>Returns true for a file API, unless its path is known to name a server, as a UNC path does.</summary>
    public static bool IsLocalFileAccess(ClientApi api, AddressFact? address, FactContext context)
    {
        if (api.Server != Server.FileShare)
        {
            return false;
        }

        return address is null
            || ConnectionValues
                .GetKnownConnectionStrings(address, context)
                .All(v => UriEndpointParser.GetUncHost(v.Text) is null);
    }

    private static bool IsAddressSetElsewhere(
        ClientApi api,
        List<IArgumentOperation> explicitArguments,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (api.IsAddressOptional || (api.Form == ApiMemberKind.Constructor && api.Address.IsInPropertiesOnly))
        {
            return true;
        }

        if (explicitArguments.Count == 0 || api.Address.Setters.Length > 0 || api.Address.Section is not null)
        {
            return false;
        }

        var hasAddressArgument = explicitArguments.Exists(a => Array.IndexOf(api.Address.Parameters, a.Parameter?.Name) >= 0);
        return !hasAddressArgument || explicitArguments.Exists(a => IsSettingsCreatedElsewhere(a, context, cancellationToken));
    }

    /// <summary>Creates the address fact for a client that is configured without an address.</summary>
    public static AddressFact CreateUnspecifiedAddress(ClientApi api, Location location) =>
        api.Server.AwsEndpointPrefix is not null
            ? AwsServiceEndpoints.CreateAddressWithUnknownRegion(api, location)
            : AddressFact.CreateUnknown("no host is set on the client here", location);

    /// <summary>Returns true for AWS settings that are neither created here nor read from configuration.</summary>
    private static bool IsUntraceableAwsSettings(IArgumentOperation argument) =>
        argument.Value.UnwrapConversionsAndAwaits() is { Type: { } type } value
        && AwsServiceEndpoints.IsOptionsName(type.Name)
        && ObjectPropertyValues.FromExpression(value).Origin
            is not (IObjectCreationOperation or IInvocationOperation { TargetMethod.Name: "GetAWSOptions" });

    private static bool IsExtensionReceiver(IOperation operation, IArgumentOperation argument) =>
        operation is IInvocationOperation { TargetMethod.IsExtensionMethod: true, Instance: null }
        && argument.Parameter?.Ordinal == 0;

    /// <summary>
    /// Returns true if the compilation creates settings of the argument's type. The connection is then recorded at that creation.
    /// </summary>
    private static bool IsSettingsCreatedElsewhere(
        IArgumentOperation argument,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        argument.Value.UnwrapConversionsAndAwaits().Type is { } type
        && ClientAddressResolver.IsConnectionSettingsType(type, context.Options.Models)
        && context.Trees.Any(t => SyntaxNameIndex.Get(t, cancellationToken).GetObjectCreations(type.Name).Count > 0);
}
