global using System.Net.Http.Headers;
global using System.Text;
global using System.Text.Json;
global using Microsoft.AspNetCore.Mvc;
global using Microsoft.Extensions.Options;
global using Polly;
global using Polly.Extensions.Http;
global using Refit;
public class ModelSettings { public string ApiKey { get; set; } = ""; public string Model { get; set; } = ""; }

//# SPOF3001 | A named client for payments that a service takes from the factory
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient("Stripe", client =>
{
    client.BaseAddress = new Uri("https://api.stripe.com/v1/");
    client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", builder.Configuration["Stripe:SecretKey"]);
});
builder.Services.AddScoped<Subscriptions>();
builder.Build().Run();

class Subscriptions(IHttpClientFactory factory)
{
    public async Task<string> CreateAsync(string customer)
    {
        var client = factory.CreateClient("Stripe");
        var response = await client.PostAsync("subscriptions", new FormUrlEncodedContent([new("customer", customer)]));
        response.EnsureSuccessStatusCode();
        return await response.Content.ReadAsStringAsync();
    }
}

//# SPOF3001 | A client for each login link, with the payment provider's address in the method
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Accounts>();
builder.Build().Run();

class Accounts(IConfiguration configuration)
{
    public async Task<string?> LinkAsync(string account)
    {
        using var http = new HttpClient();
        http.BaseAddress = new Uri("https://api.stripe.com/v1/");
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", configuration["Stripe:SecretKey"]);
        var response = await http.PostAsync($"accounts/{account}/login_links", null);
        using var document = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return document.RootElement.GetProperty("url").GetString();
    }
}

//# SPOF3001 | A language model behind a typed client that logs a failure and throws it on
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Grades>();
builder.Services.AddControllers();
builder.Build().Run();

public class GradesController(Grades grades) : ControllerBase
{
    [HttpPost("grades")]
    public Task<string> Post(string text) => grades.ParseAsync(text);
}

public class Grades
{
    private readonly HttpClient _http;
    private readonly ModelSettings _settings;
    private readonly ILogger<Grades> _logger;

    public Grades(HttpClient http, IOptions<ModelSettings> settings, ILogger<Grades> logger)
    {
        _http = http;
        _settings = settings.Value;
        _logger = logger;
        _http.BaseAddress = new Uri("https://api.openai.com/v1/");
    }

    public async Task<string> ParseAsync(string text)
    {
        var content = new StringContent(JsonSerializer.Serialize(new { model = _settings.Model, text }), Encoding.UTF8, "application/json");
        try
        {
            var response = await _http.PostAsync("chat/completions", content);
            response.EnsureSuccessStatusCode();
            return await response.Content.ReadAsStringAsync();
        }
        catch (HttpRequestException e)
        {
            _logger.LogError(e, "No answer");
            throw;
        }
    }
}

//# none | The same model, and an answer without it when it is away
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Hints>(client => client.BaseAddress = new Uri("https://api.openai.com/v1/"));
builder.Services.AddControllers();
builder.Build().Run();

public class Hints(HttpClient http)
{
    public async Task<string> SuggestAsync(string text)
    {
        try
        {
            var response = await http.PostAsJsonAsync("chat/completions", new { text });
            return response.IsSuccessStatusCode ? await response.Content.ReadAsStringAsync() : "Ask a colleague.";
        }
        catch (HttpRequestException)
        {
            return "Ask a colleague.";
        }
    }
}

//# none | Registered and never asked for: a template's client
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient();
builder.Services.AddHttpClient("openai", client => client.BaseAddress = new Uri("https://api.openai.com/v1/"));
builder.Build().Run();

//# SPOF3001 | A Refit interface of a payment provider
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddRefitGeneratedClient<ICharges>().ConfigureHttpClient(c => c.BaseAddress = new Uri("https://api.stripe.com/v1"));
var app = builder.Build();
app.MapPost("/charges", (ICharges charges) => charges.CreateAsync(100));
app.Run();

public interface ICharges
{
    [Post("/charges")]
    Task<string> CreateAsync(int amount);
}

