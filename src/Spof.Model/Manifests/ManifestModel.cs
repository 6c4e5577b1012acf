namespace Spof.Model;

/// <summary>What reading the manifests of a repository gave: one declaration set per deployment target.</summary>
public sealed record ManifestModel
{
    public ImmutableArray<TargetDeclaration> Targets { get; init; } = [];

    /// <summary>Files that were read, relative to the scanned root, with the format they were read as.</summary>
    public ImmutableArray<InputFile> Inputs { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>Files and names of variables or parameters that the user gives, and that nothing takes.</summary>
    public ImmutableArray<string> UnusedStatements { get; init; } = [];

    /// <summary>What comments and annotations of these files tell us, or other scanners, to pass over.</summary>
    public ImmutableArray<Suppression> Suppressions { get; init; } = [];

    public static ManifestModel Empty { get; } = new();
}

public sealed record InputFile(string Path, string Format);

public enum TargetKind
{
    /// <summary>No manifest: the deployable projects themselves.</summary>
    Code,
    Kubernetes,
    Compose,
    Aspire,
    Terraform,
    CloudFormation,
    Arm,
}

/// <summary>The manifests that are deployed together.</summary>
public sealed record TargetDeclaration
{
    /// <summary><c>k8s</c>, <c>compose:&lt;project&gt;</c>, …</summary>
    public required string Id { get; init; }

    public required TargetKind Kind { get; init; }

    public required string Name { get; init; }

    /// <summary>Of an app host: the format that its publisher writes; null where it names none, and for all other targets.</summary>
    public TargetKind? Platform { get; init; }

    /// <summary>True for infrastructure as code.</summary>
    public bool IsCloud => Kind is TargetKind.Terraform or TargetKind.CloudFormation or TargetKind.Arm;

    /// <summary>Environment that the target is for when it is another one than the scan asks about; null otherwise.</summary>
    public string? OtherEnvironment { get; init; }

    /// <summary>Of infrastructure as code: the one environment that the tags of its resources name; null where they name none or several.</summary>
    public string? TaggedEnvironment { get; init; }

    /// <inheritdoc cref="DeploymentTarget.IsUnpublished"/>
    public bool IsUnpublished { get; init; }

    /// <summary>The classes that its ingress controllers serve, also for the Ingresses of other repositories.</summary>
    public ImmutableArray<ServedClass> IngressClasses { get; init; } = [];

    /// <summary>Name of the values or overlay that it is rendered with, such as "prod"; null for the default.</summary>
    public string? Variant { get; init; }

    /// <summary>True for another form of workloads that a judged target deploys. It is compared with that, and assessed only on request.</summary>
    public bool IsVariant { get; init; }

    /// <summary>What is not read of it and counts only where it is judged, as for a variant.</summary>
    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>Paths of what asks for its charts and overlays.</summary>
    public ImmutableArray<string> RenderedFrom { get; init; } = [];

    public ImmutableArray<WorkloadDeclaration> Workloads { get; init; } = [];

    public ImmutableArray<NameDeclaration> Names { get; init; } = [];

    public ImmutableArray<RouteDeclaration> Routes { get; init; } = [];

    /// <summary>The custom domains and DNS zones that its cloud resources declare.</summary>
    public ImmutableArray<CustomDomainDeclaration> CustomDomains { get; init; } = [];

    /// <summary>What proxies answer themselves beside their routes.</summary>
    public ImmutableArray<OwnAnswerDeclaration> OwnAnswers { get; init; } = [];

    public ImmutableArray<ExposureDeclaration> Exposures { get; init; } = [];

    public ImmutableArray<DomainDeclaration> Domains { get; init; } = [];

    /// <summary>Traffic that a network policy allows: a hint that one needs the other, never proof.</summary>
    public ImmutableArray<TrafficDeclaration> Traffic { get; init; } = [];

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];
}

public enum WorkloadRole
{
    Service,
    Job,
    ScheduledJob,
}

