using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>What reading the C# side of a repository gave: projects, what they depend on, and what the code rules say.</summary>
public sealed record CodeModel
{
    public ImmutableArray<CodeProject> Projects { get; init; } = [];

    /// <summary>The solutions whose projects were read, relative to the scanned root, those of the root folder first.</summary>
    public ImmutableArray<string> Solutions { get; init; } = [];

    public ImmutableArray<CodeFinding> Findings { get; init; } = [];

    /// <summary>What code rules leave to those who know how the code is deployed.</summary>
    public ImmutableArray<OpenFinding> OpenFindings { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>What reading took for granted, such as findings that the code itself accepts.</summary>
    public ImmutableArray<Assumption> Assumptions { get; init; } = [];

    /// <summary>The domains that the projects list in <c>spof.internal_domains</c>.</summary>
    public ImmutableArray<string> InternalDomains { get; init; } = [];

    /// <summary>The catalogs of referenced packages that have models of operators or Terraform modules.</summary>
    public ImmutableArray<CatalogueText> PackageCatalogues { get; init; } = [];

    public static CodeModel Empty { get; } = new();
}

/// <summary>What a project builds.</summary>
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

    /// <summary>A program that builds or deploys the others.</summary>
    Tool,
}

/// <summary>One C# project.</summary>
public sealed record CodeProject
{
    /// <summary>Logical id, <c>code:&lt;assembly&gt;</c>; where several projects build that assembly, <c>code:&lt;path without extension&gt;</c>.</summary>
    public required string Id { get; init; }

    public required string AssemblyName { get; init; }

    public required string RootNamespace { get; init; }

    /// <summary>The project file, relative to the scanned root.</summary>
    public required string Path { get; init; }

    public ProjectKind Kind { get; init; }

    /// <summary>Paths of the projects that it references directly, relative to the scanned root.</summary>
    public ImmutableArray<string> References { get; init; } = [];

    /// <summary>Ids of the packages that its project file references.</summary>
    public ImmutableArray<string> Packages { get; init; } = [];

    /// <summary>Paths of the solutions that list it, relative to the scanned root.</summary>
    public ImmutableArray<string> Solutions { get; init; } = [];

    /// <summary>The dependencies of this project's own code. A deployable project also has those of its references.</summary>
    public ImmutableArray<CodeDependency> Dependencies { get; init; } = [];

    /// <summary>
    /// The IDs of dependencies of referenced projects that do not apply to this program, because its own
    /// <see cref="Dependencies"/> describe the same clients with their addresses.
    /// </summary>
    public ImmutableArray<string> SupersededDependencies { get; init; } = [];

    /// <summary>The dependencies that no entry calls and that the program registers only under some settings.</summary>
    public ImmutableArray<ConditionalDependency> ConditionalDependencies { get; init; } = [];

    public ImmutableArray<StateHolder> State { get; init; } = [];

    /// <summary>
    /// Its routes, consumers and jobs with their dependencies, sorted by name. Empty for a library, whose code runs in its
    /// programs.
    /// </summary>
    public ImmutableArray<ProgramEntry> Entries { get; init; } = [];

    /// <summary>The queues, topics and message types that a program and its libraries use. Empty for a library.</summary>
    public ImmutableArray<MessageUse> Messages { get; init; } = [];

    /// <summary>True for a program whose code refers to RabbitMQ's replicated queues.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AsksForQuorumQueues { get; init; }

    /// <summary>The first endpoint that a gateway handles itself; null if there is none or the program is not a gateway.</summary>
    public Evidence? OwnEndpoint { get; init; }

    /// <summary>Values of its configuration files (<c>appsettings*.json</c>, <c>{App}.settings*.json</c>), base first.</summary>
    public ImmutableArray<ConfigurationFile> Configuration { get; init; } = [];

    public LoadQuality Load { get; init; } = new();
}

/// <summary>How well a project could be loaded.</summary>
public sealed record LoadQuality
{
    /// <summary>The loader that read it: source, exact or binlog.</summary>
    public string Loader { get; init; } = "source";

    /// <summary>
    /// The reason why it was read from source despite --exact or --binlog, such as "the SDK cannot evaluate the project";
    /// otherwise null.
    /// </summary>
    public string? LoaderReason { get; init; }

    public int Files { get; init; }

    /// <summary>Packages whose assemblies were found.</summary>
    public int PackagesResolved { get; init; }

    /// <summary>
    /// The referenced packages that the project's own restore chose, as <c>id/version</c>. Its assets file lists their dependencies.
    /// Empty if the loader is not "source".
    /// </summary>
    public ImmutableArray<string> PackagesRestored { get; init; } = [];

    /// <summary>
    /// The packages, with their dependencies, that were not restored for this project but are in the machine's NuGet folder in exactly
    /// the requested version, as <c>id/version</c>.
    /// </summary>
    public ImmutableArray<string> PackagesLocal { get; init; } = [];

    /// <summary>The names of packages that are not restored and for which the tool has no reference assemblies.</summary>
    public ImmutableArray<string> PackagesMissing { get; init; } = [];

