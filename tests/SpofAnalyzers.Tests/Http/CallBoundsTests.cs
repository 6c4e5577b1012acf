using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Tests.Http;

/// <summary>
/// Tests how many attempts a call makes and how long it can take, including all handlers and policies around it.
/// </summary>
public sealed class CallBoundsTests
{
    private static ClientCallLimits GetBounds(
        string registration,
        string body = "http.GetStringAsync(\"items\")",
        string more = ""
    )
    {
        var client = ClientCode.ExtractSingleClient(
            $$"""
            using Polly;
            using Polly.Extensions.Http;
            using Microsoft.Extensions.Http.Resilience;
            var builder = WebApplication.CreateBuilder(args);
            {{registration}}
            {{more}}
            public sealed class Orders(HttpClient http)
            {
                private static readonly IAsyncPolicy Policy = Polly.Policy.Handle<HttpRequestException>().RetryAsync(2);
                public Task GetAsync() => {{body}};
            }
            """
        );
        return ClientCallLimits.ComputeWorstCase(client, client.Calls);
    }

    private static (int Attempts, double? One, double? All) GetAttemptsAndTimeouts(ClientCallLimits bounds) =>
        (
            bounds.Resilience.HasRetry == true ? bounds.Resilience.Retries + 1 ?? -1 : 1,
            bounds.Resilience.TimeoutSeconds,
            bounds.Resilience.TotalTimeoutSeconds
        );

    [Theory]
    [InlineData("""builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(8));""", 1, 8, 8)]
    // The handlers run within the client's own timeout.
    [InlineData(
        """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(8)).AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(3));""",
        4,
        8,
        8
    )]
    // The standard handler disables the client's timeout, regardless of the registration.
    [InlineData(
        """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(8)).AddStandardResilienceHandler();""",
        4,
        10,
        30
    )]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddStandardResilienceHandler(o => { o.Retry.MaxRetryAttempts = 1; o.AttemptTimeout.Timeout = TimeSpan.FromSeconds(2); });""",
        2,
        2,
        4
    )]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddStandardResilienceHandler(o => o.TotalRequestTimeout.Timeout = TimeSpan.FromSeconds(15));""",
        4,
        10,
        15
    )]
    // A handler from the defaults is outermost, and the client's own configuration is applied last.
    [InlineData(
        """builder.Services.ConfigureHttpClientDefaults(d => d.AddStandardResilienceHandler()); builder.Services.AddHttpClient<Orders>();""",
        4,
        10,
        30
    )]
    [InlineData(
        """builder.Services.ConfigureHttpClientDefaults(d => d.AddStandardResilienceHandler()); builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(5));""",
        4,
        5,
        5
    )]
    // The handler that is added first is outermost: 3 attempts of 4 s each, or 4 s in total.
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddResilienceHandler("o", p => p.AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 2 }).AddTimeout(TimeSpan.FromSeconds(4)));""",
        3,
        4,
        12
    )]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddResilienceHandler("o", p => p.AddTimeout(TimeSpan.FromSeconds(4)).AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 2 }));""",
        3,
        4,
        4
    )]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddPolicyHandler(Policy.WrapAsync(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(2), Policy.TimeoutAsync<HttpResponseMessage>(3)));""",
        3,
        3,
        9
    )]
    public void Handlers_and_timeouts_are_combined_from_innermost_to_outermost(
        string registration,
        int attempts,
        double one,
        double all
    )
    {
        var bounds = GetBounds(registration);
        Assert.Equal((attempts, one, all), GetAttemptsAndTimeouts(bounds));
        Assert.False(bounds.IsDefaultTimeout);
    }

    [Theory]
    [InlineData("""builder.Services.AddHttpClient<Orders>();""", 1)]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(3));""",
        4
    )]
    public void A_client_without_a_configured_timeout_has_the_default(string registration, int attempts)
    {
        var bounds = GetBounds(registration);
        Assert.Equal((attempts, 100d, 100d), GetAttemptsAndTimeouts(bounds));
        Assert.True(bounds.IsDefaultTimeout);
    }

    [Fact]
    public void An_infinite_timeout_is_unbounded() =>
        Assert.Equal(
            (1, null, double.PositiveInfinity),
            GetAttemptsAndTimeouts(
                GetBounds("""builder.Services.AddHttpClient<Orders>(c => c.Timeout = Timeout.InfiniteTimeSpan);""")
            )
        );

    [Theory]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(builder.Configuration.GetValue<int>("t")));"""
    )]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddStandardResilienceHandler(builder.Configuration.GetSection("R"));"""
    )]
    public void A_timeout_that_cannot_be_read_from_code_is_unknown(string registration) =>
        Assert.Null(GetBounds(registration).Resilience.TotalTimeoutSeconds);

    [Fact]
    public void A_policy_around_the_call_retries_the_whole_client_pipeline() =>
        Assert.Equal(
            (3, 5d, 15d),
            GetAttemptsAndTimeouts(
                GetBounds(
                    """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(5));""",
                    "Policy.ExecuteAsync(() => http.GetStringAsync(\"items\"))"
                )
            )
        );

    [Fact]
    public void Retries_that_exclude_unsafe_methods_do_not_apply_to_a_client_that_only_posts()
    {
        const string Registration =
            """builder.Services.AddHttpClient<Orders>().AddStandardResilienceHandler(o => o.Retry.DisableForUnsafeHttpMethods());""";
        Assert.Equal((1, 10d, 10d), GetAttemptsAndTimeouts(GetBounds(Registration, "http.PostAsync(\"items\", null)")));
        Assert.Equal((4, 10d, 30d), GetAttemptsAndTimeouts(GetBounds(Registration)));
    }

    [Theory]
    [InlineData("new GrpcChannelOptions()", 1)]
    [InlineData(
        "new GrpcChannelOptions { ServiceConfig = new ServiceConfig { MethodConfigs = { new MethodConfig { Names = { MethodName.Default }, RetryPolicy = new RetryPolicy { MaxAttempts = 4 } } } } }",
        4
    )]
    [InlineData("new GrpcChannelOptions { ServiceConfig = new ServiceConfig { MethodConfigs = { methods } } }", 5)]
    public void A_channel_retries_according_to_its_service_config_and_has_no_timeout(string options, int attempts)
    {
        var client = ClientCode.ExtractSingleClient(
            $$"""
            using Grpc.Net.Client;
            using Grpc.Net.Client.Configuration;
            // A channel makes five attempts at most, whatever a policy says.
            var methods = new MethodConfig { Names = { MethodName.Default }, RetryPolicy = new RetryPolicy { MaxAttempts = 9 } };
            using var channel = GrpcChannel.ForAddress("http://orders", {{options}});
            """
        );
        Assert.Equal(
            (attempts, null, double.PositiveInfinity),
            GetAttemptsAndTimeouts(ClientCallLimits.ComputeWorstCase(client, client.Calls))
        );
    }
}
