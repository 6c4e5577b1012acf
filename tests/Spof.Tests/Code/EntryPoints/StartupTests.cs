namespace Spof.Code.Tests.EntryPoints;

/// <summary>Routes, services and addresses come from evaluating the startup code.</summary>
public sealed class StartupTests
{
    private const string Stores = """
        public interface IStore { string Name { get; } Task ReadAsync(); }
        public class Sea(NpgsqlDataSource ships) : IStore { public string Name => "sea"; public Task ReadAsync() => ships.CountAsync(); }
        public class Sky(Weather weather) : IStore { public string Name => "sky"; public Task ReadAsync() => weather.NowAsync(); }
        """;

    [Fact]
    public async Task An_assignment_under_a_widened_condition_does_not_erase_an_earlier_one()
    {
        static string SelectIfFilesExist(string mode)
        {
            var conditions = Enumerable.Range(0, 40).Select(index => $"""File.Exists("{mode}{index}")""");
            return $"if ({string.Join(" && ", conditions)}) Modes.Select(new {mode}());";
        }

        const string Types = """
            public class Mode { public virtual object Run(NpgsqlDataSource ships) => 0; }
            public class Stored : Mode { public override object Run(NpgsqlDataSource ships) => ships.CountAsync(); }
            public static class Modes { public static Mode Current = new(); public static void Select(Mode mode) => Current = mode; }
            """;

        var entries = await SampleWebApp.DescribeDependenciesAsync(
            SelectIfFilesExist("Stored") + SelectIfFilesExist("Mode"),
            """app.MapGet("/", (NpgsqlDataSource ships) => Modes.Current.Run(ships));""",
            Types
        );

        Assert.Contains("GET /: Ships", entries, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(
        """
            services.AddScoped<Sea>().AddScoped<Sky>();
            services.AddScoped(all => new IStore[] { all.GetRequiredService<Sea>(), all.GetRequiredService<Sky>() }.First(s => s.Name == settings["Store"]));
            """
    )]
    [InlineData(
        """
            services.AddKeyedScoped<IStore, Sea>("sea").AddKeyedScoped<IStore, Sky>("sky");
            services.AddScoped(all => all.GetRequiredKeyedService<IStore>(settings["Store"]));
            """
    )]
    [InlineData(
        """
            var types = new Dictionary<string, Type> { ["sea"] = typeof(Sea), ["sky"] = typeof(Sky) };
            services.AddScoped(typeof(IStore), types[settings["Store"]!]);
            """
    )]
    public async Task A_setting_selects_the_implementation(string services) =>
        Assert.Equal(
            "GET /: Ships if Store is sea, Weather if Store is sky\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                services,
                """app.MapGet("/", (IStore store) => store.ReadAsync());""",
                Stores
            )
        );

    [Fact]
    public async Task A_base_class_has_the_address_that_each_derived_class_passes()
    {
        var project = await SampleWebApp.ReadAsync(
            "services.AddScoped<Crews>().AddScoped<Cargo>();",
            """app.MapGet("/crews", (Crews crews) => crews.OpenAsync()); app.MapGet("/cargo", (Cargo cargo) => cargo.OpenAsync());""",
            """
            public abstract class Store(string address) { public Task OpenAsync() => new NpgsqlConnection(address).OpenAsync(); }
            public class Crews(IConfiguration settings) : Store(settings["Db:Crews"]!);
            public class Cargo(IConfiguration settings) : Store($"Host={settings["Db:Host"]};Database={settings["Db:Cargo"]}");
            """
        );

        Assert.Equal("GET /cargo: Host\nGET /crews: Crews\nstart-up:", SampleWebApp.Describe(project));
        Assert.DoesNotContain(project.Dependencies, dependency => dependency.Address.UnknownReason is not null);
    }

