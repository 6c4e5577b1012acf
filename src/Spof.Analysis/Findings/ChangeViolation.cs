namespace Spof.Analysis.Findings;

/// <summary>Represents what a change rule has found in the comparison with a baseline.</summary>
/// <param name="TargetId">The ID of the target in the current result; null if it no longer exists.</param>
/// <param name="Effect">What the change does.</param>
/// <param name="Discriminator">Distinguishes violations of the same rule for the same node.</param>
internal sealed record ChangeViolation(string? TargetId, FindingEffect Effect, string Discriminator) : Violation
{
    public override string? TargetId { get; } = TargetId;

    public override string Fingerprint => Fingerprints.Compute(RuleId, NodeId, $"{TargetId}/{Discriminator}");
}
