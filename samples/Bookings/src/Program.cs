using System.Security.Claims;
using Bookings;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Diagnostics.HealthChecks;

var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Hotel>(options => options.UseNpgsql(builder.Configuration.GetConnectionString("Hotel")));
builder.Services.AddAuthentication().AddCookie();
builder.Services.AddAuthorization();
builder.Services.AddDistributedMemoryCache();
builder.Services.AddSession();
builder.Services.AddHostedService<Billing>();
builder
    .Services.AddHealthChecks()
    .AddDbContextCheck<Hotel>()
    .AddCheck("files", () => File.Exists("appsettings.json") ? HealthCheckResult.Healthy() : HealthCheckResult.Unhealthy());
var app = builder.Build();

using (var scope = app.Services.CreateScope())
{
    var hotel = scope.ServiceProvider.GetRequiredService<Hotel>();
    await hotel.Database.EnsureCreatedAsync();
    if (!await hotel.Rooms.AnyAsync())
    {
        hotel.Rooms.Add(new() { Name = "Garden" });
        await hotel.SaveChangesAsync();
    }
}

app.UseSession();
app.MapHealthChecks("/health");
app.MapPost("/guests", () => Results.SignIn(new(new ClaimsIdentity("guest"))));
app.MapGet("/rooms", (Hotel hotel) => hotel.Rooms.ToListAsync()).RequireAuthorization();
app.MapPut("/choice", (string room, HttpContext http) => http.Session.SetString("room", room));
app.MapGet("/choice", (HttpContext http) => http.Session.GetString("room") ?? "");
app.Run();
