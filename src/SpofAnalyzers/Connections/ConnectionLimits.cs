namespace SpofAnalyzers.Connections;

/// <summary>Represents the retry count and command timeout that the options of a connection specify.</summary>
/// <param name="Retries">The number of retries after a lost connection, or null if retries are off or unknown.</param>
/// <param name="CommandTimeoutSeconds">The command timeout in seconds, or null if it is left to the connection string.</param>
/// <param name="Locations">The locations of the calls that set these values.</param>
internal sealed record ConnectionLimits(int? Retries, double? CommandTimeoutSeconds, IReadOnlyList<Location> Locations)
{
    /// <summary><c>ExecutionStrategy.DefaultMaxRetryCount</c> of EF Core.</summary>
    private const int DefaultRetries = 6;

    /// <summary><c>ExecutionStrategy.DefaultMaxDelay</c> of EF Core, in seconds.</summary>
    private const double DefaultMaxDelaySeconds = 30;

    public static ConnectionLimits None { get; } = new(null, null, []);

    /// <summary>The sum of the delays between the attempts, in seconds; 0 if there are none or they are unknown.</summary>
    public double RetryDelaySeconds { get; init; }

    /// <summary>The default retries and timeouts of the library, or null if the program may override them.</summary>
    public SdkDefaults? LibraryDefaults { get; init; }

    /// <summary>Returns the limits of a connection whose code sets no retry count and no timeout.</summary>
    public static ConnectionLimits GetDefaults(Server server, IEnumerable<string> options)
    {
        if (!options.Contains(ClientOptions.RetryOnFailure))
        {
            return None;
        }

        // Some drivers do not retry a lost connection unless the code adds its error number.
        var retries = server.Driver?.UnretriedConnectionErrorNumber is null ? DefaultRetries : 0;
        return None with { Retries = retries, RetryDelaySeconds = SumRetryDelays(retries, DefaultMaxDelaySeconds) };
    }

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
        var retries = GetDefaults(server, options).Retries;
        double? commandTimeoutSeconds = null;
        double? maxDelaySeconds = DefaultMaxDelaySeconds;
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
                    maxDelaySeconds = call.Arguments.FindArgument("maxRetryDelay") is { } delay
                        ? delay.GetConstantSeconds()
                        : DefaultMaxDelaySeconds;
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
            RetryDelaySeconds = SumRetryDelays(retries ?? 0, maxDelaySeconds ?? 0),
            LibraryDefaults = SdkDefaults.Find(api.Library, context, cancellationToken),
        };
    }

    /// <summary>Returns the sum of the delays of EF Core, which are 0, 1, 3, 7, … seconds up to a maximum, without jitter.</summary>
    private static double SumRetryDelays(int retries, double maxDelaySeconds)
    {
        const int MaxGrowingDelays = 32;
        var growingCount = Math.Max(0, Math.Min(retries, MaxGrowingDelays));
        var growing = Enumerable.Range(0, growingCount).Sum(retry => Math.Min(Math.Pow(2, retry) - 1, maxDelaySeconds));
        return growing + (Math.Max(0, retries - MaxGrowingDelays) * maxDelaySeconds);
    }

    private static int? ReadMaxRetryCount(IInvocationOperation enableRetry) =>
        enableRetry.Arguments.FindArgument("maxRetryCount") is { } count ? count.GetConstantInt32() : DefaultRetries;
}
