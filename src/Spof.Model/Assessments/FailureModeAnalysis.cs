namespace Spof.Model;

/// <summary>Represents the ranked failures of the primary function. Every output lists its results in this order.</summary>
/// <param name="Services">The services that users call, the largest first. Without any, the workers.</param>
/// <param name="Rows">The failures, the highest rank first.</param>
public sealed record FailureModeAnalysis(ImmutableArray<PrimaryService> Services, ImmutableArray<FailureModeRow> Rows)
{
    public static FailureModeAnalysis Empty { get; } = new([], []);

    /// <summary>The calls of the primary function that may lead to any server; null if there are none.</summary>
    public UnresolvedCallCount? UnresolvedCalls { get; init; }

    /// <summary>True if a restore may add rows, because the primary function calls a package that was not found.</summary>
    public bool HasCallsIntoMissingPackages { get; init; }
}

/// <summary>Represents a service of the primary function.</summary>
/// <param name="Name">Its display name.</param>
/// <param name="Routes">The number of its routes; 0 if it has none, or if they are unknown.</param>
public sealed record PrimaryService(string Name, int Routes)
{
    /// <summary>How it was established that the service has users.</summary>
    public PremiseBasis Basis { get; init; }

    /// <summary>Returns a text such as "web (212 routes)", or "maybe proxy" for a guess.</summary>
    public override string ToString() =>
        this switch
        {
            { Routes: > 0 } => $"{Name} ({Phrases.FormatCount(Routes, "route", "routes")})",
            { Basis: PremiseBasis.Guessed } => $"maybe {Name}",
            _ => Name,
        };
}

/// <summary>Counts the call sites whose destination is unknown, and the routes and jobs that reach them.</summary>
public sealed record UnresolvedCallCount(int Calls, int Routes, int Jobs)
{
    /// <summary>The call sites with their reasons, first those that the most routes and jobs reach.</summary>
    public ImmutableArray<UnknownFact> Sites { get; init; } = [];
}
