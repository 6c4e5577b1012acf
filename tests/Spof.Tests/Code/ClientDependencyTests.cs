using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests how clients in C# files become dependencies of the model.</summary>
public sealed class ClientDependencyTests
{
    private const string Web =
        """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>""";

    private static async Task<CodeDependency[]> Read(string program, string more = "", string project = Web)
    {
        using var repository = new Repository()
            .AddFile("src/Shop/Shop.csproj", project)
            .AddFile("src/Shop/Program.cs", program)
            .AddFile("src/Shop/More.cs", more);
        return (await repository.ReadAsync()).ResolveDependencies();
    }

    [Fact]
    public async Task A_second_provider_called_in_the_catch_block_of_the_first_is_an_alternative()
    {
        var dependencies = await Read(
            """
            var http = new HttpClient();
            var app = WebApplication.Create(args);
            app.MapPost("/pay", async () =>
            {
                try { return (await http.PostAsync("https://api.stripe.com/v1/charges", null)).EnsureSuccessStatusCode().ToString(); }
                catch (HttpRequestException) { return (await http.PostAsync("https://api.adyen.com/v1/payments", null)).EnsureSuccessStatusCode().ToString(); }
            });
            app.Run();
            """
        );
        var first = Assert.Single(dependencies, d => d.Address.Endpoints[0].Host == "api.stripe.com");
        var second = Assert.Single(dependencies, d => d.Address.Endpoints[0].Host == "api.adyen.com");
        Assert.Equal((DependencyStrength.Soft, DependencyStrength.Hard), (first.Strength, second.Strength));
        Assert.Equal([first.Id], second.AlternativeTo);
        Assert.Empty(first.AlternativeTo);
    }

    [Theory]
    [InlineData(
        "class Rates { public Task<string> Today(HttpClient http) => http.GetStringAsync(\"https://api.acme.com/today\"); }",
        "code:Shop/Rates"
    )]
    [InlineData(
        "class Rates(HttpClient http) { public Task<string> Today() => http.GetStringAsync(\"https://api.acme.com/today\"); }",
        "code:Shop/Rates"
    )]
    [InlineData(
        "static class Rates { public static Task<string> Today(this HttpClient http) => http.GetStringAsync(\"https://api.acme.com/today\"); public static Task<string> Now() => new HttpClient().Today(); }",
        "code:Shop/Rates"
    )]
    [InlineData(
        "static class Rates { public static void Map(WebApplication app) => app.MapGet(\"/\", (HttpClient http) => http.GetStringAsync(\"https://api.acme.com/today\")); }",
        "code:Shop/Rates"
    )]
    public async Task An_absolute_URL_called_on_an_injected_client_is_a_dependency(string code, string id)
    {
        var dependency = Assert.Single(await Read("WebApplication.Create(args).Run();", code));
        Assert.Equal(
            (id, "api.acme.com", TechnologyIds.Http),
            (dependency.Id, Assert.Single(dependency.Address.Endpoints).Host, dependency.Technology)
        );
        Assert.Null(dependency.Address.UnknownReason);
    }

    [Fact]
    public async Task A_relative_path_called_on_an_injected_client_names_no_host() =>
        Assert.Empty(
            await Read(
                "WebApplication.Create(args).Run();",
                "class Rates { public Task<string> Today(HttpClient http) => http.GetStringAsync(\"/today\"); }"
            )
        );

    [Fact]
    public async Task Two_hosts_called_on_one_injected_client_are_two_dependencies() =>
        Assert.Equal(["api.acme.com", "api.other.com"], (
                await Read(
                    "WebApplication.Create(args).Run();",
                    """
                    class Rates
                    {
                        public Task<string> Today(HttpClient http) => http.GetStringAsync("https://api.acme.com/today");
                        public Task<string> Past(HttpClient http) => http.GetStringAsync("https://api.other.com/past");
                    }
                    """
                )
            ).Select(d => d.Address.Endpoints[0].Host).Order());

    private const string Clients = """
        public class Stripe(HttpClient http) { public async Task Charge() => (await http.PostAsync("v1", null)).EnsureSuccessStatusCode(); }
        public class Adyen(HttpClient http) { public async Task Charge() => (await http.PostAsync("v1", null)).EnsureSuccessStatusCode(); }
        """;

