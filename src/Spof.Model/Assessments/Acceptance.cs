using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>The state of an accepted risk on the day of the scan.</summary>
public enum AcceptanceState
{
    /// <summary>The acceptance is valid. The finding does not fail the gate.</summary>
    Accepted,

    /// <summary>The acceptance expired a few days ago. The finding is reported again, at most as a warning.</summary>
    Grace,

    /// <summary>The acceptance has expired. The finding is reported again.</summary>
    Expired,
}

/// <summary>
/// A risk that the user has accepted until a given date. The finding is still computed, but it does not fail the gate (the
/// pass/fail check for CI builds).
/// </summary>
/// <param name="State">The state on the day of the scan.</param>
/// <param name="Owner">The person or team that is responsible for the risk.</param>
/// <param name="Reason">The reason for accepting the risk.</param>
/// <param name="Until">The expiry date: the last day on which the acceptance is valid.</param>
/// <param name="Ticket">The ticket that tracks the fix; null if none is specified.</param>
/// <param name="At">The location of the acceptance.</param>
public sealed record Acceptance(
    AcceptanceState State,
    string Owner,
    string Reason,
    DateOnly Until,
    string? Ticket,
    SourcePosition At
)
{
    /// <summary>True in the last two weeks before the acceptance expires.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ExpiresSoon { get; init; }
}
