using Microsoft.Extensions.Http.Resilience;
using Polly;

namespace Orders;

/// <summary>Retries a GET or HEAD after a transient fault, and any other request only if it was not sent.</summary>
internal static class HttpRetries
{
    /// <summary>Adds the retries to a client, for the given seconds from the start of a request. Call it after any other handler.</summary>
    public static IHttpClientBuilder AddHttpRetries(this IHttpClientBuilder client, double seconds = 10) =>
        client.AddHttpMessageHandler(services => new ResilienceHandler(request =>
            CreatePipeline(request, seconds, delay =>
                services
                    .GetRequiredService<ILogger<ResilienceHandler>>()
                    .LogWarning("Retrying an HTTP request in {Delay}.", delay)
            )
        ));

    private static ResiliencePipeline<HttpResponseMessage> CreatePipeline(
        HttpRequestMessage request,
        double seconds,
        Action<TimeSpan> log
    )
    {
        var (deadline, delay) = (DateTime.UtcNow.AddSeconds(seconds), TimeSpan.FromSeconds(Math.Min(1.25, seconds / 5)));
        var retry = new HttpRetryStrategyOptions
        {
            MaxRetryAttempts = 4,
            BackoffType = DelayBackoffType.Constant,
            Delay = delay,
        };
        retry.ShouldHandle = async attempt =>
            CanRepeat(request, attempt.Outcome) // The generator reads Retry-After.
            && DateTime.UtcNow + (await retry.DelayGenerator!(new(attempt.Context, attempt.Outcome, 0)) ?? delay) < deadline;
        retry.OnRetry = next =>
        {
            log(next.RetryDelay);
            return default;
        };
        return new ResiliencePipelineBuilder<HttpResponseMessage>().AddRetry(retry).Build();
    }

    // .NET may have delivered a request that has no body before it reports a connection error.
    private static bool CanRepeat(HttpRequestMessage request, Outcome<HttpResponseMessage> outcome) =>
        request is { Method.Method: "GET" or "HEAD", Content: null }
            ? HttpClientResiliencePredicates.IsTransient(outcome) || outcome.Exception?.InnerException is TimeoutException
            : request is { Content: not null, Headers.ExpectContinue: not true }
                && outcome.Exception
                    is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError }
                        or OperationCanceledException { InnerException: TimeoutException };
}
