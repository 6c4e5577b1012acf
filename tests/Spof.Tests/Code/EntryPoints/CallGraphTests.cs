namespace Spof.Code.Tests.EntryPoints;

/// <summary>The dependencies of a route do not depend on how its calls are written.</summary>
public sealed class CallGraphTests
{
    private const string Types = """
        using Source = Npgsql.NpgsqlDataSource;
        public class Aliased(Source ships) { public Task Read() => ships.CountAsync(); }
        public class Plain { public virtual Task Read() => Task.CompletedTask; }
        public class Derived(NpgsqlDataSource ships) : Plain { public override Task Read() => ships.CountAsync(); }
        public class Finder(NpgsqlDataSource ships) { public Task Find(string name) => Task.CompletedTask; public Task Find(Guid id) => ships.CountAsync(); }
        public class Table(NpgsqlDataSource ships)
        {
            public object? this[int index] => ships.CountAsync().Result;
            public int Size { get => 0; set => ships.CountAsync().Wait(); }
            public IEnumerator<int> GetEnumerator() { ships.CountAsync().Wait(); yield return 1; }
            public static implicit operator int(Table table) => (int)table[0]!;
            public static Table operator +(Table table, int rows) { table.Size = rows; return table; }
        }
        public sealed class Lease(NpgsqlDataSource ships) : IDisposable { public void Dispose() => ships.CountAsync().Wait(); }
        public record Holder(NpgsqlDataSource Ships);
        public class Parser(NpgsqlDataSource ships) { public bool TryGet(out NpgsqlDataSource found) { found = ships; return true; } }
        public interface IReader { static abstract Task Read(NpgsqlDataSource ships); }
        public class StaticReader : IReader { public static Task Read(NpgsqlDataSource ships) => ships.CountAsync(); }
        public static class Calls
        {
            public static Task Load(this Finder finder, string name) => Task.CompletedTask;
            public static Task Load(this Finder finder, int id) => finder.Find(Guid.Empty);
            public static Task Apply<T>(T target, Func<T, Task> work) => work(target);
            public static Task ReadWith<T>(NpgsqlDataSource ships) where T : IReader => T.Read(ships);
            public static Task Read(NpgsqlDataSource ships, bool isCached) => isCached ? Task.CompletedTask : ships.CountAsync();
            extension(NpgsqlDataSource ships) { public Task<object?> Total => ships.CountAsync(); }
        }
        """;

    [Theory]
    [InlineData("await new Aliased(ships).Read();")]
    [InlineData("Plain plain = new Derived(ships); await plain.Read();")]
    [InlineData("await new Finder(ships).Find(Guid.Empty);")]
    [InlineData("await new Finder(ships).Load(7);")]
    [InlineData("var plain = new Plain(); plain = new Derived(ships); await plain.Read();")]
    [InlineData("var (plain, _) = (new Derived(ships), 2); await plain.Read();")]
    [InlineData("_ = new Table(ships)[0];")]
    [InlineData("new Table(ships).Size = 3;")]
    [InlineData("using (new Lease(ships)) { }")]
    [InlineData("foreach (var row in new Table(ships)) { }")]
    [InlineData("int rows = new Table(ships);")]
    [InlineData("_ = new Table(ships) + 1;")]
    [InlineData("await new Holder(ships).Ships.CountAsync();")]
    [InlineData("new Parser(ships).TryGet(out var found); await found.CountAsync();")]
    [InlineData("await Calls.Apply(new Derived(ships), target => target.Read());")]
    [InlineData("await Calls.ReadWith<StaticReader>(ships);")]
    [InlineData("await Calls.Read(ships, isCached: false);")]
    [InlineData("await ships.Total;")]
    [InlineData(
        "var isFirst = true; foreach (var plain in new[] { new Plain(), new Plain() }) { if (!isFirst) await ships.CountAsync(); isFirst = false; }"
    )]
    [InlineData("var isSet = false; Action set = () => isSet = true; set(); if (isSet) await ships.CountAsync();")]
    [InlineData("await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => ships.CountAsync()));")]
    public async Task A_call_is_found(string body) => Assert.Equal("GET /: Ships\nstart-up:", await Analyze(body));

