using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.State;

/// <summary>Tests pairs of programs that differ only in the behavior that makes memory critical.</summary>
public sealed class StateBehaviorTests
{
    private const string Map = "ConcurrentDictionary<string, string> m = new()";
    private const string Queue = "ConcurrentQueue<string> m = new()";
    private const string Drain = "while (m.TryDequeue(out var next)) File.Delete(next); return null;";

    [Theory]
    [InlineData(true, "return m.GetValueOrDefault(id);")]
    [InlineData(true, "if (!m.ContainsKey(id)) throw new InvalidOperationException(); return null;")]
    [InlineData(true, "return m.GetOrAdd(id, _ => \"\");")]
    [InlineData(false, "return m.GetValueOrDefault(id) ?? File.ReadAllText(id);")]
    [InlineData(false, "return m.GetOrAdd(id, File.ReadAllText);")]
    [InlineData(false, "if (!m.TryGetValue(id, out var found)) m[id] = found = id.ToUpperInvariant(); return found;")]
    [InlineData(false, "try { return File.ReadAllText(id); } catch (IOException) { return m[id]; }")]
    [InlineData(false, "log.LogInformation(\"{Text}\", m[id]); return null;")]
    [InlineData(false, "return m.Count;")]
    [InlineData(
        true,
        "void Check() { if (id != \"\") { if (m.ContainsKey(id)) return; } File.Delete(id); } Check(); return null;"
    )]
    public Task A_miss_decides_whether_a_map_is_state(bool isState, string read) =>
        VerifyAsync(isState, Map, "m[id] = text;", read);

    [Theory]
    [InlineData(true, Map, "m[id] = text;", "return m[id];", "m[\"first\"] = \"constant\";")]
    [InlineData(false, Map, "m[id] = text;", "return m[id];", "m[\"first\"] = File.ReadAllText(\"first\");")]
    [InlineData(true, Queue, "m.Enqueue(id);", Drain, "")]
    [InlineData(false, Queue, "m.Enqueue(id);", Drain, "foreach (var file in Directory.GetFiles(\".\")) m.Enqueue(file);")]
    public Task Data_that_is_also_stored_is_state_unless_it_is_loaded_again(
        bool isState,
        string memory,
        string write,
        string read,
        string start
    ) => VerifyAsync(isState, memory, "File.WriteAllText(id, text); " + write, read, start);

    [Theory]
    [InlineData(true, "m.Enqueue(id);", Drain)]
    [InlineData(false, "m.Enqueue(\"wake up\");", Drain)]
    [InlineData(false, "m.Enqueue(id);", "return m.TryDequeue(out var spare) ? spare : new string('x', 9);")]
    [InlineData(false, "m.Enqueue(id); while (m.Count > 9) m.TryDequeue(out _);", "return m.ToArray();")]
    public Task Signals_pools_and_ring_buffers_are_not_queued_work(bool isState, string write, string read) =>
        VerifyAsync(isState, Queue, write, read);

    [Theory]
    [InlineData(true, "m.GetOrAdd(id, _ => []).Add(text);")]
    [InlineData(false, "m.GetOrAdd(id, _ => []).ToList().Add(text);")]
    public Task A_blank_entry_is_state_if_requests_fill_it(bool isState, string write) =>
        VerifyAsync(isState, "ConcurrentDictionary<string, List<string>> m = new()", write, "return m.GetOrAdd(id, _ => []);");

    [Theory]
    [InlineData(true, "HashSet<string> m = []", "if (m.Add(id)) File.Delete(id); return null;")]
    [InlineData(false, "HashSet<string> m = []", "if (m.Add(id)) log.LogWarning(\"New\"); return null;")]
    [InlineData(
        false,
        "HashSet<string> m = []",
        "if (m.Contains(id)) return id; if (!File.Exists(id)) return null; m.Add(id); return id;"
    )]
    [InlineData(true, "Dictionary<string, int> m = []", "return ++m[id] > 3 ? Results.Forbid() : Results.Ok();")]
    [InlineData(false, "Dictionary<string, int> m = []", "return ++m[id];")]
    [InlineData(
        false,
        "Dictionary<string, DateTime> m = []",
        "if (m[id] > DateTime.Now) return null; m[id] = DateTime.Now.AddHours(1); return id;"
    )]
    [InlineData(true, "int m = 0", "return Results.Ok(Interlocked.Increment(ref m));")]
    [InlineData(false, "int m = 0", "return id[Interlocked.Increment(ref m) % id.Length];")]
    [InlineData(true, "int m = 0", "if (Interlocked.Exchange(ref m, 1) == 1) return null; File.Delete(id); m = 0; return id;")]
    [InlineData(false, "int m = 0", "if (Interlocked.Exchange(ref m, 1) == 1) return null; File.Delete(id); return id;")]
    [InlineData(true, "SemaphoreSlim m = new(1)", "if (!m.Wait(0)) return null; File.Delete(id); return m.Release();")]
    [InlineData(false, "SemaphoreSlim m = new(1)", "m.Wait(); File.Delete(id); return m.Release();")]
    [InlineData(true, "ActionBlock<string> m = new(file => File.Delete(file))", "return m.Post(id);")]
    [InlineData(false, "ActionBlock<string> m = new(file => File.Delete(\"lock\"))", "return m.Post(id);")]
    public Task Marks_counters_and_guards_are_state_if_they_change_what_happens(bool isState, string memory, string handler) =>
        VerifyAsync(isState, memory, "", handler);

