using System.Globalization;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class RetriedWritesRuleTests
{
    private const string Begin = "using var t = db.Database.BeginTransaction();";
    private const string Commit = "db.SaveChanges(); t.Commit();";

    [Theory]
    [InlineData(Begin + Commit, "loses the changes")]
    [InlineData(Begin + "db.Stocks.First().Count = 0;" + Commit, "loses the changes")]
    [InlineData(Begin + "var s = db.Stocks.First(); s.Count -= 1;" + Commit, "tracked entity twice")]
    [InlineData(Begin + "db.Stocks.First().Take();" + Commit, "tracked entity twice")]
    [InlineData(Begin + "db.Add(new Stock());" + Commit, "new rows twice")]
    [InlineData("var s = new Stock(); db.Stocks.Add(s); db.SaveChanges();", "new rows twice")]
    [InlineData("db.Add(Stock.Create()); db.SaveChanges();", "new rows twice")]
    [InlineData("db.AddRange(new Stock(), new Stock()); db.SaveChanges();", "new rows twice")]
    [InlineData(Begin + "db.Stocks.First().Count = 0; db.Add(stock);" + Commit, "loses the changes")]
    [InlineData(Begin + "db.Add(new Stock());" + Commit + "db.ChangeTracker.Clear();", "new rows twice")]
    [InlineData("using var other = new Db(null!);" + Begin + "db.Add(new Stock());" + Commit, "new rows twice")]
    public async Task The_message_says_what_a_retry_does(string block, string harm) =>
        Assert.Contains(harm, await RunAsync(Execute(block)));

    [Theory]
    [InlineData("db.SaveChanges();")]
    [InlineData(Begin + "db.Stocks.ToList(); t.Commit();")]
    [InlineData(Begin + "db.SaveChanges(false); t.Commit();")]
    [InlineData(Begin + "db.Update(stock);" + Commit)]
    [InlineData("db.ChangeTracker.Clear();" + Begin + "db.Add(new Stock());" + Commit)]
    [InlineData("using var db = new Db(null!);" + Begin + "db.Add(new Stock());" + Commit)]
    [InlineData(Begin + "stock.Count = 0; db.Entry(stock).State = EntityState.Modified;" + Commit)]
    [InlineData("try { db.Add(new Stock()); db.SaveChanges(); } finally { db.ChangeTracker.Clear(); }")]
    public async Task A_block_that_starts_from_the_same_state_is_not_reported(string block) =>
        Assert.Empty(await RunAsync(Execute(block)));

    [Fact]
    public async Task A_context_without_retries_is_not_reported() =>
        Assert.Empty(await RunAsync(Execute(Begin + Commit), "CommandTimeout(1)"));

    [Theory]
    [InlineData("db.SaveChanges()", true)]
    [InlineData("db.SaveChanges(false)", false)]
    public async Task A_wrapper_is_analyzed_with_the_delegates_of_its_callers(string action, bool isReported) =>
        Assert.Equal(isReported, await RunAsync($"Run(db, () => {action});") != "");

    private static string Execute(string block) => $"db.Database.CreateExecutionStrategy().Execute(() => {{ {block} }});";

    private static async Task<string> RunAsync(string code, string option = "EnableRetryOnFailure()")
    {
        var found = await new RuleTest { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF2004" }.RunAsync(
            $$"""
            using Microsoft.EntityFrameworkCore;
            WebApplication.CreateBuilder(args).Services.AddDbContext<Db>(o => o.UseNpgsql(args[0], n => n.{{option}}));
            class Db(DbContextOptions<Db> options) : DbContext(options) { public DbSet<Stock> Stocks => Set<Stock>(); }
            class Stock { public int Count { get; set; } public void Take() => Count--; public static Stock Create() => new(); }
            class Orders
            {
                void Buy(Db db, Stock stock) { {{code}} }

                void Run(DbContext db, Action action)
                {
                    var strategy = db.Database.CreateExecutionStrategy();
                    strategy.Execute(() => { {{Begin}} action(); t.Commit(); });
                }
            }
            """
        );
        return string.Concat(found.Select(diagnostic => diagnostic.GetMessage(CultureInfo.InvariantCulture)));
    }
}
