namespace Spof.Model;

/// <summary>
/// The state of a system that a later scan is compared with: its findings, its components and its unresolved inputs. A
/// baseline has no line numbers, so moved lines do not affect it.
/// </summary>
/// <param name="Findings">The findings of the analyzed targets and of the code, sorted by rule and node.</param>
/// <param name="EntryPoints">The entry points of the analyzed deployment targets.</param>
/// <param name="Targets">The deployments that manifests define, such as a Helm chart or a Compose stack.</param>
/// <param name="Components">The components of the analyzed targets, without routes.</param>
/// <param name="Unresolved">The unresolved addresses of the analyzed targets.</param>
/// <param name="Broken">The paths of the inputs that have errors.</param>
/// <param name="Unread">The <see cref="Gap.Id"/> of each input that was not read completely. An ID can occur several times.</param>
public sealed record Baseline(
    ImmutableArray<BaselineFinding> Findings,
    ImmutableArray<BaselineEntryPoint> EntryPoints,
    ImmutableArray<BaselineTarget> Targets,
    ImmutableArray<BaselineComponent> Components,
    ImmutableArray<BaselineAddress> Unresolved,
    ImmutableArray<string> Broken,
    ImmutableArray<string> Unread
)
{
    /// <summary>The baseline of a system that did not exist yet.</summary>
    public static Baseline Empty { get; } = new([], [], [], [], [], [], []);

    /// <summary>The IDs of the reasons why the result was inconclusive.</summary>
    public ImmutableArray<string> Gaps { get; init; } = [];

    /// <summary>The IDs of the clients in the code that retry their calls, or may do so.</summary>
    public ImmutableArray<string> RetryingClients { get; init; } = [];

    /// <summary>
    /// The <see cref="Gap.ContentHash"/> and <see cref="Gap.MajorVersionHash"/> values. Null for a file of an earlier version, which also lacks the retrying clients,
    /// the counts of its findings, and possibly the components.
    /// </summary>
    public ImmutableArray<string>? UnreadHashes { get; init; } = [];

    /// <summary>True for a file of an earlier version, in which a finding also stands for those that are <see cref="Finding.PartOf"/> it.</summary>
    public bool OmitsParts { get; init; }

    /// <summary>The sentences that a file of an earlier version has instead of <see cref="Unread"/>.</summary>
    public ImmutableArray<string> UnreadReasons { get; init; } = [];

    /// <summary>The packages that the scan could and could not read.</summary>
    public PackageAvailability Packages { get; init; } = PackageAvailability.Empty;

    /// <summary>The same state as a scan without any package sees it; null if it was not recorded.</summary>
    public Baseline? WithoutPackages { get; init; }

    /// <summary>The IDs of the deployments that it records only because they may be production.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public IEnumerable<string> AlternativeTargetIds => Targets.Where(t => t.IsAlternative).Select(t => t.Id);

    /// <summary>The result that the baseline was created from; null if it was read from a baseline file.</summary>
    public Assessment? Source { get; init; }
}

/// <summary>A deployment target in a baseline.</summary>
/// <param name="Id">The id of the target.</param>
/// <param name="IsAnalyzed">True if its findings can fail the gate (the pass/fail check for CI builds).</param>
/// <param name="Unknowns">
/// The subjects of its <see cref="DeploymentTarget.Unknowns"/>, such as the id of a Service without pods.
/// </param>
public sealed record BaselineTarget(string Id, bool IsAnalyzed, ImmutableArray<string> Unknowns)
{
    /// <summary>True if it is one of the <see cref="SystemModel.AlternativeTargetIds"/>.</summary>
    public bool IsAlternative { get; init; }
}

/// <summary>Specifies how much the important entry points (criticality tiers 0 to 2) depend on a component.</summary>
public enum ComponentUsage
{
    /// <summary>Important entry points keep working without the component, or it is a tool for operators.</summary>
    Optional,

    /// <summary>
    /// An important entry point may require the component: it is unknown whether a dependency on it is hard or soft, or no
    /// dependency path to it was found.
    /// </summary>
    Unknown,

    /// <summary>A path of hard dependencies leads from an important entry point to the component.</summary>
    Required,
}

/// <summary>
/// The facts about a <see cref="Component"/> that show whether a change removes it, disconnects it or weakens it.
/// </summary>
public sealed record BaselineComponent
{
    /// <summary>The id of the component's deployment target.</summary>
    public required string TargetId { get; init; }

    /// <summary>The logical id of the component.</summary>
    public required string Id { get; init; }

    /// <summary>The name of the component in reports.</summary>
    public required string Name { get; init; }