    [Fact]
    public async Task Modules_that_reflection_finds_are_mapped_on_their_group() =>
        Assert.Equal(
            "GET /api/ships: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                var group = app.MapGroup("/api");
                foreach (var type in typeof(IModule).Assembly.GetTypes().Where(t => !t.IsAbstract && t.IsAssignableTo(typeof(IModule))))
                {
                    ((IModule)Activator.CreateInstance(type)!).Map(group);
                }
                """,
                """
                public interface IModule { void Map(IEndpointRouteBuilder routes); }
                public class ShipModule : IModule { public void Map(IEndpointRouteBuilder routes) => routes.MapGet("/ships", Ask.CountAsync); }
                public static class Unused { public static void MapDocs(this IEndpointRouteBuilder routes) => routes.MapGet("/docs", () => 1); }
                """
            )
        );

    [Theory]
    [InlineData("app.MapControllers();", "GET /listed:\n")]
    [InlineData("app.MapDefaultControllerRoute();", "ANY /Docks/Open/{id?}:\nGET /listed:\n")]
    [InlineData(
        """app.MapControllerRoute("one", "v1/{day}", new { controller = "Docks", action = "Show" });""",
        "GET /listed:\n"
    )]
    [InlineData(
        """app.MapControllerRoute("one", "v1/{day}", new { controller = "Docks", action = "Open" });""",
        "ANY /v1/{day}:\nGET /listed:\n"
    )]
    [InlineData(
        """app.MapAreaControllerRoute("deck", "Deck", "up/{controller}/{action}");""",
        "ANY /up/Crew/List:\nGET /listed:\n"
    )]
    [InlineData("""app.UsePathBase("/port"); app.MapControllers();""", "GET /port/listed:\n")]
    [InlineData("if (app.Environment.IsDevelopment()) app.MapControllers();", "")]
    public async Task An_action_has_the_paths_that_are_mapped(string routes, string expected) =>
        Assert.Equal(
            expected + "start-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                routes,
                "",
                (
                    "Controllers.cs",
                    """
                    public class DocksController : Controller
                    {
                        [ActionName("Open")] public string Show() => "";
                        [HttpGet("listed")] public string Listed() => "";
                        [NonAction] public string Helper() => "";
                        public override string ToString() => "";
                    }
                    [Area("Deck")] public class CrewController : Controller { public string List() => ""; }
                    internal class HiddenController : Controller { public string List() => ""; }
                    """
                )
            )
        );

    [Theory]
    [InlineData("await ships.CountAsync();", "start-up: Ships")]
    [InlineData("""if (args.Contains("seed")) { await ships.CountAsync(); return; }""", "start-up:")]
    [InlineData("try { await ships.CountAsync(); } catch (Exception) { return; }", "start-up: Ships")]
    [InlineData("try { await ships.CountAsync(); } catch (Exception) { }", "start-up: Ships (Soft)")]
    public async Task The_startup_is_the_path_that_runs_the_host(string code, string expected) =>
        Assert.Equal(
            expected,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "var ships = app.Services.GetRequiredService<NpgsqlDataSource>();" + code
            )
        );

    [Fact]
    public async Task The_host_waits_for_a_hosted_service_to_start() =>
        Assert.Equal(
            "start-up: Ships",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddHostedService<Upgrade>();",
                "",
                """
                public class Upgrade(NpgsqlDataSource ships) : IHostedService
                {
                    public Task StartAsync(CancellationToken token) => ships.CountAsync();
                    public Task StopAsync(CancellationToken token) => Task.CompletedTask;
                }
                """
            )
        );

    [Fact]
    public async Task A_Blazor_page_includes_its_layout_and_children_and_posts_its_events() =>
        Assert.Equal(
            "GET /about: tides\nGET /menu: Ships, tides\nPOST /menu: Ships, Weather, tides\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "app.MapRazorComponents<Harbour.App>();",
                "",
                ("App.razor", """<RouteView DefaultLayout="typeof(Frame)" />"""),
                (
                    "Frame.razor",
                    "@inherits LayoutComponentBase\n@inject IConnectionMultiplexer Tides\n@Tides.GetDatabase().StringGet(\"now\") @Body"
                ),
                (
                    "Count.razor",
                    "@inject NpgsqlDataSource Ships\n@code { protected override Task OnInitializedAsync() => Ships.CountAsync(); }"
                ),
                (
                    "Menu.razor",
                    "@page \"/menu\"\n@inject Weather Weather\n<Count />\n<form @onsubmit=\"Send\"></form>\n@code { Task Send() => Weather.NowAsync(); }"
                ),
                ("About.razor", "@page \"/about\"\n<p>Open daily.</p>")
            )
        );

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    public async Task A_startup_call_under_many_undecided_conditions_keeps_its_dependency(int count)
    {
        var conditions = string.Concat(Enumerable.Range(0, count).Select(index => $"if (args.Length != {index}) "));
        var description = await SampleWebApp.DescribeDependenciesAsync(
            "",
            conditions + "await app.Services.GetRequiredService<NpgsqlDataSource>().CountAsync();"
        );
        Assert.Equal("start-up: Ships", description);
    }

    [Fact]
    public async Task A_member_that_startup_code_assigns_very_often_keeps_its_objects()
    {
        var assignments = string.Concat(Enumerable.Range(0, 40).Select(index => $"if (args.Length == {index}) box.Job = idle; "));
        var description = await SampleWebApp.DescribeDependenciesAsync(
            "Action idle = () => { }; var box = new Box(); " + assignments,
            """
            if (args.Length == 99) box.Job = () => app.Services.GetRequiredService<NpgsqlDataSource>().CountAsync().Wait();
            box.Job();
            """,
            "class Box { public Action Job = () => { }; }"
        );
        Assert.Equal("start-up: Ships (Unknown)", description);
    }
}
