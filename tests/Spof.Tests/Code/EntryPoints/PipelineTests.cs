namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests the middleware that runs before a route, in the pipeline and in its branches.</summary>
public class PipelineTests
{
    private const string Toll = """
        public class Toll(RequestDelegate next, IConnectionMultiplexer tides)
        {
            public async Task InvokeAsync(HttpContext context) { await tides.GetDatabase().StringIncrementAsync("asked"); await next(context); }
        }

        """;

    private const string Routes = """
        app.MapGet("/docks", () => "all"); app.MapPost("/docks/{id}", (int id) => id); app.MapGet("/docksides", () => "two"); app.MapGet("/{page}", (string page) => page);
        """;

    [Theory]
    [InlineData("""c.Request.Path.StartsWithSegments("/docks")""", "yes no some yes")]
    [InlineData("""!c.Request.Path.StartsWithSegments(new PathString("/Docks/"))""", "no yes some no")]
    [InlineData("""c.Request.Path.Value!.StartsWith("/dock", StringComparison.Ordinal)""", "yes yes some yes")]
    [InlineData("""c.Request.Path == "/docks" """, "yes no some some")]
    [InlineData("""c.Request.Path.StartsWithSegments("/docks/7")""", "no no some some")]
    [InlineData("""HttpMethods.IsPost(c.Request.Method)""", "no no no yes")]
    [InlineData("""c.Request.Method != HttpMethods.Post && c.Request.Path.StartsWithSegments("/docks")""", "yes no some no")]
    [InlineData("""c.Request.Path.StartsWithSegments("/docks") && c.Request.Query.ContainsKey("fresh")""", "some no some some")]
    [InlineData("""c.Request.Path.StartsWithSegments("/docks") || c.Request.Query.ContainsKey("fresh")""", "yes some some yes")]
    [InlineData("""c.Request.Path.StartsWithSegments(settings["Tolled"])""", "some some some some")]
    public async Task A_branch_applies_to_the_routes_that_match_its_predicate(string predicate, string passes)
    {
        var needs = passes
            .Split(' ')
            .Select(p =>
                p switch
                {
                    "yes" => " tides",
                    "some" => " tides (Unknown)",
                    _ => "",
                }
            )
            .ToArray();

        Assert.Equal(
            $"GET /docks:{needs[0]}\nGET /docksides:{needs[1]}\nGET /{{page}}:{needs[2]}\nPOST /docks/{{id}}:{needs[3]}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $"app.UseWhen(c => {predicate}, b => b.UseMiddleware<Toll>());\n{Routes}",
                Toll
            )
        );
    }

    [Theory]
    [InlineData("""app.UseWhen(c => c.Request.Path.StartsWithSegments("/docks"), b => b.UseTolls());""", " tides", "")]
    [InlineData("""app.UseWhen(c => c.Request.Path.StartsWithSegments("/docks"), Tolls.UseTolls);""", " tides", "")]
    [InlineData(
        """app.UseWhen(c => c.Request.Path != "/name", Branch); void Branch(IApplicationBuilder b) => b.UseTolls();""",
        " tides",
        ""
    )]
    [InlineData("""app.UseWhen(c => c.Request.Path == "/docks", b => b.UseTolls()); app.UseTolls();""", " tides", " tides")]
    [InlineData(
        """app.UseWhen(c => c.Request.Method == "GET", b => b.UseWhen(c => c.Request.Path == "/name", i => i.UseTolls()));""",
        "",
        " tides"
    )]
    [InlineData("""app.UseTolls();""", " tides", " tides")]
    [InlineData("""if (app.Environment.IsDevelopment()) { app.UseTolls(); }""", "", "")]
    [InlineData(
        """if (settings.GetValue<bool>("Tolls")) { app.UseTolls(); }""",
        " tides if Tolls is true",
        " tides if Tolls is true"
    )]
    [InlineData("""app.UseElsewhere(b => b.UseTolls());""", " tides (Unknown)", " tides (Unknown)")]
    [InlineData("", "", "")]
    public async Task Middleware_added_in_a_method_takes_the_position_of_the_call(string pipeline, string docks, string name) =>
        Assert.Equal(
            $"GET /docks:{docks}\nGET /name:{name}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                pipeline + """app.MapGet("/docks", () => "all"); app.MapGet("/name", () => "west");""",
                Toll
                    + "public static class Tolls { public static void UseTolls(this IApplicationBuilder app) => app.UseMiddleware(typeof(Toll)); }"
            )
        );

    [Fact]
    public async Task A_branch_that_does_not_rejoin_and_terminal_middleware_are_routes() =>
        Assert.Equal(
            """
            ANY /gate: tides
            ANY /log/{**path}: Ships
            ANY /{**path}: Weather
            GET /name:
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.Map("/gate", gate => gate.UseMiddleware<Toll>());
                app.MapWhen(c => c.Request.Path.StartsWithSegments("/log"), log => log.Run(c => c.RequestServices.GetRequiredService<NpgsqlDataSource>().CountAsync()));
                app.MapGet("/name", () => "west");
                app.Run(async c => await c.Response.WriteAsync(await c.RequestServices.GetRequiredService<Weather>().NowAsync()));
                """,
                Toll
            )
        );

    [Fact]
    public async Task A_Run_call_on_another_object_is_not_a_route() =>
        Assert.Equal(
            "start-up: Weather",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "await Task.Run(() => app.Services.GetRequiredService<Weather>().NowAsync());"
            )
        );

    /// <summary>Measured with ASP.NET Core 10 and Redis unavailable: a session is empty unless it is loaded explicitly.</summary>
    [Theory]
    [InlineData(
        """services.AddStackExchangeRedisCache(o => o.ConnectionMultiplexerFactory = () => Task.FromResult(Shared.Tides));""",
        "tides",
        "tides (Soft)"
    )]
    [InlineData("""services.AddDistributedMemoryCache();""", "", "")]
    public async Task A_session_depends_on_the_cache_that_stores_it(string cache, string loaded, string read) =>
        Assert.Equal(
            $"GET /Berths/Mine: {read}\nGET /loaded: {loaded}\nGET /name:\nGET /seen: {read}\nGET /seen/last: {read}\nstart-up:".Replace(
                ": \n",
                ":\n",
                StringComparison.Ordinal
            ),
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddSession();" + cache,
                """
                app.UseSession();
                app.MapGet("/seen", (IHttpContextAccessor request) => request.HttpContext?.Session.GetString("seen"));
                app.MapGet("/seen/last", (HttpContext http) => http.Session.Latest());
                app.MapGet("/loaded", (HttpContext http) => http.Session.LoadAsync());
                app.MapGet("/name", (Visit visit) => visit.Session.ToUpperInvariant());
                """,
                """
                public class Visit { public string Session { get; set; } = ""; }
                public static class Seen
                {
                    public static string Latest(this ISession session) => session.All().Prepend("none").Max()!;
                    public static List<string> All(this ISession session) => [.. session.GetString("seen")!.Split(',')];
                }
                public static class Shared { public static IConnectionMultiplexer Tides { get; set; } = null!; }
                public class BerthsController : Controller { [HttpGet] public int? Mine() => HttpContext.Session.GetInt32("berth"); }
                """
            )
        );

    [Fact]
    public async Task A_long_condition_is_evaluated_once() =>
        Assert.Equal(
            "GET /ships: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""app.MapGet("/ships", async (int n, NpgsqlDataSource ships) => { if ({{string.Join(" && ", Enumerable.Range(0, 60).Select(i => $"n != {i}"))}}) { await ships.CountAsync(); } });"""
            )
        );
}
