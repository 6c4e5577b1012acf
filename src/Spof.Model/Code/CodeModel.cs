using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>
/// The result of analyzing the C# code of a repository: its projects, their dependencies and the code findings.
/// </summary>
public sealed record CodeModel
{
    public ImmutableArray<CodeProject> Projects { get; init; } = [];

    /// <summary>The solutions whose projects were read, relative to the scanned root, those of the root folder first.</summary>
    public ImmutableArray<string> Solutions { get; init; } = [];

    public ImmutableArray<CodeFinding> Findings { get; init; } = [];

    /// <summary>The findings that can be decided only when the deployment of the code is known.</summary>
    public ImmutableArray<DeferredFinding> DeferredFindings { get; init; } = [];

    /// <summary>The inputs that could not be read completely.</summary>
    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>The assumptions that the code analysis made, for example about findings that are accepted in code.</summary>
    public ImmutableArray<Premise> Assumptions { get; init; } = [];

    /// <summary>The domains that the projects list in <c>spof.internal_domains</c>.</summary>
    public ImmutableArray<string> InternalDomains { get; init; } = [];

    /// <summary>
    /// The catalog files in referenced NuGet packages that describe Kubernetes operators or Terraform modules.
    /// </summary>
    public ImmutableArray<ExternalCatalogFile> PackageCatalogs { get; init; } = [];
}

/// <summary>Specifies the kind of output that a project builds.</summary>
public enum ProjectKind
{
    Unknown,
    Web,
    Worker,
    Console,
    Library,
    Test,
    Client,
    AppHost,

    /// <summary>A program that builds or deploys other projects.</summary>
    Tool,
}

/// <summary>Represents a C# project.</summary>
public sealed record CodeProject
{
    /// <summary>
    /// The logical id: <c>code:&lt;assembly&gt;</c>, or <c>code:&lt;path without extension&gt;</c> if several projects have the
    /// same assembly name.
    /// </summary>
    public required string Id { get; init; }

    public required string AssemblyName { get; init; }

    public required string RootNamespace { get; init; }

    /// <summary>The project file, relative to the scanned root.</summary>
    public required string Path { get; init; }

    public ProjectKind Kind { get; init; }

    /// <summary>The paths of the directly referenced projects, relative to the scanned root.</summary>
    public ImmutableArray<string> References { get; init; } = [];

    /// <summary>The ids of the packages that the project file references.</summary>
    public ImmutableArray<string> Packages { get; init; } = [];

    /// <summary>The paths of the solutions that contain the project, relative to the scanned root.</summary>
    public ImmutableArray<string> Solutions { get; init; } = [];

    /// <summary>The dependencies of this project's own code. A deployable project also has those of its references.</summary>
    public ImmutableArray<CodeDependency> Dependencies { get; init; } = [];

    /// <summary>
    /// The IDs of the dependencies that the evaluation of this program replaced, or found only in branches that it never takes.
    /// </summary>
    public ImmutableArray<string> SupersededDependencies { get; init; } = [];

    /// <summary>For a deployed program, the IDs of the dependencies that <c>spof.yml</c> removes or makes soft.</summary>
    [JsonIgnore]
    public ImmutableArray<string> DeniedDependencies { get; init; } = [];

    /// <summary>The dependencies that the program registers only under some settings, and that no route or job calls.</summary>
    public ImmutableArray<ConditionalDependency> ConditionalDependencies { get; init; } = [];

    /// <summary>The comparisons of settings in which case matters. Empty in a result read from a file.</summary>
    [JsonIgnore]
    public ImmutableArray<OrdinalComparison> OrdinalComparisons { get; init; } = [];

    /// <summary>The code that the program runs, limited to the files with findings. Used only to confirm those findings.</summary>
    [JsonIgnore]
    public ReachedCode ReachedCode { get; init; } = ReachedCode.Unknown;

    /// <summary>The in-process state that the project's code holds.</summary>
    public ImmutableArray<StateHolder> State { get; init; } = [];

    /// <summary>
    /// The routes, consumers and jobs of the program with their dependencies, sorted by name. Empty for a library, whose code
    /// is attributed to the programs that reference it.
    /// </summary>
    public ImmutableArray<ProgramEntry> Entries { get; init; } = [];

