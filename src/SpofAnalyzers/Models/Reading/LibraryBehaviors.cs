namespace Spof.Libraries;

/// <summary>Stores outgoing messages, so that sending one does not require the broker.</summary>
/// <param name="Methods">Names of the registration methods that turn the outbox on.</param>
/// <param name="Calls">The calls that use it. Other calls of the library still go to the broker.</param>
/// <param name="ScopeMethods">Names of the methods that enlist the calls next to them. Empty if no call has to be enlisted.</param>
internal sealed record OutboxModel(string[] Methods, ServerCalls Calls, string[] ScopeMethods);

/// <summary>Describes how a consumer acknowledges its messages.</summary>
/// <param name="Deliveries">The events that receive a message, and the methods that return some.</param>
/// <param name="Calls">The methods that acknowledge a message.</param>
internal sealed record AcknowledgmentModel(ServerCalls Deliveries, ServerCalls Calls)
{
    /// <summary>The Boolean parameters, enum members and assigned properties with which the delivery itself acknowledges.</summary>
    public string[] AutomaticWith { get; init; } = [];

    /// <summary>The Boolean properties that turn that off.</summary>
    public string[] AutomaticUnless { get; init; } = [];

    /// <summary>The Boolean properties that keep the return of an event handler from acknowledging. Empty if it never does.</summary>
    public string[] OnReturnUnless { get; init; } = [];

    /// <summary>True if an acknowledgment also covers all earlier messages.</summary>
    public bool IsCumulative { get; init; }
}

/// <summary>Specifies when a library requires the store that a registration gives it.</summary>
internal enum StoreNeed
{
    /// <summary>The host does not start without the store. Running instances do not require it.</summary>
    Startup,

    /// <summary>An instance reads the store once, and fails the requests that need the data until it has done so.</summary>
    FirstUse,

    /// <summary>Any request may require the store.</summary>
    Unknown,
}

/// <summary>A family of registration methods that give a library a store, each named after the product of its store.</summary>
/// <param name="Methods">The method names, in which <c>*</c> stands for the product.</param>
/// <param name="Need">When the library requires the store.</param>
/// <param name="Content">What the store holds, as a noun phrase.</param>
/// <param name="Types">Simple names of the types whose calls need that content.</param>
internal sealed record StoreModel(string[] Methods, StoreNeed Need, string Content, string[] Types)
{
    public bool Matches(string method) => Array.Exists(Methods, pattern => Matches(pattern, method));

    private static bool Matches(string pattern, string method)
    {
        var wildcard = pattern.IndexOf('*');
        if (wildcard < 0)
        {
            return pattern == method;
        }

        var suffixLength = pattern.Length - wildcard - 1;
        return method.Length >= pattern.Length
            && string.CompareOrdinal(pattern, 0, method, 0, wildcard) == 0
            && string.CompareOrdinal(pattern, wildcard + 1, method, method.Length - suffixLength, suffixLength) == 0;
    }
}

/// <summary>An interface through which code calls the clients of several libraries.</summary>
/// <param name="Service">The full name of the interface, without arity.</param>
/// <param name="Registrations">Names of the methods that register an instance or a factory as this service.</param>
/// <param name="Adapters">Names of the methods that convert the client of a vendor to this interface.</param>
internal sealed record AbstractionModel(string Service, string[] Registrations, string[] Adapters);

/// <summary>Middleware that calls a service before the handler of a route, and does not handle its failure.</summary>
/// <param name="Methods">Names of the methods that add the middleware to the pipeline.</param>
/// <param name="Service">The full name of the service that it calls.</param>
internal sealed record MiddlewareModel(string[] Methods, string Service)
{
    /// <summary>The setup methods and registered classes, of which any one makes it use the service. Empty if it always does.</summary>
    public string[] EnabledBy { get; init; } = [];

    /// <summary>The setup methods that register an in-process implementation of the service.</summary>
    public string[] LocalRegistrations { get; init; } = [];

    /// <summary>
    /// The methods and types that create an ASP.NET Core rate limiter. If there are any, only the routes with such a limiter call
    /// the service.
    /// </summary>
    public string[] RateLimiters { get; init; } = [];
}

/// <summary>A call that waits for the first response of the server if a Boolean argument tells it to.</summary>
/// <param name="Calls">The methods.</param>
/// <param name="Parameter">The name of the Boolean parameter, whose default is false.</param>
/// <param name="Position">The zero-based position of that parameter.</param>
internal sealed record InitialLoadModel(ServerCalls Calls, string Parameter, int Position);

/// <summary>A bus that finds its handlers by their names, and can run them in the process that sends the message.</summary>
/// <param name="Registrations">Names of the methods that add the bus.</param>
/// <param name="SendCalls">The calls that hand a message to the broker, unless it stays in the process.</param>
/// <param name="InvokeCalls">The calls that run the handler of a message and wait for it.</param>
/// <param name="HandlerSuffixes">The endings of the names of handler classes.</param>
/// <param name="HandlerMethods">Names of the handler methods. Their first parameter is the message.</param>
/// <param name="ListenMethods">Names of the methods that make the handlers receive messages from a broker.</param>
/// <param name="RouteMethods">
/// Names of the methods that route messages to a broker although they have a handler. A type argument names the message.
/// </param>
internal sealed record ConventionBusModel(
    string[] Registrations,
    ServerCalls SendCalls,
    ServerCalls InvokeCalls,
    string[] HandlerSuffixes,
    string[] HandlerMethods,
    string[] ListenMethods,
    string[] RouteMethods
);

/// <summary>Describes the conventions by which any client of a cloud SDK is recognized.</summary>
/// <param name="PipelineTypes">Full names, without arity, of the types that only a remote call takes or returns.</param>
/// <param name="ClientPrefixes">The prefixes of the names of its client types, for a package that is not restored.</param>
/// <param name="RegionType">The simple name of the type whose static fields are regions. Null if there is none.</param>
internal sealed record SdkModel(string[] PipelineTypes, string[] ClientPrefixes, string? RegionType);
