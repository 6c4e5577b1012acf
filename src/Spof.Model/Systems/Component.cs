using System.Text.Json.Serialization;

namespace Spof.Model;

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

    /// <summary>A path through a proxy: joins the proxy and what answers behind it, and cannot be lost by itself.</summary>
    Route,
}

/// <summary>How the replicas of a store relate to each other.</summary>
public enum ReplicationStyle
{
    /// <summary>Not a store, or instances that hold no state of their own.</summary>
    None,

    /// <summary>Several instances of a store without evidence that they replicate.</summary>
    Unknown,

    /// <summary>One primary takes writes, the others follow.</summary>
    PrimaryReplica,

    /// <summary>A majority must be up.</summary>
    Quorum,

    /// <summary>Every copy takes writes.</summary>
    MultiPrimary,

    /// <summary>Each instance holds a part; losing one loses its part.</summary>
    Sharded,

    /// <summary>The instances do not replicate. Each is a separate store with its own data.</summary>
    Independent,
}

public enum FailoverKind
{
    Unknown,
    None,
    Manual,
    Automatic,
    ActiveActive,
}

/// <param name="Kind">How a standby takes over.</param>
/// <param name="Seconds">Time it takes, when known.</param>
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
    public required string Id { get; init; }

    public ImmutableArray<string> Aliases { get; init; } = [];

    public required string Name { get; init; }

    public required ComponentKind Kind { get; init; }

    /// <summary>For an external host, the kind of store that its clients expect, which determines the fix; null for any other service.</summary>
    public ComponentKind? StoreBehind { get; init; }

    /// <summary>True for an external host in one of the user's own domains. Such a host is not a third party.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsInOwnDomain { get; init; }

    /// <summary>Technology in words, such as "PostgreSQL" or "nginx"; null when not known.</summary>
    public string? Technology { get; init; }

    /// <summary>Number of instances that run.</summary>
    public required Count Instances { get; init; }

    /// <summary>Number of instances that must be up (k of n): 1 for a stateless component, ⌊n/2⌋+1 for a quorum.</summary>
    public required Count Required { get; init; }

    /// <summary>Number of instances that must be up to write, where that is more: a write waits for synchronous standbys. Null otherwise.</summary>
    public Count? RequiredToWrite { get; init; }

    public ReplicationStyle Replication { get; init; }

    public Failover Failover { get; init; } = Failover.Unknown;

    /// <summary>False for a <see cref="ComponentKind.Route"/>, which is down only when a component on it is down.</summary>
    public bool CanFail { get; init; } = true;

    public ImmutableArray<Placement> Placements { get; init; } = [];

    /// <summary>The resource requests and limits of one instance, summed over its containers; null if none are declared.</summary>
    public InstanceResources? Resources { get; init; }

    /// <summary>Load and capacity; null if they are not declared.</summary>
    public Capacity? Capacity { get; init; }

    public UpdateStyle Update { get; init; }

    /// <summary>The setting that selects the update strategy, unless it is the default.</summary>
    public Evidence? UpdateAt { get; init; }

    /// <summary>The PodDisruptionBudget that blocks the eviction of all its instances; null if one can be evicted.</summary>
    public Evidence? DrainBlockedBy { get; init; }

    /// <summary>For a named pod, a queue or a topic: the id of the workload or cluster that hosts it; otherwise null.</summary>
    public string? LivesOn { get; init; }

    /// <summary>How to add a second instance in the format that declares it; null if the general advice applies.</summary>
    public Remedy? InstanceFix { get; init; }

    /// <summary>What restarts an instance that exits or hangs.</summary>
    public SelfRepair Repair { get; init; }

    /// <summary>What becomes of an instance whose host is lost.</summary>
    public Relocation Relocation { get; init; }

    /// <summary>Whether its instances have a persistent volume; null if the manifest does not show it.</summary>
    public bool? HasLastingVolume { get; init; }

    /// <summary>Images, configuration and secrets that all its instances take from one place.</summary>
    public ImmutableArray<SharedPart> SharedParts { get; init; } = [];

    /// <summary>The objects without which its instances do not start; null if there are none.</summary>
    public ImmutableArray<RequiredObject>? RequiredObjects { get; init; }

    /// <summary>The availability that the user specifies; null if a default applies.</summary>
    public StatedAvailability? Availability { get; init; }

    /// <summary>How critical the user states it to be; null where nothing is stated.</summary>
    public StatedTier? Tier { get; init; }

    /// <summary>Cloud-specific facts; null if it is not a cloud resource.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CloudService? Cloud { get; init; }

    /// <summary>The checks that it does not pass; a result holds them as findings.</summary>
    [JsonIgnore]
    public ImmutableArray<ConceptCheck> Checks { get; init; } = [];

    /// <summary>For a group of routes, consumers or jobs: the id of their program; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? PartOf { get; init; }

    /// <summary>For a route of a proxy: the id of the workload that runs the proxy; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ServedBy { get; init; }

    /// <summary>The routes, consumers and jobs that are down when this component is. Each belongs to exactly one component.</summary>
    public ImmutableArray<ProgramRoute> Routes { get; init; } = [];

    /// <summary>What in its code works only while a single instance runs; a code rule warns about each as soon as two do.</summary>
    public ImmutableArray<ScaleOutBlocker> ScaleOutBlockers { get; init; } = [];

    /// <summary>In a merged system, the name of the repository that declares it; null for an external host.</summary>
    public string? Repository { get; init; }

    /// <summary>Ids of the projects whose code runs in it.</summary>
    public ImmutableArray<string> Projects { get; init; } = [];

    /// <summary>Where it is declared; the line that a person would change first (replicas, then the object).</summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];
}

/// <summary>State, keys or a timer that must leave the process before a second instance can run.</summary>
/// <param name="Name">What it is, such as "CartStore._carts" or "the Data Protection keys".</param>
/// <param name="IsTimer">True for periodic work that every instance would repeat; false for data that instances would not share.</param>
public sealed record ScaleOutBlocker(string Name, bool IsTimer = false);

public enum DomainKind
{
    Host,
    Zone,
    Region,
    Provider,
}

/// <summary>A failure domain: losing it loses every instance in it.</summary>
/// <param name="Id"><c>domain:host/…</c>, <c>domain:zone/…</c>, <c>domain:region/…</c>.</param>
/// <param name="Kind">Its kind.</param>
/// <param name="Name">Its name.</param>
/// <param name="ParentId">The domain that encloses it, when known.</param>
/// <param name="Evidence">Where it is named.</param>
public sealed record Domain(string Id, DomainKind Kind, string Name, string? ParentId, ImmutableArray<Evidence> Evidence);

/// <summary>How the instances of a component are distributed over the failure domains of one kind.</summary>
public sealed record Placement
{
    public required DomainKind Kind { get; init; }

    /// <summary>Named domains with the number of instances in each; empty when no domain is named.</summary>
    public ImmutableArray<DomainShare> Shares { get; init; } = [];

    /// <summary>
    /// Instances that one unnamed domain of this kind holds: at least Min (by the pigeonhole principle, certain) and at most Max
    /// (guaranteed by constraint). Used when <see cref="Shares"/> is empty. Unconstrained instances: 1 to n.
    /// </summary>
    public Count Together { get; init; } = Count.Unknown("placement is not constrained");

    /// <summary>True if it describes the workloads behind a name or cluster, which is down when that many of them fail together.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOfMembers { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

public sealed record DomainShare(string DomainId, int Instances);
