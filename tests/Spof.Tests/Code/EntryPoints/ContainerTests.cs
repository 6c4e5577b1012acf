namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests that the services resolved by the DI container determine the dependencies of a route.</summary>
public sealed class ContainerTests
{
    private const string Logs = """
        public interface ILog { Task WriteAsync(string text); string Name { get; } }
        public class ShipLog(NpgsqlDataSource ships) : ILog { public Task WriteAsync(string text) => ships.CountAsync(); public string Name => "ships"; }
        public class TideLog(IConnectionMultiplexer tides) : ILog { public Task WriteAsync(string text) => tides.GetDatabase().ListRightPushAsync("log", text); public string Name => "tides"; }
        public class CountedLog(ILog inner, IConnectionMultiplexer tides) : ILog
        {
            public async Task WriteAsync(string text) { await tides.GetDatabase().StringIncrementAsync("lines"); await inner.WriteAsync(text); }
            public string Name => inner.Name;
        }
        """;

    [Fact]
    public async Task A_route_requires_only_what_its_own_call_uses() =>
        Assert.Equal(
            """
            GET /berths:
            GET /ships: Ships
            GET /weather: Weather
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.MapGet("/ships", (NpgsqlDataSource ships) => ships.CountAsync());
                app.MapGet("/weather", (Weather weather) => weather.NowAsync());
                app.MapGet("/berths", (NpgsqlDataSource ships) => 12);
                """
            )
        );

    [Fact]
    public async Task Actors_that_create_actors_with_containers_of_their_own_are_followed_to_their_calls() =>
        Assert.Equal(
            "GET /: Ships, tides\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.MapGet("/", async (NpgsqlDataSource ships, IConnectionMultiplexer tides) =>
                {
                    await Actor.Create(_ => new ShipLog(ships)).RunAsync();
                    await Actor.Create(_ => new TideLog(tides)).RunAsync();
                });
                """,
                Logs
                    + """
                    public class Actor(IServiceProvider container, Func<IServiceProvider, ILog> createLog)
                    {
                        public static Actor Create(Func<IServiceProvider, ILog> createLog) =>
                            new ServiceCollection().AddTransient(createLog).AddTransient(own => new Actor(own, createLog)).BuildServiceProvider().GetRequiredService<Actor>();

                        public async Task RunAsync()
                        {
                            await container.GetRequiredService<ILog>().WriteAsync("");
                            if (DateTime.Now.Second > 30) await Create(createLog).RunAsync();
                        }
                    }
                    """
            )
        );

    [Theory]
    [InlineData(32, false)]
    [InlineData(33, true)]
    public async Task A_registration_that_startup_repeats_too_often_is_unresolved(int count, bool isUnresolved)
    {
        var project = await SampleWebApp.ReadAsync(
            $"foreach (var name in new[] {{ {string.Join(", ", Enumerable.Range(0, count).Select(index => $"\"{index}\""))} }}) services.AddSingleton(_ => new List<string> {{ name }});",
            "",
            ""
        );

        Assert.Equal(isUnresolved, project.Entries.Any(entry => !entry.Unknowns.IsEmpty));
    }

    [Fact]
    public async Task A_top_level_variable_is_not_confused_with_a_parameter_of_the_same_name() =>
        Assert.Equal(
            "GET /kept: Ships\nGET /named:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                var ships = app.Services.GetRequiredService<NpgsqlDataSource>();
                app.MapGet("/named", (string ships) => ships.Trim());
                app.MapGet("/kept", () => ships.OpenConnection());
                """
            )
        );

    [Theory]
    [InlineData("foreach ((int n, TYPE one) in Find()) MAP;")]
    [InlineData("while (Find(out TYPE one)) MAP;")]
    [InlineData("_ = app.Services.GetService(Type.GetType(args[0])) switch { TYPE one => MAP };")]
    [InlineData("if (args.Length > 0) if (app.Services.GetService(Type.GetType(args[0])) is TYPE one) MAP;")]
    public async Task Each_top_level_statement_can_have_its_own_variable(string statement) =>
        Assert.Equal(
            "GET /NpgsqlDataSource: Ships\nGET /string:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                string.Join(
                    '\n',
                    "string NpgsqlDataSource"
                        .Split(' ')
                        .Select(type =>
                            statement
                                .Replace("MAP", """app.MapGet("/TYPE", () => one.OpenConnection())""", StringComparison.Ordinal)
                                .Replace("TYPE", type, StringComparison.Ordinal)
                        )
                )
            )
        );

    [Fact]
    public async Task Two_loops_can_use_the_same_variable_name() =>
        Assert.Equal(
            "GET /all: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.MapGet("/all", (string[] names, NpgsqlDataSource[] harbours) =>
                {
                    foreach (var one in names) { one.Trim(); }
                    foreach (var one in harbours) { one.OpenConnection(); }
                });
                """
            )
        );

    [Fact]
    public async Task A_source_type_is_not_confused_with_a_library_type_of_the_same_name() =>
        Assert.Equal(
            "GET /all:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<IDatabase, Shelf>();",
                """app.MapGet("/all", (IDatabase all) => all.CountAll());""",
                "public interface IDatabase { int CountAll(); } public class Shelf : IDatabase { public int CountAll() => 3; }"
            )
        );

    [Fact]
    public async Task A_decorator_adds_its_dependencies_to_those_of_the_inner_service() =>
        Assert.Equal(
            """
            GET /name:
            POST /log: Ships, tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<ILog, ShipLog>(); services.Decorate<ILog, CountedLog>();",
                """app.MapPost("/log", (ILog log) => log.WriteAsync("")); app.MapGet("/name", (ILog log) => log.Name);""",
                Logs
            )
        );

    [Fact]
    public async Task A_service_key_distinguishes_two_implementations() =>
        Assert.Equal(
            """
            POST /both: Ships, tides
            POST /ships: Ships
            POST /tides: tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddKeyedScoped<ILog, ShipLog>("ships"); services.AddKeyedScoped<ILog, TideLog>("tides");""",
                """
                app.MapPost("/ships", ([FromKeyedServices("ships")] ILog log) => log.WriteAsync(""));
                app.MapPost("/tides", ([FromKeyedServices("tides")] ILog log) => log.WriteAsync(""));
                app.MapPost("/both", async (IServiceProvider all) =>
                {
                    await all.GetRequiredKeyedService<ILog>("ships").WriteAsync("");
                    await all.GetRequiredKeyedService<ILog>("tides").WriteAsync("");
                });
                """,
                Logs
            )
        );

    [Fact]
    public async Task The_implementation_is_unknown_if_a_branch_chooses_between_two() =>
        Assert.Equal(
            """
            POST /log: Ships (Unknown), tides (Unknown)
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """if (DateTime.Now.Hour > 6) { services.AddScoped<ILog, TideLog>(); } else { services.AddScoped<ILog, ShipLog>(); }""",
                """app.MapPost("/log", (ILog log) => log.WriteAsync(""));""",
                Logs
            )
        );

    [Fact]
    public async Task A_closed_generic_registration_takes_precedence_over_an_open_one() =>
        Assert.Equal(
            """
            POST /boats: Ships
            POST /buoys: tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped(typeof(IKeeper<>), typeof(ShipKeeper<>)); services.AddScoped<IKeeper<Buoy>, BuoyKeeper>(); services.AddScoped<Pier>();",
                """app.MapPost("/boats", (Pier pier) => pier.KeepAsync(new Boat())); app.MapPost("/buoys", (Pier pier) => pier.KeepAsync(new Buoy()));""",
                """
                public record Boat; public record Buoy;
                public interface IKeeper<T> { Task KeepAsync(T one); }
                public class ShipKeeper<T>(NpgsqlDataSource ships) : IKeeper<T> { public Task KeepAsync(T one) => ships.CountAsync(); }
                public class BuoyKeeper(IConnectionMultiplexer tides) : IKeeper<Buoy> { public Task KeepAsync(Buoy one) => tides.GetDatabase().SetAddAsync("buoys", "1"); }
                public class Pier(IServiceProvider all) { public Task KeepAsync<T>(T one) => all.GetRequiredService<IKeeper<T>>().KeepAsync(one); }
                """
            )
        );

    [Fact]
    public async Task A_lazily_injected_service_is_required_where_it_is_resolved() =>
        Assert.Equal(
            """
            GET /level: tides
            GET /name:
            GET /now: Weather
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddSingleton<Func<Weather>>(all => all.GetRequiredService<Weather>); services.AddScoped<Gauge>();",
                """
                app.MapGet("/level", (Gauge gauge) => gauge.LevelAsync());
                app.MapGet("/now", (Gauge gauge) => gauge.NowAsync());
                app.MapGet("/name", (Gauge gauge) => gauge.Name);
                """,
                """
                public class Gauge(Lazy<IConnectionMultiplexer> tides, Func<Weather> weather)
                {
                    public async Task<string?> LevelAsync() => await tides.Value.GetDatabase().StringGetAsync("level");
                    public Task<string> NowAsync() => weather().NowAsync();
                    public string Name => "west";
                }
                """
            )
        );

    [Fact]
    public async Task The_calls_of_a_factory_are_required_by_all_consumers_of_its_service() =>
        Assert.Equal(
            """
            GET /free:
            GET /names: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped(all => { var ships = all.GetRequiredService<NpgsqlDataSource>(); ships.OpenConnection(); return new Register(); }); services.AddScoped<Names>();",
                """app.MapGet("/names", (Names names) => names.All); app.MapGet("/free", () => 3);""",
                "public class Register; public class Names(Register register) { public string[] All => [\"Anna\"]; }"
            )
        );

    [Fact]
    public async Task The_analysis_of_a_recursively_expanding_generic_type_terminates() =>
        Assert.Equal(
            """
            GET /deep: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped(typeof(Hold<>));",
                """app.MapGet("/deep", (Hold<int> hold) => hold.CountAsync());""",
                """
                public class Hold<T>(NpgsqlDataSource ships)
                {
                    public async Task<object?> CountAsync() => await ships.CountAsync() ?? await new Hold<Hold<T>>(ships).CountAsync();
                }
                """
            )
        );
}
