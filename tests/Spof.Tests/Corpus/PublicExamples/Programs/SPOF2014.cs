global using RabbitMQ.Client;
global using RabbitMQ.Client.Events;
global using Microsoft.Extensions.Options;
public class Broker { public string Host { get; set; } = ""; public int Port { get; set; } = 5672; public string User { get; set; } = ""; public string Password { get; set; } = ""; }

//# none | The worker's own loop connects again and declares the queue
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Games>();
builder.Build().Run();

class Games(IOptions<Broker> broker, ILogger<Games> logger) : BackgroundService
{
    private readonly IConnectionFactory _factory = new ConnectionFactory
    {
        HostName = broker.Value.Host,
        Port = broker.Value.Port,
        ClientProvidedName = "lobby",
        // Reconnecting is done by the loop below, which also declares the queue again.
        AutomaticRecoveryEnabled = false,
    };

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await ConsumeAsync(stoppingToken);
            }
            catch (Exception e)
            {
                logger.LogWarning(e, "Connection lost");
                await Task.Delay(TimeSpan.FromSeconds(5), stoppingToken);
            }
        }
    }

    private async Task ConsumeAsync(CancellationToken stoppingToken)
    {
        await using var connection = await _factory.CreateConnectionAsync(stoppingToken);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: stoppingToken);
        await channel.QueueDeclareAsync("games", true, false, false, cancellationToken: stoppingToken);
        await Task.Delay(Timeout.Infinite, stoppingToken);
    }
}

//# none | A test of whether the broker answers
var app = WebApplication.CreateBuilder(args).Build();
app.MapGet("/broker", (string host) => Probe.TestAsync(host));
app.Run();

static class Probe
{
    public static async Task<bool> TestAsync(string host)
    {
        try
        {
            var factory = new ConnectionFactory { HostName = host };
            factory.RequestedConnectionTimeout = TimeSpan.FromSeconds(3);
            factory.AutomaticRecoveryEnabled = false;
            await using var connection = await factory.CreateConnectionAsync();
            var isOpen = connection.IsOpen;
            await connection.CloseAsync();
            return isOpen;
        }
        catch (Exception)
        {
            return false;
        }
    }
}

//# SPOF2014 SPOF3016 | Tried three times at the start, never again after it
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton<Bus>();
builder.Build().Run();

class Bus(IOptions<Broker> broker)
{
    private readonly Lazy<IConnection> _connection = new(() => Build(broker.Value));

    public IConnection Connection => _connection.Value;

    private static IConnection Build(Broker broker)
    {
        var factory = new ConnectionFactory
        {
            HostName = broker.Host,
            UserName = broker.User,
            Password = broker.Password,
            AutomaticRecoveryEnabled = false,
            RequestedHeartbeat = TimeSpan.FromSeconds(30),
        };
        const int maxAttempts = 3;
        for (var attempt = 1; attempt <= maxAttempts; attempt++)
        {
            try
            {
                return factory.CreateConnectionAsync().GetAwaiter().GetResult();
            }
            catch (Exception) when (attempt < maxAttempts)
            {
                Thread.Sleep(attempt * 1000);
            }
        }

        throw new InvalidOperationException("No broker");
    }
}

//# none | A connection for one job, closed at its end
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddScoped<Jobs>();
builder.Build().Run();

class Jobs(IOptions<Broker> broker)
{
    public async Task RunAsync(string queue, CancellationToken token)
    {
        var factory = new ConnectionFactory { HostName = broker.Value.Host, AutomaticRecoveryEnabled = false, ConsumerDispatchConcurrency = 1 };
        await using var connection = await factory.CreateConnectionAsync(token);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: token);
        await channel.BasicQosAsync(0, 1, false, token);
        var result = await channel.BasicGetAsync(queue, true, token);
        Console.WriteLine(result?.MessageCount);
    }
}

//# none | The class connects on demand when it finds its connection closed
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton<BusConnection>();
builder.Build().Run();

class BusConnection(IOptions<Broker> broker)
{
    private readonly SemaphoreSlim _gate = new(1, 1);
    private IConnection? _connection;

