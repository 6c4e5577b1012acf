using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class CriticalStateCodeFixTests
{
    private const string Before = """
        using System.Collections.Concurrent;
        using System.Text.Json;
        using Microsoft.Extensions.Caching.Distributed;
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddStackExchangeRedisCache(options => { });
        builder.Services.AddSingleton<Carts>();

        public record Cart(string Owner, IReadOnlyList<int> Items);

        public class Carts
        {
            private readonly ConcurrentDictionary<Guid, Cart> [|_carts|] = new();

            public void Save(Guid id, Cart cart) => _carts[id] = cart;

            public Cart Find(Guid id) => _carts.TryGetValue(id, out var cart) ? cart : null;

            public void Clear(Guid id) => _carts.TryRemove(id, out _);
        }

        """;

    private const string After = """
        using System.Collections.Concurrent;
        using System.Text.Json;
        using Microsoft.Extensions.Caching.Distributed;
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddStackExchangeRedisCache(options => { });
        builder.Services.AddSingleton<Carts>();

        public record Cart(string Owner, IReadOnlyList<int> Items);

        public class Carts
        {
            private readonly IDistributedCache _carts;

            public Carts(IDistributedCache distributedCache)
            {
                _carts = distributedCache;
            }

            public void Save(Guid id, Cart cart) => SetCartEntry(id, cart);

            public Cart Find(Guid id) => TryGetCartEntry(id, out var cart) ? cart : null;

            public void Clear(Guid id) => RemoveCartEntry(id);

            private bool TryGetCartEntry(Guid key, out Cart value)
            {
                var json = _carts.GetString($"Carts:carts:{key}");
                value = json == null ? default : JsonSerializer.Deserialize<Cart>(json);
                return json != null;
            }

            private void SetCartEntry(Guid key, Cart value)
            {
                _carts.SetString($"Carts:carts:{key}", JsonSerializer.Serialize(value));
            }

            private void RemoveCartEntry(Guid key)
            {
                _carts.Remove($"Carts:carts:{key}");
            }
        }

        """;

    [Fact]
    public Task A_dictionary_of_immutable_values_moves_to_the_distributed_cache() => VerifyAsync(Before, After);

    [Fact]
    public Task An_existing_constructor_gets_the_cache_as_a_parameter() =>
        VerifyAsync(
            Before.Replace(
                "= new();\n",
                "= new();\n\n    public Carts(TimeProvider clock)\n    {\n    }\n",
                StringComparison.Ordinal
            ),
            After.Replace("Carts(IDistributedCache", "Carts(TimeProvider clock, IDistributedCache", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("builder.Services.AddStackExchangeRedisCache(options => { });", "")]
    [InlineData("AddSingleton<Carts>()", "AddSingleton(new Carts())")]
    [InlineData("IReadOnlyList<int> Items", "List<int> Items")]
    [InlineData("Items);", "Items) { public int Total { get; set; } }")]
    [InlineData("Items);", "Items); public record GiftCart() : Cart(null, null);")]
    [InlineData("= new();", "= new(EqualityComparer<Guid>.Default);")]
    [InlineData("public void Clear", "public bool Clear")]
    [InlineData("public void Clear", "public int Count => _carts.Count; public void Clear")]
    [InlineData(
        "public void Clear",
        "public void Rename(Guid id, string name) => Save(id, Find(id) with { Owner = name }); public void Clear"
    )]
    [InlineData("public void Clear", "public void Run(Guid id, Cart cart) { _carts[id] = cart; Clear(id); } public void Clear")]
    [InlineData("public void Clear", "public void Block(Guid id) => _carts[id] = null; public void Clear")]
    public Task No_fix_is_offered_if_it_would_change_the_behavior(string original, string replacement)
    {
        var program = Before.Replace(original, replacement, StringComparison.Ordinal);
        return VerifyAsync(program, program);
    }

    [Fact]
    public Task The_fix_keeps_Windows_line_endings() =>
        VerifyAsync(Before.ReplaceLineEndings("\r\n"), After.ReplaceLineEndings("\r\n"));

    private static Task VerifyAsync(string before, string after) =>
        new FixTest<CriticalStateAnalyzer, CriticalStateCodeFix>("SPOF4001").VerifyAsync(before, after);
}
