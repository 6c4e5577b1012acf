using Spof.Model;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Joins;

/// <summary>A scan confirms or refutes a code warning with the call graph.</summary>
public sealed class WarningConfirmationTests
{
    private const string Registration = "builder.Services.AddHttpClient<Stock>();";
    private const string Route = """app.MapGet("/stock", (Stock stock) => stock.GetAsync());""";

    private const string Types = """
        class Stock(HttpClient http, IConfiguration settings)
        {
            public Task<string> GetAsync() => http.GetStringAsync(settings["Stock:Url"]);
        }
        class Reports(Stock stock) : BackgroundService
        {
            protected override async Task ExecuteAsync(CancellationToken token) { while (true) await stock.GetAsync(); }
        }
        """;

    [Fact]
    public async Task A_confirmed_warning_names_the_routes_and_the_call_path()
    {
        var finding = await CreateSystem(Registration, Route + Route.Replace("/stock", "/till")).GetFindingAsync("SPOF3001");

        Assert.Equal(FindingLevel.Warning, finding!.Level);
        Assert.Equal("GET /stock and 1 more fail", finding.CallPath!.Describe());
        Assert.Equal([4, 8], finding.CallPath.Steps.Select(step => step.At.Line).Distinct());
    }

    [Theory]
    [InlineData(Registration, "")]
    [InlineData("void Unused() { " + Registration + " }", "")]
    [InlineData("var isOn = false; if (isOn) " + Registration, "")]
    [InlineData(Registration, "if (app.Environment.IsDevelopment()) " + Route)]
    [InlineData(Registration, """if (app.Configuration.GetValue<bool>("Stock:Enabled")) """ + Route)]
    [InlineData(Registration + "builder.Services.AddHostedService<Reports>();", "")]
    public async Task A_client_that_no_route_requires_is_a_note(string setup, string routes) =>
        Assert.Equal(FindingLevel.Note, (await CreateSystem(setup, routes).GetFindingAsync("SPOF3001"))!.Level);

    [Theory]
    [InlineData("IJob", "Execute(IJobExecutionContext context)", "", "", FindingLevel.Note)]
    [InlineData("IJob", "Execute(IJobExecutionContext context)", "_ = context.MergedJobDataMap;", "", FindingLevel.Warning)]
    [InlineData("IConsumer<Uri>", "Consume(ConsumeContext<Uri> context)", "", "", FindingLevel.Warning)]
    [InlineData(
        "IConsumer<Uri>",
        "Consume(ConsumeContext<Uri> context)",
        "",
        "bus.UseMessageRetry(r => r.Interval(5, 2000));",
        FindingLevel.Note
    )]
    public async Task A_client_of_work_that_runs_again_is_a_note(
        string contract,
        string method,
        string input,
        string retry,
        FindingLevel expected
    )
    {
        var worker =
            $"class Worker(Stock stock) : {contract} {{ public async Task {method} {{ {input} await stock.GetAsync(); }} }}";
        var setup = $"builder.Services.AddMassTransit(x => x.UsingInMemory((_, bus) => {{ {retry} }}));";
        var system = new SmallSystem()
            .AddUsings("desk", "Quartz", "MassTransit")
            .AddProgram("desk", Registration + setup, SmallSystemParts.Plain, Types + worker, "Quartz@3.15.1", "MassTransit");

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF3001"))!.Level);
    }

