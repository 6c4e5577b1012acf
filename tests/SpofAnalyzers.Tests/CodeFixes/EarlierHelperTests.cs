using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

/// <summary>Checks that the rules recognize the classes that released code fixes have written into programs.</summary>
public sealed class EarlierHelperTests
{
    [Theory]
    [InlineData("SPOF2003")]
    [InlineData("SPOF3001")]
    public Task A_program_with_the_classes_gets_no_warning(string rule)
    {
        const string Program = """
            using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Db"]).AddInterceptors(new Orders.NpgsqlFailoverInterceptor()));
            builder.Services.AddHttpClient<Rates>().AddHttpMessageHandler(() => new Orders.HttpRetryHandler());
            builder.Build().MapGet("/", (Rates rates, string url) => rates.Get(url));
            class Db(DbContextOptions<Db> options) : DbContext(options);
            class Rates(HttpClient http) { public Task<string> Get(string url) => http.GetStringAsync(url); }
            """;
        var helpers = Directory.GetFiles(Checkout.GetPath("tests", "SpofAnalyzers.Tests", "CodeFixes", "EarlierHelpers"));

        return new RuleTest { Analyzer = new SpofAnalyzers.Rules.DefaultRulesAnalyzer(), Rule = rule }.VerifyAsync([
            Program,
            .. helpers.Select(File.ReadAllText),
        ]);
    }
}
