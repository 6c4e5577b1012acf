using System.Globalization;
using Microsoft.CodeAnalysis;
using SpofAnalyzers.Projects;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Applications;

public sealed class ApplicationAnalyzerTests : IDisposable
{
    private const string Payments = """
        public class Payments(HttpClient client)
        {
            public Task<string> PayAsync() => client.GetStringAsync("pay");
        }
        public static class PaymentSetup
        {
            /*marker*/
            public static void AddPayments(this IServiceCollection services) => services.AddHttpClient<Payments>();
        }
        """;

    private const string Defaults = """
        public static class Defaults
        {
            public static void AddDefaults<T>(this T builder) where T : IHostApplicationBuilder => builder.Services.AddRetries();
            private static void AddRetries(this IServiceCollection services) =>
                services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
        }
        public static class Logging
        {
            public static void AddDefaults(this IServiceCollection services) => services.AddLogging();
        }
        """;

    private const string UsePayments = "builder.Services.AddPayments();";
    private const string PayRoute = """app.MapGet("/pay", (Payments payments) => payments.PayAsync());""";

    private readonly ApplicationTest _test = new();

    public void Dispose() => _test.Dispose();

    [Theory]
    [InlineData("builder.AddDefaults();", false)]
    [InlineData("builder.Services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());", false)]
    [InlineData("""typeof(Defaults).GetMethod("AddDefaults");""", false)]
    [InlineData("builder.Services.AddDefaults();", true)]
    [InlineData("// builder.AddDefaults();", true)]
    public async Task Defaults_protect_a_client_only_if_the_host_calls_them(string setup, bool isReported)
    {
        _test.Add("Library", ProjectRole.Library, Payments);
        _test.Add("Sibling", ProjectRole.Library, Defaults);
        AddHost(UsePayments + setup, PayRoute);

        Assert.Equal(isReported, await WarnsAsync("SPOF3001"));
    }

    [Theory]
    [InlineData("new RetryModule().Configure(builder.Services);", false)]
    [InlineData("_ = typeof(Payments).Assembly.GetTypes().Where(typeof(IModule).IsAssignableFrom);", false)]
    [InlineData("IModule module = new LogModule(); module.Configure(builder.Services);", true)]
    public async Task A_module_protects_a_client_only_if_the_host_creates_or_discovers_it(string setup, bool isReported)
    {
        const string Modules = """
            public interface IModule { void Configure(IServiceCollection services); }
            public class LogModule : IModule { public void Configure(IServiceCollection services) => services.AddLogging(); }
            public class RetryModule : IModule
            {
                public void Configure(IServiceCollection services) =>
                    services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
            }
            """;
        _test.Add("Library", ProjectRole.Library, Payments + Modules);
        AddHost(UsePayments + setup, PayRoute);

        Assert.Equal(isReported, await WarnsAsync("SPOF3001"));
    }

    [Fact]
    public async Task A_cache_that_a_class_inherits_from_another_project_is_found()
    {
        const string Library = """
            using Microsoft.Extensions.Caching.Distributed;
            public class Prices(HttpClient client) : Reader
            {
                public async Task<string> GetAsync(string key)
                {
                    var price = await Cache.GetStringAsync(key);
                    if (price is null)
                    {
                        price = await client.GetStringAsync(key);
                        await Cache.SetStringAsync(key, price);
                    }
                    return price;
                }
            }
            """;
        _test.Add(
            "Base",
            ProjectRole.Library,
            "public class Reader { protected Microsoft.Extensions.Caching.Distributed.IDistributedCache Cache; }"
        );
        _test.Add("Library", ProjectRole.Library, Library);
        AddHost(
            "builder.Services.AddStackExchangeRedisCache(_ => { });",
            """app.MapGet("/", (Prices prices) => prices.GetAsync("a"));"""
        );

        Assert.True(await WarnsAsync("SPOF2018"));
    }

    [Theory]
    [InlineData("builder.Services.AddScoped<Rates>();", true)]
    [InlineData("builder.Services.AddRates();", true)]
    [InlineData("", false)]
    public async Task A_client_of_a_class_that_the_host_does_not_use_is_no_warning(string setup, bool isReported)
    {
        const string Library = """
            public class Rates(IHttpClientFactory factory)
            {
                public Task<string> GetAsync() => factory.CreateClient("rates").GetStringAsync("today");
            }
            public static class Setup
            {
                public static void AddRates(this IServiceCollection services) => services.AddScoped<Rates>();
            }
            """;
        _test.Add("Library", ProjectRole.Library, Library);
        AddHost(setup);

        Assert.Equal(isReported, await WarnsAsync("SPOF3001"));
    }

