global using Polly;
global using Polly.Extensions.Http;
public class Orders(HttpClient http) { public Task<string> ReadAsync() => http.GetStringAsync("orders"); }

//# none | The template's order
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http =>
{
    // Turn on resilience by default
    http.AddStandardResilienceHandler();

    // Turn on service discovery by default
    http.AddServiceDiscovery();
});
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("https+http://orders"));
builder.Build().Run();

//# SPOF3005 | A generator writes the two the other way round
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddServiceDiscovery();
builder.Services.ConfigureHttpClientDefaults(http =>
{
    http.AddServiceDiscovery();
    http.AddStandardResilienceHandler();
});
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("http://orders"));
builder.Build().Run();

//# SPOF3005 | Discovery for all by default, retries of the old kind on the client
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddContexts();
builder.Build().Run();

static class ContextSetup
{
    public static IServiceCollection AddContexts(this IServiceCollection services)
    {
        services.ConfigureHttpClientDefaults(options => options.AddServiceDiscovery()).AddServiceDiscovery();
        services.AddHttpClient<Orders>(client => client.BaseAddress = new Uri("http://AuthorizationService"))
            .AddPolicyHandler(HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(n)));
        return services;
    }
}

//# none | Discovery alone
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddServiceDiscovery();
builder.Services.AddHttpClient("weather", client => client.BaseAddress = new Uri("https+http://apiservice")).AddServiceDiscovery();
builder.Build().Run();

//# SPOF3005 | One chain, which the compiler accepts in this order only
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("https://orders"))
    .AddServiceDiscovery()
    .AddStandardResilienceHandler();
builder.Build().Run();

//# none | The builder in a local, resilience first
var builder = WebApplication.CreateBuilder(args);
var readingList = builder.Services.AddHttpClient("reading-list", client =>
{
    client.BaseAddress = new Uri("http://reading-list-api");
    client.Timeout = Timeout.InfiniteTimeSpan;
});
readingList.AddStandardResilienceHandler();
readingList.AddServiceDiscovery();
builder.Build().Run();

//# none | Discovery inside of defaults that wait longer
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http =>
{
    http.AddStandardResilienceHandler(options =>
    {
        var time = TimeSpan.FromMinutes(1);
        options.AttemptTimeout.Timeout = time;
        options.CircuitBreaker.SamplingDuration = time * 2;
        options.TotalRequestTimeout.Timeout = time * 3;
        options.Retry.MaxRetryAttempts = 3;
    });
    http.AddServiceDiscovery();
});
builder.Build().Run();

//# none | Discovery, and a breaker alone after it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("http://orders"))
    .AddServiceDiscovery()
    .AddPolicyHandler(Policy.TimeoutAsync<HttpResponseMessage>(10));
builder.Build().Run();

//# none | A public address that discovery leaves as it is
var builder = WebApplication.CreateBuilder(args);
builder.Services.ConfigureHttpClientDefaults(http => http.AddServiceDiscovery());
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"] ?? "https://api.github.com")).AddStandardResilienceHandler();
builder.Build().Run();

//# none | The defaults of a building block, called by the program
var builder = WebApplication.CreateBuilder(args);
builder.AddBasics();
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri("https+http://orders"));
builder.Build().Run();

static class Basics
{
    public static IHostApplicationBuilder AddBasics(this IHostApplicationBuilder builder)
    {
        builder.Services.AddServiceDiscovery();
        builder.Services.ConfigureHttpClientDefaults(http =>
        {
            http.AddStandardResilienceHandler();   // retries, timeouts, circuit breaker
            http.AddServiceDiscovery();            // resolve the name to the real address
        });
        return builder;
    }
}
