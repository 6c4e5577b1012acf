using Microsoft.CodeAnalysis;
using SpofAnalyzers.Code;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.State;

/// <summary>How an entry ends, and what a miss does, decide which harm a finding names.</summary>
public sealed class StateHarmTests
{
    private const string Record = "each restart loses what POST /a stored";
    private const string Barrier = "after a restart, what POST /a blocked is allowed again";
    private const string Count = "each restart resets the count that POST /a acts on";
    private const string HandOver = "on another instance, POST /b misses what POST /a gave out";
    private const string EvictedCopy = "POST /a evicts it in one instance, and POST /b keeps the old value in the others";
    private const string Other = "on another or restarted instance";

    private const string Map = "public static readonly ConcurrentDictionary<string, string> M = new();";
    private const string Times = "public static readonly ConcurrentDictionary<string, DateTime> M = new();";
    private const string Find = "return S.M.GetValueOrDefault(id);";

    [Theory]
    [InlineData(Record, "S.M[id] = text;", Find)]
    [InlineData(Record, "S.M[id] = text; if (!File.Exists(id)) S.M.TryRemove(id, out _);", Find)]
    [InlineData(Other, "S.M[id] = text; try { File.Delete(id); } finally { S.M.TryRemove(id, out _); }", Find)]
    [InlineData(Other, "S.M[id] = text; File.Delete(id); S.M.TryRemove(id, out _);", Find)]
    [InlineData(Other, "S.M[id] = text;", "return S.M.TryRemove(id, out var once) ? once : null;")]
    [InlineData(HandOver, "S.M[$\"{Guid.NewGuid()}\"] = text;", "return S.M.TryRemove(id, out var once) ? once : null;")]
    public void An_entry_is_a_record_unless_it_ends_with_a_run_or_one_use(string harm, string write, string read) =>
        AssertHarm(harm, Map, write, read);

    [Theory]
    [InlineData(Record, """app.MapDelete("/c", (string id) => { S.M.TryRemove(id, out _); });""")]
    [InlineData(Other, "_ = new Timer(_ => S.M.Clear(), null, 0, 1000);")]
    public void Only_a_request_may_remove_a_record(string harm, string removal) =>
        AssertHarm(harm, Map, "S.M[id] = text;", Find, removal);

    [Theory]
    [InlineData(Record, "")]
    [InlineData(Record, ", TimeSpan.FromDays(7)")]
    [InlineData(Record, ", DateTimeOffset.UtcNow.AddHours(2)")]
    [InlineData(Other, ", TimeSpan.FromMinutes(10)")]
    [InlineData(Other, ", TimeSpan.Parse(text)")]
    public void A_record_lasts_for_more_than_minutes(string harm, string expiry) =>
        AssertHarm(harm, "", $"cache.Set(\"k\" + id, text{expiry});", "return cache.Get<string>(\"k\" + id);");

    [Theory]
    [InlineData(Barrier, "if (S.Has(id)) return Results.Unauthorized(); return Results.Ok();")]
    [InlineData(Barrier, "if (!S.Has(id)) return Results.Ok(); throw new InvalidOperationException();")]
    [InlineData(Barrier, "if (S.Has(id) || id == \"\") return \"no\"; File.Delete(id); return \"yes\";")]
    [InlineData(Other, "if (!S.Has(id)) return Results.Unauthorized(); return Results.Ok();")]
    [InlineData(Other, "return S.Has(id) == false ? Results.NotFound() : Results.Ok();")]
    public void A_short_lived_entry_is_a_barrier_if_a_hit_refuses_and_a_miss_allows(string harm, string read)
    {
        const string Has = """
            public static bool Has(string id)
            {
                if (!M.TryGetValue(id, out var until)) return false;
                return until > DateTime.UtcNow;
            }
            """;
        AssertHarm(harm, Times + Has, "S.M[id] = DateTime.UtcNow.AddMinutes(15);", read);
    }

    [Theory]
    [InlineData(Count, "TimeSpan.FromDays(30)", "")]
    [InlineData(Count, "TimeSpan.FromMinutes(15)", "")]
    [InlineData(null, "TimeSpan.FromSeconds(10)", "")]
    [InlineData(null, "S.Window", "")]
    [InlineData(Count, "S.Window", "cache.Remove(\"n\" + id);")]
    public void A_count_is_a_throttle_only_if_it_lasts_seconds_or_nothing_resets_it(string? harm, string window, string reset) =>
        AssertHarm(
            harm,
            "public static TimeSpan Window { get; set; }",
            $"cache.TryGetValue(\"n\" + id, out int n); cache.Set(\"n\" + id, n + 1, {window}); if (n > 3) File.Delete(id);",
            reset + "return null;"
        );

