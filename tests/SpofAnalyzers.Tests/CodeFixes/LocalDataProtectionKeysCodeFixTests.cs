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
        var code = await Create(Redis).AssertUnsafeAsync("Redis must persist");

        Assert.Contains("""Connect(builder.Configuration.GetConnectionString("Carts")!""", code, StringComparison.Ordinal);
        Assert.Contains("""SetApplicationName("Host0")""", code, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_several_Redis_servers_that_of_the_same_file_is_used()
    {
        const string Library = """
            public static class Feeds
            {
                public static void AddFeeds(this WebApplicationBuilder builder) =>
                    StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Feeds"]!);
            }
            """;
        var solution = new FixSolution(new LocalDataProtectionKeysCodeFix())
            .AddLibrary(Library)
            .AddHost("services.AddRazorPages();\nbuilder.AddFeeds();" + Redis);

        Assert.Contains(
            """Connect(builder.Configuration.GetConnectionString("Carts")!""",
            await solution.AssertUnsafeAsync("Redis must persist")
        );
    }

    [Fact]
    public async Task A_conditional_Redis_is_used_if_the_keys_are_needed_only_beside_it()
    {
        var solution = new FixSolution(new LocalDataProtectionKeysCodeFix()).AddHost(
            $"if (args is [])\n{{\nservices.AddRazorPages();\n{Redis}\n}}"
        );

        Assert.Contains("PersistKeysToStackExchangeRedis", await solution.AssertUnsafeAsync("Redis must persist"));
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

    [Fact]
    public Task No_fix_is_offered_if_the_options_of_the_cache_replace_its_connection_string() =>
        Create(Redis + "services.AddStackExchangeRedisCache(o => o.ConfigurationOptions = new() { Password = args[0] });")
            .AssertNoFixAsync();

    [Fact]
    public async Task The_keys_use_the_connection_that_the_program_registers_with_all_its_options()
    {
        var solution = Create(Connect("o => o.Password = args[0]"));

        var code = await solution.AssertUnsafeAsync("sign in again");

        Assert.Contains(".Configure<ConnectionMultiplexer>((keys, redis) =>", code, StringComparison.Ordinal);
        Assert.Empty(await solution.GetDiagnosticsAsync());
    }

    [Fact]
    public async Task The_keys_use_a_connection_in_scope()
    {
        var solution = new FixSolution(new LocalDataProtectionKeysCodeFix()).AddHost(
            "var carts = StackExchange.Redis.ConnectionMultiplexer.Connect(args[0], o => o.Password = args[1]);\nservices.AddRazorPages();"
        );

        Assert.Contains("PersistKeysToStackExchangeRedis(carts, ", await solution.AssertUnsafeAsync("sign in again"));
    }

    [Fact]
    public async Task The_title_names_the_package_if_the_host_cannot_change_the_project_file()
    {
        var titles = await Create(Database).GetTitlesAsync(withReasons: true);

        Assert.Contains("add the package Microsoft.AspNetCore.DataProtection.EntityFrameworkCore 8.0.0", Assert.Single(titles));
    }

    private static string Connect(string options) =>
        $"""services.AddSingleton(StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Carts"]!, {options}));""";

    private static FixSolution Create(string setup) =>
        new FixSolution(new LocalDataProtectionKeysCodeFix()).AddHost(
            "services.AddRazorPages();\n" + setup,
            "class Shop(DbContextOptions<Shop> options) : DbContext(options);"
        );
}
