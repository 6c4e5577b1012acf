using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystemParts;

namespace Spof.Tool.Tests.Joins;

/// <summary>A call into a missing package is neither required nor absent, and affects only its own routes.</summary>
public sealed class MissingPackageTests
{
    [Theory]
    [InlineData("Acme", """async (Graph graph) => await graph.Users["a"].Get()""", true)]
    [InlineData("Acme", "(ILedger ledger) => ledger.Count()", true)]
    [InlineData("Acme", """() => new Ledger(app.Configuration["Ledger"]).Count()""", true)]
    [InlineData("Acme", """() => Ledger.Connect("ledger:7000").Count()""", true)]
    [InlineData("Acme", "() => Ledger.Count()", true)]
    [InlineData("Acme", "(ILedger ledger) => ledger[1]", true)]
    [InlineData("Acme", "(ILedger ledger) => Task.WhenAll(new[] { 1 }.Select(ledger.GetAsync))", true)]
    [InlineData("Acme", "() => 1).AddEndpointFilter<TenantFilter>(", true)]
    [InlineData("Acme", "() => Legacy.Ledger.Count()", true)]
    [InlineData("Acme", "() => new Ledger().Count()", true)]
    [InlineData("System.Linq", "() => new Ledger().Rows.Where(row => row.IsOpen).AsAsyncEnumerable()", true)]
    [InlineData("MediatR", "(ISender sender, string text) => sender.Send(text.Adapt<Acme.GetOrders>())", true)]
    [InlineData("Acme", "() => new Money(1).Amount", false)]
    [InlineData("MediatR", "(ISender sender) => sender.Send(new Acme.GetOrders())", true)]
    [InlineData("Acme", "(IMapper mapper) => mapper.Map<string>(1)", false)]
    [InlineData("Sentry", "(IHub hub) => hub.FlushAsync()", false)]
    public async Task A_call_into_a_missing_package_is_unknown(string package, string handler, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", $"""app.MapGet("/", {handler});""", "", package + "@0.0.1")
            .AddUsings("desk", package);

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("Acme", true)]
    [InlineData("Serilog", false)]
    public async Task The_setup_of_a_missing_package_may_add_startup_work_and_health_checks(string package, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.Add{package}();", Plain + """app.MapHealthChecks("/health");""")
            .AddUsings("desk", package);

        var entries = (await system.ScanAsync()).System.Projects[0].Entries.Where(entry => !entry.Unknowns.IsEmpty);

        Assert.Equal(isUnknown ? [EntryKind.Startup, EntryKind.Health] : [], entries.Select(entry => entry.Kind));
    }

    [Fact]
    public async Task A_missing_client_does_not_belong_to_another_vendor_of_its_file()
    {
        const string Route = """app.MapGet("/", (IVaultClient vault) => vault.Secrets.ReadAsync("door"));""";

        var route = await GetRootRouteAsync(
            new SmallSystem().AddProgram("desk", "", Route, "", "SendGrid").AddUsings("desk", "SendGrid", "Acme")
        );

        Assert.Equal((0, 1), (route.Needs.Length, route.Unknowns.Length));
    }

    [Fact]
    public async Task A_package_can_bind_the_address_of_a_client_but_does_not_call_that_client()
    {
        const string Setup = """
            builder.Services.AddSettings<MailOptions>(builder.Configuration.GetSection("Post"));
            builder.Services.AddHttpClient<Mail>((services, http) => http.BaseAddress = new(services.GetRequiredService<MailOptions>().Url));
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                Setup,
                MailRoute + """app.MapGet("/log", (ILog log) => log.WriteAsync());""",
                MailClient + "class MailOptions { public string Url { get; set; } }",
                "Acme"
            )
            .Deploy("desk", 2, SmallSystem.FormatVariable("Post__Url", "https://api.postmarkapp.com"));

        var vendor = Assert.Single(await system.GetSinglePointsAsync());

