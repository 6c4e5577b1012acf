global using System.Text.Json;
global using Microsoft.AspNetCore.Mvc;
global using Microsoft.EntityFrameworkCore;
global using Microsoft.Extensions.Caching.Distributed;
global using StackExchange.Redis;
public class Item { public int Id { get; set; } public string Name { get; set; } = ""; }
public class Shop(DbContextOptions<Shop> options) : DbContext(options) { public DbSet<Item> Items => Set<Item>(); }

//# SPOF2018 | A service reads the cache and then a repository without a handler
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Cache"));
builder.Services.AddScoped<IItems, Items>().AddScoped<Names>();
var app = builder.Build();
app.MapGet("/names/{id}", (int id, Names names) => names.GetAsync(id));
app.Run();

interface IItems { Task<Item?> FindAsync(int id); }
class Items(Shop db) : IItems { public Task<Item?> FindAsync(int id) => db.Items.FirstOrDefaultAsync(i => i.Id == id); }

class Names(IItems items, IDistributedCache cache)
{
    public async Task<string> GetAsync(int id)
    {
        string? known = await cache.GetStringAsync($"name:{id}");
        if (known != null) return known;
        Item? item = await items.FindAsync(id);
        if (item == null) throw new KeyNotFoundException();
        await cache.SetStringAsync($"name:{id}", item.Name);
        return item.Name;
    }
}

//# SPOF2018 | A controller reads a list from Redis and then from the context
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration["Cache"] + ",abortConnect=false"));
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController, Route("items")]
public class ItemsController(Shop db, IConnectionMultiplexer redis) : ControllerBase
{
    [HttpGet]
    public async Task<ActionResult<IEnumerable<Item>>> List()
    {
        var store = redis.GetDatabase();
        var known = await store.StringGetAsync("all");
        if (!known.IsNullOrEmpty) return JsonSerializer.Deserialize<List<Item>>(known.ToString())!;
        var items = await db.Items.ToListAsync();
        await store.StringSetAsync("all", JsonSerializer.Serialize(items), TimeSpan.FromMinutes(5));
        return items;
    }
}

//# SPOF2018 | A query handler caches statistics without a handler for the cache
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Cache"));
builder.Services.AddScoped<TotalsHandler>();
var app = builder.Build();
app.MapGet("/totals", (string? name, TotalsHandler handler) => handler.Handle(name));
app.Run();

record Totals(int Count);

class TotalsHandler(Shop db, IDistributedCache cache)
{
    public async Task<Totals> Handle(string? name)
    {
        string key = $"totals_{name ?? "all"}";
        var text = await cache.GetStringAsync(key);
        if (!string.IsNullOrEmpty(text)) return JsonSerializer.Deserialize<Totals>(text)!;
        var query = db.Items.AsQueryable();
        if (name != null) query = query.Where(i => i.Name == name);
        var totals = new Totals(await query.CountAsync());
        await cache.SetStringAsync(key, JsonSerializer.Serialize(totals));
        return totals;
    }
}

//# SPOF2018 | One try block holds both the cache and the query, so the query is skipped
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration["Cache"] + ",abortConnect=false"));
var app = builder.Build();
app.MapGet("/lines/{name}", async (string name, Shop db, IConnectionMultiplexer redis) =>
{
    try
    {
        IDatabase store = redis.GetDatabase();
        RedisValue known = await store.StringGetAsync($"lines:{name}");
        List<Item> lines;
        if (known.HasValue) lines = JsonSerializer.Deserialize<List<Item>>((string)known!) ?? [];
        else
        {
            lines = await db.Items.AsNoTracking().Where(i => i.Name == name).ToListAsync();
            await store.StringSetAsync($"lines:{name}", JsonSerializer.Serialize(lines), TimeSpan.FromHours(1));
        }
        return Results.Ok(lines);
    }
    catch (Exception) { return Results.Problem("The lines could not be read."); }
});
app.Run();

//# SPOF2018 | A generic cache manager calls a loader delegate on a miss
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Cache"));
builder.Services.AddSingleton<Memo>();
var app = builder.Build();
app.MapGet("/items", (Memo memo, Shop db) => memo.Get("items", () => db.Items.ToList()));
app.Run();