    public async Task<IConnection> GetAsync(CancellationToken token)
    {
        await _gate.WaitAsync(token);
        try
        {
            if (_connection is { IsOpen: true })
            {
                return _connection;
            }

            var factory = new ConnectionFactory
            {
                HostName = broker.Value.Host,
                // This class reconnects on demand; the client's own recovery would restore the same connection behind its back.
                AutomaticRecoveryEnabled = false,
                TopologyRecoveryEnabled = false,
            };
            return _connection = await factory.CreateConnectionAsync(token);
        }
        finally
        {
            _gate.Release();
        }
    }
}

//# none | Recovery of the connection stays on; the consumer is registered anew by the event
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Deliveries>();
builder.Build().Run();

class Deliveries(IOptions<Broker> broker) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var factory = new ConnectionFactory { HostName = broker.Value.Host, AutomaticRecoveryEnabled = true, TopologyRecoveryEnabled = false };
        var connection = await factory.CreateConnectionAsync(stoppingToken);
        connection.RecoverySucceededAsync += async (_, _) => await RegisterAsync(connection, stoppingToken);
        await RegisterAsync(connection, stoppingToken);
        await Task.Delay(Timeout.Infinite, stoppingToken);
    }

    private static async Task RegisterAsync(IConnection connection, CancellationToken token)
    {
        var channel = await connection.CreateChannelAsync(cancellationToken: token);
        await channel.BasicConsumeAsync("deliveries", false, new AsyncEventingBasicConsumer(channel), token);
    }
}

//# SPOF2014 | A publisher that is made once and kept
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Publisher>();
builder.Build().Run();

class Publisher
{
    private readonly IChannel _channel;

    public Publisher(IOptions<Broker> broker)
    {
        var factory = new ConnectionFactory
        {
            HostName = broker.Value.Host,
            AutomaticRecoveryEnabled = false,
            TopologyRecoveryEnabled = false,
            RequestedHeartbeat = TimeSpan.FromSeconds(30),
        };
        var connection = factory.CreateConnectionAsync().Result;
        _channel = connection.CreateChannelAsync().Result;
    }

    public ValueTask SendAsync(byte[] body) => _channel.BasicPublishAsync("", "orders", body);
}

//# SPOF2014 | A consumer without the recovery of its queue
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Mails>();
builder.Build().Run();

class Mails(IOptions<Broker> broker) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var factory = new ConnectionFactory { HostName = broker.Value.Host, TopologyRecoveryEnabled = false };
        var connection = await factory.CreateConnectionAsync(stoppingToken);
        var channel = await connection.CreateChannelAsync(cancellationToken: stoppingToken);
        var consumer = new AsyncEventingBasicConsumer(channel);
        consumer.ReceivedAsync += async (_, delivery) => await channel.BasicAckAsync(delivery.DeliveryTag, false);
        await channel.BasicConsumeAsync("mails", false, consumer, stoppingToken);
    }
}

//# none | A setting of the service decides
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddSingleton<IConnectionFactory>(provider => new ConnectionFactory
{
    HostName = builder.Configuration["Broker:Host"]!,
    AutomaticRecoveryEnabled = builder.Configuration.GetValue("Broker:Recover", true),
});
builder.Build().Run();

//# none | The transport layer of a bus, which supervises its connections from another class
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Supervisor>();
builder.Build().Run();

static class Factories
{
    public static ConnectionFactory Of(Broker broker) => new()
    {
        AutomaticRecoveryEnabled = false,
        TopologyRecoveryEnabled = false,
        NetworkRecoveryInterval = TimeSpan.FromSeconds(1),
        HostName = broker.Host,
        Port = broker.Port,
    };
}

class Supervisor(IOptions<Broker> broker) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            await using var connection = await Factories.Of(broker.Value).CreateConnectionAsync(stoppingToken);
            var closed = new TaskCompletionSource();
            connection.ConnectionShutdownAsync += (_, _) => { closed.TrySetResult(); return Task.CompletedTask; };
            await closed.Task;
        }
    }
}
