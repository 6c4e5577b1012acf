using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests facts that span several projects of one scan.</summary>
public sealed class WholeSolutionTests
{
    private const string Properties =
        "<PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>";

    private static string FormatReferences(string[] to) =>
        $"<ItemGroup>{string.Concat(to.Select(t => $"<ProjectReference Include=\"../{t}/{t}.csproj\" />"))}</ItemGroup>";

    private static string CreateWebProject(params string[] to) =>
        $"<Project Sdk=\"Microsoft.NET.Sdk.Web\">{Properties}{FormatReferences(to)}</Project>";

    private static string CreateLibraryProject(params string[] to) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk">{Properties}{FormatReferences(
                to
            )}<ItemGroup><FrameworkReference Include="Microsoft.AspNetCore.App" />
            <PackageReference Include="Microsoft.Extensions.Http.Resilience" Version="9.0.0" /><PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="9.0.0" /><PackageReference Include="Polly" Version="8.0.0" />
            </ItemGroup><ItemGroup><Using Include="Microsoft.Extensions.DependencyInjection" /><Using Include="Microsoft.Extensions.Configuration" /><Using Include="Microsoft.Extensions.Hosting" /></ItemGroup></Project>
            """;

    private static Repository CreateSolution(string program, string library, string more = "") =>
        new Repository()
            .AddFile("Shop/Shop.csproj", CreateWebProject("Platform"))
            .AddFile("Shop/Program.cs", program)
            .AddFile("Shop/More.cs", more)
            .AddFile("Platform/Platform.csproj", CreateLibraryProject())
            .AddFile("Platform/Platform.cs", library);

    private static async Task<CodeProject> Read(Repository repository, string project = "code:Shop")
    {
        using (repository)
        {
            var model = await repository.ReadAsync();
            Assert.DoesNotContain(model.Gaps, g => g.Kind == GapKind.Error);
            var found = Assert.Single(model.Projects, p => p.Id == project);
            return found with { Dependencies = [.. Resolve(model, found)] };
        }
    }

    private static IEnumerable<CodeDependency> Resolve(CodeModel model, CodeProject owner) =>
        model
            .ResolveDependencies(owner.Entries.IsEmpty ? "code:Shop" : owner.Id)
            .IntersectBy(owner.Dependencies.Select(d => d.Id), d => d.Id);

    private static string FormatDependency(CodeDependency dependency) =>
        $"{dependency.Id} {dependency.Address.Key ?? dependency.Address.Endpoints.FirstOrDefault()?.Host} {dependency.Strength}";

    private const string CatalogUser = """
        public class Catalog(HttpClient http) { public async Task<string> Get() => await http.GetStringAsync("items"); }
        """;

    [Theory]
    [InlineData("builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());", true)]
    [InlineData("Harden(builder);", true)]
    [InlineData("builder.Services.AddHealthChecks();", false)]
    [InlineData("builder.Services.ConfigureHttpClientDefaults(http => http.AddHttpMessageHandler<Silent>());", false)]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler()); }",
        false
    )]
    public async Task The_body_of_the_service_defaults_decides_whether_clients_are_resilient(string body, bool isResilient)
    {
        var shop = await Read(
            CreateSolution(
                """
                var builder = WebApplication.CreateBuilder(args);
                builder.AddServiceDefaults();
                builder.Services.AddHttpClient<Catalog>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
                var app = builder.Build();
                app.MapGet("/", (Catalog c) => c.Get());
                app.Run();
                """,
                $$"""
                public static class Defaults
                {
                    public static IHostApplicationBuilder AddServiceDefaults(this IHostApplicationBuilder builder)
                    {
                        {{body}}
                        return builder;
                    }
                    private static void Harden(IHostApplicationBuilder builder) =>
                        builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
                }
                public class Silent : DelegatingHandler;
                """,
                CatalogUser
            )
        );
        Assert.Equal(isResilient, Assert.Single(shop.Dependencies).Resilience.HasRetry);
    }

    [Theory]
    [InlineData("http => http.AddStandardResilienceHandler()", false)]
    [InlineData("Contoso.Defaults.Configure", false)]
    [InlineData("http => http.SetHandlerLifetime(TimeSpan.FromMinutes(1))", true)]
    public async Task A_client_of_a_shared_library_is_reported_unless_the_hosts_defaults_may_retry(string setup, bool isReported)
    {
        const string Library = """
            public class Catalog(IHttpClientFactory factory)
            {
                public Task<string> Get() => factory.CreateClient().GetStringAsync("https://api.stripe.com/items");
            }
            """;
        var program = CreateProgram(
            $"builder.Services.ConfigureHttpClientDefaults({setup}); builder.Services.AddScoped<Catalog>();",
            """app.MapGet("/", (Catalog catalog) => catalog.Get());"""
        );
        using var repository = CreateTwoShops(Library, program, program);

        var model = await repository.ReadAsync();

        Assert.Equal(isReported, model.Findings.Any(finding => finding.RuleId == "SPOF3001"));
    }

    [Fact]
    public async Task Service_defaults_of_another_project_that_the_program_does_not_call_do_nothing()
    {
        var shop = await Read(
            CreateSolution(
                """
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddHttpClient<Catalog>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
                builder.Build().Run();
                """,
                """
                public static class Defaults
                {
                    public static void AddServiceDefaults(this IHostApplicationBuilder builder) =>
                        builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
                }
                """,
                CatalogUser + " class Use(Catalog c) { public Task<string> Get() => c.Get(); }"
            )
        );
        Assert.False(Assert.Single(shop.Dependencies).Resilience.HasRetry);
    }

    private static Repository CreateTwoShops(string library, string first, string second) =>
        new Repository()
            .AddFile("Shop/Shop.csproj", CreateWebProject("Platform"))
            .AddFile("Shop/Program.cs", first)
            .AddFile("Billing/Billing.csproj", CreateWebProject("Platform"))
            .AddFile("Billing/Program.cs", second)
            .AddFile("Platform/Platform.csproj", CreateLibraryProject())
            .AddFile("Platform/Platform.cs", library);

    private static string CreateProgram(string setup, string endpoint = "") =>
        $"""
            var builder = WebApplication.CreateBuilder(args);
            {setup}
            var app = builder.Build();
            {endpoint}
            app.Run();
            """;

    private static async Task<string[]> GetDependenciesAsync(Repository repository)
    {
        using (repository)
        {
            var model = await repository.ReadAsync();
            Assert.DoesNotContain(model.Gaps, g => g.Kind == GapKind.Error);
            return [.. model.Projects.SelectMany(p => Resolve(model, p)).Select(FormatDependency)];
        }
    }

    private const string CatalogClient = """
        public interface ICatalog { Task<string> Get(); }
        public class Catalog(HttpClient http) : ICatalog { public async Task<string> Get() => await http.GetStringAsync("items"); }
        public static class Registration
        {
            public static IServiceCollection AddCatalogClient(this IServiceCollection services, IConfiguration configuration, string key = "Catalog")
            {
                services.AddHttpClient<ICatalog, Catalog>(c => c.BaseAddress = new Uri(configuration[key + ":Url"]!));
                return services;
            }
        }
        """;

    [Fact]
    public async Task A_client_that_a_library_registers_belongs_to_each_calling_program_with_its_own_key()
    {
        Assert.Equal(
            ["code:Billing/ICatalog Prices:Url Hard", "code:Shop/ICatalog Catalog:Url Hard"],
            await GetDependenciesAsync(
                CreateTwoShops(
                    CatalogClient,
                    CreateProgram(
                        "builder.Services.AddCatalogClient(builder.Configuration);",
                        "app.MapGet(\"/\", (ICatalog c) => c.Get());"
                    ),
                    CreateProgram(
                        "builder.Services.AddCatalogClient(builder.Configuration, \"Prices\");",
                        "app.MapGet(\"/\", (ICatalog c) => c.Get());"
                    )
                )
            )
        );
    }

    [Fact]
    public async Task A_program_that_does_not_call_a_registration_does_not_depend_on_it()
    {
        Assert.Equal(
            ["code:Shop/ICatalog Catalog:Url Hard"],
            await GetDependenciesAsync(
                CreateTwoShops(
                    CatalogClient,
                    CreateProgram(
                        "builder.Services.AddCatalogClient(builder.Configuration);",
                        "app.MapGet(\"/\", (ICatalog c) => c.Get());"
                    ),
                    CreateProgram("")
                )
            )
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("public class Module { public void Load(IServiceCollection s, IConfiguration c) => s.AddCatalogClient(c); }")]
    public async Task A_registration_that_no_program_or_the_library_itself_calls_stays_with_the_library(string more)
    {
        var found = await GetDependenciesAsync(
            CreateTwoShops(
                CatalogClient + more,
                CreateProgram(more.Length > 0 ? "builder.Services.AddCatalogClient(builder.Configuration);" : ""),
                CreateProgram("")
            )
        );
        Assert.StartsWith("code:Platform/ICatalog ", Assert.Single(found), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_generic_wrapper_registers_what_its_callers_name()
    {
        Assert.Equal(
            ["code:Shop/Catalog Services:Catalog Hard", "code:Shop/Prices Services:Prices Hard"],
            await GetDependenciesAsync(
                CreateSolution(
                    CreateProgram(
                        """
                        builder.Services.AddApi<Catalog>(builder.Configuration, "Catalog");
                        builder.Services.AddApi<Prices>(builder.Configuration, "Prices");
                        """,
                        "app.MapGet(\"/\", async (Catalog c, Prices p) => await c.Get() + await p.Get());"
                    ),
                    """
                    public static class Registration
                    {
                        public static void AddApi<TClient>(this IServiceCollection services, IConfiguration configuration, string name) where TClient : class =>
                            services.AddHttpClient<TClient>(c => c.BaseAddress = new Uri(configuration.GetSection("Services")[name]!));
                    }
                    """,
                    CatalogUser + CatalogUser.Replace("Catalog", "Prices", StringComparison.Ordinal)
                )
            )
        );
    }

    [Fact]
    public async Task A_chain_of_setup_methods_over_three_projects_leads_to_the_program_that_starts_it()
    {
        using var repository = new Repository()
            .AddFile("Shop/Shop.csproj", CreateWebProject("Infrastructure"))
            .AddFile(
                "Shop/Program.cs",
                CreateProgram("builder.AddInfrastructure();", "app.MapGet(\"/\", (ICatalog c) => c.Get());")
            )
            .AddFile("Infrastructure/Infrastructure.csproj", CreateLibraryProject("Platform"))
            .AddFile(
                "Infrastructure/Setup.cs",
                """
                public static class Setup
                {
                    public static void AddInfrastructure(this IHostApplicationBuilder builder) => builder.Services.AddCatalogClient(builder.Configuration.GetSection("Apis"), "Prices");
                }
                """
            )
            .AddFile("Platform/Platform.csproj", CreateLibraryProject())
            .AddFile("Platform/Platform.cs", CatalogClient);
        var model = await repository.ReadAsync();
        var dependency = Assert.Single(model.ResolveDependencies("code:Shop"));
        Assert.Equal("code:Shop/ICatalog Apis:Prices:Url Hard", FormatDependency(dependency));
        Assert.Equal(
            ["Shop/Program.cs", "Platform/Platform.cs", "Platform/Platform.cs"],
            dependency.Evidence.Select(e => e.At.Path)
        );
    }

    [Theory]
    [InlineData("builder.AddStandardResilienceHandler(); return builder;", true)]
    [InlineData("return builder.ConfigureHttpClient(c => c.Timeout = TimeSpan.FromSeconds(3));", false)]
    public async Task The_body_of_a_resilience_wrapper_decides_whether_a_client_is_resilient(string body, bool isResilient)
    {
        var shop = await Read(
            CreateSolution(
                CreateProgram(
                    "builder.Services.AddHttpClient<Catalog>(c => c.BaseAddress = new Uri(\"https://api.stripe.com\")).AddOurResilience();",
                    "app.MapGet(\"/\", (Catalog c) => c.Get());"
                ),
                $$"""public static class Ours { public static IHttpClientBuilder AddOurResilience(this IHttpClientBuilder builder) { {{body}} } }""",
                CatalogUser
            )
        );
        Assert.Equal(isResilient, Assert.Single(shop.Dependencies).Resilience.HasRetry);
    }

    private const string Postgres = """
        using Microsoft.EntityFrameworkCore;
        public static class Ours
        {
            public static void AddOurPostgres<TContext>(this IServiceCollection services, IConfiguration configuration, string name) where TContext : DbContext =>
                services.AddDbContext<TContext>(o => o.UseNpgsql(configuration.GetConnectionString(name)));
            public static DbContextOptionsBuilder UseOurs(this DbContextOptionsBuilder options, IConfiguration configuration, string name) =>
                options.UseNpgsql(configuration.GetConnectionString(name));
        }
        """;

    [Fact]
    public async Task A_connection_that_a_library_creates_belongs_to_each_caller_with_its_own_name()
    {
        const string Contexts =
            " class Orders(DbContextOptions o) : DbContext(o); class Invoices(DbContextOptions o) : DbContext(o);";
        var first =
            "using Microsoft.EntityFrameworkCore; "
            + CreateProgram("builder.Services.AddOurPostgres<Orders>(builder.Configuration, \"Orders\");")
            + Contexts;
        var second =
            "using Microsoft.EntityFrameworkCore; "
            + CreateProgram("builder.Services.AddDbContext<Invoices>(o => o.UseOurs(builder.Configuration, \"Billing\"));")
            + Contexts;
        Assert.Equal(
            ["code:Billing/Invoices ConnectionStrings:Billing Unknown", "code:Shop/Orders ConnectionStrings:Orders Unknown"],
            await GetDependenciesAsync(CreateTwoShops(Postgres, first, second))
        );
    }

    private static Repository CreateOptionsSolution(string configure, string more = "") =>
        new Repository()
            .AddFile("Shop/Shop.csproj", CreateWebProject("Clients"))
            .AddFile(
                "Shop/Program.cs",
                CreateProgram(
                    configure + " builder.Services.AddHttpClient<Catalog>();",
                    "app.MapGet(\"/\", (Catalog c) => c.Get());"
                ) + more
            )
            .AddFile("Clients/Clients.csproj", CreateLibraryProject("Contracts"))
            .AddFile(
                "Clients/Catalog.cs",
                """
                using Microsoft.Extensions.Options;
                public class Catalog
                {
                    private readonly HttpClient _http;
                    public Catalog(HttpClient http, IOptions<CatalogOptions> options) { _http = http; _http.BaseAddress = new Uri(options.Value.Url); }
                    public async Task<string> Get() => await _http.GetStringAsync("items");
                }
                """
            )
            .AddFile("Contracts/Contracts.csproj", CreateLibraryProject())
            .AddFile(
                "Contracts/CatalogOptions.cs",
                """public class CatalogOptions { public const string Path = "Services:Catalog"; public string Url { get; set; } = ""; }"""
            );

    [Theory]
    [InlineData(
        "builder.Services.Configure<CatalogOptions>(builder.Configuration.GetSection(CatalogOptions.Path));",
        "Services:Catalog:Url"
    )]
    [InlineData("builder.Services.AddOptions<CatalogOptions>().BindConfiguration(\"Catalog\");", "Catalog:Url")]
    [InlineData("", null)]
    public async Task An_options_class_is_followed_when_declared_bound_and_used_in_three_projects(string configure, string? key)
    {
        var dependency = Assert.Single((await Read(CreateOptionsSolution(configure))).Dependencies);
        Assert.Equal((key, DependencyStrength.Hard), (dependency.Address.Key, dependency.Strength));
    }

    [Fact]
    public async Task A_library_that_two_programs_bind_to_different_sections_has_no_known_key()
    {
        const string Ad = """
            public static class Rates
            {
                private static readonly HttpClient Http = new();
                public static Task<string> Load(Microsoft.Extensions.Options.IOptions<CatalogOptions> options) => Http.GetStringAsync(options.Value.Url);
            }
            """;
        foreach (var (section, key) in new[] { ("Catalog", "Catalog:Url"), ("Other", null) })
        {
            using var repository = CreateOptionsSolution(
                    "builder.Services.Configure<CatalogOptions>(builder.Configuration.GetSection(\"Catalog\"));"
                )
                .AddFile("Clients/Rates.cs", Ad)
                .AddFile("Billing/Billing.csproj", CreateWebProject("Clients"))
                .AddFile(
                    "Billing/Program.cs",
                    CreateProgram($"builder.Services.Configure<CatalogOptions>(builder.Configuration.GetSection(\"{section}\"));")
                );
            var model = await repository.ReadAsync();
            var clients = Assert.Single(model.Projects, p => p.Id == "code:Clients");
            Assert.Equal(key, Assert.Single(clients.Dependencies).Address.Key);
        }
    }

    [Theory]
    [InlineData("Keys.Constant", "Services:Catalog")]
    [InlineData("Keys.Value", "Services:Catalog")]
    [InlineData("Keys.Property", "Services:Catalog")]
    [InlineData("Keys.Of(\"Catalog\")", "Services:Catalog")]
    [InlineData("Keys.Open", "Services:Catalog")]
    [InlineData("Keys.Chosen(true)", "A")]
    [InlineData("Console.ReadLine()", null)]
    public async Task Configuration_keys_declared_in_another_project_are_resolved(string key, string? expected)
    {
        var shop = await Read(
            CreateSolution(
                CreateProgram(
                    $"builder.Services.AddHttpClient<Catalog>(c => c.BaseAddress = new Uri(builder.Configuration[{key}]!));",
                    "app.MapGet(\"/\", (Catalog c) => c.Get());"
                ),
                """
                public static class Keys
                {
                    public const string Constant = "Services:Catalog";
                    public static readonly string Value = "Services:" + "Catalog";
                    public static string Property => Constant;
                    public static string Of(string name) => $"Services:{name}";
                    public static string Open { get; set; } = "Services:Catalog";
                    public static string Chosen(bool first) { if (first) { return "A"; } return "B"; }
                }
                """,
                CatalogUser
            )
        );
        Assert.Equal(expected, Assert.Single(shop.Dependencies).Address.Key);
    }

    private const string PaymentLibrary = """
        public interface IPaymentProvider { Task Charge(); }
        public class Stripe(HttpClient http) : IPaymentProvider { public async Task Charge() => (await http.PostAsync("v1", null)).EnsureSuccessStatusCode(); }
        public class Adyen(HttpClient http) : IPaymentProvider { public async Task Charge() => (await http.PostAsync("v1", null)).EnsureSuccessStatusCode(); }
        """;

    private static Repository CreatePaymentSolution(string checkout) =>
        CreateSolution(
            CreateProgram(
                """
                builder.Services.AddHttpClient<Stripe>(c => c.BaseAddress = new Uri("https://api.stripe.com"));
                builder.Services.AddHttpClient<Adyen>(c => c.BaseAddress = new Uri("https://api.adyen.com"));
                """,
                "app.MapPost(\"/\", (Stripe a, Adyen b) => new Checkout(a, b).Pay());"
            ),
            PaymentLibrary,
            checkout
        );

    [Theory]
    [InlineData(
        "class Checkout(Stripe a, Adyen b) { public async Task Pay() { try { await a.Charge(); } catch { await b.Charge(); } } }",
        DependencyStrength.Soft,
        "code:Shop/Stripe"
    )]
    [InlineData(
        "class Checkout(Stripe a, Adyen b) { public async Task Pay() { await a.Charge(); await b.Charge(); } }",
        DependencyStrength.Hard,
        ""
    )]
    public async Task A_failover_is_found_in_a_different_project_than_its_clients(
        string checkout,
        DependencyStrength first,
        string alternative
    )
    {
        var shop = await Read(CreatePaymentSolution(checkout));
        Assert.Equal(
            [("code:Shop/Adyen", DependencyStrength.Hard, alternative), ("code:Shop/Stripe", first, "")],
            shop.Dependencies.Select(d => (d.Id, d.Strength, string.Join(',', d.AlternativeTo)))
        );
    }

    [Theory]
    [InlineData("try { await first.Charge(); } catch { await second.Charge(); }", true)]
    [InlineData("await first.Charge(); await second.Charge();", false)]
    public async Task A_failover_is_found_through_the_interface_of_clients_that_a_library_creates(string body, bool isFailover)
    {
        const string Library = """
            public interface IPaymentProvider { Task Charge(); }
            public class Stripe : IPaymentProvider
            {
                private static readonly HttpClient Http = new() { BaseAddress = new Uri("https://api.stripe.com") };
                public async Task Charge() => (await Http.PostAsync("v1", null)).EnsureSuccessStatusCode();
            }
            public class Adyen : IPaymentProvider
            {
                private static readonly HttpClient Http = new() { BaseAddress = new Uri("https://api.adyen.com") };
                public async Task Charge() => (await Http.PostAsync("v1", null)).EnsureSuccessStatusCode();
            }
            """;
        var platform = await Read(
            CreateSolution(
                CreateProgram(""),
                Library,
                $"class Checkout(IPaymentProvider first, IPaymentProvider second) {{ public async Task Pay() {{ {body} }} }}"
            ),
            "code:Platform"
        );
        Assert.Equal(2, platform.Dependencies.Length);
        Assert.All(platform.Dependencies, d => Assert.Equal(isFailover, !d.AlternativeTo.IsEmpty));
    }

    private const string Helper = """
        public class Resilient
        {
            private readonly Polly.ResiliencePipeline _pipeline = new Polly.ResiliencePipelineBuilder().AddRetry(new Polly.Retry.RetryStrategyOptions()).Build();
            public async Task<T> InPipeline<T>(Func<Task<T>> call) => await _pipeline.ExecuteAsync(async _ => await call());
            public async Task<T?> OrDefault<T>(Func<Task<T>> call)
            {
                for (var i = 0; i < 3; i++) { try { return await call(); } catch (HttpRequestException) { await Task.Delay(100); } }
                return default;
            }
            public async Task<T> Timed<T>(Func<Task<T>> call) { Console.WriteLine("call"); return await call(); }
        }
        """;

    [Theory]
    [InlineData("InPipeline", false)]
    [InlineData("OrDefault", false)]
    [InlineData("Timed", true)]
    public async Task A_helper_in_another_project_that_runs_the_call_decides_whether_it_is_reported(
        string method,
        bool isReported
    )
    {
        using var repository = CreateSolution(
            CreateProgram(
                "builder.Services.AddSingleton<Resilient>(); builder.Services.AddHttpClient<Rates>(c => c.BaseAddress = new Uri(\"https://api.stripe.com\"));",
                "app.MapGet(\"/\", (Rates r) => r.Get());"
            ),
            Helper,
            $"public class Rates(HttpClient http, Resilient resilient) {{ public Task<string> Get() => resilient.{method}(() => http.GetStringAsync(\"v1\")); }}"
        );
        var model = await repository.ReadAsync();
        Assert.Equal(isReported, model.Findings.Any(f => f.RuleId == "SPOF3001"));
    }

    [Fact]
    public async Task A_finding_on_a_library_registration_is_located_at_the_call_in_the_program()
    {
        using var repository = CreateTwoShops(
            CatalogClient.Replace("configuration[key + \":Url\"]!", "\"https://api.stripe.com\"", StringComparison.Ordinal),
            CreateProgram(
                "builder.Services.AddCatalogClient(builder.Configuration);",
                "app.MapGet(\"/\", (ICatalog c) => c.Get());"
            ),
            CreateProgram("")
        );
        var finding = Assert.Single((await repository.ReadAsync()).Findings, f => f.RuleId == "SPOF3001");
        Assert.Equal(
            ("code:Shop", "Shop/Program.cs", "Platform/Platform.cs"),
            (finding.ProjectId, finding.Evidence[0].At.Path, finding.Evidence[1].At.Path)
        );
    }

    [Theory]
    [InlineData("catalog", new[] { "code:Shop/catalog Catalog:Url Hard" })]
    [InlineData("other", new[] { "code:Platform/catalog  Hard", "code:Shop/other Catalog:Url Unknown" })]
    public async Task A_named_client_that_a_library_requests_belongs_to_the_program_that_registers_it(
        string name,
        string[] expected
    ) =>
        Assert.Equal(
            expected,
            await GetDependenciesAsync(
                CreateSolution(
                    CreateProgram(
                        $"builder.Services.AddHttpClient(\"{name}\", c => c.BaseAddress = new Uri(builder.Configuration[\"Catalog:Url\"]!));",
                        "app.MapGet(\"/\", (IHttpClientFactory factory) => new Reader(factory).Get());"
                    ),
                    """public class Reader(IHttpClientFactory factory) { public async Task<string> Get() => await factory.CreateClient("catalog").GetStringAsync("items"); }"""
                )
            )
        );

    private static Repository CreateSolutionWithPackageProject(string more = "", string version = "1.0.0") =>
        new Repository()
            .AddFile(
                "Shop/Shop.csproj",
                CreateWebProject()
                    .Replace(
                        "</Project>",
                        $"<ItemGroup><PackageReference Include=\"Acme.Clients\" Version=\"{version}\" /></ItemGroup></Project>",
                        StringComparison.Ordinal
                    )
            )
            .AddFile(
                "Shop/Program.cs",
                CreateProgram(
                    "builder.Services.AddCatalogClient(builder.Configuration);",
                    "app.MapGet(\"/\", (ICatalog c) => c.Get());"
                )
            )
            .AddFile(
                "Platform/Platform.csproj",
                CreateLibraryProject()
                    .Replace(
                        "</Project>",
                        $"<PropertyGroup><PackageId>Acme.Clients</PackageId></PropertyGroup>{more}</Project>",
                        StringComparison.Ordinal
                    )
            )
            .AddFile("Platform/Platform.cs", CatalogClient);

    [Fact]
    public async Task The_project_that_builds_a_missing_package_is_read_in_its_place()
    {
        using var repository = CreateSolutionWithPackageProject();
        var model = await repository.ReadAsync();
        Assert.Equal(
            "code:Shop/ICatalog Catalog:Url Hard",
            FormatDependency(Assert.Single(model.ResolveDependencies("code:Shop")))
        );
        var shop = Assert.Single(model.Projects, p => p.Id == "code:Shop");
        Assert.Equal(["Platform/Platform.csproj"], shop.References);
        Assert.DoesNotContain("Acme.Clients", shop.Load.PackagesMissing);
        var note = Assert.Single(model.Gaps, g =>
            g.At.Path == "Shop/Shop.csproj" && g.Reason.Contains("'Acme.Clients'", StringComparison.Ordinal)
        );
        Assert.Equal(GapKind.Note, note.Kind);
        Assert.Contains("Platform/Platform.csproj", note.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_restored_package_is_not_replaced_by_its_project()
    {
        using var repository = CreateSolutionWithPackageProject().AddPackage("Acme.Clients", "1.0.0", "public class Other;");
        var shop = Assert.Single((await repository.ReadAsync()).Projects, p => p.Id == "code:Shop");
        Assert.Empty(shop.References);
    }

    [Fact]
    public async Task A_project_does_not_replace_a_package_if_it_references_the_program_or_is_ambiguous()
    {
        using var circle = CreateSolutionWithPackageProject(
            "<ItemGroup><ProjectReference Include=\"../Shop/Shop.csproj\" /></ItemGroup>"
        );
        var model = await circle.ReadAsync();
        Assert.DoesNotContain(model.Gaps, g => g.Kind == GapKind.Error);
        Assert.Empty(Assert.Single(model.Projects, p => p.Id == "code:Shop").References);

        using var two = CreateSolutionWithPackageProject().AddFile("Acme.Clients/Acme.Clients.csproj", CreateLibraryProject());
        Assert.Empty(Assert.Single((await two.ReadAsync()).Projects, p => p.Id == "code:Shop").References);
    }

    [Fact]
    public async Task A_library_is_followed_even_if_the_program_does_not_reference_its_packages()
    {
        using var repository = CreateSolution(
                CreateProgram(
                    "builder.AddServiceDefaults(); builder.Services.AddCatalogClient(builder.Configuration, Keys.Prices);",
                    "app.MapGet(\"/\", (ICatalog c) => { try { return c.Get(); } catch { return null; } });"
                ),
                CatalogClient
                    + """
                    public static class Keys { public static readonly string Prices = "Prices"; }
                    public static class Defaults
                    {
                        public static void AddServiceDefaults(this IHostApplicationBuilder builder) =>
                            builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
                    }
                    """
            )
            .AddFile(
                "Platform/Platform.csproj",
                CreateLibraryProject()
                    .Replace(" Version=\"9.0.0\" />", " Version=\"9.0.0\" PrivateAssets=\"all\" />", StringComparison.Ordinal)
            );
        var dependency = Assert.Single((await repository.ReadAsync()).Projects.SelectMany(p => p.Dependencies));
        Assert.Equal(
            ("code:Shop/ICatalog", "Prices:Url", true),
            (dependency.Id, dependency.Address.Key, dependency.Resilience.HasRetry)
        );
    }

    [Theory]
    [InlineData("builder.Configuration.AddJsonFile(\"services.json\");", "services.json", true)]
    [InlineData(
        "foreach (var module in new[] { \"pay\" }) { builder.Configuration.AddJsonFile($\"modules.{module}.json\", optional: true); }",
        "modules.pay.json",
        true
    )]
    [InlineData("builder.Configuration.AddJsonFile(\"Config/services.json\");", "Config/services.json", true)]
    [InlineData("builder.Configuration.AddJsonFile(args[0]);", "services.json", false)]
    [InlineData("", "services.json", false)]
    public async Task A_file_that_the_code_adds_is_configuration(string add, string file, bool isRead)
    {
        using var cache = new Repository();
        using var repository = new Repository()
            .AddFile("Shop.csproj", CreateWebProject())
            .AddFile("Program.cs", CreateProgram(add))
            .AddFile("appsettings.json", "{ \"Pay\": { \"Url\": \"http://old\" } }")
            .AddFile(file, "{ \"Pay\": { \"Url\": \"http://pay\" } }")
            .AddFile("other.json", "{ \"Pay\": 1 }");
        for (var i = 0; i < 2; i++)
        {
            var files = (await repository.ReadAsync(cache: cache.Root)).Projects[0].Configuration;
            Assert.Equal(isRead ? ["appsettings.json", file] : ["appsettings.json"], files.Select(f => f.Path));
        }
    }
}