//# none | The hand-written clients of payments share their handlers
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Gateway>(client =>
{
    client.BaseAddress = new Uri("https://api.stripe.com/v1/");
    client.Timeout = TimeSpan.FromSeconds(30);
})
.AddTransientHttpErrorPolicy(p => p.WaitAndRetryAsync(3, attempt => TimeSpan.FromSeconds(Math.Pow(2, attempt))));
var app = builder.Build();
app.MapPost("/charges", (Gateway gateway) => gateway.ChargeAsync());
app.Run();

class Gateway(HttpClient http)
{
    public async Task ChargeAsync() => (await http.PostAsync("charges", null)).EnsureSuccessStatusCode();
}

//# none | An update check that says "none" when the forge is away
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<UpdateCheck>(client => client.BaseAddress = new Uri("https://api.github.com/"));
builder.Services.AddControllers();
builder.Build().Run();

public class UpdateCheck(HttpClient http, ILogger<UpdateCheck> logger)
{
    public async Task<Version?> NewestAsync()
    {
        try
        {
            var text = await http.GetStringAsync("repos/harbour/harbour/releases/latest");
            return Version.Parse(text);
        }
        catch (Exception e)
        {
            logger.LogWarning(e, "No update information");
            return null;
        }
    }
}

//# SPOF3001 | Reviews of pull requests: the forge is asked, an exception reaches the caller
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddControllers();
builder.Services.AddHttpClient<Forge>(client => client.BaseAddress = new Uri("https://api.github.com/"));
builder.Services.AddScoped<Reviewer>();
var app = builder.Build();
app.MapPost("/review", (Reviewer reviewer, string url) => reviewer.ReviewAsync(url));
app.Run();

class Forge(HttpClient http)
{
    public async Task<string> DiffAsync(string url)
    {
        var response = await http.GetAsync(url);
        response.EnsureSuccessStatusCode();
        return await response.Content.ReadAsStringAsync();
    }
}

class Reviewer(Forge forge)
{
    public async Task<int> ReviewAsync(string url) => (await forge.DiffAsync(url)).Length;
}

//# none | A message to a chat that nobody waits for
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Alerts>();
builder.Services.AddHostedService<Watch>();
builder.Build().Run();

class Alerts(HttpClient http, IConfiguration configuration, ILogger<Alerts> logger)
{
    public async Task SendAsync(string text)
    {
        try
        {
            await http.PostAsJsonAsync($"https://api.telegram.org/bot{configuration["Bot"]}/sendMessage", new { text });
        }
        catch (Exception e)
        {
            logger.LogError(e, "Alert not sent");
        }
    }
}

class Watch(Alerts alerts) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await alerts.SendAsync("still here");
            await Task.Delay(TimeSpan.FromHours(1), stoppingToken);
        }
    }
}

//# none | Resilience for all clients in the defaults
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
builder.Services.AddHttpClient<Pictures>(client => client.BaseAddress = new Uri("https://api.openai.com/v1/"));
var app = builder.Build();
app.MapPost("/pictures", (Pictures pictures) => pictures.DrawAsync());
app.Run();

class Pictures(HttpClient http)
{
    public async Task DrawAsync() => (await http.PostAsync("images/generations", null)).EnsureSuccessStatusCode();
}

//# SPOF3001 | A captcha that the sign-up cannot do without
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Captcha>();
var app = builder.Build();
app.MapPost("/sign-up", async (Captcha captcha, string answer) => await captcha.IsHumanAsync(answer) ? Results.Ok() : Results.Forbid());
app.Run();

class Captcha(HttpClient http, IConfiguration configuration)
{
    public async Task<bool> IsHumanAsync(string answer)
    {
        var response = await http.PostAsync($"https://www.google.com/recaptcha/api/siteverify?secret={configuration["Captcha"]}&response={answer}", null);
        var text = await response.Content.ReadAsStringAsync();
        return JsonDocument.Parse(text).RootElement.GetProperty("success").GetBoolean();
    }
}
