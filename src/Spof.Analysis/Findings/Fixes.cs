namespace Spof.Analysis.Findings;

/// <summary>
/// The fixes that findings and advice share. <see cref="Remedy.Change"/> is one short sentence that fits into a message;
/// <see cref="Remedy.Caution"/> gives the details and the risks of the change.
/// </summary>
internal static class Fixes
{
    private const string AsynchronousStandbyCaution = "An asynchronous standby can lose the last writes.";
    private const string SplitBrainCaution = "Without a quorum, both copies can accept writes after a network partition.";
    private const string ConcurrentInstancesCaution = "Check that timers, migrations and locks are safe with two instances.";
    private const string SideBySideVersionsCaution =
        "Two versions then run side by side, so messages and tables must be compatible with both.";
    private const string SpreadConstraintAdvice =
        "a spread constraint with DoNotSchedule, 'minDomains: 2', 'nodeTaintsPolicy: Honor' and 'matchLabelKeys: [pod-template-hash]'";

    public static readonly Remedy EnableAutomaticFailover = new(
        "Enable automatic failover.",
        "Use an operator, a managed service, or a quorum of three that elects the primary, and connect writers to an address "
            + $"that follows the primary. {SplitBrainCaution} {AsynchronousStandbyCaution}"
    );

    public static readonly Remedy ReplicateShards = new(
        "Give each shard a replica, or require fewer instances.",
        "More instances alone make an outage more likely, because each one is required."
    );

    public static readonly Remedy ConnectToCluster = new(
        "Connect to the cluster address, or list all members.",
        "A client that tries the members in order waits for its connection timeout each time, so keep that timeout short."
    );

    public static readonly Remedy ConnectThroughSentinels = ConnectToCluster with
    {
        Caution = "If sentinels monitor the members, list the sentinels and set 'serviceName'. They report the current primary.",
    };

    public static readonly Remedy ConnectToMongoDbCluster = ConnectToCluster with
    {
        Caution = "Remove 'directConnection' first. With it, the driver accepts only one host.",
    };

    public static readonly Remedy ConfigureReplication = new(
        "Configure replication, or set nodes[].failover in spof.yml.",
        "An operator resource or clustering variables also show replication. Instances that do not replicate hold different "
            + "data, and each is a single point of failure."
    );

    public static readonly Remedy UseReplicatingService = new(
        "Use an operator or a managed service that replicates.",
        "Until then, run 1 instance, so that all requests see the same data. If replication is set up outside the scanned files, "
            + "set nodes[].failover in spof.yml."
    );

    public static readonly Remedy DeclareReplicaCount = new(
        "Set nodes[].replicas in spof.yml, and run at least two.",
        "The scanned files do not show how many instances run."
    );

    public static readonly Remedy RaiseMinimumInstances = new(
        "Raise the minimum to two instances.",
        $"Change the minimum of the autoscaler, or the variant that runs one instance. {ConcurrentInstancesCaution}"
    );

    public static readonly Remedy RunTwoInstances = new("Run two instances on different hosts.", ConcurrentInstancesCaution);

    public static readonly Remedy RunTwoInstancesAcrossZones = new(
        "Run two instances in different zones.",
        ConcurrentInstancesCaution
    );

    public static readonly Remedy AddCapacity = new(
        "Run more instances.",
        "A load that needs k instances requires at least k + 1. With n zones, provide n ÷ (n − 1) times the capacity. An "
            + "autoscaler reacts too late for the moment of the failure."
    );

    public static readonly Remedy PreventCascadingOverload = new(
        "Size each alternative for the whole load, or shed load.",
        "A rate limit or a reduced response keeps the excess from moving on. Retries add to the load of an overloaded alternative."
    );

    public static readonly Remedy ConnectOnFirstUse = new(
        "Let services start without it, and connect on first use.",
        "Retry with a delay, and report 'not ready' instead of exiting. A service must not serve data that it has not loaded."
    );

    public static readonly Remedy ConfirmDependency = new(
        "Check whether its callers require it.",
        "Only an address in the configuration of a caller indicates the dependency."
    );