    /// <summary>In a JSON result, the steps that <see cref="ProgramEntryDependency.Via"/> refers to; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<Evidence>? CallSites { get; init; }

    /// <summary>The queues, topics and message types that a program and its libraries use. Empty for a library.</summary>
    public ImmutableArray<MessageUse> Messages { get; init; } = [];

    /// <summary>The facts that decide whether the program can pass a probe; null if it is not known to be a web server.</summary>
    public WebServer? WebServer { get; init; }

    /// <summary>True for a program whose code refers to RabbitMQ's replicated queues.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool UsesQuorumQueues { get; init; }

    /// <summary>The call that makes the program a YARP gateway; null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Evidence? ReverseProxy { get; init; }

    /// <summary>
    /// The first endpoint that a gateway handles itself; null if there is none or the program is not a gateway.
    /// </summary>
    public Evidence? OwnEndpoint { get; init; }

    /// <summary>The first SignalR or Blazor Server endpoint that needs session affinity; null if there is none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Evidence? AffinityEndpoint { get; init; }

    /// <summary>Examples of the code that may rely on being the only process; empty unless the scan is one of <c>spof fix</c>.</summary>
    [JsonIgnore]
    public ImmutableArray<ProcessLocalUse> ProcessLocalUses { get; init; } = [];

    /// <summary>The configuration files (<c>appsettings*.json</c>, <c>{App}.settings*.json</c>), base file first.</summary>
    public ImmutableArray<ConfigurationFile> Configuration { get; init; } = [];

    /// <summary>The prefixes that the code removes from environment variables, such as "Shop_"; null if there are none.</summary>
    public ImmutableArray<string>? VariablePrefixes { get; init; }

    /// <summary>True if the code turns on the clustering of Quartz.NET, so that only one instance runs each job.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool UsesQuartzClustering { get; init; }

    /// <summary>The statistics that show how completely the project was loaded.</summary>
    public LoadQuality Load { get; init; } = new();
}

/// <summary>Describes how completely a project was loaded.</summary>
public sealed record LoadQuality
{
    /// <summary>The <see cref="Loader"/> of a library that was decompiled from a package.</summary>
    public const string PackageLoader = "package";

    /// <summary>The loader that read the project: "source", "exact", "binlog" or "package".</summary>
    public string Loader { get; init; } = "source";

    /// <summary>
    /// The reason why the project was read from source despite --exact or --binlog, such as "the SDK cannot evaluate the
    /// project"; otherwise null.
    /// </summary>
    public string? LoaderReason { get; init; }

    /// <summary>The number of C# files.</summary>
    public int Files { get; init; }

    /// <summary>The number of packages whose assemblies were found.</summary>
    public int PackagesResolved { get; init; }

    /// <summary>
    /// The referenced packages, as <c>id/version</c>, that were found in the output of the project's NuGet restore
    /// (<c>project.assets.json</c>), which also lists their dependencies. Empty if the loader is not "source".
    /// </summary>
    public ImmutableArray<string> PackagesRestored { get; init; } = [];

    /// <summary>
    /// The packages, with their dependencies, that were not restored for this project but are in the machine's NuGet folder in
    /// exactly the requested version, as <c>id/version</c>.
    /// </summary>
    public ImmutableArray<string> PackagesLocal { get; init; } = [];

    /// <summary>The names of packages that are not restored and for which the tool has no reference assemblies.</summary>
    public ImmutableArray<string> PackagesMissing { get; init; } = [];

    /// <summary>The names of packages that are not restored and for which the tool's reference assemblies are used.</summary>
    public ImmutableArray<string> PackagesStubbed { get; init; } = [];

    /// <summary>The IDs of the packages that were found, including indirect ones; null in a stored result.</summary>
    [JsonIgnore]
    public IReadOnlyList<string>? AllFoundPackageIds { get; init; }

    /// <summary>The IDs of the missing packages, including indirect and replaced ones; null in a stored result.</summary>
    [JsonIgnore]
    public IReadOnlyList<string>? AllMissingPackageIds { get; init; }

    /// <summary>The number of calls that were examined because their method name suggests a call to another service.</summary>
    public int Candidates { get; init; }

