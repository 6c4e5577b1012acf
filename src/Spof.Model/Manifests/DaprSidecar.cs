namespace Spof.Model;

/// <summary>The sidecar of Dapr beside a program, with all that is in its scope.</summary>
/// <param name="AppId">What others call the program.</param>
/// <param name="At">Where it is asked for.</param>
public sealed record DaprSidecar(string AppId, Evidence At)
{
    /// <summary>The technologies of the parts of the control plane.</summary>
    public const string Placement = "Dapr placement",
        Scheduler = "Dapr scheduler",
        Sentry = "Dapr sentry",
        Operator = "Dapr operator";

    /// <summary>Id of the workload that it is, where it can be lost without the program; null where the two are one instance.</summary>
    public string? WorkloadId { get; init; }

    /// <summary>True where the platform runs the control plane.</summary>
    public bool IsManaged { get; init; }

    public ImmutableArray<DaprComponent> Components { get; init; } = [];

    public ImmutableArray<DaprSubscription> Subscriptions { get; init; } = [];

    /// <summary>What its resiliency policies do for calls: by <c>apps/ID</c>, <c>actors/TYPE</c> and <c>components/NAME</c>, and without the name for all others.</summary>
    public ImmutableDictionary<string, Resilience> Policies { get; init; } = ImmutableDictionary<string, Resilience>.Empty;
}

/// <summary>A state store, pub/sub, binding, secret store or HTTP endpoint.</summary>
/// <param name="Name">What code calls it.</param>
/// <param name="Type">Such as <c>state.redis</c>.</param>
/// <param name="Technology">What the sidecar speaks to its server, as <see cref="CodeDependency.Technology"/> has it.</param>
/// <param name="Address">Of its server; null where it has none.</param>
/// <param name="At">Where it is declared.</param>
public sealed record DaprComponent(string Name, string Type, string Technology, Setting? Address, Evidence At)
{
    /// <summary>True where it is given to this program by name, and not to all.</summary>
    public bool IsScoped { get; init; }

    public bool KeepsActorState { get; init; }

    /// <summary>Of a pub/sub: true where messages wait for a subscriber that is away.</summary>
    public bool KeepsMessages { get; init; }

    /// <summary>True where the sidecar ends if it does not reach the server while it starts.</summary>
    public bool IsNeededAtStart { get; init; }
}

/// <summary>Messages that the sidecar posts to the program.</summary>
/// <param name="Component">Name of the pub/sub.</param>
/// <param name="Topic">Null for an input binding.</param>
/// <param name="Path">The route that takes them.</param>
/// <param name="At">Where it stands.</param>
public sealed record DaprSubscription(string Component, string? Topic, string Path, Evidence At);