    [Theory]
    [InlineData("await new Plain().Read();")]
    [InlineData("await new Finder(ships).Find(\"name\");")]
    [InlineData("await new Finder(ships).Load(\"name\");")]
    [InlineData("Plain plain = new Derived(ships); plain = new Plain(); await plain.Read();")]
    [InlineData("_ = new Table(ships).Size;")]
    [InlineData("_ = new Lease(ships);")]
    [InlineData("await Calls.Read(ships, isCached: true);")]
    [InlineData("Func<Task> unused = () => ships.CountAsync();")]
    public async Task A_similar_call_that_runs_other_code_is_not_a_dependency(string body) =>
        Assert.Equal("GET /:\nstart-up:", await Analyze(body));

    [Fact]
    public async Task A_member_that_other_code_assigns_is_not_assumed_to_keep_its_value() =>
        Assert.Equal(
            "GET /count: Ships\nGET /fixed:\nPOST /enable:\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddSingleton<Counter>();",
                """
                app.MapGet("/count", (Counter counter) => counter.CountAsync());
                app.MapGet("/fixed", (Counter counter) => counter.CountFixedAsync());
                app.MapPost("/enable", (Counter counter) => counter.Enable());
                """,
                """
                public class Counter(NpgsqlDataSource ships)
                {
                    private bool _isEnabled = false;
                    private bool _isFixed = false;
                    public void Enable() => _isEnabled = true;
                    public async Task CountAsync() { if (_isEnabled) await ships.CountAsync(); }
                    public async Task CountFixedAsync() { if (_isFixed) await ships.CountAsync(); }
                }
                """
            )
        );

    [Fact]
    public async Task Each_method_of_a_cycle_has_the_dependencies_of_the_others() =>
        Assert.Equal(
            "GET /even: Ships, Weather\nGET /odd: Ships, Weather\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<Cycle>();",
                """app.MapGet("/even", (Cycle cycle, int n) => cycle.Even(n)); app.MapGet("/odd", (Cycle cycle, int n) => cycle.Odd(n));""",
                """
                public class Cycle(NpgsqlDataSource ships, Weather weather)
                {
                    public async Task Even(int n) { if (n > 0) await Odd(n - 1); await ships.CountAsync(); }
                    public async Task Odd(int n) { if (n > 0) await Even(n - 1); await weather.NowAsync(); }
                }
                """
            )
        );

    [Fact]
    public async Task A_call_chain_that_is_deeper_than_the_stack_limit_is_followed()
    {
        var methods = Enumerable
            .Range(0, 300)
            .Select(i => $"public static Task M{i}(NpgsqlDataSource ships) => M{i + 1}(ships);");
        var code =
            $"public static class Chain {{ {string.Concat(methods)} public static Task M300(NpgsqlDataSource ships) => ships.CountAsync(); }}";

        Assert.Equal(
            "GET /: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync("", """app.MapGet("/", Chain.M0);""", code)
        );
    }

    /// <summary>A call that is not resolved is unknown, never absent.</summary>
    [Theory]
    [InlineData("(Plain plain) => plain.MissingAsync()", "the call of 'Plain.MissingAsync' could not be resolved")]
    [InlineData(
        "(IPayments payments) => payments.ChargeAsync()",
        "'IPayments.ChargeAsync' belongs to a package that was not found and has no model"
    )]
    [InlineData("Handlers.FromElsewhere", "the route handler was not found")]
    [InlineData("(Plain plain) => plain.Read()", null)]
    public async Task An_unresolved_call_makes_its_route_unknown(string handler, string? reason)
    {
        var project = await SampleWebApp.ReadAsync(
            "",
            $"""app.MapGet("/", {handler}); app.MapGet("/other", () => 1);""",
            "public class Plain { public int Read() => 1; }"
        );

        Assert.Equal(reason, project.Entries.Single(entry => entry.Name == "GET /").Unknowns.SingleOrDefault()?.Reason);
        Assert.Empty(project.Entries.Single(entry => entry.Name == "GET /other").Unknowns);
    }

    private static Task<string> Analyze(string body) =>
        SampleWebApp.DescribeDependenciesAsync(
            "",
            $$"""app.MapGet("/", async (NpgsqlDataSource ships) => { {{body}} });""",
            "",
            ("Types.cs", Types)
        );
}
