global using System.Threading.Channels;
global using Microsoft.EntityFrameworkCore;
global using Microsoft.Extensions.Caching.Distributed;

public class Crate { public int Id { get; set; } }
public class Yard(DbContextOptions<Yard> options) : DbContext(options) { public DbSet<Crate> Crates => Set<Crate>(); }
public abstract class Starter : IHostedService
{
    public abstract Task StartAsync(CancellationToken token);
    public Task StopAsync(CancellationToken token) => Task.CompletedTask;
}
public static class YardSetup
{
    public static void AddYard(this IServiceCollection services, IConfiguration settings) =>
        services.AddDbContext<Yard>(o => o.UseSqlServer(settings.GetConnectionString("Yard"), sql => sql.EnableRetryOnFailure()), ServiceLifetime.Singleton);
}

//# SPOF5010 | The try of a scheduler is around its loop
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Chores>();
builder.Build().Run();

class Chores(Yard yard, ILogger<Chores> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        try
        {
            while (!stop.IsCancellationRequested)
            {
                var pause = Task.Delay(60_000, stop);
                await yard.SaveChangesAsync(stop);
                await pause;
            }
        }
        catch (Exception e) when (e is not OutOfMemoryException) { log.LogError(e, "Chores have stopped"); }
    }
}

//# SPOF5010 | The workers of a constructor catch only cancellation
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddSingleton<Weighing>();
builder.Build().Run();

class Weighing
{
    private readonly Channel<int> _crates = Channel.CreateUnbounded<int>();
    private readonly Yard _yard;
    private readonly Task _workers;

    public Weighing(Yard yard)
    {
        _yard = yard;
        _workers = Task.WhenAll(Enumerable.Range(0, 2).Select(_ => Task.Run(WeighAsync)));
    }

    private async Task WeighAsync()
    {
        try
        {
            await foreach (var id in _crates.Reader.ReadAllAsync()) await _yard.Crates.FindAsync(id);
        }
        catch (OperationCanceledException) { }
    }
}

//# SPOF5010 | A long-running task reads the cache before its inner try
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Labels>();
builder.Services.AddStackExchangeRedisCache(o => o.Configuration = builder.Configuration["Cache"]);
builder.Build().Run();

class Labels(ChannelReader<string> requests, IDistributedCache cache) : Starter
{
    public override async Task StartAsync(CancellationToken token) =>
        await Task.Factory.StartNew(PrintAsync, TaskCreationOptions.LongRunning);

    private async Task PrintAsync()
    {
        await foreach (var key in requests.ReadAllAsync())
        {
            if (await cache.GetAsync(key) is not null) continue;
            try { await cache.SetStringAsync(key, "printed"); }
            catch (Exception e) { Console.WriteLine(e); }
        }
    }
}

//# SPOF5010 | The worker of a queue catches only a timeout while it takes an item
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Gate>();
builder.Build().Run();

class Gate(Yard yard) : Starter
{
    private readonly List<Task> _workers = [];

    public override Task StartAsync(CancellationToken token)
    {
        _workers.Add(Task.Run(async () =>
        {
            while (!token.IsCancellationRequested)
            {
                Crate? next = null;
                try { next = await yard.Crates.FirstOrDefaultAsync(); }
                catch (TimeoutException) { }
                if (next is null) continue;
                Console.WriteLine(next.Id);
            }
        }));
        return Task.CompletedTask;
    }
}

//# SPOF5010 | Expected exceptions are swallowed outside the loop
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Repairs>();
builder.Build().Run();

class Repairs(Yard yard) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        try
        {
            while (!stop.IsCancellationRequested)
            {
                if (!await yard.Crates.AnyAsync(stop)) Console.WriteLine("Idle");
                await Task.Delay(10_000, stop);
            }
        }
        catch (Exception e) when (e is System.Data.Common.DbException or TimeoutException) { }
    }
}

//# none | A watcher leaves on cancellation and logs every failure of its query
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Tariffs>();
builder.Build().Run();

class Tariffs(Yard yard) : Starter
{
    public override Task StartAsync(CancellationToken token)
    {
        _ = Task.Run(() => WatchAsync(token));
        return Task.CompletedTask;
    }

    private async Task WatchAsync(CancellationToken token)
    {
        while (!token.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(1000, token);
                await yard.Crates.ToDictionaryAsync(crate => crate.Id, token);
            }
            catch (TaskCanceledException) { break; }
            catch (Exception e) { Console.WriteLine(e); }
        }
    }
}

//# none | The try around the loop is for shutdown, and the flush has its own
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Batches>();
builder.Build().Run();

class Batches(Yard yard) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(10));
        try
        {
            while (await timer.WaitForNextTickAsync(stop)) await FlushAsync();
        }
        catch (OperationCanceledException) { }
    }

    private async Task FlushAsync()
    {
        try { await Task.WhenAll(yard.SaveChangesAsync(), yard.Crates.CountAsync()); }
        catch (Exception e) { Console.WriteLine(e); }
    }
}

//# none | A helper runs the handler of each message in a try
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddHostedService<Arrivals>();
builder.Build().Run();

class Arrivals(Yard yard, ChannelReader<int> queue) : Starter
{
    public override Task StartAsync(CancellationToken token)
    {
        _ = Consume(async id => await yard.Crates.FindAsync(id), token);
        return Task.CompletedTask;
    }

    private Task Consume(Func<int, Task> handler, CancellationToken token) => Task.Run(async () =>
    {
        while (!token.IsCancellationRequested)
        {
            var id = await queue.ReadAsync(token);
            try { await handler(id); }
            catch (OperationCanceledException) when (token.IsCancellationRequested) { break; }
            catch (Exception e) { Console.WriteLine(e); }
        }
    });
}

//# none | An uploader of a constructor has its query in the try of each item
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddSingleton<Uploader>();
builder.Build().Run();

class Uploader
{
    public Uploader(Yard yard, ChannelReader<int> queue)
    {
        for (var i = 0; i < 4; i++) Task.Factory.StartNew(() => ReadAsync(yard, queue), TaskCreationOptions.LongRunning);
    }

    private static async Task ReadAsync(Yard yard, ChannelReader<int> queue)
    {
        while (true)
        {
            var id = await queue.ReadAsync();
            try
            {
                if (await yard.Crates.FindAsync(id) is null) continue;
            }
            catch (Exception e) { Console.WriteLine(e); }
        }
    }
}

//# none | The loop of one connection ends with that connection
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddYard(builder.Configuration);
builder.Services.AddScoped<Crane>();
builder.Build().Run();

class Crane(Yard yard)
{
    public void Connect(CancellationToken closed) => _ = TickAsync(closed);

    private async Task TickAsync(CancellationToken closed)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1));
        while (await timer.WaitForNextTickAsync(closed)) await yard.SaveChangesAsync(closed);
    }
}
