using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies the kind of trigger that starts work in a program.</summary>
public enum EntryKind
{
    /// <summary>An HTTP route: <c>GET /orders/{id}</c>.</summary>
    Route,

    /// <summary>A gRPC method: <c>grpc Orders/Place</c>.</summary>
    GrpcMethod,

    /// <summary>A method that clients of a SignalR hub call: <c>hub OrderHub/Watch</c>.</summary>
    HubMethod,

    /// <summary>A consumer of a queue or topic: <c>consume OrderPlacedConsumer</c>.</summary>
    Consumer,

    /// <summary>Scheduled or queued work: <c>job Reminder.SendAsync</c>.</summary>
    Job,

    /// <summary>A hosted service that runs on its own: <c>background Cleaner</c>.</summary>
    Background,

    /// <summary>The code that runs before the program accepts work: <c>start-up</c>.</summary>
    Startup,

    /// <summary>A health check endpoint: <c>GET /health</c>.</summary>
    Health,

    /// <summary>A class that a framework invokes for requests that could not be determined: <c>class Home</c>.</summary>
    Other,
}

/// <summary>A route, consumer, job or other start of work in a program, with its dependencies.</summary>
/// <param name="Kind">The kind of entry.</param>
/// <param name="Name">The name, unique for its kind in the program: method and path, or the type that does the work.</param>
/// <param name="Needs">The dependencies, strongest first. The list is complete unless <see cref="Unknowns"/> has items.</param>
/// <param name="At">The declaration; null if it is not in a scanned file.</param>
/// <param name="Unknowns">Call paths that could not be followed to their end, with the reason and the location.</param>
public sealed record ProgramEntry(
    EntryKind Kind,
    string Name,
    ImmutableArray<ProgramEntryDependency> Needs,
    Evidence? At,
    ImmutableArray<UnknownFact> Unknowns
)
{
    /// <summary>
    /// The conditions on configuration settings, of which at least one must hold for this route, consumer or job to exist.
    /// Empty if it exists regardless of settings.
    /// </summary>
    public ImmutableArray<SettingCondition> When { get; init; } = [];

    /// <summary>True if a failed message is delivered again, or a failed job runs again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRepeated { get; init; }

    /// <summary>
    /// For a route or gRPC method, a call with which its handler may change a store, a file or a queue; null if none was found.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SourcePosition? WritesAt { get; init; }

    /// <summary>Returns the unresolved calls that may hide the work of a request, message or job.</summary>
    public IEnumerable<UnknownFact> GetUnresolvedWork() =>
        Unknowns.Where(call =>
            call.What switch
            {
                UnknownFact.PackageSetupSubject or UnknownFact.OptionalCallSubject => false,
                UnknownFact.PackageCallSubject => Kind is not (EntryKind.Startup or EntryKind.Health),
                _ => true,
            }
        );

    /// <summary>The name of the gRPC health endpoint of ASP.NET Core for the default service.</summary>
    private const string GrpcHealthName = "grpc Health/Check";

    /// <summary>Returns the name of the gRPC health endpoint of ASP.NET Core for a service, which can be empty.</summary>
    public static string FormatGrpcHealthName(string service) => $"{GrpcHealthName}/{service}".TrimEnd('/');

    /// <summary>Returns true if a gRPC probe for a service calls it. A class of the program answers for every service.</summary>
    public bool AnswersGrpcProbe(string service) =>
        Name.StartsWith(GrpcHealthName, StringComparison.Ordinal)
            ? Name == FormatGrpcHealthName(service)
            : Kind == EntryKind.Health && Name.StartsWith("grpc ", StringComparison.Ordinal);

    /// <summary>The text between a redacted name and the number that makes it unique.</summary>
    public const string NumberPrefix = " no. ";
}

/// <summary>A dependency that a route, consumer or job reaches.</summary>
/// <param name="Dependency">The id of a <see cref="CodeDependency"/> of the program or of a referenced project.</param>
/// <param name="Level">The effect on the route, consumer or job when the dependency is unavailable.</param>
/// <param name="Access">Whether the route, consumer or job reads from the dependency, writes to it, or both.</param>
/// <param name="Reason">The reason why it is not a hard dependency; null if it is one.</param>
/// <param name="Chain">The call path from the handler to the remote call, with one location for each method on it.</param>
public sealed record ProgramEntryDependency(
    string Dependency,
    DependencyStrength Level,
    AccessModes Access,
    string? Reason,
    ImmutableArray<Evidence> Chain
)
{
    /// <summary>The condition on a setting under which the call is made; null if no setting decides that.</summary>
    public SettingCondition? When { get; init; }

    /// <summary>
    /// The called route of another program, such as <c>GET /orders/{id}</c> or <c>grpc Place</c>, as far as the code shows
    /// it. An address may add a path prefix.
    /// </summary>
    public string? Route { get; init; }

    /// <summary>True if the call is made only after another call has failed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFallback { get; init; }

    /// <summary>
    /// True if only the health check of an Aspire integration makes the call. A setting can disable that check.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfIntegration { get; init; }

    /// <summary>True if the work does not wait for the call.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFireAndForget { get; init; }

    /// <summary>True if a fallback handles a refused connection, but the exception of a timeout escapes it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool FailsOnTimeout { get; init; }

    /// <summary>True if YARP forwards the request. It does not use the handlers of the program's HTTP clients.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForwarded { get; init; }

    /// <summary>
    /// True if startup does not make the call, but configures a library whose model tells how it uses the dependency on its own.
    /// Other entries then need the dependency only through their own calls.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLibraryUse { get; init; }

    /// <summary>True if a setting of the deployment turns the call off. Used only to build the graph.</summary>
    [JsonIgnore]
    public bool IsDisabled { get; init; }

    /// <summary>True if the call takes a lock, which only one server may grant.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TakesLock { get; init; }

    /// <summary>
    /// In a JSON result with a long call path, the indexes in <see cref="CodeProject.CallSites"/> of the steps between the two in
    /// <see cref="Chain"/>; otherwise null.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<int>? Via { get; init; }

    /// <summary>True if the failure of the call is an unhandled exception that ends the process.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool EndsProcess { get; init; }

    /// <summary>
    /// True if the work requires either this store or another of its kind, and a setting or the startup code selects one.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsAlternative { get; init; }

    /// <summary>True for an alternative among which the configuration does not decide.</summary>
    public bool IsUndecided => IsAlternative && Level == DependencyStrength.Unknown;
}

/// <summary>A case-sensitive comparison of the setting with a key to a text.</summary>
public sealed record OrdinalComparison(string Key, string Text);

/// <summary>A condition on the value of a setting.</summary>
/// <param name="Key">The configuration key with ':' separators.</param>
/// <param name="Values">The values, in lower case. An empty string means that the setting is not set.</param>
/// <param name="IsOneOf">True if the setting must be one of the values; false if it must be none of them.</param>
public sealed record SettingCondition(string Key, ImmutableArray<string> Values, bool IsOneOf)
{
    /// <summary>True if the code reads an environment variable instead of its configuration.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsEnvironmentVariable { get; init; }

    /// <summary>A further condition that has to hold as well; null if there is none.</summary>
    public SettingCondition? And { get; init; }

    /// <summary>Returns this condition and those that have to hold as well.</summary>
    public IEnumerable<SettingCondition> GetTerms()
    {
        for (var term = this; term is not null; term = term.And)
        {
            yield return term;
        }
    }
}
