using SpofAnalyzers.Code;
using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Tests.Http;

public sealed class ChainResilienceTests
{
    private static ResilienceFact GetResilience(string chain, string more = "", params string[] files) =>
        ClientCode
            .ExtractSingleClient([
                $$"""
                using System.Net;
                using Polly;
                using Polly.Extensions.Http;
                using Microsoft.Extensions.Http.Resilience;
                var builder = WebApplication.CreateBuilder(args);
                {{chain}}
                {{more}}
                """,
                .. files,
            ])
            .Resilience;

    [Fact]
    public void A_plain_registration_has_no_resilience()
    {
        var resilience = GetResilience("builder.Services.AddHttpClient(\"stripe\");");
        Assert.False(resilience.IsPresentOrUnknown);
        Assert.Equal((false, false, false), (resilience.HasRetry, resilience.HasTimeout, resilience.HasFallback));
    }

    [Fact]
    public void Standard_handler_retries_three_times_and_has_no_fallback()
    {
        var resilience = GetResilience("builder.Services.AddHttpClient(\"stripe\").AddStandardResilienceHandler();");
        Assert.True(resilience.IsPresentOrUnknown);
        Assert.Equal(
            (true, 3, 10d, false),
            (resilience.HasRetry, resilience.Retries, resilience.TimeoutSeconds, resilience.HasFallback)
        );
    }

    [Fact]
    public void Options_of_the_standard_handler_override_its_defaults()
    {
        var resilience = GetResilience(
            """
            builder.Services.AddHttpClient("stripe").AddStandardResilienceHandler(o =>
            {
                o.Retry.MaxRetryAttempts = 5;
                o.AttemptTimeout.Timeout = TimeSpan.FromSeconds(2);
                o.TotalRequestTimeout.Timeout = TimeSpan.FromSeconds(60);
            });
            """
        );
        Assert.Equal((5, 2d), (resilience.Retries, resilience.TimeoutSeconds));
    }

    [Fact]
    public void Values_bound_from_a_configuration_section_are_unknown()
    {
        var resilience = GetResilience(
            """builder.Services.AddHttpClient("stripe").AddStandardResilienceHandler(builder.Configuration.GetSection("R"));"""
        );
        Assert.Equal((true, (int?)null), (resilience.HasRetry, resilience.Retries));
    }

    [Fact]
    public void Hedging_is_neither_a_retry_nor_a_fallback()
    {
        var resilience = GetResilience("""builder.Services.AddHttpClient("stripe").AddStandardHedgingHandler();""");
        Assert.Equal((true, false, false), (resilience.HasHedging, resilience.HasRetry, resilience.HasFallback));
    }

    [Fact]
    public void A_custom_pipeline_has_the_strategies_that_its_delegate_adds()
    {
        var resilience = GetResilience(
            """
            builder.Services.AddHttpClient("stripe").AddResilienceHandler("own", b => b
                .AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 2 })
                .AddTimeout(TimeSpan.FromSeconds(4)));
            """
        );
        Assert.Equal(
            (true, 2, true, 4d, false),
            (
                resilience.HasRetry,
                resilience.Retries,
                resilience.HasTimeout,
                resilience.TimeoutSeconds,
                resilience.HasCircuitBreaker
            )
        );
    }

    [Theory]
    [InlineData("""AddResilienceHandler("own", b => { })""")]
    [InlineData("""AddPolicyHandler(Policy.NoOpAsync<HttpResponseMessage>())""")]
    [InlineData("""AddPolicyHandler(_ => Policy.NoOpAsync<HttpResponseMessage>())""")]
    [InlineData("""AddHttpMessageHandler<StampHandler>()""")]
    [InlineData("""SetHandlerLifetime(TimeSpan.FromMinutes(5))""")]
    [InlineData("""AddServiceDiscovery()""")]
    [InlineData("""ConfigurePrimaryHttpMessageHandler(() => new SocketsHttpHandler())""")]
    public void No_op_calls_add_no_resilience(string member)
    {
        var resilience = GetResilience(
            $"""builder.Services.AddHttpClient("stripe").{member};""",
            """
            sealed class StampHandler : DelegatingHandler
            {
                protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
                {
                    request.Headers.Add("X-Stamp", "1");
                    return base.SendAsync(request, cancellationToken);
                }
            }
            """
        );
        Assert.False(resilience.IsPresentOrUnknown);
    }

    [Theory]
    [InlineData(
        "AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(4, n => TimeSpan.FromSeconds(n)))",
        4
    )]
    [InlineData("AddTransientHttpErrorPolicy(p => p.RetryAsync(2))", 2)]
    [InlineData("AddTransientHttpErrorPolicy(p => p.RetryAsync())", 1)]
    [InlineData("AddPolicyHandler(Policies.Retry)", 6)]
    [InlineData("AddPolicyHandler(Policies.Make())", 7)]
    [InlineData(
        "AddPolicyHandler(r => r.Method == HttpMethod.Get ? Policies.Make() : Policy.NoOpAsync<HttpResponseMessage>())",
        7
    )]
    [InlineData("AddPolicyHandler(Policy.WrapAsync(Policies.Make(), Policy.TimeoutAsync<HttpResponseMessage>(3)))", 7)]
    public void Legacy_policies_are_read_where_they_are_built(string member, int retries)
    {
        var resilience = GetResilience(
            $"""builder.Services.AddHttpClient("stripe").{member};""",
            """
            static class Policies
            {
                public static readonly IAsyncPolicy<HttpResponseMessage> Retry = HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(6);
                public static IAsyncPolicy<HttpResponseMessage> Make() => HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(7);
            }
            """
        );
        Assert.Equal((true, retries), (resilience.HasRetry, resilience.Retries));
    }

