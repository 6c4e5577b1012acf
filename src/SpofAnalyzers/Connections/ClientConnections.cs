namespace SpofAnalyzers.Connections;

/// <summary>
/// Finds the connections of the clients in <see cref="LibraryModels"/>. Decides whether the client or its settings object
/// represents the connection, and resolves the address.
/// </summary>
internal static class ClientConnections
{
    /// <summary>
    /// Returns the connection that the operation creates, or null if the address is set on an object that counts as a separate
    /// connection.
    /// </summary>
    public static MadeConnection? Made(
        IOperation operation,
        ImmutableArray<IArgumentOperation> arguments,
        ClientApi api,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        bool IsGiven(IArgumentOperation a) =>
            a.ArgumentKind != ArgumentKind.DefaultValue
            && !IsReceiver(operation, a)
            && a.Value.ConstantValue is not { HasValue: true, Value: null };
        var given = arguments.Where(IsGiven).ToList();
        var address = new CarriedAddress(api, context, cancellationToken).AddressOfClient(operation, given);
        if (
            api.Server == Server.FileShare
            && (
                address is null
                || !ConnectionValues.KnownConnectionStrings(address, context).Any(v => UriText.ShareHost(v.Text) is not null)
            )
        )
        {
            return null;
        }

        if (address is not null)
        {
            return new(api, address, [], operation);
        }

        if (api.Server.AmazonName is not null)
        {
            var at = operation.Syntax.GetLocation();
            return new(
                api,
                given.Exists(IsHidden) ? AmazonServices.MadeElsewhere(at) : AmazonServices.Somewhere(api, at),
                [],
                operation
            );
        }

        // A settings object without an address is not a connection: the code that receives or fills it has the address.
        // Any other client counts as a connection.
        var isTold = given.Exists(g => Array.IndexOf(api.Address.Parameters, g.Parameter?.Name) >= 0);
        var isElsewhere =
            api.IsToldLater
            || (api.Form == ApiForm.New && api.Address.IsInPropertiesOnly)
            || (given.Count > 0 && (!isTold || given.Exists(g => IsMadeElsewhere(g, context, cancellationToken))));
        return isElsewhere ? null : new(api, NotTold(api, operation.Syntax.GetLocation()), [], operation);
    }

    /// <summary>Creates the address fact for a client that is configured without an address.</summary>
    public static AddressFact NotTold(ClientApi api, Location location) =>
        api.Server.AmazonName is not null
            ? AmazonServices.Somewhere(api, location)
            : AddressFact.Unknown("no host is set on the client here", location);

    /// <summary>Returns true for AWS settings that are neither created here nor read from configuration.</summary>
    private static bool IsHidden(IArgumentOperation argument) =>
        argument.Value.Core() is { Type: { } type } value
        && AmazonServices.IsSettings(type.Name)
        && ObjectSettings.SettingsOfObject(value).Origin
            is not (IObjectCreationOperation or IInvocationOperation { TargetMethod.Name: "GetAWSOptions" });

    private static bool IsReceiver(IOperation operation, IArgumentOperation argument) =>
        operation is IInvocationOperation { TargetMethod.IsExtensionMethod: true, Instance: null }
        && argument.Parameter?.Ordinal == 0;

    /// <summary>
    /// Returns true if the compilation creates settings of the argument's type. The connection is then recorded at that creation.
    /// </summary>
    private static bool IsMadeElsewhere(IArgumentOperation argument, FactContext context, CancellationToken cancellationToken) =>
        argument.Value.Core().Type is { } type
        && CarriedAddress.IsSettings(type, context.Options.Models)
        && context.Compilation.SyntaxTrees.Any(t => TreeNames.NamesInFile(t, cancellationToken).Creations(type.Name).Count > 0);
}
