global using MassTransit;
public class OrderState : SagaStateMachineInstance { public Guid CorrelationId { get; set; } public string CurrentState { get; set; } = ""; }
public class OrderMachine : MassTransitStateMachine<OrderState>;

//# SPOF4008 | Orders, payments and time-outs in a saga that memory keeps, over a real broker
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    x.AddSagaStateMachine<OrderMachine, OrderState>()
        .InMemoryRepository();
    x.UsingRabbitMq((context, cfg) =>
    {
        cfg.Host(builder.Configuration["RabbitMq"]);
        cfg.UseDelayedMessageScheduler();
        cfg.ConfigureEndpoints(context);
    });
});
builder.Build().Run();

//# SPOF4008 | Table bookings in a worker
var host = Host.CreateDefaultBuilder(args).ConfigureServices(services => services.AddMassTransit(mt =>
{
    mt.AddSagaStateMachine<OrderMachine, OrderState>()
        .Endpoint(e => e.Temporary = false)
        .InMemoryRepository();
    mt.AddDelayedMessageScheduler();
    mt.UsingRabbitMq((context, config) => config.ConfigureEndpoints(context));
})).Build();
await host.RunAsync();

//# none | Memory for tests, Redis for the service
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    var saga = x.AddSagaStateMachine<OrderMachine, OrderState>();
    if (builder.Environment.IsEnvironment("Testing"))
    {
        saga.InMemoryRepository();
    }
    else
    {
        saga.Keep(builder.Configuration["Redis"]!);
    }

    x.UsingRabbitMq((context, cfg) => cfg.ConfigureEndpoints(context));
});
builder.Build().Run();

static class Keeping
{
    public static void Keep<T>(this ISagaRegistrationConfigurator<T> saga, string redis) where T : class, ISaga => Console.WriteLine(redis);
}

//# none | The test harness of the library
var services = new ServiceCollection();
services.AddMassTransitTestHarness(x => x.AddSagaStateMachine<OrderMachine, OrderState>().InMemoryRepository());
using var provider = services.BuildServiceProvider();
Console.WriteLine(provider);

//# none | The outbox in memory, which only waits for the end of the consumer
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x => x.UsingRabbitMq((context, cfg) =>
{
    cfg.UseInMemoryOutbox(context);
    cfg.ConfigureEndpoints(context);
}));
builder.Build().Run();

//# none | The lines are commented out
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    // x.AddSagaStateMachine<OrderMachine, OrderState>().InMemoryRepository();
    x.UsingRabbitMq((context, cfg) => cfg.ConfigureEndpoints(context));
});
builder.Build().Run();

//# SPOF4008 | Every saga of the program by a default provider
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    x.SetInMemorySagaRepositoryProvider();
    x.AddSagaStateMachine<OrderMachine, OrderState>();
    x.UsingRabbitMq((context, cfg) => cfg.ConfigureEndpoints(context));
});
builder.Build().Run();

//# SPOF4001 | A hand-made outbox in a list
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IOutboxStore, MemoryOutbox>();
var app = builder.Build();
app.MapPost("/orders", (IOutboxStore outbox, OutboxMessage message) => outbox.Add(message));
app.Run();

public record OutboxMessage(Guid Id, string Type, string Body);

public interface IOutboxStore
{
    void Add(OutboxMessage message);

    bool Delivered(Guid id);
}

public class MemoryOutbox : IOutboxStore
{
    private readonly System.Collections.Concurrent.ConcurrentDictionary<Guid, OutboxMessage> _messages = new();

    public void Add(OutboxMessage message) => _messages[message.Id] = message;

    public bool Delivered(Guid id) => _messages.TryRemove(id, out _);
}

//# none | A hand-made outbox for tests that nothing registers
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IOutboxStore, TableOutbox>();
builder.Build().Run();

public record OutboxMessage(Guid Id, string Body);

public interface IOutboxStore
{
    void Add(OutboxMessage message);
}

public class TableOutbox(IConfiguration configuration) : IOutboxStore
{
    public void Add(OutboxMessage message) => Console.WriteLine(configuration["Table"] + message.Id);
}

public class FakeOutbox : IOutboxStore
{
    private readonly List<OutboxMessage> _messages = [];

    public void Add(OutboxMessage message) => _messages.Add(message);
}

//# SPOF4008 | A saga without a database in the registration of a module
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    x.AddOrders();
    x.UsingRabbitMq((context, cfg) => cfg.ConfigureEndpoints(context));
});
builder.Build().Run();

static class OrdersModule
{
    public static void AddOrders(this IBusRegistrationConfigurator bus) =>
        bus.AddSagaStateMachine<OrderMachine, OrderState>(saga => saga.UseConcurrentMessageLimit(4)).InMemoryRepository();
}
