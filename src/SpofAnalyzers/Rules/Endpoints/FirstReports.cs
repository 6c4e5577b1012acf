using System.Collections.Concurrent;

namespace SpofAnalyzers.Rules;

/// <summary>Ensures that a constant with several uses is reported for only one. Analyzing that use again reports it again.</summary>
internal sealed class FirstReports
{
    private readonly ConcurrentDictionary<(string Rule, Location Constant), Location> _uses = new();

    public static FirstReports ReportsInCompilation(FactContext context) => context.GetOrCreate(_ => new FirstReports());

    public bool IsFirst(string rule, Location constant, Location use) => _uses.GetOrAdd((rule, constant), use).Equals(use);
}
