namespace Spof.Model;

/// <summary>Specifies the conclusion about a failure, from the least to the most urgent.</summary>
public enum FailureModeStatus
{
    /// <summary>The component survives the failure of an instance.</summary>
    Safe,

    /// <summary>The risk is accepted.</summary>
    Accepted,

    /// <summary>The failure is rare, or something limits its harm.</summary>
    Note,

    /// <summary>The files do not show whether it is a single point of failure.</summary>
    Question,

    Warning,
    Error,
}

/// <summary>Represents what users lose if one component fails, with the findings about it and its clients.</summary>
/// <param name="TargetId">The deployment.</param>
/// <param name="Name">What fails. It is unique among the rows of its deployment.</param>
/// <param name="Status">The conclusion about the component itself, without its <see cref="Weaknesses"/>.</param>
/// <param name="Loss">What users lose.</param>
public sealed record FailureModeRow(string TargetId, string Name, FailureModeStatus Status, Loss Loss)
{
    /// <summary>The ID of the component or failure domain; null for an unresolved address.</summary>
    public string? NodeId { get; init; }

    /// <summary>The function of the component; null for a failure domain, or if it is unknown.</summary>
    public ComponentKind? Kind { get; init; }

    /// <summary>The fingerprint of the finding about the failure; null if there is none.</summary>
    public string? Failure { get; init; }

    /// <summary>The fingerprints of the other open errors and warnings about the component, its state or its clients.</summary>
    public ImmutableArray<string> Weaknesses { get; init; } = [];

    /// <summary>The IDs of the components, or the names of the addresses, about which <c>spof init</c> can ask.</summary>
    public ImmutableArray<string> UnknownIds { get; init; } = [];

    /// <summary>The names of the declared servers to which an unresolved address may lead.</summary>
    public ImmutableArray<string> Candidates { get; init; } = [];

    /// <summary>The guessed premise without which the row may be wrong, as a clause; null if there is none.</summary>
    public string? Condition { get; init; }

    /// <summary>True for an undeclared part of the cluster, which its operators usually replicate.</summary>
    public bool IsPlatformService { get; init; }

    /// <summary>True if the code configures a client of it, but no route or job is known to call that client.</summary>
    public bool HasNoKnownCaller { get; init; }

    /// <summary>The priority, from 0 to 100. Rows are sorted by it, highest first.</summary>
    public double Rank { get; init; }

    /// <summary>True if the row has an open error or warning.</summary>
    public bool IsRisk => Status >= FailureModeStatus.Warning || !Weaknesses.IsEmpty;

    /// <summary>True if the component may be a single point of failure. Its clients can be a risk in either case.</summary>
    public bool IsQuestion => Status == FailureModeStatus.Question;

    /// <summary>Returns true if the outage is prevented or accepted, so that only weaknesses remain.</summary>
    public bool HasOnlyLimitedRisk() => Status == FailureModeStatus.Accepted || Loss.Kind is LossKind.Failover or LossKind.State;

    /// <summary>Returns the fingerprints of all its findings, starting with that of the failure.</summary>
    public IEnumerable<string> GetFingerprints() => Failure is null ? Weaknesses : Weaknesses.Prepend(Failure);
}
