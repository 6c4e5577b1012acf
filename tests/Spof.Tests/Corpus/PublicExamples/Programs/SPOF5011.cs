global using Confluent.Kafka;
global using MassTransit;
global using Microsoft.AspNetCore.Mvc;
global using Microsoft.EntityFrameworkCore;
global using RabbitMQ.Client;
global using RabbitMQ.Client.Events;

public class Loan { public int Id { get; set; } public bool IsReturned { get; set; } }
public class Shelf(DbContextOptions<Shelf> options) : DbContext(options) { public DbSet<Loan> Loans => Set<Loan>(); }
public static class ShelfSetup
{
    public static void AddShelf(this IServiceCollection services, IConfiguration settings) =>
        services.AddDbContext<Shelf>(o => o.UseSqlServer(settings.GetConnectionString("Shelf"), sql => sql.EnableRetryOnFailure()), ServiceLifetime.Singleton);
}

//# SPOF5011 | A listener with automatic acknowledgement saves through a scoped service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddScoped<IDesk, Desk>();
builder.Services.AddHostedService<Checkouts>();
builder.Build().Run();

interface IDesk { Task LendAsync(Loan loan); }

class Desk(Shelf shelf) : IDesk
{
    public async Task LendAsync(Loan loan)
    {
        shelf.Add(loan);
        await shelf.SaveChangesAsync();
    }
}

class Checkouts(IChannel channel, IServiceScopeFactory scopes) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var listener = new AsyncEventingBasicConsumer(channel);
        listener.ReceivedAsync += async (_, delivery) =>
        {
            using var scope = scopes.CreateScope();
            await scope.ServiceProvider.GetRequiredService<IDesk>().LendAsync(new Loan { Id = delivery.Body.Length });
        };
        await channel.BasicConsumeAsync("checkouts", autoAck: true, listener, stop);
    }
}

//# SPOF5011 | The handler acknowledges without awaiting the save that it has started
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddHostedService<Imports>();
builder.Build().Run();

class Imports(IChannel channel, Shelf shelf, ILogger<Imports> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var listener = new AsyncEventingBasicConsumer(channel);
        listener.ReceivedAsync += async (_, delivery) =>
        {
            try
            {
                Import(delivery.Body.Length);
                await channel.BasicAckAsync(delivery.DeliveryTag, false);
            }
            catch (Exception e)
            {
                log.LogError(e, "A loan was not imported");
                await channel.BasicNackAsync(delivery.DeliveryTag, false, requeue: false);
            }
        };
        await channel.BasicConsumeAsync("imports", autoAck: false, listener, stop);
    }

    private void Import(int id) { _ = StoreAsync(id); }

    private async Task StoreAsync(int id)
    {
        shelf.Add(new Loan { Id = id });
        await shelf.SaveChangesAsync();
    }
}

//# SPOF5011 | Messages are acknowledged into a buffer whose flush only logs its failure
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddHostedService<Stocktake>();
builder.Build().Run();

class Stocktake(IChannel channel, Shelf shelf, ILogger<Stocktake> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var listener = new AsyncEventingBasicConsumer(channel);
        listener.ReceivedAsync += async (_, delivery) =>
        {
            shelf.Add(new Loan { Id = delivery.Body.Length });
            if (delivery.DeliveryTag % 50 == 0) await FlushAsync();
            await channel.BasicAckAsync(delivery.DeliveryTag, false);
        };
        await channel.BasicConsumeAsync("stocktake", autoAck: false, listener, stop);
    }

    private async Task FlushAsync()
    {
        try
        {
            await shelf.SaveChangesAsync();
        }
        catch (Exception e) { log.LogError(e, "Some loans were not counted"); }
    }
}

//# SPOF5011 | A service hides its failed save from the handler that acknowledges
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddSingleton<Renewals>();
builder.Services.AddHostedService<RenewalListener>();
builder.Build().Run();

class Renewals(Shelf shelf)
{
    public async Task RecordAsync(int id)
    {
        try
        {
            shelf.Add(new Loan { Id = id });
            await shelf.SaveChangesAsync();
        }
        catch (Exception) { }
    }
}

class RenewalListener(IChannel channel, Renewals renewals) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var listener = new AsyncEventingBasicConsumer(channel);
        listener.ReceivedAsync += RenewAsync;
        await channel.BasicConsumeAsync("renewals", autoAck: false, listener, stop);
    }

    private async Task RenewAsync(object sender, BasicDeliverEventArgs delivery)
    {
        await renewals.RecordAsync(delivery.Body.Length);
        await channel.BasicAckAsync(delivery.DeliveryTag, false);
    }
}

//# SPOF5011 | Offsets are committed automatically while a helper logs its failed save
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddHostedService<Ledger>();
builder.Build().Run();

class Ledger(Shelf shelf, IConfiguration settings, ILogger<Ledger> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var options = new ConsumerConfig { BootstrapServers = settings["Brokers"], GroupId = "ledger", EnableAutoCommit = true };
        using var reader = new ConsumerBuilder<Ignore, int>(options).Build();
        reader.Subscribe("loans");
        while (!stop.IsCancellationRequested)
        {
            try
            {
                var next = reader.Consume(stop);
                await EnterAsync(next.Message.Value);
            }
            catch (ConsumeException e) { log.LogWarning(e, "The topic was not read"); }
        }
    }

    private async Task EnterAsync(int id)
    {
        try
        {
            shelf.Add(new Loan { Id = id });
            await shelf.SaveChangesAsync();
        }
        catch (Exception e) { log.LogError(e, "A loan was not entered"); }
    }
}

