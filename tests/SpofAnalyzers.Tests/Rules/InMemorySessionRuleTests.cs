using Microsoft.CodeAnalysis;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class InMemorySessionRuleTests
{
    private const string SharedSetup = """
        namespace Shop.Shared
        {
            public static class Setup
            {
                public static Microsoft.Extensions.DependencyInjection.IServiceCollection AddShared(this Microsoft.Extensions.DependencyInjection.IServiceCollection services) =>
                    services.AddDistributedCacheHere();
                static Microsoft.Extensions.DependencyInjection.IServiceCollection AddDistributedCacheHere(this Microsoft.Extensions.DependencyInjection.IServiceCollection services)
                {
                    Microsoft.Extensions.DependencyInjection.ServiceCollectionServiceExtensions.AddSingleton<Microsoft.Extensions.Caching.Distributed.IDistributedCache>(services, _ => null!);
                    return services;
                }
            }
        }
        """;

    private const string HarmlessSetup = """
        public static class Docs
        {
            public static Microsoft.Extensions.DependencyInjection.IServiceCollection AddDocs(this Microsoft.Extensions.DependencyInjection.IServiceCollection services) => services;
        }
        """;

    private static string CreateProgram(string services, string app = "app.UseSession();", string types = "") =>
        $$"""
            var builder = WebApplication.CreateBuilder(args);
            {{services}}
            var app = builder.Build();
            {{app}}
            app.Run();
            {{types}}
            """;

    private static RuleTest Test => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4003" };

    [Theory]
    [InlineData("builder.Services.AddDistributedMemoryCache(); builder.Services.[|AddSession|]();")]
    [InlineData("builder.Services.[|AddSession|](); builder.Services.AddDistributedMemoryCache();")]
    [InlineData("builder.Services.AddControllersWithViews(); builder.Services.[|AddSession|]();")]
    [InlineData("builder.Services.AddRazorPages(); builder.Services.[|AddSession|](o => o.IdleTimeout = TimeSpan.FromHours(1));")]
    [InlineData("builder.Services.AddMvc(); builder.Services.[|AddSession|]();")]
    [InlineData("builder.Services.AddDistributedMemoryCache().[|AddSession|]();")]
    [InlineData(
        "builder.Services.AddMemoryCache(); builder.Services.AddOutputCache(); builder.Services.AddRazorPages(); builder.Services.[|AddSession|]();"
    )]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.AddDistributedMemoryCache(); } builder.Services.AddRazorPages(); builder.Services.[|AddSession|]();"
    )]
    [InlineData("builder.Services.AddDistributedMemoryCache(o => o.SizeLimit = 1000); builder.Services.[|AddSession|]();")]
    public Task Sessions_in_the_memory_cache_are_reported(string services) => Test.VerifyAsync(CreateProgram(services));

    [Fact]
    public Task A_Startup_class_is_analyzed() =>
        Test.VerifyAsync(
            """
            public class Startup
            {
                public void ConfigureServices(IServiceCollection services)
                {
                    services.AddControllersWithViews();
                    services.[|AddSession|]();
                }

                public void Configure(IApplicationBuilder app) => app.UseSession();

                public static void Main(string[] args) => Host.CreateDefaultBuilder(args).ConfigureWebHostDefaults(web => web.UseStartup<Startup>()).Build().Run();
            }
            """
        );

    [Fact]
    public Task The_memory_cache_may_be_registered_in_another_file() =>
        Test.VerifyAsync(
            CreateProgram("builder.Services.AddStores(); builder.Services.[|AddSession|]();"),
            "static class Stores { public static void AddStores(this IServiceCollection services) => services.AddDistributedMemoryCache(); }"
        );

    [Theory]
    [InlineData(
        "builder.Services.AddStackExchangeRedisCache(o => o.Configuration = \"cache\"); builder.Services.AddRazorPages(); builder.Services.AddSession();"
    )]
    [InlineData(
        "builder.Services.AddRazorPages(); builder.Services.AddSession(); builder.Services.AddStackExchangeRedisCache(o => o.Configuration = \"cache\");"
    )]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.AddDistributedMemoryCache(); } else { builder.Services.AddStackExchangeRedisCache(o => { }); } builder.Services.AddSession();"
    )]
    [InlineData(
        "if (builder.Environment.IsDevelopment()) { builder.Services.AddDistributedMemoryCache(); builder.Services.AddSession(); }"
    )]
    [InlineData(
        "builder.Services.AddSingleton<Microsoft.Extensions.Caching.Distributed.IDistributedCache>(_ => null!); builder.Services.AddRazorPages(); builder.Services.AddSession();"
    )]
    [InlineData(
        "builder.Services.AddTransient<Microsoft.AspNetCore.Session.ISessionStore>(_ => null!); builder.Services.AddRazorPages(); builder.Services.AddSession();"
    )]
    [InlineData(
        "builder.Services.Add(ServiceDescriptor.Singleton(typeof(Microsoft.Extensions.Caching.Distributed.IDistributedCache), _ => null!)); builder.Services.AddRazorPages(); builder.Services.AddSession();"
    )]
    [InlineData("builder.Services.AddControllers(); builder.Services.AddSession();")]
    [InlineData("builder.Services.AddRazorPages();")]
    public Task Other_sessions_are_not_reported(string services) => Test.VerifyAsync(CreateProgram(services));

    [Fact]
    public Task A_session_that_no_request_opens_is_not_reported() =>
        Test.VerifyAsync(CreateProgram("builder.Services.AddRazorPages(); builder.Services.AddSession();", app: ""));

    [Fact]
    public Task A_custom_cache_is_not_treated_as_the_memory_cache() =>
        Test.VerifyAsync(
            CreateProgram("builder.Services.AddRazorPages(); builder.Services.AddSession();"),
            """
            using Microsoft.Extensions.Caching.Distributed;
            abstract class TableCache : IDistributedCache
            {
                public abstract byte[]? Get(string key);
                public abstract Task<byte[]?> GetAsync(string key, CancellationToken token = default);
                public abstract void Refresh(string key);
                public abstract Task RefreshAsync(string key, CancellationToken token = default);
                public abstract void Remove(string key);
                public abstract Task RemoveAsync(string key, CancellationToken token = default);
                public abstract void Set(string key, byte[] value, DistributedCacheEntryOptions options);
                public abstract Task SetAsync(string key, byte[] value, DistributedCacheEntryOptions options, CancellationToken token = default);
            }
            """
        );

    /// <summary>The called method is in another project, whose source refers to the cache interface.</summary>
    [Fact]
    public Task A_setup_method_in_another_project_may_register_a_cache() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4003",
            Libraries = [("Shop.Shared", SharedSetup)],
        }.VerifyAsync(
            "using Shop.Shared;\n"
                + CreateProgram("builder.Services.AddShared(); builder.Services.AddRazorPages(); builder.Services.AddSession();")
        );

    [Fact]
    public Task A_setup_method_unrelated_to_caches_does_not_suppress_the_diagnostic() =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4003",
            Libraries = [("Shop.Docs", HarmlessSetup)],
        }.VerifyAsync(
            CreateProgram("builder.Services.AddDocs(); builder.Services.AddRazorPages(); builder.Services.[|AddSession|]();")
        );

    /// <summary>For a compiled library, the rule can only check whether it references the caching library.</summary>
    [Theory]
    [InlineData("services.AddStackExchangeRedisCache(o => { })", "AddSession")]
    [InlineData("services", "[|AddSession|]")]
    public Task A_setup_method_in_a_compiled_library_may_register_a_cache_if_it_references_one(string body, string expected) =>
        new RuleTest
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Rule = "SPOF4003",
            More =
            [
                CompileLibrary(
                    $$"""
                    using Microsoft.Extensions.DependencyInjection;
                    public static class Platform { public static IServiceCollection AddPlatform(this IServiceCollection services) => {{body}}; }
                    """
                ),
            ],
        }.VerifyAsync(
            CreateProgram($"builder.Services.AddPlatform(); builder.Services.AddRazorPages(); builder.Services.{expected}();")
        );

    private static PortableExecutableReference CompileLibrary(string source)
    {
        using var stream = new MemoryStream();
        Assert.True(
            Microsoft
                .CodeAnalysis.CSharp.CSharpCompilation.Create(
                    "Shop.Platform",
                    [Microsoft.CodeAnalysis.CSharp.CSharpSyntaxTree.ParseText(source)],
                    ReferenceBag.All,
                    new(OutputKind.DynamicallyLinkedLibrary)
                )
                .Emit(stream)
                .Success
        );
        return MetadataReference.CreateFromImage(stream.ToArray());
    }

    [Fact]
    public async Task A_memory_cache_without_sessions_is_a_suggestion()
    {
        var found = Assert.Single(
            await Test.RunAsync(CreateProgram("builder.Services.[|AddDistributedMemoryCache|]();", app: ""))
        );
        Assert.Equal(
            (
                DiagnosticSeverity.Info,
                "'AddDistributedMemoryCache' keeps cache entries in memory. Restarts lose them. "
                    + "Use AddStackExchangeRedisCache (package Microsoft.Extensions.Caching.StackExchangeRedis)."
            ),
            (found.Severity, found.GetMessage())
        );
    }

    [Fact]
    public async Task The_message_names_the_call_that_registers_the_cache()
    {
        var found = Assert.Single(
            await Test.RunAsync(CreateProgram("builder.Services.AddRazorPages(); builder.Services.[|AddSession|]();"))
        );
        Assert.Equal(DiagnosticSeverity.Warning, found.Severity);
        Assert.Contains("'AddSession' keeps sessions in memory (via 'AddRazorPages')", found.GetMessage());
        Assert.Single(found.AdditionalLocations);
    }

    [Theory]
    [InlineData(
        true,
        "if (args.Length == 0) services.[|AddDistributedMemoryCache|](); else services.AddStackExchangeRedisCache(_ => { });"
    )]
    [InlineData(
        true,
        "if (args.Length > 0) { services.AddStackExchangeRedisCache(_ => { }); return; } services.[|AddDistributedMemoryCache|]();"
    )]
    [InlineData(
        false,
        "if (builder.Environment.IsProduction()) services.AddStackExchangeRedisCache(_ => { }); else services.[|AddDistributedMemoryCache|]();"
    )]
    [InlineData(
        false,
        "if (args.Length == 0) services.[|AddDistributedMemoryCache|](); services.AddStackExchangeRedisCache(_ => { });"
    )]
    public Task A_memory_cache_in_one_branch_is_reported_in_that_branch(bool isReported, string choice) =>
        new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4003" }.VerifyAsync(
            isReported,
            $$"""
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services.AddSession();
            Choose();
            builder.Build().UseSession();
            void Choose() { {{choice}} }
            """
        );

    [Theory]
    [InlineData("HttpContext.Session.Id", DiagnosticSeverity.Warning)]
    [InlineData("HttpContext.TraceIdentifier", DiagnosticSeverity.Info)]
    public async Task A_session_that_no_page_references_is_a_note(string answer, DiagnosticSeverity severity)
    {
        var program = CreateProgram(
            "builder.Services.AddDistributedMemoryCache().AddSession();",
            types: $"class Home : Microsoft.AspNetCore.Mvc.Controller {{ public string Index() => {answer}; }}"
        );
        Assert.Equal(
            severity,
            Assert
                .Single(await new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4003" }.RunAsync(program))
                .Severity
        );
    }
}
