global using MassTransit;
public record OrderPlaced(int Id);
public class OrderPlacedConsumer : IConsumer<OrderPlaced> { public Task Consume(ConsumeContext<OrderPlaced> context) => Task.CompletedTask; }

//# SPOF2017 | The only bus of a web shop
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(c =>
{
    c.SetKebabCaseEndpointNameFormatter();
    c.AddConsumer<OrderPlacedConsumer>();
    c.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
});
var app = builder.Build();
app.MapPost("/orders", (IPublishEndpoint bus) => bus.Publish(new OrderPlaced(1)));
app.Run();

//# none | Memory for tests, a broker for everything else
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(configurator =>
{
    configurator.AddConsumer<OrderPlacedConsumer>();
    if (builder.Environment.IsEnvironment("Testing"))
        configurator.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
    else
        configurator.UsingRabbitMq((context, cfg) =>
        {
            cfg.Host(builder.Configuration.GetConnectionString("RabbitMq"));
            cfg.ConfigureEndpoints(context);
        });
});
builder.Build().Run();

//# none | One of several transports that the settings name
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    switch (builder.Configuration["Transport"])
    {
        default:
        case "Memory":
            x.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
            break;
        case "RabbitMq":
            x.UsingRabbitMq((context, cfg) => cfg.ConfigureEndpoints(context));
            break;
    }
});
builder.Build().Run();

//# SPOF2017 | Only one arm is there: the switch was prepared and never finished
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    x.AddConsumer<OrderPlacedConsumer>();
    x.UsingInMemory();
});
builder.Services.AddControllers();
builder.Build().Run();

//# SPOF2003 SPOF2017 | A transactional outbox in front of it: what was delivered into memory is lost all the same
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddDbContext<Safety>(options => Microsoft.EntityFrameworkCore.SqlServerDbContextOptionsExtensions.UseSqlServer(options, builder.Configuration.GetConnectionString("Safety")));
builder.Services.AddMassTransit(x =>
{
    x.AddTransactionalOutbox<Safety>();
    x.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
});
builder.Build().Run();

class Safety(Microsoft.EntityFrameworkCore.DbContextOptions<Safety> options) : Microsoft.EntityFrameworkCore.DbContext(options);

static class OutboxSetup
{
    /// <summary>Keeps messages in a table until they are delivered.</summary>
    public static void AddTransactionalOutbox<T>(this IBusRegistrationConfigurator bus) => bus.AddConfigureEndpointsCallback((name, cfg) => { });
}

//# SPOF2017 | Mails are scheduled over it
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    x.AddMessageScheduler(new Uri("queue:scheduler"));
    x.UsingInMemory((context, cfg) =>
    {
        cfg.UseMessageScheduler(new Uri("queue:scheduler"));
        cfg.ConfigureEndpoints(context);
    });
});
builder.Build().Run();

//# none | A mediator beside the broker
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMediator(x => x.AddConsumer<OrderPlacedConsumer>());
builder.Services.AddMassTransit(x => x.UsingRabbitMq((context, cfg) => cfg.ConfigureEndpoints(context)));
builder.Build().Run();

//# none | Only while no broker is configured
var builder = WebApplication.CreateBuilder(args);
var host = builder.Configuration["RabbitMq:Host"];
builder.Services.AddMassTransit(x =>
{
    if (string.IsNullOrEmpty(host))
    {
        x.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
        return;
    }

    x.UsingRabbitMq((context, cfg) => cfg.Host(host));
});
builder.Build().Run();

//# SPOF2017 | Registered by the infrastructure's extension method
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddBus();
builder.Build().Run();

static class BusSetup
{
    public static IServiceCollection AddBus(this IServiceCollection services)
    {
        services.AddMassTransit(x =>
        {
            x.AddConsumers(typeof(OrderPlaced).Assembly);
            x.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
        });
        return services;
    }
}

//# none | The bus in memory that a Kafka rider needs
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(x =>
{
    x.UsingInMemory((context, cfg) => cfg.ConfigureEndpoints(context));
    x.AddRider(rider =>
    {
        rider.AddConsumer<OrderPlacedConsumer>();
        rider.UsingKafka(builder.Configuration["Kafka"]!);
    });
});
builder.Build().Run();

static class KafkaRider
{
    public static void UsingKafka(this IRiderRegistrationConfigurator rider, string servers) => Console.WriteLine(servers);
}
