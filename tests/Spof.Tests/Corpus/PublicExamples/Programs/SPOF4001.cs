global using System.Collections.Concurrent;
global using System.Net.WebSockets;
global using System.Security.Claims;
global using Microsoft.AspNetCore.Mvc;
global using Microsoft.AspNetCore.SignalR;
public record Item(string Sku, int Count);
public class Cart { public string Id { get; set; } = ""; public List<Item> Items { get; set; } = []; }
public class Order { public Guid Id { get; set; } public List<Item> Lines { get; set; } = []; public bool IsPaid { get; set; } }

//# SPOF4001 | Carts in a static dictionary of a service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Carts>();
var app = builder.Build();
app.MapPut("/cart", (Carts carts, Cart cart) => carts.UpdateAsync(cart));
app.MapDelete("/cart/{id}", (Carts carts, string id) => carts.DeleteAsync(id));
app.Run();

public class Carts
{
    private static readonly ConcurrentDictionary<string, Cart> _carts = new ConcurrentDictionary<string, Cart>();

    public Task<Cart?> GetAsync(string id)
    {
        _carts.TryGetValue(id, out var cart);
        return Task.FromResult(cart);
    }

    public Task<Cart> UpdateAsync(Cart cart)
    {
        _carts[cart.Id] = cart;
        return Task.FromResult(cart);
    }

    public Task<bool> DeleteAsync(string id) => Task.FromResult(_carts.TryRemove(id, out _));
}

//# SPOF4001 | The order store of an API, behind an interface
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IOrders, MemoryOrders>();
var app = builder.Build();
app.MapPost("/orders", (IOrders orders, Order order) => orders.Upsert(order));
app.MapGet("/orders/{id}", (IOrders orders, Guid id) => orders.Get(id));
app.Run();

public interface IOrders
{
    void Upsert(Order order);

    Order? Get(Guid id);
}

public sealed class MemoryOrders : IOrders
{
    private readonly ConcurrentDictionary<Guid, Order> _orders = new();

    public void Upsert(Order order) => _orders[order.Id] = order;

    public Order? Get(Guid id) => _orders.TryGetValue(id, out var order) ? order : null;
}

//# SPOF4001 | A controller that is its own database
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController, Route("api/orders")]
public class OrdersController : ControllerBase
{
    private static readonly ConcurrentDictionary<Guid, Order> Orders = new();

    [HttpGet]
    public IEnumerable<Order> Get() => Orders.Values;

    [HttpPost]
    public ActionResult<Order> Post(Order order)
    {
        order.Id = Guid.NewGuid();
        return Orders.TryAdd(order.Id, order) ? order : Conflict();
    }

    [HttpDelete("{id}")]
    public IActionResult Delete(Guid id) => Orders.TryRemove(id, out _) ? NoContent() : NotFound();
}

//# SPOF4001 | Who is online, by connection
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR().AddStackExchangeRedis(builder.Configuration["Redis"]!);
var app = builder.Build();
app.MapHub<ChatHub>("/chat");
app.Run();

public class ChatHub : Hub
{
    private static readonly ConcurrentDictionary<string, ConcurrentDictionary<string, HashSet<string>>> _rooms = new();
    private static readonly ConcurrentDictionary<string, HashSet<string>> _connectionRooms = new();

    public async Task JoinRoom(string room)
    {
        await Groups.AddToGroupAsync(Context.ConnectionId, room);
        var users = _rooms.GetOrAdd(room, _ => new());
        lock (users)
        {
            users.GetOrAdd(Context.UserIdentifier!, _ => []).Add(Context.ConnectionId);
        }

        _connectionRooms.GetOrAdd(Context.ConnectionId, _ => []).Add(room);
    }

    public override Task OnDisconnectedAsync(Exception? exception)
    {
        _connectionRooms.TryRemove(Context.ConnectionId, out _);
        return base.OnDisconnectedAsync(exception);
    }
}

//# none | A lock for each mailbox
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<MailboxSync>();
var app = builder.Build();
app.MapPost("/sync/{id}", (MailboxSync sync, Guid id) => sync.RunAsync(id));
app.Run();

public sealed class MailboxSync
{
    private static readonly ConcurrentDictionary<Guid, SemaphoreSlim> Gates = new();

    public async Task RunAsync(Guid mailbox)
    {
        var gate = Gates.GetOrAdd(mailbox, _ => new SemaphoreSlim(1, 1));
        await gate.WaitAsync();
        gate.Release();
    }
}

//# none | Writers of open event streams
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController, Route("api/notifications")]
public class NotificationsController : ControllerBase
{
    private static readonly ConcurrentDictionary<Guid, StreamWriter> Clients = new();

    [HttpGet("stream")]
    public async Task Get(CancellationToken token)
    {
        var id = Guid.NewGuid();
        Clients.TryAdd(id, new StreamWriter(Response.Body));
        await Task.Delay(Timeout.Infinite, token);
        Clients.TryRemove(id, out _);
    }
}

//# SPOF2003 | Settings of the database, kept for two minutes
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<BusinessSettings>();
var app = builder.Build();
app.MapGet("/vat", (BusinessSettings settings) => settings.ReadAsync("vat"));
app.Run();

public record SettingRow(string Key, string? Value);

public sealed class BusinessSettings(IConfiguration configuration)
{
    private static readonly ConcurrentDictionary<string, (SettingRow? Row, DateTime ExpiresAt)> SharedCache = new();

    public static void Invalidate() => SharedCache.Clear();

