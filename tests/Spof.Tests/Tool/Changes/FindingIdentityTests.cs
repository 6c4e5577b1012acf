using Spof.Analysis;
using Spof.Analysis.Changes;
using Spof.Model;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Changes;

/// <summary>The gate tells a new problem from a renamed one, and a resolved problem from a hidden one.</summary>
public sealed class FindingIdentityTests
{
    [Theory]
    [InlineData("Carts", "Carts Holds", 1, GateOutcome.Failed)]
    [InlineData("Carts", "Carts Holds", 2, GateOutcome.Failed)]
    [InlineData("Carts", "Baskets", 2, GateOutcome.Passed)]
    public async Task A_further_store_of_state_fails(string before, string after, int replicas, GateOutcome expected)
    {
        const string Store = """
            var NAME = new Dictionary<string, string>();
            app.MapPut("/NAME", (string id, string text) => { NAME[id] = text; });
            app.MapGet("/NAME", (string id) => NAME[id]);
            """;
        Assert.Equal(expected, await EvaluateAsync(Create(before), Create(after)));

        SmallSystem Create(string names) =>
            new SmallSystem()
                .AddProgram("desk", "", string.Join('\n', names.Split(' ').Select(name => Store.Replace("NAME", name))))
                .Deploy("desk", replicas);
    }

    [Theory]
    [InlineData("Stock:Url", GateOutcome.Passed)]
    [InlineData("Prices:Url", GateOutcome.Failed)]
    public async Task A_renamed_client_is_new_only_with_another_destination(string newKey, GateOutcome expected)
    {
        Assert.Equal(expected, await EvaluateAsync(Create("Stock", "Stock:Url"), Create("Inventory", newKey)));

        static SmallSystem Create(string name, string key) =>
            new SmallSystem().AddProgram(
                "desk",
                $"""builder.Services.AddHttpClient<{name}>(http => http.BaseAddress = new(builder.Configuration["{key}"]));""",
                $"""app.MapGet("/", ({name} client) => client.GetAsync());""",
                $$"""class {{name}}(HttpClient http) { public Task<string> GetAsync() => http.GetStringAsync("all"); }"""
            );
    }

