namespace SpofAnalyzers.Connections;

/// <summary>How often a connection repeats a command that fails and how long a command may take, as the options beside the address say.</summary>
/// <param name="Retries">How often a command is repeated whose connection is lost. Null when nothing repeats it, or when the code does not show how often.</param>
/// <param name="Seconds">Time for one command; null when the options leave it to the connection string.</param>
/// <param name="Locations">Where this is said.</param>
internal sealed record ConnectionLimits(int? Retries, double? Seconds, IReadOnlyList<Location> Locations)
{
    /// <summary><c>ExecutionStrategy.DefaultMaxRetryCount</c> of EF Core.</summary>
    private const int DefaultRetries = 6;

    public static ConnectionLimits None { get; } = new(null, null, []);

    /// <summary>What the library does by itself, where the program leaves it so.</summary>
    public SdkDefaults? Defaults { get; init; }

    /// <param name="operation">The call or creation that makes the connection.</param>
    /// <param name="api">What it calls.</param>
    /// <param name="options">What is known to stand around it.</param>
    /// <param name="context">The compilation.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public static ConnectionLimits LimitsOfConnection(
        IOperation operation,
        ClientApi api,
        IReadOnlyCollection<string> options,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var server = api.Server;
        int? retries =
            !options.Contains(ClientOptions.RetryOnFailure) ? null
            : server.Driver?.UnlistedLoss is null ? DefaultRetries
            : 0;
        double? seconds = null;
        var locations = new List<Location>();
        foreach (
            var call in (operation as IInvocationOperation)
                ?.Arguments.SelectMany(a =>
                    SourceBodies.BodiesInCompilation(context).OfDelegate(a.Value, cancellationToken)?.Descendants() ?? []
                )
                .OfType<IInvocationOperation>()
                ?? []
        )
        {
            switch (call.TargetMethod.Name)
            {
                case "EnableRetryOnFailure":
                    retries =
                        LostConnections.AreLeftOut(call, server) ? 0
                        : call.Arguments.Argument("maxRetryCount") is { } count ? count.ConstantNumber()
                        : DefaultRetries;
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
}
