using Spof.Analysis;
using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Laws;

/// <summary>Advice and unknowns on real code, where the model alone cannot show whether they are right.</summary>
public sealed class AdviceStepTests
{
    private const string Cookies = "builder.Services.AddAuthentication().AddCookie();";
    private const string Page = "app.MapGet(\"/\", () => \"ok\");";
    private const string Redis =
        "builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(\"store:6379,abortConnect=false\"));";

    [Fact]
    public async Task Keys_in_the_process_are_moved_before_a_second_instance_is_added()
    {
        var advice = await GetAdviceAsync(new SmallSystem().AddProgram("desk", Cookies, Page).Deploy("desk", 1), "desk");
        var withoutFirstStep = await new SmallSystem()
            .AddProgram("desk", Cookies, Page)
            .Deploy("desk", 2)
            .GetFindingAsync("SPOF4004");

        Assert.Equal("Move the Data Protection keys to a shared store, then run two instances on different hosts.", advice.Text);
        Assert.Equal(FindingLevel.Warning, withoutFirstStep?.Level);
    }

    [Fact]
    public async Task A_service_without_state_gets_a_second_instance_in_one_step()
    {
        var advice = await GetAdviceAsync(new SmallSystem().AddProgram("desk", "", Page).Deploy("desk", 1), "desk");
        var followed = await new SmallSystem().AddProgram("desk", "", Page).Deploy("desk", 2).ScanAsync();

        Assert.Equal("Run two instances on different hosts.", advice.Text);
        Assert.DoesNotContain(followed.Findings, f => f.Level >= FindingLevel.Warning);
    }

