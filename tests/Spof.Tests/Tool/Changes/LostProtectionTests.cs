using Spof.Analysis.Changes;
using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

public sealed class LostProtectionTests
{
    private const string Plain = """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Main"]));""";
    private const string Retrying =
        """builder.Services.AddDbContext<Db>(o => o.UseNpgsql(builder.Configuration["Main"], n => n.EnableRetryOnFailure()));""";
    private const string Cookies = "builder.Services.AddAuthentication().AddCookie();";
    private const string SharedKeys =
        Cookies + """builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(@"\\files\keys"));""";

    [Theory]
    [InlineData(Retrying, Plain, 2, true)]
    [InlineData("", Plain, 2, false)]
    [InlineData(Plain, Plain, 2, false)]
    [InlineData(SharedKeys, Cookies, 2, true)]
    [InlineData(SharedKeys, Cookies, 1, true)]
    public async Task Removing_retries_or_shared_keys_is_an_error(string before, string after, int replicas, bool isError)
    {
        var compared = BaselineComparison.Compare(
            await ScanAsync(after, replicas),
            BaselineBuilder.Build(await ScanAsync(before, replicas))
        );

        Assert.Equal(isError, compared.Findings.Any(f => f is { Level: FindingLevel.Error, IsInBaseline: false }));
    }

    private static Task<Assessment> ScanAsync(string setup, int replicas) =>
        new SmallSystem()
            .AddProgram(
                "desk",
                setup,
                """app.MapGet("/", (Db db) => db.SaveChanges());""",
                "class Db(DbContextOptions<Db> options) : DbContext(options);",
                "Npgsql.EntityFrameworkCore.PostgreSQL"
            )
            .AddUsings("desk", "Microsoft.EntityFrameworkCore", "Microsoft.AspNetCore.DataProtection")
            .Deploy("desk", replicas)
            .ScanAsync();
}
