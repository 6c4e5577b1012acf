namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests routes of every style, including the code that runs before them.</summary>
public sealed class RouteTests
{
    [Theory]
    [InlineData("<Count />", "Count.razor", "", " Ships")]
    [InlineData("<Count />", "Count.razor", "@typeparam T", " Ships")]
    [InlineData("<Count />", "Count.razor", "@typeparam T", " Ships", "namespace Harbour { public class Count; }")]
    [InlineData("<Parts.Count />", "Parts/Count.razor", "", " Ships")]
    [InlineData("<Count />", "Parts/Count.razor", "", "")]
    [InlineData("@Part\n@code { RenderFragment Part => @<Count />; }", "Count.razor", "", " Ships")]
    [InlineData("@Part\n@code { RenderFragment Part = @<Count />; }", "Count.razor", "", " Ships")]
    [InlineData("@Part()\n@code { RenderFragment Part() => __builder => { <Count /> }; }", "Count.razor", "", " Ships")]
    [InlineData("@code { RenderFragment Part => @<Count />; }", "Count.razor", "", "")]
    [InlineData("<LibraryButton />", "Count.razor", "", "")]
    // Razor does not resolve an alias in a tag (warning RZ10012, .NET SDK 10.0.401).
    [InlineData("@using Total = Harbour.Parts.Count\n<Total />", "Parts/Count.razor", "", "")]
    public async Task A_page_requires_the_dependencies_of_the_component_that_a_tag_binds_to(
        string tag,
        string path,
        string directive,
        string expected,
        string code = ""
    )
    {
        var entries = await SampleWebApp.DescribeDependenciesAsync(
            "",
            "app.MapRazorComponents<Harbour.Board>();",
            code,
            ("Board.razor", "@page \"/board\"\n" + tag),
            (
                path,
                directive
                    + "\n@inject NpgsqlDataSource Ships\n@code { protected override Task OnInitializedAsync() => Ships.CountAsync(); }"
            )
        );

        Assert.Contains($"/board:{expected}\n", entries, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("app.UsePlatform();", true)]
    [InlineData("app.UsePlatform(); app.UseBlazorFrameworkFiles();", false)]
    [InlineData("app.MapBlazorHub(); app.UseBlazorFrameworkFiles();", true)]
    public async Task Pages_that_run_only_in_the_browser_are_not_routes(string code, bool isRoute)
    {
        var entries = await SampleWebApp.DescribeDependenciesAsync("", code, "", ("Board.razor", "@page \"/board\""));

        Assert.Equal(isRoute, entries.Contains("/board", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_filter_of_a_group_applies_to_all_of_its_routes() =>
        Assert.Equal(
            """
            GET /api/name: tides
            GET /api/ships: Ships, tides
            GET /ships: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                var api = app.MapGroup("/api").AddEndpointFilter<Quota>();
                api.MapGet("/ships", (NpgsqlDataSource ships) => ships.CountAsync());
                api.MapGet("/name", () => "west");
                app.MapGet("/ships", (NpgsqlDataSource ships) => ships.CountAsync());
                """,
                """
                public class Quota(IConnectionMultiplexer tides) : IEndpointFilter
                {
                    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
                    {
                        await tides.GetDatabase().StringIncrementAsync("asked");
                        return await next(context);
                    }
                }
                """
            )
        );

    [Fact]
    public async Task A_query_requires_its_store_regardless_of_its_LINQ_operators() =>
        Assert.Equal(
            """
            GET /first: Ships
            GET /reloaded: Ships
            GET /shown: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddDbContext<Fleet>(o => o.UseNpgsql(settings.GetConnectionString(\"Ships\")));",
                """
                app.MapGet("/first", (Fleet fleet) => fleet.Ships.Where(s => s.Length > 9).OrderBy(s => s).Take(20).Select(s => new { s.Length }).ToListAsync());
                app.MapGet("/shown", async (Fleet fleet) => (await fleet.Ships.ToListAsync()).Select(s => s.Length));
                app.MapGet("/reloaded", (Fleet fleet, Ship ship) => fleet.Entry(ship).ReloadAsync());
                """,
                """
                public class Fleet(DbContextOptions<Fleet> options) : DbContext(options) { public DbSet<string> Ships => Set<string>(); }
                public record Ship(string Name);
                """
            )
        );

    /// <summary>No evaluated code maps the component, and nothing uses the other class.</summary>
    [Fact]
    public async Task A_class_that_a_framework_discovers_is_its_own_entry_point() =>
        Assert.Equal(
            """
            GET /name:
            GET /{settings["Path"]}: Ships
            start-up:
            class Board: Ships (Unknown), Weather (Unknown)
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.MapGet("/name", () => "west");
                app.MapGet(settings["Path"], (NpgsqlDataSource ships) => ships.CountAsync());
                """,
                "public class Forgotten(NpgsqlDataSource ships) : IDisposable { public void Dispose() => ships.CountAsync().Wait(); }",
                (
                    "Board.razor",
                    """
                    @page "/"
                    @inject NpgsqlDataSource Ships
                    @inject Weather Weather
                    @code { protected override async Task OnInitializedAsync() { await Ships.CountAsync(); await Weather.NowAsync(); } }
                    """
                )
            )
        );

    [Fact]
    public async Task Middleware_applies_to_every_request_and_its_error_page_is_not_a_fallback() =>
        Assert.Equal(
            """
            GET /name: tides
            GET /ships: Ships, tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.UseMiddleware<Sorry>();
                app.MapGet("/ships", (NpgsqlDataSource ships) => ships.CountAsync());
                app.MapGet("/name", () => "west");
                """,
                """
                public class Sorry(RequestDelegate next, IConnectionMultiplexer tides)
                {
                    public async Task InvokeAsync(HttpContext context)
                    {
                        await tides.GetDatabase().StringIncrementAsync("asked");
                        try { await next(context); } catch (Exception) { await context.Response.WriteAsync("Sorry."); }
                    }
                }
                """
            )
        );

    [Fact]
    public async Task A_policy_is_needed_by_the_routes_that_require_it() =>
        Assert.Equal(
            """
            GET /gate:
            POST /gate: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """
                services.AddSingleton<IAuthorizationHandler, CrewCheck>();
                services.AddAuthorizationBuilder().AddPolicy("crew", p => p.AddRequirements(new Crew())).AddPolicy("guests", p => p.RequireAuthenticatedUser());
                """,
                """app.MapPost("/gate", () => "open").RequireAuthorization("crew"); app.MapGet("/gate", () => "shut").RequireAuthorization("guests");""",
                """
                public class Crew : IAuthorizationRequirement;
                public class CrewCheck(NpgsqlDataSource ships) : AuthorizationHandler<Crew>
                {
                    protected override async Task HandleRequirementAsync(AuthorizationHandlerContext context, Crew requirement) { await ships.CountAsync(); context.Succeed(requirement); }
                }
                """
            )
        );

    /// <summary>
    /// By convention, the area precedes the controller in the path. Users are stored in the database of the user store's
    /// DbContext.
    /// </summary>
    [Fact]
    public async Task Actions_require_the_database_through_UserManager_and_query_expressions() =>
        Assert.Equal(
            """
            GET /Deck/Crew/List: Crews
            POST /Deck/Crew/Hire: Crews
            POST /Deck/Crew/Leave:
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """
                services.AddDbContext<CrewContext>(o => o.UseNpgsql(settings.GetConnectionString("Crews")));
                services.AddIdentity<Sailor, Rank>().AddUserStore<SailorStore>();
                """,
                """app.MapControllerRoute("areas", "{area:exists}/{controller=Home}/{action=Index}");""",
                """
                public class Sailor { public string Name { get; set; } = ""; }
                public class CrewContext : DbContext { public DbSet<Sailor> Sailors => Set<Sailor>(); }
                public class SailorStore(CrewContext crews) : UserStore<Sailor, Rank, CrewContext, long>(crews);
                [Area("Deck")]
                public class CrewController(UserManager<Sailor> sailors, SignInManager<Sailor> gate, CrewContext crews) : Controller
                {
                    [HttpPost] public Task Leave() => gate.SignOutAsync();
                    [HttpPost] public Task Hire(string name) => sailors.FindByNameAsync(name);
                    [HttpGet] public async Task<object> List() => await (from sailor in crews.Sailors orderby sailor.Name select sailor).ToListAsync();
                }
                """
            )
        );

    [Fact]
    public async Task An_inherited_action_uses_the_overrides_of_the_derived_controller() =>
        Assert.Equal(
            """
            GET /Boats: Ships
            GET /Boats/kind:
            GET /Buoys: tides
            GET /Buoys/kind:
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddControllers();",
                "app.MapControllers();",
                """
                [ApiController, Route("[controller]")]
                public abstract class ListController : ControllerBase
                {
                    [HttpGet] public Task<object?> AllAsync() => LoadAsync();
                    [HttpGet("kind")] public string Kind() => "list";
                    protected abstract Task<object?> LoadAsync();
                }
                public class BoatsController(NpgsqlDataSource ships) : ListController { protected override Task<object?> LoadAsync() => ships.CountAsync(); }
                public class BuoysController(IConnectionMultiplexer tides) : ListController { protected override async Task<object?> LoadAsync() => await tides.GetDatabase().SetMembersAsync("buoys"); }
                """
            )
        );

    [Fact]
    public async Task A_page_requires_what_its_markup_calls() =>
        Assert.Equal(
            """
            GET /:
            GET /Ships: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<Fleet>(); services.AddRazorPages();",
                "app.MapRazorPages();",
                "public class Fleet(NpgsqlDataSource ships) { public Task<object?> CountAsync() => ships.CountAsync(); }",
                ("Pages/Index.cshtml", "@page\n<p>Welcome.</p>\n"),
                ("Pages/Ships.cshtml", "@page\n@inject Fleet Fleet\n<p>In port: @await Fleet.CountAsync()</p>\n")
            )
        );

    [Theory]
    [InlineData("services.AddHealthChecks().AddNpgSql(settings.GetConnectionString(\"Ships\")!);")]
    [InlineData(
        "var checks = services.AddHealthChecks(); checks.AddCheck(\"self\", () => HealthCheckResult.Healthy()).AddNpgSql(settings.GetConnectionString(\"Ships\")!);"
    )]
    public async Task A_health_endpoint_requires_the_checks_that_match_its_predicate(string checks) =>
        Assert.Equal(
            """
            start-up:
            GET /live:
            GET /ready: Ships
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                checks,
                """app.MapHealthChecks("/ready"); app.MapHealthChecks("/live", new() { Predicate = _ => false });"""
            )
        );