    private static Task<CodeDependency[]> ReadClients(string checkout) =>
        Read(
            """
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient<Stripe>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
            builder.Services.AddHttpClient<Adyen>(c => c.BaseAddress = new Uri("https://api.adyen.com"));
            builder.Services.AddScoped<Checkout>();
            var app = builder.Build();
            app.MapPost("/pay", (Checkout checkout) => checkout.Pay());
            app.Run();
            """,
            Clients + checkout
        );

    [Fact]
    public async Task A_typed_fallback_client_is_an_alternative_unless_it_is_also_required_elsewhere()
    {
        var pair = await ReadClients(
            "class Checkout(Stripe a, Adyen b) { public async Task Pay() { try { await a.Charge(); } catch { await b.Charge(); } } }"
        );
        Assert.Equal(
            [("code:Shop/Adyen", DependencyStrength.Hard, "code:Shop/Stripe"), ("code:Shop/Stripe", DependencyStrength.Soft, "")],
            pair.Select(d => (d.Id, d.Strength, string.Join(',', d.AlternativeTo)))
        );

        var both = await ReadClients(
            """
            class Checkout(Stripe a, Adyen b) { public async Task Pay() { try { await a.Charge(); } catch { await b.Charge(); } await b.Charge(); } }
            """
        );
        Assert.Equal(
            [("code:Shop/Adyen", DependencyStrength.Hard, ""), ("code:Shop/Stripe", DependencyStrength.Soft, "")],
            both.Select(d => (d.Id, d.Strength, string.Join(',', d.AlternativeTo)))
        );
    }

    [Fact]
    public async Task A_retry_on_the_same_client_stays_a_hard_dependency()
    {
        var dependencies = await ReadClients(
            "class Checkout(Stripe a, Adyen b) { public async Task Pay() { try { await a.Charge(); } catch { await a.Charge(); } await b.Charge(); } }"
        );
        Assert.Equal(2, dependencies.Count());
        Assert.All(dependencies, d =>
            Assert.Equal((DependencyStrength.Hard, ""), (d.Strength, string.Join(',', d.AlternativeTo)))
        );
    }

    [Fact]
    public async Task A_call_that_follows_only_an_unrelated_failure_is_soft()
    {
        var dependency = Assert.Single(
            await Read(
                """
                var http = new HttpClient();
                var app = WebApplication.Create(args);
                app.MapGet("/rates", async () =>
                {
                    try { return await File.ReadAllTextAsync("rates"); }
                    catch (Exception) { return await http.GetStringAsync("https://api.stripe.com/v1/rates"); }
                });
                app.Run();
                """
            )
        );
        Assert.Equal(DependencyStrength.Soft, dependency.Strength);
    }

    [Fact]
    public async Task The_evidence_of_a_shared_client_starts_with_the_line_that_names_the_host()
    {
        var dependencies = await Read(
            """
            var app = WebApplication.Create(args);
            app.MapGet("/rates", () => Shared.Rates());
            app.Run();
            """,
            """
            public static class Shared
            {
                private const string Bank = "https://api.nbp.pl/rates";
                private static readonly HttpClient Http = new();
                public static async Task<string> Rates() => await Http.GetStringAsync("https://api.stripe.com/v1/rates") + await Http.GetStringAsync(Bank);
            }
            """
        );
        var lines = dependencies.ToDictionary(d => d.Address.Endpoints[0].Host, d => d.Evidence.Select(e => e.At.Line).ToArray());
        Assert.Equal([5, 4], lines["api.stripe.com"]);
        Assert.Equal([3, 5, 4], lines["api.nbp.pl"]);
    }

