namespace Spof.Code.Tests.EntryPoints;

/// <summary>A route requires the code that the framework or the compiler calls for it, although its handler shows no call.</summary>
public sealed class ImplicitCallTests
{
    private const string Models = """
        public class Known : ValidationAttribute
        {
            protected override ValidationResult? IsValid(object? value, ValidationContext context)
            {
                context.GetRequiredService<NpgsqlDataSource>().CountAsync().Wait();
                return null;
            }
        }
        public class Ship { [Known] public string? Name { get; set; } public Ship? Escort { get; set; } }
        public class Fleet { public List<Ship> Ships { get; set; } = []; }
        public class Plain { [Required] public string? Name { get; set; } [ValidateNever] public Ship? Ship { get; set; } }
        public class Voyage : IValidatableObject
        {
            public IEnumerable<ValidationResult> Validate(ValidationContext context)
            {
                context.GetRequiredService<NpgsqlDataSource>().CountAsync().Wait();
                yield break;
            }
        }
        public class ShipBinder(NpgsqlDataSource ships) : IModelBinder
        {
            public Task BindModelAsync(ModelBindingContext context) => ships.CountAsync();
        }
        """;

    private static readonly (string, string) Usings = (
        "Usings.cs",
        """
        global using System.ComponentModel.DataAnnotations;
        global using System.Text.Json.Serialization;
        global using Microsoft.AspNetCore.Mvc.ModelBinding;
        global using Microsoft.AspNetCore.Mvc.ModelBinding.Validation;
        global using Microsoft.Extensions.Options;
        """
    );

    [Theory]
    [InlineData("Ship ship", " Ships")]
    [InlineData("Fleet fleet", " Ships")]
    [InlineData("Voyage voyage", " Ships")]
    [InlineData("[Known] string name", " Ships")]
    [InlineData("[ModelBinder(typeof(ShipBinder))] string name", " Ships")]
    [InlineData("Plain plain", "")]
    public async Task An_action_requires_what_binds_and_validates_its_parameters(string parameter, string expected)
    {
        var controller =
            $$"""public class DockController : ControllerBase { [HttpPost("/")] public int Add({{parameter}}) => 1; }""";

        var needs = await SampleWebApp.DescribeDependenciesAsync("", "", Models + controller, Usings);

        Assert.StartsWith($"POST /:{expected}\n", needs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("public object? Count => ships.CountAsync().Result;", "new View(ships)", " Ships")]
    [InlineData("public object? Count => ships.CountAsync().Result;", "Results.Ok(new { Data = new View(ships) })", " Ships")]
    [InlineData("[JsonIgnore] public object? Count => ships.CountAsync().Result;", "new View(ships)", "")]
    [InlineData("internal object? Count => ships.CountAsync().Result;", "new View(ships)", "")]
    [InlineData("public override string ToString() => $\"{ships.CountAsync().Result}\";", "$\"{new View(ships)}\"", " Ships")]
    [InlineData("public override string ToString() => $\"{ships.CountAsync().Result}\";", "new View(ships)", "")]
    public async Task Writing_an_object_calls_its_members(string member, string result, string expected) =>
        Assert.StartsWith(
            $"GET /:{expected}\n",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $"""app.MapGet("/", (NpgsqlDataSource ships) => {result});""",
                $"public class View(NpgsqlDataSource ships) {{ {member} }}",
                Usings
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("Results.Ok(port.Berths.Where(berth => berth.Id > 0))", "Port")]
    [InlineData("Results.Ok(port.Berths.ToList())", "Port (Soft)")]
    public async Task A_query_in_a_result_runs_outside_the_try_statement(string result, string expected) =>
        Assert.StartsWith(
            $"GET /: {expected}\n",
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddDbContext<PortContext>(options => options.UseNpgsql(settings.GetConnectionString("Port")));""",
                $$"""app.MapGet("/", (PortContext port) => { try { return {{result}}; } catch { return Results.Ok(); } });""",
                """
                public record Berth(int Id);
                public class PortContext : DbContext { public DbSet<Berth> Berths { get; set; } = null!; }
                """
            ),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("IOptionsSnapshot", "Ships")]
    [InlineData("IOptions", "Ships (Start)")]
    public async Task Only_a_snapshot_fills_its_options_for_each_request(string accessor, string expected) =>
        Assert.StartsWith(
            $"GET /: {expected}\n",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddOptions<Limits>().Configure<NpgsqlDataSource>((limits, ships) => limits.Ships = ships.CountAsync().Result);",
                $"""app.MapGet("/", ({accessor}<Limits> limits) => limits.Value.Ships);""",
                "public class Limits { public object? Ships { get; set; } }",
                Usings
            ),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task A_long_pipeline_of_closures_is_not_recursion() =>
        Assert.Equal(
            "GET /: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """app.MapGet("/", (NpgsqlDataSource ships) => Wrap(Wrap(Wrap(Wrap(Wrap(() => ships.CountAsync())))))());"""
                    + "static Func<Task> Wrap(Func<Task> next) => () => next();"
            )
        );

    [Fact]
    public async Task A_list_that_is_added_to_itself_does_not_exhaust_the_analysis() =>
        Assert.Equal(
            "GET /: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""
                app.MapGet("/", (NpgsqlDataSource ships) =>
                {
                    var names = new List<string> { "first" };
                    {{string.Concat(Enumerable.Repeat("names.AddRange(names);", 40))}}
                    return ships.CountAsync();
                });
                """
            )
        );

