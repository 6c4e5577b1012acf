global using StackExchange.Redis;

//# SPOF2008 | A multiplexer connected during registration with a default address
//settings appsettings.json {"Cache":{"Address":"cache.shop.internal:6379"}}
var builder = WebApplication.CreateBuilder(args);
var address = builder.Configuration["Cache:Address"] ?? "localhost:6379";
builder.Services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect(address));
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

//# SPOF2008 | now none | The constructor of a Startup class connects to Redis
var builder = WebApplication.CreateBuilder(args);
new Startup().ConfigureServices(builder.Services);
var app = builder.Build();
app.MapRazorPages();
app.Run();

class Startup
{
    public ConnectionMultiplexer Redis;
    public Startup()
    {
        Redis = ConnectionMultiplexer.Connect("localhost:6379");
        System.Diagnostics.Debug.Assert(Redis.IsConnected);
    }
    public void ConfigureServices(IServiceCollection services) => services.AddRazorPages();
}

//# SPOF1001 SPOF2008 | A static Lazy keeps the exception of the first connection
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.MapGet("/visits", () => Shared.Redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

class Shared
{
    private static Lazy<ConnectionMultiplexer> _once = new Lazy<ConnectionMultiplexer>(() =>
    {
        return ConnectionMultiplexer.Connect("cache.shop.internal:6379");
    });
    public static ConnectionMultiplexer Redis { get { return _once.Value; } }
}

//# SPOF2008 | now none | A singleton database from options with only an address and a password
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(_ =>
{
    var options = new ConfigurationOptions { EndPoints = { builder.Configuration["Cache:Host"]! }, Password = builder.Configuration["Cache:Secret"] };
    IConnectionMultiplexer redis = ConnectionMultiplexer.Connect(options);
    return redis.GetDatabase(Convert.ToInt32(builder.Configuration["Cache:Number"]));
});
var app = builder.Build();
app.MapGet("/visits", (IDatabase db) => db.StringIncrementAsync("visits"));
app.Run();

//# SPOF2008 | now none | A store adds endpoints in a loop and connects in its constructor
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Accounts>();
var app = builder.Build();
app.MapGet("/accounts/{name}", (string name, Accounts accounts) => accounts.ExistsAsync(name));
app.Run();

class Accounts
{
    private readonly ConnectionMultiplexer _redis;
    public Accounts()
    {
        var nodes = Environment.GetEnvironmentVariable("ACCOUNT_NODES") ?? throw new ArgumentException("No nodes are set.");
        ConfigurationOptions options = new() { Password = Environment.GetEnvironmentVariable("ACCOUNT_SECRET") };
        foreach (var node in nodes.Split(";")) options.EndPoints.Add(node);
        _redis = ConnectionMultiplexer.Connect(options);
        Console.WriteLine(_redis.GetDatabase().Ping());
    }
    public Task<bool> ExistsAsync(string name) => _redis.GetDatabase().KeyExistsAsync(name);
}

//# none | A parsing helper turns the abort off on both of its paths
var builder = WebApplication.CreateBuilder(args);
var address = builder.Configuration.GetConnectionString("Cache") ?? "localhost:6379";
builder.Services.AddSingleton<IConnectionMultiplexer>(_ =>
{
    var options = Addresses.Read(address);
    return ConnectionMultiplexer.Connect(options);
});
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

static class Addresses
{
    public static ConfigurationOptions Read(string text)
    {
        if (text.StartsWith("redis://"))
        {
            var fromUrl = new ConfigurationOptions { AbortOnConnectFail = false };
            fromUrl.EndPoints.Add(new Uri(text).Host, 6379);
            return fromUrl;
        }
        var plain = ConfigurationOptions.Parse(text);
        plain.AbortOnConnectFail = false;
        return plain;
    }
}

//# none | A singleton factory parses the options and turns the abort off
var builder = WebApplication.CreateBuilder(args);
var address = builder.Configuration["Cache:Address"] ?? "localhost:6379";
builder.Services.AddSingleton<IConnectionMultiplexer>(_ =>
{
    var options = ConfigurationOptions.Parse(address);
    options.AbortOnConnectFail = false;
    return ConnectionMultiplexer.Connect(options);
});
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

//# none | A connection during registration after TLS is set and the abort is turned off
var builder = WebApplication.CreateBuilder(args);
var address = builder.Configuration.GetConnectionString("Cache") ?? throw new InvalidOperationException("No cache is set.");
var options = ConfigurationOptions.Parse(address);
options.Ssl = true;
options.AbortOnConnectFail = false;
builder.Services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect(options));
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

//# none | Inline options with the abort off and a reconnect policy
var builder = WebApplication.CreateBuilder(args);
var shared = ConnectionMultiplexer.Connect(new ConfigurationOptions
{
    EndPoints = { builder.Configuration["Cache:Address"]! },
    AbortOnConnectFail = false,
    ReconnectRetryPolicy = new ExponentialRetry(3000),
    ConnectTimeout = 4000,
});
builder.Services.AddSingleton<IConnectionMultiplexer>(shared);
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

//# none | A Lazy calls a method that connects with the abort off
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Quotas>();
var app = builder.Build();
app.MapPost("/use/{user}", (string user, Quotas quotas) => quotas.UseAsync(user));
app.Run();

class Quotas
{
    private readonly IConfiguration _settings;
    private readonly Lazy<IConnectionMultiplexer> _redis;
    public Quotas(IConfiguration settings) { _settings = settings; _redis = new(Open); }
    public Task<long> UseAsync(string user) => _redis.Value.GetDatabase().StringIncrementAsync(user);
    private IConnectionMultiplexer Open()
    {
        var options = ConfigurationOptions.Parse(_settings["Quotas:Redis"]!);
        options.AbortOnConnectFail = false;
        return ConnectionMultiplexer.Connect(options);
    }
}
