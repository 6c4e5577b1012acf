using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class LocalDataProtectionKeysCodeFixTests
{
    private static FixTest<DefaultRulesAnalyzer, LocalDataProtectionKeysCodeFix> Test => new("SPOF4004");

    [Theory]
    [InlineData("", "Redis")]
    [InlineData(
        "builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString(\"Carts\"));",
        "Carts"
    )]
    public Task The_keys_are_stored_in_the_Redis_that_the_program_uses(string cache, string connectionName) =>
        Test.VerifyAsync(
            $"""
            using Microsoft.AspNetCore.DataProtection;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.[|AddRazorPages|]();
            {cache}
            """,
            $"""
            using Microsoft.AspNetCore.DataProtection;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddRazorPages();
            builder.Services.AddDataProtection().PersistKeysToStackExchangeRedis(
                StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("{connectionName}")!, redis => redis.AbortOnConnectFail = false),
                "TestProject.DataProtection");
            {cache}
            """
        );

    [Fact]
    public Task A_store_that_the_user_chose_is_not_replaced()
    {
        const string source = """
            using Microsoft.AspNetCore.DataProtection;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddDataProtection().[|PersistKeysToFileSystem|](new DirectoryInfo("/keys"));
            """;
        return Test.VerifyAsync(source, source);
    }
}
