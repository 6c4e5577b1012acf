namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests filters and authentication that run before some routes.</summary>
public class GuardTests
{
    private const string Logbook = """
        public class Logbook(NpgsqlDataSource ships) : IAsyncActionFilter
        {
            public async Task OnActionExecutionAsync(ActionExecutingContext context, ActionExecutionDelegate next) { await ships.CountAsync(); await next(); }
        }

        """;

    private const string Passes = """
        public class Passes(NpgsqlDataSource ships) : AuthenticationHandler<AuthenticationSchemeOptions>
        {
            public const string Name = "pass";
            protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
            {
                if (!Request.Headers.ContainsKey("Pass")) { return AuthenticateResult.NoResult(); }
                await ships.CountAsync();
                return AuthenticateResult.Fail("unknown");
            }
        }

        """;

    private const string Crew = """
        public class Crew : IAuthorizationRequirement;
        public class CrewCheck(NpgsqlDataSource ships) : AuthorizationHandler<Crew>
        {
            protected override Task HandleRequirementAsync(AuthorizationHandlerContext context, Crew requirement) => ships.CountAsync();
        }

        """;

    private const string OwnScheme = ".AddScheme<AuthenticationSchemeOptions, Passes>(Passes.Name, null)";

    [Theory]
    [InlineData("ServiceFilter(typeof(Logbook))", "")]
    [InlineData("TypeFilter<Logbook>", "")]
    [InlineData("Logged", "public class LoggedAttribute() : TypeFilterAttribute(typeof(Logbook));")]
    [InlineData("Logged", "public class Logged : ServiceFilterAttribute { public Logged() : base(typeof(Logbook)) { } }")]
    [InlineData("LoggedAttribute", "public class LoggedAttribute : ServiceFilterAttribute<Logbook>;")]
    public async Task A_filter_applies_to_the_actions_that_have_its_attribute(string attribute, string code) =>
        Assert.Equal(
            "GET /Docks/List:\nGET /Locks/List: Ships\nPOST /Docks/Book: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<Logbook>();",
                "",
                Logbook
                    + code
                    + $$"""
                    public class DocksController : Controller { [HttpGet] public string List() => "all"; [HttpPost, {{attribute}}] public string Book() => "booked"; }
                    [{{attribute}}] public abstract class Watched : Controller;
                    public class LocksController : Watched { [HttpGet] public string List() => "all"; }
                    """
            )
        );

    [Fact]
    public async Task An_attribute_and_a_controller_may_be_filters_themselves() =>
        Assert.Equal(
            """
            GET /Docks/List: tides
            GET /Docks/Rate: tides, Ships (Unknown)
            GET /Locks/List:
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "",
                """
                public class RatedAttribute : ActionFilterAttribute
                {
                    public override void OnActionExecuted(ActionExecutedContext context)
                    {
                        if (context.HttpContext.Request.Query.ContainsKey("stars")) { context.HttpContext.RequestServices.GetRequiredService<NpgsqlDataSource>().CountAsync().Wait(); }
                    }
                }
                public class DocksController(IConnectionMultiplexer tides) : Controller
                {
                    public override void OnActionExecuting(ActionExecutingContext context) => tides.GetDatabase().StringIncrement("asked");
                    [HttpGet] public string List() => "all";
                    [HttpGet, Rated] public string Rate() => "good";
                }
                public class LocksController : Controller { [HttpGet] public string List() => "all"; }
                """
            )
        );

    [Theory]
    [InlineData("Add<Logbook>()")]
    [InlineData("Add(typeof(Logbook))")]
    [InlineData("AddService<Logbook>()")]
    public async Task A_global_action_filter_does_not_apply_to_pages_or_mapped_routes(string added) =>
        Assert.Equal(
            "GET /Docks/List: Ships\nGET /Map:\nGET /name:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                $"services.AddControllers(o => o.Filters.{added});",
                """app.MapRazorPages(); app.MapGet("/name", () => "west");""",
                Logbook + """public class DocksController : Controller { [HttpGet] public string List() => "all"; }""",
                ("Pages/Map.cshtml", "@page\n@model MapModel"),
                ("Pages/Map.cshtml.cs", "public class MapModel : PageModel { public void OnGet() { } }")
            )
        );

    [Theory]
    [InlineData("()" + OwnScheme, " Ships", " Ships (Unknown)")]
    [InlineData("(Passes.Name).AddCookie()" + OwnScheme, " Ships", " Ships (Unknown)")]
    [InlineData("(o => o.DefaultScheme = \"pass\").AddCookie()" + OwnScheme, " Ships", " Ships (Unknown)")]
    [InlineData("(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie()" + OwnScheme, " Ships (Unknown)", "")]
    [InlineData(
        "(\"either\").AddPolicyScheme(\"either\", null, o => { }).AddCookie()" + OwnScheme,
        " Ships (Unknown)",
        " Ships (Unknown)"
    )]
    public async Task An_authentication_scheme_is_required_by_the_routes_that_it_protects(
        string schemes,
        string signedIn,
        string open
    ) =>
        Assert.Equal(
            $"GET /Docks/Cookie:{open}\nGET /Docks/List:{signedIn}\nGET /Docks/Open:{open}\nGET /Docks/Pass: Ships\nGET /gate:{signedIn}\nGET /name:{open}\nstart-up:\nGET /health:",
            await SampleWebApp.DescribeDependenciesAsync(
                $"services.AddAuthentication{schemes};",
                """
                var guarded = app.MapGroup("/").RequireAuthorization();
                guarded.MapGet("/gate", () => "shut"); guarded.MapGet("/name", () => "west").AllowAnonymous(); app.MapHealthChecks("/health");
                """,
                Passes
                    + """
                    [Authorize]
                    public class DocksController : Controller { [HttpGet] public string List() => "all"; [HttpGet, AllowAnonymous] public string Open() => "all"; }
                    """,
                (
                    "Named.cs",
                    """
                    namespace Named;
                    public class DocksController : Controller
                    {
                        [HttpGet, Authorize(AuthenticationSchemes = "Cookies, pass")] public string Pass() => "all";
                        [HttpGet, Authorize(AuthenticationSchemes = "Cookies")] public string Cookie() => "all";
                    }
                    """
                )
            )
        );

    [Theory]
    [InlineData(
        "services.AddAuthentication(JwtBearerDefaults.AuthenticationScheme).AddJwtBearer(o => o.Events = new JwtBearerEvents { OnTokenValidated = Check });",
        " Ships",
        " Ships (Unknown)"
    )]
    [InlineData(
        "services.AddAuthentication().AddCookie(o => o.Events.OnValidatePrincipal = c => Check(c));",
        " Ships",
        " Ships (Unknown)"
    )]
    [InlineData("services.AddAuthentication().AddOpenIdConnect(o => o.Events.OnTokenValidated = c => Check(c));", "", "")] // Only when somebody signs in.
    [InlineData("services.AddTransient<IClaimsTransformation, Ranks>();", " Ships", " Ships (Unknown)")]
    public async Task Token_validation_and_claims_transformation_run_for_each_request_with_a_token(
        string setup,
        string signedIn,
        string open
    ) =>
        Assert.StartsWith(
            $"GET /gate:{signedIn}\nGET /name:{open}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                setup
                    + "static Task Check(BaseContext c) => c.HttpContext.RequestServices.GetRequiredService<NpgsqlDataSource>().CountAsync();",
                """app.MapGet("/gate", [Authorize] () => "shut"); app.MapGet("/name", () => "west");""",
                "public class Ranks(NpgsqlDataSource ships) : IClaimsTransformation { public async Task<ClaimsPrincipal> TransformAsync(ClaimsPrincipal user) { await ships.CountAsync(); return user; } }"
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Hubs_consumers_and_endpoint_classes_have_filters_of_their_own() =>
        Assert.Equal(
            """
            GET /cranes: Weather
            GET /name:
            hub Radio/Call: tides
            consume Arrivals: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """
                services.AddSignalR(o => o.AddFilter<Static>());
                services.AddMassTransit(x => x.UsingInMemory((context, bus) => bus.UseConsumeFilter(typeof(Stamp<>), context)));
                """,
                """app.MapHub<Radio>("/radio"); app.MapGet("/name", () => "west");""",
                """
                public class Radio : Hub { public string Call() => "over"; }
                public class Static(IConnectionMultiplexer tides) : IHubFilter
                {
                    public async ValueTask<object?> InvokeMethodAsync(HubInvocationContext call, Func<HubInvocationContext, ValueTask<object?>> next) { await tides.GetDatabase().PingAsync(); return await next(call); }
                }
                public class Arrivals : IConsumer<string> { public Task Consume(ConsumeContext<string> context) => Task.CompletedTask; }
                public class Stamp<T>(NpgsqlDataSource ships) : IFilter<ConsumeContext<T>> { public Task Send(ConsumeContext<T> context, IPipe<ConsumeContext<T>> next) => ships.CountAsync(); }
                public class Cranes : EndpointWithoutRequest
                {
                    public override void Configure() { Get("/cranes"); PreProcessor<Wind>(); }
                    public override Task HandleAsync(CancellationToken cancellation) => Task.CompletedTask;
                }
                public class Wind(Weather weather) : IPreProcessor<EmptyRequest> { public Task PreProcessAsync(IPreProcessorContext<EmptyRequest> context, CancellationToken cancellation) => weather.NowAsync(); }
                """
            )
        );

    [Theory]
    [InlineData("""var docks = app.MapGroup("/"); docks.AddEndpointFilter<Quota>(); docks.MapGet("/docks", () => "all");""")]
    [InlineData("""var docks = app.MapGet("/docks", () => "all"); docks.AddEndpointFilter(new Quota(null!));""")]
    [InlineData("""app.MapGet("/docks", () => "all").WithName("docks").WithQuota(); Quotas.WithQuota(app.MapGroup("/other"));""")]
    [InlineData("""var docks = app.NewVersionedApi().AddEndpointFilter<Quota>(); docks.MapGet("/docks", () => "all");""")]
    [InlineData("""app.MapGroup("/").MapDocks().WithQuota();""")]
    public async Task A_filter_applies_wherever_it_is_added_to_a_route_or_its_group(string routes) =>
        Assert.Equal(
            "GET /docks: Ships\nGET /name:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                routes + """app.MapGet("/name", () => "west");""",
                $$"""
                public class Quota(NpgsqlDataSource ships) : IEndpointFilter
                {
                    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next) => await ships.CountAsync();
                }
                public static class Quotas
                {
                    public static T WithQuota<T>(this T routes) where T : IEndpointConventionBuilder => routes.AddEndpointFilter<Quota>();
                    {{(
                    routes.Contains("MapDocks", StringComparison.Ordinal)
                        ? """public static RouteGroupBuilder MapDocks(this RouteGroupBuilder on) { on.MapGet("/docks", () => "all"); return on; }"""
                        : ""
                )}}
                }
                """
            )
        );

    [Fact]
    public async Task An_authorization_helper_applies_to_all_of_its_many_routes() =>
        Assert.Equal(
            300,
            (
                await SampleWebApp.DescribeDependenciesAsync(
                    "",
                    string.Concat(Enumerable.Range(0, 300).Select(i => $"""app.MapGet("/docks/{i}", () => 0).ForCrew();""")),
                    Crew
                        + "public static class Rights { public static void ForCrew(this RouteHandlerBuilder route) => route.RequireAuthorization(p => p.AddRequirements(new Crew())); }"
                )
            )
                .Split('\n')
                .Count(line => line.EndsWith(": Ships", StringComparison.Ordinal))
        );

    [Theory]
    [InlineData("", ".RequireAuthorization(p => p.AddRequirements(new Crew()))", "", " Ships", "")]
    [InlineData(
        "o.DefaultPolicy = new AuthorizationPolicyBuilder().AddRequirements(new Crew()).Build();",
        "",
        "[Authorize]",
        " Ships",
        ""
    )]
    [InlineData(
        "o.FallbackPolicy = new AuthorizationPolicyBuilder().AddRequirements(new Crew()).Build();",
        "",
        "[AllowAnonymous]",
        "",
        " Ships"
    )]
    [InlineData(
        """o.AddPolicy("crew", p => p.RequireAssertion(c => ((NpgsqlDataSource)c.Resource!).CountAsync().IsCompleted));""",
        """.RequireAuthorization("crew")""",
        "",
        " Ships",
        ""
    )]
    [InlineData(
        "foreach (var rank in args) { o.AddPolicy(rank, p => p.AddRequirements(new Crew())); }",
        "",
        """[Authorize("mate")]""",
        " Ships (Unknown)",
        ""
    )]
    [InlineData("", "; if (args.Length > 0) app.MapControllers().AllowAnonymous()", """[Rank("mate")]""", " Ships (Unknown)", "")]
    [InlineData("", "", """[Rank("mate")]""", " Ships (Unknown)", "")]
    public async Task A_requirement_applies_regardless_of_how_its_policy_is_built(
        string options,
        string convention,
        string attribute,
        string guarded,
        string other
    ) =>
        Assert.StartsWith(
            $"GET /Docks/List:{guarded}\nGET /name:{other}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                $"services.AddAuthorization(o => {{ {options} }});",
                $"""app.MapControllers(){convention}; app.MapGet("/name", () => "west");""",
                Crew
                    + $$"""
                    public class RankAttribute(string rank) : AuthorizeAttribute(rank);
                    public class DocksController : Controller { [HttpGet("Docks/List")] {{attribute}} public string List() => "all"; }
                    """
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task A_callback_of_a_library_is_on_the_request_path() =>
        Assert.Equal(
            """
            GET /allowed: Ships
            GET /named: Ships (Unknown)
            GET /pilots: pilots, tides
            GET /weather: Weather
            POST /valid: Weather
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddHttpClient("pilots", c => c.BaseAddress = new Uri("http://pilots")).AddHttpMessageHandler<Signature>();""",
                """
                app.MapGet("/allowed", (IAuthorizationService rights, HttpContext c) => rights.AuthorizeAsync(c.User, null, new Crew()));
                app.MapGet("/named", (IAuthorizationService rights, HttpContext c) => rights.AuthorizeAsync(c.User, "mate"));
                app.MapGet("/pilots", (IHttpClientFactory clients) => clients.CreateClient("pilots").GetStringAsync("free"));
                app.MapGet("/weather", (Weather weather) => weather.NowAsync());
                app.MapPost("/valid", (Crew crew, IValidator<Crew> rules) => rules.ValidateAsync(crew));
                """,
                Crew
                    + """
                    public class Rules : AbstractValidator<Crew> { public Rules(Weather weather) { RuleFor(c => c).MustAsync(async (_, _) => await weather.NowAsync() == "calm"); } }
                    public class Signature(IConnectionMultiplexer tides) : DelegatingHandler
                    {
                        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellation)
                        {
                            await tides.GetDatabase().StringGetAsync("token");
                            return await base.SendAsync(request, cancellation);
                        }
                    }
                    """
            )
        );
}
