global using Microsoft.AspNetCore.Mvc;
global using Polly;

//# SPOF3001 | A named client for a sibling service with a one-word host
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient("Pricing", (services, http) =>
{
    http.BaseAddress = new Uri("http://pricing-svc");
});
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class SummaryController(IHttpClientFactory clients) : ControllerBase
{
    [HttpGet("/summary")]
    public async Task<string> Get()
    {
        var http = clients.CreateClient("Pricing");
        return await http.GetStringAsync("/prices");
    }
}

//# SPOF3001 | A named client whose address comes from the services section of the settings
//settings appsettings.json {"Services":{"Stock":"http://stock:8080"}}
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient("Stock", http =>
{
    http.BaseAddress = new Uri(builder.Configuration["Services:Stock"]!);
});
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class SummaryController(IHttpClientFactory clients) : ControllerBase
{
    [HttpGet("/summary")]
    public async Task<string> Get()
    {
        var http = clients.CreateClient("Stock");
        return await http.GetStringAsync("/api/levels");
    }
}

//# none | A named client with a timeout of its own
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient("Backend", http =>
{
    http.BaseAddress = new Uri("http://localhost:6100");
    http.Timeout = TimeSpan.FromSeconds(30);
});
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class SummaryController(IHttpClientFactory clients) : ControllerBase
{
    [HttpGet("/summary")]
    public async Task<string> Get()
    {
        var http = clients.CreateClient("Backend");
        return await http.GetStringAsync("/state");
    }
}

//# SPOF1001 SPOF3001 | A typed client for a public news site
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<IHeadlines, Headlines>(http =>
{
    http.BaseAddress = new Uri("https://www.reuters.com/");
});
var app = builder.Build();
app.MapGet("/news", (IHeadlines news) => news.ReadAsync());
app.Run();

interface IHeadlines { Task<string> ReadAsync(); }
class Headlines(HttpClient http) : IHeadlines
{
    public Task<string> ReadAsync() => http.GetStringAsync("world");
}

//# SPOF3001 | A typed client whose only limit is more than half an hour
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddArchiveClient(builder.Configuration["Archive:Url"]!);
var app = builder.Build();
app.MapGet("/records", (IArchive archive) => archive.ReadAsync());
app.Run();

static class Registration
{
    public static void AddArchiveClient(this IServiceCollection services, string address) =>
        services.AddHttpClient<IArchive, Archive>(http =>
        {
            http.BaseAddress = new Uri(address);
            http.Timeout = TimeSpan.FromSeconds(2100);
        });
}
interface IArchive { Task<string> ReadAsync(); }
class Archive(HttpClient http) : IArchive
{
    public Task<string> ReadAsync() => http.GetStringAsync("records");
}

//# SPOF3001 | A gateway controller makes two calls with the default client of the factory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class BooksController(IHttpClientFactory clients) : ControllerBase
{
    [HttpGet("/books/{id}")]
    public async Task<IActionResult> Get(int id)
    {
        var http = clients.CreateClient();
        var book = await http.GetAsync($"http://library-service/api/books/{id}");
        var tags = await http.GetAsync($"http://library-service/api/books/{id}/tags");
        if (!book.IsSuccessStatusCode || !tags.IsSuccessStatusCode) return StatusCode(502);
        return Ok(new[] { await book.Content.ReadAsStringAsync(), await tags.Content.ReadAsStringAsync() });
    }
}

//# SPOF1001 SPOF3001 | A repository creates a client on the spot for a container with a dotted name
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Wishes>();
var app = builder.Build();
app.MapPost("/wishes/{id}", (int id, Wishes wishes) => wishes.AddAsync(id));
app.Run();

class Wishes
{
    public async Task<string> AddAsync(int id)
    {
        HttpClient http = new HttpClient();
        var answer = await http.GetAsync($"http://goods.api:8080/api/goods/{id}");
        if (!answer.IsSuccessStatusCode) throw new InvalidOperationException("The article could not be read.");
        return await answer.Content.ReadAsStringAsync();
    }
}

//# none | A named client without a base address has a Polly retry
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient("Inner").AddTransientHttpErrorPolicy(policy =>
    policy.WaitAndRetryAsync(3, _ => TimeSpan.FromMilliseconds(400)));
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class SummaryController(IHttpClientFactory clients) : ControllerBase
{
    [HttpGet("/summary")]
    public async Task<string> Get()
    {
        var http = clients.CreateClient("Inner");
        return await http.GetStringAsync("http://scoring/api/score");
    }
}

//# none | A helper of the project adds a resilience handler with retries
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<IBilling, Billing>(http => http.BaseAddress = new Uri("http://billing")).Hardened();
var app = builder.Build();
app.MapGet("/bills", (IBilling billing) => billing.ReadAsync());
app.Run();

static class Hardening
{
    public static IHttpClientBuilder Hardened(this IHttpClientBuilder client, string name = "usual")
    {
        client.AddResilienceHandler(name, pipeline => pipeline.AddRetry(
            new Microsoft.Extensions.Http.Resilience.HttpRetryStrategyOptions { MaxRetryAttempts = 3, UseJitter = true }));
        return client;
    }
}
interface IBilling { Task<string> ReadAsync(); }
class Billing(HttpClient http) : IBilling
{
    public Task<string> ReadAsync() => http.GetStringAsync("bills");
}

//# SPOF3001 | The address is from configuration and defaults to a public site of someone else
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<IMeetings, Meetings>((services, http) =>
{
    var address = services.GetRequiredService<IConfiguration>()["ApiAddress"] ?? "https://api.meetup.com";
    http.BaseAddress = new Uri(address);
});
var app = builder.Build();
app.MapGet("/meetings", (IMeetings meetings) => meetings.ReadAsync());
app.Run();

interface IMeetings { Task<string> ReadAsync(); }
class Meetings(HttpClient http) : IMeetings
{
    public Task<string> ReadAsync() => http.GetStringAsync("events");
}
