using RabbitMQ.Client;

namespace FixesUnderFailure;

/// <summary>SPOF2015: publishes to a queue that is not durable.</summary>
public static class WorkQueue
{
    public static WebApplication CreateApp(WebApplicationBuilder builder)
    {
        var address = new Uri(builder.Configuration.GetConnectionString("Broker")!);
        builder.Services.AddSingleton(new ConnectionFactory { Uri = address });
        var app = builder.Build();
        app.MapGet("/publish", PublishAsync);
        app.MapGet("/run", ReceiveAsync);
        return app;
    }

    private static async Task<string> PublishAsync(ConnectionFactory factory, bool persistent)
    {
        var confirmations = new CreateChannelOptions(
            publisherConfirmationsEnabled: true,
            publisherConfirmationTrackingEnabled: true
        );
        await using var connection = await factory.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(confirmations);
        await DeclareAsync(channel);
        var properties = new BasicProperties { Persistent = persistent };
        await channel.BasicPublishAsync("", "orders", mandatory: true, properties, "order"u8.ToArray());
        return "ok";
    }

    private static async Task<string> ReceiveAsync(ConnectionFactory factory)
    {
        await using var connection = await factory.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync();
        await DeclareAsync(channel);
        return await channel.BasicGetAsync("orders", autoAck: true) is null ? "the queue is empty" : "ok";
    }

    private static async Task DeclareAsync(IChannel channel)
    {
        await channel.QueueDeclareAsync("orders", durable: false, exclusive: false, autoDelete: false);
    }
}
