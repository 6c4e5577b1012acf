namespace Spof.Libraries;

/// <summary>
/// The model of a library: one item of <c>libraries</c> in a model file. <c>docs/models.md</c> describes the format.
/// </summary>
internal sealed class Library
{
    /// <summary>The JSON text that defines the model. Caches use it to detect changes.</summary>
    public required string Definition { get; init; }

    /// <summary>The server that its clients connect to. Null if the library has no clients, or works with any server.</summary>
    public Server? Server { get; init; }

    /// <summary>Substrings of the names of its packages and assemblies, and of packages that depend on it.</summary>
    public string[] Packages { get; init; } = [];

    /// <summary>
    /// Packages that make no remote call on which a request depends. A package ID also covers the IDs below it: <c>A</c> covers
    /// <c>A.B</c>.
    /// </summary>
    public string[] LocalPackages { get; init; } = [];

    /// <summary>
    /// Namespaces that belong to this library only. A file that uses it imports one of them or a nested namespace.
    /// </summary>
    public string[] Namespaces { get; init; } = [];

    /// <summary>The members that create a connection or set the address of a client.</summary>
    public IReadOnlyList<ClientApi> Apis { get; private set; } = [];

    /// <summary>True if at least one member creates a connection.</summary>
    public bool HasClients => Apis.Any(api => api.CreatesConnection);

    /// <summary>
    /// The calls that require the server. Null if the server is already required to open the connection, or if the calls are
    /// unknown.
    /// </summary>
    public ServerCalls? RemoteCalls { get; init; }

    /// <summary>The calls that report an outage in their result instead of throwing. Null if there are none.</summary>
    public ServerCalls? ErrorResultCalls { get; init; }

    /// <summary>The methods that connect immediately, with the full names of their declaring or base types.</summary>
    public MemberGroup[] ConnectMethods { get; init; } = [];

    /// <summary>
    /// Full names, without arity, of the exceptions that remote calls can throw during an outage. Empty if unknown.
    /// </summary>
    public string[] Exceptions { get; init; } = [];

    /// <summary>Names of client members that make no remote call and return plain data.</summary>
    public string[] LocalMembers { get; init; } = [];

    /// <summary>Names of client members that make no remote call and return an object that is still the client.</summary>
    public string[] BuilderMembers { get; init; } = [];

    /// <summary>True if the synchronous methods of a client make no remote call.</summary>
    public bool IsAsyncOnly { get; init; }

    /// <summary>Simple names of the types in a fluent chain that starts at a URL and ends with a request.</summary>
    public string[] RequestBuilders { get; init; } = [];

    /// <summary>The interfaces through which code calls the clients of other libraries.</summary>
    public AbstractionModel[] Abstractions { get; init; } = [];

    /// <summary>The middleware that calls a service before the handlers of routes.</summary>
    public MiddlewareModel[] Middleware { get; init; } = [];

    /// <summary>Names of the methods that make an <c>HttpClient</c> call the server of the library before its own.</summary>
    public string[] HttpHandlerMethods { get; init; } = [];

    /// <summary>Names of the Boolean client members that are false while the server is unavailable.</summary>
    public string[] ConnectionStateProperties { get; init; } = [];

    /// <summary>Names of the enumeration members that, as an argument, make a remote call ignore its failure.</summary>
    public string[] FireAndForgetFlags { get; init; } = [];

    /// <summary>Names of the remote calls that only queue a message in memory, and so return during an outage.</summary>
    public string[] QueuingMethods { get; init; } = [];

    /// <summary>Names of the receive calls that throw during an outage. The others wait until the server is back.</summary>
    public string[] PollingMethods { get; init; } = [];

    /// <summary>
    /// The methods that run a command on whichever database their receiver uses, by declaring type and without the suffix "Async".
    /// Null if there are none.
    /// </summary>
    public ServerCalls? DatabaseCalls { get; init; }

    /// <summary>Names of the assemblies of databases that run in the process.</summary>
    public string[] EmbeddedDatabases { get; init; } = [];

    /// <summary>When the broker forgets a message that it has delivered. Null if that is unknown.</summary>
    public AcknowledgmentModel? Acknowledgment { get; init; }

    /// <summary>The members with which code waits until a majority of a cluster has stored a write.</summary>
    public MemberGroup[] MajorityAcknowledgments { get; init; } = [];

    /// <summary>The simple names of the types that take the acknowledgment mode, such as "majority", as a string.</summary>
    public string[] AcknowledgmentTypes { get; init; } = [];

    /// <summary>Names of the methods that take a lock, without the suffix "Async".</summary>
    public string[] LockMethods { get; init; } = [];

    /// <summary>Names of the enum members with which a write succeeds for only one caller, as a lock does.</summary>
    public string[] LockFlags { get; init; } = [];

    /// <summary>The enum members with which a read requires the primary.</summary>
    public string[] PrimaryFlags { get; init; } = [];

