using Spof.Model;

namespace Spof.Analysis.Tests.Calls;

/// <summary>Calls with what surrounds them, in few words.</summary>
internal static class CallSystems
{
    /// <param name="system">The system.</param>
    /// <param name="from">The caller.</param>
    /// <param name="to">What is called.</param>
    /// <param name="retries">0 for none, null where it is not known.</param>
    /// <param name="seconds">Time for one attempt; null where it is not known.</param>
    /// <param name="total">Time for all attempts; <paramref name="seconds"/> for each of them where it is left out.</param>
    /// <param name="hasBreaker">Null where it is not known.</param>
    /// <param name="strength">What happens to the caller.</param>
    public static SystemBuilder Calls(
        this SystemBuilder system,
        string from,
        string to,
        int? retries = 0,
        double? seconds = null,
        double? total = null,
        bool? hasBreaker = false,
        Strength strength = Strength.Hard
    ) =>
        system.Calls(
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

    public static SystemBuilder Calls(
        this SystemBuilder system,
        string from,
        string to,
        Resilience client,
        Strength strength = Strength.Hard
    ) =>
        system.Depends(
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

    public static SystemBuilder Services(params string[] names) =>
        names.Aggregate(new SystemBuilder(), (system, name) => system.Component(name, 3));

    public static RequestAssessment Request(this SystemBuilder system, string? entry = null) =>
        system.Analyse().Targets[0].Requests.Single(r => entry is null || r.EntryPointId == "entry:" + entry);

    public static Finding[] Found(this SystemBuilder system, string rule) =>
        [.. system.Analyse().Findings.Where(f => f.RuleId == rule)];
}