    [Theory]
    [InlineData(true, "cache.Set($\"code:{id}\", text);", "cache.Get<string>(\"code:\" + id)")]
    [InlineData(false, "cache.Set($\"page:{id}\", text);", "cache.Get<string>(\"page:\" + id)")]
    [InlineData(true, "using var entry = cache.CreateEntry(\"code:\" + id); entry.Value = text;", "cache.Get(\"code:\" + id)")]
    [InlineData(true, "wrapper.Put(\"code:\" + id, text);", "wrapper.Find<string>(\"code:\" + id)")]
    [InlineData(false, "wrapper.Put(\"page:\" + id, text);", "wrapper.Find<string>(\"page:\" + id)")]
    public async Task One_memory_cache_can_hold_both_copies_and_state(bool isState, string write, string read) =>
        Assert.Equal(
            isState ? 1 : 0,
            await CountWarningsAsync(
                $$"""
                var app = WebApplication.Create();
                app.MapPut("/", (string id, string text, IMemoryCache cache, Wrapper wrapper) => { {{write}} });
                app.MapGet("/", (string id, IMemoryCache cache, Wrapper wrapper) => {{read}});
                app.MapGet("/page", (string id, IMemoryCache cache) => cache.GetOrCreate("page:" + id, _ => File.ReadAllText(id)));
                class Wrapper(IMemoryCache cache)
                {
                    public void Put<T>(string key, T value) => cache.Set(key, value);
                    public T? Find<T>(string key) => cache.Get<T>(key);
                }
                """
            )
        );

    [Theory]
    [InlineData(true, "")]
    [InlineData(false, "if (found is null) { found = File.ReadAllText(id); store.Put(id, found); }")]
    public async Task The_callers_of_a_class_decide_whether_it_is_a_cache(bool isState, string onMiss) =>
        Assert.Equal(
            isState ? 1 : 0,
            await CountWarningsAsync(
                $$"""
                var store = new Store();
                var app = WebApplication.Create();
                app.MapPut("/", (string id, string text) => store.Put(id, text));
                app.MapGet("/", (string id) => { var found = store.Find(id); {{onMiss}} return found; });
                class Store
                {
                    readonly Dictionary<string, string> _items = [];
                    public void Put(string key, string value) => _items[key] = value;
                    public string? Find(string key) => _items.GetValueOrDefault(key);
                }
                """
            )
        );

    [Theory]
    [InlineData(true, "consumer.Consume(stop).Message.Value")]
    [InlineData(false, "File.ReadAllText(\"position\")")]
    public async Task A_worker_holds_state_if_it_keeps_messages(bool isState, string value) =>
        Assert.Equal(
            isState ? 1 : 0,
            await CountWarningsAsync(
                $$"""
                WebApplication.Create().MapGet("/", () => Tracker.Positions);
                class Tracker(Confluent.Kafka.IConsumer<string, string> consumer) : BackgroundService
                {
                    public static readonly List<string> Positions = [];
                    protected override Task ExecuteAsync(CancellationToken stop) { while (true) Positions.Add({{value}}); }
                }
                """
            )
        );

    /// <summary>Verifies the same code twice: with the memory in a singleton, and in a local that handlers capture.</summary>
    private static async Task VerifyAsync(bool isState, string memory, string write, string read, string start = "") =>
        Assert.Equal(
            isState ? 2 : 0,
            await CountWarningsAsync(
                $$"""
                var builder = WebApplication.CreateBuilder(args);
                builder.Services.AddSingleton<Holder>();
                var app = builder.Build();
                app.MapPut("/member", (string id, string text, Holder holder) => holder.Write(id, text));
                app.MapGet("/member", (string id, Holder holder) => holder.Read(id, app.Logger));

                {{memory}};
                {{start}}
                app.MapPut("/local", (string id, string text) => { {{write}} });
                app.MapGet("/local", object? (string id, ILogger log) => { {{read}} });

                class Holder
                {
                    {{memory}};
                    public Holder() { {{start}} }
                    public void Write(string id, string text) { {{write}} }
                    public object? Read(string id, ILogger log) { {{read}} }
                }
                """
            )
        );

    private static async Task<int> CountWarningsAsync(string program)
    {
        var found = await new RuleTest { Analyzer = new FactRulesAnalyzer() }.RunAsync(
            "using System.Collections.Concurrent; using System.Threading.Tasks.Dataflow; using Microsoft.Extensions.Caching.Memory;"
                + program
        );
        return found.Count(diagnostic =>
            diagnostic.Id is "SPOF4001" or "SPOF4002" && !diagnostic.Properties.ContainsKey("hasUnknownWriter")
        );
    }
}
