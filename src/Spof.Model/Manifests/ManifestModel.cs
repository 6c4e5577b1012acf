namespace Spof.Model;

/// <summary>The result of reading the manifests of a repository: one set of declarations per deployment target.</summary>
public sealed record ManifestModel
{
    public ImmutableArray<TargetDeclaration> Targets { get; init; } = [];

    /// <summary>The jobs that deploy or publish a new version.</summary>
    public ImmutableArray<DeployJob> Jobs { get; init; } = [];

    /// <summary>The images that pipelines and Dockerfiles build. It is empty in a repository without C# projects.</summary>
    public ImmutableArray<ImageBuild> ImageBuilds { get; init; } = [];

    /// <summary>The paths of the project files that pipelines and scripts pass to <c>dotnet publish</c>.</summary>
    public ImmutableArray<string> PublishedProjects { get; init; } = [];

    /// <summary>The files that were read, relative to the scanned root, with their formats.</summary>
    public ImmutableArray<InputFile> Inputs { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>The files, variables and parameters that the user specified but no manifest uses.</summary>
    public ImmutableArray<string> UnusedArguments { get; init; } = [];

    /// <summary>The comments and annotations that suppress checks of this tool or of other scanners.</summary>
    public ImmutableArray<Suppression> Suppressions { get; init; } = [];

    /// <summary>The modules, charts and templates that are usually not checked in.</summary>
    public ImmutableArray<DownloadedFolder> Downloads { get; init; } = [];

    public static ManifestModel Empty { get; } = new();
}

/// <summary>A file that was read, with the name of its format.</summary>
public sealed record InputFile(string Path, string Format);

/// <summary>Specifies the format that declares a deployment target.</summary>
public enum TargetKind
{
    /// <summary>The deployable projects themselves, without a manifest.</summary>
    Code,
    Kubernetes,
    Compose,
    Aspire,
    Terraform,
    CloudFormation,
    Arm,
}

/// <summary>One deployment target: a set of manifests that are deployed together, such as one Compose project.</summary>
public sealed record TargetDeclaration
{
    /// <summary>The id of the target, such as <c>k8s</c> or <c>compose:&lt;project&gt;</c>.</summary>
    public required string Id { get; init; }

    public required TargetKind Kind { get; init; }

    public required string Name { get; init; }

    /// <summary>
    /// For an Aspire AppHost, the format that it is published to, such as Kubernetes or Compose. Null if it configures no
    /// publisher, and for all other kinds of target.
    /// </summary>
    public TargetKind? Platform { get; init; }

    /// <summary>True if the target declares cloud resources, as Terraform, CloudFormation and ARM templates do.</summary>
    public bool IsCloud => Kind.IsCloud;

    /// <summary>The environment of the target if it differs from the scanned environment; otherwise null.</summary>
    public string? OtherEnvironment { get; init; }

    /// <summary>For infrastructure as code, the environment in the resource tags; null if they name none or several.</summary>
    public string? TaggedEnvironment { get; init; }

    /// <summary>The files and folders that a <see cref="DeployJob"/> applies to deploy it, and those that its gaps are about.</summary>
    public ImmutableArray<string> Sources { get; init; } = [];

    /// <summary>How its values files and overlays were selected: by the user, by a pipeline or controller, or from their names.</summary>
    public PremiseBasis SelectionBasis { get; init; } = PremiseBasis.Guessed;

    /// <inheritdoc cref="DeploymentTarget.IsUnpublished"/>
    public bool IsUnpublished { get; init; }

    /// <summary>
    /// The IngressClasses that this target's ingress controllers serve. Ingresses in other repositories can use them too.
    /// </summary>
    public ImmutableArray<ServedIngressClass> IngressClasses { get; init; } = [];

    /// <summary>
    /// The name of the values or overlay that the target is rendered with, such as "prod"; null for the default.
    /// </summary>
    public string? Variant { get; init; }

    /// <summary>
    /// True if the target is an alternative form of another deployment, such as the same chart with a different values file. It
    /// is compared with the analyzed form, and is itself analyzed only if the user requests it.
    /// </summary>
    public bool IsVariant { get; init; }

    /// <summary>The gaps that count only if this target is analyzed, such as those of a variant.</summary>
    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>The paths of the files that request the rendering of the target's charts and overlays.</summary>
    public ImmutableArray<string> RenderedFrom { get; init; } = [];

    public ImmutableArray<WorkloadDeclaration> Workloads { get; init; } = [];

    public ImmutableArray<HostNameDeclaration> Names { get; init; } = [];

    public ImmutableArray<RouteDeclaration> Routes { get; init; } = [];

