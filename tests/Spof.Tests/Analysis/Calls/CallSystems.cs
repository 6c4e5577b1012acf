using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

/// <summary>Helpers that build systems with retries, timeouts and circuit breakers.</summary>
internal static class CallSystems
{
    /// <param name="system">The system.</param>
    /// <param name="from">The caller.</param>
    /// <param name="to">The callee.</param>
    /// <param name="retries">The number of retries, or null if unknown.</param>
    /// <param name="seconds">The timeout of one attempt, or null if unknown.</param>
    /// <param name="total">The timeout of all attempts. The default is <paramref name="seconds"/> for each attempt.</param>
    /// <param name="hasBreaker">Whether the client has a circuit breaker, or null if unknown.</param>
    /// <param name="strength">The strength of the dependency.</param>
    public static SystemBuilder AddCall(
        this SystemBuilder system,
        string from,
        string to,
        int? retries = 0,
        double? seconds = null,
        double? total = null,
        bool? hasBreaker = false,
        DependencyStrength strength = DependencyStrength.Hard
    ) =>
        system.AddCall(
            from,
            to,
            new Resilience
            {
                HasRetry = retries is null ? null : retries > 0,
                Retries = retries > 0 ? retries : null,
                HasTimeout = seconds is null ? null : true,
                TimeoutSeconds = seconds,
                TotalSeconds = total ?? (retries + 1) * seconds,
                HasCircuitBreaker = hasBreaker,
            },
            strength
        );

    public static SystemBuilder AddCall(
        this SystemBuilder system,
        string from,
        string to,
        Resilience client,
        DependencyStrength strength = DependencyStrength.Hard
    ) =>
        system.AddDependencyRecord(
            new Dependency
            {
                From = from,
                Targets = [to],
                Strength = strength,
                Client = client with
                {
                    Evidence =
                    [
                        new Evidence(EvidenceLayer.Code, new SourcePosition($"src/{from}/Program.cs", 12), $"client of {to}"),
                    ],
                },
                Evidence =
                [
                    new Evidence(EvidenceLayer.Code, new SourcePosition($"src/{from}/Program.cs", 10), $"AddHttpClient {to}"),
                ],
            }
        );

    public static SystemBuilder CreateServices(params string[] names) =>
        names.Aggregate(new SystemBuilder(), (system, name) => system.AddComponent(name, 3));

    public static RequestAssessment AnalyzeRequest(this SystemBuilder system, string? entry = null) =>
        system.Analyze().Targets[0].Requests.Single(r => entry is null || r.EntryPointId == "entry:" + entry);

    public static Finding[] GetFindings(this SystemBuilder system, string rule) =>
        [.. system.Analyze().Findings.Where(f => f.RuleId == rule)];
}
