global using System.Text;
global using RabbitMQ.Client;
global using RabbitMQ.Client.Events;

//# SPOF2015 | A worker takes mail alerts from a transient queue
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
builder.Services.AddHostedService<Alerts>();
var app = builder.Build();
app.Run();

class Alerts(IConnection broker, ILogger<Alerts> log) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        using var channel = await broker.CreateChannelAsync();
        await channel.QueueDeclareAsync(queue: "restock_mails", durable: false, exclusive: false, autoDelete: false, arguments: null);
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, e) => { log.LogInformation("Mailing {To}", Encoding.UTF8.GetString(e.Body.Span)); return Task.CompletedTask; };
        await channel.BasicConsumeAsync("restock_mails", true, consumer);
        await Task.Delay(Timeout.Infinite, stop);
    }
}

//# SPOF2015 | The deletion of an account is announced on a transient queue named in the configuration
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
var app = builder.Build();
app.MapDelete("/accounts/{id}", async (string id, IConnection broker, IConfiguration settings) =>
{
    await using var channel = await broker.CreateChannelAsync();
    await channel.QueueDeclareAsync(queue: settings["Queues:Accounts"]!, durable: false, exclusive: false, autoDelete: false, arguments: null);
    await channel.BasicPublishAsync(exchange: "", routingKey: settings["Queues:Accounts"]!, body: Encoding.UTF8.GetBytes("closed " + id));
    return Results.Ok();
});
app.Run();

//# SPOF2015 | A publisher declares a transient queue for every change event
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
builder.Services.AddSingleton<Changes>();
var app = builder.Build();
app.MapPost("/meters/{meter}", (int meter, int level, Changes changes) => changes.RaiseAsync(meter, level));
app.Run();

class Changes(IConnection broker)
{
    public async Task RaiseAsync(int meter, int level)
    {
        var body = Encoding.UTF8.GetBytes($"{meter}:{level}");
        await using var channel = await broker.CreateChannelAsync();
        await channel.QueueDeclareAsync(queue: "levelChanged", durable: false, exclusive: false, autoDelete: false, arguments: null);
        await channel.BasicPublishAsync(exchange: string.Empty, routingKey: "levelChanged", mandatory: false, body: body);
    }
}

//# SPOF1001 SPOF2015 | A static messenger sends to a transient queue named by a constant
var builder = WebApplication.CreateBuilder(args);
var app = builder.Build();
app.MapPost("/samples", (string text) => Messenger.SendAsync(text));
app.Run();

class Messenger
{
    private const string Target = "samples";
    private static readonly ConnectionFactory Factory = new() { HostName = "broker.lab.internal" };
    public static async Task SendAsync(string text)
    {
        using (var connection = await Factory.CreateConnectionAsync())
        using (var channel = await connection.CreateChannelAsync())
        {
            await channel.QueueDeclareAsync(queue: Target, durable: false, exclusive: false, autoDelete: false, arguments: null);
            await channel.BasicPublishAsync(exchange: "", routingKey: Target, body: Encoding.UTF8.GetBytes(text));
        }
    }
}

//# none | A subscriber binds a queue named by the server to a topic exchange
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
var app = builder.Build();
await new Bus(await app.Services.GetRequiredService<IConnection>().CreateChannelAsync()).ListenAsync("stock.*", Console.WriteLine);
app.Run();

class Bus(IChannel channel)
{
    public async Task ListenAsync(string pattern, Action<string> handle)
    {
        var mine = (await channel.QueueDeclareAsync()).QueueName;
        await channel.QueueBindAsync(mine, "happenings", pattern);
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += (_, e) => { handle(Encoding.UTF8.GetString(e.Body.Span)); return Task.CompletedTask; };
        await channel.BasicConsumeAsync(mine, true, consumer);
    }
}