    /// <summary>The custom domains and DNS zones that its cloud resources declare.</summary>
    public ImmutableArray<CustomDomainDeclaration> CustomDomains { get; init; } = [];

    /// <summary>The ports on which proxies respond directly instead of forwarding requests.</summary>
    public ImmutableArray<DirectResponseDeclaration> DirectResponses { get; init; } = [];

    public ImmutableArray<ExposureDeclaration> Exposures { get; init; } = [];

    public ImmutableArray<DomainDeclaration> Domains { get; init; } = [];

    /// <summary>The traffic that network policies allow. It suggests a dependency, but does not prove one.</summary>
    public ImmutableArray<TrafficDeclaration> AllowedTraffic { get; init; } = [];

    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];
}

/// <summary>Specifies whether a workload runs continuously, once, or on a schedule.</summary>
public enum WorkloadRole
{
    Service,
    Job,
    ScheduledJob,
}

/// <summary>A declared workload, such as a Deployment, Pod, Compose service, operator resource or managed service.</summary>
public sealed record WorkloadDeclaration
{
    /// <summary>
    /// The logical id, such as <c>k8s:&lt;ns&gt;/&lt;Kind&gt;/&lt;name&gt;</c> or <c>compose:&lt;project&gt;/&lt;service&gt;</c>.
    /// </summary>
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>The name for reports if <see cref="Name"/> is only that of a template's parameter; otherwise null.</summary>
    public string? DisplayName { get; init; }

    /// <summary>Returns the name for messages: the <see cref="DisplayName"/> if there is one, otherwise the declared name.</summary>
    public string GetReportName() => DisplayName ?? Name;

    /// <summary>The Kubernetes namespace or Compose project in which short host names are resolved.</summary>
    public required string Scope { get; init; }

    /// <summary>The kind as the manifest names it, such as Deployment, StatefulSet, DaemonSet, Cluster or service.</summary>
    public required string SourceKind { get; init; }

    public WorkloadRole Role { get; init; }

    /// <summary>The number of instances. If the manifest omits it, this is the default of the format.</summary>
    public required Count Instances { get; init; }

    /// <summary>The location of the instance count: the <c>replicas:</c> line, or the object if the default applies.</summary>
    public required Evidence InstancesAt { get; init; }

    /// <summary>The CPU target of the workload's autoscaler; null without an autoscaler.</summary>
    public ScalingDeclaration? Scaling { get; init; }

    public ImmutableArray<ContainerDeclaration> Containers { get; init; } = [];

    public PlacementDeclaration Placement { get; init; } = new();

    public UpdateStyle Update { get; init; }

    /// <summary>The setting that selects the update strategy, unless it is the default.</summary>
    public Evidence? UpdateAt { get; init; }

    /// <summary>The instances that an update may add and remove at a time; null if they are unknown.</summary>
    public RolloutLimits? Rollout { get; init; }

    /// <summary>The rule by which the workload scales to zero when it is idle; null if it always runs.</summary>
    public ScaleToZero? ScaleToZero { get; init; }

    /// <summary>The defects that only the reader of the format can see.</summary>
    public ImmutableArray<DeploymentDefect> Defects { get; init; } = [];

    public SelfHealingPolicy Repair { get; init; }

    public RelocationPolicy Relocation { get; init; }

    public ImmutableArray<VolumeDeclaration> Volumes { get; init; } = [];

    public ImmutableArray<DependsOnDeclaration> DependsOn { get; init; } = [];

    /// <summary>The load balancer in front of the workload, if it is known to have no session affinity; otherwise null.</summary>
    public Evidence? BalancerWithoutAffinity { get; init; }

    /// <summary>True if the workload serves admission webhooks, and the files show which pods require them.</summary>
    public bool ServesKnownWebhooks { get; init; }

    /// <summary>The dependencies that the platform adds, such as admission webhooks.</summary>
    public ImmutableArray<PlatformDependency> PlatformDependencies { get; init; } = [];

    /// <summary>The replication that the resource type or clustering variables declare; null if none is declared.</summary>
    public ReplicationDeclaration? Replication { get; init; }

    /// <summary>The component kind if the resource type determines it, as for a managed database; otherwise null.</summary>
    public ComponentKind? Kind { get; init; }

    /// <summary>The technology name, such as "PostgreSQL", if the resource type determines it; otherwise null.</summary>
    public string? Technology { get; init; }

    /// <summary>The configuration objects, secrets and files that the containers use. Images are not included.</summary>
    public ImmutableArray<SharedWorkloadResource> Configuration { get; init; } = [];

