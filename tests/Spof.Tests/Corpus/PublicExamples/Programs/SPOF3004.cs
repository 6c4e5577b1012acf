global using System.Net;
global using Polly;
global using Polly.Extensions.Http;
global using Polly.Timeout;
public class Orders(HttpClient http) { public Task<string> ReadAsync() => http.GetStringAsync("orders"); }
public class Reviews(HttpClient http) { public Task<string> ReadAsync() => http.GetStringAsync("reviews"); }

//# none | Retry, breaker and timeout from three methods
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler(Retry())
    .AddPolicyHandler(Breaker())
    .AddPolicyHandler(Policy.TimeoutAsync<HttpResponseMessage>(10));
builder.Build().Run();

static IAsyncPolicy<HttpResponseMessage> Retry() => HttpPolicyExtensions.HandleTransientHttpError().Or<TimeoutRejectedException>().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(Math.Pow(2, n)));

static IAsyncPolicy<HttpResponseMessage> Breaker() => HttpPolicyExtensions.HandleTransientHttpError().CircuitBreakerAsync(5, TimeSpan.FromSeconds(30));

//# none | The same two policies for two clients
var builder = WebApplication.CreateBuilder(args);
IAsyncPolicy<HttpResponseMessage> retry = HttpPolicyExtensions.HandleTransientHttpError().OrResult(m => m.StatusCode == HttpStatusCode.NotFound).WaitAndRetryAsync(6, n => TimeSpan.FromSeconds(n));
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!)).AddPolicyHandler(retry);
builder.Services.AddHttpClient<Reviews>(c => c.BaseAddress = new Uri(builder.Configuration["Reviews"]!)).AddPolicyHandler(retry);
builder.Build().Run();

//# SPOF3004 | The template's defaults, and a retry for one client on top
var builder = WebApplication.CreateBuilder(args);
builder.AddServiceDefaults();
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("https+http://orders"))
    .AddTransientHttpErrorPolicy(p => p.WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(n)));
builder.Build().Run();

static class Extensions
{
    public static TBuilder AddServiceDefaults<TBuilder>(this TBuilder builder) where TBuilder : IHostApplicationBuilder
    {
        builder.Services.AddServiceDiscovery();
        builder.Services.ConfigureHttpClientDefaults(http =>
        {
            http.AddStandardResilienceHandler();
            http.AddServiceDiscovery();
        });
        return builder;
    }
}

//# SPOF3004 | The standard handler for all, and again with longer times for the slow one
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
builder.Services.AddHttpClient<Reviews>(c => c.BaseAddress = new Uri(builder.Configuration["Model"]!))
    .AddStandardResilienceHandler(options =>
    {
        options.AttemptTimeout.Timeout = TimeSpan.FromMinutes(2);
        options.TotalRequestTimeout.Timeout = TimeSpan.FromMinutes(6);
        options.CircuitBreaker.SamplingDuration = TimeSpan.FromMinutes(5);
    });
builder.Build().Run();

//# none | The slow one gives the defaults away first
#pragma warning disable EXTEXP0001
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
builder.Services.AddHttpClient<Reviews>(c => c.BaseAddress = new Uri(builder.Configuration["Model"]!))
    .RemoveAllResilienceHandlers()
    .AddStandardResilienceHandler(options => options.AttemptTimeout.Timeout = TimeSpan.FromMinutes(2));
builder.Build().Run();

//# none | Defaults with other times, for every client once
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http =>
{
    http.ConfigureHttpClient(client => client.Timeout = TimeSpan.FromSeconds(30));
    http.AddStandardResilienceHandler(options => options.Retry.MaxRetryAttempts = 3);
    http.AddServiceDiscovery();
});
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("https+http://orders"));
builder.Build().Run();

//# SPOF3004 | Old and new handler in one chain after an update of the framework
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(Math.Pow(2, n))))
    .AddStandardResilienceHandler();
builder.Build().Run();

//# none | A new token after 401 beside the retries
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler(Policy.HandleResult<HttpResponseMessage>(r => r.StatusCode == HttpStatusCode.Unauthorized).RetryAsync(1))
    .AddStandardResilienceHandler();
builder.Build().Run();

//# none | A method chooses one of two handlers
var builder = WebApplication.CreateBuilder(args);
var client = builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!));
if (builder.Configuration.GetValue<bool>("Hedging"))
{
    client.AddStandardHedgingHandler();
}
else
{
    client.AddStandardResilienceHandler();
}

builder.Build().Run();

//# none | Two registrations, each with its own standard handler
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!)).AddStandardResilienceHandler();
builder.Services.AddHttpClient<Reviews>(c => c.BaseAddress = new Uri(builder.Configuration["Reviews"]!)).AddStandardResilienceHandler();
builder.Build().Run();
