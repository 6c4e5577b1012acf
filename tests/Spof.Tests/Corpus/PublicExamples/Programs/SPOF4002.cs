global using System.Collections.Concurrent;
global using System.Threading.Channels;
global using Microsoft.AspNetCore.Mvc;
public record Mail(string To, string Subject, string Body);
public interface IMailer { Task SendAsync(Mail mail, CancellationToken token); }

//# SPOF4002 | Mails in a channel between the registration and a worker
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<MailQueue>();
builder.Services.AddHostedService<MailWorker>();
var app = builder.Build();
app.MapPost("/register", (MailQueue queue, string address) => queue.SendAsync(new Mail(address, "Welcome", "")));
app.Run();

public class MailQueue
{
    private readonly Channel<Mail> _ch = Channel.CreateUnbounded<Mail>();

    public ValueTask SendAsync(Mail mail) => _ch.Writer.WriteAsync(mail);

    public IAsyncEnumerable<Mail> ReadAllAsync(CancellationToken token) => _ch.Reader.ReadAllAsync(token);
}

public class MailWorker(MailQueue queue, IMailer mailer) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var mail in queue.ReadAllAsync(stoppingToken))
        {
            await mailer.SendAsync(mail, stoppingToken);
        }
    }
}

//# SPOF4002 | The worker itself takes the mails
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<MailService>();
builder.Services.AddHostedService(provider => provider.GetRequiredService<MailService>());
var app = builder.Build();
app.MapPost("/contact", (MailService mails, Mail mail) => mails.QueueEmail(mail));
app.Run();

public class MailService(IMailer mailer) : BackgroundService
{
    private readonly Channel<Mail> emailChannel = Channel.CreateUnbounded<Mail>();

    public async Task QueueEmail(Mail mail)
    {
        await this.emailChannel.Writer.WriteAsync(mail);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var mail = await emailChannel.Reader.ReadAsync(stoppingToken);
            await mailer.SendAsync(mail, stoppingToken);
        }
    }
}

//# SPOF4002 | The container hands out the channel
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(Channel.CreateUnbounded<Mail>());
builder.Services.AddHostedService<Sender>();
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

[ApiController, Route("mails")]
public class MailsController(Channel<Mail> channel) : ControllerBase
{
    [HttpPost]
    public async Task<IActionResult> Post(Mail mail)
    {
        await channel.Writer.WriteAsync(mail);
        return Accepted();
    }
}

public class Sender(Channel<Mail> channel, IMailer mailer) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (await channel.Reader.WaitToReadAsync(stoppingToken))
        {
            while (channel.Reader.TryRead(out var mail))
            {
                await mailer.SendAsync(mail, stoppingToken);
            }
        }
    }
}

//# SPOF4002 | The task queue of the documentation, which a controller gives mails to
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IBackgroundTaskQueue>(_ => new BackgroundTaskQueue(100));
builder.Services.AddHostedService<QueuedHostedService>();
builder.Services.AddControllers();
var app = builder.Build();
app.MapControllers();
app.Run();

public interface IBackgroundTaskQueue
{
    ValueTask QueueBackgroundWorkItemAsync(Func<CancellationToken, ValueTask> workItem);

    ValueTask<Func<CancellationToken, ValueTask>> DequeueAsync(CancellationToken cancellationToken);
}

public class BackgroundTaskQueue : IBackgroundTaskQueue
{
    private readonly Channel<Func<CancellationToken, ValueTask>> _queue;

    public BackgroundTaskQueue(int capacity)
    {
        var options = new BoundedChannelOptions(capacity) { FullMode = BoundedChannelFullMode.Wait };
        _queue = Channel.CreateBounded<Func<CancellationToken, ValueTask>>(options);
    }

    public async ValueTask QueueBackgroundWorkItemAsync(Func<CancellationToken, ValueTask> workItem)
    {
        ArgumentNullException.ThrowIfNull(workItem);
        await _queue.Writer.WriteAsync(workItem);
    }

    public async ValueTask<Func<CancellationToken, ValueTask>> DequeueAsync(CancellationToken cancellationToken) => await _queue.Reader.ReadAsync(cancellationToken);
}

public class QueuedHostedService(IBackgroundTaskQueue queue, ILogger<QueuedHostedService> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var workItem = await queue.DequeueAsync(stoppingToken);
            try
            {
                await workItem(stoppingToken);
            }
            catch (Exception e)
            {
                logger.LogError(e, "Work item failed");
            }
        }
    }
}

[ApiController, Route("mails")]
public class MailsController(IBackgroundTaskQueue queue, IMailer mailer) : ControllerBase
{
    [HttpPost]
    public async Task<IActionResult> Post(Mail mail)
    {
        await queue.QueueBackgroundWorkItemAsync(async token => await mailer.SendAsync(mail, token));
        return Accepted();
    }
}

//# none | now SPOF4002 | The same queue for looking through a folder, which the next run does as well
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<TaskQueue>();
builder.Services.AddHostedService<Runner>();
builder.Services.AddSingleton<Scanner>();
var app = builder.Build();
app.MapPost("/scan", (TaskQueue tasks, Scanner scanner, IConfiguration configuration) =>
{
    var folder = configuration["Folder"]!;
    tasks.QueueBackgroundWorkItem(async token => await scanner.CheckAsync(folder, token));
});
app.Run();

public class TaskQueue
{
    private readonly Channel<Func<CancellationToken, Task>> _channel = Channel.CreateUnbounded<Func<CancellationToken, Task>>();

