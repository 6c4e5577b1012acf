using Spof.Libraries;
using Spof.Text;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Turns what surrounds a call in code into what the model says of a client.</summary>
internal static class ResilienceMap
{
    /// <param name="client">The client.</param>
    /// <param name="calls">The calls that the dependency stands for.</param>
    public static Resilience ToResilience(ClientFact client, IReadOnlyList<CallSite> calls)
    {
        var bounds = CallBounds.WorstOfCalls(client, calls);
        var fact = bounds.Resilience;
        return new Resilience
        {
            HasRetry = fact.HasRetry,
            HasTimeout = bounds.IsDefaultLimit ? client.Resilience.HasTimeout : fact.HasTimeout,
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

    /// <summary>The options beside the address, and the time that a connection string in the code names; one in the configuration is read where that is.</summary>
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
        return new Resilience
        {
            HasRetry = connection.Options.Contains(ClientOptions.RetryOnFailure) ? true : null,
            HasTimeout = seconds is null ? null : true,
            HasCircuitBreaker = connection.Server.IsRelational ? false : null, // Neither the drivers nor the strategies of EF Core have one.
            Retries = connection.Limits.Retries,
            TimeoutSeconds = seconds,
            Evidence = EvidenceMap.ToEvidence(connection.Limits.Locations),
        };
    }

    /// <summary>What is left where the program ends some calls earlier: no request takes longer than its client allows, and each may end before.</summary>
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
