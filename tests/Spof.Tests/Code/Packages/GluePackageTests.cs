using System.Text;
using Spof.Model.Json;

namespace Spof.Code.Tests.Packages;

/// <summary>A package that configures the host or uses its clients gives the same result as its source.</summary>
public sealed class GluePackageTests
{
    private const string Contracts = "public interface IMill { Task<string> GrindAsync(); Task<string> TryGrindAsync(); }";

    private const string Clients = """
        internal class Mill(HttpClient http) : IMill
        {
            public Task<string> GrindAsync() => http.GetStringAsync("/grind");
            public async Task<string> TryGrindAsync() { try { return await GrindAsync(); } catch { return "text of the package"; } }
        }

        public class Oven(HttpClient http) { public Task<string> BakeAsync() => http.GetStringAsync("/bake"); }

        public static class Setup
        {
            public static void AddOven(this IServiceCollection services) => services.AddHttpClient<Oven>();

            public static void AddMill(this IServiceCollection services, IConfiguration settings) =>
                services.AddHttpClient<IMill, Mill>(client => client.BaseAddress = new(settings["Mill:Url"]));
        }
        """;

    private const string AddMill = "builder.Services.AddMill(builder.Configuration);";

    private const string Routes = """
        app.MapGet("/grind", (IMill mill) => mill.GrindAsync());
        app.MapGet("/try", (IMill mill) => mill.TryGrindAsync());
        app.MapGet("/plain", () => 1);
        """;

    private const string OwnClient = """builder.Services.AddHttpClient("own"); builder.Services.AddPlatform();""";
    private const string OwnRoute =
        """app.MapGet("/", (IHttpClientFactory clients) => clients.CreateClient("own").GetStringAsync("/"));""";