    [Fact]
    public async Task A_cache_that_only_some_routes_read_is_still_the_only_copy()
    {
        const string Basket =
            "app.MapGet(\"/basket\", async (IConnectionMultiplexer redis) => (string?)await redis.GetDatabase().StringGetAsync(\"b\"));";
        var system = new SmallSystem()
            .AddProgram("desk", Redis, Page + Basket, "", "StackExchange.Redis")
            .AddUsings("desk", "StackExchange.Redis");

        var advice = await GetAdviceAsync(system.Deploy("desk", 2).Deploy("store", 1, image: "redis:7"), "store");

        Assert.Equal(FixKind.Standby, advice.Kind);
        Assert.Contains("only copy", advice.Caution, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("stock", RouteState.Unknown)]
    [InlineData("store", RouteState.Up)]
    public async Task An_unresolved_HTTP_address_affects_only_its_route_and_only_when_a_service_fails(
        string failed,
        RouteState state
    )
    {
        const string Client =
            "builder.Services.AddHttpClient(\"tax\", c => c.BaseAddress = new Uri(builder.Configuration[\"Tax\"]!));";
        const string Tax = "app.MapGet(\"/tax\", (IHttpClientFactory f) => f.CreateClient(\"tax\").GetStringAsync(\"/\"));";
        var assessment = await new SmallSystem()
            .AddProgram("desk", Client, Page + Tax)
            .Deploy("desk", 2)
            .Deploy("stock", 1)
            .Deploy("store", 1, image: "redis:7")
            .ScanAsync();

        Assert.Equal([("GET /", RouteState.Up), ("GET /tax", state)], GetRoutesOfDesk(assessment, failed));
    }

    [Theory]
    [InlineData("postgres:17", RouteState.Down)]
    [InlineData("cockroachdb/cockroach", RouteState.Unknown)]
    [InlineData("mysql:9", RouteState.Up)]
    public async Task An_unresolved_PostgreSQL_address_cannot_lead_to_a_server_of_another_protocol(string image, RouteState state)
    {
        const string Source =
            "builder.Services.AddSingleton(NpgsqlDataSource.Create(builder.Configuration.GetConnectionString(\"Orders\")!));";
        const string Orders =
            "app.MapGet(\"/orders\", (NpgsqlDataSource db) => db.CreateCommand(\"select 1\").ExecuteScalarAsync());";
        var system = new SmallSystem().AddProgram("desk", Source, Orders, "", "Npgsql").AddUsings("desk", "Npgsql");
        var assessment = await system.Deploy("desk", 2).Deploy("store", 1, image: image).ScanAsync();
        var target = assessment.System.AnalyzedTargets.Single() with { Unreached = [] };

        var result = FailureSimulator.SimulateFailure(
            assessment.System with
            {
                Targets = [target],
            },
            target.Id,
            FailureSimulator.FindNodeIds(target, "store")
        );

        Assert.Equal(state, result.Services.Single(s => s.Service.Name == "desk").State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_identity_provider_does_not_depend_on_the_clients_that_it_redirects_to(bool signsInThere)
    {
        const string SignIn =
            "builder.Services.AddAuthentication().AddOpenIdConnect(o => o.Authority = builder.Configuration[\"LoginUrl\"]);";
        var assessment = await new SmallSystem()
            .AddProgram("desk", signsInThere ? SignIn : "", Page, "", "Microsoft.AspNetCore.Authentication.OpenIdConnect")
            .AddProgram("login", "", Page)
            .Deploy("desk", 2, SmallSystem.FormatVariable("LoginUrl", "http://login"))
            .Deploy("login", 2, SmallSystem.FormatVariable("DeskUrl", "http://desk"))
            .ScanAsync();

        var mayCallClient = assessment
            .System.AnalyzedTargets.Single()
            .Dependencies.Any(d => d is { From: "code:login", Targets: ["code:desk"] });

        Assert.Equal(!signsInThere, mayCallClient);
    }

    [Fact]
    public async Task A_route_is_degraded_only_by_its_own_soft_dependency()
    {
        const string Client = "builder.Services.AddHttpClient(\"stock\", c => c.BaseAddress = new Uri(\"http://stock\"));";
        const string Stock = """
            app.MapGet("/stock", async (IHttpClientFactory f) =>
            {
                try { return await f.CreateClient("stock").GetStringAsync("/"); }
                catch (HttpRequestException) { return "none"; }
            });
            """;
        var assessment = await new SmallSystem()
            .AddProgram("desk", Client, Page + Stock)
            .Deploy("desk", 2)
            .Deploy("stock", 1)
            .ScanAsync();

        Assert.Equal([("GET /", RouteState.Up), ("GET /stock", RouteState.Degraded)], GetRoutesOfDesk(assessment, "stock"));
    }

    [Fact]
    public async Task An_unresolved_call_may_lead_to_a_service_of_which_only_some_routes_are_down()
    {
        const string Client =
            "builder.Services.AddHttpClient(\"tax\", c => c.BaseAddress = new Uri(builder.Configuration[\"Tax\"]!));";
        const string Tax = "app.MapGet(\"/tax\", (IHttpClientFactory f) => f.CreateClient(\"tax\").GetStringAsync(\"/\"));";
        const string Rates =
            "app.MapGet(\"/rates\", async (IConnectionMultiplexer redis) => (string?)await redis.GetDatabase().StringGetAsync(\"r\"));";
        var system = new SmallSystem()
            .AddProgram("desk", Client, Page + Tax)
            .AddProgram("rates", Redis, Page + Rates, "", "StackExchange.Redis")
            .AddUsings("rates", "StackExchange.Redis");
        var assessment = await system.Deploy("desk", 2).Deploy("rates", 2).Deploy("store", 1, image: "redis:7").ScanAsync();

        Assert.Equal([("GET /", RouteState.Up), ("GET /tax", RouteState.Unknown)], GetRoutesOfDesk(assessment, "store"));
    }

    /// <summary>A component without a known caller makes every route unknown, which would hide what these tests are about.</summary>
    private static IEnumerable<(string Route, RouteState State)> GetRoutesOfDesk(Assessment assessment, string failed)
    {
        var target = assessment.System.AnalyzedTargets.Single() with { Unreached = [] };
        var result = FailureSimulator.SimulateFailure(
            assessment.System with
            {
                Targets = [target],
            },
            target.Id,
            FailureSimulator.FindNodeIds(target, failed)
        );
        return result.Services.Single(s => s.Service.Name == "desk").Routes.Select(r => (r.Route.Name, r.State)).Order();
    }

    private static async Task<Advice> GetAdviceAsync(SmallSystem system, string component) =>
        (await system.ScanAsync())
            .Targets.SelectMany(t => t.Advice)
            .Single(a => a.Id.EndsWith($":{component}", StringComparison.Ordinal));
}
