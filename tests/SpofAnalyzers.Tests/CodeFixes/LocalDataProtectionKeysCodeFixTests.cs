using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class LocalDataProtectionKeysCodeFixTests
{
    private static FixTest<DefaultRulesAnalyzer, LocalDataProtectionKeysCodeFix> Test => new("SPOF4004");

    [Theory]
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
            builder.Services.AddDataProtection().SetApplicationName("TestProject").PersistKeysToStackExchangeRedis(
                StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("{connectionName}")!, redis => redis.AbortOnConnectFail = false),
                "TestProject.DataProtection");
            {cache}
            """
        );

    [Theory]
    [InlineData("")]
    [InlineData(
        """services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Carts")); object Encrypt(Microsoft.AspNetCore.DataProtection.IDataProtectionProvider p) => p.CreateProtector("a");"""
    )]
    public Task No_fix_is_offered_without_Redis_or_with_protected_data(string code) =>
        new FixSolution(new LocalDataProtectionKeysCodeFix()).AddHost("services.AddRazorPages();" + code).AssertNoFixAsync();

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