    /// <summary>The names of packages that are not restored and for which the tool's reference assemblies are used.</summary>
    public ImmutableArray<string> PackagesStubbed { get; init; } = [];

    /// <summary>The number of calls that were examined because of their name.</summary>
    public int Candidates { get; init; }

    /// <summary>The number of examined calls that were bound to a symbol.</summary>
    public int Bound { get; init; }

    /// <summary>The number of unbound calls that were matched by their name, their arguments and the file's using directives.</summary>
    public int MatchedByName { get; init; }

    /// <summary>Calls that may name an endpoint and tell nothing.</summary>
    [JsonIgnore]
    public int Unknown => Candidates - Bound - MatchedByName;
}

/// <summary>Names of what a client talks to that code here tells apart. Each server that a library is known for has one; there are more than these.</summary>
public static class Technology
{
    public const string Http = "http";
    public const string Grpc = "grpc";
    public const string SqlServer = "sqlServer";
    public const string PostgreSql = "postgreSql";
    public const string Redis = "redis";

    /// <summary>
    /// A call through the sidecar of Dapr, followed by the building block as the type of a component begins with it. The host of its address is the name of the
    /// component, app or actor.
    /// </summary>
    public const string Dapr = "dapr.";
    public const string DaprApp = Dapr + "invoke";
    public const string DaprActor = Dapr + "actor";
    public const string DaprActorState = Dapr + "actorState";
    public const string DaprWorkflow = Dapr + "workflow";
    public const string DaprScheduler = Dapr + "scheduler";
    public const string DaprPubSub = Dapr + "pubsub";
}

/// <summary>A server that a catalog declares.</summary>
/// <param name="Product">The product name that reports show.</param>
/// <param name="Kind">The kind of component that runs it.</param>
public sealed record CustomServer(string Product, ComponentKind Kind);

/// <summary>A dependency in code: a client, a connection or a registration.</summary>
public sealed record CodeDependency
{
    /// <summary>Logical id, <c>code:&lt;assembly&gt;/&lt;client or type&gt;</c>.</summary>
    public required string Id { get; init; }

    /// <summary>What kind of thing the client talks to, such as "http", "postgreSql" or "rabbitMq"; see <see cref="Model.Technology"/>.</summary>
    public required string Technology { get; init; }

    /// <summary>The server that a custom library model declares. Null for a built-in technology.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CustomServer? CustomServer { get; init; }

    /// <summary>Name of the client: typed client, named client, context type, or the containing type of an ad-hoc client.</summary>
    public required string Name { get; init; }

    public required CodeAddress Address { get; init; }

    public Resilience Resilience { get; init; } = new();

    public Strength Strength { get; init; } = Strength.Unknown;

    /// <summary>
    /// Ids of the dependencies in this project for which this one is the fallback. Its strength describes what happens when
    /// it also fails: hard means that the caller fails when this one and one of those are unavailable.
    /// </summary>
    public ImmutableArray<string> AlternativeTo { get; init; } = [];

    public Access Access { get; init; } = Access.Both;

    /// <summary>Only <c>Startup</c> if it is used only at startup; both flags if it is also used later.</summary>
    public Phase Phase { get; init; } = Phase.Request;

    /// <summary>True if a gateway needs it only for requests that it handles itself, not for those that it forwards.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfOwnEndpoints { get; init; }

    /// <summary>True if the client is configured to connect only to the named member of a cluster.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDirect { get; init; }

    /// <summary>The configuration sections that an Aspire integration reads, highest precedence first; null for any other client.</summary>
    public ImmutableArray<string>? Sections { get; init; }

    /// <summary>
    /// The locations in code: first the registration or construction, then the call sites. If only the calls name the host,
    /// they come first.
    /// </summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    /// <summary>Relevant facts that the code does not show, such as the strength of an unused registration.</summary>
    public ImmutableArray<Unknown> Unknowns { get; init; } = [];
}

/// <summary>Where an address comes from.</summary>
public enum AddressOrigin
{
    Unknown,

    /// <summary>A literal or constant in the code.</summary>
    Literal,

    /// <summary>A configuration key, read by indexer, GetValue, GetSection, GetConnectionString or a bound options class.</summary>
    ConfigurationKey,

    /// <summary>An environment variable read directly.</summary>
    EnvironmentVariable,

    /// <summary>A logical name that service discovery or the platform's DNS resolves.</summary>
    ServiceDiscovery,
}

/// <summary>The address of a dependency as the code states it.</summary>
public sealed record CodeAddress
{
    public AddressOrigin Origin { get; init; }

    /// <summary>Configuration key with ':' separators, or the name of the environment variable.</summary>
    public string? Key { get; init; }

    /// <summary>The hosts in the code itself: in a literal, or in the default value of a configuration read.</summary>
    public ImmutableArray<EndpointAddress> Endpoints { get; init; } = [];

    /// <summary>The key that is read if this one is not set; null if there is none.</summary>
    public CodeAddress? Otherwise { get; init; }