    /// <summary>The objects that the pods require in order to start.</summary>
    public ImmutableArray<RequiredObject> RequiredObjects { get; init; } = [];

    /// <summary>Cloud-specific facts; null if it is not a cloud resource.</summary>
    public CloudService? Cloud { get; init; }

    /// <summary>How to add a second instance in the format that declares it; null if the general advice applies.</summary>
    public Remedy? InstanceFix { get; init; }

    /// <summary>The Dapr sidecar; null if the workload runs without Dapr.</summary>
    public DaprSidecar? Dapr { get; init; }

    /// <summary>The configuration checks that the workload does not pass.</summary>
    public ImmutableArray<ConceptCheck> FailedChecks { get; init; } = [];

    /// <summary>The ids of the machine groups that the workload can run on; empty if they are not declared.</summary>
    public ImmutableArray<string> MachineGroupIds { get; init; } = [];

    /// <summary>The ids of the alternative gateways for calls to third parties; empty if none is needed or known.</summary>
    public ImmutableArray<string> EgressGatewayIds { get; init; } = [];

    /// <summary>The PodDisruptionBudget that applies when nodes are drained; null if there is none.</summary>
    public DisruptionBudget? DisruptionBudget { get; init; }

    public required Evidence At { get; init; }

    /// <summary>The other definitions of the same object in other files.</summary>
    public ImmutableArray<Evidence> Variants { get; init; } = [];

    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];
}

/// <summary>Specifies how the instances of a workload are replaced during an update.</summary>
public enum UpdateStyle
{
    Unknown,

    /// <summary>Instances are replaced a few at a time.</summary>
    Rolling,

    /// <summary>All instances are stopped before new ones start.</summary>
    AllAtOnce,

    /// <summary>An instance is replaced only when a person deletes it.</summary>
    Manual,
}

/// <summary>Specifies what the platform does automatically when an instance exits or is unhealthy.</summary>
public enum SelfHealingPolicy
{
    Unknown,

    /// <summary>The instance must be restarted manually.</summary>
    None,

    /// <summary>An instance is restarted when its process exits, but not when it hangs.</summary>
    OnExit,

    /// <summary>An instance is replaced when it exits or fails its health check.</summary>
    OnExitOrUnhealthy,
}

/// <summary>Specifies what the platform does automatically when the host of an instance fails.</summary>
public enum RelocationPolicy
{
    Unknown,

    /// <summary>The instance stays down until its host recovers.</summary>
    None,

    /// <summary>A new instance starts on another host.</summary>
    Elsewhere,

    /// <summary>A new instance starts on another host after its single-host volume is detached from the failed host.</summary>
    WithVolume,

    /// <summary>A new instance starts only after the host recovers or is removed, because identities must be unique.</summary>
    AfterHostRemoval,
}

/// <summary>A container of a declared workload.</summary>
public sealed record ContainerDeclaration
{
    public required string Name { get; init; }

    /// <summary>The image reference as written, without digest secrets; null if only a build is specified.</summary>
    public string? Image { get; init; }

    public Evidence? ImageAt { get; init; }

    public BuildDeclaration? Build { get; init; }

    public bool IsInitContainer { get; init; }

    public ImmutableArray<int> Ports { get; init; } = [];

    public ImmutableArray<Setting> Environment { get; init; } = [];

    /// <summary>The redacted command and arguments, which are used to detect controllers and clustering flags.</summary>
    public ImmutableArray<string> Arguments { get; init; } = [];

    /// <summary>The resource requests and limits; null if none are declared.</summary>
    public InstanceResources? Resources { get; init; }

    /// <summary>The HTTP probes that the platform sends to the container.</summary>
    public ImmutableArray<ProbeDeclaration> Probes { get; init; } = [];

    /// <summary>The probes that call the gRPC health service. Their path is the requested service, which can be empty.</summary>
    public ImmutableArray<ProbeDeclaration> GrpcProbes { get; init; } = [];

    /// <summary>The HTTP probe that must succeed once before the other probes begin; null if there is none.</summary>
    public ProbeDeclaration? StartupProbe { get; init; }

    /// <summary>The HTTP health check that Docker runs in the container; null if there is none.</summary>
    public ProbeDeclaration? HealthCheck { get; init; }

    /// <summary>The time after which a probe restarts a container that does not answer yet; null if there is no limit.</summary>
    public StartupLimit? StartupLimit { get; init; }
}