    /// <summary>The other ids of the component, such as those of its Kubernetes Services.</summary>
    public ImmutableArray<string> Aliases { get; init; } = [];

    /// <summary>The kind of component.</summary>
    public required ComponentKind Kind { get; init; }

    /// <summary>The ids of the projects whose code runs in the component.</summary>
    public ImmutableArray<string> Projects { get; init; } = [];

    /// <summary>False for a project that no manifest deploys.</summary>
    public required bool IsDeployed { get; init; }

    /// <summary>The degree to which the entry points depend on the component.</summary>
    public required ComponentUsage Usage { get; init; }

    /// <summary>True if external requests reach the component, directly or through proxies.</summary>
    public required bool IsPublic { get; init; }

    /// <summary>True if the component handles the requests, messages or jobs of an entry point.</summary>
    public required bool IsEntryPoint { get; init; }

    /// <summary>The number of instances that always run; null if it is unknown.</summary>
    public int? Instances { get; init; }

    /// <summary>The largest number of instances, such as the limit of an autoscaler; null if it is unknown or not recorded.</summary>
    public int? MaxInstances { get; init; }

    /// <summary>Whether its instances have a persistent volume; null if it is unknown or not recorded.</summary>
    public bool? HasPersistentVolume { get; init; }

    /// <summary>The <see cref="Component.VolumePaths"/>; empty if they are not recorded.</summary>
    public ImmutableArray<string> VolumePaths { get; init; } = [];

    /// <summary>Whether the platform restarts an instance that exits; null if it is unknown or not recorded.</summary>
    public bool? IsRestarted { get; init; }

    /// <summary>True if the component has several definitions, and one of them has 0 replicas.</summary>
    public bool IsPartlyStopped { get; init; }

    /// <summary>True if the replica count and the failover of the component are known.</summary>
    public required bool IsRedundancyKnown { get; init; }

    /// <summary>The kinds of single failure (instance, host or zone) that the component is guaranteed to survive.</summary>
    public ImmutableArray<FailureClass> Survives { get; init; } = [];

    /// <summary>The kinds of failure domain (host or zone) in which one failure certainly takes the component down.</summary>
    public ImmutableArray<FailureClass> ConfinedTo { get; init; } = [];

    /// <summary>The number of other components that the component is known to depend on.</summary>
    public required int Dependencies { get; init; }

    /// <summary>The number of <see cref="Component.RequiredObjects"/> that are declared.</summary>
    public required int DeclaredObjects { get; init; }

    /// <summary>
    /// The number of its <see cref="Dependencies"/> that it requires, but whose address is not in the scanned files.
    /// </summary>
    public int AssumedDependencies { get; init; }

    /// <summary>The descriptions of the <see cref="Component.RequiredObjects"/> that are missing.</summary>
    public ImmutableArray<string> MissingObjects { get; init; } = [];

    /// <summary>Returns the id of the component, followed by its aliases.</summary>
    public IEnumerable<string> GetIds() => Aliases.Prepend(Id);
}

/// <summary>The members of an <see cref="UnlinkedEndpoint"/> that identify it in a later scan.</summary>
/// <param name="Caller">The name of the service that uses the address.</param>
/// <param name="Text">The host, or the name of the client or variable.</param>
/// <param name="Technology">The protocol of the client; null if no client is known.</param>
/// <param name="IsRequired">False if the caller works without it.</param>
public sealed record BaselineAddress(string Caller, string Text, string? Technology, bool IsRequired);

/// <summary>
/// The members of a <see cref="Finding"/> that identify it in a later scan and show whether it has become worse.
/// </summary>
public sealed record BaselineFinding(
    string RuleId,
    string NodeId,
    string NodeName,
    string? TargetId,
    FailureClass? Class,
    FindingLevel Level,
    bool IsAccepted,
    int? Instances,
    string? Path,
    ImmutableArray<string> Stops,
    string Fingerprint
)
{
    /// <summary>
    /// The number of dependencies that fail a probe, or of single containers on a Compose host; otherwise null.
    /// </summary>
    public int? DependencyCount { get; init; }

    /// <summary>The number of stores in the component's memory, if a stored file has no finding for each of them; otherwise null.</summary>
    public int? StateCount { get; init; }

    /// <summary>For a code finding, what a rename keeps: the project and destination of a client, or a hash; otherwise null.</summary>
    public string? Client { get; init; }
}

/// <summary>
/// The members of an <see cref="EntryPoint"/> that identify its requests in a later scan, even if routes are regrouped.
/// </summary>
public sealed record BaselineEntryPoint(string TargetId, string Id, string Name, ImmutableArray<string> Routes);