/// <summary>Something that runs: a Deployment, StatefulSet, Pod, Compose service, operator resource, managed service.</summary>
public sealed record WorkloadDeclaration
{
    /// <summary>Logical id: <c>k8s:&lt;ns&gt;/&lt;Kind&gt;/&lt;name&gt;</c>, <c>compose:&lt;project&gt;/&lt;service&gt;</c>.</summary>
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>Kubernetes namespace or Compose project: the scope in which short host names are looked up.</summary>
    public required string Scope { get; init; }

    /// <summary>The manifest's own word: Deployment, StatefulSet, DaemonSet, Pod, Cluster, service, …</summary>
    public required string SourceKind { get; init; }

    public WorkloadRole Role { get; init; }

    /// <summary>Instances; an absent number is resolved by the reader to the format's default.</summary>
    public required Count Instances { get; init; }

    /// <summary>Where the number of instances stands (the <c>replicas:</c> line, or the object when the default applies).</summary>
    public required Evidence InstancesAt { get; init; }

    /// <summary>What an autoscaler keeps the instances at; null without one.</summary>
    public ScalingDeclaration? Scaling { get; init; }

    public ImmutableArray<ContainerDeclaration> Containers { get; init; } = [];

    public PlacementDeclaration Placement { get; init; } = new();

    public UpdateStyle Update { get; init; }

    /// <summary>The setting that selects the update strategy, unless it is the default.</summary>
    public Evidence? UpdateAt { get; init; }

    public SelfRepair Repair { get; init; }

    public Relocation Relocation { get; init; }

    public ImmutableArray<VolumeDeclaration> Volumes { get; init; } = [];

    public ImmutableArray<DependsOnDeclaration> DependsOn { get; init; } = [];

    /// <summary>What a resource type or clustering variables say about replication; null when the manifest says nothing.</summary>
    public ReplicationDeclaration? Replication { get; init; }

    /// <summary>Kind of the component when the resource type decides it (an operator's or a cloud's database); else null.</summary>
    public ComponentKind? Kind { get; init; }

    /// <summary>Technology in words when the resource type decides it, such as "PostgreSQL".</summary>
    public string? Technology { get; init; }

    /// <summary>Configuration objects, secrets and files that its containers take over; images are told by the containers.</summary>
    public ImmutableArray<SharedPart> Configuration { get; init; } = [];

    /// <summary>The objects without which its pods do not start.</summary>
    public ImmutableArray<RequiredObject> RequiredObjects { get; init; } = [];

    /// <summary>Cloud-specific facts; null if it is not a cloud resource.</summary>
    public CloudService? Cloud { get; init; }

    /// <summary>How to add a second instance in the format that declares it; null if the general advice applies.</summary>
    public Remedy? InstanceFix { get; init; }

    /// <summary>Null for what runs without Dapr.</summary>
    public DaprSidecar? Dapr { get; init; }

    /// <summary>The checks that it does not pass.</summary>
    public ImmutableArray<ConceptCheck> Checks { get; init; } = [];

    /// <summary>Ids of the groups of machines on one of which it runs; empty where they are not declared.</summary>
    public ImmutableArray<string> RunsOn { get; init; } = [];

    /// <summary>Ids of the gateways through one of which it calls third parties; empty where it needs none, or where that is not known.</summary>
    public ImmutableArray<string> Egress { get; init; } = [];

    /// <summary>What must stay up while nodes are drained; null where nothing says it.</summary>
    public DisruptionBudget? DisruptionBudget { get; init; }

    public required Evidence At { get; init; }

    /// <summary>Other definitions of the same object (variants in other files).</summary>
    public ImmutableArray<Evidence> Variants { get; init; } = [];

    public ImmutableArray<Unknown> Unknowns { get; init; } = [];
}

public enum UpdateStyle
{
    Unknown,

    /// <summary>Instances are replaced a few at a time.</summary>
    Rolling,

    /// <summary>All instances are stopped before new ones start.</summary>
    AllAtOnce,

