global using System.Net;
global using System.Net.Sockets;
global using Microsoft.AspNetCore.Mvc;

//# SPOF1002 | A language model on a machine of the office network
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient<Reviewer>(client =>
{
    client.BaseAddress = new Uri("http://192.168.1.6:11434/");
});
builder.Build().Run();

class Reviewer(HttpClient http)
{
    public Task<HttpResponseMessage> AskAsync(string text) => http.PostAsJsonAsync("api/generate", new { text });
}

//# SPOF1002 | The constructor of a typed client sets the address of a card service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Cards>();
builder.Build().Run();

public class Cards
{
    private readonly HttpClient _http;

    public Cards(HttpClient http)
    {
        _http = http;
        _http.BaseAddress = new Uri("http://192.168.100.68:1000/");
        _http.Timeout = new TimeSpan(0, 0, 60);
    }

    public Task<string> ReadAsync(string card) => _http.GetStringAsync("cards/" + card);
}

//# SPOF1002 SPOF3001 | A controller asks the machine of another team
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Build().Run();

public class StockController : Controller
{
    public async Task<string> Index()
    {
        using (var client = new HttpClient())
        {
            client.BaseAddress = new Uri("http://192.168.100.72:81/");
            var answer = await client.GetAsync("stock");
            return await answer.Content.ReadAsStringAsync();
        }
    }
}

//# none | Proxies and networks that may forward
var builder = WebApplication.CreateBuilder(args);
builder.Services.Configure<ForwardedHeadersOptions>(options =>
{
    options.KnownProxies.Add(IPAddress.Parse("10.0.0.2"));
    options.ForwardLimit = 1;
});
builder.Build().Run();

//# none | A listener binds to one of its machine's addresses
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Chat>();
builder.Build().Run();

class Chat : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var ip = IPAddress.Parse("10.2.22.1");
        var listener = new TcpListener(new IPEndPoint(ip, 27001));
        listener.Start(10);
        while (!stoppingToken.IsCancellationRequested)
        {
            using var client = await listener.AcceptTcpClientAsync(stoppingToken);
        }
    }
}

//# none | A message to everybody on the network
var app = WebApplication.CreateBuilder(args).Build();
app.MapPost("/announce", (string text) =>
{
    using var client = new UdpClient();
    var everybody = new IPEndPoint(IPAddress.Parse("10.13.12.255"), 12345);
    var bytes = System.Text.Encoding.UTF8.GetBytes(text);
    client.Send(bytes, bytes.Length, everybody);
});
app.Run();

//# SPOF1002 | A chat server on a rented machine
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Bot>();
builder.Build().Run();

class Bot : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var client = new TcpClient("167.114.221.137", 6697);
        using var reader = new StreamReader(client.GetStream());
        while (await reader.ReadLineAsync(stoppingToken) is { } line)
        {
            Console.WriteLine(line);
        }
    }
}

//# SPOF1002 | The file upload of a worker goes to a socket endpoint
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Upload>();
builder.Build().Run();

class Upload : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        IPAddress ip = IPAddress.Parse("10.109.169.64");
        int port = 5000;
        var client = new TcpClient();
        await client.ConnectAsync(ip, port, stoppingToken);
    }
}

//# none | A test of whether an address is in the list of the guests
var app = WebApplication.CreateBuilder(args).Build();
app.Use(async (context, next) =>
{
    var office = IPAddress.Parse("203.0.114.7");
    if (!Equals(context.Connection.RemoteIpAddress, office))
    {
        context.Response.StatusCode = 403;
        return;
    }

    await next();
});
app.Run();

//# SPOF1002 SPOF2001 | A database on a machine of the data centre, in the code of a controller
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Build().Run();

public class ParcelsController : ControllerBase
{
    private static string text = @"Data Source=172.16.34.153;Initial Catalog=Parcels;User ID=sa;Password=x;Connect Timeout=30;Encrypt=False;ApplicationIntent=ReadWrite;MultiSubnetFailover=False";

    [HttpGet("parcels")]
    public int Get()
    {
        using var connection = new Microsoft.Data.SqlClient.SqlConnection(text);
        connection.Open();
        return connection.PacketSize;
    }
}

//# none | now SPOF3001 | A lamp in the house, switched by an actor; it has no second
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton<Lamp>();
builder.Build().Run();

class Lamp(IConfiguration configuration)
{
    public async Task SwitchAsync(bool on)
    {
        using var http = new HttpClient { BaseAddress = new Uri(configuration["Bridge"]!) };
        await http.PutAsync("lights/15/state", new StringContent("{ \"on\": " + (on ? "true" : "false") + " }"));
    }
}
