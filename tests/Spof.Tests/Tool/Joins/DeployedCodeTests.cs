using Spof.Model;

namespace Spof.Tool.Tests.Joins;

public sealed class DeployedCodeTests
{
    [Theory]
    [InlineData("true", 1)]
    [InlineData("DateTime.Now.Hour > 3", 1)]
    [InlineData("false", 0)]
    [InlineData("false", 1, "ref var alias = ref isShared; alias = true;")]
    public async Task A_client_in_a_branch_that_the_program_never_takes_is_not_a_dependency(
        string argument,
        int count,
        string statement = ""
    )
    {
        var setup = $$"""
            static class Setup
            {
                public static void AddCache(IServiceCollection services, bool isShared)
                {
                    {{statement}} if (isShared) services.AddStackExchangeRedisCache(o => o.Configuration = "cache.corp:6379");
                }
            }
            """;
        var system = new SmallSystem().AddProgram(
            "desk",
            $"Setup.AddCache(builder.Services, {argument});",
            """app.MapGet("/", () => 1);""",
            setup,
            "Microsoft.Extensions.Caching.StackExchangeRedis"
        );

        Assert.Equal(count, (await system.ScanAsync()).System.Projects.Single().Dependencies.Length);
    }

    [Theory]
    [InlineData("/app/data", FindingLevel.Note)]
    [InlineData("/backup/data", FindingLevel.Warning)]
    public async Task A_volume_keeps_a_relative_file_only_below_the_working_directory(string mount, FindingLevel level)
    {
        var system = new SmallSystem()
            .AddProgram(
                "desk",
                """builder.Services.AddDbContext<DbContext>(o => o.UseSqlite("Data Source=data/shop.db"));""",
                """app.MapPost("/", (DbContext db) => db.SaveChanges());""",
                "",
                "Microsoft.EntityFrameworkCore.Sqlite"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore")
            .Deploy(
                "desk",
                1,
                $"volumeMounts: [{{ name: data, mountPath: {mount} }}]",
                "volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]"
            );

        Assert.Equal(level, (await system.GetFindingAsync("SPOF2005"))?.Level);
    }

    [Theory]
    [InlineData(FallbackKind.Alternate, false)]
    [InlineData(FallbackKind.None, true)]
    public async Task A_declared_fallback_removes_the_finding_about_its_client(FallbackKind fallback, bool isReported)
    {
        var node = new NodeSetting
        {
            NodePattern = "api.stripe.com",
            Fallback = fallback,
            At = new("spof.yml", 1),
        };

        var assessment = await CreatePaymentSystem().ScanAsync(new() { Nodes = [node] });

        Assert.Equal(isReported, assessment.System.CodeFindings.Any(finding => finding.RuleId == "SPOF3001"));
        Assert.Contains(assessment.System.CodeFindings, finding => finding.RuleId == "SPOF1001");
    }

    [Fact]
    public async Task The_caveat_of_a_code_rule_is_the_reason_for_its_level()
    {
        var finding = await CreatePaymentSystem().GetFindingAsync("SPOF1001");

        Assert.Equal(FindingLevel.Note, finding!.Level);
        Assert.Equal(["it is the global endpoint of a known vendor"], finding.LevelReasons);
    }

    [Theory]
    [InlineData("AddHttpClient<IStock, Stock>()", "IStock")]
    [InlineData("AddClient<Stock>()", "Stock")]
    public async Task A_refactored_registration_keeps_the_fingerprint_of_its_finding(string registration, string injected)
    {
        Assert.Equal(
            await GetFingerprintAsync("AddHttpClient<Stock>()", "Stock"),
            await GetFingerprintAsync(registration, injected)
        );

        static async Task<string> GetFingerprintAsync(string registration, string injected)
        {
            const string Types = """
                interface IStock { Task<string> Get(); }
                class Stock(HttpClient http) : IStock { public Task<string> Get() => http.GetStringAsync("/count"); }
                static class Setup { public static void AddClient<T>(this IServiceCollection all) where T : class => all.AddHttpClient<T>(); }
                """;
            var system = new SmallSystem().AddProgram(
                "desk",
                $"builder.Services.{registration};",
                $"app.MapGet(\"/\", ({injected} stock) => stock.Get());",
                Types
            );
            return (await system.GetFindingAsync("SPOF3001"))!.Fingerprint;
        }
    }

    private static SmallSystem CreatePaymentSystem() =>
        new SmallSystem()
            .AddProgram("desk", "", """app.MapGet("/", () => new HttpClient().GetStringAsync("https://api.stripe.com/v1"));""")
            .Deploy("desk", 2);
}
