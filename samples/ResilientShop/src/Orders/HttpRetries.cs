using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Orders;

/// <summary>Retries a GET or HEAD after a transient fault, and any other request only if it was not sent.</summary>
internal static class HttpRetries
{
    /// <summary>Adds the retries to a client. Call it after any other handler.</summary>
    public static IHttpClientBuilder AddHttpRetries(this IHttpClientBuilder client)
    {
        client.AddResilienceHandler("retries", pipeline => pipeline.AddRetry(CreateOptions()));
        return client;
    }

    private static HttpRetryStrategyOptions CreateOptions() =>
        new()
        {
            MaxRetryAttempts = 4,
            Delay = TimeSpan.FromSeconds(0.5),
            ShouldHandle = attempt =>
                ValueTask.FromResult(
                    attempt.Context.GetRequestMessage() switch
                    {
                        { Method.Method: "GET" or "HEAD", Content: null } => HttpClientResiliencePredicates.IsTransient(
                            attempt.Outcome
                        ),
                        // .NET may have delivered a request that has no body before it reports a connection error.
                        { Content: not null, Headers.ExpectContinue: not true } => attempt.Outcome.Exception
                            is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError },
                        _ => false,
                    }
                ),
        };
}