/// <summary>An HTTP liveness or readiness probe.</summary>
/// <param name="IsLiveness">True if a failing instance is restarted; false if it only stops receiving requests.</param>
/// <param name="Path">The request path, without a query.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record ProbeDeclaration(bool IsLiveness, string Path, Evidence At)
{
    /// <summary>The port that the probe calls; null if it is unknown.</summary>
    public int? Port { get; init; }

    /// <summary>The number of seconds of failures after which the platform acts at the latest; null if it is unknown.</summary>
    public long? FailureSeconds { get; init; }

    /// <summary>The port name that the probe uses although the container does not declare it; otherwise null.</summary>
    public string? UndeclaredPortName { get; init; }

    /// <summary>True if the probe is known to call the IP address of the instance from outside, without extra headers.</summary>
    public bool CallsInstanceAddress { get; init; }

    /// <summary>True if the probe may send headers, which may hold credentials.</summary>
    public bool HasHeaders { get; init; }

    /// <summary>True if the probe may also succeed with a status code from 400 to 499.</summary>
    public bool MayAcceptClientErrors { get; init; }
}

/// <summary>The time that the probes of a container allow for its startup.</summary>
/// <param name="Seconds">The time from the start of the container to its restart.</param>
/// <param name="IsOfStartupProbe">True if a startup probe sets the limit; false if the liveness probe does.</param>
/// <param name="At">The location of the probe.</param>
public sealed record StartupLimit(long Seconds, bool IsOfStartupProbe, Evidence At);

/// <summary>Describes how a container image is built in this repository.</summary>
/// <param name="Context">The build context folder, relative to the scanned root.</param>
/// <param name="Dockerfile">The path of the Dockerfile, relative to the scanned root.</param>
/// <param name="EntryAssembly">The assembly name in <c>ENTRYPOINT dotnet X.dll</c>; null if the Dockerfile has none.</param>
/// <param name="ProjectFiles">The project files that the Dockerfile builds or publishes, relative to the scanned root.</param>
/// <param name="At">The location of the build declaration.</param>
/// <param name="EntryAt">The location of the entry point in the Dockerfile.</param>
public sealed record BuildDeclaration(
    string Context,
    string Dockerfile,
    string? EntryAssembly,
    ImmutableArray<string> ProjectFiles,
    Evidence At,
    Evidence? EntryAt
)
{
    /// <summary>The environment variables of the image. A container can override them.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public ImmutableArray<Setting> Variables { get; init; } = [];
}

/// <summary>Specifies where the data of a volume is stored.</summary>
public enum VolumeKind
{
    /// <summary>The volume is deleted with the instance (emptyDir, anonymous volume, tmpfs).</summary>
    Ephemeral,

    /// <summary>The volume is on one host (hostPath, local, bind mount, named volume of a standalone engine).</summary>
    Host,

    /// <summary>The volume is claimed from the platform. The storage class determines its failure domain.</summary>
    Claim,

    /// <summary>The volume is a ConfigMap, a Secret or a file that is mounted read-only.</summary>
    Configuration,
}

/// <summary>A volume of a declared workload.</summary>
public sealed record VolumeDeclaration(string Name, VolumeKind Kind, Evidence At)
{
    private static readonly string[] NonDataPathFragments = ["backup", "dump", "initdb", "/var/log/", "/etc/"];

    /// <summary>
    /// The path in the containers; empty if they mount only other volumes; null if it is unknown or not unique.
    /// </summary>
    public string? MountPath { get; init; }

    /// <summary>True if each instance has its own volume, such as a claim from a template or a folder on its node.</summary>
    public bool IsPerInstance { get; init; }

    /// <summary>
    /// True if the volume outlives an instance, is mounted (<see cref="MountPath"/> is not empty), and its mount path is not one
    /// for backups, logs or settings.
    /// </summary>
    public bool CanHoldPersistentData =>
        Kind is VolumeKind.Claim or VolumeKind.Host
        && MountPath != ""
        && !Array.Exists(NonDataPathFragments, word => $"{MountPath}/".Contains(word, StringComparison.OrdinalIgnoreCase));
}

/// <summary>Specifies the state that a dependency must reach before a workload starts.</summary>
public enum StartCondition
{
    /// <summary>The dependency has started.</summary>
    Started,

    /// <summary>The dependency reports that it is healthy.</summary>
    Healthy,

    /// <summary>The dependency has completed successfully.</summary>
    Completed,
}

/// <summary>A declared startup dependency on another workload.</summary>
/// <param name="TargetId">The id of the workload that must start first.</param>
/// <param name="Condition">The state that the workload with <paramref name="TargetId"/> must reach.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record DependsOnDeclaration(string TargetId, StartCondition Condition, Evidence At);

