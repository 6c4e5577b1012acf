global using Microsoft.AspNetCore.Authentication.Cookies;

//# SPOF4003 | The shop template: memory cache, session, cart in the session
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllersWithViews();
builder.Services.AddDistributedMemoryCache();
builder.Services.AddSession(options =>
{
    options.IdleTimeout = TimeSpan.FromMinutes(30);
    options.Cookie.HttpOnly = true;
    options.Cookie.IsEssential = true;
});
var app = builder.Build();
app.UseSession();
app.MapDefaultControllerRoute();
app.Run();

//# SPOF4003 SPOF4004 | An application of pages that keeps the login steps in the session
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddRazorPages();
builder.Services.AddDistributedMemoryCache(); // Required for session state
builder.Services.AddSession(options => options.IdleTimeout = TimeSpan.FromHours(1));
builder.Services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie(options => options.LoginPath = "/Auth/Login");
var app = builder.Build();
app.UseSession();
app.MapRazorPages();
app.Run();

//# SPOF4003 | A set-up class with the session of the framework's default cache
public class Startup
{
    public void ConfigureServices(IServiceCollection services)
    {
        services.AddControllersWithViews();
        services.AddSession();
    }

    public void Configure(IApplicationBuilder app) => app.UseSession().UseRouting().UseEndpoints(endpoints => endpoints.MapDefaultControllerRoute());
}

public static class Program
{
    public static void Main(string[] args) => Host.CreateDefaultBuilder(args).ConfigureWebHostDefaults(web => web.UseStartup<Startup>()).Build().Run();
}

//# none | The session is registered and the middleware never added
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddRazorComponents().AddInteractiveServerComponents();
builder.Services.AddDistributedMemoryCache();
builder.Services.AddSession(options => options.IdleTimeout = TimeSpan.FromHours(24));
builder.Build().Run();

//# none | Redis for the session
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddStackExchangeRedisCache(options => options.Configuration = builder.Configuration["Redis"]);
builder.Services.AddSession();
builder.Services.AddControllersWithViews();
var app = builder.Build();
app.UseSession();
app.Run();

//# none | Memory on the developer's machine, Redis elsewhere
var builder = WebApplication.CreateBuilder(args);
if (builder.Environment.IsDevelopment())
{
    builder.Services.AddDistributedMemoryCache();
}
else
{
    builder.Services.AddStackExchangeRedisCache(options => options.Configuration = builder.Configuration["Redis"]);
}

builder.Services.AddSession();
var app = builder.Build();
app.UseSession();
app.Run();

//# none | Redis when it is configured, memory else
var builder = WebApplication.CreateBuilder(args);
var redis = builder.Configuration.GetConnectionString("Redis");
if (!string.IsNullOrWhiteSpace(redis))
    builder.Services.AddStackExchangeRedisCache(options => options.Configuration = redis);
else
    builder.Services.AddDistributedMemoryCache();
builder.Services.AddSession();
var app = builder.Build();
app.UseSession();
app.Run();

//# SPOF4003 | A feed reader with hand-made endpoints
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDistributedMemoryCache();
builder.Services.AddSession(options =>
{
    options.IdleTimeout = TimeSpan.FromMinutes(30);
    options.Cookie.HttpOnly = true;
});
var app = builder.Build();
app.UseSession();
app.MapPost("/login", (HttpContext context, string user) => context.Session.SetString("user", user));
app.MapGet("/feeds", (HttpContext context) => context.Session.GetString("user"));
app.Run();

//# SPOF4003 | A bot's dashboard that registers everything in one extension method
var builder = WebApplication.CreateBuilder(args);
builder.AddBoard();
var app = builder.Build();
app.UseSession();
app.MapRazorPages();
app.Run();

public static class BoardSetup
{
    public static IHostApplicationBuilder AddBoard(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddRazorPages();
        services.AddMemoryCache();
        services.AddDistributedMemoryCache();
        services.AddSession(options =>
        {
            options.Cookie.SameSite = SameSiteMode.Lax;
            options.IdleTimeout = TimeSpan.FromDays(30);
        });
        return builder;
    }
}

//# none | Memory cache for one token, no session
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDistributedMemoryCache();
builder.Services.AddControllers();
builder.Build().Run();

//# none | SQL Server keeps the sessions through a cache of its own
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllersWithViews();
builder.Services.AddSingleton<Microsoft.Extensions.Caching.Distributed.IDistributedCache, TableCache>();
builder.Services.AddSession();
var app = builder.Build();
app.UseSession();
app.Run();

public abstract class TableCache : Microsoft.Extensions.Caching.Distributed.IDistributedCache
{
    public abstract byte[]? Get(string key);
    public abstract Task<byte[]?> GetAsync(string key, CancellationToken token = default);
    public abstract void Refresh(string key);
    public abstract Task RefreshAsync(string key, CancellationToken token = default);
    public abstract void Remove(string key);
    public abstract Task RemoveAsync(string key, CancellationToken token = default);
    public abstract void Set(string key, byte[] value, Microsoft.Extensions.Caching.Distributed.DistributedCacheEntryOptions options);
    public abstract Task SetAsync(string key, byte[] value, Microsoft.Extensions.Caching.Distributed.DistributedCacheEntryOptions options, CancellationToken token = default);
}