    [Fact]
    public async Task Startup_requires_what_it_calls_outside_of_development() =>
        Assert.Equal(
            "start-up: Ships",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                await app.Services.GetRequiredService<NpgsqlDataSource>().CountAsync();
                if (app.Environment.IsDevelopment()) { await app.Services.GetRequiredService<Weather>().NowAsync(); }
                """
            )
        );

    [Fact]
    public async Task A_secret_in_a_path_is_not_shown() =>
        Assert.Equal(
            "GET /in/***:\nGET /ships/{id:regex}/log:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """app.MapGet("/in/Autumn2031!x7", () => 1); app.MapGet("/ships/{id:regex(^Autumn2031$)}/log", () => 1);"""
            )
        );

    [Fact]
    public async Task A_name_keeps_the_short_numbers_in_a_constraint() =>
        Assert.Equal(
            "GET /a/{id:int:range(1,50):max(9)}/{s:length(2):regex}:\nGET /b/{pin:min}:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """app.MapGet("/a/{id:int:range(1,50):max(9)}/{s:length(2):regex(a)}", () => 1); app.MapGet("/b/{pin:min(20317754)}", () => 1);"""
            )
        );

    [Fact]
    public async Task An_action_that_returns_a_view_component_has_its_dependencies() =>
        Assert.Equal(
            "GET /count: Ships\nGET /logo:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "",
                """
                public class WidgetController : Controller
                {
                    [HttpGet("/count")] public IActionResult Count() => ViewComponent("Count");
                    [HttpGet("/logo")] public IActionResult Logo() => ViewComponent(typeof(LogoViewComponent));
                }

                public class CountViewComponent(NpgsqlDataSource ships) : ViewComponent
                {
                    public async Task<IViewComponentResult> InvokeAsync() => Content($"{await ships.CountAsync()}");
                }

                public class LogoViewComponent : ViewComponent { public IViewComponentResult Invoke() => Content("logo"); }
                """
            )
        );

    [Fact]
    public async Task The_evaluation_of_circular_constants_terminates() =>
        Assert.Equal(
            "GET /{Paths.A}:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "app.MapGet(Paths.A, () => 1);",
                "public static class Paths { public static string A => B; public static string B => A; }"
            )
        );

    [Fact]
    public async Task An_override_inherits_its_route_and_a_controller_needs_no_base_class() =>
        Assert.Equal(
            "GET /docks/called/{name}:\nGET /docks/{id}: Weather\nGET /locks/a:\nGET /locks/b:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "",
                """
                public abstract class Lists(NpgsqlDataSource ships) : ControllerBase
                {
                    [HttpGet("{id}")] public virtual async Task<object?> One(int id) => await ships.CountAsync();
                    [HttpGet("called/{name}")] public string One(string name) => name;
                }
                [Route("docks")] public class Docks(Weather weather) : Lists(null!) { public override async Task<object?> One(int id) => await weather.NowAsync(); }
                [ApiController, Route("locks")] public class Locks { [HttpGet, Route("a"), Route("b")] public string All() => "all"; }
                """
            )
        );

    [Fact]
    public async Task Routes_that_are_mapped_on_two_groups_appear_in_both() =>
        Assert.Equal(
            "GET /v1/docks:\nGET /v2/docks:\nGET /v2/locks:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """app.MapGroup("/v1").MapDocks(); var second = app.MapGroup("/v2"); second.MapDocks(); Locks.Add(second); Cranes.Add(app.MapGroup("/v3"));""",
                """
                public static class Docks { public static void MapDocks(this RouteGroupBuilder on) => on.MapGet("/docks", () => "all"); }
                public static class Locks { public static void Add(RouteGroupBuilder on) => on.MapGet("/locks", () => "all"); }
                public static class Cranes { public static void Add(RouteGroupBuilder on) { } }
                """
            )
        );

    [Fact]
    public async Task An_action_requires_what_its_view_and_layout_call() =>
        Assert.Equal(
            """
            GET /Docks/Count:
            GET /Docks/List: Ships, Weather
            GET /Docks/Row: Ships
            GET /Docks/Rules: Weather
            start-up:
            class _Tide: tides (Unknown)
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "",
                """
                public class DocksController : Controller
                {
                    [HttpGet] public object List() => View(); [HttpGet] public object Row() => PartialView("List"); [HttpGet] public object Rules() => View(); [HttpGet] public int Count() => 3;
                }
                """,
                ("Views/Docks/List.cshtml", "@inject NpgsqlDataSource Ships\n@{ var count = await Ships.CountAsync(); }"),
                ("Views/Shared/_Layout.cshtml", "@inject Weather Weather\n<p>@(await Weather.NowAsync())</p>"),
                (
                    "Views/Shared/_Tide.cshtml",
                    "@inject IConnectionMultiplexer Tides\n<p>@Tides.GetDatabase().StringGet(\"now\")</p>"
                )
            )
        );

    [Theory]
    [InlineData("""$"/hook/{settings["Key"] ?? "Zk81xQ93LmPa77vTw2"}" """, "/hook/{Key}")]
    [InlineData("""string.Format("/hook/{0}", "Zk81xQ93LmPa77vTw2")""", "/hook/***")]
    [InlineData(""" "/hook/Zk81xQ93LmPa77vTw2-{id}" """, "/hook/***{id}")]
    [InlineData(""" "/hook/{key=Zk81xQ93LmPa77vTw2}" """, "/hook/{key}")]
    [InlineData(""" "/hook/{id?}/Zk81xQ93LmPa77vTw2" """, "/hook/{id?}/***")]
    [InlineData(""" "/hook?key=Zk81xQ93LmPa77vTw2" """, "/hook")]
    [InlineData(""" "/hook/{id}-Zk81xQ93LmPa77vTw2-{v=1}" """, "/hook/{id}***{v}")]
    [InlineData("""settings["Zk81xQ93LmPa77vTw2"]""", "/{…}")]
    [InlineData(""" "/invoice106/{id}" """, "/invoice106/{id}")]
    [InlineData(""" "/@{user}/{name}@{host}" """, "/@{user}/{name}@{host}")]
    [InlineData(""" "/hook/in/invoice106" """, "/hook/in/***")]
    [InlineData(""" "/files/{name}.{kind?}" """, "/files/{name}.{kind?}")]
    public async Task A_secret_beside_a_parameter_is_not_shown(string path, string shown) =>
        Assert.Equal(
            $"POST {shown}:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync("", $"app.MapPost({path}, () => 0);")
        );

    [Fact]
    public async Task The_evaluation_of_a_string_that_repeatedly_includes_itself_terminates() =>
        Assert.StartsWith(
            "GET /{Texts.Path}",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "app.MapGet(Texts.Path, () => 0);",
                $$"""public static class Texts { public static string Path = $"{{string.Concat(Enumerable.Repeat("{Path}", 9))}}"; }"""
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task A_DbContext_is_resolved_even_if_a_call_next_to_its_connection_is_not() =>
        Assert.Equal(
            "POST /save: crews\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddDbContext<Crews>(o => o.UseNpgsql("Host=crews").UseSnakeCaseNamingConvention());""",
                """app.MapPost("/save", (Crews crews) => crews.SaveChangesAsync());""",
                "public class Crews(DbContextOptions<Crews> options) : DbContext(options);"
            )
        );
}
