namespace Spof.Analysis.Severity;

/// <summary>The level of a finding, and the reasons for it in the order in which they applied.</summary>
internal sealed record SeverityDecision(FindingLevel Level, ImmutableArray<string> Reasons)
{
    /// <inheritdoc cref="Finding.IsLimitedByProductionGuess"/>
    public bool IsLimitedByProductionGuess { get; init; }

    /// <summary>Lowers the level to a maximum, unless the reason is null. A reason is kept even if an earlier one had the same result.</summary>
    public SeverityDecision Limit(FindingLevel maximum, string? reason) =>
        reason is null ? this : new(Level < maximum ? Level : maximum, Reasons.Add(reason));

    /// <summary>Lowers the level to a maximum. Unlike <see cref="Limit"/>, it adds the reason only if the level changes.</summary>
    public SeverityDecision Lower(FindingLevel maximum, string? reason) => Level > maximum ? Limit(maximum, reason) : this;

    /// <summary>Replaces the level.</summary>
    public SeverityDecision Set(FindingLevel level, string reason) => new(level, Reasons.Add(reason));
}