        Assert.Equal(["GET /mail"], vendor.Services.Single().Routes);
        Assert.Empty(vendor.MayBeDown);
    }

    [Fact]
    public async Task A_worker_that_only_logs_the_failure_of_a_missing_package_may_require_its_server()
    {
        const string Worker = """
            class Grinder : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    try { await new Acme.Chute().ListenAsync(stop); } catch (Exception error) { Console.WriteLine(error); }
                }
            }
            """;
        var assessment = await new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHostedService<Grinder>();", Plain, Worker, "Acme")
            .ScanAsync();

        Assert.NotEmpty(assessment.System.Projects[0].Entries.Single(entry => entry.Kind == EntryKind.Background).Unknowns);
    }

    [Theory]
    [InlineData("app.UseTenants();", true)]
    [InlineData("app.UseSwaggerUI();", false)]
    public async Task The_middleware_of_a_missing_package_may_make_calls(string middleware, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", "", middleware + """app.MapGet("/", () => 1);""")
            .AddUsings("desk", "Acme");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Fact]
    public async Task A_returned_query_that_cannot_be_resolved_is_no_all_clear()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<Db>(o => o.UseNpgsql("Host=db"));""",
                """app.MapGet("/", (Db db) => Results.Ok(db.Rows.OrderBy(row => row.Id)));""",
                "record Row(int Id); class Db : DbContext { public DbSet<Row> Rows { get; set; } }",
                "Acme.Data"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore");

        Assert.Contains(
            "may run later",
            Assert.Single((await GetRootRouteAsync(system)).Unknowns).Reason,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("builder.Services.AddLedger();", "ILedger", true)]
    [InlineData("builder.Services.AddLedger();", "IMapper", false)]
    [InlineData("", "ILedger", false)]
    public async Task A_missing_package_may_make_calls_when_it_creates_a_service(string setup, string service, bool isUnknown)
    {
        var type = $$"""public class Desk({{service}} unused) : ControllerBase { [HttpGet("/")] public int Get() => 1; }""";
        var system = new SmallSystem()
            .AddProgram("desk", setup, "app.MapControllers();", type)
            .AddUsings("desk", "Acme", "Microsoft.AspNetCore.Mvc");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("Acme", true)]
    [InlineData("Swashbuckle.AspNetCore.Annotations", false)]
    public async Task An_attribute_of_a_missing_package_may_be_a_filter(string package, bool isUnknown)
    {
        const string Type = """public class Desk : ControllerBase { [HttpGet("/"), Licensed] public int Get() => 1; }""";
        var system = new SmallSystem()
            .AddProgram("desk", "", "app.MapControllers();", Type)
            .AddUsings("desk", package, "Microsoft.AspNetCore.Mvc");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("ledger:7000", true)]
    [InlineData("euro", false)]
    public async Task A_property_of_a_missing_client_with_an_address_is_unknown(string argument, bool isUnknown)
    {
        var system = new SmallSystem()
            .AddProgram("desk", $"""var ledger = Ledger.Open("{argument}");""", """app.MapGet("/", () => ledger.IsOpen);""")
            .AddUsings("desk", "Acme");

        Assert.Equal(isUnknown, !(await GetRootRouteAsync(system)).Unknowns.IsEmpty);
    }

    [Theory]
    [InlineData("FireAndForget", DependencyStrength.Soft)]
    [InlineData("None", DependencyStrength.Hard)]
    public async Task The_flag_of_a_missing_client_package_still_counts(string flag, DependencyStrength expected)
    {
        const string Setup = """builder.Services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect("cache"));""";
        var route =
            $"""app.MapGet("/", async (IConnectionMultiplexer r) => await r.GetDatabase().KeyDeleteAsync("a", CommandFlags.{flag}));""";
        var system = new SmallSystem().AddProgram("desk", Setup, route).AddUsings("desk", "StackExchange.Redis");

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Fact]
    public async Task A_stream_of_a_missing_package_is_not_optional()
    {
        const string Route =
            """app.MapGet("/", async (ILedger ledger) => { await foreach (var row in ledger.ReadAsync()) { } });""";

        var route = await GetRootRouteAsync(new SmallSystem().AddProgram("desk", "", Route).AddUsings("desk", "Acme"));

        Assert.NotEmpty(route.GetUnresolvedWork());
    }

    [Fact]
    public async Task A_handled_call_into_a_missing_package_is_an_optional_unknown()
    {
        const string Route = """app.MapGet("/", async (ILedger ledger) => { try { await ledger.AddAsync(); } catch { } });""";

        var route = await GetRootRouteAsync(new SmallSystem().AddProgram("desk", "", Route).AddUsings("desk", "Acme"));

        Assert.Equal(UnknownFact.OptionalCallSubject, Assert.Single(route.Unknowns).What);
        Assert.Empty(route.GetUnresolvedWork());
    }

    [Theory]
    [InlineData("Guard.Create().RunAsync", DependencyStrength.Unknown)]
    [InlineData("Guard.Create().ExecuteAsync", DependencyStrength.Unknown)]
    [InlineData("Task.Run", DependencyStrength.Hard)]
    public async Task A_missing_package_may_handle_the_failure_of_its_callback(string method, DependencyStrength expected)
    {
        var route = $"""app.MapGet("/", async (Mail mail) => await {method}(() => mail.SendAsync()));""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddHttpClient<Mail>();", route, MailClient)
            .AddUsings("desk", "Acme");

        Assert.Equal(expected, Assert.Single((await GetRootRouteAsync(system)).Needs).Level);
    }

    [Fact]
    public async Task A_consumer_with_unresolved_calls_is_not_down_with_the_routes()
    {
        const string Setup = """
            builder.Services.AddAcmeTransport();
            builder.Services.AddMassTransit(bus => bus.AddConsumer<Stamps>());
            builder.Services.AddHttpClient<Mail>(http => http.BaseAddress = new("https://api.postmarkapp.com"));
            """;
        const string Consumer =
            "record Letter; class Stamps : IConsumer<Letter> { public Task Consume(ConsumeContext<Letter> letter) => Task.CompletedTask; }";
        var assessment = await new SmallSystem()
            .AddProgram("desk", Setup, MailRoute, MailClient + Consumer, "MassTransit")
            .AddUsings("desk", "Acme", "MassTransit")
            .Deploy("desk", 2)
            .ScanAsync();

        var consumer = assessment.System.Projects[0].Entries.Single(entry => entry.Kind == EntryKind.Consumer);
        var vendor = assessment.Findings.Single(finding => finding is { RuleId: "SPOF7001", NodeName: "api.postmarkapp.com" });

        Assert.NotEmpty(consumer.Unknowns);
        Assert.Equal(["GET /mail"], vendor.Services.Single().Routes);
    }

    [Fact]
    public async Task A_missing_package_may_load_settings_at_startup()
    {
        var system = new SmallSystem().AddProgram("desk", "builder.Configuration.AddLedger();", Plain).AddUsings("desk", "Acme");

        var entries = (await system.ScanAsync()).System.Projects[0].Entries;

        Assert.Equal(EntryKind.Startup, Assert.Single(entries, entry => !entry.Unknowns.IsEmpty).Kind);
    }

    [Fact]
    public async Task The_middleware_of_a_missing_package_does_not_call_an_unused_client()
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddHttpClient<Mail>();",
                "app.UseTenants();" + Plain,
                MailClient + "class Unused(Mail mail) { Task Run() => mail.SendAsync(); }"
            )
            .AddUsings("desk", "Acme");

        Assert.Equal(FindingLevel.Note, (await system.GetFindingAsync("SPOF3001"))!.Level);
    }

    [Theory]
    [InlineData("async void Send() => await Acme.Chute.SendAsync();", "ledger.Send();", true)]
    [InlineData("async void Send() { try { await Acme.Chute.SendAsync(); } catch { } }", "ledger.Send();", false)]
    [InlineData(
        "async Task<bool> Send() { try { await Acme.Chute.SendAsync(); return true; } catch { return false; } }",
        "return await ledger.Send();",
        true
    )]
    public async Task A_call_into_a_missing_package_is_optional_only_if_its_failure_has_no_effect(
        string method,
        string call,
        bool mayFail
    )
    {
        var route = $$"""app.MapGet("/", async () => { var ledger = new Ledger(); {{call}} });""";
        var system = new SmallSystem().AddProgram("desk", "", route, $$"""class Ledger { public {{method}} }""", "Acme");

        Assert.Equal(mayFail, (await GetRootRouteAsync(system)).GetUnresolvedWork().Any());
    }

    [Theory]
    [InlineData("new Acme.Chute().ListenAsync(stop)", true)]
    [InlineData("""new HttpClient().GetStringAsync("https://api.stripe.com")""", false)]
    public async Task The_work_that_a_missing_package_receives_may_wait_in_a_queue(string work, bool mayWait)
    {
        var program = $$"""
            Host.CreateDefaultBuilder().ConfigureServices(services => services.AddHostedService<Grinder>()).Build().Run();
            class Grinder : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop) => await {{work}};
            }
            """;
        const string Deployment = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: mill }
            spec: { template: { spec: { containers: [{ name: main, image: mill }] } } }
            """;
        var assessment = await new SmallSystem()
            .AddProgram("desk", "", Plain)
            .Deploy("desk", 2)
            .AddProgram("mill", "", "", "", "Acme")
            .AddFile("mill/Program.cs", program)
            .AddFile("k8s/mill.yaml", Deployment)
            .ScanAsync();

        var finding = assessment.Findings.Single(finding => finding is { RuleId: "SPOF7001", NodeName: "mill" });

        Assert.Equal(
            mayWait,
            finding.LevelReasons.Any(reason => reason.Contains("may wait in a queue", StringComparison.Ordinal))
        );
    }
}