    [Theory]
    [InlineData("RatesHandler", "HandleAsync", true)]
    [InlineData("RatesController", "GetAsync", true)]
    [InlineData("RatesHandler", "GetAsync", false)]
    public async Task A_host_uses_a_class_that_a_framework_finds_by_its_name(string name, string method, bool isReported)
    {
        var library = $$"""
            public class {{name}}(IHttpClientFactory factory)
            {
                public Task<string> {{method}}(int day) => factory.CreateClient("rates").GetStringAsync("today");
            }
            """;
        _test.Add("Library", ProjectRole.Library, library);
        AddHost("");

        Assert.Equal(isReported, await WarnsAsync("SPOF3001"));
    }

    [Fact]
    public async Task A_library_does_not_name_a_host_that_does_not_use_the_class()
    {
        const string Library = """
            public class Rates
            {
                public Task<string> GetAsync() => new HttpClient().GetStringAsync("https://rates.harborbank.net/");
            }
            """;
        _test.Add("Library", ProjectRole.Library, Library);
        _test.Add("Admin", ProjectRole.Host, FormatHost("", ""));
        AddHost("builder.Services.AddScoped<Rates>();");
        await _test.BuildAsync("Admin");
        await _test.BuildAsync("Web");

        var warning = Assert.Single(await ApplicationTest.RunAnalyzersAsync(_test.Open("Library")), d => d.Id == "SPOF1001");
        Assert.EndsWith(" Affects 'Web'.", warning.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Host=10.20.4.17", true)]
    [InlineData("Host=10.20.4.17,10.20.4.18;Target Session Attributes=primary", false)]
    public async Task The_settings_of_the_host_decide_a_connection_in_a_library(string connectionString, bool isReported)
    {
        const string Library = """
            public class Orders(IConfiguration configuration)
            {
                public void Open() => new Npgsql.NpgsqlConnection(configuration.GetConnectionString("Orders")).Open();
            }
            """;
        _test.Add("Library", ProjectRole.Library, Library);
        AddHost(
            "builder.Services.AddScoped<Orders>();",
            "",
            ("appsettings.json", $$"""{ "ConnectionStrings:Orders": "{{connectionString}}" }""")
        );

        Assert.Equal(isReported, await WarnsAsync("SPOF2001"));
    }

    [Theory]
    [InlineData("#pragma warning disable SPOF3001", false)]
    [InlineData("#pragma warning disable SPOF3002", true)]
    [InlineData("""[System.Diagnostics.CodeAnalysis.SuppressMessage("Reliability", "SPOF3001")]""", false)]
    [InlineData("""[SpofAnalyzers.AcceptSpof("SPOF3001")]""", false)]
    [InlineData("""[SpofAnalyzers.AcceptSpof("SPOF3002")]""", true)]
    [InlineData("""[System.CodeDom.Compiler.GeneratedCode("tool", "1")]""", false)]
    public async Task A_library_suppresses_a_finding_at_its_line(string suppression, bool isReported)
    {
        var attribute = File.ReadAllText(
            Path.Combine(Checkout.GetPath("src", "SpofAnalyzers.Annotations"), "AcceptSpofAttribute.cs")
        );
        _test.Add("Library", ProjectRole.Library, Payments.Replace("/*marker*/", suppression), ("Attribute.cs", attribute));
        AddHost(UsePayments, PayRoute);

        Assert.Equal(isReported, await WarnsAsync("SPOF3001"));
    }

    [Theory]
    [InlineData("[*.cs]\ndotnet_diagnostic.SPOF3001.severity = none", false)]
    [InlineData("[*.cs]\ndotnet_analyzer_diagnostic.category-Reliability.severity = suggestion", false)]
    [InlineData("[*.cs]\ngenerated_code = true", false)]
    [InlineData("[*.cs]\nspof.application_kind = library", false)]
    [InlineData("[Other.cs]\ndotnet_diagnostic.SPOF3001.severity = none", true)]
    public async Task The_editorconfig_of_the_library_applies_and_not_that_of_the_host(string config, bool isReported)
    {
        _test.Add("Library", ProjectRole.Library, Payments, (".editorconfig", config));
        AddHost(UsePayments, PayRoute, (".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = none"));

        Assert.Equal(isReported, await WarnsAsync("SPOF3001"));
    }

    [Theory]
    [InlineData("warning", true)]
    [InlineData("none", false)]
    public async Task The_editorconfig_of_a_library_enables_an_opt_in_rule(string severity, bool isReported)
    {
        const string Library = """
            public class Cleanup(Microsoft.EntityFrameworkCore.DbContext context) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stoppingToken)
                {
                    using var timer = new PeriodicTimer(TimeSpan.FromMinutes(5));
                    while (await timer.WaitForNextTickAsync(stoppingToken))
                    {
                        await context.SaveChangesAsync();
                    }
                }
            }
            """;
        var config = $"[*.cs]\ndotnet_diagnostic.SPOF4009.severity = {severity}";
        _test.Add("Library", ProjectRole.Library, Library, (".editorconfig", config));
        AddHost("builder.Services.AddHostedService<Cleanup>();");

        Assert.Equal(isReported, await WarnsAsync("SPOF4009"));
    }

    [Fact]
    public async Task A_library_without_a_host_has_a_note_where_a_host_could_protect_it()
    {
        _test.Add("Library", ProjectRole.Library, Payments);

        Assert.Contains(await _test.BuildAsync("Library"), d => d is { Id: "SPOF3001", Severity: DiagnosticSeverity.Info });
    }

    [Fact]
    public async Task A_library_names_each_affected_host_that_still_exists()
    {
        _test.Add("Library", ProjectRole.Library, Payments + Defaults);
        foreach (
            var (name, setup) in new[] { ("Admin", ""), ("Deleted", ""), ("Protected", "builder.AddDefaults();"), ("Web", "") }
        )
        {
            _test.Add(name, ProjectRole.Host, FormatHost(UsePayments + setup, PayRoute));
            await _test.BuildAsync(name);
        }

        File.Delete(_test["Deleted"].ProjectPath);

        var warning = Assert.Single(await ApplicationTest.RunAnalyzersAsync(_test.Open("Library")), d => d.Id == "SPOF3001");
        Assert.EndsWith(" Affects 'Admin', 'Web'.", warning.GetMessage(CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_editor_shows_one_warning_for_a_client_that_two_hosts_give_different_addresses()
    {
        _test.Add(
            "Library",
            ProjectRole.Library,
            Payments.Replace(
                "AddHttpClient<Payments>()",
                """AddHttpClient<Payments>((provider, client) => client.BaseAddress = new(provider.GetService<IConfiguration>()["Url"]))"""
            )
        );
        foreach (var name in new[] { "Admin", "Web" })
        {
            _test.Add(
                name,
                ProjectRole.Host,
                FormatHost(UsePayments, PayRoute),
                ("appsettings.json", $$"""{ "Url": "https://{{name}}.harborbank.net" }""")
            );
            Assert.Contains(await _test.BuildAsync(name), d =>
                d.ToString().Contains($"{name}.harborbank", StringComparison.OrdinalIgnoreCase)
            );
        }

        Assert.Single(await ApplicationTest.RunAnalyzersAsync(_test.Open("Library")), d => d.Id == "SPOF3001");
    }

    [Theory]
    [InlineData("format\t2", "form")]
    [InlineData("project\t", "project")]
    [InlineData("source\t", "source\tmissing\0")]
    [InlineData("switch\t", "config\t")]
    [InlineData("switch\t/target:library", "reference\tmissing.dll\t1 2\tTrue\tmissing")]
    public async Task A_damaged_manifest_of_a_library_keeps_the_findings_of_the_host(string oldText, string newText)
    {
        _test.Add("Library", ProjectRole.Library, Payments);
        AddHost("", """app.MapGet("/", () => new HttpClient().GetStringAsync("https://rates.harborbank.net/"));""");
        var path = _test["Library"].ManifestPath;
        File.WriteAllText(path, File.ReadAllText(path).Replace(oldText, newText));

        Assert.Single(await _test.BuildAsync("Web"), d => d.Id == "SPOF1001");
    }

    private static string FormatHost(string setup, string routes) =>
        $"var builder = WebApplication.CreateBuilder(args);\n{setup}\nvar app = builder.Build();\n{routes}\napp.Run();";

    private void AddHost(string setup, string routes = "", params (string, string)[] files) =>
        _test.Add("Web", ProjectRole.Host, FormatHost(setup, routes), files);

    private async Task<bool> WarnsAsync(string rule)
    {
        Assert.Empty(_test.GetErrors());
        var warnings = Array.FindAll(await _test.BuildAsync("Web"), d =>
            d.Id == rule && d.Severity == DiagnosticSeverity.Warning
        );
        Assert.All(warnings, d => Assert.Equal(Path.Combine(_test.Root, "Library", "Code.cs"), d.Location.GetLineSpan().Path));
        return warnings.SingleOrDefault() is not null;
    }
}
