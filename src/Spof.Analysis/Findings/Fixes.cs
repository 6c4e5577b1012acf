namespace Spof.Analysis.Findings;

/// <summary>What to do about a finding, by kind of component and cause. Every text names the risk of its own advice.</summary>
internal static class Fixes
{
    public const string PrimaryWithoutFailover =
        "Let a standby take over by itself (an operator, a managed service with failover, or Patroni with a quorum of three) and point "
        + "writers to an address that follows the primary. Without a quorum both copies may take writes after a network split, and an "
        + "asynchronous standby lacks the last of them.";

    public const string ManualFailover =
        "Let the standby be promoted without a person (an operator, a managed service with automatic failover, or a quorum of three "
        + "that elects a primary). Until then keep the runbook short and rehearsed. Automatic failover without a quorum can leave two "
        + "primaries.";

    public const string EveryInstanceNeeded =
        "Lower the number of instances that are needed, or give each part of the data a replica of its own. More instances alone make it "
        + "worse: each one is needed.";

    public const string AskSentinels =
        "Where sentinels watch them, name the sentinels instead, with 'serviceName': they know which member is the primary.";

    public const string OneMemberNamed =
        "Name the cluster's own address or all its members in the connection of each caller, so that another one is asked when this one is away. A client that asks the first "
        + "member at every connection waits for its time limit each time: keep that short.";

    public const string UnknownReplication =
        "Show that the instances replicate and take over from each other: an operator's resource, clustering variables, or 'nodes' with "
        + "'failover' in spof.yml. If they do not, they hold different data, and each of them is a single point of failure.";

    public const string LowerBound =
        "Let it never run fewer than two instances (the autoscaler's minimum, or the variant that asks for one) and spread them over hosts "
        + "and zones. Check first that no state lives in the process and that two at once do no harm (timers, migrations, locks).";

    public const string Overload =
        "Run more instances, so many that the others carry the load after a loss: for a load of k instances at least k + 1, and with n zones n ÷ (n − 1) "
        + "times the capacity. Or let each instance take more. An autoscaler comes too late for the moment of the loss; keep the room free.";

    public const string CascadingLoad =
        "Size each alternative so that it carries the whole load alone, or let callers shed what does not fit (a limit of requests, a "
        + "reduced answer) instead of passing it on. Retries against an overloaded alternative add to its load.";

    public const string StartUp =
        "Let the service start without it: connect on first use, retry with a delay, and report 'not ready' instead of ending. A start "
        + "that goes on without its data must not answer as if it had it.";

    public const string NeedNotShown =
        "Find out first whether the entry points can do without it: on the way to it, only an address in the settings of a caller speaks for the need. If they "
        + "cannot: ";

    public const string VolumeFirst = "Give it a persistent volume first: without one its data ends with the container. ";

    public const string VolumeOfOneHost =
        "Move the data from the volume to a database server or an object store. Only one host can attach that volume (ReadWriteOnce), so an instance on another host "
        + "would never start; until then, keep a backup of it.";

    public const string OnlyCopy =
        "Run a replica of it that takes over by itself, and let both write their data to a persistent volume: who uses it has no other place to read from. An asynchronous "
        + "replica lacks the last writes, and data on disk is as old as its last snapshot.";

    public const string Pair =
        "Keep the two apart so that one event does not take both: different hosts and zones, different maintenance windows, different "
        + "vendors. Two of one kind still share their version, image and configuration.";

    public const string PairOfThirdParties =
        "Choose a fallback from a different vendor and network, or add an answer that needs neither (a queue, a cached or reduced "
        + "answer). A fallback that is never exercised tends not to work: send it a share of the traffic.";

    public const string Update =
        "Replace the instances a few at a time (strategy RollingUpdate with maxUnavailable below the number of instances) and let a readiness "
        + "probe hold the new version back until it answers. Old and new version then run side by side: messages and tables must fit both.";

    public const string Budget =
        "State 'maxUnavailable: 1' in its place: then one instance at a time may move, however many there are. Where the others cannot carry the load "
        + "without it, run one more.";

    public const string BudgetOfOne =
        "Run two instances and state 'maxUnavailable: 1'. A budget cannot keep a single instance up: while that is all there is, delete it, so that a drain "
        + "moves the instance at a time of your choice.";

    public const string ColdStart =
        "Let one of them start without the other: connect on first use and retry, or take what it needs at start from a place of its own. "
        + "Until then keep a runbook that says which one is started by hand, and how.";

    public const string MissedTarget =
        "Make redundant what costs most downtime, or let the entry point go on without it. Where the estimate rests on defaults, state what "
        + "you have measured under 'nodes' in spof.yml first. A target that nobody pays for is better lowered than missed.";

    public const string MissingNine =
        "Let callers go on without it for a while (a queue, a cached or reduced answer), add a second one, or choose a plan that promises "
        + "more. A promise is a threshold for refunds and no measurement: state what you have measured under 'nodes' in spof.yml.";

    public const string LowerTier =
        "Let the entry point go on without it (a queue, a cached or reduced answer), or run it as what needs it: the same tier, on-call duty and care with "
        + "changes. More instances do not help against a team that may take it away.";

