global using System.Net;
global using Polly;
global using Polly.Extensions.Http;
global using Polly.Retry;

//# SPOF3010 | The search service asks the auction service for ever, for each request
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Auctions>().AddPolicyHandler(GetPolicy());
var app = builder.Build();
app.MapGet("/search", (Auctions auctions) => auctions.ReadAsync());
app.Run();

static IAsyncPolicy<HttpResponseMessage> GetPolicy()
    => HttpPolicyExtensions
        .HandleTransientHttpError()
        .OrResult(msg => msg.StatusCode == HttpStatusCode.NotFound)
        .WaitAndRetryForeverAsync(_ => TimeSpan.FromSeconds(3));

class Auctions(HttpClient http, IConfiguration configuration)
{
    public Task<string> ReadAsync() => http.GetStringAsync(configuration["Auctions"] + "/api/items");
}

//# none | The same policy for a client that only fills the database after the start
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Auctions>().AddPolicyHandler(GetPolicy());
var app = builder.Build();
app.Lifetime.ApplicationStarted.Register(async () =>
{
    try
    {
        await Filling.RunAsync(app);
    }
    catch (Exception e)
    {
        Console.WriteLine(e);
    }
});
app.Run();

static IAsyncPolicy<HttpResponseMessage> GetPolicy()
    => HttpPolicyExtensions.HandleTransientHttpError().WaitAndRetryForeverAsync(_ => TimeSpan.FromSeconds(3));

static class Filling
{
    public static async Task RunAsync(WebApplication app)
    {
        using var scope = app.Services.CreateScope();
        var auctions = scope.ServiceProvider.GetRequiredService<Auctions>();
        Console.WriteLine((await auctions.ReadAsync()).Length);
    }
}

class Auctions(HttpClient http, IConfiguration configuration)
{
    public Task<string> ReadAsync() => http.GetStringAsync(configuration["Auctions"] + "/api/items");
}

//# none | A consumer connects again for as long as it runs
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton<Subscriptions>();
builder.Services.AddHostedService<Subscriber>();
builder.Build().Run();

class Subscriptions
{
    public IAsyncPolicy Connecting { get; } = Policy.Handle<Exception>().WaitAndRetryForeverAsync(n => TimeSpan.FromSeconds(Math.Min(Math.Pow(2, n), 60)));
}

class Subscriber(Subscriptions subscriptions, HttpClient http) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        subscriptions.Connecting.ExecuteAsync(token => http.GetStringAsync("events", token), stoppingToken);
}

//# none | Until a cluster has started, polled by a worker
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<ClusterStart>();
builder.Build().Run();

class ClusterStart(HttpClient http) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var policy = Policy.Handle<HttpRequestException>().OrResult<string>(state => state is not ("RUNNING" or "ERROR"))
            .WaitAndRetryForeverAsync(_ => TimeSpan.FromSeconds(15));
        await policy.ExecuteAsync(() => http.GetStringAsync("cluster/state"));
    }
}

//# SPOF3010 | A loop without end around a call in a controller's service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Rates>();
var app = builder.Build();
app.MapGet("/rates", (Rates rates) => rates.ReadAsync());
app.Run();

class Rates(HttpClient http)
{
    public async Task<string> ReadAsync()
    {
        while (true)
        {
            try
            {
                return await http.GetStringAsync("rates");
            }
            catch (HttpRequestException)
            {
                await Task.Delay(1000);
            }
        }
    }
}

//# none | Five attempts
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Rates>();
builder.Build().Run();

class Rates(HttpClient http)
{
    public async Task<string> ReadAsync()
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await http.GetStringAsync("rates");
            }
            catch (HttpRequestException) when (attempt < 5)
            {
                await Task.Delay(1000 * attempt);
            }
        }
    }
}

//# none | A mail import whose breaker stands around its endless retry
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Mails>();
builder.Build().Run();

class Mails : BackgroundService
{
    private readonly AsyncRetryPolicy _retry = Policy.Handle<Exception>(e => e is not UnauthorizedAccessException)
        .WaitAndRetryForeverAsync(n => TimeSpan.FromSeconds(Math.Min(Math.Pow(2, n), 300)));
    private readonly IAsyncPolicy _breaker = Policy.Handle<Exception>().CircuitBreakerAsync(3, TimeSpan.FromMinutes(2));

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Policy.WrapAsync(_retry, _breaker).ExecuteAsync(async token =>
        {
            using var client = new System.Net.Sockets.TcpClient();
            await client.ConnectAsync(Environment.GetEnvironmentVariable("IMAP")!, 993, token);
        }, stoppingToken);
}

//# SPOF3010 | A payment that is sent until it succeeds, while the customer waits
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddScoped<Payments>();
var app = builder.Build();
app.MapPost("/pay", (Payments payments) => payments.PayAsync());
app.Run();

class Payments(HttpClient http)
{
    public Task PayAsync() => Policy.Handle<HttpRequestException>().RetryForeverAsync()
        .ExecuteAsync(async () => (await http.PostAsync("payments", null)).EnsureSuccessStatusCode());
}

//# none | Retries while the limit of the bot's platform is reached
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient<Bot>().AddPolicyHandler(
    Policy.HandleResult<HttpResponseMessage>(r => r.StatusCode == HttpStatusCode.TooManyRequests).WaitAndRetryForeverAsync(_ => TimeSpan.FromSeconds(1)));
var app = builder.Build();
app.MapPost("/say", (Bot bot) => bot.SayAsync());
app.Run();

class Bot(HttpClient http)
{
    public Task SayAsync() => http.PostAsync("say", null);
}

//# none | The device is opened at the start, however long it takes
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Waves>();
builder.Build().Run();

class Waves(HttpClient http) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken) =>
        await Policy.Handle<WebException>().Or<Exception>().WaitAndRetryForeverAsync(_ => TimeSpan.FromSeconds(1)).ExecuteAsync(async () =>
        {
            if (!cancellationToken.IsCancellationRequested)
            {
                await http.GetStringAsync("library", cancellationToken);
            }
        });

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
