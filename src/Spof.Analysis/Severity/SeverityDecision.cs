namespace Spof.Analysis.Severity;

/// <summary>The level of a finding, and the reasons for it in the order in which they applied.</summary>
internal sealed record SeverityDecision(FindingLevel Level, ImmutableArray<string> Reasons)
{
    /// <summary>Lowers the level to a maximum, unless the reason is null. A reason is kept even if an earlier one had the same result.</summary>
    public SeverityDecision Limit(FindingLevel maximum, string? reason) =>
        reason is null ? this : new(Level < maximum ? Level : maximum, Reasons.Add(reason));
}