class Memo(IDistributedCache cache)
{
    public T? Get<T>(string key, Func<T?> load)
    {
        var text = cache.GetString(key);
        if (!string.IsNullOrEmpty(text)) return JsonSerializer.Deserialize<T>(text);
        else
        {
            var fresh = load();
            cache.SetString(key, JsonSerializer.Serialize(fresh));
            return fresh;
        }
    }
}

//# none | A handler for Redis exceptions repeats the query
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration["Cache"] + ",abortConnect=false"));
builder.Services.AddScoped<Tariffs>();
var app = builder.Build();
app.MapGet("/tariffs", (Tariffs tariffs) => tariffs.GetAsync());
app.Run();

class Tariffs(Shop db, IConnectionMultiplexer redis)
{
    public async Task<List<Item>> GetAsync()
    {
        try
        {
            var store = redis.GetDatabase();
            var known = await store.StringGetAsync("tariffs");
            if (known.HasValue) return JsonSerializer.Deserialize<List<Item>>(known.ToString()) ?? [];
            var fresh = await QueryAsync();
            await store.StringSetAsync("tariffs", JsonSerializer.Serialize(fresh), TimeSpan.FromSeconds(45));
            return fresh;
        }
        catch (RedisException) { return await QueryAsync(); }
    }
    private Task<List<Item>> QueryAsync() => db.Items.ToListAsync();
}

//# none | The cache is skipped while the multiplexer is not connected
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration["Cache"] + ",abortConnect=false"));
var app = builder.Build();
app.MapGet("/basket/{user}", async (string user, Shop db, IConnectionMultiplexer redis) =>
{
    bool Online() => redis.IsConnected;
    if (Online())
    {
        string? known = await redis.GetDatabase().StringGetAsync($"basket:{user}");
        if (!string.IsNullOrEmpty(known)) return JsonSerializer.Deserialize<List<Item>>(known);
    }
    return await db.Items.Where(i => i.Name == user).ToListAsync();
});
app.Run();

//# none | A wrapper turns every failure of the cache into a miss
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration["Cache"] + ",abortConnect=false"));
builder.Services.AddSingleton<Answers>();
var app = builder.Build();
app.MapGet("/answers/{id}", async (int id, Answers answers, Shop db) =>
{
    var (hit, text) = await answers.TryReadAsync($"answer:{id}");
    return hit ? text : (await db.Items.FindAsync(id))?.Name;
});
app.Run();

class Answers(IConnectionMultiplexer redis)
{
    public async Task<(bool, string)> TryReadAsync(string key)
    {
        try
        {
            var value = await redis.GetDatabase().StringGetAsync(key);
            return value.IsNullOrEmpty ? (false, "") : (true, value.ToString());
        }
        catch (Exception e) when (e is not OperationCanceledException) { return (false, ""); }
    }
}

//# none | An idempotency filter must not go on without its cache
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Cache"));
var app = builder.Build();
app.MapPost("/pay", async (Item item, Shop db) => { db.Items.Add(item); await db.SaveChangesAsync(); return item; }).AddEndpointFilter<Once>();
app.Run();

class Once(IDistributedCache cache) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        if (!call.HttpContext.Request.Headers.TryGetValue("Idempotency-Key", out var id)) return Results.UnprocessableEntity();
        var earlier = await cache.GetStringAsync($"once:{id}");
        if (earlier is not null) return JsonSerializer.Deserialize<object>(earlier);
        var result = await next(call);
        await cache.SetStringAsync($"once:{id}", JsonSerializer.Serialize(result));
        return result;
    }
}

//# none | A ticket that exists only in the cache leads to a database lookup
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Shop"), pg => pg.EnableRetryOnFailure()));
builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration.GetConnectionString("Cache"));
var app = builder.Build();
app.MapPost("/redeem", async (string ticket, IDistributedCache cache, Shop db) =>
{
    string? grant = await cache.GetStringAsync(ticket);
    if (grant == null) return Results.BadRequest("Unknown ticket.");
    var client = await db.Items.FindAsync(JsonSerializer.Deserialize<Grant>(grant)!.Client);
    return client == null ? Results.BadRequest("Unknown client.") : Results.Ok(client);
});
app.Run();

record Grant(int Client);