    /// <summary>The number of examined calls that were bound to a symbol.</summary>
    public int Bound { get; init; }

    /// <summary>
    /// The number of unbound calls that were matched by their name, their arguments and the file's using directives.
    /// </summary>
    public int MatchedByName { get; init; }

    /// <summary>The number of examined calls that could be neither bound nor matched by name.</summary>
    [JsonIgnore]
    public int Unknown => Candidates - Bound - MatchedByName;
}

/// <summary>The technology ids that the analysis treats specially. Library models define further ids.</summary>
public static class TechnologyIds
{
    public const string Http = "http";
    public const string Grpc = "grpc";
    public const string SqlServer = "sqlServer";
    public const string PostgreSql = "postgreSql";
    public const string Redis = "redis";

    /// <summary>
    /// The prefix for calls through the Dapr sidecar. The name of the building block follows, spelled as in a Dapr component
    /// type. The host in the address of such a call is the name of the component, app or actor.
    /// </summary>
    public const string DaprPrefix = "dapr.";
    public const string DaprApp = DaprPrefix + "invoke";
    public const string DaprActor = DaprPrefix + "actor";
    public const string DaprActorState = DaprPrefix + "actorState";
    public const string DaprWorkflow = DaprPrefix + "workflow";
    public const string DaprScheduler = DaprPrefix + "scheduler";
    public const string DaprPubSub = DaprPrefix + "pubsub";
}

/// <summary>A server that a catalog declares.</summary>
/// <param name="Product">The product name that reports show.</param>
/// <param name="Kind">The kind of component that runs it.</param>
public sealed record CustomServer(string Product, ComponentKind Kind);

/// <summary>A dependency in code: a client, a connection or a registration.</summary>
public sealed record CodeDependency
{
    /// <summary>The suffix of the ID of a dependency that represents the use of a client at startup.</summary>
    public const string StartupIdSuffix = "@start";

    /// <summary>The suffix of the ID of a dependency that represents a call whose failure ends the process.</summary>
    public const string CrashIdSuffix = "@crash";

    /// <summary>The reason why the strength of a client is unknown until a call of it is found.</summary>
    public const string UnreachedReason = "no route or job is known to call it, but a library may";

    /// <summary>The logical id: <c>code:&lt;assembly&gt;/&lt;client or type&gt;</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of server, such as "http", "postgreSql" or "rabbitMq". See <see cref="Model.TechnologyIds"/>.</summary>
    public required string Technology { get; init; }

    /// <summary>The server that a custom library model declares. Null for a built-in technology.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CustomServer? CustomServer { get; init; }

    /// <summary>
    /// The name of the typed client, named client or context type, or of the type that creates an ad hoc client.
    /// </summary>
    public required string Name { get; init; }

    /// <summary>The opaque IDs by which findings refer to the client. All dependencies of one client share one of them.</summary>
    public ImmutableArray<string> ClientIds { get; init; } = [];

    /// <summary>The address that the client connects to.</summary>
    public required CodeAddress Address { get; init; }

    /// <summary>The retries, timeouts and other resilience measures of the client.</summary>
    public Resilience Resilience { get; init; } = new();

    /// <summary>The effect of an outage if no entry point calls the client. <see cref="ProgramEntry.Needs"/> has that of each call.</summary>
    public DependencyStrength Strength { get; init; } = DependencyStrength.Unknown;

    /// <summary>
    /// The ids of the dependencies in this project for which this one is the fallback. <see cref="Strength"/> then describes
    /// what happens when the fallback also fails: hard means that the caller fails when both are unavailable.
    /// </summary>
    public ImmutableArray<string> AlternativeTo { get; init; } = [];

    /// <summary>
    /// The addresses of the independent servers of which the client requires a majority; null for a client of one server.
    /// <see cref="Address"/> is then the first of them.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<CodeAddress>? MajorityOf { get; init; }

    /// <summary>
    /// True if a new instance must read from the server, so that connecting in the background does not help it. Used only to
    /// build the graph.
    /// </summary>
    [JsonIgnore]
    public bool IsReadAtStartup { get; init; }

    /// <summary>Whether the code reads from the dependency, writes to it, or both.</summary>
    public AccessModes Access { get; init; } = AccessModes.Both;