    [Theory]
    [InlineData(EvictedCopy, "File.WriteAllText(id, text);", "TimeSpan.FromHours(12)", "")]
    [InlineData(EvictedCopy, "File.Delete(id);", "TimeSpan.FromHours(12)", "")]
    [InlineData(null, "new List<string>().Remove(id);", "TimeSpan.FromHours(12)", "")]
    [InlineData(null, "File.WriteAllText(id, text);", "TimeSpan.FromSeconds(5)", "")]
    [InlineData(null, "", "TimeSpan.FromHours(12)", "")]
    [InlineData(
        null,
        "File.WriteAllText(id, text);",
        "TimeSpan.FromHours(12)",
        """
            void Listen(StackExchange.Redis.ISubscriber bus, IMemoryCache cache) =>
                bus.Subscribe(default, (_, key) => cache.Remove("k" + key));
            """
    )]
    public void An_eviction_is_reported_if_it_follows_a_save_and_no_other_instance_learns_of_it(
        string? harm,
        string save,
        string lifetime,
        string listener
    ) =>
        AssertHarm(
            harm,
            "",
            save + "cache.Remove(\"k\" + id);",
            $$"""return cache.GetOrCreate("k" + id, e => { e.AbsoluteExpirationRelativeToNow = {{lifetime}}; return File.ReadAllText(id); });""",
            listener
        );

    [Theory]
    [InlineData(Record, "S.Put(S.M, id, text);")]
    [InlineData(null, "S.Put(new Dictionary<string, string>(), id, text);")]
    public void A_helper_writes_the_memory_only_for_the_callers_that_pass_it(string? harm, string write) =>
        AssertHarm(
            harm,
            Map
                + """
                static S() => Put(M, "region", "north");
                public static void Put(IDictionary<string, string> map, string key, string value) => map[key] = value;
                """,
            write,
            Find
        );

    [Theory]
    [InlineData(Record, "PostAsync(\"baskets\", null)")]
    [InlineData(null, "PostAsync(\"baskets/\" + id, null)")]
    [InlineData(null, "GetAsync(\"baskets/default\")")]
    public void A_miss_that_creates_something_without_the_key_loads_nothing(string? harm, string call) =>
        AssertHarm(
            harm,
            Map,
            $$"""
            if (!S.M.TryGetValue(id, out var basket))
            {
                basket = new HttpClient().{{call}}.Result.Content.ReadAsStringAsync().Result;
                S.M[id] = basket;
            }
            File.WriteAllText(basket, text);
            """,
            "return null;"
        );

    [Theory]
    [InlineData(Record, "foreach (var key in S.M.Keys) S.M[key] = File.ReadAllText(key);")]
    [InlineData(null, "foreach (var key in Directory.GetFiles(\".\")) S.M[key] = File.ReadAllText(key);")]
    public void A_worker_that_only_changes_entries_restores_none(string? harm, string work) =>
        AssertHarm(harm, Map, "File.Delete(id); S.M[id] = text;", Find, $$"""_ = new Timer(_ => { {{work}} }, null, 0, 1000);""");

    [Theory]
    [InlineData(null, "if (!S.M.ContainsKey(id)) S.Load(id, found => S.M[id] = found);")]
    [InlineData(Record, "if (!S.M.ContainsKey(id)) S.M[id] = text;")]
    public void A_callback_that_a_miss_starts_fills_a_cache(string? harm, string write) =>
        AssertHarm(harm, Map + "public static extern void Load(string id, Action<string> done);", write, Find);

    [Theory]
    [InlineData(Record, "public static Settings M = new(\"\"); public record Settings(string Text);", "S.M = new(text);")]
    [InlineData(Other, "public static int M;", "S.M = text.Length;")]
    public void A_single_number_is_no_record(string harm, string member, string write) =>
        AssertHarm(harm, member, write, "return S.M;");

    [Theory]
    [InlineData(Barrier, "id")]
    [InlineData(HandOver, "$\"{Guid.NewGuid()}\"")]
    public void An_entry_that_refuses_a_repeat_is_a_barrier_unless_it_holds_a_code(string harm, string value) =>
        AssertHarm(
            harm,
            "",
            $"if (cache.TryGetValue(\"k\" + id, out _)) throw new Exception(); cache.Set(\"k\" + id, text + {value}, TimeSpan.FromMinutes(10));",
            "return cache.TryGetValue(\"k\" + id, out var found) ? Results.Ok(found) : Results.NotFound();"
        );

