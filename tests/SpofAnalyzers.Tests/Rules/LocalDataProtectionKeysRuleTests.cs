using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class LocalDataProtectionKeysRuleTests
{
    private const string Usings =
        "using Microsoft.AspNetCore.DataProtection;\nusing Microsoft.AspNetCore.DataProtection.KeyManagement;\n";

    private static string CreateProgram(string services) =>
        Usings
        + $$"""
            var builder = WebApplication.CreateBuilder(args);
            {{services}}
            builder.Build().Run();
            """;

    private static RuleTest Test => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4004" };

    [Theory]
    [InlineData("builder.Services.[|AddControllersWithViews|]();")]
    [InlineData("builder.Services.[|AddRazorPages|]();")]
    [InlineData("builder.Services.[|AddRazorComponents|]();")]
    [InlineData("builder.Services.[|AddAntiforgery|]();")]
    [InlineData("builder.Services.[|AddDataProtection|](); builder.Services.AddRazorPages();")]
    [InlineData(
        "builder.Services.[|AddDataProtection|]().SetApplicationName(\"shop\").SetDefaultKeyLifetime(TimeSpan.FromDays(14));"
    )]
    [InlineData("builder.Services.AddDataProtection().[|PersistKeysToFileSystem|](new DirectoryInfo(\"/keys\"));")]
    [InlineData(
        "builder.Services.AddDataProtection().[|PersistKeysToFileSystem|](new DirectoryInfo(builder.Configuration[\"Keys\"]!)); builder.Services.AddRazorPages();"
    )]
    public async Task Keys_in_a_folder_or_without_a_known_use_are_a_suggestion(string services)
    {
        await Test.VerifyAsync(CreateProgram(services));
        Assert.All(await Test.RunAsync(CreateProgram(services)), d => Assert.Equal(DiagnosticSeverity.Info, d.Severity));
    }

    [Theory]
    [InlineData("builder.Services.AddAuthentication().[|AddCookie|]();")]
    [InlineData("builder.Services.AddAuthentication(\"c\").[|AddCookie|](\"c\", o => o.SlidingExpiration = true);")]
    [InlineData(
        "builder.Services.AddRazorPages(); builder.Services.AddSession(); builder.Services.AddAuthentication().[|AddCookie|]();"
    )]
    [InlineData("builder.Services.AddAuthentication().[|AddBearerToken|]();")]
    public async Task Default_keys_that_protect_a_sign_in_are_a_warning(string services)
    {
        await Test.VerifyAsync(CreateProgram(services));
        Assert.All(await Test.RunAsync(CreateProgram(services)), d => Assert.Equal(DiagnosticSeverity.Warning, d.Severity));
    }

    [Theory]
    [InlineData("builder.Services.AddSession();")]
    [InlineData("builder.Services.AddRazorComponents().AddInteractiveServerComponents();")]
    public async Task Default_keys_that_protect_only_forms_or_sessions_are_informational(string services) =>
        Assert.Equal(DiagnosticSeverity.Info, Assert.Single(await Test.RunAsync(CreateProgram(services))).Severity);

    [Theory]
    [InlineData("builder.Services.AddDataProtection().[|UseEphemeralDataProtectionProvider|]();")]
    [InlineData(
        "builder.Services.AddRazorPages(); var keys = builder.Services.AddDataProtection(); keys.[|UseEphemeralDataProtectionProvider|]();"
    )]
    public async Task Ephemeral_keys_are_a_warning(string services)
    {
        await Test.VerifyAsync(CreateProgram(services));
        Assert.Equal(DiagnosticSeverity.Warning, Assert.Single(await Test.RunAsync(CreateProgram(services))).Severity);
    }

    [Fact]
    public async Task The_message_names_the_folder() =>
        Assert.Contains(
            "in '/keys'",
            Assert
                .Single(
                    await Test.RunAsync(
                        CreateProgram(
                            "builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(\"/keys\"));"
                        )
                    )
                )
                .GetMessage()
        );

    [Theory]
    [InlineData(
        "builder.Services.AddDataProtection().PersistKeysToStackExchangeRedis(StackExchange.Redis.ConnectionMultiplexer.Connect(\"cache\")); builder.Services.AddRazorPages();"
    )]
    [InlineData(
        "var keys = builder.Services.AddDataProtection(); keys.PersistKeysToStackExchangeRedis(() => null!, \"keys\"); builder.Services.AddRazorPages();"
    )]
    [InlineData(
        "builder.Services.AddRazorPages(); builder.Services.Configure<KeyManagementOptions>(o => o.XmlRepository = null);"
    )]
    [InlineData(
        "builder.Services.AddRazorPages(); builder.Services.AddSingleton<Microsoft.AspNetCore.DataProtection.Repositories.IXmlRepository>(_ => null!);"
    )]
    [InlineData("builder.Configuration[\"ReadOnlyDataProtectionKeyDirectory\"] = \"/keys\"; builder.Services.AddRazorPages();")]
    [InlineData("builder.Services.AddControllers();")]
    [InlineData("if (builder.Environment.IsDevelopment()) { builder.Services.AddRazorPages(); }")]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider(); }"
    )]
    [InlineData(
        "var keys = builder.Services.AddDataProtection(); if (args.Length == 0) { keys.UseEphemeralDataProtectionProvider(); } else { keys.PersistKeysToFileSystem(new DirectoryInfo(@\"\\\\files\\keys\")); }"
    )]
    [InlineData("builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(@\"\\\\files\\keys\"));")]
    [InlineData(
        "var keys = builder.Services.AddDataProtection(); if (!builder.Environment.IsProduction()) { keys.PersistKeysToFileSystem(new DirectoryInfo(\"/keys\")); } else { keys.PersistKeysToStackExchangeRedis(() => null!, \"keys\"); }"
    )]
    public Task Shared_keys_and_applications_without_cookies_are_not_reported(string services) =>
        Test.VerifyAsync(CreateProgram(services));

    [Fact]
    public Task A_key_directory_from_configuration_is_recognized() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4004",
            AdditionalFiles = [("appsettings.json", """{ "ReadOnlyDataProtectionKeyDirectory": "/keys" }""")],
        }.VerifyAsync(CreateProgram("builder.Services.AddRazorPages();"));

    [Fact]
    public Task Keys_that_another_project_configures_are_not_analyzed() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4004",
            Libraries =
            [
                (
                    "Shop.Defaults",
                    """
                    using Microsoft.AspNetCore.DataProtection;
                    using Microsoft.Extensions.DependencyInjection;
                    public static class Defaults
                    {
                        public static IServiceCollection AddDefaults(this IServiceCollection services) { services.AddDataProtection().PersistKeysToFileSystem(new("/keys")); return services; }
                    }
                    """
                ),
            ],
        }.VerifyAsync(CreateProgram("builder.Services.AddDefaults(); builder.Services.AddRazorPages();"));

    [Fact]
    public Task Keys_may_be_configured_in_another_file() =>
        Test.VerifyAsync(
            CreateProgram("builder.Services.AddKeys(); builder.Services.AddRazorPages();"),
            """
            using Microsoft.AspNetCore.DataProtection;
            static class Keys
            {
                public static void AddKeys(this IServiceCollection services) => services.AddDataProtection().PersistKeysToStackExchangeRedis(() => null!, "keys");
            }
            """
        );

    [Theory]
    [InlineData(
        true,
        "var keys = builder.Services.AddDataProtection(); if (args.Length > 0) keys.[|PersistKeysToFileSystem|](new(\"/keys\")); else keys.PersistKeysToStackExchangeRedis(() => null!, \"keys\");"
    )]
    [InlineData(true, "new OpenIddictServerBuilder().[|AddEphemeralSigningKey|]();")]
    [InlineData(false, "if (builder.Environment.IsDevelopment()) new OpenIddictServerBuilder().AddEphemeralSigningKey();")]
    [InlineData(true, "builder.Services.[|AddMvc|](); class Quay : Controller { public object Get() => View(); }")]
    [InlineData(false, "builder.Services.AddMvc(); class Quay : Controller { public object Get() => Ok(); }")]
    [InlineData(
        false,
        "class Maker : Microsoft.EntityFrameworkCore.Design.IDesignTimeDbContextFactory<DbContext> { public DbContext CreateDbContext(string[] a) { new ServiceCollection().AddDataProtection(); return null!; } }"
    )]
    public Task Keys_are_analyzed_where_production_uses_them(bool isReported, string code) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4004" }.VerifyAsync(
            isReported,
            $$"""
            using Microsoft.AspNetCore.DataProtection; using Microsoft.AspNetCore.Mvc; using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            {{code}}
            class OpenIddictServerBuilder { public OpenIddictServerBuilder AddEphemeralSigningKey() => this; }
            """
        );
}