    [Theory]
    [InlineData(
        "protected override async Task ExecuteAsync(CancellationToken token) => await Load(); private async Task Load() => await Http.GetStringAsync(\"https://api.nbp.pl/rates\");",
        "",
        UsagePhases.Background
    )]
    [InlineData(
        "protected override Task ExecuteAsync(CancellationToken token) => Task.CompletedTask; public override async Task StartAsync(CancellationToken token) => await Http.GetStringAsync(\"https://api.nbp.pl/rates\");",
        "",
        UsagePhases.Startup
    )]
    [InlineData(
        "protected override Task ExecuteAsync(CancellationToken token) => Load(); public async Task Load() => await Http.GetStringAsync(\"https://api.nbp.pl/rates\");",
        "app.MapGet(\"/\", (Poller p) => p.Load());",
        UsagePhases.Background | UsagePhases.Request
    )]
    [InlineData(
        "protected override async Task ExecuteAsync(CancellationToken token) => await Http.GetStringAsync(\"https://api.nbp.pl/rates\"); public static readonly HttpClient Http2 = Http;",
        "app.MapGet(\"/\", () => Poller.Http.GetStringAsync(\"https://api.nbp.pl/rates\"));",
        UsagePhases.Background | UsagePhases.Request
    )]
    public async Task Calls_inside_a_hosted_service_are_background_work(string members, string endpoint, UsagePhases phase)
    {
        var dependency = Assert.Single(
            await Read(
                $$"""
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHostedService<Poller>();
                var app = builder.Build();
                {{endpoint}}
                app.Run();
                """,
                $$"""
                public class Poller : BackgroundService
                {
                    public static readonly HttpClient Http = new();
                    {{members}}
                }
                """
            )
        );
        Assert.Equal((DependencyStrength.Hard, phase), (dependency.Strength, dependency.Phase));
    }