    [Theory]
    [InlineData("token: abc\nkey: abc", "token: abc\nkey: abc", GateOutcome.Inconclusive)]
    [InlineData("token: abc\nkey: abc", "pay: https://api.stripe.com\nkey: abc", GateOutcome.Inconclusive)]
    [InlineData("token: abc", "token: abc", GateOutcome.Inconclusive)]
    [InlineData("token: abc", "pay: https://api.stripe.com", GateOutcome.Passed)]
    public async Task Deleting_a_required_value_passes_only_if_a_pipeline_supplies_others_and_no_finding_is_lost(
        string secrets,
        string remainingValues,
        GateOutcome expected
    )
    {
        const string Template = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: desk }
            spec:
              replicas: 2
              template:
                spec:
                  containers:
                    - name: main
                      image: desk
                      env:
                        - { name: PAY, value: {{ required "Set pay" .Values.pay }} }
                        - { name: TOKEN, value: {{ required "Set token" .Values.token }} }
                        - { name: KEY, value: {{ required "Set key" .Values.key }} }
            """;
        Assert.Equal(expected, await EvaluateAsync(Create($"{secrets}\npay: https://api.stripe.com"), Create(remainingValues)));

        static SmallSystem Create(string values) =>
            new SmallSystem()
                .AddFile("chart/Chart.yaml", "{ apiVersion: v2, name: desk, version: 1.0.0 }")
                .AddFile("chart/values.yaml", values)
                .AddFile("chart/templates/desk.yaml", Template);
    }

    [Theory]
    [InlineData("""await new HttpClient().GetStringAsync("https://api.stripe.com/v1/audit");""", false)]
    [InlineData("await Task.Yield();", true)]
    public async Task A_new_third_party_in_a_callback_of_a_library_does_not_pass(string statement, bool passes)
    {
        Assert.Equal(passes, await EvaluateAsync(Create(""), Create(statement)) == GateOutcome.Passed);

        static SmallSystem Create(string statement) =>
            new SmallSystem()
                .Deploy("desk", 2)
                .AddUsings("desk", "Microsoft.EntityFrameworkCore", "Microsoft.EntityFrameworkCore.Diagnostics")
                .AddProgram(
                    "desk",
                    """builder.Services.AddDbContext<Store>(o => o.UseNpgsql(builder.Configuration["Db"]).AddInterceptors(new Audit()));""",
                    """app.MapPost("/", (Store store) => store.SaveChangesAsync());""",
                    $$"""
                    class Store(DbContextOptions<Store> options) : DbContext(options);
                    class Audit : SaveChangesInterceptor
                    {
                        public override async ValueTask<int> SavedChangesAsync(SaveChangesCompletedEventData data, int result, CancellationToken token)
                        {
                            {{statement}}
                            return result;
                        }
                    }
                    """,
                    "Npgsql.EntityFrameworkCore.PostgreSQL"
                );
    }

    [Theory]
    [InlineData(
        """partial class Audit { public override int SavedChanges(SaveChangesCompletedEventData data, int result) => new HttpClient().GetStringAsync("https://api.stripe.com").Result.Length; }""",
        false
    )]
    [InlineData(
        """partial class Store { protected override void OnConfiguring(DbContextOptionsBuilder options) => SavingChanges += (_, _) => new HttpClient().GetStringAsync("https://api.adyen.com").Wait(); }""",
        false
    )]
    [InlineData(
        """class Unused : SaveChangesInterceptor { public override async ValueTask<int> SavedChangesAsync(SaveChangesCompletedEventData data, int result, CancellationToken token) => (await new HttpClient().GetStringAsync("https://api.adyen.com")).Length; }""",
        true
    )]
    [InlineData("""class Unused { public Task Send() => new HttpClient().GetStringAsync("https://api.adyen.com"); }""", true)]
    [InlineData(
        """class Plugin { public Task Send() => new HttpClient().GetStringAsync("https://api.adyen.com"); } static class Loader { public static Type Load(string name) => Type.GetType(name); }""",
        false
    )]
    public async Task A_new_call_while_saving_passes_only_in_unused_code(string addition, bool passes)
    {
        const string Setup =
            """builder.Services.AddDbContext<Store>(o => o.UseNpgsql(builder.Configuration["Db"]).AddInterceptors(new Audit()));""";
        const string Routes = """
            app.MapPost("/", (Store store) => store.SaveChanges());
            app.MapGet("/balance", () => new HttpClient().GetStringAsync("https://api.stripe.com"));
            """;
        const string Types =
            "partial class Store(DbContextOptions<Store> options) : DbContext(options); partial class Audit : SaveChangesInterceptor;";

        Assert.Equal(passes, await EvaluateAsync(Create(""), Create(addition)) == GateOutcome.Passed);

        static SmallSystem Create(string addition) =>
            new SmallSystem()
                .Deploy("desk", 2)
                .AddUsings("desk", "Microsoft.EntityFrameworkCore", "Microsoft.EntityFrameworkCore.Diagnostics")
                .AddProgram("desk", Setup, Routes, Types + addition, "Npgsql.EntityFrameworkCore.PostgreSQL");
    }

    [Fact]
    public async Task Registering_an_interceptor_that_calls_a_third_party_does_not_pass()
    {
        const string Types = """
            class Store(DbContextOptions<Store> options) : DbContext(options);
            class Audit : DbCommandInterceptor
            {
                public override int NonQueryExecuted(System.Data.Common.DbCommand command, CommandExecutedEventData data, int result) =>
                    new HttpClient().GetStringAsync("https://api.stripe.com").Result.Length;
            }
            """;

        Assert.NotEqual(GateOutcome.Passed, await EvaluateAsync(Create(""), Create(".AddInterceptors(new Audit())")));

        static SmallSystem Create(string registration) =>
            new SmallSystem()
                .Deploy("desk", 2)
                .AddUsings("desk", "Microsoft.EntityFrameworkCore", "Microsoft.EntityFrameworkCore.Diagnostics")
                .AddProgram(
                    "desk",
                    $"""builder.Services.AddDbContext<Store>(o => o.UseNpgsql("Host=db"){registration});""",
                    """app.MapPost("/", (Store store) => store.SaveChanges());""",
                    Types,
                    "Npgsql.EntityFrameworkCore.PostgreSQL"
                );
    }

    private static async Task<GateOutcome> EvaluateAsync(SmallSystem before, SmallSystem after)
    {
        var current = await after.ScanAsync() with { MinimumCoverage = 0 };
        var compared = BaselineComparison.Compare(current, BaselineBuilder.Build(await before.ScanAsync()));
        return QualityGate.Evaluate(compared, FindingLevel.Warning, strict: false).Outcome;
    }
}
