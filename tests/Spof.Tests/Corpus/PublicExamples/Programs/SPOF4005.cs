global using System.Threading.Channels;
global using Microsoft.AspNetCore.Mvc;
global using Microsoft.AspNetCore.SignalR;
global using Microsoft.EntityFrameworkCore;
global using StackExchange.Redis;

//# none | A hub sends notices to everybody and to a connection that the caller names
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
var app = builder.Build();
app.MapHub<NoticeHub>("/live");
app.Run();

public class NoticeHub : Hub
{
    public Task ToAll(string text) => Clients.All.SendAsync("notice", text);
    public Task ToOne(string connection, string text) => Clients.Client(connection).SendAsync("notice", text);
    public Task ToMe(string text) => Clients.Caller.SendAsync("notice", text);
    public override Task OnConnectedAsync() => Clients.All.SendAsync("arrived", Context.ConnectionId);
}

//# none | A hub joins a group and sends to it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
var app = builder.Build();
app.MapHub<TeamHub>("/live");
app.Run();

public class TeamHub : Hub
{
    public async Task Post(string text)
    {
        await Groups.AddToGroupAsync(Context.ConnectionId, "team");
        await Clients.Group("team").SendAsync("posted", text);
    }
}

//# none | A notifier behind an interface sends to a user through the hub context
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
builder.Services.AddScoped<IAlerts, Alerts>();
var app = builder.Build();
app.MapHub<InboxHub>("/live");
app.MapPost("/mail/{user}", (string user, string text, IAlerts alerts) => alerts.TellAsync(user, text));
app.Run();

public class InboxHub : Hub;
public interface IAlerts { Task TellAsync(string user, object body); }
public class Alerts(IHubContext<InboxHub> hub) : IAlerts
{
    public async Task TellAsync(string user, object body) => await hub.Clients.User(user).SendAsync("mail", body);
}

//# none | A controller sends a private notice to a user
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
builder.Services.AddControllers();
var app = builder.Build();
app.MapHub<BellHub>("/live");
app.MapControllers();
app.Run();

public class BellHub : Hub;
[ApiController]
public class BellController(IHubContext<BellHub> hub) : ControllerBase
{
    [HttpPost("/ring/{user}")]
    public async Task<IActionResult> Ring(string user)
    {
        await hub.Clients.User(user).SendAsync("ring", new { title = "For you" });
        return Ok();
    }
}

//# none | A voting hub echoes to the caller and announces votes to all
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
var app = builder.Build();
app.MapHub<VotingHub>("/live");
app.Run();

public class VotingHub : Hub
{
    public async Task Repeat(string text) => await Clients.Caller.SendAsync("repeat", text);
    public async Task Cast(string who, string card) => await Clients.All.SendAsync("cast", who, card);
    public override async Task OnDisconnectedAsync(Exception? error) => await Clients.All.SendAsync("left");
}

//# none | The backplane is added when a Redis connection string is set
var builder = WebApplication.CreateBuilder(args);
var live = builder.Services.AddSignalR();
var redis = builder.Configuration.GetConnectionString("Redis");
if (!string.IsNullOrEmpty(redis))
    live.AddStackExchangeRedis(redis);
var app = builder.Build();
app.MapHub<RoomHub>("/live");
app.Run();

public class RoomHub : Hub
{
    public Task Say(string text) => Clients.All.SendAsync("said", text);
}

//# none | An extension method of the project adds the backplane
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR().AddFanOut(builder.Configuration);
var app = builder.Build();
app.MapHub<RoomHub>("/live");
app.Run();

static class FanOut
{
    public static ISignalRServerBuilder AddFanOut(this ISignalRServerBuilder live, IConfiguration configuration)
    {
        var redis = configuration.GetConnectionString("Redis");
        if (string.IsNullOrEmpty(redis)) return live;
        live.AddStackExchangeRedis(redis);
        return live;
    }
}
public class RoomHub : Hub
{
    public Task Say(string text) => Clients.All.SendAsync("said", text);
}

//# none | The backplane is added in a separate statement with a channel prefix
var builder = WebApplication.CreateBuilder(args);
var live = builder.Services.AddSignalR();
live.AddStackExchangeRedis(builder.Configuration["Valkey"]!, o =>
{
    o.Configuration.ChannelPrefix = new RedisChannel("board", RedisChannel.PatternMode.Literal);
});
var app = builder.Build();
app.MapHub<RoomHub>("/live");
app.Run();

public class RoomHub : Hub
{
    public Task Say(string text) => Clients.All.SendAsync("said", text);
}

//# none | A hub only returns a stream to its caller
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
builder.Services.AddSingleton(Channel.CreateUnbounded<string>().Reader);
var app = builder.Build();
app.MapHub<FeedHub>("/live");
app.Run();

public class FeedHub(ChannelReader<string> lines) : Hub
{
    public ChannelReader<string> Follow() => lines;
}

//# none | A hub answers its caller and hands work to a queue service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSignalR();
builder.Services.AddSingleton<Orders>();
var app = builder.Build();
app.MapHub<TripHub>("/live");
app.Run();

public class TripHub(Orders orders) : Hub
{
    public async Task Repeat(string text) => await Clients.Caller.SendAsync("repeat", text);
    public async Task Submit(string text) => await orders.SendAsync(text, "trips");
}
public class Orders
{
    public Task SendAsync(string text, string queue) => Console.Out.WriteLineAsync($"{queue}: {text}");
}
