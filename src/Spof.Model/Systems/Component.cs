using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Specifies the function of a component in the system.</summary>
public enum ComponentKind
{
    Workload,
    Database,
    Cache,
    Broker,
    ObjectStore,
    SearchEngine,
    Coordination,
    LoadBalancer,
    Gateway,
    Dns,
    ThirdParty,
    IdentityProvider,
    SecretStore,
    Volume,
    Node,
    Network,
    Scheduler,

    /// <summary>A route through a proxy. It connects the proxy to its backends and cannot fail on its own.</summary>
    Route,
}

/// <summary>How the replicas of a store relate to each other.</summary>
public enum ReplicationStyle
{
    /// <summary>The component is not a store, or its instances are stateless.</summary>
    None,

    /// <summary>Several instances of a store without evidence that they replicate.</summary>
    Unknown,

    /// <summary>One primary accepts writes, and the other instances replicate from it.</summary>
    PrimaryReplica,

    /// <summary>A majority of the instances must be up.</summary>
    Quorum,

    /// <summary>Every instance accepts writes.</summary>
    MultiPrimary,

    /// <summary>Each instance holds one shard, which is unavailable when that instance fails.</summary>
    Sharded,

    /// <summary>The instances do not replicate. Each is a separate store with its own data.</summary>
    Independent,
}

/// <summary>Specifies how a standby replaces a failed primary.</summary>
public enum FailoverKind
{
    Unknown,
    None,
    Manual,
    Automatic,
    ActiveActive,
}

/// <summary>Describes the failover of a component.</summary>
/// <param name="Kind">The kind of failover.</param>
/// <param name="Seconds">The duration of a failover, in seconds; null if it is unknown.</param>
public sealed record Failover(FailoverKind Kind, double? Seconds = null)
{
    public static Failover Unknown { get; } = new(FailoverKind.Unknown);
    public static Failover None { get; } = new(FailoverKind.None);
    public static Failover Manual { get; } = new(FailoverKind.Manual);
    public static Failover Automatic { get; } = new(FailoverKind.Automatic);
    public static Failover ActiveActive { get; } = new(FailoverKind.ActiveActive);
}

/// <summary>A part of the system that can fail and that others depend on.</summary>
public sealed record Component
{
    /// <summary>The logical id, which is unique in a deployment target.</summary>
    public required string Id { get; init; }

    /// <summary>True for a server that only a client without an address reveals.</summary>
    [JsonIgnore]
    public bool IsUndeclared => new NodeId(Id).IsUndeclared;

    /// <summary>True if <c>spof.yml</c> states its replica count or its failover.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRedundancyStated { get; init; }

    /// <summary>True for a service that signs in users or issues tokens.</summary>
    [JsonIgnore]
    public bool IsIdentityProvider =>
        Kind == ComponentKind.IdentityProvider || Technology is "identity" or ProductImages.TokenIssuer;

    /// <summary>True for a host or server that the scanned files call but do not deploy.</summary>
    [JsonIgnore]
    public bool IsExternal => IsUndeclared || new NodeId(Id).IsHost;

    /// <summary>The other ids of the component, such as those of its Kubernetes Services.</summary>
    public ImmutableArray<string> Aliases { get; init; } = [];

    /// <summary>The name in reports.</summary>
    public required string Name { get; init; }

    public required ComponentKind Kind { get; init; }

    /// <summary>
    /// For an external host, the kind of store that its clients expect, which determines the fix; otherwise null.
    /// </summary>
    public ComponentKind? BackingStore { get; init; }

    /// <summary>True for an external host in one of the user's own domains. Such a host is not a third party.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInOwnDomain { get; init; }

    /// <summary>The technology name, such as "PostgreSQL" or "nginx"; null if it is unknown.</summary>
    public string? Technology { get; init; }

    /// <summary>The number of running instances.</summary>
    public required Count Instances { get; init; }

    /// <summary>The number of instances that must be up (k of n): 1 for a stateless component, ⌊n/2⌋+1 for a quorum.</summary>
    public required Count Required { get; init; }

    /// <summary>The number of instances that writes require if they wait for synchronous standbys; otherwise null.</summary>
    public Count? RequiredToWrite { get; init; }

    public ReplicationStyle Replication { get; init; }

    public Failover Failover { get; init; } = Failover.Unknown;

    /// <summary>False for a <see cref="ComponentKind.Route"/>, which is down only when a component on it is down.</summary>
    public bool CanFail { get; init; } = true;

    /// <summary>The distribution of the instances over each kind of failure domain.</summary>
    public ImmutableArray<Placement> Placements { get; init; } = [];

