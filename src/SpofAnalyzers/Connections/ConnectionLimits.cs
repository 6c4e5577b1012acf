namespace SpofAnalyzers.Connections;

/// <summary>Represents the retry count and command timeout that the options of a connection specify.</summary>
/// <param name="Retries">The number of retries after a lost connection, or null if retries are off or unknown.</param>
/// <param name="Seconds">The command timeout in seconds, or null if it is left to the connection string.</param>
/// <param name="Locations">The locations of the calls that set these values.</param>
internal sealed record ConnectionLimits(int? Retries, double? Seconds, IReadOnlyList<Location> Locations)
{
    /// <summary><c>ExecutionStrategy.DefaultMaxRetryCount</c> of EF Core.</summary>
    private const int DefaultRetries = 6;

    public static ConnectionLimits None { get; } = new(null, null, []);

    /// <summary>The default retries and timeouts of the library, or null if the program may override them.</summary>
    public SdkDefaults? Defaults { get; init; }

    /// <summary>Reads the limits from the options delegates that are passed where the connection is created.</summary>
    /// <param name="operation">The call or object creation that creates the connection.</param>
    /// <param name="api">The library member that the operation calls.</param>
    /// <param name="options">The client options already found for the connection.</param>
    /// <param name="context">The compilation context.</param>
    /// <param name="cancellationToken">The cancellation token.</param>
    public static ConnectionLimits LimitsOfConnection(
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
            retries = server.Driver?.UnlistedLoss is null ? DefaultRetries : 0;
        }

        double? seconds = null;
        var locations = new List<Location>();
        var optionCalls = (operation as IInvocationOperation)
            ?.Arguments.SelectMany(a =>
                SourceBodies.BodiesInCompilation(context).OfDelegate(a.Value, cancellationToken)?.Descendants() ?? []
            )
            .OfType<IInvocationOperation>();
        foreach (var call in optionCalls ?? [])
        {
            switch (call.TargetMethod.Name)
            {
                case "EnableRetryOnFailure":
                    retries = LostConnections.AreLeftOut(call, server) ? 0 : ReadMaxRetryCount(call);
                    locations.Add(call.NameLocation());
                    break;
                case "CommandTimeout":
                    seconds = call.Arguments.Argument("commandTimeout").ConstantNumber();
                    locations.Add(call.NameLocation());
                    break;
            }
        }

        return new(retries, seconds, locations)
        {
            Defaults = api.Library.Defaults is { } defaults && defaults.HoldIn(context, cancellationToken) ? defaults : null,
        };
    }

    private static int? ReadMaxRetryCount(IInvocationOperation enableRetry) =>
        enableRetry.Arguments.Argument("maxRetryCount") is { } count ? count.ConstantNumber() : DefaultRetries;
}
