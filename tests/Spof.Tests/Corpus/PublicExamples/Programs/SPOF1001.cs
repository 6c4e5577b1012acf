global using System.Text.Json;
global using Microsoft.AspNetCore.Mvc;
global using Refit;

//# none | A named client of a service on the same machine
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient("API", client =>
{
    client.BaseAddress = new Uri("https://localhost:7206/");
});
builder.Build().Run();

//# none | A client of the container network's name for the catalogue
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Catalogue>(client =>
{
    client.BaseAddress = new Uri("http://catalog-api");
    client.Timeout = TimeSpan.FromMinutes(5);
});
builder.Build().Run();

class Catalogue(HttpClient http)
{
    public Task<string> ReadAsync() => http.GetStringAsync("items");
}

//# SPOF1001 SPOF3001 | Map data of a hobby project's public service, which has this one address
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<PlanetImport>();
builder.Build().Run();

public class PlanetImport
{
    public async Task<int> RunAsync()
    {
        using var client = new HttpClient();
        var response = await client.GetAsync("https://rest.starcharts-data.net/planet/all/full");
        return (await response.Content.ReadAsStringAsync()).Length;
    }
}

//# SPOF1001 SPOF3001 | Free bicycles from the feed of a rental company
var app = WebApplication.CreateBuilder(args).Build();
app.MapGet("/bikes/{id}", async (string id) =>
{
    using var client = new HttpClient();
    var result = await client.GetAsync("https://api.cityrides.com/reporting/arlington/free_bikes.json");
    return await result.Content.ReadAsStringAsync();
});
app.Run();

//# SPOF1001 | Prices of an exchange, read once at the start and kept
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Rates>();
builder.Build().Run();

public class Rates
{
    private static readonly HttpClient Client = new(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) });
    private readonly Dictionary<string, double> _rates = new() { ["USD"] = 1.0 };

    public Rates()
    {
        Client.BaseAddress = new Uri("https://forex.onetrade.com/1.0.3/");
        _ = Task.Run(() => ReadAsync("ETHUSD"));
    }

    private async Task ReadAsync(string pair) => _rates[pair] = await Client.GetFromJsonAsync<double>("quotes?pairs=" + pair);
}

//# SPOF1001 | News of a public site, with resilience
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Headlines>(client =>
{
    client.BaseAddress = new Uri("https://daily-news.firebaseio.com/");
    client.Timeout = TimeSpan.FromSeconds(30);
}).AddStandardResilienceHandler(options => options.Retry.MaxRetryAttempts = 3);
builder.Build().Run();

class Headlines(HttpClient http)
{
    public Task<string> ReadAsync() => http.GetStringAsync("top.json");
}

//# none | The source forge's API in a client from the factory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddTransient<Updates>();
builder.Build().Run();

public class Updates
{
    private readonly HttpClient _client;

    public Updates(IHttpClientFactory factory)
    {
        _client = factory.CreateClient();
        _client.BaseAddress = new Uri("https://api.github.com");
        _client.DefaultRequestHeaders.UserAgent.TryParseAdd("request");
    }

    public async Task<bool> IsNewAsync()
    {
        try
        {
            return (await _client.GetStringAsync("repos/shop/shop/releases/latest")).Length > 0;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}

//# none | The default of a setting
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Books>(client =>
{
    client.BaseAddress = new Uri(builder.Configuration["Books:BaseUrl"] ?? "https://openbooks.org/");
    client.DefaultRequestHeaders.UserAgent.ParseAdd("Library/1.0");
}).AddStandardResilienceHandler();
builder.Build().Run();

class Books(HttpClient http)
{
    public Task<string> ReadAsync(string isbn) => http.GetStringAsync("isbn/" + isbn);
}

//# SPOF1001 SPOF3001 | The web site of the same owner, on a cloud platform, called by a timer
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Nightly>();
builder.Build().Run();

public class Nightly : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromHours(24));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            using var client = new HttpClient();
            client.BaseAddress = new Uri("https://shop-prod-web.azurewebsites.net/home/cleanup");
            await client.GetAsync("", stoppingToken);
        }
    }
}

//# SPOF1001 | The owner's other service below the domain of the company
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Leads>(client => client.BaseAddress = new Uri("https://crm.shop.com:10042/api/"));
builder.Build().Run();

class Leads(HttpClient http)
{
    public Task<string> ReadAsync(int id) => http.GetStringAsync("leads/" + id);
}

//# SPOF1001 | The owner's service; the front end of the same domain is an allowed origin
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddCors(options => options.AddDefaultPolicy(policy => policy.WithOrigins("https://www.piterkurs.com").AllowAnyHeader()));
builder.Services.AddHttpClient<Leads>(client => client.BaseAddress = new Uri("https://api.piterkurs.com/v1/"));
builder.Build().Run();

class Leads(HttpClient http)
{
    public Task<string> ReadAsync(int id) => http.GetStringAsync("leads/" + id);
}

//# SPOF1001 SPOF3001 | A payment sandbox of which only the tutorial knows the address
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient();
builder.Services.AddControllersWithViews();
var app = builder.Build();
app.MapDefaultControllerRoute();
app.Run();

public class OnboardingController : Controller
{
    private readonly HttpClient _http;

    public OnboardingController(HttpClient http)
    {
        _http = http;
        _http.BaseAddress = new Uri("https://test.payriver.io/api/public/");
    }

    public async Task<IActionResult> Create() =>
        Ok(await (await _http.PutAsJsonAsync("merchants/1", new { CallbackUrl = "https://your-callback.example" })).Content.ReadAsStringAsync());
}

//# SPOF1001 | A database account on a hosted server that a repository connects to
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Wallets>();
builder.Build().Run();

public class Wallets
{
    private readonly MongoDB.Driver.IMongoDatabase _database =
        new MongoDB.Driver.MongoClient("mongodb://reader:secret@ds036577.mlab.com:36577/wallets").GetDatabase("wallets");

    public string Name => _database.DatabaseNamespace.DatabaseName;
}

//# SPOF1001 | A mail server by its name
var app = WebApplication.CreateBuilder(args).Build();
app.MapPost("/contact", async (string text) =>
{
    using var client = new System.Net.Mail.SmtpClient("mail.harbourhotel.com", 587);
    await client.SendMailAsync("web@harbourhotel.com", "desk@harbourhotel.com", "Contact", text);
});
app.Run();

//# none | Links in an answer, which nobody calls here
var app = WebApplication.CreateBuilder(args).Build();
app.MapGet("/links", () => new { docs = "https://docs.harbourhotel.com/start", status = new Uri("https://status.harbourhotel.com") });
app.Run();