    /// <summary>Names of the methods that a replica can serve, without the suffix "Async".</summary>
    public string[] ReadMethods { get; init; } = [];

    /// <summary>
    /// Names of the methods that require the database when they are called on a context type of the application.
    /// </summary>
    public string[] ContextCalls { get; init; } = [];

    /// <summary>The methods that name a queue or topic.</summary>
    public MessageCall[] Messages { get; init; } = [];

    /// <summary>Identifiers and strings with which code requests replicated queues or topics.</summary>
    public string[] ReplicationNames { get; init; } = [];

    /// <summary>The names of the members with which code enables the retries of a database driver.</summary>
    public string[] RetryMembers { get; init; } = [];

    /// <summary>The generic methods that register an EF Core context whose transactions a framework begins.</summary>
    public string[] UnitOfWorkMethods { get; init; } = [];

    /// <summary>The identifiers with which code can disable those transactions.</summary>
    public string[] UnitOfWorkOptions { get; init; } = [];

    /// <summary>True if the library connects while the host starts, so the host cannot start without the server.</summary>
    public bool IsRequiredAtStartup { get; init; }

    /// <summary>How long an optional configuration provider waits for its server by default, in seconds; null if unknown.</summary>
    public int? StartupWaitSeconds { get; init; }

    /// <summary>Names of the setup methods that make the library connect while the host starts.</summary>
    public string[] ConnectAtStartupMethods { get; init; } = [];

    /// <summary>True if the library caches its first response, so only a newly started process requires the server.</summary>
    public bool IsCachedAfterFirstUse { get; init; }

    /// <summary>True if the client answers from memory and updates its data in the background.</summary>
    public bool RefreshesInBackground { get; init; }

    /// <summary>The call that can wait for the first update of such a client. Null if there is none.</summary>
    public InitialLoadModel? InitialLoad { get; init; }

    /// <summary>The outbox of a message bus. Null if it has none.</summary>
    public OutboxModel? Outbox { get; init; }

    /// <summary>The bus that the library provides, if it finds handlers by their names; otherwise null.</summary>
    public ConventionBusModel? ConventionBus { get; init; }

    /// <summary>Names of the methods with which the library declares its queues, with the default type of the broker.</summary>
    public string[] QueueDeclaringMethods { get; init; } = [];

    /// <summary>The registrations that give the library a store.</summary>
    public StoreModel[] Stores { get; init; } = [];

    /// <summary>
    /// The members that create a client from a list of independent servers, of which it requires a majority. A constructor has
    /// the name of its type. Null if there are none.
    /// </summary>
    public ServerCalls? MajorityClients { get; init; }

    /// <summary>The vendor whose API the library calls by default. Null if code supplies the address.</summary>
    public Vendor? Vendor { get; init; }

    /// <summary>The conventions that all clients of a cloud SDK share. Null for other libraries.</summary>
    public SdkModel? Sdk { get; init; }

    /// <summary>The default retries and timeouts. The first item that applies to the package version counts.</summary>
    public SdkDefaults[] Defaults { get; init; } = [];

    /// <summary>
    /// How long calls wait for a server that does not respond. The first item that applies to a program counts.
    /// </summary>
    public WaitModel[] Waits { get; init; } = [];

    /// <summary>The cases in which a client recovers late or never. Null if the recovery of the library is unknown.</summary>
    public RecoveryModel[]? Recoveries { get; init; }

    /// <summary>True if an outage of the server only slows the application down.</summary>
    public bool DegradesOnOutage { get; init; }

    /// <summary>Explains why the strength of the dependency is unknown. Null if the calls in the code determine it.</summary>
    public string? UnknownStrengthReason { get; init; }

    /// <summary>
    /// Simple names of the services that the <c>Add…</c> methods register. If empty, a registered client counts as used.
    /// </summary>
    public string[] Services { get; init; } = [];

    /// <summary>Simple names of other types whose members use the connection, such as a channel or a collection.</summary>
    public string[] DerivedClients { get; init; } = [];

    /// <summary>Names for the server that other packages use in the names of their types and methods.</summary>
    public string[] ProductNames { get; init; } = [];

    /// <summary>The Azure Functions and WebJobs attributes that connect to the server. Null if there are none.</summary>
    public FunctionBindings? FunctionBindings { get; init; }

    /// <summary>The registrations that make the library use a connection of the application.</summary>
    public SharedConnection[] SharedConnections { get; init; } = [];

    /// <summary>Names of the methods that add a health check for the server.</summary>
    public string[] HealthChecks { get; init; } = [];

    /// <summary>The health check that the library registers implicitly for its broker. Null if there is none.</summary>
    public ImplicitHealthCheck? ImplicitHealthCheck { get; init; }

    /// <summary>The in-process mediator that the library provides. Null if there is none.</summary>
    public MediatorModel? Mediator { get; init; }

