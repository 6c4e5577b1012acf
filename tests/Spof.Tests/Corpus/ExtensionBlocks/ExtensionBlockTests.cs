using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using SpofAnalyzers.Corpus.PublicExamples;
using SpofAnalyzers.Corpus.State;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Corpus.ExtensionBlocks;

/// <summary>
/// Tests extension blocks. They require a newer compiler than the one that the package is built against, and this project uses
/// such a compiler.
/// </summary>
public sealed class ExtensionBlockTests
{
    private const string Builder = "var builder = WebApplication.CreateBuilder(args);\n";

    private static readonly Dictionary<string, (string Program, string Shared)> Programs = new()
    {
        ["a client's handler in a method of its own"] = (
            Builder
                + """
                builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com")).AddOurs();
                builder.Services.AddSingleton<Charges>();
                builder.Build().Run();
                class Charges(IHttpClientFactory factory) { public Task<string> Read() => factory.CreateClient("stripe").GetStringAsync("v1/charges"); }
                static class Ours { public static IHttpClientBuilder AddOurs(this IHttpClientBuilder client) { client.AddStandardResilienceHandler(); return client; } }
                """,
            ""
        ),
        ["two handlers, one in a method of its own"] = (
            Builder
                + """
                builder.Services.AddHttpClient("stock").AddOurs().AddStandardResilienceHandler();
                builder.Build().Run();
                static class Ours { public static IHttpClientBuilder AddOurs(this IHttpClientBuilder client) { client.AddStandardResilienceHandler(); return client; } }
                """,
            ""
        ),
        ["options of a database in a method of their own"] = (
            Builder
                + """
                builder.Services.AddDbContext<Shop>(o => o.UseSqlServer(builder.Configuration["Db"], sql => sql.WithDefaults()));
                builder.Build().Run();
                class Shop(DbContextOptions<Shop> options) : DbContext(options) { }
                static class Defaults { public static void WithDefaults(this SqlServerDbContextOptionsBuilder sql) => sql.EnableRetryOnFailure(); }
                """,
            "global using Microsoft.EntityFrameworkCore; global using Microsoft.EntityFrameworkCore.Infrastructure;"
        ),
        ["a connection that is opened while the services are set up"] = (
            Builder
                + """
                builder.Services.AddRedis();
                builder.Build().Run();
                static class Setup { public static void AddRedis(this IServiceCollection services) => services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect("redis:6379")); }
                """,
            "global using StackExchange.Redis;"
        ),
        ["a backplane of one's own"] = (
            Builder
                + """
                builder.Services.AddSignalR().AddPostgresBackplane();
                var app = builder.Build();
                app.MapHub<Chat>("/chat");
                app.Run();
                class Chat : Hub { public Task Say(string text) => Clients.All.SendCoreAsync("said", [text]); }
                static class Backplane { public static void AddPostgresBackplane(this ISignalRServerBuilder hubs) => hubs.Services.AddSingleton<object>(); }
                """,
            "global using Microsoft.AspNetCore.SignalR;"
        ),
        ["defaults of all services, for any builder"] = (
            Builder
                + """
                builder.AddOurDefaults();
                builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com"));
                builder.Services.AddSingleton<Charges>();
                var app = builder.Build();
                app.MapOurDefaults();
                app.MapGet("/", (Charges charges) => charges.Read());
                app.Run();
                class Charges(IHttpClientFactory factory) { public Task<string> Read() => factory.CreateClient("stripe").GetStringAsync("v1/charges"); }
                static class Defaults
                {
                    public static TBuilder AddOurDefaults<TBuilder>(this TBuilder builder) where TBuilder : IHostApplicationBuilder
                    {
                        builder.Services.ConfigureHttpClientDefaults(client => client.AddStandardResilienceHandler());
                        builder.Services.AddHealthChecks();
                        return builder;
                    }
                    public static void MapOurDefaults(this WebApplication app) => app.MapHealthChecks("/health");
                }
                """,
            ""
        ),
    };

