using System.Collections.Concurrent;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Ensures that a constant with several uses is reported only for the first use that is checked. If the IDE analyzes that same
/// use a second time, it still counts as the first.
/// </summary>
internal sealed class ReportedConstants
{
    private readonly ConcurrentDictionary<(string Rule, Location Constant), Location> _uses = new();

    public static ReportedConstants Get(FactContext context) => context.GetOrCreate(_ => new ReportedConstants());

    /// <summary>Returns false if another use of the finding's constant came first. For a stable result, call it in source order.</summary>
    public bool IsFirstUse(RuleFinding finding) =>
        finding.UseOfConstant is not { } use || _uses.GetOrAdd((finding.Rule.Id, finding.Location), use).Equals(use);
}