    /// <summary>The application methods that the library invokes.</summary>
    public IReadOnlyList<EntryPointModel> EntryPoints { get; private set; } = [];

    /// <summary>The stores of the library that are lost with the process. Only <see cref="LibraryReader"/> sets them.</summary>
    public VolatileStore[] VolatileStores { get; set; } = [];

    /// <summary>True if the model says nothing about the calls of the library, so that they remain calls without a model.</summary>
    public bool HasOnlyVolatileStores { get; init; }

    /// <summary>Sets the members that refer back to the library. Only <see cref="LibraryReader"/> calls this, once.</summary>
    public void SetApisAndEntryPoints(IReadOnlyList<ClientApi> apis, IReadOnlyList<EntryPointModel> entryPoints)
    {
        Apis = apis;
        EntryPoints = entryPoints;
    }

    /// <summary>Returns true if an assembly or package is the library or depends on it.</summary>
    public bool MatchesPackage(string package) =>
        Array.Exists(Packages, word => package.IndexOf(word, StringComparison.OrdinalIgnoreCase) >= 0);
}

/// <summary>A method that names the queue or topic that it sends to or receives from.</summary>
/// <param name="Method">The method name. The same name with the suffix "Async" also matches.</param>
/// <param name="IsSent">True if the method sends.</param>
/// <param name="Parameters">Its leading parameters. The first one with a non-empty argument names the destination.</param>
internal sealed record MessageCall(string Method, bool IsSent, string[] Parameters);

/// <summary>A registration after which types of a library use a connection that is created elsewhere.</summary>
/// <param name="Methods">Names of the registration methods. A call that receives an address of its own does not count.</param>
/// <param name="Types">Simple names of the types that use the connection.</param>
/// <param name="Service">
/// The full name of the service that has the connection. Null for the context that a type argument names.
/// </param>
internal sealed record SharedConnection(string[] Methods, string[] Types, string? Service);

/// <summary>The triggers, inputs and outputs through which the Azure Functions host connects to a server.</summary>
/// <param name="Attributes">Simple names of the attributes, without their suffix.</param>
/// <param name="DefaultSetting">The setting that holds the address if an attribute names none. Null if there is none.</param>
/// <param name="IsRepeated">True if the host triggers a failed function again.</param>
internal sealed record FunctionBindings(string[] Attributes, string? DefaultSetting, bool IsRepeated);

/// <summary>A health check that a library adds without a call to <c>AddHealthChecks</c>.</summary>
/// <param name="Methods">Names of the registration methods that add it.</param>
/// <param name="Tags">The tags of the check.</param>
internal sealed record ImplicitHealthCheck(string[] Methods, string[] Tags);

/// <summary>
/// A library that dispatches messages to handlers in the same process. Type names are full names without arity.
/// </summary>
/// <param name="Dispatchers">The types that accept a message.</param>
/// <param name="Handlers">The interfaces of request handlers. The first type argument is the message.</param>
/// <param name="NotificationHandlers">The interfaces of notification handlers. The first type argument is the message.</param>
/// <param name="Behaviors">The interfaces of the pipeline steps that run around a request.</param>
/// <param name="HandlerMethods">Names of the methods that the mediator calls on handlers and behaviors.</param>
internal sealed record MediatorModel(
    string[] Dispatchers,
    string[] Handlers,
    string[] NotificationHandlers,
    string[] Behaviors,
    string[] HandlerMethods
);

/// <summary>The trigger of an entry point that a library invokes.</summary>
internal enum EntryPointKind
{
    /// <summary>Runs for each message or task that arrives from a server.</summary>
    Consumer,

    /// <summary>Runs on a schedule.</summary>
    Job,

    /// <summary>Runs continuously.</summary>
    Background,
}

/// <summary>Application methods that a library invokes. Either the base type or the attribute is set.</summary>
/// <param name="BaseType">Full name, without arity, of the base class or interface of the declaring class.</param>
/// <param name="Attribute">Full name of the attribute that marks the method or its class.</param>
/// <param name="Methods">Names of the invoked methods. Empty if the attribute marks the method itself.</param>
/// <param name="Kind">The trigger.</param>
internal sealed record EntryPointModel(string? BaseType, string? Attribute, string[] Methods, EntryPointKind Kind)
{
    /// <summary>
    /// The library that declares the entry point. A consumer requires its server, or any broker if it has none.
    /// </summary>
    public required Library Library { get; init; }

    /// <summary>True if the library runs failed work again by default.</summary>
    public bool IsRepeated { get; init; }

    /// <summary>Names of the setup methods that make the library run failed work again.</summary>
    public string[] RepeatedWith { get; init; } = [];

    /// <summary>Names of the members through which a job receives input. A later run does not repeat the work of such a job.</summary>
    public string[] InputMembers { get; init; } = [];
}