    public static TheoryData<string> Titles =>
        [
            .. Programs.Keys,
            .. PublicExampleRunner.All.Where(p => p.Source.Contains("(this ", StringComparison.Ordinal)).Select(p => p.Title),
            .. StateExampleResults.Cases.Where(c => c.Source.Contains("(this ", StringComparison.Ordinal)).Select(c => c.Title),
        ];

    [Theory, MemberData(nameof(Titles))]
    public async Task Extension_blocks_are_analyzed_like_extension_methods(string title)
    {
        var (program, shared) =
            Programs.TryGetValue(title, out var known) ? known
            : PublicExampleRunner.All.FirstOrDefault(p => p.Title == title) is { } place ? (place.Source, place.Shared)
            : (StateExampleResults.Cases.First(c => c.Title == title).Source, "");
        var rewritten = BlockWriter.Rewrite(program);
        Assert.Contains("extension", rewritten, StringComparison.Ordinal);
        Assert.Equal(await AnalyzeAsync(program, shared), await AnalyzeAsync(rewritten, shared));
    }

    /// <summary>
    /// Covers both an assembly reference, as in a build, and a project reference, as in an editor and the tool.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Extension_blocks_in_another_project_are_analyzed(bool isBuilt)
    {
        const string Program =
            Builder
            + """
                builder.AddShop();
                builder.Services.AddHttpClient("stripe", c => c.BaseAddress = new Uri("https://api.stripe.com"));
                builder.Services.AddSingleton<Charges>();
                var app = builder.Build();
                app.MapShop();
                app.MapGet("/", (Charges charges) => charges.Read());
                app.Run();
                class Charges(IHttpClientFactory factory) { public Task<string> Read() => factory.CreateClient("stripe").GetStringAsync("v1/charges"); }
                """;
        const string Library = """
            using Microsoft.AspNetCore.Builder; using Microsoft.Extensions.DependencyInjection; using Microsoft.Extensions.Hosting;
            public static class Defaults
            {
                public static void AddShop(this IHostApplicationBuilder builder) { builder.Services.AddHealthChecks(); }
                public static void AddShopHttp(this IServiceCollection services) => services.ConfigureHttpClientDefaults(h => h.AddStandardResilienceHandler());
                public static void MapShop(this WebApplication app) => app.MapHealthChecks("/health");
            }
            """;
        var classic = await AnalyzeAsync(Program, "", CreateReference(Library, isBuilt));

        // The metadata of a built library does not show which of its setup methods adds the defaults.
        Assert.Equal(!isBuilt, classic.Contains("without retries or a fallback", StringComparison.Ordinal));
        Assert.DoesNotContain("no probe", classic, StringComparison.Ordinal);
        Assert.Equal(classic, await AnalyzeAsync(Program, "", CreateReference(BlockWriter.Rewrite(Library), isBuilt)));
    }

    private static MetadataReference CreateReference(string library, bool isBuilt)
    {
        var compilation = CSharpCompilation.Create(
            "Shop.Defaults",
            [CSharpSyntaxTree.ParseText(library, path: "Defaults.cs")],
            ReferenceBag.All,
            new(OutputKind.DynamicallyLinkedLibrary)
        );
        using var assembly = new MemoryStream();
        var built = compilation.Emit(assembly);
        Assert.True(built.Success, string.Join("\n", built.Diagnostics));
        return isBuilt ? MetadataReference.CreateFromImage(assembly.ToArray()) : compilation.ToMetadataReference();
    }

    private static async Task<string> AnalyzeAsync(string program, string shared, params MetadataReference[] more)
    {
        var test = new RuleTest
        {
            Analyzer = AllRules.Analyzers[0],
            Others = AllRules.Analyzers.RemoveAt(0),
            More = [.. more],
        };
        var found = await test.RunAsync(program, shared);
        return string.Join(
            "\n",
            found.Select(d => $"{d.Location.GetLineSpan().StartLinePosition.Line + 1} {d.Severity} {d.GetMessage()}")
        );
    }
}
