namespace SpofAnalyzers.Connections;

/// <summary>Holds the behaviors of a library during and after an outage that apply to one program.</summary>
/// <param name="Wait">The wait for a server that does not respond; null if the model has none for this use.</param>
/// <param name="Recoveries">The slow recoveries, each with the use that causes it. Null if the model does not cover them.</param>
internal sealed record OutageBehaviorFact(WaitModel? Wait, IReadOnlyList<(RecoveryModel Model, Location? Use)>? Recoveries)
{
    /// <summary>True if the code waits until a majority of a cluster has stored a write.</summary>
    public bool WaitsForMajority { get; init; }

    /// <summary>True if a value that is unknown decides whether the client waits for a majority.</summary>
    public bool MayWaitForMajority { get; init; }
}
