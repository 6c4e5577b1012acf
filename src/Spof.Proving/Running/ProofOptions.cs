using Spof.Proving.Planning;

namespace Spof.Proving.Running;

/// <summary>The options of a run.</summary>
internal sealed record ProofOptions
{
    /// <summary>The time to wait for a response during an outage.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The time that a program has to start during an outage, or to recover from one.</summary>
    public TimeSpan RecoveryLimit => 6 * Patience;

    /// <summary>True to trace the requests without any outage.</summary>
    public bool IsTraceOnly { get; init; }

    /// <summary>True to also start the programs while a dependency is silent.</summary>
    public bool TestsSilentStartup { get; init; }

    /// <summary>True to send one request at a time during an outage.</summary>
    public bool IsSequential { get; init; }

    /// <summary>The dependencies to make unavailable.</summary>
    public required ImmutableArray<PlannedDependency> Dependencies { get; init; }

    /// <summary>The web programs to test with a second instance and a restart.</summary>
    public ImmutableArray<PlannedProgram> Programs { get; init; } = [];

    /// <summary>The routes to test; null for all.</summary>
    public ChangedRoutes? Routes { get; init; }
}
