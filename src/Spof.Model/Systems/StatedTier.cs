namespace Spof.Model;

/// <summary>The criticality of a component, as the user specifies it.</summary>
/// <param name="Tier">The tier, from 0 (most critical) to 3, as for entry points.</param>
/// <param name="At">The location that specifies the tier.</param>
public sealed record StatedTier(int Tier, SourcePosition At);
