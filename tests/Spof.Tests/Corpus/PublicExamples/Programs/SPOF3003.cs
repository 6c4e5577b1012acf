global using Microsoft.Extensions.Options;
global using Polly;
global using Polly.Extensions.Http;
public class Retries { public int Count { get; set; } = 3; public bool Enabled { get; set; } = true; }
public class Orders(HttpClient http) { public Task<string> ReadAsync() => http.GetStringAsync("orders"); }

//# none | No retries when the settings say none
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!)).AddPolicyHandler((provider, _) => Policies.Of(provider));
builder.Build().Run();

static class Policies
{
    public static IAsyncPolicy<HttpResponseMessage> Of(IServiceProvider provider)
    {
        var count = Math.Clamp(provider.GetRequiredService<IOptions<Retries>>().Value.Count, 0, 10);
        if (count == 0)
        {
            return Policy.NoOpAsync<HttpResponseMessage>();
        }

        return HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(count, attempt => TimeSpan.FromSeconds(Math.Pow(2, attempt)));
    }
}

//# none | Only reads are sent again
var builder = WebApplication.CreateBuilder(args);
var retry = HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryAsync(3, n => n * TimeSpan.FromSeconds(1));
var noOp = Policy.NoOpAsync<HttpResponseMessage>();
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler(request => request.Method == HttpMethod.Get ? retry : noOp);
builder.Build().Run();

//# SPOF3003 | The helper for "policies" gives a NoOp in every case
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!)).AddPolicyHandler(Policies.NoOperation());
builder.Build().Run();

static class Policies
{
    public static IAsyncPolicy<HttpResponseMessage> NoOperation()
    {
        return Policy.NoOpAsync<HttpResponseMessage>();
    }
}

//# none | Policies put together from the settings, of which there may be none
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!)).AddPolicyHandler((provider, request) =>
{
    var policies = new List<IAsyncPolicy<HttpResponseMessage>>();
    if (builder.Configuration.GetValue<bool>("Retry"))
    {
        policies.Add(HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(3));
    }

    if (builder.Configuration.GetValue<bool>("Breaker"))
    {
        policies.Add(HttpPolicyExtensions.HandleTransientHttpError().CircuitBreakerAsync(5, TimeSpan.FromSeconds(30)));
    }

    return policies.Count switch { 0 => Policy.NoOpAsync<HttpResponseMessage>(), 1 => policies[0], _ => Policy.WrapAsync(policies.ToArray()) };
});
builder.Build().Run();

//# SPOF3003 | The default method of a contract that nobody overrides
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler(Policy.NoOpAsync<HttpResponseMessage>())
    .SetHandlerLifetime(TimeSpan.FromMinutes(5));
builder.Build().Run();

//# SPOF3003 | A pipeline that was declared and has no strategy yet
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddResilienceHandler("orders", pipeline =>
    {
        // TODO retry, breaker, timeout
    });
builder.Build().Run();

//# SPOF3003 SPOF3001 | A retry policy in a field that its class never executes
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Stock>();
builder.Build().Run();

class Stock
{
    private readonly IAsyncPolicy _policy;
    private readonly HttpClient _http;

    public Stock(HttpClient http)
    {
        _http = http;
        _policy = Policy.Handle<HttpRequestException>().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(n));
    }

    public Task<string> ReadAsync() => _http.GetStringAsync("stock");
}

//# none | Executed by the class below
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<StockOfDay>();
builder.Build().Run();

abstract class Resilient
{
    protected readonly IAsyncPolicy Policies = Policy.Handle<HttpRequestException>().WaitAndRetryAsync(3, n => TimeSpan.FromSeconds(n));
}

class StockOfDay(HttpClient http) : Resilient
{
    public Task<string> ReadAsync() => Policies.ExecuteAsync(() => http.GetStringAsync("stock"));
}

//# none | A breaker that the settings can switch off
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler((provider, _) => Breakers.Create(provider.GetRequiredService<IOptions<Retries>>().Value));
builder.Build().Run();

static class Breakers
{
    public static IAsyncPolicy<HttpResponseMessage> Create(Retries options)
    {
        if (!options.Enabled)
        {
            return Policy.NoOpAsync<HttpResponseMessage>();
        }

        return Policy.Handle<HttpRequestException>().OrResult<HttpResponseMessage>(m => (int)m.StatusCode >= 500).CircuitBreakerAsync(5, TimeSpan.FromSeconds(30));
    }
}

//# none | Tests of the service take the retries away
var builder = WebApplication.CreateBuilder(args);
var isTest = builder.Environment.IsEnvironment("Test");
builder.Services.AddHttpClient<Orders>(c => c.BaseAddress = new Uri(builder.Configuration["Orders"]!))
    .AddPolicyHandler(isTest ? Policy.NoOpAsync<HttpResponseMessage>() : HttpPolicyExtensions.HandleTransientHttpError().RetryAsync(3));
builder.Build().Run();
