global using Microsoft.AspNetCore.DataProtection;
global using Microsoft.AspNetCore.Authentication.Cookies;

//# none | New keys with each start on the developer's machine
var builder = WebApplication.CreateBuilder(args);
if (builder.Environment.IsDevelopment())
{
    builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
}

builder.Services.AddControllersWithViews();
builder.Build().Run();

//# SPOF4004 | Keys that end with the process, for everybody
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
builder.Services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie();
builder.Services.AddControllersWithViews();
builder.Build().Run();

//# none | The line is commented out
var builder = WebApplication.CreateBuilder(args);
// builder.Services.AddDataProtection()
//     .UseEphemeralDataProtectionProvider();
builder.Services.AddAntiforgery();
builder.Build().Run();

//# none | A folder that every replica mounts
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDataProtection().PersistKeysToFileSystem(new DirectoryInfo(builder.Configuration["Keys"]!)).SetApplicationName("shop");
builder.Services.AddControllersWithViews();
builder.Build().Run();

//# none | Redis holds the keys
var builder = WebApplication.CreateBuilder(args);
var redis = StackExchange.Redis.ConnectionMultiplexer.Connect(builder.Configuration["Redis"] + ",abortConnect=false");
builder.Services.AddDataProtection().PersistKeysToStackExchangeRedis(redis, "keys");
builder.Services.AddControllersWithViews();
builder.Build().Run();

//# SPOF4004 | A container without a folder to write to was "fixed" by ephemeral keys
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShop();
builder.Build().Run();

static class ShopSetup
{
    public static IServiceCollection AddShop(this IServiceCollection services)
    {
        services.AddDataProtection()
            .SetApplicationName("shop")
            .UseEphemeralDataProtectionProvider();
        services.AddRazorPages();
        return services;
    }
}

//# none | An API that protects nothing
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Build().Run();

//# SPOF4004 | Templates with cookies and the default keys: told, no warning
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllersWithViews();
builder.Services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie();
builder.Build().Run();

//# none | A flag for a demonstration
var builder = WebApplication.CreateBuilder(args);
var protection = builder.Services.AddDataProtection();
if (builder.Configuration.GetValue<bool>("UseInMemoryKeys"))
{
    protection.UseEphemeralDataProtectionProvider();
}
else
{
    protection.PersistKeysToFileSystem(new DirectoryInfo("/keys"));
}

builder.Build().Run();

//# none | Only a token for the next page is protected, and it may end with the process
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Tickets>();
builder.Build().Run();

class Tickets
{
    private readonly IDataProtector _protector = new EphemeralDataProtectionProvider().CreateProtector("tickets");

    public string New(string text) => _protector.Protect(text);
}
