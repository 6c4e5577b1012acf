using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Tests.Http;

/// <summary>How often a call becomes a request, and how long it may take, with everything around it.</summary>
public sealed class CallBoundsTests
{
    private static CallBounds Of(string registration, string body = "http.GetStringAsync(\"items\")", string more = "")
    {
        var client = ClientCode.One(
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
        return CallBounds.WorstOfCalls(client, client.Calls);
    }

    private static (int Attempts, double? One, double? All) Numbers(CallBounds bounds) =>
        (
            bounds.Resilience.HasRetry == true ? bounds.Resilience.Retries + 1 ?? -1 : 1,
            bounds.Resilience.TimeoutSeconds,
            bounds.Resilience.LimitSeconds
        );

    [Theory]
    [InlineData("""builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(8));""", 1, 8, 8)]
    // The handlers run inside of the client's own limit.
    [InlineData(
        """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(8)).AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(3));""",
        4,
        8,
        8
    )]
    // The standard handler lifts it, whatever the registration says.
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
    // From the defaults it stands outside, and the client speaks last.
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
    // What is added first stands outside: 3 attempts of 4 s, or 4 s for all of them.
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
    public void Handlers_and_timeouts_are_put_together_from_the_inside_to_the_outside(
        string registration,
        int attempts,
        double one,
        double all
    )
    {
        var bounds = Of(registration);
        Assert.Equal((attempts, one, all), Numbers(bounds));
        Assert.False(bounds.IsDefaultLimit);
    }

    [Theory]
    [InlineData("""builder.Services.AddHttpClient<Orders>();""", 1)]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(3));""",
        4
    )]
    public void Where_nobody_says_how_long_the_client_has_its_default(string registration, int attempts)
    {
        var bounds = Of(registration);
        Assert.Equal((attempts, 100d, 100d), Numbers(bounds));
        Assert.True(bounds.IsDefaultLimit);
    }

    [Fact]
    public void An_infinite_timeout_is_no_limit() =>
        Assert.Equal(
            (1, null, double.PositiveInfinity),
            Numbers(Of("""builder.Services.AddHttpClient<Orders>(c => c.Timeout = Timeout.InfiniteTimeSpan);"""))
        );

    [Theory]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(builder.Configuration.GetValue<int>("t")));"""
    )]
    [InlineData(
        """builder.Services.AddHttpClient<Orders>().AddStandardResilienceHandler(builder.Configuration.GetSection("R"));"""
    )]
    public void A_time_that_the_code_does_not_show_is_not_known(string registration) =>
        Assert.Null(Of(registration).Resilience.LimitSeconds);

    [Fact]
    public void A_policy_around_the_call_repeats_the_whole_client() =>
        Assert.Equal(
            (3, 5d, 15d),
            Numbers(
                Of(
                    """builder.Services.AddHttpClient<Orders>(c => c.Timeout = TimeSpan.FromSeconds(5));""",
                    "Policy.ExecuteAsync(() => http.GetStringAsync(\"items\"))"
                )
            )
        );

    [Fact]
    public void Retries_that_leave_out_unsafe_requests_do_not_repeat_a_client_that_only_posts()
    {
        const string Registration =
            """builder.Services.AddHttpClient<Orders>().AddStandardResilienceHandler(o => o.Retry.DisableForUnsafeHttpMethods());""";
        Assert.Equal((1, 10d, 10d), Numbers(Of(Registration, "http.PostAsync(\"items\", null)")));
        Assert.Equal((4, 10d, 30d), Numbers(Of(Registration)));
    }

    [Theory]
    [InlineData("new GrpcChannelOptions()", 1)]
    [InlineData(
        "new GrpcChannelOptions { ServiceConfig = new ServiceConfig { MethodConfigs = { new MethodConfig { Names = { MethodName.Default }, RetryPolicy = new RetryPolicy { MaxAttempts = 4 } } } } }",
        4
    )]
    [InlineData("new GrpcChannelOptions { ServiceConfig = new ServiceConfig { MethodConfigs = { methods } } }", 5)]
    public void A_channel_repeats_what_its_service_configuration_says_and_has_no_limit(string options, int attempts)
    {
        var client = ClientCode.One(
            $$"""
            using Grpc.Net.Client;
            using Grpc.Net.Client.Configuration;
            // A channel makes five attempts at most, whatever a policy says.
            var methods = new MethodConfig { Names = { MethodName.Default }, RetryPolicy = new RetryPolicy { MaxAttempts = 9 } };
            using var channel = GrpcChannel.ForAddress("http://orders", {{options}});
            """
        );
        Assert.Equal((attempts, null, double.PositiveInfinity), Numbers(CallBounds.WorstOfCalls(client, client.Calls)));
    }
}
