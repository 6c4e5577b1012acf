namespace Spof.Libraries;

/// <summary>
/// What is known of members of libraries that a call passes on its way to a dependency: who hands out services, who takes a message to its
/// handler, and what is only said to a client and asks nobody.
/// </summary>
internal static class PassingCalls
{
    /// <summary>Interfaces by which a bus hands a message to its consumer; their type argument is the message.</summary>
    public static string[] Consumers { get; } = ["IConsumer", "IHandleMessages"];

    /// <summary>Members of clients that give what is at hand: neither they nor what they give ask the server.</summary>
    public static HashSet<string> AtHand { get; } =
        Words(
            """
            Entry Local ChangeTracker Model Entries ToString GetType Equals GetHashCode Wait GetAwaiter GetResult
            Store Insert DeleteWhere Append StartStream Clear ClearChangeTracker Detach IsSignedIn GetUserId GetUserName
            GetExternalAuthenticationSchemesAsync ConfigureExternalAuthenticationProperties
            """
        );

    /// <summary>Members of clients that prepare a call: without the server they answer all the same, and what they give asks it.</summary>
    public static HashSet<string> Quiet { get; } =
        Words(
            """
            Set Database Add AddAsync AddRange AddRangeAsync Attach AttachRange Update UpdateRange Remove RemoveRange
            Where OrderBy OrderByDescending ThenBy ThenByDescending Select SelectMany Include ThenInclude Skip Take GroupBy Join Distinct Concat Union Reverse OfType Cast
            AsNoTracking AsNoTrackingWithIdentityResolution AsTracking AsSplitQuery AsSingleQuery AsQueryable AsEnumerable AsAsyncEnumerable IgnoreQueryFilters TagWith FromSql FromSqlRaw FromSqlInterpolated
            WithCancellation ConfigureAwait DefaultIfEmpty CreateExecutionStrategy SetCommandTimeout GetConnectionString GetDbConnection CurrentTransaction
            CreateJetStreamContext CreateKeyValueStoreContext CreateObjectStoreContext WithRetry
            GetDatabase GetSubscriber GetServer GetEndPoints GetCollection GetContainer GetBlobContainerClient GetBlobClient GetQueueClient GetTableClient CreateSender
            CreateReceiver CreateProcessor CreateCommand CreateBatch CreateParameter Parameters AddWithValue AddParameter CommandText CommandType Connection
            CreateClient DefaultRequestHeaders BaseAddress Timeout IsConnected State SetBasePath Eq In Filter Match Sort Limit Project
            Query LightweightSession QuerySession OpenSession Delete Events
            Create CreateDefault Builder Build CreateDbContext ServiceProvider CreateScope CreateAsyncScope
            """
        );

    /// <summary>Members that hand out a service, which their type argument or a <c>typeof</c> names.</summary>
    public static HashSet<string> Providers { get; } =
        Words(
            """
            GetService GetRequiredService GetServices GetKeyedService GetRequiredKeyedService GetKeyedServices Resolve TryResolve ResolveKeyed CreateInstance GetServiceOrCreateInstance
            """
        );

    /// <summary>Types that take a message to its handler in the same process.</summary>
    public static HashSet<string> Mediators { get; } = Words("IMediator ISender IPublisher Mediator");

    /// <summary>Interfaces of the handlers that they find.</summary>
    public static string[] Handlers { get; } = ["IRequestHandler", "INotificationHandler", "IStreamRequestHandler"];

    /// <summary>What runs around each message.</summary>
    public const string Behaviour = "IPipelineBehavior";

    /// <summary>Interfaces of what runs around each message or request.</summary>
    public static string[] Around { get; } =
    [
        Behaviour,
        "IMiddleware",
        "IRequestPreProcessor",
        "IRequestPostProcessor",
        "DelegatingHandler",
        "ActionFilterAttribute",
        "ResultFilterAttribute",
        .. from kind in new[] { "Authorization", "Resource", "Action", "Page", "Result" }
        from form in new[] { "I", "IAsync" }
        select form + kind + "Filter",
    ];

    /// <summary>Types that only keep how something is made until it is asked for.</summary>
    public static HashSet<string> Openers { get; } = Words("Lazy Func");

    /// <summary>Interfaces of handlers of what has happened, whoever raises it.</summary>
    public static string[] EventHandlers { get; } = ["INotificationHandler"];

    /// <summary>Members that give one element of a sequence.</summary>
    public static HashSet<string> Elements { get; } =
        Words(
            """
            First FirstOrDefault Single SingleOrDefault Last LastOrDefault ElementAt ElementAtOrDefault Find Max Min MaxBy MinBy Dequeue Pop Peek Take
            FirstAsync FirstOrDefaultAsync SingleAsync SingleOrDefaultAsync LastAsync LastOrDefaultAsync FindAsync ReadAsync GetAsync LoadAsync
            """
        );

    /// <summary>Beginnings of the names of methods that keep the functions that they are given: they run later, if at all.</summary>
    private static string[] Keepers { get; } =
    [
        "Add",
        "TryAdd",
        "Map",
        "Use",
        "Configure",
        "PostConfigure",
        "Decorate",
        "With",
        "Register",
        "Enqueue",
        "Schedule",
        "ContinueJobWith",
        "Require",
        "Replace",
        "SetHandler",
    ];

    /// <summary>Further members of collections, texts and tasks.</summary>
    private static HashSet<string> Common { get; } =
        Words(
            """
            TryGetValue TryAdd TryRemove GetValueOrDefault Contains ContainsKey Any All Count ToList ToArray StartsWith EndsWith Replace Split Trim Dispose DisposeAsync Invoke
            """
        );

    /// <summary>True for a name that so many types of libraries have that it says nothing about an object whose type is not known.</summary>
    public static bool IsOfManyTypes(string method) =>
        Common.Contains(method) || Quiet.Contains(method) || AtHand.Contains(method) || Elements.Contains(method);

    public static bool KeepsFunctions(string method) =>
        Array.Exists(Keepers, k => method.StartsWith(k, StringComparison.Ordinal));

    private static HashSet<string> Words(string text) =>
        [.. text.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries)];
}