    /// <summary>The phases in which the dependency is used. <c>Startup</c> alone means that it is not used later.</summary>
    public UsagePhases Phase { get; init; } = UsagePhases.Request;

    /// <summary>True if a gateway needs it only for requests that it handles itself, not for those that it forwards.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfOwnEndpoints { get; init; }

    /// <summary>True if the client is configured to connect only to the named member of a cluster.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDirect { get; init; }

    /// <summary>The code that may call the client.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public ClientCallers Callers { get; init; }

    /// <summary>The flaw in the code that causes the dependency; usually null. Used only to build the graph.</summary>
    [JsonIgnore]
    public Weakness? Weakness { get; init; }

    /// <summary>The cloud region that the code specifies for a client without an address; otherwise null.</summary>
    public string? Region { get; init; }

    /// <summary>True if the client waits until a majority of its cluster has stored a write.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WaitsForMajority { get; init; }

    /// <summary>True if a value that is unknown decides whether the client waits for a majority.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayWaitForMajority { get; init; }

    /// <summary>
    /// The configuration sections that an Aspire integration reads, highest precedence first; null for any other client.
    /// </summary>
    public ImmutableArray<string>? Sections { get; init; }

    /// <summary>
    /// The locations in code: first the registration or construction, then the call sites. If only the calls name the host,
    /// they come first.
    /// </summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    /// <summary>Relevant facts that the code does not show, such as the strength of an unused registration.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>Returns the setting or the host of its address, or else the name of the client.</summary>
    public string GetAddressName() => Address.Key ?? Address.Endpoints.FirstOrDefault()?.Host ?? Name;

    /// <summary>Returns the dependency with an unknown strength, and the reason as a clause.</summary>
    public CodeDependency WithUnknownStrength(string reason) =>
        this with
        {
            Strength = DependencyStrength.Unknown,
            Unknowns = [new(UnknownFact.StrengthSubject, reason, Evidence.FirstOrDefault()?.At)],
        };
}

/// <summary>Specifies which code may call a client, besides the calls in the call graph.</summary>
public enum ClientCallers
{
    /// <summary>A package may call it, for example after it has resolved the client from the container.</summary>
    Any,

    /// <summary>Only the program's own code calls it.</summary>
    Known,

    /// <summary>No call of it was found, so only an unresolved call can reach it.</summary>
    Unresolved,

    /// <summary>All its calls are in classes that nothing creates.</summary>
    None,
}

/// <summary>Specifies the source of an address in code.</summary>
public enum AddressOrigin
{
    Unknown,

    /// <summary>A literal or constant in the code.</summary>
    Literal,

    /// <summary>
    /// A configuration key, read by indexer, GetValue, GetSection, GetConnectionString or a bound options class.
    /// </summary>
    ConfigurationKey,

    /// <summary>An environment variable read directly.</summary>
    EnvironmentVariable,

    /// <summary>A logical name that service discovery or the platform's DNS resolves.</summary>
    ServiceDiscovery,
}

/// <summary>The address of a dependency as the code specifies it.</summary>
public sealed record CodeAddress
{
    public AddressOrigin Origin { get; init; }

    /// <summary>The configuration key with ':' separators, or the name of the environment variable.</summary>
    public string? Key { get; init; }

    /// <summary>The hosts in the code itself: in a literal, or in the default value of a configuration read.</summary>
    public ImmutableArray<EndpointAddress> Endpoints { get; init; } = [];

    /// <summary>The key that is read if this one is not set; null if there is none.</summary>
    public CodeAddress? Otherwise { get; init; }

