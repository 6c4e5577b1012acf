using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class LocalDataProtectionKeysCodeFixTests
{
    private const string Redis =
        """services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Carts"));""";
    private const string Database =
        """services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop")));""";

    [Fact]
    public async Task The_keys_are_stored_in_the_Redis_that_the_program_uses()
    {
        var code = await Create(Redis).FixAllAsync();

        Assert.Contains("""Connect(builder.Configuration.GetConnectionString("Carts")!""", code, StringComparison.Ordinal);
        Assert.Contains("""SetApplicationName("Host0")""", code, StringComparison.Ordinal);
        Assert.Contains("LocalKeyFallback.AddTo(services);", code, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_several_Redis_servers_that_of_the_same_file_is_used()
    {
        const string Library = """
            public static class Feeds
            {
                public static void AddFeeds(this WebApplicationBuilder builder) =>
                    builder.Services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Feeds"]!));
            }
            """;
        var solution = new FixSolution(new LocalDataProtectionKeysCodeFix())
            .AddLibrary(Library)
            .AddHost("services.AddRazorPages();\nbuilder.AddFeeds();" + Redis);

        Assert.Contains("""Connect(builder.Configuration.GetConnectionString("Carts")!""", await solution.FixAllAsync());
    }

    [Fact]
    public async Task A_conditional_Redis_is_used_if_the_keys_are_needed_only_beside_it()
    {
        var solution = new FixSolution(new LocalDataProtectionKeysCodeFix()).AddHost(
            $"if (args is [])\n{{\nservices.AddRazorPages();\n{Redis}\n}}"
        );

        Assert.Contains("PersistKeysToStackExchangeRedis", await solution.FixAllAsync());
    }

    [Fact]
    public async Task The_database_is_preferred_and_its_new_table_needs_consent()
    {
        var solution = Create(Redis + Database);

        var code = await solution.AssertUnsafeAsync("CREATE TABLE shared_keys");

        Assert.Contains("DatabaseKeyRepository.AddTo(services);", code, StringComparison.Ordinal);
        Assert.Empty(await solution.GetDiagnosticsAsync());
    }

    [Theory]
    [InlineData("")]
    [InlineData("if (args is []) " + Redis)]
    [InlineData(
        Redis
            + """object Encrypt(Microsoft.AspNetCore.DataProtection.IDataProtectionProvider keys) => keys.CreateProtector("a");"""
    )]
    [InlineData(
        Redis
            + "Microsoft.AspNetCore.DataProtection.DataProtectionBuilderExtensions.DisableAutomaticKeyGeneration(services.AddDataProtection());"
    )]
    public Task No_fix_is_offered_without_a_certain_store_or_if_old_keys_would_be_lost(string setup) =>
        Create(setup).AssertNoFixAsync();

    [Theory]
    [InlineData("o => o.Password = args[0]")]
    [InlineData("o => { o.AbortOnConnectFail = false; o.Ssl = true; }")]
    [InlineData("Console.WriteLine")]
    public Task No_fix_is_offered_if_code_adds_options_to_the_connection_string(string options) =>
        Create(Connect(options)).AssertNoFixAsync();

    [Fact]
    public Task No_fix_is_offered_if_the_options_of_the_cache_replace_its_connection_string() =>
        Create(Redis + "services.AddStackExchangeRedisCache(o => o.ConfigurationOptions = new() { Password = args[0] });")
            .AssertNoFixAsync();

    [Fact]
    public async Task A_client_that_only_keeps_reconnecting_needs_nothing_but_its_connection_string()
    {
        var code = await Create(Connect("o => o.AbortOnConnectFail = false")).FixAllAsync();

        Assert.Contains("PersistKeysToStackExchangeRedis", code, StringComparison.Ordinal);
    }

    private static string Connect(string options) =>
        $"""services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Carts"]!, {options}));""";

    private static FixSolution Create(string setup) =>
        new FixSolution(new LocalDataProtectionKeysCodeFix()).AddHost(
            "services.AddRazorPages();\n" + setup,
            "class Shop(DbContextOptions<Shop> options) : DbContext(options);"
        );
}