    /// <summary>
    /// The resource requests and limits of one instance, summed over its containers; null if none are declared.
    /// </summary>
    public InstanceResources? Resources { get; init; }

    /// <summary>Load and capacity; null if they are not declared.</summary>
    public Capacity? Capacity { get; init; }

    public UpdateStyle Update { get; init; }

    /// <summary>The setting that selects the update strategy, unless it is the default.</summary>
    public Evidence? UpdateAt { get; init; }

    /// <summary>The PodDisruptionBudget that blocks the eviction of all its instances; null if one can be evicted.</summary>
    public Evidence? DrainBlockedBy { get; init; }

    /// <summary>The settings that keep instances from serving although nothing has failed; null if there are none.</summary>
    public ImmutableArray<DeploymentDefect>? Defects { get; init; }

    /// <summary>For a named pod, a queue or a topic: the id of the workload or cluster that hosts it; otherwise null.</summary>
    public string? HostedBy { get; init; }

    /// <summary>If it represents whichever of several stores an unknown address means: their IDs; otherwise null.</summary>
    public ImmutableArray<string>? CandidateIds { get; init; }

    /// <summary>How to add a second instance in the format that declares it; null if the general advice applies.</summary>
    public Remedy? InstanceFix { get; init; }

    /// <summary>The platform's response to an instance that exits or hangs.</summary>
    public SelfHealingPolicy Repair { get; init; }

    /// <summary>The platform's response to the failure of an instance's host.</summary>
    public RelocationPolicy Relocation { get; init; }

    /// <summary>Whether its instances have a persistent volume; null if the manifest does not show it.</summary>
    public bool? HasPersistentVolume { get; init; }

    /// <summary>The mount paths of its persistent volumes, with an empty one for each that is unknown. Results do not store them.</summary>
    [JsonIgnore]
    public ImmutableArray<string> VolumePaths { get; init; } = [];

    /// <summary>The images, configuration and secrets that all instances share.</summary>
    public ImmutableArray<SharedWorkloadResource> SharedResources { get; init; } = [];

    /// <summary>The objects that the instances require in order to start; null if there are none.</summary>
    public ImmutableArray<RequiredObject>? RequiredObjects { get; init; }

    /// <summary>The availability that the user specifies; null if a default applies.</summary>
    public StatedAvailability? Availability { get; init; }

    /// <summary>Cloud-specific facts; null if it is not a cloud resource.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CloudService? Cloud { get; init; }

    /// <summary>The configuration checks that the component does not pass. A stored result contains them as findings.</summary>
    [JsonIgnore]
    public ImmutableArray<ConceptCheck> Checks { get; init; } = [];

    /// <summary>For a group of routes, consumers or jobs: the id of their program; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? PartOf { get; init; }

    /// <summary>For a route of a proxy: the id of the workload that runs the proxy; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ServedBy { get; init; }

    /// <summary>
    /// The routes, consumers and jobs that are down when this component is. Each belongs to exactly one component.
    /// </summary>
    public ImmutableArray<ProgramRoute> Routes { get; init; } = [];

    /// <summary>The code that works only with a single instance. Each item is reported when several instances run.</summary>
    public ImmutableArray<ScaleOutBlocker> ScaleOutBlockers { get; init; } = [];

    /// <summary>Such code in a library, which another program runs and this one may run; empty in a result read from a file.</summary>
    [JsonIgnore]
    public ImmutableArray<ScaleOutBlocker> PossibleScaleOutBlockers { get; init; } = [];

    /// <summary>What its deployment runs without the scan seeing the code, in sentences; empty in a result read from a file.</summary>
    [JsonIgnore]
    public ImmutableArray<string> UncheckedParts { get; init; } = [];

    /// <summary>The path of the HTTP liveness probe of its program; null if there is none, or in a result read from a file.</summary>
    [JsonIgnore]
    public string? LivenessPath { get; init; }

    /// <summary>The paths and checks of its probes that were not found or read; null without a program, or in a result read from a file.</summary>
    [JsonIgnore]
    public ImmutableArray<UnknownFact>? ProbeUnknowns { get; init; }

    /// <summary>Returns how its redundancy was established, if it is known.</summary>
    public PremiseBasis GetInstanceBasis() => IsRedundancyStated ? PremiseBasis.Confirmed : Evidence.Take(1).GetBasis();

    /// <summary>Returns true if all instances are known to share a zone that the manifests do not name.</summary>
    public bool IsInOneZone() => Placements.Any(p => p.Kind == FailureDomainKind.Zone && p.Together.Min >= Instances.Min);

    /// <summary>In a merged system, the name of the repository that declares it; null for an external host.</summary>
    public string? Repository { get; init; }

