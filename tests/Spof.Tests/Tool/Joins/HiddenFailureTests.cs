using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Code that only looks harmless gives no all-clear.</summary>
public sealed class HiddenFailureTests
{
    private const string Call = """new HttpClient().GetStringAsync("https://api.postmarkapp.com")""";

    [Theory]
    [InlineData("await context.ForbidAsync();", DependencyStrength.Hard)]
    [InlineData("await Results.Problem().ExecuteAsync(context);", DependencyStrength.Hard)]
    [InlineData("await Results.Ok().ExecuteAsync(context);", DependencyStrength.Soft)]
    [InlineData("int.Parse(text);", DependencyStrength.Hard)]
    [InlineData("int.TryParse(text, out _);", DependencyStrength.Soft)]
    public async Task A_handler_can_fail_the_request(string handler, DependencyStrength expected) =>
        Assert.Equal(
            expected,
            await GetStrengthAsync(
                "",
                $$"""app.MapGet("/", async (HttpContext context) => { string text = null; try { await {{Call}}; } catch { {{handler}} } });"""
            )
        );

    [Theory]
    [InlineData("Items", DependencyStrength.Unknown)]
    [InlineData("Response.Headers", DependencyStrength.Soft)]
    public async Task A_route_may_require_what_middleware_has_failed_to_load(string target, DependencyStrength expected)
    {
        var routes = $$"""
            app.Use(async (context, next) => { try { context.{{target}}["tenant"] = await {{Call}}; } catch { } await next(); });
            app.MapGet("/", () => 1);
            """;

        Assert.Equal(expected, await GetStrengthAsync("", routes));
    }

    [Theory]
    [InlineData(
        $"""builder.Services.AddRateLimiter(o => o.AddPolicy("plan", context => System.Threading.RateLimiting.RateLimitPartition.GetNoLimiter({Call}.Result)));""",
        """app.MapGet("/", () => 1);""",
        ""
    )]
    [InlineData(
        $"static void Start(out Task task) => task = {Call};",
        """app.MapGet("/", async () => { Start(out var task); await task; });""",
        ""
    )]
    [InlineData(
        "builder.Services.AddScoped<Batch>();",
        """app.MapGet("/", (Batch batch) => 1);""",
        $$"""class Batch : IAsyncDisposable { public async ValueTask DisposeAsync() => await {{Call}}; }"""
    )]
    public async Task An_indirect_call_may_be_required(string setup, string route, string types) =>
        Assert.Equal(DependencyStrength.Unknown, await GetStrengthAsync(setup, route, types));

    [Theory]
    [InlineData("Singleton", """foreach (var line in File.ReadLines("all")) m[line] = line;""", "m[id] = text;", true)]
    [InlineData(
        "Singleton",
        """foreach (var line in File.ReadLines("all")) m[line] = line;""",
        """m[id] = text; File.AppendAllText("all", text);""",
        false
    )]
    [InlineData("Singleton", "", "if (m.ContainsKey(id)) return; m[id] = Missing.Hash(text);", true)]
    [InlineData("Singleton", "", "m.Add(id, Missing.Hash(text));", true)]
    [InlineData("Transient", "", "m[id] = text;", true)]
    [InlineData("Singleton", "", "if (folders.Add(id)) Directory.CreateDirectory(id);", false)]
    public async Task Data_that_is_never_saved_is_state(string lifetime, string load, string write, bool isState)
    {
        const string Routes = """
            app.MapPut("/", (Desk desk, string id, string text) => desk.Notes.Write(id, text));
            app.MapGet("/", (Desk desk, string id) => desk.Notes.Read(id));
            """;
        var types = $$"""
            class Desk(Notes notes) { public Notes Notes => notes; }
            class Notes
            {
                readonly Dictionary<string, string> m = [];
                readonly HashSet<string> folders = [];
                public Notes() { {{load}} }
                public void Write(string id, string text) { {{write}} }
                public string Read(string id) => m[id];
            }
            """;
        var system = new SmallSystem()
            .AddProgram("desk", $"builder.Services.AddSingleton<Desk>().Add{lifetime}<Notes>();", Routes, types)
            .Deploy("desk", 2);

        Assert.Equal(isState, await system.GetFindingAsync("SPOF4001") is not null);
    }

    [Fact]
    public async Task A_library_that_only_uses_the_keys_does_not_store_them()
    {
        const string Setup = "builder.Services.AddReverseProxy(); builder.Services.AddAuthentication().AddCookie();";
        var system = new SmallSystem().AddProgram("desk", Setup, """app.MapGet("/", () => 1);""", "", "Yarp.ReverseProxy");

        Assert.Equal(FindingLevel.Warning, (await system.GetFindingAsync("SPOF4004"))?.Level);
    }

