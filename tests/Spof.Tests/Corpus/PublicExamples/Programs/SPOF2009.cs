global using StackExchange.Redis;

//# SPOF2009 | now SPOF1002 | One public Redis address in the production settings, behind an environment variable
//settings appsettings.Production.json {"RedisAddress":"52.17.3.4:6379,abortConnect=false"}
var builder = WebApplication.CreateBuilder(args);
var address = Environment.GetEnvironmentVariable("SHOP_REDIS") ?? builder.Configuration["RedisAddress"] ?? throw new InvalidOperationException("No cache is set.");
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(ConfigurationOptions.Parse(address)));
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

//# SPOF2009 | now SPOF2009 | A connection string with one private Redis address and a password
//settings appsettings.json {"ConnectionStrings":{"Redis":"192.168.20.7:6379,password=secret,abortConnect=false"}}
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Redis")!));
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

//# SPOF2009 | A Kafka producer keeps the one broker of a bound section in a field
//settings appsettings.json {"KafkaLink":{"BootstrapServers":"192.168.20.8:9092","GroupId":"shop"}}
using Confluent.Kafka;
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<Events>();
var app = builder.Build();
app.MapPost("/orders", (string text, Events events) => events.SendAsync(text));
app.Run();

class KafkaLink { public string? BootstrapServers { get; set; } }

class Events
{
    private readonly string _brokers;
    public Events(IConfiguration settings)
    {
        var link = settings.GetSection("KafkaLink").Get<KafkaLink>()!;
        _brokers = link.BootstrapServers ?? throw new ArgumentException("No broker is set.");
    }
    public async Task SendAsync(string text)
    {
        using var sender = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = _brokers }).Build();
        await sender.ProduceAsync("orders", new() { Value = text });
    }
}

//# SPOF2009 | A RabbitMQ section with one host and a separate port
//settings appsettings.json {"RabbitMQ":{"HostName":"192.168.20.9","Port":5672,"UserName":"shop"}}
using RabbitMQ.Client;
var builder = WebApplication.CreateBuilder(args);
var broker = builder.Configuration.GetSection("RabbitMQ");
builder.Services.AddSingleton(new ConnectionFactory { HostName = broker["HostName"]!, Port = broker.GetValue<int>("Port") });
var app = builder.Build();
app.MapPost("/orders", async (ConnectionFactory factory) =>
{
    await using var connection = await factory.CreateConnectionAsync();
    await using var channel = await connection.CreateChannelAsync();
    await channel.BasicPublishAsync("", "orders", new byte[1]);
});
app.Run();

//# SPOF2009 | One Kafka broker under a named connection, on an unusual port
//settings appsettings.json {"Kafka":{"Links":{"Main":{"BootstrapServers":"192.168.20.10:9292"}}}}
using Confluent.Kafka;
var builder = WebApplication.CreateBuilder(args);
var config = new ProducerConfig { BootstrapServers = builder.Configuration["Kafka:Links:Main:BootstrapServers"] };
builder.Services.AddSingleton(_ => new ProducerBuilder<Null, string>(config).Build());
var app = builder.Build();
app.MapPost("/bids", (string text, IProducer<Null, string> sender) => sender.ProduceAsync("bids", new() { Value = text }));
app.Run();

//# SPOF1002 | A registered RabbitMQ factory with an IP address in code
using RabbitMQ.Client;
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<IConnectionFactory>(_ => new ConnectionFactory { HostName = "192.168.20.11" });
builder.Build().Run();

//# SPOF1002 | Each request connects to a Redis address in code
var app = WebApplication.CreateBuilder(args).Build();
app.MapPut("/notes/{name}", async (string name, string text) =>
{
    try
    {
        var server = ConnectionMultiplexer.Connect("10.20.0.7:6379");
        return await server.GetDatabase(0).StringSetAsync(name, text);
    }
    catch (Exception) { return false; }
});
app.Run();

//# SPOF2008 | Three sentinels and a service name
//settings appsettings.json {"ConnectionStrings":{"Redis":"watch1:26379,watch2:26379,watch3:26379,serviceName=shop"}}
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddCounters(builder.Configuration);
var app = builder.Build();
app.MapGet("/visits", (IConnectionMultiplexer redis) => redis.GetDatabase().StringIncrementAsync("visits"));
app.Run();

static class Counters
{
    public static void AddCounters(this IServiceCollection services, IConfiguration settings) =>
        services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(settings.GetConnectionString("Redis")!));
}

//# SPOF2008 | Data protection keys in a Redis that has a container's service name
//settings appsettings.Docker.json {"Redis":{"Address":"redis"}}
using Microsoft.AspNetCore.DataProtection;
var builder = WebApplication.CreateBuilder(args);
var keys = ConnectionMultiplexer.Connect(builder.Configuration["Redis:Address"]!);
builder.Services.AddDataProtection().PersistKeysToStackExchangeRedis(keys, "shop-keys");
builder.Build().Run();

//# none | A distributed cache on the local host
//settings appsettings.json {"ConnectionStrings":{"Redis":"localhost:6379"}}
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddStackExchangeRedisCache(o => { o.Configuration = builder.Configuration.GetConnectionString("Redis"); });
builder.Build().Run();

//# none | A MassTransit host that only the development settings name
//settings appsettings.Development.json {"Rabbit":{"Host":"localhost"}}
using MassTransit;
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddMassTransit(bus => bus.UsingRabbitMq((_, rabbit) =>
    rabbit.Host(builder.Configuration["Rabbit:Host"], "/", h => h.Username(builder.Configuration.GetValue("Rabbit:User", "shop")))));
builder.Build().Run();
