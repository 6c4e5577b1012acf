namespace SpofAnalyzers.Connections;

/// <summary>Represents the retry count and command timeout that the options of a connection specify.</summary>
/// <param name="Retries">The number of retries after a lost connection, or null if retries are off or unknown.</param>
/// <param name="CommandTimeoutSeconds">The command timeout in seconds, or null if it is left to the connection string.</param>
/// <param name="Locations">The locations of the calls that set these values.</param>
internal sealed record ConnectionLimits(int? Retries, double? CommandTimeoutSeconds, IReadOnlyList<Location> Locations)
{
    /// <summary><c>ExecutionStrategy.DefaultMaxRetryCount</c> of EF Core.</summary>
    private const int DefaultRetries = 6;

    public static ConnectionLimits None { get; } = new(null, null, []);

    /// <summary>The default retries and timeouts of the library, or null if the program may override them.</summary>
    public SdkDefaults? LibraryDefaults { get; init; }

    /// <summary>Reads the limits from the options delegates that are passed where the connection is created.</summary>
    /// <param name="operation">The call or object creation that creates the connection.</param>
    /// <param name="api">The library member that the operation calls.</param>
    /// <param name="options">The client options already found for the connection.</param>
    /// <param name="context">The compilation context.</param>
    /// <param name="cancellationToken">The cancellation token.</param>
    public static ConnectionLimits Read(
        IOperation operation,
        ClientApi api,
        IReadOnlyCollection<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var server = api.Server;
        int? retries = null;
        if (options.Contains(ClientOptions.RetryOnFailure))
        {
            // Some drivers do not retry a lost connection unless the code adds its error number.
            retries = server.Driver?.UnretriedConnectionErrorNumber is null ? DefaultRetries : 0;
        }

        double? commandTimeoutSeconds = null;
        var locations = new List<Location>();
        var optionCalls = (operation as IInvocationOperation)
            ?.Arguments.SelectMany(a =>
                SourceOperations.Get(context).GetDelegateBody(a.Value, cancellationToken)?.Descendants() ?? []
            )
            .OfType<IInvocationOperation>();
        foreach (var call in optionCalls ?? [])
        {
            switch (call.TargetMethod.Name)
            {
                case "EnableRetryOnFailure":
                    retries = LostConnectionRetries.AreExcluded(call, server) ? 0 : ReadMaxRetryCount(call);
                    locations.Add(call.GetNameLocation());
                    break;
                case "CommandTimeout":
                    commandTimeoutSeconds = call.Arguments.FindArgument("commandTimeout").GetConstantInt32();
                    locations.Add(call.GetNameLocation());
                    break;
            }
        }

        return new(retries, commandTimeoutSeconds, locations)
        {
            LibraryDefaults =
                api.Library.Defaults is { } defaults && defaults.AreInEffect(context, cancellationToken) ? defaults : null,
        };
    }

    private static int? ReadMaxRetryCount(IInvocationOperation enableRetry) =>
        enableRetry.Arguments.FindArgument("maxRetryCount") is { } count ? count.GetConstantInt32() : DefaultRetries;
}