/// <summary>The declared replication and failover of a data store.</summary>
public sealed record ReplicationDeclaration
{
    public required ReplicationStyle Style { get; init; }

    public Failover Failover { get; init; } = Failover.Unknown;

    /// <summary>The workloads that form the same cluster, including this one, such as three services of one etcd.</summary>
    public ImmutableArray<string> Members { get; init; } = [];

    /// <summary>The name of the cluster, such as the value of PATRONI_SCOPE.</summary>
    public string? ClusterName { get; init; }

    /// <summary>
    /// The hosts that perform or announce a failover, such as Redis sentinels or the etcd cluster that Patroni uses.
    /// </summary>
    public ImmutableArray<string> CoordinatorHosts { get; init; } = [];

    /// <summary>The number of standbys that must acknowledge each write; 0 if writes continue without them.</summary>
    public int SynchronousStandbys { get; init; }

    /// <summary>The number of arbiters that an operator runs in addition to the instances.</summary>
    public int ArbiterCount { get; init; }

    /// <summary>True if the instances of this member vote, but hold no data.</summary>
    public bool IsArbiter { get; init; }

    /// <summary>The ID of the member that the others replicate; null if any member can be the primary.</summary>
    public string? PrimaryId { get; init; }

    /// <summary>The declared replication of a broker's queues and topics.</summary>
    public ImmutableArray<DestinationReplication> Destinations { get; init; } = [];

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}

/// <summary>The declared constraints on where the instances of a workload run.</summary>
public sealed record PlacementDeclaration
{
    /// <summary>The host that runs all instances: a node name, or the single machine of a Compose project.</summary>
    public string? Host { get; init; }

    /// <summary>The number of hosts that the instances are limited to by name; null if no host is named.</summary>
    public int? NamedHostCount { get; init; }

    /// <summary>A volume that all instances share and that only one host can attach; null if there is none.</summary>
    public Evidence? SingleHostVolume { get; init; }

    /// <summary>The declaration that confines all instances to one unnamed host, such as a single-host volume; or null.</summary>
    public Evidence? SingleHostConstraint { get; init; }

    /// <summary>The declaration that confines all instances to one unnamed zone; null if there is none.</summary>
    public Evidence? SingleZoneConstraint { get; init; }

    /// <summary>The zones that the instances are limited to; empty if the manifest specifies none.</summary>
    public ImmutableArray<string> Zones { get; init; } = [];

    /// <summary>The regions that the instances are limited to; empty if the manifest specifies none.</summary>
    public ImmutableArray<string> Regions { get; init; } = [];

    public ImmutableArray<SpreadDeclaration> Spread { get; init; } = [];

    /// <summary>The ids of the other workloads that must not share a host with the instances.</summary>
    public ImmutableArray<string> AntiAffinityWorkloadIds { get; init; } = [];

    public ImmutableArray<Taint> Tolerations { get; init; } = [];

    /// <summary>The required node labels, as <c>key=value</c>. A node must have one label from each inner list.</summary>
    public ImmutableArray<ImmutableArray<string>> NodeLabels { get; init; } = [];

    /// <summary>The declarations that set <see cref="Host"/>, <see cref="Zones"/> or <see cref="Regions"/>.</summary>
    public ImmutableArray<PlacementRestriction> Restrictions { get; init; } = [];
}

/// <summary>A declaration that restricts instances to specific hosts, zones or regions.</summary>
/// <param name="Kind">The kind of failure domain that the instances are restricted to.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record PlacementRestriction(FailureDomainKind Kind, Evidence At);

/// <summary>A rule that spreads instances over failure domains of one kind.</summary>
/// <param name="Kind">The kind of failure domain: host or zone.</param>
/// <param name="MaxSkew">The largest allowed difference between two domains; null for anti-affinity (one instance each).</param>
/// <param name="MinDomains">The minimum number of domains; null if it is not declared.</param>
/// <param name="IsHard">True if the scheduler must obey the rule (DoNotSchedule, required); false for a preference.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record SpreadDeclaration(FailureDomainKind Kind, int? MaxSkew, int? MinDomains, bool IsHard, Evidence At)
{
    /// <summary>
    /// True if the platform obeys the rule only when it adds an instance, as Kubernetes does. The instances that remain after a
    /// scale-in or an update can then be uneven.
    /// </summary>
    public bool IsOnlyForScheduling { get; init; }

    /// <summary>True if the rule ignores the instances of other versions of the workload.</summary>
    public bool IsPerRevision { get; init; }

    /// <summary>True if a domain whose hosts have all failed no longer counts.</summary>
    public bool IgnoresFailedHosts { get; init; }
}
