using Spof.Model;
using Spof.Proving.Observations;
using Spof.Proving.Running;

namespace Spof.Tool.Tests.Proving;

/// <summary>Keeps the corrections for claims that <c>spof prove</c> refuted on public systems.</summary>
public sealed class RefutedClaimTests
{
    [Theory]
    [InlineData("", "Unknown")]
    [InlineData(",abortConnect=false", "Works")]
    public async Task A_new_instance_may_fail_if_a_singleton_connects_on_first_use(string option, string expected)
    {
        using var folder = new ProofFolder(
            $$"""
            builder.Services.AddSingleton(_ => StackExchange.Redis.ConnectionMultiplexer.Connect("cache.acme.io:6379{{option}}"));
            var app = builder.Build();
            app.MapGet("/basket", (StackExchange.Redis.ConnectionMultiplexer redis) => redis.GetDatabase().StringGet("a"));
            app.MapGet("/orders", (StackExchange.Redis.ConnectionMultiplexer redis) => 1);
            app.Run();
            """,
            "StackExchange.Redis/3.4.35"
        );
        var plan = await folder.CreatePlanAsync();

        var (prediction, _) = new ScanPredictions(plan, plan.Dependencies.Single()).PredictStartup(plan.Programs[0]);

        Assert.Equal(expected, prediction.ToString());
    }

    [Fact]
    public async Task A_query_that_passes_through_a_library_keeps_each_provider_of_its_context()
    {
        using var folder = new ProofFolder(
            """
            if (builder.Configuration["Provider"] == "local")
                builder.Services.AddDbContext<Db, LocalDb>(options => options.UseSqlite("Data Source=a.db"));
            else
                builder.Services.AddDbContext<Db, ServerDb>(options => options.UseNpgsql("Host=db.acme.io"));
            var app = builder.Build();
            app.MapGet("/all", (Db db) => Array.Empty<Order>().AsQueryable().Concat(db.Set<Order>()).ToListAsync());
            app.Run();
            record Order(int Id);
            class Db(DbContextOptions options) : DbContext(options);
            class LocalDb(DbContextOptions<LocalDb> options) : Db(options);
            class ServerDb(DbContextOptions<ServerDb> options) : Db(options);
            """,
            "Npgsql.EntityFrameworkCore.PostgreSQL/10.0.3",
            "Microsoft.EntityFrameworkCore.Sqlite/10.0.3"
        ).Add("Shop/Usings.cs", "global using Microsoft.EntityFrameworkCore;");

        Assert.Matches("GET /all +requires db.acme.io", (await folder.RunAsync("routes")).Out);
    }

    [Theory]
    [InlineData(OutcomeKind.Succeeded, false, null)]
    [InlineData(OutcomeKind.Succeeded, true, false)]
    [InlineData(OutcomeKind.Failed, false, true)]
    public async Task Only_a_written_request_shows_that_a_dependency_is_optional(OutcomeKind kind, bool isWritten, bool? expected)
    {
        using var folder = new ProofFolder(
            """
            var http = new HttpClient { BaseAddress = new Uri("https://api.exchangerate.host") };
            var app = builder.Build();
            app.MapGet("/", async () =>
            {
                try { return await http.GetStringAsync("/rate"); }
                catch (Exception error) when (error.Message.Length == 0) { return "1"; }
            });
            app.Run();
            """
        );
        var plan = await folder.CreatePlanAsync();
        var claim = new Claim(
            plan.Dependencies.Single().Name,
            plan.Programs[0].Name,
            "GET /",
            ProofPhase.Refused,
            Prediction.Unknown
        )
        {
            Calls = CallFrequency.Always,
            RequestAt = isWritten ? new("a.http", 1) : null,
        };
        var result = new ProofResult([], [ClaimEvaluator.Evaluate(claim, new(kind, "", 0))], []);

        Assert.Equal(expected, ObservationFile.Update([], plan, result, _ => "").SingleOrDefault()?.IsRequired);
    }

    [Fact]
    public async Task No_route_waits_for_an_optional_server_that_only_startup_calls()
    {
        using var folder = new ProofFolder(
            """
            builder.Services.AddHttpClient<Rates>(client => client.BaseAddress = new Uri("https://api.exchangerate.host"));
            var app = builder.Build();
            await app.Services.GetRequiredService<Rates>().GetAsync();
            app.MapGet("/", () => 1);
            app.Run();

            class Rates(HttpClient http)
            {
                public async Task<string> GetAsync()
                {
                    try { return await http.GetStringAsync("/rate"); }
                    catch (Exception) { return "1"; }
                }
            }
            """
        );
        var plan = await folder.CreatePlanAsync();
        var entry = plan.Programs[0].Project.Entries.Single(entry => entry.Name == "GET /");

        var route = new ScanPredictions(plan, plan.Dependencies.Single()).PredictRoute(plan.Programs[0], entry, isSilent: true);

        Assert.Equal(("Works", false), ($"{route.Prediction}", route.IsDependent));
    }

    [Fact]
    public async Task A_route_that_evicts_from_the_Redis_output_cache_requires_it()
    {
        using var folder = new ProofFolder(
            """
            builder.Services.AddStackExchangeRedisOutputCache(options => options.Configuration = "cache:6379");
            var app = builder.Build();
            app.UseOutputCache();
            app.MapGet("/zones", () => 1).CacheOutput();
            app.MapPost("/evict", async (Microsoft.AspNetCore.OutputCaching.IOutputCacheStore store) =>
                await store.EvictByTagAsync("all", default));
            app.Run();
            """,
            "Microsoft.AspNetCore.OutputCaching.StackExchangeRedis/10.0.15"
        );

        var (_, routes, _) = await folder.RunAsync("routes");

        Assert.Matches("POST /evict +requires cache", routes);
        Assert.DoesNotMatch("GET /zones +requires", routes);
    }
}