    private const string Host =
        "Spread the instances over hosts (required anti-affinity or a topology spread constraint with DoNotSchedule). Hard "
        + "rules leave instances pending when hosts are short.";

    private const string Zone =
        "Spread the instances over zones, at least two and for a quorum three, and check that volumes and load balancers may follow. Traffic "
        + "between zones costs money and adds latency.";

    private const string Region =
        "Decide whether a region may take the system down. If not, run a second one with replicated data and traffic that moves by itself. "
        + "Asynchronous replication between regions can lose the last writes.";

    private const string ComposeHost =
        "Run the system where several hosts share it (Kubernetes, Docker Swarm): Compose runs a project on one. Or accept that it "
        + "stops with its host: more containers on the same host do not help.";

    public const string OneComposeHost =
        "On the one host of a Compose project both still stop with it, so run what must not stop where several hosts share it (Kubernetes, Docker Swarm). ";

    public const string ComposeWorkload =
        "Run at least two instances behind one address. "
        + OneComposeHost
        + "Check first that no state lives in the process and that two at once do no harm "
        + "(timers, migrations, locks).";

    private const string ForeignStore =
        "Ask its provider for a standby in a second zone with automatic failover (multi-AZ, zone-redundant), and connect to the address "
        + "that follows the primary, with a client that reconnects. A restored backup is repair, not redundancy, and an asynchronous "
        + "standby lacks the last writes.";

    public const string StateMovesFirst =
        "Until the state is moved, a second instance gives other answers than the first. The store then needs a standby of its own.";

    /// <summary>What has to happen before a second instance helps: it would not see the state of the first one.</summary>
    public static string MoveState(string state) => $"Move {state} to a shared store";

    public static string OfDomain(FailureClass failureClass, TargetKind target) =>
        failureClass switch
        {
            FailureClass.Host or FailureClass.Zone when target == TargetKind.Compose => ComposeHost,
            FailureClass.Host => Host,
            FailureClass.Zone => Zone,
            _ => Region,
        };

    /// <summary>What to do about an outside host: a store that others run is still a store, and no payment provider.</summary>
    public static string OfOutsideHost(Component component) =>
        component.StoreBehind is null ? OfSingleInstance(ComponentKind.ThirdParty) : ForeignStore;

    public static string OfSingleInstance(ComponentKind kind) =>
        kind switch
        {
            ComponentKind.Database =>
                "Add a standby with automatic failover, and a connection string that follows it. A standby on the same host or volume adds "
                    + "nothing, and an asynchronous one lacks the last writes.",
            ComponentKind.Cache =>
                "Let callers go on without it (short timeout, an error counts as a miss), or run replicas with automatic failover. Without the "
                    + "cache the store behind it carries the full load: check that it can.",
            ComponentKind.Broker =>
                "Run three members with replicated queues or topics (quorum queues), and list them all in the connection; of a managed broker, take the "
                    + "form that is replicated over zones or regions. A cluster whose queues are not replicated still loses those of a lost member.",
            ComponentKind.ObjectStore =>
                "Use a replicated store (erasure coding over at least four nodes, or a managed service). Deleting or overwriting is replicated "
                    + "too, so keep versions or backups.",
            ComponentKind.SearchEngine =>
                "Run three nodes that may be master, with at least one replica of each index. Two nodes cannot form a majority.",
            ComponentKind.Coordination =>
                "Run three or five members on different hosts and zones. An even number adds cost without tolerating more.",
            ComponentKind.LoadBalancer or ComponentKind.Gateway =>
                "Run two behind a floating address, or use the platform's load balancer. Both take the same configuration, so roll a change out "
                    + "to one first.",
            ComponentKind.Dns =>
                "Use at least two name servers in different networks. Long record lifetimes delay every later move.",
            ComponentKind.ThirdParty =>
                "Add a fallback for when it is away: a second provider, a queue that retries later, or a reduced answer. A second provider "
                    + "differs in limits and semantics and must be exercised; a queue must not repeat payments.",
            ComponentKind.IdentityProvider =>
                "Run two instances on a replicated store, and let callers validate tokens with cached keys. Cached keys delay the effect of a "
                    + "revocation.",
            ComponentKind.SecretStore =>
                "Run it replicated, and let services keep what they read at start. Kept secrets go stale when they are rotated.",
            ComponentKind.Volume =>
                "Use replicated storage or a store that replicates by itself. A volume bound to one zone still goes with its zone.",
            ComponentKind.Node =>
                "Run at least two nodes and spread the instances over them. Check that the one that stays can carry the load.",
            ComponentKind.Network =>
                "Double the device or gateway, one a zone. Routes must fail over by themselves, or the second one stays unused.",
            ComponentKind.Scheduler =>
                "Run two with leader election, and make jobs safe to run twice: after a change of leader one may.",
            ComponentKind.Route => "Add a second backend to the route.",
            _ =>
                "Run at least two instances, spread over hosts and zones. Check first that no state lives in the process and that two "
                    + "at once do no harm (timers, migrations, locks).",
        };

    /// <summary>How starts do without a component, where no change of code helps; else null.</summary>
    public static Remedy? OfStartOutsideOfCode(DeploymentTarget target, string id) =>
        target.Dependencies.FirstOrDefault(d => d.StartFix is not null && d.Targets.Contains(id))?.StartFix;
}