    [Fact]
    public void Fallback_policy_is_a_fallback() =>
        Assert.True(
            GetResilience(
                """builder.Services.AddHttpClient("stripe").AddTransientHttpErrorPolicy(p => p.FallbackAsync(new HttpResponseMessage(HttpStatusCode.OK)));"""
            ).HasFallback
        );

    [Fact]
    public void A_policy_from_the_registry_is_detected_but_its_strategies_are_unknown()
    {
        var resilience = GetResilience("""builder.Services.AddHttpClient("stripe").AddPolicyHandlerFromRegistry("retry");""");
        Assert.True(resilience.IsPresentOrUnknown);
        Assert.Null(resilience.HasRetry);
    }

    [Fact]
    public void A_custom_handler_with_a_loop_counts_as_a_retry()
    {
        var resilience = GetResilience(
            """builder.Services.AddHttpClient("stripe").AddHttpMessageHandler<Again>();""",
            """
            sealed class Again : DelegatingHandler
            {
                protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
                {
                    for (var i = 0; ; i++)
                    {
                        try { return await base.SendAsync(request, cancellationToken); }
                        catch (HttpRequestException) when (i < 3) { await Task.Delay(100, cancellationToken); }
                    }
                }
            }
            """
        );
        Assert.Equal((true, false), (resilience.HasRetry, resilience.HasFallback));
    }

    [Fact]
    public void A_custom_handler_that_runs_a_pipeline_has_its_strategies()
    {
        var resilience = GetResilience(
            """builder.Services.AddHttpClient("stripe").AddHttpMessageHandler(() => new Piped());""",
            """
            sealed class Piped : DelegatingHandler
            {
                private static readonly ResiliencePipeline<HttpResponseMessage> Pipeline =
                    new ResiliencePipelineBuilder<HttpResponseMessage>().AddRetry(new HttpRetryStrategyOptions { MaxRetryAttempts = 8 }).Build();

                protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
                    await Pipeline.ExecuteAsync(async token => await base.SendAsync(request, token), cancellationToken);
            }
            """
        );
        Assert.Equal((true, 8), (resilience.HasRetry, resilience.Retries));
    }

    [Theory]
    [InlineData("pipeline.AddRetry(OPTIONS); return pipeline.Build();", true, 2)]
    [InlineData("pipeline.AddConcurrencyLimiter(5).AddRetry(OPTIONS); return pipeline.Build();", true, 2)]
    [InlineData("return pipeline.AddRetry(OPTIONS).Build();", true, 2)]
    [InlineData("var retrying = pipeline.AddRetry(OPTIONS); return retrying.Build();", true, 2)]
    [InlineData("Configure(pipeline); return pipeline.Build();", true, 4)]
    [InlineData("var alias = pipeline; alias.AddRetry(OPTIONS); return pipeline.Build();", null, null)]
    [InlineData("var other = new ResiliencePipelineBuilder(); other.AddRetry(OPTIONS); return pipeline.Build();", false, null)]
    public void A_pipeline_has_each_strategy_of_its_local_builder_once(string statements, bool? hasRetry, int? retries)
    {
        var resilience = GetResilience(
            """builder.Services.AddHttpClient("stripe").AddResilienceHandler("own", b => b.AddPipeline(Pipelines.Create()));""",
            $$"""
            static class Pipelines
            {
                public static ResiliencePipeline Create()
                {
                    var pipeline = new ResiliencePipelineBuilder();
                    {{statements.Replace("OPTIONS", "new() { MaxRetryAttempts = 2 }")}}
                }

                static void Configure(ResiliencePipelineBuilder pipeline) => pipeline.AddRetry(new() { MaxRetryAttempts = 4 });
            }
            """
        );
        Assert.Equal((hasRetry, retries), (resilience.HasRetry, resilience.Retries));
    }

    [Fact]
    public void Calls_on_a_local_builder_apply_to_the_client() =>
        Assert.True(
            GetResilience(
                """
                var stripe = builder.Services.AddHttpClient("stripe");
                stripe.SetHandlerLifetime(TimeSpan.FromMinutes(1));
                stripe.AddStandardResilienceHandler();
                """
            ).HasRetry
        );

    [Fact]
    public void Calls_on_a_returned_builder_apply_to_the_client() =>
        Assert.True(
            GetResilience(
                "builder.Services.AddStripe().AddStandardResilienceHandler();",
                "",
                """
                static class Registrations
                {
                    public static IHttpClientBuilder AddStripe(this IServiceCollection services) => services.AddHttpClient("stripe");
                }
                """
            ).HasRetry
        );