    public async Task<string?> ReadAsync(string key)
    {
        if (SharedCache.TryGetValue(key, out var cached) && cached.ExpiresAt > DateTime.UtcNow)
        {
            return cached.Row?.Value;
        }

        await using var connection = new Npgsql.NpgsqlConnection(configuration.GetConnectionString("Main"));
        await connection.OpenAsync();
        await using var command = new Npgsql.NpgsqlCommand("select value from settings where key = $1", connection) { Parameters = { new() { Value = key } } };
        var row = new SettingRow(key, (string?)await command.ExecuteScalarAsync());
        SharedCache[key] = (row, DateTime.UtcNow.AddMinutes(2));
        return row.Value;
    }
}

//# none | A one-time ticket for data that another request fetches
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Tickets>();
var app = builder.Build();
app.MapPost("/tickets", (Tickets tickets, Order order) => tickets.New(order));
app.MapGet("/tickets/{code}", (Tickets tickets, string code) => tickets.Take(code));
app.Run();

public class Tickets
{
    private static readonly ConcurrentDictionary<string, (DateTime Created, Order Data)> Entries = new();

    public Order? Take(string code) => Entries.TryRemove(code, out var entry) ? entry.Data : null;

    public string New(Order data)
    {
        var code = Guid.NewGuid().ToString("N");
        Entries.TryAdd(code, (DateTime.UtcNow, data));
        return code;
    }
}

//# SPOF4001 | Sessions of a hand-made web server
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.MapPost("/login", (string name) => SessionStorage.Get(Guid.NewGuid().ToString()).Values["user"] = name);
app.MapGet("/me", (string id) => SessionStorage.Get(id).Values["user"]);
app.Run();

public class HttpSession(string id)
{
    public string Id { get; } = id;

    public Dictionary<string, string> Values { get; } = [];
}

public static class SessionStorage
{
    private static readonly ConcurrentDictionary<string, HttpSession> sessions = new();

    public static HttpSession Get(string id) => sessions.GetOrAdd(id, _ => new HttpSession(id));

    public static bool Contains(string id) => sessions.ContainsKey(id);
}

//# SPOF3001 | Results of an agent that the server fetches with the next beat; they are made anew after a restart
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Beat>();
builder.Build().Run();

public record Reading(Guid Command, string Text);

public class Beat(HttpClient http) : BackgroundService
{
    private Reading? _last;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            _last = await http.GetFromJsonAsync<Reading>("commands", stoppingToken);
            await http.PostAsJsonAsync("results", _last, stoppingToken);
            await Task.Delay(1000, stoppingToken);
        }
    }
}

//# SPOF4001 | Addresses that are kept in memory when the database does not take them
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Addresses>();
var app = builder.Build();
app.MapPost("/addresses", (Addresses addresses, Address address) => addresses.Add(address));
app.MapDelete("/addresses/{id}", (Addresses addresses, Guid id) => addresses.Remove(id));
app.Run();

public record Address(Guid User, string Street, string Town);

public class Addresses
{
    private static readonly ConcurrentDictionary<Guid, Address> Fallback = new();

    public Guid Add(Address address)
    {
        var id = Guid.NewGuid();
        Fallback[id] = address;
        return id;
    }

    public bool Remove(Guid id) => Fallback.TryRemove(id, out _);
}

//# none | The cart of one visitor, in a scoped service of a page
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddRazorComponents().AddInteractiveServerComponents();
builder.Services.AddScoped<CartOfPage>();
builder.Build().Run();

public class CartOfPage
{
    private readonly ConcurrentDictionary<Guid, Item> _items = new();

    public void Add(Guid id, Item item) => _items.AddOrUpdate(id, _ => item, (_, old) => old with { Count = old.Count + item.Count });

    public void Remove(Guid id) => _items.TryRemove(id, out _);
}

//# none | Game rooms and their players in a hub
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
var app = builder.Build();
app.MapHub<GameHub>("/game");
app.Run();

public class Player { public string Name { get; set; } = ""; public int Score { get; set; } }

public class Room { public string Code { get; set; } = ""; public List<Player> Players { get; } = []; }

public class GameHub : Hub
{
    private static readonly ConcurrentDictionary<string, Room> Rooms = new();

    public async Task CreateRoom(string code, string player)
    {
        Rooms.TryAdd(code, new Room { Code = code, Players = { new Player { Name = player } } });
        await Groups.AddToGroupAsync(Context.ConnectionId, code);
    }

    public Task EndRoom(string code)
    {
        return Rooms.TryRemove(code, out var room) ? Clients.Group(code).SendAsync("Ended", room.Players) : Task.CompletedTask;
    }
}

//# none | Compiled scripts by their text
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Scripts>();
var app = builder.Build();
app.MapPost("/run", (Scripts scripts, string code) => scripts.Run(code));
app.Run();

public class Scripts
{
    private static readonly ConcurrentDictionary<string, Func<object, string>> _cache = new();

    public string Run(string code) => _cache.GetOrAdd(code, static key => _ => key.Length.ToString())(this);
}

//# none | Bytes of finished pictures that are drawn again when they are missing
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Covers>();
var app = builder.Build();
app.MapGet("/covers/{world}", (Covers covers, string world) => Results.Bytes(covers.Draw(world)));
app.Run();

public class Covers
{
    private static readonly ConcurrentDictionary<string, byte[]> Finished = new(StringComparer.Ordinal);

    public byte[] Draw(string world)
    {
        if (Finished.TryGetValue(world, out var bytes))
        {
            return bytes;
        }

        bytes = System.Text.Encoding.UTF8.GetBytes(world + "-cover");
        Finished[world] = bytes;
        return bytes;
    }
}