//# none | A durable request queue with an exclusive transient reply queue
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
var app = builder.Build();
app.MapPost("/ask", async (string text, IConnection broker) =>
{
    await using var channel = await broker.CreateChannelAsync();
    await channel.QueueDeclareAsync(queue: "questions", durable: true, exclusive: false, autoDelete: false, arguments: null);
    var replies = await channel.QueueDeclareAsync("", durable: false, exclusive: true, autoDelete: true);
    var answer = new TaskCompletionSource<string>();
    var consumer = new AsyncEventingBasicConsumer(channel);
    consumer.ReceivedAsync += (_, e) => { answer.TrySetResult(Encoding.UTF8.GetString(e.Body.Span)); return Task.CompletedTask; };
    await channel.BasicConsumeAsync(replies.QueueName, true, consumer);
    await channel.BasicPublishAsync("", "questions", false, new BasicProperties { ReplyTo = replies.QueueName, Persistent = true }, Encoding.UTF8.GetBytes(text));
    return await answer.Task.WaitAsync(TimeSpan.FromSeconds(10));
});
app.Run();

//# none | Durable classic queues and their dead-letter queues declared in a loop
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
var app = builder.Build();
await using var channel = await app.Services.GetRequiredService<IConnection>().CreateChannelAsync();
await channel.ExchangeDeclareAsync("sales", ExchangeType.Topic, durable: true, autoDelete: false);
await channel.ExchangeDeclareAsync("sales.failed", ExchangeType.Direct, durable: true, autoDelete: false);
foreach (var (name, pattern) in new[] { ("billing", "order.*"), ("shipping", "paid.*") })
{
    await channel.QueueDeclareAsync(name, durable: true, exclusive: false, autoDelete: false);
    await channel.QueueBindAsync(name, "sales", pattern);
    await channel.QueueDeclareAsync(name + ".failed", durable: true, exclusive: false, autoDelete: false);
    await channel.QueueBindAsync(name + ".failed", "sales.failed", name);
}
app.Run();

//# none | The flags of a queue come from the configuration
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
var app = builder.Build();
app.MapPost("/contacts", async (string text, IConnection broker, IConfiguration settings) =>
{
    var queue = settings.GetSection("Queue").Get<QueueSettings>()!;
    await using var channel = await broker.CreateChannelAsync();
    await channel.QueueDeclareAsync(queue: queue.Name, durable: queue.Durable, exclusive: queue.Exclusive, autoDelete: queue.AutoDelete, arguments: null);
    await channel.BasicPublishAsync(exchange: "", routingKey: queue.Name, body: Encoding.UTF8.GetBytes(text));
});
app.Run();

record QueueSettings(string Name, bool Durable, bool Exclusive, bool AutoDelete);

//# none | A durable queue beside an exchange left at its transient default
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
var app = builder.Build();
await using var channel = await app.Services.GetRequiredService<IConnection>().CreateChannelAsync();
await Topology.DeclareAsync(channel);
app.Run();

static class Topology
{
    private const string Work = "scoring";
    public static async Task DeclareAsync(IChannel channel)
    {
        await channel.ExchangeDeclareAsync(exchange: "notices", type: ExchangeType.Fanout);
        await channel.QueueDeclareAsync(queue: Work, durable: true, exclusive: false, autoDelete: false);
    }
}

//# SPOF5009 | A worker polls a durable dead-letter queue
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(await new ConnectionFactory { Uri = new Uri(builder.Configuration["Broker"]!) }.CreateConnectionAsync());
builder.Services.AddHostedService<Rejected>();
var app = builder.Build();
app.Run();

class Rejected(IConnection broker, IConfiguration settings) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stop)
    {
        var name = $"{settings["Queues:Letters"]}.rejected";
        await using var channel = await broker.CreateChannelAsync(cancellationToken: stop);
        await channel.QueueDeclareAsync(queue: name, durable: true, exclusive: false, autoDelete: false, arguments: null, cancellationToken: stop);
        while (!stop.IsCancellationRequested)
        {
            var letter = await channel.BasicGetAsync(name, autoAck: false, stop);
            if (letter is null) await Task.Delay(1000, stop);
            else await channel.BasicAckAsync(letter.DeliveryTag, false, stop);
        }
    }
}
