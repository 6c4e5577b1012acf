using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests state outside collection members: plain numbers and memory cache entries.</summary>
public sealed class Spof4001OtherHoldersTests
{
    private static RuleTest Rule => new() { Analyzer = new DefaultRulesAnalyzer(), Rule = "SPOF4001" };

    private static string CreateCounterSource(string type, string members) =>
        $$"""
            Console.WriteLine(args.Length);
            public static class {{type}} { {{members}} }
            """;

    [Theory]
    [InlineData("Invoices", "private static long [|_last|]; public static long Next() => Interlocked.Increment(ref _last);")]
    [InlineData(
        "Desk",
        "private static int [|_ticketNumber|] = 100; public static string Next() { var number = Interlocked.Increment(ref _ticketNumber); return \"T\" + number; }"
    )]
    [InlineData(
        "Desk",
        "private static int [|_orderNumber|]; public static string Next() => \"O\" + Interlocked.Increment(ref Desk._orderNumber);"
    )]
    public Task A_business_critical_number_is_reported(string type, string members) =>
        Rule.VerifyAsync(CreateCounterSource(type, members));

    [Theory]
    [InlineData("Requests", "private static long _last; public static long Next() => Interlocked.Increment(ref _last);")]
    [InlineData(
        "InvoiceMetrics",
        "private static long _written; public static void Add() => Interlocked.Increment(ref _written);"
    )]
    [InlineData("Invoices", "private static long _count; public static bool IsFull() => Interlocked.Increment(ref _count) > 10;")]
    [InlineData("Invoices", "private static long _last; public static void Written() { Interlocked.Increment(ref _last); }")]
    [InlineData(
        "Invoices",
        "private static long _last; public static void Start(long last) { _last = last; } public static long Next() => Interlocked.Increment(ref _last);"
    )]
    [InlineData(
        "Invoices",
        "private static long _last; private static readonly Dictionary<long, string> All = new(); public static long Next() => Interlocked.Increment(ref _last);"
    )]
    public Task Other_numbers_are_not_reported(string type, string members) =>
        Rule.VerifyAsync(CreateCounterSource(type, members));

    [Fact]
    public Task A_number_in_a_scoped_object_is_not_reported() =>
        Rule.VerifyAsync(
            """
            Console.WriteLine(args.Length);
            public sealed class Invoices { private long _last; public long Next() => Interlocked.Increment(ref _last); }
            """
        );

    private static string CreateDraftCacheSource(string handler, string more = "") =>
        $$"""
            using Microsoft.Extensions.Caching.Memory;
            var app = WebApplication.CreateBuilder(args).Build();
            app.MapPost("/drafts/{id}", async (string id, Draft draft, IMemoryCache cache, IDrafts drafts) => { {{handler}} });
            {{more}}
            app.Run();
            public sealed record Draft(string Title, string Text);
            public interface IDrafts { Task<Draft> FindAsync(string id); Task SaveAsync(Draft draft); }
            """;

    [Theory]
    [InlineData("cache.[|Set|](id, draft); await Task.Yield();")]
    [InlineData("cache.[|Set|](\"draft-\" + id, draft, TimeSpan.FromHours(1)); await Task.Yield();")]
    public Task Request_data_stored_only_in_the_memory_cache_is_reported(string handler) =>
        Rule.VerifyAsync(CreateDraftCacheSource(handler));

    [Theory]
    [InlineData("await drafts.SaveAsync(draft); cache.Set(id, draft);", "")]
    [InlineData("cache.Set(id, await drafts.FindAsync(id));", "")]
    [InlineData("cache.Set(id, draft.Title); await Task.Yield();", "")]
    [InlineData(
        "cache.Set(id, draft); await Task.Yield();",
        "app.MapGet(\"/drafts/{id}\", async (string id, IMemoryCache cache, IDrafts drafts) => await cache.GetOrCreateAsync(id, _ => drafts.FindAsync(id)));"
    )]
    [InlineData(
        "cache.Set(id, draft); await Task.Yield();",
        "app.MapGet(\"/drafts/{id}\", async (string id, IMemoryCache cache, IDrafts drafts) => { var found = await drafts.FindAsync(id); cache.Set(id, found); return found; });"
    )]
    public Task Cached_copies_are_not_reported(string handler, string more) =>
        Rule.VerifyAsync(CreateDraftCacheSource(handler, more));
}