    /// <summary>Why the address is not known.</summary>
    public string? UnknownReason { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>One host of an address; never carries user names, passwords or keys.</summary>
/// <param name="Host">Host name or address, lower case, without brackets or a trailing dot.</param>
/// <param name="Port">Port when stated.</param>
/// <param name="Scheme">URI scheme when stated.</param>
/// <param name="Path">Path of a URI when it is longer than "/".</param>
/// <param name="Database">Database name when stated.</param>
public sealed record EndpointAddress(
    string Host,
    int? Port = null,
    string? Scheme = null,
    string? Path = null,
    string? Database = null
)
{
    public override string ToString() =>
        (Scheme is null ? "" : Scheme + "://")
        + Host
        + (Port is null ? "" : ":" + Port)
        + Path
        + (Database is null ? "" : $" (database {Database})");
}

/// <summary>The resilience measures that apply to a call when its target is unavailable.</summary>
public sealed record Resilience
{
    /// <summary>Null when the code does not show it.</summary>
    public bool? HasRetry { get; init; }

    public bool? HasTimeout { get; init; }

    public bool? HasCircuitBreaker { get; init; }

    public bool? HasHedging { get; init; }

    /// <summary>Whether there is a fallback: a fallback strategy, a caught exception with a default value, a cached value or a queue.</summary>
    public bool? HasFallback { get; init; }

    /// <summary>Number of retries when the code states or implies it.</summary>
    public int? Retries { get; init; }

    /// <summary>Retries for each call that a retry budget allows when many fail; null without one.</summary>
    public double? RetryRatio { get; init; }

    /// <summary>Timeout of one attempt in seconds when the code states or implies it.</summary>
    public double? TimeoutSeconds { get; init; }

    /// <summary>
    /// The maximum time in seconds until the caller gets a response or gives up, including all attempts but not the delays
    /// between them; null if unknown.
    /// </summary>
    public double? TotalSeconds { get; init; }

    /// <summary>True if the call is known to have no timeout.</summary>
    public bool IsUnlimited { get; init; }

    /// <summary>The documented default that applies because no timeout is set, such as "HttpClient.Timeout"; otherwise null.</summary>
    public string? DefaultLimit { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>What happens to the caller when the dependency is unavailable.</summary>
public enum Strength
{
    Unknown,

    /// <summary>The caller fails.</summary>
    Hard,

    /// <summary>The caller goes on with less: a local substitute, fire-and-forget, telemetry.</summary>
    Soft,
}

[Flags]
public enum Access
{
    Read = 1,
    Write = 2,
    Both = Read | Write,
}

[Flags]
public enum Phase
{
    Startup = 1,
    Request = 2,
    Background = 4,
}

/// <summary>State that lives in one process and has no other copy.</summary>
/// <param name="Id">Logical id, <c>code:&lt;assembly&gt;/&lt;type&gt;</c>.</param>
/// <param name="Name">Type and member, such as <c>CartStore._carts</c>.</param>
/// <param name="Description">What it holds, such as "Dictionary&lt;string, Cart&gt;".</param>
/// <param name="IsCritical">True for tier A of the definition in <c>docs/rules/SPOF4001.md</c>.</param>
/// <param name="Evidence">Declaration, one insertion, one removal.</param>
public sealed record StateHolder(string Id, string Name, string Description, bool IsCritical, ImmutableArray<Evidence> Evidence)
{
    /// <summary>A program has this state only if it runs one of these assemblies; empty if every program with its project has it.</summary>
    public ImmutableArray<string> RegisteredBy { get; init; } = [];
}

/// <summary>A finding of a code rule (SPOF1xxx to 5xxx).</summary>
/// <param name="RuleId">Rule id.</param>
/// <param name="Level">The severity that the rule assigned.</param>
/// <param name="Message">What is wrong, in one sentence that stands alone.</param>
/// <param name="Fix">What to do.</param>
/// <param name="NodeId">Logical id of what it is about; of the third party or client where there is one.</param>
/// <param name="ProjectId">The project it was found in; of several that compile the same file, the first.</param>
/// <param name="Evidence">The locations, the primary one first.</param>
/// <param name="Properties">dependencyKind, host, category, clientName, configKey as far as known; projects where several compile the file.</param>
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
    /// <summary>Property of a finding whose severity the user has set, so that nothing that is known of the system changes it.</summary>
    public const string LevelStated = "levelStated";

    /// <summary>True where the code suits one instance alone, and several run.</summary>
    [JsonIgnore]
    public bool IsReplicated { get; init; }

    /// <summary>True where only app hosts and clusters run the code, and none of them has a probe that asks a path.</summary>
    [JsonIgnore]
    public bool IsUnprobed { get; init; }

    /// <summary>The reason why the deployment removes the risk, as a clause; null if it does not.</summary>
    [JsonIgnore]
    public string? Mitigation { get; init; }

    /// <summary>The risk acceptance that is declared in code; null if there is none.</summary>
    public StatedAcceptance? Stated { get; init; }
}