    [Fact]
    public async Task A_client_behind_the_interface_of_another_package_is_reported_at_the_setup_call()
    {
        using var program = CreateProgramWithClients();

        var model = await program.ReadAsync();

        Assert.Equal("Hard Mill:Url", model.Describe("GET /grind"));
        Assert.Equal("Soft Mill:Url", model.Describe("GET /try"));
        Assert.Equal("local", model.Describe("GET /plain"));
        var finding = Assert.Single(model.Findings, candidate => candidate.RuleId == "SPOF3001");
        Assert.Equal($"Web/Program.cs:{PackagedProgram.SetupLine}", finding.Evidence[0].At.ToString());
        Assert.Contains("package 'Contoso.Clients'", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Decompiled_text_reaches_neither_the_result_nor_the_cache()
    {
        using var program = CreateProgramWithClients();
        var cache = program.Repository.Outside;

        var first = CodeModelJson.ToBytes(await program.ReadAsync(cache));
        var model = await program.ReadAsync(cache);

        Assert.Equal(first, CodeModelJson.ToBytes(model));
        Assert.NotEmpty(Directory.GetFiles(cache, "*EncryptedSources*"));
        var steps = model.Projects.SelectMany(p => p.Entries).SelectMany(entry => entry.Needs).SelectMany(need => need.Chain);
        var text = string.Concat([
            Encoding.UTF8.GetString(first),
            .. steps.Select(step => step.Text),
            .. Directory.GetFiles(cache).Select(File.ReadAllText),
        ]);
        Assert.Contains("Mill.GrindAsync in package Contoso.Clients", text, StringComparison.Ordinal);
        Assert.DoesNotContain("GetStringAsync(", text, StringComparison.Ordinal);
        Assert.DoesNotContain("text of the package", text, StringComparison.Ordinal);
        Assert.Equal(["Web/Program.cs"], steps.Select(step => step.At.Path).Distinct());
    }

    [Fact]
    public async Task A_cached_finding_moves_with_its_call()
    {
        using var program = CreateProgramWithClients();
        await program.ReadAsync(program.Repository.Outside);

        var model = await program.AddProgram("\n" + AddMill, Routes).ReadAsync(program.Repository.Outside);

        Assert.Equal(
            PackagedProgram.SetupLine + 1,
            model.Findings.Single(finding => finding.RuleId == "SPOF3001").Evidence[0].At.Line
        );
    }

    [Fact]
    public async Task Each_program_has_the_defaults_of_its_own_version()
    {
        const string Defaults = "services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());";
        using var program = new PackagedProgram()
            .AddPackage("Contoso.Platform", CreatePlatform(""), "1.0.0")
            .AddPackage("Contoso.Platform", CreatePlatform(Defaults), "2.0.0")
            .AddProgram(OwnClient, OwnRoute, "Old", "1.0.0")
            .AddProgram(OwnClient, OwnRoute, "New", "2.0.0");

        var model = await program.ReadAsync();

        Assert.Equal("code:Old", Assert.Single(model.Findings, finding => finding.RuleId == "SPOF3001").ProjectId);
    }

    [Theory]
    [InlineData("services.AddDataProtection();", true)]
    [InlineData("""services.AddDataProtection().PersistKeysToFileSystem(new(@"\\files\keys"));""", false)]
    public async Task The_key_store_of_a_package_protects_the_cookies_of_the_program(string setup, bool isReported)
    {
        using var program = new PackagedProgram()
            .AddPackage("Contoso.Platform", CreatePlatform(setup))
            .AddProgram("builder.Services.AddPlatform(); builder.Services.AddAuthentication().AddCookie();", "");

        var model = await program.ReadAsync();

        Assert.Equal(isReported, model.Findings.Any(finding => finding.RuleId == "SPOF4004"));
    }

    [Theory]
    [InlineData("app.UseQuota();", 0, "Hard Cache")]
    [InlineData("", 0, "local")]
    [InlineData("app.UseQuota();", 9000, "Unknown Cache")]
    [InlineData("app.UseMiddleware<Quota>();", 9000, "Unknown Cache")]
    [InlineData("app.EnforceQuota();", 9000, "Unknown Cache")]
    [InlineData("", 9000, "unknown")]
    public async Task The_middleware_and_hosted_services_of_a_package_make_calls_for_the_program(
        string pipeline,
        int padding,
        string expected
    )
    {
        // With enough fields, the package is too large to decompile.
        var fields = string.Concat(Enumerable.Range(0, padding).Select(index => $"public static int F{index};"));
        var source = $$"""
            public class Quota(RequestDelegate next, IDistributedCache cache)
            {
                public async Task InvokeAsync(HttpContext context) { await cache.GetStringAsync("count"); await next(context); }
            }

            internal class Warmup(IDistributedCache cache) : IHostedService
            {
                public Task StartAsync(System.Threading.CancellationToken token) => cache.RemoveAsync("count");
                public Task StopAsync(System.Threading.CancellationToken token) => Task.CompletedTask;
            }

            public static class Setup
            {
                {{fields}}
                public static void AddQuota(this IServiceCollection services) => services.AddHostedService<Warmup>();
                public static void UseQuota(this IApplicationBuilder app) => app.UseMiddleware<Quota>();
                public static void EnforceQuota(this IApplicationBuilder app) =>
                    app.Use((context, next) => new Quota(next, context.RequestServices.GetService<IDistributedCache>()).InvokeAsync(context));
            }
            """;
        const string Setup =
            """builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration["Cache"]).AddQuota();""";
        using var program = new PackagedProgram()
            .AddPackage("Contoso.Redis", source)
            .AddProgram(Setup, pipeline + """app.MapGet("/", () => 1);""");

        var model = await program.ReadAsync();

        Assert.Equal(expected, model.Describe("GET /"));
        Assert.EndsWith(" Cache", model.Describe("start-up"), StringComparison.Ordinal);
        Assert.Equal(padding > 0, model.Gaps.Any(gap => gap.Reason.Contains("too large", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("async Task RunAsync() => await Task.WhenAll(mill.GrindAsync(), mill.GrindAsync());", "Hard Mill:Url")]
    [InlineData("async Task RunAsync() => await Task.WhenAll((IEnumerable<Task>)[mill.GrindAsync()]);", "Hard Mill:Url")]
    [InlineData(
        "async Task RunAsync() => await Task.WhenAll((IEnumerable<Task>)[mill.GrindAsync(), mill.GrindAsync()]);",
        "Hard Mill:Url"
    )]
    [InlineData(
        "async Task RunAsync() => await Task.WhenAll((List<Task>)[mill.GrindAsync(), mill.GrindAsync()]);",
        "Hard Mill:Url"
    )]
    [InlineData("async Task RunAsync() { try { await mill.GrindAsync(); } catch { } }", "Soft Mill:Url")]
    [InlineData("async IAsyncEnumerable<string> RunAsync() { yield return await mill.GrindAsync(); }", "Hard Mill:Url")]
    [InlineData("async IAsyncEnumerable<long> RunAsync() { yield return (await mill.GrindAsync()).Length; }", "unknown")]
    public async Task A_package_with_only_domain_logic_uses_the_clients_that_it_receives(string method, string expected)
    {
        using var program = CreateProgramWithClients()
            .AddPackage("Contoso.Domain", $"public class Bakery(IMill mill) {{ public {method} }}")
            .AddProgram(AddMill, """app.MapGet("/", (IMill mill) => new Bakery(mill).RunAsync());""");

        Assert.Equal(expected, (await program.ReadAsync()).Describe("GET /"));
    }

    [Theory]
    [InlineData("builder.Services.AddTransient<IStartupFilter, Guard>();", "Hard guard.tideworks.com", "local")]
    [InlineData("builder.Configuration.Sources.Add(new Remote());", "local", "Hard settings.tideworks.com")]
    public async Task Startup_filters_and_configuration_providers_run(string setup, string route, string startup)
    {
        const string Source = """
            public class Guard : Microsoft.AspNetCore.Hosting.IStartupFilter
            {
                public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> rest) => app =>
                    rest(app.Use(async (context, next) => { await new HttpClient().GetStringAsync("https://guard.tideworks.com"); await next(context); }));
            }

            public class Remote : ConfigurationProvider, IConfigurationSource
            {
                public IConfigurationProvider Build(IConfigurationBuilder builder) => this;
                public override void Load() => Data["all"] = new HttpClient().GetStringAsync("https://settings.tideworks.com").Result;
            }
            """;
        using var program = new PackagedProgram()
            .AddPackage("Contoso.Hosting", Source)
            .AddProgram(setup, """app.MapGet("/", () => 1);""");

        var model = await program.ReadAsync();

        Assert.Equal((route, startup), (model.Describe("GET /"), model.Describe("start-up")));
    }

    [Theory]
    [InlineData("services.AddSingleton(provider => provider.GetService<IDistributedCache>().GetString(\"\"));", "local")]
    [InlineData("services.AddStackExchangeRedisCache(options => options.Configuration = \"cache\");", "unknown")]
    public async Task A_large_package_affects_other_routes_only_if_it_may_register_a_store(string setup, string expected)
    {
        var padding = string.Concat(Enumerable.Range(0, 9000).Select(index => $"public int F{index};"));
        using var program = new PackagedProgram()
            .AddPackage(
                "Contoso.Platform",
                CreatePlatform(setup + "services.AddSingleton<Large>();") + $"class Large {{ {padding} }}"
            )
            .AddProgram("builder.Services.AddPlatform();", """app.MapGet("/", () => 1);""");

        Assert.Equal(expected, (await program.ReadAsync()).Describe("GET /"));
    }

    [Fact]
    public async Task Routes_between_the_two_size_limits_are_a_gap()
    {
        // The unused class makes the higher limit apply to the search, and the lower one to the result.
        var padding = string.Concat(Enumerable.Range(0, 2000).Select(index => $"public static int F{index};"));
        var source = $$"""
            internal class Unused { public IDistributedCache Cache; }
            public static class Tides
            {
                {{padding}}
                public static void MapTides(this Microsoft.AspNetCore.Routing.IEndpointRouteBuilder app) =>
                    app.MapGet("/tides", (HttpClient http) => http.GetStringAsync("/"));
            }
            """;
        using var program = new PackagedProgram().AddPackage("Contoso.Api", source).AddProgram("", "app.MapTides();");

        Assert.Contains((await program.ReadAsync()).Gaps, gap => gap.Reason.Contains("too large", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_controller_of_a_package_is_a_route()
    {
        const string Controller = """
            using Microsoft.AspNetCore.Mvc;

            public class TidesController(HttpClient http) : ControllerBase
            {
                [HttpGet("tides")]
                public Task<string> Get() => http.GetStringAsync("https://api.tideworks.com/");
            }
            """;
        using var program = new PackagedProgram()
            .AddPackage("Contoso.Api", Controller)
            .AddProgram("builder.Services.AddControllers();", "app.MapControllers();");

        Assert.Equal("Hard api.tideworks.com", (await program.ReadAsync()).Describe("GET /tides"));
    }

    private static string CreatePlatform(string body) =>
        $$"""public static class Platform { public static void AddPlatform(this IServiceCollection services) { {{body}} } }""";

    private static PackagedProgram CreateProgramWithClients() =>
        new PackagedProgram()
            .AddPackage("Contoso.Contracts", Contracts)
            .AddPackage("Contoso.Clients", Clients)
            .AddProgram(AddMill, Routes);
}
