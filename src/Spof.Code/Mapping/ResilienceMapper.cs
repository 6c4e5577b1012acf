using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Converts the retries, timeouts and other resilience settings in code to the code model.</summary>
internal static class ResilienceMapper
{
    /// <summary>Returns the worst-case retries and timeouts of a client's calls to one dependency.</summary>
    /// <param name="client">The client.</param>
    /// <param name="calls">The calls that belong to the dependency.</param>
    public static Resilience ToResilience(ClientFact client, IReadOnlyList<ClientCallSite> calls)
    {
        if (client.Vendor?.Defaults is { } defaults && calls.All(call => call.OuterResilience is null))
        {
            return ToResilience(defaults) with { Evidence = EvidenceMapper.ToEvidence(client.Resilience.Locations) };
        }

        var bounds = ClientCallLimits.ComputeWorstCase(client, calls);
        var fact = bounds.Resilience;
        var hasTimeout = bounds.IsDefaultTimeout ? client.Resilience.HasTimeout : fact.HasTimeout;
        return new Resilience
        {
            HasRetry = fact.HasRetry,
            HasTimeout = hasTimeout,
            HasCircuitBreaker = fact.HasCircuitBreaker,
            HasHedging = fact.HasHedging,
            HasFallback = fact.HasFallback,
            Retries = fact.Retries,
            RetryRatio = fact.RetryRatio,
            TimeoutSeconds = GetFiniteOrNull(fact.TimeoutSeconds),
            TotalSeconds = GetFiniteOrNull(fact.TotalTimeoutSeconds),
            IsUnlimited = fact.TotalTimeoutSeconds == double.PositiveInfinity,
            DefaultLimit = bounds.IsDefaultTimeout ? "HttpClient.Timeout" : null,
            Evidence = EvidenceMapper.ToEvidence([.. fact.Locations, .. client.TimeoutAssignments.Select(t => t.GetLocation())]),
        };
    }

    /// <summary>
    /// Returns the resilience from the connection's options and from a connection string in the code. A connection string in
    /// configuration is handled where the configuration is read.
    /// </summary>
    public static Resilience ToResilience(ConnectionFact connection)
    {
        var seconds = connection.Limits.CommandTimeoutSeconds
            ?? (
                connection.Address.Text is { } text
                    ? EndpointParser.Parse(text, connection.Server.ConnectionStringFormat).CommandTimeoutSeconds
                    : null
            );
        if (connection.Limits.LibraryDefaults is { } defaults)
        {
            var resilience = ToResilience(defaults);
            return resilience with { TimeoutSeconds = seconds ?? resilience.TimeoutSeconds };
        }

        bool? hasRetry = connection.Options.Contains(ClientOptions.RetryOnFailure) ? true : null;

        // Neither relational drivers nor the execution strategies of EF Core have a circuit breaker.
        bool? hasCircuitBreaker = connection.Server.IsRelational ? false : null;
        return new Resilience
        {
            HasRetry = hasRetry,
            HasTimeout = seconds is null ? null : true,
            HasCircuitBreaker = hasCircuitBreaker,
            Retries = connection.Limits.Retries,
            RetryDelaySeconds = connection.Limits.RetryDelaySeconds,
            TimeoutSeconds = seconds,
            Evidence = EvidenceMapper.ToEvidence(connection.Limits.Locations),
        };
    }

    /// <summary>
    /// Adjusts a dependency for a program that sets its own deadlines. The client's timeout remains an upper bound for a request,
    /// but the total duration is unknown.
    /// </summary>
    public static CodeDependency WithCallerDeadline(CodeDependency dependency) =>
        dependency with
        {
            Resilience = dependency.Resilience with
            {
                HasTimeout = true,
                TimeoutSeconds = dependency.Technology is TechnologyIds.Http or TechnologyIds.Grpc
                    ? dependency.Resilience.TimeoutSeconds
                    : null,
                TotalSeconds = null,
                IsUnlimited = false,
            },
        };

    private static Resilience ToResilience(SdkDefaults defaults) =>
        new()
        {
            HasRetry = defaults.Retries > 0,
            Retries = defaults.Retries,
            RetryDelaySeconds = defaults.RetryDelaySeconds,
            TimeoutSeconds = GetFiniteOrNull(defaults.AttemptSeconds),
            TotalSeconds = GetFiniteOrNull((defaults.AttemptSeconds * (defaults.Retries + 1)) + defaults.RetryDelaySeconds),
            IsUnlimited = defaults.AttemptSeconds == double.PositiveInfinity,
            DefaultLimit = defaults.AttemptSeconds is null ? null : defaults.MeasuredVersion,
        };

    private static double? GetFiniteOrNull(double? seconds) => seconds is { } value && double.IsFinite(value) ? value : null;
}