    [Fact]
    public void A_wrapper_of_the_same_compilation_is_read() =>
        Assert.Equal(
            3,
            GetResilience(
                """builder.Services.AddHttpClient("stripe").AddOurs();""",
                "",
                """
                static class Wrappers
                {
                    public static IHttpClientBuilder AddOurs(this IHttpClientBuilder builder) { builder.AddStandardResilienceHandler(); return builder; }
                }
                """
            ).Retries
        );

    [Fact]
    public void A_wrapper_whose_name_only_suggests_resilience_is_analyzed_by_its_body() =>
        Assert.False(
            GetResilience(
                """builder.Services.AddHttpClient("stripe").AddRetryLogging();""",
                "",
                """
                static class Wrappers
                {
                    public static IHttpClientBuilder AddRetryLogging(this IHttpClientBuilder builder) => builder.SetHandlerLifetime(TimeSpan.FromMinutes(1));
                }
                """
            ).IsPresentOrUnknown
        );

    [Fact]
    public void Same_name_registered_twice_is_one_client() =>
        Assert.True(
            GetResilience(
                """
                builder.Services.AddHttpClient("stripe", c => c.Timeout = TimeSpan.FromSeconds(5));
                builder.Services.AddHttpClient("stripe").AddStandardResilienceHandler();
                """
            ).HasRetry
        );

    [Fact]
    public void Defaults_in_another_file_apply_to_the_client_in_any_order()
    {
        const string defaults = """
            static class Defaults
            {
                public static void Configure(IServiceCollection services) => services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
            }
            """;
        Assert.Equal(3, GetResilience("""builder.Services.AddHttpClient("stripe");""", "", defaults).Retries);
    }

    [Fact]
    public void Retries_of_the_defaults_and_the_client_handler_multiply() =>
        Assert.Equal(
            15,
            GetResilience(
                """
                builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
                builder.Services.AddHttpClient("stripe").AddStandardResilienceHandler();
                """
            ).Retries
        );

    [Theory]
    [InlineData("new RetryHandler()", true)]
    [InlineData("new StampHandler()", false)]
    public void A_global_handler_filter_that_mentions_resilience_may_protect_every_client(string handler, bool isUnknown) =>
        Assert.Equal(
            isUnknown,
            GetResilience(
                """builder.Services.AddHttpClient("stripe");""",
                "",
                $$"""
                using Microsoft.Extensions.Http;
                sealed class Filter : IHttpMessageHandlerBuilderFilter
                {
                    public Action<HttpMessageHandlerBuilder> Configure(Action<HttpMessageHandlerBuilder> next) =>
                        b => { next(b); b.AdditionalHandlers.Add({{handler}}); };
                }
                """,
                "sealed class RetryHandler : DelegatingHandler; sealed class StampHandler : DelegatingHandler;"
            ).IsPresentOrUnknown
        );

    [Fact]
    public void Removing_all_handlers_also_removes_the_defaults() =>
        Assert.False(
            GetResilience(
                """
                #pragma warning disable EXTEXP0001
                builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
                builder.Services.AddHttpClient("stripe").RemoveAllResilienceHandlers();
                """
            ).IsPresentOrUnknown
        );

    [Fact]
    public void Defaults_without_resilience_add_none() =>
        Assert.False(
            GetResilience(
                """
                builder.Services.ConfigureHttpClientDefaults(http => http.AddServiceDiscovery());
                builder.Services.AddHttpClient("stripe");
                """
            ).IsPresentOrUnknown
        );

    [Fact]
    public void Authorization_policies_and_fallback_routes_are_not_resilience() =>
        Assert.False(
            GetResilience(
                """
                builder.Services.AddAuthorization(o => o.AddPolicy("x", p => p.RequireAuthenticatedUser()));
                builder.Services.AddCors(o => o.AddDefaultPolicy(p => p.AllowAnyOrigin()));
                builder.Services.AddHttpClient("stripe");
                var app = builder.Build();
                app.MapFallbackToFile("index.html");
                """
            ).IsPresentOrUnknown
        );

    [Theory]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler()); }"
    )]
    [InlineData("if (builder.Environment.IsDevelopment()) { stripe.AddStandardResilienceHandler(); }")]
    public void Development_only_resilience_is_ignored(string statement) =>
        Assert.False(
            GetResilience(
                $"""
                var stripe = builder.Services.AddHttpClient("stripe");
                {statement}
                """
            ).IsPresentOrUnknown
        );

    [Fact]
    public void Configured_methods_count_as_resilience_regardless_of_name()
    {
        var options = FactOptions.Default with { ResilienceMethods = ["AddHardening"] };
        var client = Assert.Single(
            ClientCode.ExtractClients(
                options,
                """
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient("stripe").AddHardening();
                static class Wrappers
                {
                    public static IHttpClientBuilder AddHardening(this IHttpClientBuilder builder) => builder;
                }
                """
            )
        );
        Assert.True(client.Resilience.IsPresentOrUnknown);
    }
}
