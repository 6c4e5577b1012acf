using System.Collections.Concurrent;

namespace SpofAnalyzers.Rules;

/// <summary>
/// Ensures that a constant with several uses is reported only for the first use that is analyzed. If the IDE analyzes that same
/// use a second time, it still counts as the first.
/// </summary>
internal sealed class ReportedConstants
{
    private readonly ConcurrentDictionary<(string Rule, Location Constant), Location> _uses = new();

    public static ReportedConstants Get(FactContext context) => context.GetOrCreate(_ => new ReportedConstants());

    public bool IsFirstUse(string rule, Location constant, Location use) => _uses.GetOrAdd((rule, constant), use).Equals(use);
}