    [Theory]
    [InlineData("""redis.GetSubscriber().Subscribe("news", (_, text) => hub.Clients.All.SendAsync(text));""", false)]
    [InlineData("""redis.GetSubscriber().Publish("news", "a"); hub.Clients.All.SendAsync("a");""", true)]
    public async Task A_relay_of_a_Redis_channel_is_a_backplane(string code, bool isReported)
    {
        var types =
            $$"""class News : Hub; class Relay(IConnectionMultiplexer redis, IHubContext<News> hub) { public void Start() { {{code}} } }""";
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddSignalR();", """app.MapHub<News>("/");""", types, "StackExchange.Redis")
            .AddUsings("desk", "Microsoft.AspNetCore.SignalR", "StackExchange.Redis");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF4005") is not null);
    }

    [Theory]
    [InlineData("http.AddStandardResilienceHandler();", false)]
    [InlineData("", true)]
    public async Task Generic_service_defaults_protect_clients_only_with_a_handler(string defaults, bool isReported)
    {
        var library = $$"""
            public static class Defaults
            {
                public static void AddServiceDefaults<T>(this T builder) where T : IHostApplicationBuilder =>
                    builder.Services.ConfigureHttpClientDefaults(http => { {{defaults}} });
            }
            """;
        var system = new SmallSystem()
            .AddProgram("shared", "", "", "", "Microsoft.Extensions.Http.Resilience")
            .AddFile("shared/Program.cs", library)
            .AddFile(
                "shared/Directory.Build.targets",
                "<Project><PropertyGroup><OutputType>Library</OutputType></PropertyGroup></Project>"
            )
            .AddProgram(
                "desk",
                "builder.AddServiceDefaults(); builder.Services.AddHttpClient<Mill>();",
                """app.MapGet("/", (Mill mill) => mill.GetAsync());""",
                """class Mill(HttpClient http) { public Task GetAsync() => http.GetStringAsync("/"); }"""
            )
            .AddFile(
                "desk/Directory.Build.props",
                "<Project><ItemGroup><ProjectReference Include='../shared/shared.csproj' /></ItemGroup></Project>"
            );

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF3001") is not null);
    }

    [Theory]
    [InlineData("reply.Errors.Add(error.Message);", DependencyStrength.Unknown)]
    [InlineData("""reply.Report("No mail");""", DependencyStrength.Unknown)]
    [InlineData("reply.Code = 502;", DependencyStrength.Unknown)]
    [InlineData("reply.Code = 1;", DependencyStrength.Soft)]
    [InlineData("reply.Report(id);", DependencyStrength.Soft)]
    [InlineData("reply.Log(error.Message);", DependencyStrength.Soft)]
    public async Task A_handler_may_report_the_failure_through_another_object(string handler, DependencyStrength expected)
    {
        const string Reply = """
            class Reply
            {
                public int Code;
                public List<string> Errors = [];
                public void Report(string text) => Errors.Add(text);
                public void Log(string text) => Console.WriteLine(text);
            }
            """;
        var route =
            $$"""app.MapGet("/", async (Reply reply, string id) => { try { await {{Call}}; } catch (Exception error) { {{handler}} } });""";

        Assert.Equal(expected, await GetStrengthAsync("builder.Services.AddScoped<Reply>();", route, Reply));
    }

    [Theory]
    [InlineData("text", DependencyStrength.Unknown)]
    [InlineData("id", DependencyStrength.Soft)]
    public async Task A_missing_package_may_reject_the_missing_result(string argument, DependencyStrength expected)
    {
        var route = $$"""
            app.MapGet("/", async (string id) =>
            {
                string text = null;
                try { text = await {{Call}}; } catch { }
                Guard.Against.Null({{argument}});
            });
            """;

        Assert.Equal(expected, await GetStrengthAsync("", route));
    }

    [Theory]
    [InlineData("builder.Services.AddKeys();", false)]
    [InlineData("", true)]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();",
        true
    )]
    public async Task Keys_are_stored_only_by_code_that_runs_in_production(string setup, bool isReported)
    {
        const string Keys = """

            static class Keys
            {
                public static void AddKeys(this IServiceCollection services) =>
                    services.AddDataProtection().PersistKeysToStackExchangeRedis(null);
            }
            """;
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                "builder.Services.AddAuthentication().AddCookie();\n" + setup,
                """app.MapGet("/", () => 1);""",
                Keys
            )
            .AddUsings("desk", "Microsoft.AspNetCore.DataProtection");

        Assert.Equal(isReported, await system.GetFindingAsync("SPOF4004") is { Level: FindingLevel.Warning });
    }

    [Fact]
    public async Task A_library_that_references_a_program_does_not_decide_its_keys()
    {
        const string Project = """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup><ProjectReference Include="../desk/desk.csproj" /></ItemGroup>
            </Project>
            """;
        var system = new SmallSystem()
            .AddProgram("desk", "builder.Services.AddAuthentication().AddCookie();", """app.MapGet("/", () => 1);""")
            .AddFile("driver/driver.csproj", Project)
            .AddFile("driver/Browser.cs", "class Browser { void AddCookie() { } }");

        Assert.NotNull(await system.GetFindingAsync("SPOF4004"));
    }

    [Fact]
    public async Task A_WebJob_is_a_worker()
    {
        const string Project = """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><OutputType>Exe</OutputType></PropertyGroup>
              <ItemGroup><PackageReference Include="Microsoft.Azure.WebJobs.Host.Storage" Version="5.0.2" /></ItemGroup>
            </Project>
            """;
        var assessment = await new SmallSystem()
            .AddFile("job/job.csproj", Project)
            .AddFile("job/Program.cs", "return;")
            .ScanAsync();

        Assert.Equal(ProjectKind.Worker, assessment.System.Projects[0].Kind);
    }

    private static async Task<DependencyStrength> GetStrengthAsync(string setup, string routes, string types = "")
    {
        var assessment = await new SmallSystem()
            .AddProgram("desk", setup, routes, types)
            .AddUsings("desk", "Microsoft.AspNetCore.Authentication")
            .ScanAsync();
        return assessment.System.Projects[0].Entries.Single(entry => entry.Name == "GET /").Needs.Max(need => need.Level);
    }
}