//# SPOF5011 | The commit of a later message covers the one that failed
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddHostedService<Holds>();
builder.Build().Run();

class Holds(Shelf shelf, IConfiguration settings, ILogger<Holds> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var options = new ConsumerConfig { BootstrapServers = settings["Brokers"], GroupId = "holds", EnableAutoCommit = false };
        using var reader = new ConsumerBuilder<Ignore, int>(options).Build();
        reader.Subscribe("holds");
        while (!stop.IsCancellationRequested)
        {
            try
            {
                var next = reader.Consume(stop);
                shelf.Add(new Loan { Id = next.Message.Value });
                await shelf.SaveChangesAsync(stop);
                reader.Commit(next);
            }
            catch (Exception e) { log.LogError(e, "A hold was not placed"); }
        }
    }
}

//# SPOF5011 | A consumer of a bus catches everything and returns
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddMassTransit(bus => bus.AddConsumer<Archive>());
builder.Build().Run();

class Archive(Shelf shelf, ILogger<Archive> log) : IConsumer<Loan>
{
    public async Task Consume(ConsumeContext<Loan> delivery)
    {
        try
        {
            if (await shelf.Loans.AnyAsync(loan => loan.Id == delivery.Message.Id)) return;
            shelf.Add(delivery.Message);
            await shelf.SaveChangesAsync();
        }
        catch (Exception e) { log.LogError(e, "A loan was not archived"); }
    }
}

//# SPOF5011 | A callback answers with the same receipt from its catch
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddScoped<Returns>();
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

public class Returns(Shelf shelf)
{
    public async Task CloseAsync(int id)
    {
        if (await shelf.Loans.FindAsync(id) is not { } loan) return;
        loan.IsReturned = true;
        await shelf.SaveChangesAsync();
    }
}

[ApiController]
public class DropBoxController(Returns returns, ILogger<DropBoxController> log) : ControllerBase
{
    [HttpPost("drop-box/{id}")]
    public async Task<IActionResult> Dropped(int id)
    {
        try
        {
            await returns.CloseAsync(id);
            return Ok(new { Seen = true });
        }
        catch (Exception e)
        {
            log.LogError(e, "A return was not recorded");
            return Ok(new { Seen = true });
        }
    }
}

//# none | Only a malformed message is rejected, and a failed one stays unacknowledged
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddHostedService<Reminders>();
builder.Build().Run();

class Reminders(IChannel channel, Shelf shelf, ILogger<Reminders> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var listener = new AsyncEventingBasicConsumer(channel);
        listener.ReceivedAsync += async (_, delivery) =>
        {
            try
            {
                if (!int.TryParse(delivery.Body.Span, out var id))
                {
                    await channel.BasicRejectAsync(delivery.DeliveryTag, requeue: false);
                    return;
                }

                shelf.Add(new Loan { Id = id });
                await shelf.SaveChangesAsync(stop);
                await channel.BasicAckAsync(delivery.DeliveryTag, false);
            }
            catch (Exception e) { log.LogError(e, "A reminder stays in its queue"); }
        };
        await channel.BasicConsumeAsync("reminders", autoAck: false, listener, stop);
    }
}

//# none | An inner loop repeats one message until it is saved
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddHostedService<Transfers>();
builder.Build().Run();

class Transfers(Shelf shelf, IConfiguration settings, ILogger<Transfers> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var options = new ConsumerConfig { BootstrapServers = settings["Brokers"], GroupId = "transfers" };
        using var reader = new ConsumerBuilder<Ignore, int>(options).Build();
        reader.Subscribe("transfers");
        while (!stop.IsCancellationRequested)
        {
            var next = reader.Consume(stop);
            shelf.Add(new Loan { Id = next.Message.Value });
            var isSaved = false;
            while (!isSaved)
            {
                try
                {
                    await shelf.SaveChangesAsync(stop);
                    reader.Commit();
                    isSaved = true;
                }
                catch (Exception e)
                {
                    log.LogWarning(e, "A transfer is tried again");
                    await Task.Delay(2000, stop);
                }
            }
        }
    }
}

//# none | The exception of a save leaves the consumer of a bus
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddMassTransit(bus => bus.AddConsumer<Catalog>());
builder.Build().Run();

class Catalog(Shelf shelf) : IConsumer<Loan>
{
    public async Task Consume(ConsumeContext<Loan> delivery)
    {
        shelf.Add(delivery.Message);
        await shelf.SaveChangesAsync();
    }
}

//# none | Each catch of a webhook answers with an error
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddShelf(builder.Configuration);
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController]
public class KioskController(Shelf shelf) : ControllerBase
{
    [HttpPost("kiosk")]
    public async Task<IActionResult> Lent(Loan loan)
    {
        try
        {
            shelf.Add(loan);
            await shelf.SaveChangesAsync();
            return Ok();
        }
        catch (DbUpdateException) { return StatusCode(500, "The loan was not stored"); }
        catch (Exception) { return StatusCode(500); }
    }
}