    private const string Registrations = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com"));
        builder.Services.AddHttpClient<IPay, Adyen>(c => c.BaseAddress = new Uri("https://api.adyen.com"));
        var app = builder.Build();
        """;

    private const string Adyen = """
        public interface IPay { Task Charge(); }
        public class Adyen(HttpClient http, ILogger<Adyen> log) : IPay { public async Task Charge() => await http.PostAsync("v1", null); }
        """;

    private static async Task<Dictionary<string, DependencyStrength>> GetStrengths(string use, string more = "") =>
        (await Read(Registrations + "\n" + use + "\napp.Run();", Adyen + more)).ToDictionary(d => d.Name, d => d.Strength);

    [Fact]
    public async Task A_registered_client_that_nothing_uses_is_not_a_hard_dependency()
    {
        var dependencies = await Read(Registrations + "\napp.Run();", Adyen);
        Assert.Equal(["Adyen", "stripe"], dependencies.Select(d => d.Name == "IPay" ? "Adyen" : d.Name).Order());
        Assert.All(dependencies, d =>
            Assert.Equal(d.Name == "IPay" ? DependencyStrength.Soft : DependencyStrength.Unknown, d.Strength)
        );
    }

    [Theory]
    [InlineData("app.MapPost(\"/\", async (IPay pay) => await pay.Charge());", "")]
    [InlineData("app.MapPost(\"/\", async (IServiceProvider p) => await p.GetRequiredService<IPay>().Charge());", "")]
    [InlineData(
        "app.MapPost(\"/\", (IPay pay) => new Checkout(pay).Pay());",
        "class Checkout(IPay pay) { public Task Pay() => pay.Charge(); }"
    )]
    public async Task A_typed_client_that_a_route_calls_is_a_hard_dependency(string use, string more)
    {
        var strengths = await GetStrengths(use, more);
        Assert.Equal(DependencyStrength.Hard, strengths["IPay"]);
        Assert.Equal(DependencyStrength.Unknown, strengths["stripe"]);
    }

    [Theory]
    [InlineData("app.MapPost(\"/\", async (IHttpClientFactory f) => await f.CreateClient(\"stripe\").GetStringAsync(\"v1\"));")]
    [InlineData(
        "app.MapPost(\"/{name}\", async (IHttpClientFactory f, string name) => await f.CreateClient(name).GetStringAsync(\"v1\"));"
    )]
    public async Task A_named_client_that_is_or_may_be_created_is_not_optional(string use) =>
        Assert.NotEqual(DependencyStrength.Soft, (await GetStrengths(use))["stripe"]);

    [Fact]
    public async Task Use_in_another_project_of_the_same_process_counts()
    {
        const string Library =
            """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup><ItemGroup><FrameworkReference Include="Microsoft.AspNetCore.App" /></ItemGroup></Project>""";
        using var repository = new Repository()
            .AddFile("Clients/Clients.csproj", Library)
            .AddFile(
                "Clients/Registrations.cs",
                """
                using Microsoft.Extensions.DependencyInjection;
                namespace Clients;
                public class Stripe(HttpClient http) { public async Task Charge() => await http.PostAsync("v1", null); }
                public class Adyen(HttpClient http) { public async Task Charge() => await http.PostAsync("v1", null); }
                public static class Registrations
                {
                    public static void Add(IServiceCollection services)
                    {
                        services.AddHttpClient<Stripe>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
                        services.AddHttpClient<Adyen>(c => c.BaseAddress = new Uri("https://api.adyen.com"));
                        services.AddHttpClient("mollie", c => c.BaseAddress = new Uri("https://api.mollie.com"));
                    }
                }
                """
            )
            .AddFile("Work/Work.csproj", Library)
            .AddFile(
                "Work/Refund.cs",
                "public class Refund(IHttpClientFactory factory) { public Task Pay() => factory.CreateClient(\"mollie\").GetStringAsync(\"v1\"); }"
            )
            .AddFile(
                "Shop/Shop.csproj",
                Web.Replace(
                    "</Project>",
                    """<ItemGroup><ProjectReference Include="..\Clients\Clients.csproj" /><ProjectReference Include="..\Work\Work.csproj" /></ItemGroup></Project>""",
                    StringComparison.Ordinal
                )
            )
            .AddFile(
                "Shop/Program.cs",
                """
                var builder = WebApplication.CreateBuilder(args);
                Clients.Registrations.Add(builder.Services);
                var app = builder.Build();
                app.MapPost("/", async (Clients.Stripe stripe) => await stripe.Charge());
                app.MapPost("/refund", (IHttpClientFactory factory) => new Refund(factory).Pay());
                app.Run();
                """
            );
        var clients = (await repository.ReadAsync()).ResolveDependencies("code:Shop");
        Assert.All(clients, d => Assert.StartsWith("code:Shop/", d.Id, StringComparison.Ordinal));
        Assert.Equal(
            [("Adyen", DependencyStrength.Soft), ("Stripe", DependencyStrength.Hard), ("mollie", DependencyStrength.Hard)],
            clients.Select(d => (d.Name, d.Strength)).OrderBy(d => d.Name, StringComparer.Ordinal)
        );
    }

    private static Task<CodeDependency[]> ReadHedged(
        string routing,
        string charge = "(await http.PostAsync(\"v1\", null)).EnsureSuccessStatusCode()"
    ) =>
        Read(
            $$"""
            using Microsoft.Extensions.Http.Resilience;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient<Stripe>(c => c.BaseAddress = new Uri("https://api.stripe.com")).AddStandardHedgingHandler({{routing}});
            var app = builder.Build();
            app.MapGet("/", (Stripe s) => s.Charge());
            app.Run();
            class Stripe(HttpClient http) { public async Task Charge() { {{charge}}; } }
            """,
            project: Web.Replace(
                "</Project>",
                """<ItemGroup><PackageReference Include="Microsoft.Extensions.Http.Resilience" Version="10.0.0" /></ItemGroup></Project>""",
                StringComparison.Ordinal
            )
        );

    private const string TwoVendors = """
        r => r.ConfigureOrderedGroups(o =>
        {
            o.Groups.Add(new() { Endpoints = { new() { Uri = new Uri("https://api.stripe.com") } } });
            o.Groups.Add(new() { Endpoints = { new() { Uri = new Uri(builder.Configuration["Payments:Second"]!) } } });
        })
        """;

    [Theory]
    [InlineData("Ordered")]
    [InlineData("Weighted")]
    public async Task Hedging_over_two_hosts_requires_one_of_them(string groups)
    {
        var dependencies = await ReadHedged(TwoVendors.Replace("Ordered", groups, StringComparison.Ordinal));
        var first = Assert.Single(dependencies, d => d.Address.Endpoints is [{ Host: "api.stripe.com" }]);
        var second = Assert.Single(dependencies, d => d.Address.Key == "Payments:Second");
        Assert.Equal(2, dependencies.Length);
        Assert.Equal((DependencyStrength.Soft, DependencyStrength.Hard), (first.Strength, second.Strength));
        Assert.Equal([first.Id], second.AlternativeTo);
        Assert.True(second.Resilience.HasHedging);
    }

    [Fact]
    public async Task Hedging_over_unknown_hosts_has_an_unknown_strength()
    {
        var dependency = Assert.Single(
            await ReadHedged("r => r.ConfigureOrderedGroups(builder.Configuration.GetSection(\"Payments\"))")
        );
        Assert.Equal(DependencyStrength.Unknown, dependency.Strength);
        Assert.Contains("configuration section", Assert.Single(dependency.Unknowns).Reason, StringComparison.Ordinal);
        dependency = Assert.Single(
            await ReadHedged(
                "r => r.ConfigureOrderedGroups(o => { foreach (var u in new[] { \"https://a.com\" }) { o.Groups.Add(new() { Endpoints = { new() { Uri = new Uri(u) } } }); } })"
            )
        );
        Assert.Equal(DependencyStrength.Unknown, dependency.Strength);
    }

    [Fact]
    public async Task Hedging_without_groups_retries_the_same_host()
    {
        var dependency = Assert.Single(await ReadHedged(""));
        Assert.Equal((DependencyStrength.Hard, "api.stripe.com"), (dependency.Strength, dependency.Address.Endpoints[0].Host));
    }

    [Fact]
    public async Task Hedging_whose_groups_name_one_host_calls_that_host()
    {
        var dependency = Assert.Single(
            await ReadHedged(
                """r => r.ConfigureOrderedGroups(o => o.Groups.Add(new() { Endpoints = { new() { Uri = new Uri("https://api.adyen.com") } } }))"""
            )
        );
        Assert.Equal((DependencyStrength.Hard, "api.adyen.com"), (dependency.Strength, dependency.Address.Endpoints[0].Host));
    }

    private static Task<CodeDependency[]> ReadClass(string type, string use = "") =>
        Read(
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddHttpClient("rates", c => c.BaseAddress = new Uri("https://api.rates.com"));
            builder.Services.AddControllers();
            var app = builder.Build();
            app.MapControllers();
            app.MapGet("/", () => "ok");
            {{use}}
            app.Run();
            """,
            type
        );

    private const string Rates = """
        public class Rates(IHttpClientFactory f) { public Task<string> Get() => f.CreateClient("rates").GetStringAsync("x"); }
        """;

    [Theory]
    [InlineData("", "", DependencyStrength.Soft)]
    [InlineData("class User { Rates? x; }", "", DependencyStrength.Soft)]
    [InlineData("", "app.MapGet(\"/rates\", (IHttpClientFactory f) => new Rates(f).Get());", DependencyStrength.Hard)]
    [InlineData(
        "public class RatesController(IHttpClientFactory f) { [Microsoft.AspNetCore.Mvc.HttpGet(\"r\")] public Task<string> Get() => new Rates(f).Get(); }",
        "",
        DependencyStrength.Hard
    )]
    public async Task A_call_is_required_only_if_a_route_reaches_it(string type, string use, DependencyStrength expected) =>
        Assert.Equal(expected, Assert.Single(await ReadClass(Rates + type, use)).Strength);

    [Fact]
    public async Task Code_that_throws_for_unknown_reasons_has_an_unknown_strength()
    {
        var dependency = Assert.Single(
            await ReadClass(
                """
                class Live(IHttpClientFactory f)
                {
                    private string? _last;
                    public async Task<string> Get()
                    {
                        try { _last = await f.CreateClient("rates").GetStringAsync("x"); } catch (HttpRequestException) { }
                        return _last ?? throw new InvalidOperationException();
                    }
                }
                """,
                "app.MapGet(\"/rates\", (IHttpClientFactory f) => new Live(f).Get());"
            )
        );
        Assert.Equal(DependencyStrength.Unknown, dependency.Strength);
        Assert.NotEmpty(Assert.Single(dependency.Unknowns).Reason);
    }
}