    private const string PilotPolicy = """
        services.AddAuthorization(options => options.AddPolicy("pilot", policy => policy.AddRequirements(new Pilot())));
        """;

    private static string CreateHandler(string body) =>
        $$"""
            public class Pilot : IAuthorizationRequirement;
            public class PilotHandler(NpgsqlDataSource ships) : AuthorizationHandler<Pilot>
            {
                protected override async Task HandleRequirementAsync(AuthorizationHandlerContext context, Pilot pilot) { {{body}} }
            }
            """;

    [Theory]
    [InlineData("try { await ships.CountAsync(); context.Succeed(pilot); } catch { context.Fail(); }", "Ships")]
    [InlineData("try { await ships.CountAsync(); context.Succeed(pilot); } catch { }", "Ships")]
    [InlineData("try { await ships.CountAsync(); } catch { } context.Succeed(pilot);", "Ships (Soft)")]
    [InlineData("context.Succeed(pilot); try { await ships.CountAsync(); } catch { }", "Ships (Soft)")]
    public async Task An_authorization_handler_that_does_not_succeed_denies_the_request(string body, string expected)
    {
        var route = """app.MapGet("/", () => 1).RequireAuthorization("pilot");""";

        var needs = await SampleWebApp.DescribeDependenciesAsync(PilotPolicy, route, CreateHandler(body));

        Assert.StartsWith($"GET /: {expected}\n", needs, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_page_requires_the_policy_that_a_convention_gives_to_its_folder()
    {
        var needs = await SampleWebApp.DescribeDependenciesAsync(
            PilotPolicy
                + """services.AddRazorPages(o => o.Conventions.AuthorizeFolder("/Dock", "pilot").AllowAnonymousToPage("/Dock/Open"));""",
            "app.MapRazorPages();",
            CreateHandler("await ships.CountAsync(); context.Succeed(pilot);"),
            ("Pages/Dock/List.cshtml", "@page"),
            ("Pages/Dock/Open.cshtml", "@page"),
            ("Pages/Docking.cshtml", "@page")
        );

        Assert.StartsWith("GET /Dock/List: Ships\nGET /Dock/Open:\nGET /Docking:\n", needs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("new Reply(System.Net.HttpStatusCode.ServiceUnavailable)", "Weather")]
    [InlineData("new Reply(System.Net.HttpStatusCode.NoContent)", "Weather (Soft)")]
    public async Task A_status_code_that_a_handler_chooses_reaches_the_response(string reply, string expected)
    {
        var routes = $$"""
            app.MapGet("/", async (Weather weather) => Results.StatusCode((int)(await ReadAsync(weather)).Code));
            static async Task<Reply> ReadAsync(Weather weather)
            {
                try { await weather.NowAsync(); return new(System.Net.HttpStatusCode.OK); } catch { return {{reply}}; }
            }
            """;

        var needs = await SampleWebApp.DescribeDependenciesAsync(
            "",
            routes,
            "public record Reply(System.Net.HttpStatusCode Code);"
        );

        Assert.StartsWith($"GET /: {expected}\n", needs, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_delegate_in_a_channel_runs_in_the_worker_and_not_in_the_route()
    {
        var needs = await SampleWebApp.DescribeDependenciesAsync(
            "services.AddSingleton(Channel.CreateUnbounded<Func<Task>>()).AddHostedService<Crane>();",
            """app.MapPost("/", async (Channel<Func<Task>> work, Weather weather) => await work.Writer.WriteAsync(weather.NowAsync));""",
            """
            public class Crane(Channel<Func<Task>> work) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken token) { while (true) await (await work.Reader.ReadAsync(token))(); }
            }
            """,
            ("Usings.cs", "global using System.Threading.Channels;")
        );

        Assert.StartsWith("POST /:\nbackground Crane: Weather (Unknown)\n", needs, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("class Store : Acme.RepositoryBase { public async Task<int> ReadAsync() => 1; }", false)]
    [InlineData("class Store : Acme.RepositoryBase { }", true)]
    [InlineData("class Store { public async Task<int> ReadAsync() { var count = ; return 1; } }", true)]
    public async Task A_method_that_is_inherited_from_a_missing_package_or_has_a_syntax_error_is_unresolved(
        string store,
        bool isUnresolved
    )
    {
        var route = """app.MapGet("/", async (Store store) => await store.ReadAsync());""";

        var program = await SampleWebApp.ReadAsync("services.AddScoped<Store>();", route, store);

        Assert.Equal(isUnresolved, !program.Entries[0].Unknowns.IsEmpty);
    }
}
