using System.Collections.Concurrent;

namespace FixesUnderFailure;

/// <summary>SPOF4001: keeps carts in a singleton, although a distributed cache is registered.</summary>
public static class CartsInMemory
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        builder.Services.AddStackExchangeRedisCache(options =>
            options.Configuration = builder.Configuration.GetConnectionString("Cache")
        );
        builder.Services.AddSingleton<CartStore>();
        var app = builder.Build();
        app.MapGet("/save", (string owner, CartStore carts) => carts.Save(new Cart(owner, "ok")));
        app.MapGet("/clear", (string owner, CartStore carts) => carts.Clear(owner));
        app.MapGet("/run", (string owner, CartStore carts) => carts.Find(owner)?.Status ?? "the cart is lost");
        return app;
    }
}

public sealed record Cart(string Owner, string Status);

public sealed class CartStore(ILogger<CartStore> logger)
{
    private readonly ConcurrentDictionary<string, Cart> _carts = new();

    public void Save(Cart cart)
    {
        _carts[cart.Owner] = cart;
        logger.LogInformation("Saved a cart.");
    }

    public Cart? Find(string owner) => _carts.GetValueOrDefault(owner);

    public void Clear(string owner) => _carts.TryRemove(owner, out _);
}
