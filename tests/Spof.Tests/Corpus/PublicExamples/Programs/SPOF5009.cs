global using Confluent.Kafka;
global using Microsoft.AspNetCore.SignalR;
global using Microsoft.EntityFrameworkCore;

public class Ticket { public int Id { get; set; } public bool Open { get; set; } public DateTime Due { get; set; } }
public class Desk(DbContextOptions<Desk> options) : DbContext(options) { public DbSet<Ticket> Tickets => Set<Ticket>(); }

//# SPOF2003 SPOF5009 | A reminder loop queries the database each minute with no catch
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddHostedService<Reminders>();
var app = builder.Build();
app.Run();

class Reminders(IServiceProvider services, ILogger<Reminders> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            using var scope = services.CreateScope();
            var desk = scope.ServiceProvider.GetRequiredService<Desk>();
            foreach (var ticket in await desk.Tickets.ToListAsync(stop))
            {
                var earlier = await desk.Tickets.CountAsync(t => t.Due < ticket.Due, stop);
                if (earlier == 0) log.LogInformation("Ticket {Id} is next", ticket.Id);
            }
            await Task.Delay(TimeSpan.FromMinutes(1), stop);
        }
    }
}

//# SPOF5009 | A worker requests a public page in a loop with no catch
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient();
builder.Services.AddHostedService<Pinger>();
var app = builder.Build();
app.Run();

class Pinger(HttpClient http) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            await http.GetAsync("https://www.example.com");
            await Task.Delay(15000, stop);
        }
    }
}

//# SPOF3001 SPOF5009 | A worker polls an API with a named client made before the loop
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddHttpClient("rates", http => http.BaseAddress = new Uri(builder.Configuration["Rates"]!));
builder.Services.AddHostedService<Poller>();
var app = builder.Build();
app.Run();

class Poller(IHttpClientFactory clients, ILogger<Poller> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var http = clients.CreateClient("rates");
        while (!stop.IsCancellationRequested)
        {
            var answer = await http.GetAsync("/today");
            log.LogInformation("Status {Status}", answer.StatusCode);
            await Task.Delay(5000, stop);
        }
    }
}

//# SPOF2003 SPOF5009 | now SPOF2003 | Stale rows are closed without a catch before the timer loop begins
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddHostedService<Rounds>();
var app = builder.Build();
app.Run();

class Rounds(IServiceProvider services, ILogger<Rounds> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using (var scope = services.CreateScope())
        {
            var desk = scope.ServiceProvider.GetRequiredService<Desk>();
            foreach (var ticket in await desk.Tickets.Where(t => t.Open).ToListAsync(stop)) ticket.Open = false;
            await desk.SaveChangesAsync(stop);
        }
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(5));
        while (await timer.WaitForNextTickAsync(stop)) log.LogDebug("Next round");
    }
}

//# SPOF2003 | An inner paging loop lies in the try of the outer loop
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddHostedService<Overdue>();
var app = builder.Build();
app.Run();

class Overdue(IServiceProvider services, ILogger<Overdue> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var scope = services.CreateScope();
                var desk = scope.ServiceProvider.GetRequiredService<Desk>();
                for (var skip = 0; !stop.IsCancellationRequested; skip += 50)
                {
                    var page = await desk.Tickets.OrderBy(t => t.Id).Skip(skip).Take(50).ToListAsync(stop);
                    if (page.Count == 0) break;
                }
            }
            catch (Exception e) { log.LogError(e, "The check failed"); }
            await Task.Delay(2000, stop);
        }
    }
}

//# SPOF2003 | The outbox method has unguarded calls but the loop catches around it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddHostedService<Outbox>();
var app = builder.Build();
app.Run();

class Outbox(IServiceProvider services, ILogger<Outbox> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try { await DrainAsync(stop); }
            catch (Exception e) { log.LogError(e, "Draining failed"); }
            await Task.Delay(TimeSpan.FromSeconds(20), stop);
        }
    }
    private async Task DrainAsync(CancellationToken stop)
    {
        using var scope = services.CreateScope();
        var desk = scope.ServiceProvider.GetRequiredService<Desk>();
        foreach (var ticket in await desk.Tickets.Where(t => t.Open).ToListAsync(stop)) ticket.Open = false;
        await desk.SaveChangesAsync(stop);
    }
}

//# SPOF2003 | A periodic timer loop leaves on cancellation and logs every other exception
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddHostedService<Expiry>();
var app = builder.Build();
app.Run();

class Expiry(IServiceScopeFactory services, ILogger<Expiry> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromHours(1));
        while (await timer.WaitForNextTickAsync(stop))
        {
            try
            {
                using var scope = services.CreateScope();
                var desk = scope.ServiceProvider.GetRequiredService<Desk>();
                await desk.Tickets.Where(t => t.Due < DateTime.UtcNow).ExecuteUpdateAsync(s => s.SetProperty(t => t.Open, false), stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested) { break; }
            catch (Exception e) { log.LogError(e, "Expiry failed"); }
        }
    }
}

//# SPOF2003 | A cleanup loop has its query and its save in one try
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseNpgsql(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddHostedService<Sweeper>();
var app = builder.Build();
app.Run();

class Sweeper(IServiceProvider services, ILogger<Sweeper> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                using var scope = services.CreateScope();
                var desk = scope.ServiceProvider.GetRequiredService<Desk>();
                var late = await desk.Tickets.Where(t => t.Open && t.Due < DateTime.UtcNow).ToListAsync(stop);
                late.ForEach(t => t.Open = false);
                if (late.Count > 0) await desk.SaveChangesAsync(stop);
            }
            catch (Exception e) { log.LogError(e, "Sweeping failed"); }
            await Task.Delay(TimeSpan.FromMinutes(1), stop);
        }
    }
}

//# SPOF2003 | A loop that waits for a signal catches the failure of its query
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Desk>(o => o.UseSqlServer(builder.Configuration.GetConnectionString("Desk")));
builder.Services.AddSingleton(new SemaphoreSlim(0));
builder.Services.AddHostedService<Callbacks>();
var app = builder.Build();
app.Run();

class Callbacks(IServiceProvider services, SemaphoreSlim signal, ILogger<Callbacks> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await signal.WaitAsync(stop);
                using var scope = services.CreateScope();
                var desk = scope.ServiceProvider.GetRequiredService<Desk>();
                var open = await desk.Tickets.Where(t => t.Open).ToListAsync(stop);
                log.LogInformation("{Count} to announce", open.Count);
            }
            catch (Exception e) { log.LogError(e, "Announcing failed"); }
        }
    }
}

//# none | A timer loop only puts messages in the local buffer of a Kafka producer
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = builder.Configuration["Kafka"] }).Build());
builder.Services.AddHostedService<Beats>();
var app = builder.Build();
app.Run();

class Beats(IProducer<Null, string> producer) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(10));
        long count = 0;
        while (await timer.WaitForNextTickAsync(stop))
        {
            producer.Produce("beats", new Message<Null, string> { Value = $"Beat {count++}" });
        }
    }
}
