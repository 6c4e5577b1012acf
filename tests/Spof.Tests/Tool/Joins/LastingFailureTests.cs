using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>The level of a failure that ends the process depends on who uses the process, and not on the server.</summary>
public sealed class LastingFailureTests
{
    private const string Registration = "builder.Services.AddHostedService<Poller>(); builder.Services.AddHealthChecks();";

    private const string Poller = """
        class Cleaner : BackgroundService { protected override Task ExecuteAsync(CancellationToken stop) => Task.Delay(-1, stop); }
        class Poller(HttpClient http, IConfiguration settings) : BackgroundService
        {
            protected override async Task ExecuteAsync(CancellationToken stop)
            {
                while (!stop.IsCancellationRequested) await http.GetAsync(settings["Secret:Url"], stop);
            }
        }
        """;

    [Theory]
    [InlineData(Registration, """app.MapGet("/", () => 1);""", FindingLevel.Error)]
    [InlineData(Registration, """app.MapHealthChecks("/health");""", FindingLevel.Note)]
    [InlineData(
        Registration + "builder.Services.AddHostedService<Cleaner>();",
        """app.MapHealthChecks("/health");""",
        FindingLevel.Warning
    )]
    [InlineData("", """app.MapGet("/", () => 1);""", FindingLevel.Note)]
    public async Task A_loop_that_stops_the_host_is_an_error_if_it_runs_beside_routes(
        string setup,
        string routes,
        FindingLevel level
    )
    {
        var system = new SmallSystem().AddProgram("desk", setup, routes, Poller);

        Assert.Equal(level, (await system.GetFindingAsync("SPOF5009"))?.Level);
    }

    [Fact]
    public async Task A_loop_that_only_a_timeout_ends_is_a_warning()
    {
        var poller = Poller.Replace(
            "await http.GetAsync(settings[\"Secret:Url\"], stop);",
            "try { await http.GetAsync(\"a\", stop); } catch (HttpRequestException) { }",
            StringComparison.Ordinal
        );
        var system = new SmallSystem().AddProgram("desk", Registration, """app.MapGet("/", () => 1);""", poller);

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF5009"))?.Level);
    }

    [Fact]
    public async Task A_callback_of_the_started_host_runs()
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "",
            """app.MapGet("/", () => 1); app.Lifetime.ApplicationStarted.Register(() => _ = Feed.PollAsync());""",
            """static class Feed { public static async Task PollAsync() { while (true) await new HttpClient().GetAsync("http://feed"); } }"""
        );

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF5010"))?.Level);
    }

    [Fact]
    public async Task A_lambda_of_a_library_that_is_missing_is_not_taken_for_async_void()
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "",
            """app.MapGet("/", (Sender sender) => sender.SendAsync());""",
            """class Sender(Acme.Pipeline pipeline) { public async Task SendAsync() => await pipeline.Execute(async () => { await new HttpClient().GetAsync("http://feed"); }); }"""
        );

        Assert.Null(await system.GetFindingAsync("SPOF5009"));
    }

    [Theory]
    [InlineData("_ = Task.Run(ReadAsync);", false)]
    [InlineData("try { ReadAsync().Wait(); } catch { }", false)]
    [InlineData("ReadAsync().Wait();", true)]
    public async Task A_constructor_blocks_the_start_only_if_it_fails_with_its_call(string constructor, bool blocksStart)
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddSingleton<Forecasts>(); builder.Services.AddHostedService<Planner>();",
            """app.MapGet("/", () => 1);""",
            $$"""
            class Planner(Forecasts forecasts) : BackgroundService { protected override Task ExecuteAsync(CancellationToken stop) => Task.CompletedTask; }
            class Forecasts
            {
                public Forecasts() { {{constructor}} }
                async Task ReadAsync() => await new HttpClient().GetStringAsync("https://api.openweathermap.org/weather");
            }
            """
        );

        Assert.Equal(blocksStart, (await system.ScanAsync()).Findings.Any(finding => finding.Modes is [OperationMode.Start]));
    }

    [Fact]
    public async Task The_backing_field_of_a_property_keeps_a_failure()
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddSingleton<Levels>();",
            """app.MapGet("/", (Levels levels) => levels.Kept);""",
            """class Levels { public Task<string> Kept => field ??= new HttpClient().GetStringAsync("http://feed"); }"""
        );

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF3016"))?.Level);
    }

    [Theory]
    [InlineData("await http.GetAsync(\"a\", stop);", true)]
    [InlineData("try { await http.GetAsync(\"a\", stop); } catch (Exception) { }", false)]
    public async Task Every_route_requires_the_server_of_a_loop_that_stops_the_host(string work, bool stopsRoutes)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2, SmallSystem.FormatVariable("Feed", "http://feed"))
            .Deploy("feed", 1)
            .AddProgram(
                "desk",
                """builder.Services.AddHttpClient("feed", c => c.BaseAddress = new(builder.Configuration["Feed"]!)); builder.Services.AddHostedService<Poller>();""",
                """app.MapGet("/", () => 1);""",
                $$"""
                class Poller(IHttpClientFactory clients) : BackgroundService
                {
                    protected override async Task ExecuteAsync(CancellationToken stop)
                    {
                        var http = clients.CreateClient("feed");
                        while (!stop.IsCancellationRequested) { {{work}} }
                    }
                }
                """
            );

        var findings = (await system.ScanAsync()).Findings;

        Assert.Equal(stopsRoutes, findings.Any(finding => finding.Properties.Cause == nameof(WeaknessKind.UnhandledException)));
    }

    [Theory]
    [InlineData("Acme.Chat.ChatClient", "", FindingLevel.Warning)]
    [InlineData("Acme.Chat.ChatClient", "catch (Acme.Chat.ChatException) { }", null)]
    [InlineData("Acme.Chat.Formatter", "", null)]
    public async Task The_client_of_a_missing_package_can_end_the_process(string type, string handler, FindingLevel? level)
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHostedService<Poller>();",
            """app.MapGet("/", () => 1);""",
            $$"""
            class Poller({{type}} chat) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    while (!stop.IsCancellationRequested) try { await chat.Rooms.ListAsync(); } catch (OperationCanceledException) { } {{handler}}
                }
            }
            """
        );

        Assert.Equal(level, (await system.GetFindingAsync("SPOF5009"))?.Level);
    }

    [Theory]
    [InlineData("throw;", true)]
    [InlineData("", false)]
    public async Task A_start_that_fails_with_the_client_of_a_missing_package_needs_its_server(string rethrow, bool isNeeded)
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHostedService<Link>();",
            """app.MapGet("/", () => 1);""",
            $$"""
            class Link(Acme.ChatClient chat) : IHostedService
            {
                public async Task StartAsync(CancellationToken token) { try { await chat.LoginAsync(); } catch (Exception) { {{rethrow}} } }
                public Task StopAsync(CancellationToken token) => Task.CompletedTask;
            }
            """
        );

        var uses = (await system.ScanAsync())
            .System.Targets.SelectMany(target => target.Unlinked)
            .SelectMany(server => server.UsedBy ?? []);

        Assert.Equal(isNeeded, uses.Any());
        Assert.All(uses, use => Assert.Equal((DependencyStrength.Hard, UsagePhases.Startup), (use.Strength, use.Phase)));
    }
}
