namespace Spof.Model;

/// <summary>Represents the Dapr sidecar of a program, with the components, subscriptions and policies in its scope.</summary>
/// <param name="AppId">The Dapr app id by which other programs call the program.</param>
/// <param name="At">The declaration that enables the sidecar.</param>
public sealed record DaprSidecar(string AppId, Evidence At)
{
    /// <summary>The technology names of the Dapr control plane services.</summary>
    public const string Placement = "Dapr placement",
        Scheduler = "Dapr scheduler",
        Sentry = "Dapr sentry",
        Operator = "Dapr operator";

    /// <summary>The workload id of a sidecar that can fail separately; null if it runs in the program's instance.</summary>
    public string? WorkloadId { get; init; }

    /// <summary>True if the platform manages the Dapr control plane.</summary>
    public bool IsManaged { get; init; }

    public ImmutableArray<DaprComponent> Components { get; init; } = [];

    public ImmutableArray<DaprSubscription> Subscriptions { get; init; } = [];

    /// <summary>
    /// The resiliency policies by target: <c>apps/ID</c>, <c>actors/TYPE</c> or <c>components/NAME</c>. A key without the last
    /// part holds the default for that kind of target.
    /// </summary>
    public ImmutableDictionary<string, Resilience> Policies { get; init; } = ImmutableDictionary<string, Resilience>.Empty;
}

/// <summary>A state store, pub/sub, binding, secret store or HTTP endpoint.</summary>
/// <param name="Name">The name by which code refers to the component.</param>
/// <param name="Type">The Dapr component type, such as <c>state.redis</c>.</param>
/// <param name="Technology">The kind of backing server, as in <see cref="CodeDependency.Technology"/>.</param>
/// <param name="Address">The address of the backing server; null if there is none.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record DaprComponent(string Name, string Type, string Technology, Setting? Address, Evidence At)
{
    /// <summary>True if the component's scopes name this program; false if it is available to all programs.</summary>
    public bool IsScoped { get; init; }

    public bool IsActorStateStore { get; init; }

    /// <summary>For a pub/sub component, true if messages are retained while a subscriber is unavailable.</summary>
    public bool IsDurable { get; init; }

    /// <summary>True if the sidecar exits when it cannot reach the backing server at startup.</summary>
    public bool IsRequiredAtStartup { get; init; }
}

/// <summary>A subscription or input binding whose messages the sidecar posts to the program.</summary>
/// <param name="Component">The name of the Dapr component.</param>
/// <param name="Topic">The topic; null for an input binding.</param>
/// <param name="Path">The route that receives the messages.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record DaprSubscription(string Component, string? Topic, string Path, Evidence At);