    [Fact]
    public async Task Without_a_witness_it_is_a_note_that_names_the_unresolved_call()
    {
        var finding = await CreateSystem(Registration, """app.MapGet("/run", (IJobs jobs) => jobs.RunAsync());""")
            .GetFindingAsync("SPOF3001");

        Assert.Equal((FindingLevel.Note, null), (finding!.Level, finding.CallPath));
        Assert.Contains(finding.Unknowns, unknown => unknown.Reason.Contains("IJobs.RunAsync", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("AddHttpClient<Mill>", "AddScoped<IMill, Mill>()", true)]
    [InlineData("AddHttpClient<IMill, Mill>", "AddScoped<IMill, Mill>()", true)]
    [InlineData("AddHttpClient<IMill, Mill>", "AddScoped<Mill>()", false)]
    [InlineData("AddHttpClient<Mill>", "AddScoped<IMill>(services => services.GetRequiredService<Mill>())", false)]
    public async Task A_handler_protects_only_its_own_registration(string client, string service, bool isReported)
    {
        const string Mill = """
            interface IMill { Task<string> GetAsync(); }
            class Mill(HttpClient http, IConfiguration settings) : IMill
            {
                public Task<string> GetAsync() => http.GetStringAsync(settings["Mill:Url"]);
            }
            """;
        var setup = $"builder.Services.{client}().AddStandardResilienceHandler(); builder.Services.{service};";
        var system = new SmallSystem().AddProgram(
            "desk",
            setup,
            """app.MapGet("/", (IMill mill) => mill.GetAsync());""",
            Mill,
            "Microsoft.Extensions.Http.Resilience"
        );

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF3001") is { Level: FindingLevel.Warning });
    }

    [Theory]
    [InlineData("SignIn.Add(builder.Services, true);", "", "confirmed")]
    [InlineData("SignIn.Add(builder.Services, false);", "", "unreached")]
    [InlineData("", "", "unreached")]
    [InlineData(
        "",
        "class Plugin : IHostingStartup { public void Configure(IWebHostBuilder host) => host.ConfigureServices(services => SignIn.Add(services, true)); }",
        "confirmed"
    )]
    public async Task A_setup_warning_requires_that_its_call_may_run(string setup, string types, string verdict)
    {
        const string SignIn = """

            static class SignIn
            {
                public static void Add(IServiceCollection services, bool hasCookies)
                {
                    if (hasCookies)
                        services.AddAuthentication().AddCookie();
                }
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", setup, """app.MapGet("/", () => 1);""", types + SignIn)
            .Deploy("desk", 2);

        var finding = await system.GetFindingAsync("SPOF4004");

        Assert.Equal((verdict, verdict == "unreached"), (finding!.Properties["callGraph"], finding.Level == FindingLevel.Note));
    }

    [Theory]
    [InlineData("true", FindingLevel.Warning)]
    [InlineData("false", null)]
    [InlineData("#{InMemory}#", FindingLevel.Note)]
    public async Task State_blocks_scaling_only_if_the_deployment_selects_its_class(string setting, FindingLevel? expected)
    {
        const string Setup = """
            if (builder.Configuration.GetValue<bool>("InMemory")) builder.Services.AddSingleton<INotes, MemoryNotes>();
            else builder.Services.AddSingleton<INotes, NoNotes>();
            """;
        const string Routes = """
            app.MapPut("/", (INotes notes, string id, string text) => notes.Save(id, text));
            app.MapGet("/", (INotes notes, string id) => notes.Find(id));
            """;
        const string Notes = """
            interface INotes { void Save(string id, string text); string Find(string id); }
            class NoNotes : INotes { public void Save(string id, string text) { } public string Find(string id) => ""; }
            class MemoryNotes : INotes
            {
                readonly Dictionary<string, string> _texts = new();
                public void Save(string id, string text) => _texts[id] = text;
                public string Find(string id) => _texts[id];
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Routes, Notes)
            .Deploy("desk", 1, SmallSystem.FormatVariable("InMemory", setting));

        var findings = (await system.ScanAsync()).Findings;

        Assert.Equal(expected, findings.SingleOrDefault(finding => finding.RuleId == "SPOF4001")?.Level);
        Assert.Equal(
            expected == FindingLevel.Warning,
            findings.Single(finding => finding.RuleId == "SPOF7001").Fix.StartsWith("Move MemoryNotes", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("Orders", false)]
    [InlineData("Refunds", true)]
    public async Task The_retries_of_a_consumer_protect_its_calls(string retriedConsumer, bool isReported)
    {
        var consumers = $$"""
            class Orders(HttpClient http) : IConsumer<string>
            {
                public Task Consume(ConsumeContext<string> context) => http.GetStringAsync("http://stock/");
            }
            class Definition : ConsumerDefinition<{{retriedConsumer}}>
            {
                void Configure(IReceiveEndpointConfigurator endpoint) => endpoint.UseMessageRetry(retry => retry.Interval(5, 1000));
            }
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddHttpClient<Orders>();builder.Services.AddMassTransit(bus => bus.AddConsumer<Orders, Definition>());",
                "",
                consumers,
                "MassTransit"
            )
            .AddUsings("desk", "MassTransit");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF3001") is not null);
    }

    [Theory]
    [InlineData("false", FindingLevel.Warning)]
    [InlineData("true", null)]
    [InlineData("#{Retries}#", FindingLevel.Note)]
    public async Task A_handler_that_the_deployment_turns_off_is_no_protection(string setting, FindingLevel? expected)
    {
        const string Setup = """
            var client = builder.Services.AddHttpClient<Stock>();
            if (builder.Configuration.GetValue<bool>("Retries")) client.AddStandardResilienceHandler();
            """;
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Route, Types, "Microsoft.Extensions.Http.Resilience")
            .Deploy("desk", 2, SmallSystem.FormatVariable("Retries", setting));

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF3001"))?.Level);
    }

    [Theory]
    [InlineData("CircuitBreakerAsync(5, TimeSpan.FromMinutes(1))", "GetAsync(url)", true)]
    [InlineData("CircuitBreakerAsync(5, TimeSpan.FromMinutes(1))", "PostAsync(url, null)", false)]
    [InlineData("RetryAsync(2)", "GetAsync(url)", false)]
    public async Task A_circuit_breaker_does_not_replace_the_retries_of_a_read(string policy, string call, bool isReported)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                $"builder.Services.AddHttpClient<Mill>().AddTransientHttpErrorPolicy(policy => policy.{policy});",
                """app.MapGet("/", (Mill mill) => mill.CallAsync("/"));""",
                $"class Mill(HttpClient http) {{ public Task CallAsync(string url) => http.{call}; }}",
                "Microsoft.Extensions.Http.Polly"
            )
            .AddUsings("desk", "Polly");

        var finding = await system.GetFindingAsync("SPOF3001");

        Assert.Equal(isReported, finding?.Message.EndsWith("Add retries to its policies.", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("")]
    [InlineData(".AddMissingHandler()")]
    public async Task A_handler_after_a_generic_helper_protects_only_that_client(string step)
    {
        const string Setup = """
            builder.Services.AddClient<Mill>().AddStandardResilienceHandler();
            builder.Services.AddClient<Kiln>();
            """;
        var types = $$"""
            class Mill(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("/"); }
            class Kiln(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("/"); }
            static class Clients
            {
                public static IHttpClientBuilder AddClient<T>(this IServiceCollection services) where T : class =>
                    services.AddHttpClient<T>(){{step}};
            }
            """;
        const string Routes =
            """app.MapGet("/", async (Mill mill, Kiln kiln) => await mill.GetAsync() + await kiln.GetAsync());""";
        var system = new SmallSystem().AddProgram("desk", Setup, Routes, types, "Microsoft.Extensions.Http.Resilience");

        Assert.Equal("Kiln", (await system.GetFindingAsync("SPOF3001"))?.NodeName);
    }

    [Fact]
    public async Task A_call_inside_a_logging_helper_is_not_monitoring()
    {
        const string Types = """
            class Mill(HttpClient http, ILogger<Mill> log) { public Task<string> GetAsync() => log.MeasureAsync(() => http.GetStringAsync("/")); }
            static class Timing { public static async Task<T> MeasureAsync<T>(this ILogger log, Func<Task<T>> work) => await work(); }
            """;
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Mill>();",
            """app.MapGet("/", (Mill mill) => mill.GetAsync());""",
            Types
        );

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF3001"))?.Level);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 2)]
    public async Task Programs_that_share_a_library_and_a_connection_get_one_warning_about_retries(bool isShared, int warnings)
    {
        const string Setup = """
            builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Db")));
            """;
        const string Query = """
            app.MapGet("/", (Npgsql.NpgsqlDataSource db) => db.CreateCommand("SELECT 1").ExecuteScalarAsync());
            """;
        const string Settings = """{ "ConnectionStrings": { "Db": "Host=db1,db2;Target Session Attributes=primary" } }""";
        var system = new SmallSystem()
            .AddProgram("desk", Setup, Query, "", "Npgsql")
            .AddFile("desk/appsettings.json", Settings)
            .AddProgram("till", Setup, Query, "", "Npgsql")
            .AddFile("till/appsettings.json", Settings)
            .AddLibrary("data", "public class Row;", isShared ? ["desk", "till"] : ["desk"]);

        Assert.Equal(
            warnings,
            (await system.ScanAsync()).Findings.Count(f => f is { RuleId: "SPOF2003", Level: FindingLevel.Warning })
        );
    }

    [Theory]
    [InlineData("", FindingLevel.Warning)]
    [InlineData("builder.Services.AddCompanyDefaults();", FindingLevel.Note)]
    [InlineData("builder.Services.AddServer();", null)]
    public async Task Sessions_are_shared_only_if_a_shared_cache_is_registered(string setup, FindingLevel? expected)
    {
        const string Types = """
            static class Stores
            {
                public static void AddRedisCache(this IServiceCollection services) => services.AddDistributedMemoryCache();
                public static void AddServer(this IServiceCollection services) => services.AddStackExchangeRedisCache(options => { });
            }
            """;
        var system = new SmallSystem().AddProgram(
            "desk",
            $"builder.Services.AddSession().AddRedisCache(); {setup}",
            """app.UseSession(); app.MapGet("/", (HttpContext context) => context.Session.GetString("cart"));""",
            Types,
            "Microsoft.Extensions.Caching.StackExchangeRedis"
        );

        Assert.Equal(expected, (await system.GetFindingAsync("SPOF4003"))?.Level);
    }

    private static SmallSystem CreateSystem(string setup, string routes) =>
        new SmallSystem()
            .AddProgram("desk", setup, routes + """app.MapGet("/", () => 1);""", Types)
            .Deploy("desk", 2, SmallSystem.FormatVariable("Stock__Enabled", "false"));
}