    public void QueueBackgroundWorkItem(Func<CancellationToken, Task> item) => _channel.Writer.TryWrite(item);

    public ValueTask<Func<CancellationToken, Task>> DequeueAsync(CancellationToken token) => _channel.Reader.ReadAsync(token);
}

public class Runner(TaskQueue queue) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var item = await queue.DequeueAsync(stoppingToken);
            await item(stoppingToken);
        }
    }
}

public class Scanner
{
    public Task CheckAsync(string folder, CancellationToken token) => Task.FromResult(Directory.GetFiles(folder).Length);
}

//# none | Output lines of a process, read by the code beside it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddTransient<Tunnel>();
builder.Build().Run();

class Tunnel
{
    private readonly Channel<string> _stdout = Channel.CreateUnbounded<string>();

    public IAsyncEnumerable<string> Lines => _stdout.Reader.ReadAllAsync();

    public void Write(string line) => _stdout.Writer.TryWrite(line);
}

//# none | Readings that go to whoever is listening now
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<ReadingHub>();
var app = builder.Build();
app.MapPost("/readings", (ReadingHub hub, Reading reading) => hub.Notify(reading));
app.MapGet("/readings", (ReadingHub hub) => hub.Subscribe().Reader.ReadAllAsync());
app.Run();

public record Reading(int Meter, double Value);

public class ReadingHub
{
    private readonly HashSet<Channel<Reading>> _channels = [];

    public Channel<Reading> Subscribe()
    {
        var channel = Channel.CreateUnbounded<Reading>(new UnboundedChannelOptions { SingleReader = true });
        lock (_channels)
        {
            _channels.Add(channel);
        }

        return channel;
    }

    public async Task Notify(Reading reading)
    {
        foreach (var channel in _channels.ToArray())
        {
            await channel.Writer.WriteAsync(reading);
        }
    }
}

//# none | Page views in a buffer that drops the oldest
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<ViewEvents>();
builder.Services.AddHostedService<ViewWriter>();
var app = builder.Build();
app.MapGet("/products/{id}", (int id, ViewEvents views) => views.Add(new ViewEvent(id, DateTime.UtcNow)));
app.Run();

public record ViewEvent(int Product, DateTime At);

public class ViewEvents
{
    private readonly Channel<ViewEvent> _channel = Channel.CreateBounded<ViewEvent>(new BoundedChannelOptions(1000) { FullMode = BoundedChannelFullMode.DropOldest });

    public void Add(ViewEvent view) => _channel.Writer.TryWrite(view);

    public IAsyncEnumerable<ViewEvent> ReadAsync(CancellationToken token) => _channel.Reader.ReadAllAsync(token);
}

public class ViewWriter(ViewEvents views, ILogger<ViewWriter> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var view in views.ReadAsync(stoppingToken))
        {
            logger.LogInformation("{Product}", view.Product);
        }
    }
}

//# SPOF4002 | A queue of functions that send mails, drained by a worker
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<MailTasks>();
builder.Services.AddHostedService<MailTaskWorker>();
var app = builder.Build();
app.MapPost("/register", async (MailTasks queue, IMailer mailer, string address) =>
{
    await queue.QueueBackgroundWorkItemAsync(async () => await mailer.SendAsync(new Mail(address, "Welcome", ""), default));
    return Results.Accepted();
});
app.Run();

public class MailTasks
{
    private readonly Channel<Func<ValueTask>> queue = Channel.CreateBounded<Func<ValueTask>>(new BoundedChannelOptions(100) { FullMode = BoundedChannelFullMode.Wait });

    public async ValueTask QueueBackgroundWorkItemAsync(Func<ValueTask> workItem) => await queue.Writer.WriteAsync(workItem);

    public async ValueTask<Func<ValueTask>> DequeueAsync(CancellationToken token) => await queue.Reader.ReadAsync(token);
}

public class MailTaskWorker(MailTasks queue) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await (await queue.DequeueAsync(stoppingToken))();
        }
    }
}

//# SPOF2003 | The order is in the table before the queue hears of it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Shop>(options => Microsoft.EntityFrameworkCore.SqlServerDbContextOptionsExtensions.UseSqlServer(options, builder.Configuration.GetConnectionString("Shop")));
builder.Services.AddSingleton<OrderQueue>();
builder.Services.AddHostedService<OrderWorker>();
var app = builder.Build();
app.MapPost("/orders", async (Shop shop, OrderQueue queue, OrderRow order) =>
{
    shop.Orders.Add(order);
    await shop.SaveChangesAsync();
    await queue.Orders.Writer.WriteAsync(order);
    return Results.Accepted();
});
app.Run();

public class OrderRow { public int Id { get; set; } }

public class Shop(Microsoft.EntityFrameworkCore.DbContextOptions<Shop> options) : Microsoft.EntityFrameworkCore.DbContext(options)
{
    public Microsoft.EntityFrameworkCore.DbSet<OrderRow> Orders => Set<OrderRow>();
}

public class OrderQueue
{
    public Channel<OrderRow> Orders { get; } = Channel.CreateUnbounded<OrderRow>();
}

public class OrderWorker(OrderQueue queue, ILogger<OrderWorker> logger) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await foreach (var order in queue.Orders.Reader.ReadAllAsync(stoppingToken))
        {
            logger.LogInformation("{Id}", order.Id);
        }
    }
}