    [Theory]
    [InlineData(Record, "return S.M[id].ToArray();")]
    [InlineData(Other, "return S.M[id].TryDequeue(out var next) ? next : null;")]
    public void Items_that_a_reader_takes_out_of_a_queue_are_no_records(string harm, string read) =>
        AssertHarm(
            harm,
            "public static readonly ConcurrentDictionary<string, ConcurrentQueue<string>> M = new();",
            "S.M.GetOrAdd(id, _ => new()).Enqueue(text);",
            read
        );

    [Theory]
    [InlineData(null, "texts[id] = File.ReadAllText(id);")]
    [InlineData(Record, "")]
    public void A_collection_that_a_helper_fills_on_a_miss_is_loaded(string? harm, string load) =>
        AssertHarm(
            harm,
            $$"""
            static readonly ConcurrentDictionary<string, Dictionary<string, string>> M = new();
            public static Dictionary<string, string> Get(string id) =>
                M.GetOrAdd(id, _ => { var texts = new Dictionary<string, string>(); Fill(id, texts); return texts; });
            static void Fill(string id, Dictionary<string, string> texts) { {{load}} }
            """,
            "File.WriteAllText(id, text); S.Get(id)[id] = text;",
            "return S.Get(id);"
        );

    [Fact]
    public void A_collection_in_an_item_of_a_lasting_collection_is_long_lived()
    {
        const string Members = """
            static readonly Dictionary<string, Poll> Polls = new() { ["lunch"] = new Poll() };
            public static void Vote(string id, string text) => Count(Polls["lunch"], id, text);
            public static string Find(string id) => Polls["lunch"].Find(id);
            static void Count(Poll poll, string id, string text) => poll.Vote(id, text);
            class Poll
            {
                readonly Dictionary<string, string> _votes = [];
                public void Vote(string id, string text) => _votes[id] = text;
                public string Find(string id) => _votes[id];
            }
            """;

        var finding = Assert.Single(Analyze(Members, "S.Vote(id, text);", "return S.Find(id);"));

        Assert.StartsWith($"'Poll._votes' is kept in memory, so {Record}", finding.FormatMessage(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "if (S.M.TryGetValue(id, out var wait)) wait.SetResult(); return null;")]
    [InlineData(true, "return S.M.Select(entry => entry.Value.TrySetResult()).ToList();")]
    [InlineData(false, "return S.M.TryGetValue(id, out var wait) ? Task.WhenAny(wait.Task) : null;")]
    public void A_waiter_must_be_reached_only_if_another_request_ends_the_wait(bool isReported, string read) =>
        Assert.Equal(
            isReported,
            Analyze("public static readonly Dictionary<string, TaskCompletionSource> M = [];", "S.M[id] = new();", read).Length
                > 0
        );

    [Theory]
    [InlineData("$\"{Guid.NewGuid()}\"", DiagnosticSeverity.Warning)]
    [InlineData("id", DiagnosticSeverity.Info)]
    public void A_build_that_assumes_several_instances_raises_a_hand_over_but_no_other_memory(
        string key,
        DiagnosticSeverity expected
    )
    {
        var program = CreateProgram(
            "",
            $"cache.Set(\"k\" + {key}, text, TimeSpan.FromMinutes(5));",
            "return cache.Get(\"k\" + id);",
            ""
        );

        var finding = Assert.Single(new CriticalStateRule().Analyze(program, new FactOptions { AssumesSeveralInstances = true }));

        Assert.Equal(expected, finding.Severity);
    }

    [Theory]
    [InlineData(Record, "S.L.Add(text);", "return S.L;")]
    [InlineData(Record, "S.L.Add(text);", "return S.L.ToArray();")]
    [InlineData(HandOver, "S.L.Add(text); _ = new HttpClient().PostAsync(id, null).Result;", "return S.L;")]
    public void A_list_that_a_route_returns_is_a_record_unless_a_server_gets_it_too(string harm, string write, string read) =>
        AssertHarm(harm, "public static readonly List<string> L = [];", write, read);

    [Theory]
    [InlineData(Record, "S.N += decimal.Parse(text);")]
    [InlineData(Record, "S.N = S.N - decimal.Parse(text);")]
    [InlineData(Other, "S.N = decimal.Parse(text);")]
    [InlineData(Other, "S.N += decimal.Parse(text); _ = new HttpClient().PostAsync(id, null).Result;")]
    [InlineData(null, "S.N++;")]
    public void A_total_of_what_callers_gave_is_a_record(string? harm, string write) =>
        AssertHarm(harm, "public static decimal N;", write, "return S.N;");

    [Theory]
    [InlineData(DiagnosticSeverity.Warning, """app.MapPost("/invoices", () => $"INV-{Interlocked.Increment(ref S.N)}");""")]
    [InlineData(DiagnosticSeverity.Warning, """app.MapPost("/invoices", () => Results.Ok(new { Number = S.N += 1 }));""")]
    [InlineData(DiagnosticSeverity.Warning, """app.MapPost("/invoices", () => { S.N++; return $"INV-{S.N}"; });""")]
    [InlineData(DiagnosticSeverity.Info, """app.MapGet("/visits", () => ++S.N);""")]
    public void A_running_number_that_a_caller_is_given_is_a_record(DiagnosticSeverity severity, string route) =>
        Assert.Equal(severity, Assert.Single(Analyze("public static int N;", "", "return null;", route)).Severity);

    [Theory]
    [InlineData("if (!S.H.TryAdd(id, (text, DateTime.UtcNow.AddMinutes(10)))) return Results.Conflict(); return Results.Ok();")]
    [InlineData(
        "if (S.H.TryGetValue(id, out var held) && held.Until > DateTime.UtcNow) return Results.Conflict(); S.H[id] = (text, DateTime.UtcNow.AddMinutes(10)); return Results.Ok();"
    )]
    [InlineData("return S.Hold(id, text) ? Results.Ok() : Results.Conflict();")]
    public void A_hold_on_a_seat_is_a_warning(string write)
    {
        const string Members = """
            public static readonly ConcurrentDictionary<string, (string User, DateTime Until)> H = new();
            public static bool Hold(string seat, string user) => H.TryAdd(seat, (user, DateTime.UtcNow.AddMinutes(10)));
            """;

        var finding = Assert.Single(
            Analyze(Members, write, "return S.H.TryRemove(id, out var hold) ? Results.Ok() : Results.NotFound();")
        );

        Assert.Equal(DiagnosticSeverity.Warning, finding.Severity);
    }

    [Theory]
    [InlineData(
        false,
        "if ((await http.GetAsync(id)).IsSuccessStatusCode) { K.Add(id); return; } await http.PostAsync(id, null); K.Add(id);"
    )]
    [InlineData(false, "await http.PutAsync(id, null); K.Add(id);")]
    [InlineData(true, "await http.PostAsync(id, null); K.Add(id);")]
    [InlineData(true, "await http.GetAsync(id); K.Add(id); await http.PostAsync(id, null);")]
    public void A_mark_is_no_state_if_it_only_repeats_what_a_server_knows(bool isState, string work)
    {
        var members = $$"""
            static readonly HashSet<string> K = [];
            public static async Task Prepare(string id, HttpClient http) { if (K.Contains(id)) { return; } {{work}} }
            """;

        Assert.Equal(isState, Analyze(members, "return S.Prepare(id, new HttpClient());", "return null;").Length > 0);
    }

    private static void AssertHarm(string? harm, string members, string write, string read, string setup = "")
    {
        var findings = Analyze(members, write, read, setup);
        if (harm is null)
        {
            Assert.Empty(findings);
            return;
        }

        var finding = Assert.Single(findings);
        Assert.Contains(harm, finding.FormatMessage(), StringComparison.Ordinal);
        Assert.Equal(harm is Record or Barrier or Count ? DiagnosticSeverity.Warning : DiagnosticSeverity.Info, finding.Severity);
        Assert.Equal(harm != Other, finding.MultiReplicaImpact is not null);
    }

    private static RuleFinding[] Analyze(string members, string write, string read, string setup = "") =>
        new CriticalStateRule().Analyze(CreateProgram(members, write, read, setup));

    private static string CreateProgram(string members, string write, string read, string setup) =>
        $$"""
            using System.Collections.Concurrent;
            using Microsoft.Extensions.Caching.Memory;

            var app = WebApplication.Create(args);
            app.MapPost("/a", (string id, string text, IMemoryCache cache) => { {{write}} });
            app.MapPost("/b", object? (string id, IMemoryCache cache) => { {{read}} });
            {{setup}}

            static class S { {{members}} }
            """;
}