    /// <summary>Replaced only when a person deletes an instance.</summary>
    Manual,
}

/// <summary>What the platform does automatically when an instance stops or is unhealthy.</summary>
public enum SelfRepair
{
    Unknown,

    /// <summary>Nothing: a person starts it again.</summary>
    None,

    /// <summary>An instance whose process ended is started again; one that hangs stays as it is.</summary>
    OnExit,

    /// <summary>An instance that ended or fails its health check is replaced.</summary>
    OnExitOrUnhealthy,
}

/// <summary>What the platform does automatically when the host of an instance fails.</summary>
public enum Relocation
{
    Unknown,

    /// <summary>Nothing: the instance is back when its host is.</summary>
    None,

    /// <summary>A new instance starts on another host.</summary>
    Elsewhere,

    /// <summary>The same, once its volume, which one host alone can attach, is taken from the lost one.</summary>
    WithVolume,

    /// <summary>The same, but not before the host is back or declared gone: no two instances may have one identity.</summary>
    OnceHostIsGone,
}

public sealed record ContainerDeclaration
{
    public required string Name { get; init; }

    /// <summary>Image reference as written, without digest secrets; null when only a build is given.</summary>
    public string? Image { get; init; }

    public Evidence? ImageAt { get; init; }

    public BuildDeclaration? Build { get; init; }

    public bool IsInit { get; init; }

    public ImmutableArray<int> Ports { get; init; } = [];

    public ImmutableArray<Setting> Environment { get; init; } = [];

    /// <summary>Command and arguments, for controllers and clustering flags; redacted.</summary>
    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>What it requests and what it is held to; null when nothing is declared.</summary>
    public InstanceResources? Resources { get; init; }

    /// <summary>The pages that the platform asks of it again and again.</summary>
    public ImmutableArray<ProbeDeclaration> Probes { get; init; } = [];
}

/// <param name="IsLiveness">True where an instance that fails it is restarted; false where it only gets no more requests.</param>
/// <param name="Path">Path of the page, without a query.</param>
/// <param name="At">Where it stands.</param>
public sealed record ProbeDeclaration(bool IsLiveness, string Path, Evidence At);

/// <summary>How an image is built in this repository.</summary>
/// <param name="Context">Folder relative to the scanned root.</param>
/// <param name="Dockerfile">File relative to the scanned root.</param>
/// <param name="EntryAssembly">Assembly name of <c>ENTRYPOINT dotnet X.dll</c> when the file shows it.</param>
/// <param name="ProjectFiles">Project files that the Dockerfile builds or publishes, relative to the root, when it shows them.</param>
/// <param name="At">Where the build is declared.</param>
/// <param name="EntryAt">Where the entry point stands in the Dockerfile.</param>
public sealed record BuildDeclaration(
    string Context,
    string Dockerfile,
    string? EntryAssembly,
    ImmutableArray<string> ProjectFiles,
    Evidence At,
    Evidence? EntryAt
);

public enum VolumeKind
{
    /// <summary>Lives with the instance (emptyDir, anonymous, tmpfs).</summary>
    Ephemeral,

    /// <summary>On one host (hostPath, local, bind mount, named volume of a plain engine).</summary>
    Host,

    /// <summary>Claimed from the platform; its failure domain is the storage class's.</summary>
    Claim,

    /// <summary>ConfigMap, Secret or file mounted read-only.</summary>
    Configuration,
}

public sealed record VolumeDeclaration(string Name, VolumeKind Kind, Evidence At)
{
    private static readonly string[] NoData = ["backup", "dump", "initdb", "/var/log/", "/etc/"];

    /// <summary>Where containers see it; empty where they mount only others; null where that is not known, or where they see it in several places.</summary>
    public string? MountPath { get; init; }

    /// <summary>True where each instance has one of its own: a claim from a template, a folder of whichever node it runs on.</summary>
    public bool IsPerInstance { get; init; }

