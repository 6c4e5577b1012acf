using Spof.Libraries;
using Spof.Text;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Converts the retries, timeouts and other resilience settings in code to the code model.</summary>
internal static class ResilienceMap
{
    /// <param name="client">The client.</param>
    /// <param name="calls">The calls that belong to the dependency.</param>
    public static Resilience ToResilience(ClientFact client, IReadOnlyList<CallSite> calls)
    {
        var bounds = CallBounds.WorstOfCalls(client, calls);
        var fact = bounds.Resilience;
        var hasTimeout = bounds.IsDefaultLimit ? client.Resilience.HasTimeout : fact.HasTimeout;
        return new Resilience
        {
            HasRetry = fact.HasRetry,
            HasTimeout = hasTimeout,
            HasCircuitBreaker = fact.HasCircuitBreaker,
            HasHedging = fact.HasHedging,
            HasFallback = fact.HasFallback,
            Retries = fact.Retries,
            RetryRatio = fact.RetryRatio,
            TimeoutSeconds = Finite(fact.TimeoutSeconds),
            TotalSeconds = Finite(fact.LimitSeconds),
            IsUnlimited = fact.LimitSeconds == double.PositiveInfinity,
            DefaultLimit = bounds.IsDefaultLimit ? "HttpClient.Timeout" : null,
            Evidence = EvidenceMap.ToEvidence([.. fact.Locations, .. client.TimeoutsSet.Select(t => t.GetLocation())]),
        };
    }

    /// <summary>
    /// Returns the resilience from the connection's options and from a connection string in the code. A connection string in
    /// configuration is handled where the configuration is read.
    /// </summary>
    public static Resilience ToResilience(ConnectionFact connection)
    {
        if (connection.Limits.Defaults is { } defaults)
        {
            return new Resilience
            {
                HasRetry = true,
                Retries = defaults.Retries,
                TimeoutSeconds = Finite(defaults.AttemptSeconds),
                TotalSeconds = Finite(defaults.AttemptSeconds * (defaults.Retries + 1)),
                IsUnlimited = defaults.AttemptSeconds == double.PositiveInfinity,
                DefaultLimit = defaults.AttemptSeconds is null ? null : defaults.Seen,
            };
        }

        var seconds = connection.Limits.Seconds
            ?? (connection.Address.Text is { } text ? EndpointParser.Parse(text, connection.Server.Text).CommandSeconds : null);
        bool? hasRetry = connection.Options.Contains(ClientOptions.RetryOnFailure) ? true : null;

        // Neither relational drivers nor the execution strategies of EF Core have a circuit breaker.
        bool? hasCircuitBreaker = connection.Server.IsRelational ? false : null;
        return new Resilience
        {
            HasRetry = hasRetry,
            HasTimeout = seconds is null ? null : true,
            HasCircuitBreaker = hasCircuitBreaker,
            Retries = connection.Limits.Retries,
            TimeoutSeconds = seconds,
            Evidence = EvidenceMap.ToEvidence(connection.Limits.Locations),
        };
    }

    /// <summary>
    /// Adjusts a dependency for a program that sets its own deadlines. The client's timeout remains an upper bound for a request,
    /// but the total duration is unknown.
    /// </summary>
    public static CodeDependency EndedEarlier(CodeDependency dependency) =>
        dependency with
        {
            Resilience = dependency.Resilience with
            {
                HasTimeout = true,
                TimeoutSeconds = dependency.Technology is Technology.Http or Technology.Grpc
                    ? dependency.Resilience.TimeoutSeconds
                    : null,
                TotalSeconds = null,
                IsUnlimited = false,
            },
        };

    private static double? Finite(double? seconds) => seconds is { } known && double.IsFinite(known) ? known : null;
}
