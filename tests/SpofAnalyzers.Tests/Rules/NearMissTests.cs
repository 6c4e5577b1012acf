using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Pairs of ordinary programs that differ only in whether a rule applies.</summary>
public sealed class NearMissTests
{
    [Theory]
    [InlineData("var task = http.GetAsync(\"a\"); await task;", true)]
    [InlineData("var task = http.GetAsync(\"a\"); try { await task; } catch (Exception) { }", false)]
    [InlineData("await ((Task)http.GetAsync(\"a\")).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);", false)]
    public Task A_task_fails_where_it_is_awaited(string body, bool isReported) =>
        VerifyAsync(
            "SPOF5009",
            isReported,
            $"class Poller(HttpClient http) : BackgroundService {{ protected override async Task ExecuteAsync(CancellationToken stop) {{ [|while|] (true) {{ {body} }} }} }}"
        );

    [Theory]
    [InlineData("logos", "", true)]
    [InlineData("templates", "", true)]
    [InlineData("logs", "", false)]
    [InlineData("logos", "File.Delete(path);", false)]
    public Task Only_a_file_that_is_kept_is_durable(string folder, string after, bool isReported) =>
        VerifyAsync(
            "SPOF4011",
            isReported,
            $"class Uploads(IWebHostEnvironment host) {{ public void Save(string name) {{ var path = Path.Combine(host.WebRootPath, \"{folder}\", name); File.[|WriteAllText|](path, name); {after} }} }}"
        );

    [Theory]
    [InlineData("0", true)]
    [InlineData("30", false)]
    public Task A_command_timeout_of_zero_is_infinite(string seconds, bool isReported) =>
        VerifyAsync(
            "SPOF3007",
            isReported,
            $"class Db : DbContext {{ protected override void OnConfiguring(DbContextOptionsBuilder o) => o.UseNpgsql(\"\", n => n.[|CommandTimeout|]({seconds})); }}"
        );

    [Theory]
    [InlineData("", true)]
    [InlineData("void Reset() => Interlocked.Exchange(ref _chart, null);", false)]
    public Task A_lazy_value_can_be_replaced_by_reference(string member, bool isReported) =>
        VerifyAsync(
            "SPOF3016",
            isReported,
            $"class Charts {{ static Lazy<Task<string>> [|_chart|] = new(() => new HttpClient().GetStringAsync(\"http://charts\")); {member} }}"
        );

    [Theory]
    [InlineData("ReadWrite", true)]
    [InlineData("Memory", false)]
    public Task A_builder_can_select_an_in_memory_database(string mode, bool isReported) =>
        VerifyAsync(
            "SPOF2005",
            isReported,
            $"class Db : DbContext {{ protected override void OnConfiguring(DbContextOptionsBuilder o) => o.[|UseSqlite|](new SqliteConnectionStringBuilder {{ DataSource = \"shop\", Mode = SqliteOpenMode.{mode} }}.ToString()); }}"
        );

    [Theory]
    [InlineData("10.0.3.17", true)]
    [InlineData("localhost", false)]
    public Task The_default_of_a_key_that_no_file_sets_is_analyzed(string host, bool isReported) =>
        VerifyAsync(
            "SPOF2001",
            isReported,
            $"builder.Services.AddDbContext<DbContext>(o => o.[|UseNpgsql|](builder.Configuration[\"Shop\"] ?? \"Host={host};Database=shop\"));"
        );

    private static Task VerifyAsync(string rule, bool isReported, string types) =>
        new RuleTest
        {
            Analyzer = rule switch
            {
                "SPOF2001" => new DatabaseWithoutFailoverAnalyzer(),
                "SPOF4001" => new CriticalStateAnalyzer(),
                _ => new DefaultRulesAnalyzer(),
            },
            Rule = rule,
        }.VerifyAsync(
            isReported,
            $"""
            using Microsoft.Data.Sqlite;
            using Microsoft.EntityFrameworkCore;
            var builder = WebApplication.CreateBuilder(args);
            {(isReported ? types : types.Replace("[|", "", StringComparison.Ordinal).Replace("|]", "", StringComparison.Ordinal))}
            """
        );
}