    /// <summary>True where it outlives an instance, and does not lie where backups, logs or settings do.</summary>
    public bool MayKeepData =>
        Kind is VolumeKind.Claim or VolumeKind.Host
        && MountPath != ""
        && !Array.Exists(NoData, word => $"{MountPath}/".Contains(word, StringComparison.OrdinalIgnoreCase));
}

public enum StartCondition
{
    /// <summary>The other one was started.</summary>
    Started,

    /// <summary>The other one reports healthy.</summary>
    Healthy,

    /// <summary>The other one has ended well.</summary>
    Completed,
}

/// <param name="TargetId">Workload id.</param>
/// <param name="Condition">What must be true of it before this one starts.</param>
/// <param name="At">Where it stands.</param>
public sealed record DependsOnDeclaration(string TargetId, StartCondition Condition, Evidence At);

/// <summary>What is declared about copies of a store and how one takes over from another.</summary>
public sealed record ReplicationDeclaration
{
    public required ReplicationStyle Style { get; init; }

    public Failover Failover { get; init; } = Failover.Unknown;

    /// <summary>Workloads that are members of the same cluster (three services that are one etcd); includes this one.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>Name of the cluster, such as the PATRONI_SCOPE.</summary>
    public string? ClusterName { get; init; }

    /// <summary>Workloads that must be up for a failover to happen or to be known (the DCS of Patroni, sentinels).</summary>
    public ImmutableArray<string> CoordinatorHosts { get; init; } = [];

    /// <summary>Standbys that each write waits for and without which it does not return; 0 when writes go on without them.</summary>
    public int SynchronousStandbys { get; init; }

    /// <summary>What is stated about the copies of a broker's queues and topics.</summary>
    public ImmutableArray<DestinationCopies> Destinations { get; init; } = [];

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>Where instances may or must run, as declared.</summary>
public sealed record PlacementDeclaration
{
    /// <summary>Host that every instance runs on: a node name, or the one machine of a Compose project.</summary>
    public string? Host { get; init; }

    /// <summary>What holds all instances on one host whose name is not known (a volume that one host alone can attach); else null.</summary>
    public Evidence? OneHost { get; init; }

    /// <summary>The same for a zone.</summary>
    public Evidence? OneZone { get; init; }

    /// <summary>Zones that instances are limited to; empty when the manifest does not say.</summary>
    public ImmutableArray<string> Zones { get; init; } = [];

    /// <summary>Regions that instances are limited to; empty when the manifest does not say.</summary>
    public ImmutableArray<string> Regions { get; init; } = [];

    public ImmutableArray<SpreadDeclaration> Spread { get; init; } = [];

    /// <summary>Ids of other workloads from whose hosts the scheduler must keep the instances.</summary>
    public ImmutableArray<string> ApartFrom { get; init; } = [];

    public ImmutableArray<Taint> Tolerations { get; init; } = [];

    /// <summary>A node must have one label of each list; each as <c>key=value</c>.</summary>
    public ImmutableArray<ImmutableArray<string>> NodeLabels { get; init; } = [];

    /// <summary>What limits the instances to the host, zones or regions above.</summary>
    public ImmutableArray<LimitDeclaration> LimitedBy { get; init; } = [];
}

/// <param name="Kind">Kind of the domains that the instances are limited to.</param>
/// <param name="At">Where it stands.</param>
public sealed record LimitDeclaration(DomainKind Kind, Evidence At);

/// <summary>A rule that spreads instances over domains of one kind.</summary>
/// <param name="Kind">Host or zone.</param>
/// <param name="MaxSkew">Largest allowed difference between two domains; null for anti-affinity, which allows one instance a domain.</param>
/// <param name="MinDomains">Number of domains the rule counts on at least, when declared.</param>
/// <param name="IsHard">True when the scheduler must obey (DoNotSchedule, required); preferred forms guarantee nothing.</param>
/// <param name="At">Where it stands.</param>
public sealed record SpreadDeclaration(DomainKind Kind, int? MaxSkew, int? MinDomains, bool IsHard, Evidence At);