    /// <summary>The ids of the projects whose code runs in the component.</summary>
    public ImmutableArray<string> Projects { get; init; } = [];

    /// <summary>The least certain line that links its projects to it; null if no manifest runs a project in it.</summary>
    public Evidence? ProjectEvidence { get; init; }

    /// <summary>The declarations, starting with the line to change first: the replica count, then the object.</summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    /// <summary>The facts about the component that could not be determined.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];
}

/// <summary>Specifies why something keeps a program from running a second instance.</summary>
public enum ScaleOutBlockerKind
{
    /// <summary>Data or keys that the instances would not share.</summary>
    State,

    /// <summary>Periodic work that every instance would repeat.</summary>
    Timer,

    /// <summary>A migration or seeding that the instances would run at the same time.</summary>
    Migration,

    /// <summary>An ID that must differ between the instances.</summary>
    Identity,
}

/// <summary>Something in a program that must change before a second instance can run.</summary>
/// <param name="Name">The display name, such as "CartStore._carts" or "the Data Protection keys".</param>
/// <param name="Kind">What would go wrong with two instances.</param>
public sealed record ScaleOutBlocker(string Name, ScaleOutBlockerKind Kind = ScaleOutBlockerKind.State)
{
    /// <summary>The location in the code; null if it is unknown, or in a result read from a file.</summary>
    [JsonIgnore]
    public SourcePosition? At { get; init; }

    /// <summary>For the user's own state, a statement that writes it and one that reads it; empty in a result read from a file.</summary>
    [JsonIgnore]
    public ImmutableArray<SourcePosition> Accesses { get; init; } = [];

    /// <summary>The advice of its code rule; null if there is none, or in a result read from a file.</summary>
    [JsonIgnore]
    public string? Fix { get; init; }

    /// <summary>The reason why it is unknown whether instances share it; null if they do not, or in a result read from a file.</summary>
    [JsonIgnore]
    public string? UnknownReason { get; init; }

    /// <summary>True for connections or callbacks, which need a backplane instead of a store. Results do not store it.</summary>
    [JsonIgnore]
    public bool HoldsConnections { get; init; }

    /// <summary>Identifies it within a program. Work needs a lock in each place, whereas data is moved once.</summary>
    [JsonIgnore]
    public string Key => Kind is ScaleOutBlockerKind.Timer or ScaleOutBlockerKind.Migration ? $"{Name} {At}" : Name;

    /// <summary>The premise that the instances would not share it; null for a volume.</summary>
    public Premise? Premise { get; init; }

    /// <summary>The code rule that reports it; null if there is none, or in a result read from a file.</summary>
    [JsonIgnore]
    public string? RuleId { get; init; }
}

/// <summary>Specifies the kind of a failure domain.</summary>
public enum FailureDomainKind
{
    Host,
    Zone,
    Region,
    Provider,
}

/// <summary>Represents a failure domain. When it fails, all instances in it fail.</summary>
/// <param name="Id">The logical id: <c>domain:host/…</c>, <c>domain:zone/…</c> or <c>domain:region/…</c>.</param>
/// <param name="Kind">The kind of failure domain.</param>
/// <param name="Name">The display name.</param>
/// <param name="ParentId">The id of the enclosing domain; null if it is unknown.</param>
/// <param name="Evidence">The locations that name the domain.</param>
public sealed record FailureDomain(
    string Id,
    FailureDomainKind Kind,
    string Name,
    string? ParentId,
    ImmutableArray<Evidence> Evidence
);

/// <summary>How the instances of a component are distributed over the failure domains of one kind.</summary>
public sealed record Placement
{
    public required FailureDomainKind Kind { get; init; }

    /// <summary>The named domains with the number of instances in each; empty if no domain is named.</summary>
    public ImmutableArray<DomainShare> Shares { get; init; } = [];

    /// <summary>
    /// The number of instances that end up in the same host or zone when the manifests name none (<see cref="Shares"/> is
    /// empty). For example, with 3 instances in 2 zones, at least 2 are together. Placement constraints set the maximum.
    /// Without constraints, the range is from 1 to the number of instances.
    /// </summary>
    public Count Together { get; init; } = Count.CreateUnknown("placement is not constrained");

    /// <summary>
    /// The event, such as "a scale-in", after which a domain can hold more instances than the spread rule suggests; otherwise
    /// null.
    /// </summary>
    public string? UnevenAfter { get; init; }

    /// <summary>
    /// True if the component represents several workloads, such as a cluster or a host name that they share, and the placement
    /// describes those workloads instead of instances. The component is down when that many of them fail together.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfMembers { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>The number of a component's instances in one named failure domain.</summary>
public sealed record DomainShare(string DomainId, int Instances);
