using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class UnlockedMigrationRuleTests
{
    private const string DbUp =
        "namespace DbUp; public class UpgradeEngine { public UpgradeEngine Build() => this; public void PerformUpgrade() { } }";

    private static RuleTest Test =>
        new()
        {
            Analyzer = new OptInRulesAnalyzer(),
            Rule = "SPOF4013",
            Libraries = [("dbup-core", DbUp), ("DistributedLock.Core", JobWithoutLeaderRuleTests.LockLibrary)],
        };

    [Theory]
    [InlineData("shop.Database.[|Migrate|]();")]
    [InlineData("await shop.Database.[|EnsureCreatedAsync|]();")]
    [InlineData("new DbUp.UpgradeEngine().[|PerformUpgrade|]();")]
    [InlineData("if (!shop.Rooms.Any()) { shop.Rooms.Add(new(1)); shop.[|SaveChanges|](); }")]
    [InlineData("""shop.Database.[|ExecuteSqlRaw|]("INSERT INTO rooms VALUES (1)");""")]
    [InlineData("Prepare(); void Prepare() => shop.Database.[|Migrate|]();")]
    [InlineData("lock (shop) { shop.Database.[|Migrate|](); }")]
    [InlineData("await using (await Gate.AcquireAsync()) { } shop.Database.[|Migrate|]();")]
    [InlineData("var held = await Gate.AcquireAsync(); await held.DisposeAsync(); shop.Database.[|Migrate|]();")]
    public Task Work_at_startup_without_a_shared_lock_is_reported(string startup) => Test.VerifyAsync(CreateProgram(startup));

    [Theory]
    [InlineData("await using (await Gate.AcquireAsync()) { shop.Database.Migrate(); }")]
    [InlineData("await using var held = await Gate.AcquireAsync(); shop.Database.Migrate();")]
    [InlineData("""shop.Database.ExecuteSqlRaw("SELECT pg_advisory_lock(1)"); shop.Database.Migrate();""")]
    [InlineData("if (app.Environment.IsDevelopment()) { shop.Database.Migrate(); }")]
    [InlineData("""if (args is ["migrate"]) { shop.Database.Migrate(); return; }""")]
    [InlineData("""shop.Database.ExecuteSqlRaw("INSERT INTO rooms VALUES (1) ON CONFLICT DO NOTHING");""")]
    [InlineData("""app.MapPost("/rooms", () => { shop.Rooms.Add(new(1)); shop.SaveChanges(); });""")]
    [InlineData("new Birds().Migrate();")]
    public Task Locked_repeatable_and_other_work_is_not_reported(string startup) => Test.VerifyAsync(CreateProgram(startup));

    [Theory]
    [InlineData("foreach (var id in new[] { 1, 2 })", true)]
    [InlineData("while (await queue.WaitToReadAsync())", false)]
    public Task A_hosted_service_seeds_only_if_it_does_not_wait_for_work(string loop, bool isReported)
    {
        var service = $$"""
            class Setup(Shop shop, System.Threading.Channels.ChannelReader<int> queue) : BackgroundService
            {
                protected override Task ExecuteAsync(CancellationToken stop) => RunAsync();
                private async Task RunAsync() { await Task.Yield(); {{loop}} { shop.Rooms.Add(new(1)); shop.[|SaveChanges|](); } }
            }
            """;
        return Test.VerifyAsync(isReported, CreateProgram("") + service);
    }

    [Fact]
    public Task A_program_that_only_migrates_is_not_reported() =>
        Test.VerifyAsync("new DbUp.UpgradeEngine().Build().PerformUpgrade();");

    private static string CreateProgram(string startup) =>
        $$"""
            using Medallion.Threading;
            using Microsoft.EntityFrameworkCore;
            var app = WebApplication.CreateBuilder(args).Build();
            var shop = app.Services.GetRequiredService<Shop>();
            {{startup}}
            app.MapGet("/", () => 1);
            app.Run();
            record Room(int Id);
            class Shop : DbContext { public DbSet<Room> Rooms => Set<Room>(); }
            class Birds { public void Migrate() { } }
            """;
}