    public static readonly Remedy MoveDataOffVolume = new(
        "Move the data from the volume to a database or object store.",
        "Only one host can attach a ReadWriteOnce volume, so an instance on another host cannot start. Then place the instances "
            + "on different hosts."
    );

    public static readonly Remedy AddStandby = new(
        "Add a standby with automatic failover.",
        $"Use a connection string that follows the primary. A standby on the same host or volume adds nothing. {AsynchronousStandbyCaution}"
    );

    public static readonly Remedy AddPersistentReplica = new(
        "Add a replica with automatic failover and persistence.",
        $"It holds the only copy of its data, so both instances need a persistent volume. {AsynchronousStandbyCaution}"
    );

    public static readonly Remedy EnableManagedStandby = new(
        "Enable a standby in a second zone at its provider.",
        "Providers call this multi-AZ or zone-redundant. Connect to the address that follows the primary, with a client that "
            + $"reconnects, and set nodes[].replicas and failover in spof.yml. A backup is not redundancy. {AsynchronousStandbyCaution}"
    );

    public static readonly Remedy RunThreeMembers = new(
        "Run three members with replicated data.",
        "List all members in the connection. Queues, topics and indexes that are not replicated are still lost with their member."
    );

    public static readonly Remedy UseClusteredBroker = new(
        "Run three members of a broker that supports clustering.",
        "Mosquitto does not. Put a load balancer before them, and use persistent sessions on replicated queues. MQTTnet takes one "
            + "address, so reconnect, subscribe again and retry publishing in your code."
    );

    public static readonly Remedy TreatCacheErrorAsMiss = new(
        "If its data has another source, treat a cache error as a miss; otherwise, add a standby.",
        "Use a short timeout. The other source then carries the full load, so check that it can."
    );

    public static readonly Remedy AddFallback = new(
        "Add a fallback (queue or cached response).",
        "Queue only calls that are safe to repeat. Test the fallback regularly."
    );

    public static readonly Remedy ServeCachedResponse = new(
        "Add a fallback (a cached or default response).",
        "Tell users if the data may be stale. Test the fallback regularly."
    );

    public static readonly Remedy AddSecondProvider = new(
        "Fail over to a second provider.",
        "Providers differ in limits and behavior, so send the second one a share of the traffic."
    );

    public static readonly Remedy AddSecondIdentityProvider = new(
        "Accept the risk, or let users link a second identity provider in advance.",
        "Existing sessions continue during the outage. A second provider needs its own callback path. Identify accounts by issuer "
            + "and subject, or users get an empty account or that of somebody else."
    );

    public static readonly Remedy ReplaceCaptcha = new(
        "Add a short timeout and a fallback for the CAPTCHA (a manual review or a rate limit).",
        "Do not accept unchecked requests without a limit. An attacker can provoke the fallback, and use up a limit that users share."
    );

    public static readonly Remedy SendPaymentLater = new(
        "Add a fallback (store the request, and send it later).",
        "Send an idempotency key, so that a repeated payment is not charged twice. Test the fallback regularly."
    );

    public static readonly Remedy UseRollingUpdate = new(
        "Use a rolling update.",
        $"Set the strategy RollingUpdate with maxUnavailable below the replica count, and add a readiness probe. {SideBySideVersionsCaution}"
    );

    public static readonly Remedy AllowOneEviction = new(
        "Set 'maxUnavailable: 1'.",
        "One instance at a time can then move. If the others cannot carry the load, run one more."
    )
    {
        Edit = EditKind.AllowEviction,
    };

    public static readonly Remedy ScaleOutAndAllowOneEviction = new(
        "Run two instances and set 'maxUnavailable: 1'.",
        "A PodDisruptionBudget cannot keep a single instance up. Until there are two, delete it so that drains can finish."
    )
    {
        Edit = EditKind.AllowEviction,
    };

    public static readonly Remedy BreakStartupCycle = new(
        "Let one of them start without the other.",
        "Connect on first use and retry. Until then, keep a runbook that says which one to start manually, and how."
    );