    /// <summary>The reason why the address is unknown; null if it is known.</summary>
    public string? UnknownReason { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>Represents one host of an address. It never contains user names, passwords or keys.</summary>
/// <param name="Host">The host name or IP address, in lower case, without brackets or a trailing dot.</param>
/// <param name="Port">The port; null if none is specified.</param>
/// <param name="Scheme">The URI scheme; null if none is specified.</param>
/// <param name="Path">The URI path; null if it is empty or "/".</param>
/// <param name="Database">The database name; null if none is specified.</param>
public sealed record EndpointAddress(
    string Host,
    int? Port = null,
    string? Scheme = null,
    string? Path = null,
    string? Database = null
)
{
    public override string ToString()
    {
        var scheme = Scheme is null ? "" : Scheme + "://";
        var port = Port is null ? "" : ":" + Port;
        var database = Database is null ? "" : $" (database {Database})";
        return scheme + Host + port + Path + database;
    }
}

/// <summary>The resilience measures that apply to a call when its target is unavailable.</summary>
public sealed record Resilience
{
    /// <summary>Gets the defaults of a request that YARP forwards: one attempt, with an activity timeout of 100 s.</summary>
    public static Resilience YarpDefaults { get; } =
        new()
        {
            HasRetry = false,
            HasTimeout = true,
            TimeoutSeconds = 100,
            TotalSeconds = 100,
            DefaultLimit = "YARP ActivityTimeout",
        };

    /// <summary>Whether failed calls are retried; null if the code does not show it.</summary>
    public bool? HasRetry { get; init; }

    /// <summary>Whether the call has a timeout; null if the code does not show it.</summary>
    public bool? HasTimeout { get; init; }

    /// <summary>Whether the call has a circuit breaker; null if the code does not show it.</summary>
    public bool? HasCircuitBreaker { get; init; }

    /// <summary>Whether the call is hedged; null if the code does not show it.</summary>
    public bool? HasHedging { get; init; }

    /// <summary>Whether a fallback strategy, a default value in a catch block, a cache or a queue handles a failure.</summary>
    public bool? HasFallback { get; init; }

    /// <summary>The number of retries; null if the code neither specifies nor implies it.</summary>
    public int? Retries { get; init; }

    /// <summary>The retries per call that a retry budget allows when many calls fail; null without a retry budget.</summary>
    public double? RetryRatio { get; init; }

    /// <summary>The sum of the delays between the attempts, in seconds; 0 if there are none or they are unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public double RetryDelaySeconds { get; init; }

    /// <summary>The timeout of one attempt, in seconds; null if the code neither specifies nor implies it.</summary>
    public double? TimeoutSeconds { get; init; }

    /// <summary>
    /// The maximum time in seconds until the caller gets a response or gives up, including all attempts and the
    /// <see cref="RetryDelaySeconds"/>; null if unknown.
    /// </summary>
    public double? TotalSeconds { get; init; }

    /// <inheritdoc cref="ProgramEntryDependency.FailsOnTimeout"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FailsOnTimeout { get; init; }

    /// <summary>True if the call is known to have no timeout.</summary>
    public bool IsUnlimited { get; init; }

    /// <summary>
    /// The documented default that applies because no timeout is set, such as "HttpClient.Timeout"; otherwise null.
    /// </summary>
    public string? DefaultLimit { get; init; }

    /// <summary>
    /// The cases in which the client keeps failing after its server is available again. Empty if it recovers by itself, and
    /// null if that is unknown.
    /// </summary>
    public ImmutableArray<RecoveryDelay>? RecoveryDelays { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>Specifies whether a dependency is used for reads, writes or both.</summary>
[Flags]
public enum AccessModes
{
    Read = 1,
    Write = 2,
    Both = Read | Write,
}

/// <summary>Specifies the phases of a program's lifetime in which a dependency is used.</summary>
[Flags]
public enum UsagePhases
{
    Startup = 1,
    Request = 2,
    Background = 4,
}

/// <summary>Represents code that may rely on being the only process, although no rule reports it.</summary>
/// <param name="Description">A noun phrase with its article, such as "a timer".</param>
/// <param name="At">The start of the code.</param>
/// <param name="IsRequestMemory">True for memory that requests write and read, so that their answers show it.</param>
public sealed record ProcessLocalUse(string Description, SourcePosition At, bool IsRequestMemory);

/// <summary>Represents state that exists only in the memory of one process.</summary>
/// <param name="Id">The logical id: <c>code:&lt;assembly&gt;/&lt;type&gt;</c>.</param>
/// <param name="Name">The type and member, such as <c>CartStore._carts</c>.</param>
/// <param name="Description">A description of the content, such as "Dictionary&lt;string, Cart&gt;".</param>
/// <param name="IsCritical">False if no request is known to write the state, if its loss does no harm, or if it cannot be moved to a store.</param>
/// <param name="Evidence">The declaration, one write and one read.</param>
public sealed record StateHolder(string Id, string Name, string Description, bool IsCritical, ImmutableArray<Evidence> Evidence)
{
    /// <summary>
    /// The assemblies whose code registers the type that holds the state. The state belongs to a program only if the program
    /// includes one of them. If the list is empty, there is no such restriction.
    /// </summary>
    public ImmutableArray<string> RegisteredBy { get; init; } = [];

    /// <summary>True if the state exists only if a setting selects its class instead of another, and no deployment is known to do so.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAlternative { get; init; }

    /// <summary>A route or handler that writes the state; null if it is unknown.</summary>
    public string? Writer { get; init; }

    /// <summary>A route or handler that later reads the state; null if it is unknown.</summary>
    public string? Reader { get; init; }

    /// <summary>True if a restart does no lasting harm, so that only a second instance can.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsShortLived { get; init; }
}

/// <summary>A finding of a code rule (SPOF1xxx to 5xxx).</summary>
/// <param name="RuleId">The id of the rule.</param>
/// <param name="Level">The severity that the rule assigned.</param>
/// <param name="Message">The problem, in one self-contained sentence.</param>
/// <param name="Fix">The recommended fix.</param>
/// <param name="NodeId">The logical id of the subject, which is the third party or client if there is one.</param>
/// <param name="ProjectId">The id of the first project that compiles the file.</param>
/// <param name="Evidence">The locations, the primary one first.</param>
/// <param name="Properties">
/// Additional data, under the keys dependencyKind, host, category, clientName and configKey if their values were determined.
/// If several projects compile the file, the key projects lists them.
/// </param>
public sealed record CodeFinding(
    string RuleId,
    FindingLevel Level,
    string Message,
    string Fix,
    string NodeId,
    string ProjectId,
    ImmutableArray<Evidence> Evidence,
    ImmutableSortedDictionary<string, string> Properties
)
{
    /// <summary>
    /// The key in <see cref="Properties"/> that is present if the user configured the severity. Such a severity is not raised
    /// or lowered later, when the deployment is taken into account.
    /// </summary>
    public const string ConfiguredSeverityProperty = "levelStated";

    /// <summary>How a scan treats the findings of its rule.</summary>
    public RuleTraits Rule { get; init; } = RuleTraits.Default;

    /// <summary>One of the <see cref="CodeDependency.ClientIds"/> of its client; null if it names none.</summary>
    public string? ClientId { get; init; }

    /// <summary>The first sentence of the <see cref="Statement"/>.</summary>
    public string Problem { get; init; } = Message;

    /// <summary>The sentence that ends the message if it fits; null if there is none.</summary>
    public string? Action { get; init; }

    /// <summary>The sentences of the <see cref="Statement"/> that follow the problem; null if there are none.</summary>
    public string? Consequence { get; init; }

    /// <summary>The problem and its consequence, without the action. The message omits a consequence that does not fit.</summary>
    public string Statement { get; init; } = Message;

    /// <summary>True if the code works only with a single instance, but the deployment runs several.</summary>
    [JsonIgnore]
    public bool IsReplicated { get; init; }

    /// <summary>What makes the finding uncertain or limits its harm in the code, as a clause; null if nothing does.</summary>
    public string? Caveat { get; init; }

    /// <summary>The reason why the deployment removes the risk, as a clause; null if it does not.</summary>
    [JsonIgnore]
    public string? Mitigation { get; init; }

    /// <summary>True if its files may be on a volume that the instances share. They cannot share a database file.</summary>
    [JsonIgnore]
    public bool IsOnSharedVolume { get; init; }

    /// <summary>The risk acceptance that is declared in code; null if there is none.</summary>
    public DeclaredAcceptance? Stated { get; init; }

    /// <summary>Returns the result of the same rule with the text for one deployment.</summary>
    internal CodeFinding WithText(RuleMessage text) =>
        this with
        {
            Problem = text.Problem,
            Consequence = text.Consequence,
            Action = text.Action,
            Statement = text.FormatStatement(),
            Message = text.Format(keepsConsequence: IsReplicated),
        };
}
