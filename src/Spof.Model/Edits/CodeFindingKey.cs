namespace Spof.Model;

/// <summary>Identifies a finding of a code rule.</summary>
/// <param name="RuleId">The code rule.</param>
/// <param name="At">The location.</param>
/// <param name="ClientName">Selects among the clients that one call of a library registers; null for any.</param>
public sealed record CodeFindingKey(string RuleId, SourcePosition At, string? ClientName = null);