    public static readonly Remedy ExemptFromWebhook = new(
        "Exempt these pods from the admission webhook.",
        "Use a 'namespaceSelector' or an 'objectSelector'. Otherwise, someone must delete the webhook to recover."
    );

    public static readonly Remedy PullFromOutside = new(
        "Pull these images from a registry outside the cluster.",
        "A cached image helps only on a node that has it, and only with 'imagePullPolicy: IfNotPresent'."
    );

    public static readonly Remedy ReduceMainDowntimeCause = new(
        "Add redundancy or a fallback there.",
        "Start with the component that causes the most downtime. If the estimate uses default figures, first set measured ones "
            + "under 'nodes' in spof.yml."
    );

    public static readonly Remedy MoveFromComposeToCluster = new(
        "Replicate the containers on several hosts (Kubernetes, Docker Swarm).",
        "Compose runs a project on one host, so more containers do not help. Alternatively, accept the risk."
    );

    /// <summary>Returns the fix for the failure of a host, zone or region.</summary>
    public static Remedy GetDomainFix(FailureClass failureClass, TargetKind platform) =>
        failureClass switch
        {
            FailureClass.Host or FailureClass.Zone when platform.IsSingleHost => MoveFromComposeToCluster,
            FailureClass.Host => new(
                "Spread the instances over hosts.",
                $"In Kubernetes, use required anti-affinity with a spare host for updates, or {SpreadConstraintAdvice}. Such rules "
                    + "leave pods pending when there are too few hosts."
            ),
            FailureClass.Zone => new(
                "Spread the instances over zones.",
                $"Use at least two zones, and three for a quorum. For a Kubernetes Deployment, use {SpreadConstraintAdvice}. Check "
                    + "that volumes and load balancers support the zones. Traffic between zones adds cost and latency."
            ),
            _ => new(
                "Add a second region, or accept the risk.",
                "A second region needs replicated data and automatic traffic failover. Asynchronous replication can lose the last writes."
            ),
        };

    /// <summary>Returns the fix for a spread constraint that a scale-in or an update can undo.</summary>
    public static Remedy GetLastingSpreadFix(Component component) =>
        component.Instances.IsExact
            ? new("Add 'matchLabelKeys: [pod-template-hash]'.", "The constraint then ignores the pods of the old version.")
            : new(
                "Raise the minimum of the autoscaler.",
                "A scale-in ignores the constraint, so the minimum must exceed what one host or zone holds at the maximum. "
                    + "Also set 'matchLabelKeys: [pod-template-hash]'. Required anti-affinity is not affected."
            );

    /// <summary>Returns the fix for an update that stops all instances.</summary>
    public static Remedy GetRollingUpdateFix(Component component, TargetKind platform)
    {
        if (component is { Kind: ComponentKind.Workload, Relocation: RelocationPolicy.WithVolume })
        {
            return MoveDataOffVolume with
            {
                Change = "Move the data from the volume to a database or object store, then use a rolling update.",
            };
        }

        if (component.Cloud is not null)
        {
            return new("Set the minimum healthy percent to 100 and the maximum to 200.", SideBySideVersionsCaution);
        }

        return platform == TargetKind.Compose
            ? new("Set 'parallelism: 1' or 'order: start-first'.", SideBySideVersionsCaution)
            : UseRollingUpdate;
    }

