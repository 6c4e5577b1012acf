global using Confluent.Kafka;
global using Confluent.Kafka.Admin;
global using NATS.Client.Core;

//# SPOF2012 | A service creates the topics that are missing at its start
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddHostedService<Topics>();
builder.Build().Run();

class Topics(IConfiguration configuration, ILogger<Topics> logger) : IHostedService
{
    private static readonly string[] Names = ["orders", "payments"];

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = configuration["Kafka"] }).Build();
        var existing = admin.GetMetadata(TimeSpan.FromSeconds(5)).Topics.Select(t => t.Topic).ToHashSet();
        var missing = Names.Where(t => !existing.Contains(t))
            .Select(t => new TopicSpecification
            {
                Name = t,
                NumPartitions = 1,
                ReplicationFactor = 1,
            });
        if (missing.Any())
        {
            logger.LogInformation("Creating topics");
            await admin.CreateTopicsAsync(missing);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

//# none | The number of copies is a parameter with a small default
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton<TopicAdmin>();
builder.Build().Run();

class TopicAdmin(IConfiguration configuration)
{
    public async Task CreateAsync(IEnumerable<string> names, int partitions = 1, short copies = 1)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = configuration["Kafka"] }).Build();
        await admin.CreateTopicsAsync(names.Select(n => new TopicSpecification { Name = n, NumPartitions = partitions, ReplicationFactor = copies }));
    }
}

//# none | The factor comes from the settings
var builder = WebApplication.CreateBuilder(args);
var topic = new TopicSpecification { Name = "orders", NumPartitions = 6, ReplicationFactor = builder.Configuration.GetValue<short>("Kafka:Copies", 3) };
builder.Services.AddSingleton(topic);
builder.Build().Run();

//# none | Minus one asks for the default of the brokers
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new TopicSpecification { Name = "orders", NumPartitions = -1, ReplicationFactor = -1 });
builder.Build().Run();

//# SPOF2012 | A topic for every tenant that signs up
var app = WebApplication.CreateBuilder(args).Build();
app.MapPost("/tenants/{name}", async (string name, IConfiguration configuration) =>
{
    var config = new AdminClientConfig { BootstrapServers = configuration["Kafka"] };
    using (var admin = new AdminClientBuilder(config).Build())
    {
        await admin.CreateTopicsAsync(new List<TopicSpecification> { new TopicSpecification { Name = name, NumPartitions = 1, ReplicationFactor = 1 } });
    }
});
app.Run();

//# none | Only the developer's broker gets one copy
var builder = WebApplication.CreateBuilder(args);
if (builder.Environment.IsDevelopment())
{
    using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = "localhost:9092" }).Build();
    await admin.CreateTopicsAsync([new TopicSpecification { Name = "orders", ReplicationFactor = 1 }]);
}

builder.Build().Run();

//# none | Topics of the broker on this machine
var app = WebApplication.CreateBuilder(args).Build();
using (var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = "localhost:9092" }).Build())
{
    try
    {
        await admin.CreateTopicsAsync(new[] { new TopicSpecification { Name = "lessons", NumPartitions = 1, ReplicationFactor = 1 } });
    }
    catch (CreateTopicsException e)
    {
        Console.WriteLine(e.Results[0].Error.Reason);
    }
}

app.Run();

//# SPOF2012 | An extension that every service of a shop calls with its topics
var app = WebApplication.CreateBuilder(args).Build();
await app.CreateTopicsAsync("orders", "stock");
app.Run();

static class TopicSetup
{
    public static async Task CreateTopicsAsync(this WebApplication app, params string[] names)
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = app.Configuration["Kafka:Servers"] }).Build();
        try
        {
            await admin.CreateTopicsAsync(names.Select(name => new TopicSpecification { Name = name, NumPartitions = 3, ReplicationFactor = 1 }));
        }
        catch (CreateTopicsException error) when (error.Results.All(r => r.Error.Code is ErrorCode.NoError or ErrorCode.TopicAlreadyExists))
        {
        }
    }
}

//# none | A constant three
var builder = WebApplication.CreateBuilder(args);
builder.Services.AddSingleton(new TopicSpecification { Name = "audit", NumPartitions = 12, ReplicationFactor = 3, Configs = new() { ["min.insync.replicas"] = "2" } });
builder.Build().Run();

//# none | Own options with a property of the same name
var builder = WebApplication.CreateBuilder(args);
builder.Services.Configure<LedgerTopics>(options => options.ReplicationFactor = 1);
builder.Build().Run();

class LedgerTopics
{
    public string Settled { get; set; } = "settled";

    public short ReplicationFactor { get; set; } = 1;
}
