// An input of eng/two-instances. The problems in the code are intentional.
using System.Security.Claims;
using DbUp;
using Microsoft.AspNetCore.SignalR;
using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
var upgrader = DeployChanges
    .To.PostgresqlDatabase(builder.Configuration.GetConnectionString("Hotel"))
    .WithScript("1", """create table if not exists "Rooms" (name text)""")
    .WithScript("2", """select pg_sleep(2); insert into "Rooms" values ('Garden')""")
    .WithScript("3", """create index concurrently on "Rooms" (name)""")
    .Build();
var result = upgrader.PerformUpgrade();
if (!result.Successful)
{
    throw result.Error;
}

builder.Services.AddSingleton(_ => ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Redis")!));
builder.Services.AddAuthentication().AddCookie();
builder.Services.AddAuthorization();
builder.Services.AddDistributedMemoryCache();
builder.Services.AddSession();
builder.Services.AddSignalR();
var app = builder.Build();
app.UseSession();
app.MapHub<Lobby>("/lobby");
app.MapPost("/news", (IHubContext<Lobby> lobby) => lobby.Clients.All.SendAsync("news"));
app.MapPost("/visits", (ConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.MapPost("/guests", () => Results.SignIn(new(new ClaimsIdentity("guest"))));
app.MapGet("/rooms", () => "Garden").RequireAuthorization();
app.MapPut("/choice", (string room, HttpContext http) => http.Session.SetString("room", room));
app.MapGet("/choice", (HttpContext http) => http.Session.GetString("room"));
app.Run();

internal sealed class Lobby : Hub;