    /// <summary>Returns the usual fix for a component of this kind that runs one instance.</summary>
    public static Remedy GetSingleInstanceFix(ComponentKind kind) =>
        kind switch
        {
            ComponentKind.Database => AddStandby,
            ComponentKind.Cache => TreatCacheErrorAsMiss,
            ComponentKind.Broker or ComponentKind.SearchEngine or ComponentKind.Coordination => RunThreeMembers,
            ComponentKind.ThirdParty => AddFallback,
            ComponentKind.ObjectStore => new(
                "Use a replicated or managed object store.",
                "Erasure coding needs at least four nodes. Deletions are replicated too, so keep versions or backups."
            ),
            ComponentKind.LoadBalancer or ComponentKind.Gateway => RunTwoInstances with
            {
                Caution = "Both instances use the same configuration, so roll out a change to one of them first.",
            },
            ComponentKind.Dns => new("Use two name servers in different networks.", "A long TTL delays every later move."),
            ComponentKind.IdentityProvider => new(
                "Run two instances on a replicated database.",
                "Let callers validate tokens with cached keys. Cached keys delay the effect of a revocation."
            ),
            ComponentKind.SecretStore => new(
                "Add a replica with automatic failover.",
                "Let services cache the secrets that they read at startup. Cached secrets become stale when they are rotated."
            ),
            ComponentKind.Volume => new(
                "Use replicated storage.",
                "A volume in one zone is still unavailable when that zone fails."
            ),
            ComponentKind.Node => new(
                "Run at least two nodes.",
                "Spread the instances over the nodes, and check that one node can carry the load."
            ),
            ComponentKind.Network => new(
                "Run one in each zone.",
                "Routes must fail over automatically, or the second one stays unused."
            ),
            ComponentKind.Scheduler => new(
                "Run two instances with leader election.",
                "A job can run twice after a leader change, so make jobs idempotent."
            ),
            ComponentKind.Route => new("Add a second backend to the route."),
            _ => RunTwoInstances,
        };

    /// <summary>Returns the fix that lets callers work without a service that somebody else runs.</summary>
    public static Remedy GetFallbackFix(DeploymentTarget target, Component service)
    {
        var calls = target.Dependencies.Where(d => d.Targets.Contains(service.Id)).ToList();
        var onlyReads = calls.Count > 0 && calls.TrueForAll(call => call.Access == AccessModes.Read);
        return service switch
        {
            { Technology: "payments" } when !onlyReads => SendPaymentLater,

            // OAuth 2.0 providers and CAPTCHA services name their endpoints alike.
            _ when service.IsIdentityProvider || calls.Exists(call => HasEndpoint(call, "/token")) => AddSecondIdentityProvider,
            _ when calls.Exists(call => HasEndpoint(call, "/siteverify")) => ReplaceCaptcha,
            _ when calls.Count > 0 && calls.TrueForAll(IsFromProxy) => GetSingleInstanceFix(ComponentKind.Route),
            _ => onlyReads ? ServeCachedResponse : AddFallback,
        };

        static bool HasEndpoint(Dependency call, string suffix) =>
            (call.AddressPath ?? call.BasePath)?.EndsWith(suffix, StringComparison.OrdinalIgnoreCase) == true;

        bool IsFromProxy(Dependency call) =>
            target.Components.Any(c => c.Id == call.From && c is { Kind: ComponentKind.Route, PartOf: null });
    }

    public static Remedy GetSecondProviderFix(Component service) =>
        service.IsIdentityProvider ? AddSecondIdentityProvider : AddSecondProvider;

    /// <summary>
    /// Returns false if a start without the component would not help. The clients of an identity provider already start without
    /// it, and a service is of no use without a database that its routes may require.
    /// </summary>
    public static bool CanStartWithout(DeploymentTarget target, Component component) =>
        (component.BackingStore ?? component.Kind) switch
        {
            _ when component.IsIdentityProvider => false,
            ComponentKind.Database => !target.Dependencies.Any(d =>
                d is { Strength: not DependencyStrength.Soft, Phase: not UsagePhases.Startup } && d.Targets.Contains(component.Id)
            ),
            _ => true,
        };

    /// <summary>
    /// Returns the fix for a dependency that only startup requires. Some platforms need a setting instead of a code change.
    /// </summary>
    public static Remedy GetStartupFix(DeploymentTarget target, string id) =>
        target.Dependencies.FirstOrDefault(d => d.StartFix is not null && d.Targets.Contains(id))?.StartFix ?? ConnectOnFirstUse;

    /// <summary>Returns the fix for callers that connect to one member of a cluster.</summary>
    public static Remedy GetClusterFix(Component member, Component cluster)
    {
        if (member.Technology == Libraries.Server.MongoDb.Product)
        {
            return ConnectToMongoDbCluster;
        }

        return cluster.Kind == ComponentKind.Cache ? ConnectThroughSentinels : ConnectToCluster;
    }
}
